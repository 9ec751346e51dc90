"""Extracts "label: value" pairs such as 主持人：村主任, from text and from form-like tables."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date

from generator.core.config.catalogue.describe_field import kind_of
from generator.core.config.county_language import county_language
from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.language.shipped_catalogue import LOCALE
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.names import names_in
from generator.importer.dispositions.source_lines import UNDERSTOOD
from generator.importer.documents.fields.document_reading import DocumentReading
from generator.read.documents.prose.days import (
    DAY,
    ISSUED,
    day_in,
    is_of_other_event,
    is_signers,
    label_stem,
)
from generator.read.formats.office.text_blocks import Paragraph

_LABELLED = lazy_regex(r"([^:：，。；\s]{1,14}|\w\s+\w)\s*[:：]\s*(.+)", re.DOTALL)
# Where the next label of a line begins. A label has no digits: 9:30 is a time.
_NEXT = lazy_regex(r"[\s;；，,]+(?=[^\W\d]{1,8}\s*[:：])|(?<=\w)(?=记录[人员]?[:：])")
# A weekday or a time that may follow a date, such as 星期三上午9:30.
_CLOCK = lazy_regex(r"(?:星期.|周.|[上中下]午|晚上?|[0-9时点分半整至:：()（）\s。-])*")


def _fields_by_label(item: DisclosureItem) -> dict[str, Field]:
    names: dict[str, Field] = {}
    for column in reversed(item.schema.fields):
        names |= dict.fromkeys(map(label_stem, (*column.aliases, column.name)), column)
    # 会议地点 and 会议日 have one stem, so a whole name comes first.
    names |= {word + column.name: column for column in item.schema.fields for word in ("", *column.fillers)}
    main = item.schema.name_of("date")
    # In minutes, 时间 is the day of the meeting; in a notice it is that of what is announced.
    if main and main.endswith("日"):
        return dict.fromkeys(("时间", "日期"), item.schema.field_named(main)) | names
    return names


def _field_in_english(item: DisclosureItem, label: str) -> Field | None:
    """Return the field that an English blank form labels with ``label``."""
    if not label or not label.isascii():
        return None
    names = names_in(ENGLISH, item.schema)
    return next((field for field in item.schema.fields if names.column(field.name) == label), None)


def is_form(item: DisclosureItem, rows: Sequence[Sequence[str]]) -> bool:
    """Return whether a table has labels down its first column; one in its heading alone is chance."""
    names = _fields_by_label(item)
    labels = [row[0] for row in rows if row]
    known = [label for label in labels if label_stem(label) in names or _field_in_english(item, label)]
    return len(known) >= min(2, len(rows))


def take_labels(reading: DocumentReading, forms: set[int], signed: date | None) -> None:
    """Fill fields from labelled values; ``forms`` are the block indexes of rows of form-like tables."""
    names = _fields_by_label(reading.item)
    lines = [
        (index, _cell_pairs(line, names, reading.item) if index in forms else _pairs(line))
        for index, line in reading.unassigned_lines()
    ]
    body = reading.item.schema.name_of("text")
    is_labelled = any(label == body for _index, pairs in lines for label, _text in pairs)
    if reading.item.schema.name_of("date") == ISSUED and not forms and not is_labelled:
        # In a letter, 日期 and 变更 are about its subject, and every line stays where it is.
        return
    for index, pairs in lines:
        if index in forms and not any(text for _label, text in pairs):
            reading.dispositions[index] = (UNDERSTOOD, _("empty field"))
            continue
        used = [_take(reading, index, label, text, names, signed) for label, text in pairs]
        if used and all(used) and index in reading.values_by_block:
            reading.consumed_by[index] = [name for name, _text in reading.values_by_block[index]]


def _take(
    reading: DocumentReading,
    index: int,
    label: str,
    text: str,
    names: Mapping[str, Field],
    signed: date | None,
) -> bool:
    """Fill the field of a label, and return whether the pair was consumed completely."""
    stem = label if label in names else label_stem(label)
    # A label such as 会议通知 fills the field 通知 that it ends with, but is not consumed: it says more.
    longer = next((column for name, column in names.items() if len(name) > 1 and stem.endswith(name)), None)
    column = names.get(stem) or (None if is_of_other_event(label) else longer)
    if column is None or not text:
        return is_signers(f"{label}：{text}") or (column is not None and not text)
    is_consumed = stem in names or column.role in ("lead", "text") or stem.removeprefix("会议") in names
    words = DAY.findall(text) if column.type == "date" else []
    day = day_in(words[0], signed if column.role == "date" else None) if len(words) == 1 else None
    if day:
        rest = text.replace(words[0], "")
        is_time_of_day = column.role == "date" and _CLOCK.fullmatch(rest)
        if rest.strip() and not is_time_of_day:
            is_consumed = False
    elif column.type == "date" and stem not in names:
        return False
    return reading.quote(index, column.name, day.isoformat() if day else text) and is_consumed


def _pairs(line: Paragraph) -> list[tuple[str, str]]:
    """Return the labels and values of a line; words without a label have an empty one."""
    if line.cells and not all(_LABELLED.fullmatch(text) for text in line.cells if text):
        return []
    parts = [part for text in line.cells or (line.text,) for part in _NEXT.split(text) if part]
    matches = [_LABELLED.fullmatch(part) for part in parts]
    return [(match[1], match[2]) if match else ("", part) for match, part in zip(matches, parts, strict=True)]


def _cell_pairs(line: Paragraph, names: Mapping[str, Field], item: DisclosureItem) -> list[tuple[str, str]]:
    cells = list(line.cells)
    if len(cells) == 3 and (field := _field_in_english(item, cells[0])):
        with county_language(LOCALE, ENGLISH):
            guide = kind_of(field)
        if cells[2].startswith(guide):
            return [(field.name, cells[1])]
    column = names.get(cells[0])
    if column is not None and len(cells) == 3 and cells[2].startswith(kind_of(column)):
        # The third column of our blank form says how to fill in the second.
        return [(cells[0], cells[1])]
    if sum(map(bool, cells)) == 2:
        cells = [text for text in cells if text]
    pairs = []
    for position in range(0, len(cells), 2):
        label = cells[position]
        value = "".join(cells[position + 1 : position + 2])
        if value or (label and label_stem(label) in names):
            pairs.append((label, value))
        elif label:
            pairs.append(("", label))
    return pairs

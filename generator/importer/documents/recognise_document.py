"""Assigns the paragraphs and tables of a text to the fields of a document."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from generator.importer.documents.document_fields import day_of, is_long, tidy_cell, tidy_fields
from generator.importer.documents.document_votes import DocumentReading, take_seats, take_votes
from generator.importer.documents.document_yaml import field_name, rows_of
from generator.importer.documents.list_tables import read_list_table
from generator.importer.documents.text_source import Block, DocumentTable, Paragraph
from generator.model.item import DisclosureItem, Field
from generator.readers.normalise_label import without_brackets

_NUMBER = "[0-9〇零一二三四五六七八九十百]{1,5}"
# Numbering styles of articles. The first style that matches any line is used for the whole text.
_ARTICLES = (
    re.compile(rf"第\s*{_NUMBER}\s*条[\s　:：、.．]*(.*)", re.DOTALL),
    re.compile(r"[一二三四五六七八九十]{1,3}\s*[、.．]\s*(.*)", re.DOTALL),
    re.compile(r"[0-9]{1,3}\s*[、.．)）]\s*(?![0-9])(.*)", re.DOTALL),
)
_CHAPTER = re.compile(rf"第\s*{_NUMBER}\s*[章节]")
_LABELLED = re.compile(r"([^:：，。；\s]{1,14})\s*[:：]\s*(.+)", re.DOTALL)
_GAP = re.compile(r"\s{2,}|\u3000+|[;；]\s*")
_HEADED = re.compile(r"(?:【([^】]{1,30})】|([^，。；：:！？\s]{1,12})[：:\s])\s*(\S.*)", re.DOTALL)
_DAY = re.compile(
    r"[12][0-9〇零○一二三四五六七八九]{3}\s*[年./-]\s*[0-9一二三四五六七八九十]{1,3}\s*[月./-]\s*[0-9一二三四五六七八九十]{1,3}\s*[日号]?"
)
_HEADING_LENGTH = 15
_HALF_DAY = re.compile("[自于在从]?[0-9年月日]+$")
_CLAUSE = re.compile(r"[，。；,;()（）\n]")
_ENDING = re.compile("(?:日期|时间|名称|单位|地点|日|人|数)$")
_ORGANISATION = re.compile(
    r"(?:委员会|委会|监委会|支部|党委|政府|办事处|合作社|经济组织|服务站|中心|办公室|居委会|小组)$"
)


@dataclass(frozen=True, slots=True)
class SourceLine:
    """A paragraph or table row, and the fields that it filled; none if it was not used."""

    text: str
    fields: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class RecognisedDocument:
    """The fields found in a text, the use of each line, and warnings for the clerk."""

    fields: Mapping[str, str]
    lines: tuple[SourceLine, ...]
    remarks: tuple[str, ...] = ()


def recognise_document(item: DisclosureItem, blocks: Sequence[Block]) -> RecognisedDocument:
    """Return the fields of ``item`` that ``blocks`` state; nothing is guessed."""
    reading = DocumentReading(item, blocks)
    tables = {
        place: read_list_table(item, block)
        for place, block in enumerate(blocks)
        if isinstance(block, DocumentTable)
    }
    _take_labels(reading, tables)
    _take_title(reading)
    _take_articles(reading)
    _take_footer(reading)
    _take_dates(reading)
    _take_enum_values(reading)
    take_votes(reading)
    _take_remaining_text(reading)
    for part, rows, _start in tables.values():
        taken = len(rows_of(reading.fields, part)) if part else 0
        for number, cells in enumerate(rows.values()):
            reading.fields |= {field_name(part, taken + number, name): text for name, text in cells.items()}
    take_seats(reading)
    lines: list[SourceLine] = []
    for place, block in enumerate(blocks):
        if isinstance(block, Paragraph):
            lines.append(SourceLine(block.text, tuple(dict.fromkeys(reading.went.get(place, ())))))
            continue
        part, rows, start = tables[place]
        for number, row in enumerate(block.rows):
            filled = (part,) if part and number in (start, *rows) else reading.rows.get((place, number), ())
            lines.append(SourceLine(" ｜ ".join(row), tuple(filled)))
    return RecognisedDocument(tidy_fields(item, reading.fields), tuple(lines), tuple(reading.remarks))


def _stem(text: str) -> str:
    """Return a label without its optional suffix: 主持人 equals 主持."""
    plain, _remarks = without_brackets(text)
    return _ENDING.sub("", plain) or plain


def _take_labels(
    reading: DocumentReading, tables: Mapping[int, tuple[str, Mapping[int, dict[str, str]], int]]
) -> None:
    """Take lines such as 主持人：村主任, also from tables that are forms of two columns."""
    names: dict[str, Field] = {}
    for column in reversed(reading.item.schema.fields):
        names |= dict.fromkeys(map(_stem, (*column.aliases, column.name)), column)
    for place, block in enumerate(reading.blocks):
        pairs: list[tuple[int, str, str]] = []
        if isinstance(block, Paragraph):
            pairs = [(0, match[1], match[2]) for match in _labelled(block.text)]
        elif not tables[place][0]:
            for number, row in enumerate(block.rows):
                pairs += [(number, row[n], row[n + 1]) for n in range(0, len(row) - 1, 2)]
        for number, label, text in pairs:
            field = names.get(_stem(label)) or _field_by_suffix(_stem(label), names)
            if field is not None and reading.put(place, field.name, text):
                reading.rows.setdefault((place, number), []).append(field.name)


def _labelled(text: str) -> list[re.Match[str]]:
    """Return the label and value pairs of a line: one, or several with wide gaps between them."""
    parts = [_LABELLED.fullmatch(part) for part in _GAP.split(text)]
    several = [match for match in parts if match is not None]
    if len(several) == len(parts) > 1:
        return several
    whole = _LABELLED.fullmatch(text)
    return [whole] if whole else []


def _field_by_suffix(label: str, names: Mapping[str, Field]) -> Field | None:
    """Return the column that a longer name ends with: 会议通知 is 通知."""
    return next((column for name, column in names.items() if len(name) > 1 and label.endswith(name)), None)


def _take_title(reading: DocumentReading) -> None:
    lead = reading.item.schema.name_of("lead")
    for place, line in reading.open_lines():
        if lead and reading.fields.get(lead) and line.text.endswith(reading.item.title):
            # The first line of cunwu's blank form is the item's title.
            reading.went[place] = [lead]
            return
        is_title = (
            len(line.text) <= 60 and not line.is_numbered and not line.text.endswith(("。", "：", "；"))
        )
        if lead and is_title and not any(pattern.match(line.text) for pattern in _ARTICLES):
            reading.put(place, lead, line.text)
        return


def _take_articles(reading: DocumentReading) -> None:
    """Take numbered articles into the numbered list, each with the unnumbered lines that follow it."""
    found = next(
        ((part, schema) for part, schema in reading.item.parts.items() if schema.name_of("number")), None
    )
    if found is None or not found[1].name_of("text"):
        return
    part, schema = found
    lines = list(reading.open_lines())
    pattern = next(
        (style for style in _ARTICLES if any(style.fullmatch(line.text) for _place, line in lines)), None
    )
    texts: list[tuple[int, list[str]]] = []
    for place, line in lines:
        match = pattern.fullmatch(line.text) if pattern else None
        if match or (pattern is None and line.is_numbered):
            texts.append((place, [match[1] if match else line.text]))
        elif texts and not _CHAPTER.match(line.text) and not _is_footer(line.text):
            texts[-1][1].append(line.text)
            reading.went[place] = [part]
    for number, (place, parts) in enumerate(texts):
        title, text = _split_heading("\n".join(filter(None, parts)))
        cells = {"number": str(number + 1), "lead": title, "text": text}
        for role, cell in cells.items():
            name = schema.name_of(role)
            if name:
                reading.fields[field_name(part, number, name)] = cell
        reading.went[place] = [part]


def _split_heading(text: str) -> tuple[str, str]:
    """Return the heading and text of an article; its first words stand in for a missing heading."""
    match = _HEADED.fullmatch(text)
    if match:
        return match[1] or match[2], match[3]
    first, *rest = text.split("\n", 1)
    if rest and len(first) <= 15 and not first.endswith(("。", "；", "，")):
        return first, rest[0]
    first = _CLAUSE.split(text)[0][:_HEADING_LENGTH]
    # Drop a date that was cut in half: 本村规民约自2026年12月10日起施行.
    return (_HALF_DAY.sub("", first) if len(first) == _HEADING_LENGTH else first) or first, text


def _is_footer(text: str) -> bool:
    return bool(_DAY.fullmatch(text) or (len(text) <= 30 and _ORGANISATION.search(text)))


def _take_footer(reading: DocumentReading) -> None:
    """Take the date at the end of a text, and the signing body above or beside the date."""
    name, open_lines = reading.item.schema.name_of("date"), list(reading.open_lines())
    signed = next((column.name for column in reading.item.schema.fields if column.name == "发布"), None)
    for place, line in reversed(open_lines[-3:]):
        day = _DAY.search(line.text)
        if name and day and day.end() == len(line.text) and len(line.text) <= 45:
            reading.put(place, name, day[0])
            if signed:
                reading.put(place, signed, line.text[: day.start()])
        elif signed and _is_footer(line.text):
            reading.put(place, signed, line.text)


def _take_dates(reading: DocumentReading) -> None:
    """Take a date from a clause that names its field: 自 2026 年 12 月 10 日起施行."""
    columns = [column for column in reading.item.schema.fields if column.type == "date"]
    for place, block in enumerate(reading.blocks):
        for clause in _CLAUSE.split(block.text) if isinstance(block, Paragraph) else ():
            days = _DAY.findall(clause)
            named = [column for column in columns if _stem(column.name) and _stem(column.name) in clause]
            if len(days) == 1 and len(named) == 1:
                reading.put(place, named[0].name, days[0])
    only = {tidy_cell(columns[0], day) for day in _all_days(reading.blocks)} if columns else set()
    name = reading.item.schema.name_of("date")
    if name and len(only) == 1 and day_of(reading.item, tidy_fields(reading.item, reading.fields)) is None:
        reading.fields.pop(name, None)
        place = next(n for n, block in enumerate(reading.blocks) if _all_days([block]))
        reading.put(place, name, only.pop())


def _all_days(blocks: Iterable[Block]) -> list[str]:
    return [day for block in blocks if isinstance(block, Paragraph) for day in _DAY.findall(block.text)]


def _take_enum_values(reading: DocumentReading) -> None:
    """Take an enum value from the title, where the title names exactly one."""
    title = reading.fields.get(reading.item.schema.name_of("lead") or "", "")
    for column in reading.item.schema.fields:
        named = [
            str(word) for word in column.constraints.get("enum", ()) if len(str(word)) > 1 and word in title
        ]
        if column.is_required and len(named) == 1:
            reading.fields.setdefault(column.name, named[0])


def _take_remaining_text(reading: DocumentReading) -> None:
    """Append the unused paragraphs to the document's text field, if there is one."""
    name = reading.item.schema.name_of("text")
    unused = list(reading.open_lines())
    if name is None or not unused or not is_long(reading.item.schema.field_named(name)):
        return
    texts = [reading.fields[name]] if reading.fields.get(name) else []
    reading.fields[name] = "\n".join([*texts, *(line.text for _place, line in unused)])
    for place, _line in unused:
        reading.went[place] = [name]

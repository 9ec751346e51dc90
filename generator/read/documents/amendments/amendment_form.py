"""Rewrites the keys of an amendment as a preamble and articles with the marks of ``change_marks``."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.values.item import TableSchema
from generator.read.documents.amendments.change_marks import (
    ACTIONS,
    LINKS,
    KeyRole,
    has_mark,
    key_role,
    marked,
    read_number,
    word_for,
)
from generator.read.documents.amendments.written_changes import ChangeFinder, WrittenChange
from generator.read.documents.document_keys import field_for, leaves, names_list, role_for
from generator.read.documents.edition_titles import says_amendment
from generator.read.documents.prose.date_clauses import START
from generator.read.documents.prose.days import day_in
from generator.read.formats.cells.article_numbers import UNNUMBERED

# The keys of an amendment that has a single change, and states it at the top level.
_OF_ONE_CHANGE = (KeyRole.ARTICLE, KeyRole.TEXT, KeyRole.WAS, KeyRole.AFTER, KeyRole.SECTION, KeyRole.CHANGES)
# In bytes of UTF-8, which allows for a few words in either script.
_LONGEST_LABEL = 20


def amendment_form(document: YamlText, head: TableSchema, name: str, schema: TableSchema) -> YamlText:
    """Return rules with the keys of an amendment rewritten. ``name`` and ``schema`` are of the articles."""
    record = dict(document.value)
    unknown = [key for key in record if not field_for(key, head)]
    notes = list(_take_links(record, unknown))
    has_amends = any(key_role(key) is KeyRole.AMENDS for key in unknown)
    is_declared = has_amends or says_amendment(_text_with_role(record, "lead", head))
    unknown = [key for key in unknown if key in record]
    article_keys = [key for key in unknown if names_list(key, name, head) or read_number(key)]
    changes: list[WrittenChange] = []
    other_rules = (key for key in unknown if not key_role(key) and not isinstance(record[key], str))
    if is_declared or not (article_keys or any(other_rules)):
        keys, changes = _written_changes(replace(document, value=record), unknown, article_keys, head, schema)
        is_amendment = is_declared or any(change.action for change in changes)
        if not is_amendment:
            return replace(document, value=_with_notes(record, notes, head)) if notes else document
        notes += _take_earlier_date(record, keys, head)
        changes = _with_implied_actions([change for change in changes if not _is_date(change)])
        explanations = [key for key in unknown if key not in keys and _is_explanation(key, record[key])]
        notes += leaves([record[key] for key in explanations])
        keys += explanations
        record = {key: value for key, value in record.items() if key not in keys}
        document = _with_start(replace(document, value=record), head)
        record = document.value
    notes += (note for change in changes for note in change.notes)
    document = replace(document, value=_with_notes(record, notes, head))
    return _with_rows(document, changes, name, schema) if changes else document


def _text_with_role(record: Mapping[str, Any], role: str, head: TableSchema) -> str:
    return next((str(record[key]) for key in record if role_for(key, head) == role), "")


def _take_links(record: dict[str, Any], unknown: Sequence[str]) -> Iterator[str]:
    """Remove the keys that name the amended or replaced edition, and yield them as lines of the preamble."""
    for key in unknown:
        role = key_role(key)
        if role in LINKS:
            value = record.pop(key)
            parts = [*value.values()] if isinstance(value, dict) else value
            yield f"{word_for(role, key)}: {' '.join(' '.join(leaves(parts)).split()) or '-'}"


def _written_changes(
    document: YamlText,
    unknown: Sequence[str],
    article_keys: Sequence[str],
    head: TableSchema,
    schema: TableSchema,
) -> tuple[list[str], list[WrittenChange]]:
    """Return the keys that hold an amendment's changes, and those changes."""
    record = document.value
    finder = ChangeFinder(document, head)
    cited = [key for key in unknown if key_role(key) is KeyRole.ARTICLE and read_number(str(record[key]))]
    if cited:
        keys = [key for key in unknown if key_role(key) in (*_OF_ONE_CHANGE, *ACTIONS)]
        keys = [key for key in keys if not day_in(str(record[key]), None)]
        outer = WrittenChange(1, cited[0], KeyRole.REPLACE)
        return keys, list(finder.changes((cited[0],), {key: record[key] for key in keys}, outer))
    keys = [key for key in unknown if _holds_changes(key, record[key])]
    if not keys and not article_keys:
        keys = [key for key in unknown if _is_explanation(key, record[key])]
    listed = [key for key in article_keys if not _is_read_as_usual(key, record[key], schema)]
    # Beside a list of changes, every list of articles is a part of the amendment.
    included = article_keys if keys else listed
    keys = [key for key in unknown if key in keys or key in included]
    changes: list[WrittenChange] = []
    for key in keys:
        role = key_role(key)
        if key in article_keys and key not in listed:
            changes += _as_prose(document, key, schema)
            continue
        # The numbers in a list of articles may be the amendment's own, so such a list implies no action.
        implied = KeyRole.REPLACE if role is KeyRole.CHANGES else KeyRole.UNKNOWN
        outer = WrittenChange(1, key, role if role in ACTIONS else implied, key if read_number(key) else "")
        changes += finder.changes((key,), record[key], outer)
    return keys, changes


def _with_implied_actions(changes: Sequence[WrittenChange]) -> list[WrittenChange]:
    """Return ``changes`` with each article that only has a number and a text marked as a replacement.

    Numbers that count from 1 may be the amendment's own, and so imply nothing.
    """
    bare = [change for change in changes if change.number and change.is_keyed and not change.action]
    if all(read_number(change.number) == (number,) for number, change in enumerate(bare, 1)):
        return list(changes)
    return [replace(change, action=KeyRole.REPLACE) if change in bare else change for change in changes]


def _holds_changes(key: str, value: object) -> bool:
    role = key_role(key)
    return role in ACTIONS or (role is KeyRole.CHANGES and not isinstance(value, str))


def _is_explanation(key: str, value: object) -> bool:
    """Return whether a top-level key explains the amendment, unlike a label such as "status: draft"."""
    role = key_role(key)
    return role is KeyRole.NOTE or (role is KeyRole.CHANGES and len(str(value).encode()) > _LONGEST_LABEL)


def _as_prose(document: YamlText, key: str, schema: TableSchema) -> Iterator[WrittenChange]:
    """Yield as passages the running text that accompanies a list of changes."""
    value = document.value[key]
    for index, row in enumerate(value if isinstance(value, list) else [value]):
        cells = row
        if isinstance(row, dict):
            cells = [row[name] for name in row if role_for(name, schema) != "number"]
        text = "\n".join(cell for cell in leaves(cells) if cell and cell != UNNUMBERED)
        yield WrittenChange(document.line_of(key, index), key, texts={KeyRole.TEXT: text})


def _is_read_as_usual(key: str, value: object, schema: TableSchema) -> bool:
    """Return whether articles are running text, or rows that already have their labels or marks."""
    if isinstance(value, str):
        return not read_number(key)
    rows = [row for row in value if isinstance(row, dict)] if isinstance(value, list) else []
    cells = [(role_for(name, schema), str(cell)) for row in rows for name, cell in row.items()]
    has_labels = any(role == "label" for role, _cell in cells)
    return has_labels or any(has_mark(cell) for role, cell in cells if role == "text")


def _is_date(change: WrittenChange) -> bool:
    """Return whether a passage is only the value of a key such as "amended: 2026-11-18"."""
    last_line = change.texts.get(KeyRole.TEXT, "").rpartition("\n")[2]
    return not change.action and not change.number and day_in(last_line, None) is not None


def _take_earlier_date(record: Mapping[str, Any], keys: list[str], head: TableSchema) -> Iterator[str]:
    """Yield a date such as 修订: 2026-07-20 as the amended edition, if it is before the amendment's own.

    A later date is that of the amendment. Its key is removed from ``keys``, and so stays in the document.
    """
    adopted = _adoption(record, head)
    for key in list(keys):
        day = day_in(str(record[key]), None)
        if day and adopted and day < adopted:
            yield f"{word_for(KeyRole.AMENDS, key)}: {day}"
        elif day:
            keys.remove(key)


def _adoption(record: Mapping[str, Any], head: TableSchema) -> date | None:
    return day_in(_text_with_role(record, "date", head), None)


def _with_start(document: YamlText, head: TableSchema) -> YamlText:
    """Return an amendment with its effective date under the schema's key.

    An unknown key with a date after the adoption is an error: to ignore it could apply the changes too early.
    """
    record = dict(document.value)
    lines = dict(document.lines)
    doubts = list(document.doubts)
    adopted = _adoption(record, head) or date.min
    fields = {key: field_for(key, head) for key in record}
    has_start = any(field.name == START for field in filter(None, fields.values()))
    unknown = [] if has_start else [key for key in record if not fields[key]]
    for key in unknown:
        day = day_in(str(record[key]), None)
        if key_role(key) is KeyRole.START:
            record[START] = record.pop(key)
            lines[START,] = document.line_of(key)
        elif day and day > adopted > date.min and key_role(key) not in ACTIONS:
            del record[key]
            doubts.append(YamlProblem("key-unknown", document.line_of(key), {"key": key, "known": START}))
    return replace(document, value=record, lines=lines, doubts=tuple(doubts))


def _with_notes(record: Mapping[str, Any], notes: Sequence[str], head: TableSchema) -> dict[str, Any]:
    """Return ``record`` with ``notes`` as further lines of its preamble."""
    if not notes:
        return dict(record)
    key = next((key for key in record if role_for(key, head) == "text"), head.name_of("text") or "")
    return {**record, key: "\n".join((*leaves(record.get(key, [])), *notes)).strip()}


def _with_rows(
    document: YamlText, changes: Sequence[WrittenChange], name: str, schema: TableSchema
) -> YamlText:
    """Return ``document`` with a row for each change in the list ``name``."""
    numbers = [read_number(change.number) for change in changes]
    are_plain = all(len(number) == 1 for number in numbers) and len(set(numbers)) == len(numbers)
    # Rows need distinct whole numbers. Any other numbers of articles go into the column of labels.
    has_own_numbers = are_plain and not any(KeyRole.SECTION in change.texts for change in changes)
    lines = {path: line for path, line in document.lines.items() if path[:1] != (name,)}
    rows = []
    for index, change in enumerate(changes):
        if has_own_numbers:
            row_number = numbers[index][0]
            label = ""
        else:
            row_number = index + 1
            label = change.number.replace("_", " ") or UNNUMBERED
        cells = {
            "number": str(row_number),
            "label": label,
            "chapter": change.texts.get(KeyRole.SECTION, ""),
            "lead": change.texts.get(KeyRole.TITLE, ""),
            "text": _marked_text(change),
        }
        row = {column: cell for role, cell in cells.items() if cell and (column := schema.name_of(role))}
        rows.append({**row, **change.withheld})
        lines[name, index] = change.line
    return replace(document, value={**document.value, name: rows}, lines=lines)


def _marked_text(change: WrittenChange) -> str:
    text = change.texts.get(KeyRole.TEXT, "")
    lines = [marked(change.action, text, change.key) if change.action else text]
    for role in (KeyRole.WAS, KeyRole.AFTER):
        if role in change.texts:
            lines.append(marked(role, " ".join(change.texts[role].split()), change.key))
    return "\n".join(lines)

"""Expands a hand-written document into its full form, which has the schema's own keys and structure.

Anything ambiguous is left as it was written, so that validation reports it. The "head" of a document is its
top-level fields, and its "parts" are its lists. ``top`` holds the head's values, and a schema's ``short``
(``ShortForm``) says what a file may leave out or write elsewhere.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from generator.core.config.strict_yaml.yaml_result import Lines, YamlPath, YamlProblem, YamlText
from generator.core.values.english_names import english_name
from generator.core.values.item import TableSchema
from generator.read.documents.amendments.amendment_form import amendment_form
from generator.read.documents.amendments.change_marks import KeyRole, key_role
from generator.read.documents.document_keys import (
    KeyedRow,
    field_for,
    is_english_name,
    labelled,
    leaves,
    main_list,
    names_list,
    role_for,
    row_about,
    row_of,
)
from generator.read.documents.elections.election_rows import complete_election
from generator.read.documents.elections.named_winners import listed_winners
from generator.read.documents.elections.stated_round import take_stated_round
from generator.read.documents.list_entries import ListEntries, ShapeError, caption_cell, tally_keys
from generator.read.documents.prose.labels import ends_sentence
from generator.read.documents.prose.rules_dates import date_by_amendment
from generator.read.documents.quoted_values import (
    quote_undated_votes,
    quote_unknown_keys,
    quote_values_in_words,
)
from generator.read.documents.typed_articles import (
    is_never_shown,
    is_rule,
    mark_unnumbered,
    number_articles,
    take_chapters,
    take_own_keys,
)
from generator.read.formats.cells.article_numbers import is_article
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.date_orders import date_readings
from generator.read.formats.cells.date_parser import UNORDERED_DAY
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.tables.saved_table import period_of

_Parts = Mapping[str, TableSchema]
_Lists = dict[str, list[KeyedRow]]
_THOUSANDS_DIGITS = 3


def full_form(document: YamlText, head: TableSchema, parts: _Parts, file: str = "") -> YamlText:
    """Return ``document`` with the schema's keys and spellings. Line numbers still refer to the original."""
    main = main_list(parts)
    is_election = bool(main and parts[main].name_of("votes"))
    if is_election and isinstance(document.value, list):
        document = _under_key(document, main)
    if not isinstance(document.value, dict):
        return document
    document = _unwrapped(document, head, parts)
    if main and parts[main].is_rule_book and head.name_of("text"):
        document = amendment_form(_with_whole_sentences(document), head, main, parts[main])
    rest = dict(document.value)
    doubts = list(document.doubts)
    lists: _Lists = {}
    for name in sorted(parts, key=lambda name: name != main):
        entries = ListEntries(document, head, parts[name])
        with suppress(ShapeError):
            rows = _take_list(rest, name, entries, head, parts)
            take_chapters([row.cells for row in rows if row.cells], parts[name])
            lists[name] = [row for row in rows if row.cells]
        rest = entries.for_head | rest
        if entries.has_unnumbered_prose:
            document = replace(document, has_unnumbered_prose=True)
        if entries.positions:
            document = replace(document, positions=entries.positions)
        document = replace(document, layouts={**document.layouts, **entries.layouts})
        doubts += entries.doubts
        doubts = [
            doubt for doubt in doubts if doubt.code != "yaml-folded" or doubt.line not in entries.unfolded
        ]
    if lists.get(main):
        doubts += _misspelt_list(document, main, head, parts[main])
    top = _head(rest, document, head, parts)
    if is_election and lists.get(main) == []:
        lists[main] = listed_winners(rest, top, head, parts)
    unwritten = [name for name, rows in lists.items() if not rows]
    for name in unwritten:
        if parts[name].short.in_head:
            lists[name] += _take_from_head(top, head, parts[name])
    _fill_defaults(lists, parts)
    for name in unwritten:
        for row in lists.get(parts[name].short.implied_by, ()):
            row_about(row, lists[name], parts[name])
    if lists.get(main) and is_election:
        doubts += complete_election(top, lists, head, parts)
        cells = {name: [row.cells for row in rows] for name, rows in lists.items()}
        take_stated_round(top.cells, cells, parts, file)
        _settle_dates(top, lists, head, parts, file)
    elif lists.get(main) and parts[main].name_of("label"):
        _settle_dates(top, lists, head, parts, file)
        if date_by_amendment(top, head):
            quote_undated_votes(top, lists, head, parts)
        take_own_keys(top, lists[main], head, parts[main])
        doubts += _take_statuses(lists[main], head, parts[main])
        doubts += mark_unnumbered(lists[main], parts[main])
    quoted = quote_values_in_words(top, lists, head, parts) if lists.get(main) else set()
    if lists.get(main) and head.name_of("text"):
        document = replace(document, quoted_keys=quote_unknown_keys(top, head, parts))
    lists = {name: lists[name] for name in parts if lists.get(name)}
    for name, rows in lists.items():
        _share_with_head(rows, parts[name], top)
        number_articles([row.cells for row in rows], parts[name])
    values = {name: [row.cells for row in rows] for name, rows in lists.items()}
    lines = document.lines | _lines(top, lists)
    for path in quoted:
        lines.pop(path, None)
    return replace(document, value=top.cells | values, lines=lines, doubts=tuple(doubts))


def _under_key(document: YamlText, key: str) -> YamlText:
    """Return a document that is only a list, as if the list had been written under ``key``."""
    lines: Lines = {(key, *path): line for path, line in document.lines.items()}
    return replace(document, value={key: document.value}, lines=lines)


def _misspelt_list(
    document: YamlText, name: str, head: TableSchema, schema: TableSchema
) -> Iterator[YamlProblem]:
    """Yield an error for a typo of the list's English name, which would be read as a chapter or a post."""
    if any(names_list(key, name, head) for key in document.value):
        return
    known = english_name(name)
    for key in filter(str.isascii, document.value):
        # The reader of tables is slow to load, and few documents get this far.
        from generator.read.grids.columns.extra_columns import is_one_off

        if key.isalpha() and is_one_off(key.lower(), known) and not field_for(key, schema):
            yield YamlProblem("list-misspelt", document.line_of(key), {"key": key, "known": known})


def _unwrapped(document: YamlText, head: TableSchema, parts: _Parts) -> YamlText:
    """Return ``document`` with the fields under a wrapper key, such as ``election:``, at the top level."""
    main = main_list(parts)
    outer = [head, *(part for part in parts.values() if part.short.in_head)]
    for key, inner in document.value.items():
        if not isinstance(inner, dict) or any(names_list(key, name, head) for name in parts if name != main):
            continue
        is_custom_key = main and not field_for(key, head) and not tally_keys(inner, head, parts[main])
        is_group = is_custom_key and _groups_fields(key, inner, outer, parts[main])
        if (is_group or role_for(key, head) == "lead") and inner.keys().isdisjoint(document.value):
            lines = {path[1:] if path[:1] == (key,) else path: line for path, line in document.lines.items()}
            rest = {name: value for name, value in document.value.items() if name != key}
            return _unwrapped(replace(document, value=rest | inner, lines=lines), head, parts)
    return document


def _groups_fields(
    key: str, inner: Mapping[str, Any], outer: list[TableSchema], main_schema: TableSchema
) -> bool:
    """Return whether most keys under ``key`` are top-level fields, which the ``outer`` schemas define."""
    fields = [field for name in inner for schema in outer if (field := field_for(name, schema))]
    # A nested date or place could describe anything, so it does not make the key a wrapper.
    if not any(field.is_numeric or field.role in ("lead", "outcome") for field in fields):
        return False
    # Nor is the key a wrapper if it names one round of voting (轮次).
    return 2 * len(fields) > len(inner) and "轮次" not in caption_cell(key, main_schema)


def _take_list(
    rest: dict[str, Any], name: str, entries: ListEntries, head: TableSchema, parts: _Parts
) -> list[KeyedRow]:
    """Return the rows of the list ``name``, and remove its keys from ``rest``, the unread top-level keys.

    Raises ShapeError if the list's value cannot be read as rows.
    """
    schema = parts[name]
    is_main = name == main_list(parts)
    is_prose = is_main and schema.name_of("chapter")
    if name in rest:
        keys = [name]
    else:
        # A key such as 应选名额 (seats to fill) names a field if it has one value, and a list if it has
        # several.
        possible = (key for key in rest if is_prose or not isinstance(rest[key], str))
        keys = [key for key in possible if names_list(key, name, head)][:1]
    if is_prose and not keys:
        groups = _article_keys(rest, head, parts)
    else:
        # Seats by post look like votes by name.
        seat_lists = [part for part in parts if parts[part].name_of("seats")]
        seat_keys = (key for key in rest for part in seat_lists if names_list(key, part, head))
        english_keys = (key for key in rest for part in parts if is_english_name(key, part, head))
        # A title that ends in a year looks like a name with its votes.
        text_keys = (key for key in rest if keys and isinstance(rest[key], str))
        titles = (key for key in text_keys if role_for(key, head) == "lead")
        list_keys = (*keys, *seat_keys, *parts, *english_keys, *titles)
        groups = [key for key in tally_keys(rest, head, schema) if is_main and key not in list_keys]
    rows = [row for key in keys if rest[key] for row in entries.rows((key,), rest[key])]
    if groups:
        rows += entries.rows((), {key: rest[key] for key in groups})
        rows = [row._replace(cells={**schema.short.defaults, **row.cells}) for row in rows]
    for key in (*keys, *groups):
        del rest[key]
    return rows


def _article_keys(rest: Mapping[str, Any], head: TableSchema, parts: _Parts) -> list[str]:
    """Return the top-level keys that hold articles or chapters, in rules that have no list of articles."""
    nested = [key for key in rest.keys() - parts if not (isinstance(rest[key], str) or field_for(key, head))]
    are_chapters = all(is_rule(key, rest[key], head) for key in nested)
    keys = [key for key in rest if is_article(key) or (are_chapters and key in nested)]
    if keys or nested:
        return keys
    return [key for key in rest if not field_for(key, head) and is_rule(key, rest[key], head)]


def _head(written: Mapping[str, Any], document: YamlText, head: TableSchema, parts: _Parts) -> KeyedRow:
    """Return the document's top-level fields as a row.

    Some lists allow the fields of their only row to be written at the top level. A key whose value is one of
    such a field's choices is left unchanged, for ``_take_from_head`` to move.
    """
    lines = {key: document.line_of(key) for key in written}
    listed = {}
    for schema in parts.values():
        if not schema.short.in_head:
            continue
        for key, value in written.items():
            field = field_for(key, schema)
            if field and listed_word(str(value), field):
                listed[key] = value
    top = row_of({key: value for key, value in written.items() if key not in listed}, lines, 1, head)
    return KeyedRow(top.cells | listed, lines | top.lines, 1)


def _take_from_head(top: KeyedRow, head: TableSchema, schema: TableSchema) -> Iterator[KeyedRow]:
    """Remove a list's fields from the top level of the document, and yield them as the list's only row."""
    head_names = {field.name for field in head.fields}
    cells = {
        key: top.cells.pop(key) for key in list(top.cells) if key not in head_names and field_for(key, schema)
    }
    if any(cells.values()):
        yield row_of(cells, top.lines, min(top.lines[key] for key in cells), schema)


def _fill_defaults(lists: _Lists, parts: _Parts) -> None:
    """Fill empty cells with the schema's defaults, such as the round of an election.

    If an election has several rounds, a list that names no round is taken to describe the first. That does
    not apply to the candidates, whose rows must then name their round.
    """
    for part, rows in lists.items():
        for name, usual in parts[part].short.defaults.items():
            all_rows = (row for others in lists.values() for row in others)
            stated = [row.cells[name] for row in all_rows if name in row.cells]
            may_omit = part != main_list(parts) or len(set(map(str, stated))) == 1
            is_omitted = may_omit and not any(name in row.cells for row in rows)
            if is_omitted or all(word == usual for word in stated):
                default = stated[0] if stated and usual not in stated else usual
                for row in rows:
                    row.cells.setdefault(name, default)


def _share_with_head(rows: list[KeyedRow], schema: TableSchema, top: KeyedRow) -> None:
    """Copy the election's date to its first round, or the other way round, whichever lacks it."""
    firsts = [row for row in rows if len(rows) == 1 or schema.short.defaults.items() <= row.cells.items()]
    if len(firsts) != 1:
        return
    for name, source in schema.short.from_head.items():
        if cell := top.cells.get(source) or firsts[0].cells.get(name):
            firsts[0].cells.setdefault(name, cell)
            top.cells.setdefault(source, cell)


def _lines(top: KeyedRow, lists: Mapping[str, list[KeyedRow]]) -> Lines:
    lines: Lines = {(key,): line for key, line in top.lines.items()}
    for name, rows in lists.items():
        for index, row in enumerate(rows):
            lines[name, index] = row.line
            lines.update({(name, index, key): line for key, line in row.lines.items()})
    return lines


def _with_whole_sentences(document: YamlText) -> YamlText:
    """Return ``document`` with ``[Do not dump rubbish, ash or stones.]`` as a list of one sentence.

    Inside brackets or braces, YAML splits a sentence at its commas.
    """
    return replace(document, value=_rejoined(document.value, (), document.lines))


def _rejoined(value: Any, path: YamlPath, lines: Lines) -> Any:
    if not isinstance(value, (dict, list)):
        return value
    entries: dict[Any, Any] = {}
    last: Any = None
    for key, entry in value.items() if isinstance(value, dict) else enumerate(value):
        rest = entry
        if isinstance(value, dict):
            # Inside braces, the rest of a sentence is read as a key without a value.
            rest = key if entry == "" else None
        line = lines.get((*path, key))
        is_same_line = line is not None and line == lines.get((*path, last))
        sentence = _continued(entries[last], rest) if is_same_line else ""
        if sentence:
            entries[last] = sentence
        else:
            entries[key] = _rejoined(entry, (*path, key), lines)
            last = key
    return entries if isinstance(value, dict) else list(entries.values())


def _continued(start: object, rest: object) -> str:
    """Return the sentence that ``start`` begins and ``rest`` continues; "" if they are separate values."""
    if not isinstance(start, str) or not isinstance(rest, str):
        return ""
    if not start[:1].isupper() or ends_sentence(start) or " " not in start + rest:
        return ""
    if start[-1].isdecimal() and len(rest) >= _THOUSANDS_DIGITS and rest[:_THOUSANDS_DIGITS].isdecimal():
        return f"{start},{rest}"
    return f"{start}, {rest}" if rest[:1].islower() else ""


def _take_statuses(rows: Sequence[KeyedRow], head: TableSchema, schema: TableSchema) -> Iterator[YamlProblem]:
    """Settle the keys that ``take_own_keys`` left, because their values look like personal data.

    No article may be published without a key that may repeal it.

    A status is quoted in its article. Any other key is an error, since it may be a status too.
    """
    if head.has_plain_articles:
        return
    text = schema.name_of("text") or ""
    refused: dict[str, int] = {}
    for row in rows:
        for key in [key for key, cell in row.cells.items() if cell and not field_for(key, schema)]:
            if key_role(key) is KeyRole.CHANGES and text in row.cells:
                status = labelled(key, "; ".join(leaves(row.cells.pop(key))))
                row.cells[text] = f"{row.cells[text]}\n{status}"
            elif not is_never_shown(key, head):
                refused.setdefault(key, row.line)
    for key, line in refused.items():
        known = "text, status" if key.isascii() else "内容、状态"
        yield YamlProblem("key-unknown", line, {"key": key, "known": known})


def _settle_dates(
    top: KeyedRow,
    lists: Mapping[str, Sequence[KeyedRow]],
    head: TableSchema,
    parts: Mapping[str, TableSchema],
    file: str,
) -> None:
    """Rewrite the dates if only one order fits them all, or puts a vote in the period of the file's name.

    These are dates such as 20/09/2026, in which either the day or the month may come first.
    """
    rows = [(top, head), *((row, parts[name]) for name in lists for row in lists[name])]
    cells = []
    matches = []
    for row, schema in rows:
        for field in schema.fields:
            text = str(row.cells.get(field.name)) if field.type == "date" else ""
            if text.isdecimal():
                # A spreadsheet saves a date as its serial number if the cell has lost its format.
                answer = read_cell(text_cell(text), field, ParseOptions())
                row.cells[field.name] = answer if isinstance(answer, str) else text
            elif match := UNORDERED_DAY.fullmatch(text):
                cells.append((row, field))
                matches.append(match)
    period = period_of(file)
    span = (period.start, period.end) if period else None
    readings = date_readings(matches, span)
    if len(readings) > 1 and period:
        votes = [index for index, (_row, field) in enumerate(cells) if field.role == "date"]
        readings = {
            days for days in readings if any(period.start <= days[vote] <= period.end for vote in votes)
        }
    if len(readings) == 1:
        for (row, field), day in zip(cells, readings.pop(), strict=True):
            row.cells[field.name] = day.isoformat()

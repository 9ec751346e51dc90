"""Preserves the published row numbers when a period is imported again."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from itertools import count

from generator.check.row_rules import Continuous
from generator.compare.changes.rows.running_numbers import is_cited
from generator.core.config.county_config import CountyConfig
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.editing.pairing import comparable_row
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import path_of
from generator.importer.staging.stored_rows import stored_rows
from generator.importer.staging.table_csv import Row
from generator.importer.write.keep_parties import Names, names_beside
from generator.read.tables.pair_rows import KnownRow, pair_rows

_LONGEST_NUMBER = 6


def with_kept_numbers(
    draft: ParsedTable,
    config: CountyConfig,
    referred: Collection[str] = (),
    reverted: bytes | None = None,
    *,
    is_own_file: bool = False,
) -> ParsedTable:
    """Return ``draft`` with the number that each row has in the existing file; a new row gets the next.

    Receipts, questions and the page of corrections all name a row by its number, so an inserted row must
    not shift the others, nor get a number that is still ``referred`` to. If there is no file, the table that
    was ``reverted`` takes its place. A sheet that ``is_own_file`` is the stored file with the clerk's edits,
    and has the numbers already.
    """
    schema = draft.item.schema
    path = path_of(draft, config)
    content = path.read_bytes() if path is not None and path.is_file() else reverted
    if len(schema.primary_key) != 1 or path is None or not content:
        return draft
    key = schema.field_named(schema.primary_key[0])
    before = stored_rows(content, config.display_path(path), draft.village, config) or []
    after = draft.rows
    index = schema.fields.index(key)
    old, new = ([row[index] for row in rows] for rows in (before, after))
    if not _are_numbers(old) or not _are_numbers(new) or not _is_row_counter(draft.item, key, new):
        return draft
    if is_own_file and set(old) == set(new):
        return draft
    names = names_beside(draft, content, config)
    pairs = _paired_rows(schema, key, before, after, names, has_numbers=is_own_file)
    if not pairs:
        return draft
    numbers = _numbers(old, new, pairs, {int(text) for text in referred if _are_numbers([text])})
    records = (
        record if number == written else replace(record, cells={**record.cells, key.name: number})
        for record, written, number in zip(draft.records, new, numbers, strict=True)
    )
    return replace(draft, records=tuple(records))


def _paired_rows(
    schema: TableSchema,
    key: Field,
    before: Sequence[Row],
    after: Sequence[Row],
    names: Names,
    *,
    has_numbers: bool,
) -> dict[int, int]:
    """Return the index in ``before`` of each row of ``after`` that continues a stored row."""
    compared = []
    for field in schema.fields:
        is_ignored = field is key or field.is_optional or field.is_derived or field.role == "balance"
        if not is_ignored:
            compared.append(field)
    columns = [field.name for field in schema.fields]

    def known(rows: Sequence[Row], parties: Mapping[int, Sequence[str]]) -> dict[int, KnownRow]:
        known_rows = {}
        for index, row in enumerate(rows):
            cells = dict(zip(columns, row, strict=True))
            number = cells[key.name] if has_numbers else ""
            known_rows[index] = KnownRow(comparable_row(compared, cells), number, parties.get(index, ()))
        return known_rows

    return pair_rows(compared, known(before, names[0]), known(after, names[1]))


def _are_numbers(cells: Sequence[str]) -> bool:
    are_digits = all(cell.isascii() and cell.isdigit() and len(cell) <= _LONGEST_NUMBER for cell in cells)
    return bool(cells) and are_digits and len(set(map(int, cells))) == len(cells)


def _is_row_counter(item: DisclosureItem, key: Field, numbers: Sequence[str]) -> bool:
    """Return whether a sheet's numbers merely count its rows, and mean nothing outside it."""
    if is_cited(item, key.name):
        return False
    # A book that is numbered through the year, such as that of the seal, does not begin at 1.
    rules = item.rules(Continuous)
    return all(rule.column != key.name for rule in rules) or min(map(int, numbers)) == 1


def _numbers(
    old: Sequence[str], new: Sequence[str], pairs: Mapping[int, int], referred: set[int]
) -> list[str]:
    """Return each row's number. The number of a removed row is not given to another row."""
    last = max(map(int, old))
    width = min(map(len, old))
    beyond_last = {
        index: text
        for index, text in enumerate(new)
        if index not in pairs and int(text) > last and int(text) not in referred
    }
    used = referred | set(map(int, beyond_last.values()))
    free = (str(number).zfill(width) for number in count(last + 1) if number not in used)
    numbers = []
    for index in range(len(new)):
        if index in pairs:
            numbers.append(old[pairs[index]])
        else:
            numbers.append(beyond_last.get(index) or next(free))
    return numbers

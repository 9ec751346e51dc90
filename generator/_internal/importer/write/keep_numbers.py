"""Preserves the published row numbers when a period is imported again."""

from __future__ import annotations

from collections import deque
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import count

from generator._internal.checks.row_rules import Continuous
from generator._internal.config.county_config import CountyConfig
from generator._internal.diff.renumbered_rows import edited_in_place
from generator._internal.diff.running_numbers import is_cited
from generator._internal.diff.text_table import normalise_number
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.importer.write.import_target import path_of
from generator._internal.importer.write.keep_parties import Names, names_beside
from generator._internal.importer.write.table_csv import Row, parse_table_rows
from generator._internal.model.item import DisclosureItem, Field
from generator._internal.records.party_file import Parties

_LONGEST_NUMBER = 6
Cells = tuple[str, ...]
# How many rows between the same neighbours are compared with each other; keeps the work linear.
_SEARCH_WINDOW = 20


def with_kept_numbers(
    draft: ParsedTable, config: CountyConfig, referred: Collection[str] = (), reverted: bytes | None = None
) -> ParsedTable:
    """Return ``draft`` with the number that each row has in the existing file; a new row gets the next.

    Receipts, questions and the page of corrections all name a row by its number, so a row that is put in
    must not shift the others, nor get a number that is still ``referred`` to. Where there is no file, the
    table that was ``reverted`` stands for it.
    """
    schema, path = draft.item.schema, path_of(draft, config)
    content = path.read_bytes() if path is not None and path.is_file() else reverted
    if len(schema.primary_key) != 1 or not content:
        return draft
    key = schema.field_named(schema.primary_key[0])
    before, after = parse_table_rows(content, schema) or [], draft.rows
    index = schema.fields.index(key)
    old, new = ([row[index] for row in rows] for rows in (before, after))
    if not _are_numbers(old) or not _are_numbers(new) or not _is_row_counter(draft.item, key, new):
        return draft
    pairs = _pairs(draft.item, key, before, after, names_beside(draft, content, config))
    if not pairs:
        return draft
    numbers = _numbers(old, new, pairs, {int(text) for text in referred if _are_numbers([text])})
    records = (
        record if number == written else replace(record, cells={**record.cells, key.name: number})
        for record, written, number in zip(draft.records, new, numbers, strict=True)
    )
    return replace(draft, records=tuple(records))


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


def _pairs(
    item: DisclosureItem, key: Field, before: Sequence[Row], after: Sequence[Row], names: Names
) -> dict[int, int]:
    schema = item.schema
    compared = [
        column
        for column in schema.fields
        if column is not key and not (column.is_optional or column.is_derived or column.role == "balance")
    ]
    positions = [(schema.fields.index(column), column.is_numeric) for column in compared]

    def contents(rows: Sequence[Row]) -> list[Cells]:
        return [
            tuple(normalise_number(row[index]) if is_number else row[index] for index, is_number in positions)
            for row in rows
        ]

    distinctive = [index for index, column in enumerate(compared) if "enum" not in column.constraints]
    name_columns = [
        index for role in ("person", "lead") for index, column in enumerate(compared) if column.role == role
    ]
    name = name_columns[0] if name_columns else None
    old, new = contents(before), contents(after)
    pairs = _like_entries(old, new, compared, names) if item.is_ledger else {}
    return matched_rows(old, new, name, distinctive, pairs, is_person=bool(schema.name_of("person")))


def _like_entries(
    old: Sequence[Cells], new: Sequence[Cells], fields: Sequence[Field], names: Names
) -> dict[int, int]:
    """Pair a ledger's rows where parties and vouchers tell those of one day and summary apart."""
    every, pairs = list(range(len(fields))), dict[int, int]()
    voucher = [at for at in every if fields[at].role == "voucher"]
    matter = [at for at in every if fields[at].role in ("date", "lead")]
    said = [at for at in every if at not in voucher]

    def pair_named(columns: list[int], widths: Sequence[int] = (len(Parties()), 1)) -> None:
        # By all the names, then by the payee. A row without any equals none of the other side.
        for width in widths if all(names) else ():
            before, after = (
                [(*row, "\n".join(own.get(at, ())[:width]).strip() or nobody) for at, row in enumerate(rows)]
                for rows, own, nobody in zip((old, new), names, ("", " "), strict=True)
            )
            _pair_renumbered(before, after, [*said, len(fields)], pairs)
            _pair_equal(before, after, [*columns, len(fields)], pairs)

    pair_named(every)
    pair_named(said)
    _pair_renumbered(old, new, said, pairs)
    _pair_equal(old, new, every, pairs)
    pair_named(matter, (1,))
    left = (
        {at: row for at, row in enumerate(rows) if at not in taken}
        for rows, taken in ((old, set(pairs.values())), (new, set(pairs)))
    )
    return pairs | edited_in_place(next(left), next(left), matter, voucher, said)


def _pair_renumbered(
    old: Sequence[Cells], new: Sequence[Cells], said: Sequence[int], pairs: dict[int, int]
) -> None:
    """Pair in their order equal rows of which there are as many as before, under other vouchers."""
    groups: dict[Cells, tuple[list[int], list[int]]] = {}
    for side, (rows, taken) in enumerate(((old, set(pairs.values())), (new, set(pairs)))):
        for index in (at for at in range(len(rows)) if at not in taken):
            groups.setdefault(tuple(rows[index][at] for at in said), ([], []))[side].append(index)
    for before, after in groups.values():
        if 1 < len(before) == len(after) and {old[at] for at in before} != {new[at] for at in after}:
            pairs.update(zip(after, before, strict=True))


def _numbers(
    old: Sequence[str], new: Sequence[str], pairs: Mapping[int, int], referred: set[int]
) -> list[str]:
    """Return each row's number; that of a row taken out is not given to another."""
    last = max(map(int, old))
    width = min(map(len, old))
    beyond_last = {
        index: text
        for index, text in enumerate(new)
        if index not in pairs and int(text) > last and int(text) not in referred
    }
    used = referred | set(map(int, beyond_last.values()))
    free = (str(number).zfill(width) for number in count(last + 1) if number not in used)
    return [
        old[pairs[index]] if index in pairs else beyond_last.get(index) or next(free)
        for index in range(len(new))
    ]


def matched_rows(
    old: Sequence[Cells],
    new: Sequence[Cells],
    name: int | None,
    distinctive: Sequence[int],
    known: Mapping[int, int],
    *,
    is_person: bool = False,
) -> dict[int, int]:
    """Return the old index of each new row that the old version has, changed or not; some are ``known``.

    ``name`` is the column that says who or what a row is about; ``distinctive`` are the columns in which two
    different rows seldom agree. A person's name counts for more than the row's place, a summary for less.
    """
    pairs = dict(known)
    columns = range(len(new[0]) if new else 0)
    _pair_equal(old, new, columns, pairs)
    if name is not None:
        for changed in columns:
            if changed != name:
                _pair_equal(old, new, [column for column in columns if column != changed], pairs)
        if is_person:
            _pair_equal(old, new, [name], pairs)
    _pair_in_place(old, new, distinctive, pairs)
    if name is not None:
        _pair_equal(old, new, [name], pairs)
    return pairs


def _pair_equal(
    old: Sequence[Cells], new: Sequence[Cells], columns: Sequence[int], pairs: dict[int, int]
) -> None:
    """Pair the rows left over that agree in ``columns``; equal rows are taken in their order."""
    taken = set(pairs.values())
    waiting: dict[Cells, deque[int]] = {}
    for index, row in enumerate(old):
        if index not in taken:
            waiting.setdefault(tuple(row[column] for column in columns), deque()).append(index)
    for index, row in enumerate(new):
        if index not in pairs and (equal := waiting.get(tuple(row[column] for column in columns))):
            pairs[index] = equal.popleft()


def _pair_in_place(
    old: Sequence[Cells], new: Sequence[Cells], distinctive: Sequence[int], pairs: dict[int, int]
) -> None:
    """Pair leftover rows that follow the same row and agree in at least half of the distinctive columns."""
    taken = set(pairs.values())
    candidates = [
        (-share, index, former)
        for index, formers in _neighbours(len(old), len(new), pairs)
        for former in formers
        if 2 * (share := _agreement(old[former], new[index], distinctive)) >= 1
    ]
    for _share, index, former in sorted(candidates):
        if index not in pairs and former not in taken:
            pairs[index] = former
            taken.add(former)


def _neighbours(old: int, new: int, pairs: dict[int, int]) -> Iterator[tuple[int, list[int]]]:
    """Yield each new row left over, with the old ones left over that stood about where it stands."""
    taken = set(pairs.values())
    gaps: dict[int, list[int]] = {}
    above = -1
    for former in range(old):
        if former in taken:
            above = former
        else:
            gaps.setdefault(above, []).append(former)
    above, step = -1, 0
    for index in range(new):
        if index in pairs:
            above, step = pairs[index], 0
        else:
            yield index, gaps.get(above, [])[max(0, step - _SEARCH_WINDOW) : step + _SEARCH_WINDOW]
            step += 1


def _agreement(one: Cells, other: Cells, columns: Sequence[int]) -> float:
    filled = [column for column in columns if one[column] or other[column]]
    return sum(one[column] == other[column] for column in filled) / len(filled) if filled else 0

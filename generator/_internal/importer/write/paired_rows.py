"""Says which row of a stored table each row of an imported one is."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Mapping, Sequence

from generator._internal.diff.renumbered_rows import edited_in_place
from generator._internal.diff.text_table import normalise_number
from generator._internal.importer.write.keep_parties import Names
from generator._internal.importer.write.table_csv import Row
from generator._internal.model.item import DisclosureItem, Field
from generator._internal.records.party_file import Parties

Cells = tuple[str, ...]
# How many rows between the same neighbours are compared with each other; keeps the work linear.
_SEARCH_WINDOW = 20


def paired_rows(
    item: DisclosureItem,
    key: Field,
    before: Sequence[Row],
    after: Sequence[Row],
    names: Names,
    *,
    is_own_file: bool,
) -> dict[int, int]:
    """Return the index in ``before`` of each row of ``after`` that it has too."""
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
    pairs: dict[int, int] = {}
    if is_own_file:
        at = schema.fields.index(key)
        numbered = {row[at]: index for index, row in enumerate(before)}
        same = {index: numbered[row[at]] for index, row in enumerate(after) if row[at] in numbered}
        if len(same) == len(before) == len(after):
            return same
        # With other rows, the file may be another version than the stored one.
        pairs = {x: y for x, y in same.items() if 2 * _agreement(old[y], new[x], distinctive) > 1}
    if item.is_ledger:
        _pair_like_entries(old, new, compared, names, pairs)
    return _matched_rows(old, new, name, distinctive, pairs, is_person=bool(schema.name_of("person")))


def _pair_like_entries(
    old: Sequence[Cells], new: Sequence[Cells], fields: Sequence[Field], names: Names, pairs: dict[int, int]
) -> None:
    """Pair a ledger's rows where parties and vouchers tell those of one day and summary apart."""
    every = list(range(len(fields)))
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
    # Where only names changed, the rows stay; else a payee counts for more than an amount.
    for before, after in _left_by(old, new, matter, pairs):
        if [old[at] for at in before] == [new[at] for at in after]:
            pairs.update(zip(after, before, strict=True))
    pair_named(matter, (1,))
    _pair_renumbered(old, new, said, pairs)
    _pair_equal(old, new, every, pairs)
    left = (
        {at: row for at, row in enumerate(rows) if at not in taken}
        for rows, taken in ((old, set(pairs.values())), (new, set(pairs)))
    )
    pairs |= edited_in_place(next(left), next(left), matter, voucher, said)


def _pair_renumbered(
    old: Sequence[Cells], new: Sequence[Cells], said: Sequence[int], pairs: dict[int, int]
) -> None:
    """Pair in their order equal rows of which there are as many as before, under other vouchers."""
    for before, after in _left_by(old, new, said, pairs):
        if 1 < len(before) == len(after) and {old[at] for at in before} != {new[at] for at in after}:
            pairs.update(zip(after, before, strict=True))


def _left_by(
    old: Sequence[Cells], new: Sequence[Cells], columns: Sequence[int], pairs: Mapping[int, int]
) -> list[tuple[list[int], list[int]]]:
    """Return the old and the new rows left over, in groups that agree in ``columns``."""
    groups: dict[Cells, tuple[list[int], list[int]]] = {}
    for side, (rows, taken) in enumerate(((old, set(pairs.values())), (new, set(pairs)))):
        for index in (at for at in range(len(rows)) if at not in taken):
            groups.setdefault(tuple(rows[index][at] for at in columns), ([], []))[side].append(index)
    return list(groups.values())


def _matched_rows(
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

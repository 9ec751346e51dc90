"""Matches the rows of an imported table with those of its stored version."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from operator import eq

from generator.compare.changes.rows.renumbered_rows import RowMatching
from generator.compare.changes.rows.text_table import normalise_number
from generator.core.values.item import DisclosureItem, Field
from generator.importer.staging.table_csv import Row
from generator.importer.write.keep_parties import Names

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
    compared = []
    for column in schema.fields:
        is_ignored = column is key or column.is_optional or column.is_derived or column.role == "balance"
        if not is_ignored:
            compared.append(column)
    # The columns in which two different rows seldom agree.
    distinctive = [index for index, column in enumerate(compared) if "enum" not in column.constraints]
    # The two placeholders differ, so that rows never match merely because both name nobody.
    old = _comparable_rows(item, compared, before, names[0], nobody="")
    new = _comparable_rows(item, compared, after, names[1], nobody=" ")
    pairing = RowMatching(old, new)
    if is_own_file:
        position = schema.fields.index(key)
        numbered = {row[position]: index for index, row in enumerate(before)}
        same = {
            index: numbered[row[position]] for index, row in enumerate(after) if row[position] in numbered
        }
        if len(same) == len(before) == len(after):
            return same
        # With other rows, the file may be another version than the stored one.
        pairing.pair(
            (new_index, old_index)
            for new_index, old_index in same.items()
            if 2 * _agreement(old[old_index], new[new_index], distinctive) > 1
        )
    if item.is_ledger:
        _pair_like_entries(pairing, compared, has_parties=all(names))
    all_columns = range(len(compared))
    # The column that says who or what a row is about. A person's name is better evidence than the row's
    # position in the table, and a description is worse.
    subject = [
        position for role in ("person", "lead") for position in all_columns if compared[position].role == role
    ][:1]
    pairing.pair_equal(all_columns)
    for changed in (position for position in all_columns if subject and position not in subject):
        pairing.pair_equal([position for position in all_columns if position != changed])
    if subject and schema.name_of("person"):
        pairing.pair_equal(subject)
    pairing.pair(_similar_neighbours(old, new, pairing.pairs, distinctive))
    if subject:
        pairing.pair_equal(subject)
    return pairing.pairs


def _comparable_rows(
    item: DisclosureItem,
    compared: Sequence[Field],
    rows: Sequence[Row],
    parties: Mapping[int, Sequence[str]],
    *,
    nobody: str,
) -> dict[int, Row]:
    """Return the ``compared`` cells of each row, followed by all its parties and by its payee alone."""
    positions = [(item.schema.fields.index(column), column.is_numeric) for column in compared]
    comparable = {}
    for index, row in enumerate(rows):
        cells = (
            normalise_number(row[position]) if is_number else row[position]
            for position, is_number in positions
        )
        names = parties.get(index, ())
        everyone = "\n".join(names).strip()
        payee = "".join(names[:1]).strip()
        comparable[index] = (*cells, everyone or nobody, payee or nobody)
    return comparable


def _similar_neighbours(
    old: Mapping[int, Row], new: Mapping[int, Row], pairs: dict[int, int], distinctive: Sequence[int]
) -> list[tuple[int, int]]:
    """Return unpaired rows (new, old) in about the same position that agree at least by half, best first."""
    in_place = sorted(
        (-share, index, former)
        for index, formers in _neighbours(len(old), len(new), pairs)
        for former in formers
        if 2 * (share := _agreement(old[former], new[index], distinctive)) >= 1
    )
    return [(index, former) for _share, index, former in in_place]


def _pair_like_entries(pairing: RowMatching, fields: Sequence[Field], *, has_parties: bool) -> None:
    """Pair a ledger's rows where parties and vouchers tell those of one day and summary apart."""
    all_columns = list(range(len(fields)))
    # ``_comparable_rows`` appends these two cells to each row.
    parties = len(fields)
    payee = len(fields) + 1
    voucher = [position for position in all_columns if fields[position].role == "voucher"]
    # The columns of the date and the summary.
    matter = [position for position in all_columns if fields[position].role in ("date", "lead")]
    text_columns = [position for position in all_columns if position not in voucher]

    def pair_groups(columns: list[int], fit: Callable[[list[Row], list[Row]], bool]) -> None:
        for before, after in pairing.groups(columns):
            if fit(
                [pairing.old[position][:parties] for position in before],
                [pairing.new[position][:parties] for position in after],
            ):
                pairing.pair(zip(after, before, strict=True))

    def pair_named(columns: list[int], *named: int) -> None:
        if not has_parties:
            return
        for name in named:
            pair_groups([*text_columns, name], _are_renumbered)
            pairing.pair_equal([*columns, name])

    pair_named(all_columns, parties, payee)
    pair_named(text_columns, parties, payee)
    # Rows in which only the names changed keep their places. Otherwise a payee outweighs an amount.
    pair_groups(matter, eq)
    pair_named(matter, payee)
    pair_groups(text_columns, _are_renumbered)
    pairing.pair_equal(all_columns)
    pairing.pair_edited(matter, voucher, text_columns)


def _are_renumbered(old: list[Row], new: list[Row]) -> bool:
    """Return whether equal entries are as many as before, under other vouchers."""
    return 1 < len(old) == len(new) and set(old) != set(new)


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
    above = -1
    step = 0
    for index in range(new):
        if index in pairs:
            above = pairs[index]
            step = 0
        else:
            yield index, gaps.get(above, [])[max(0, step - _SEARCH_WINDOW) : step + _SEARCH_WINDOW]
            step += 1


def _agreement(first: Row, other: Row, columns: Sequence[int]) -> float:
    filled = [column for column in columns if first[column] or other[column]]
    return sum(first[column] == other[column] for column in filled) / len(filled) if filled else 0

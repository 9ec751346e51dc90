"""Matches the rows of an imported table with those of its stored version."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from operator import eq

from generator.core.values.item import DisclosureItem, Field
from generator.editing.continued_rows import ContinuedRows
from generator.editing.pairing import comparable_row
from generator.importer.staging.table_csv import Row
from generator.importer.write.keep_parties import Names
from generator.read.tables.row_matching import RowMatching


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
    # The two placeholders differ, so that rows never match merely because both name nobody.
    old = _comparable_rows(item, compared, before, names[0], nobody="")
    new = _comparable_rows(item, compared, after, names[1], nobody=" ")
    pairing = ContinuedRows(compared, old, new)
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
            if 2 * pairing.agreement(new_index, old_index) > 1
        )
    if item.is_ledger:
        _pair_like_entries(pairing, compared, has_parties=all(names))
    return pairing.complete()


def _comparable_rows(
    item: DisclosureItem,
    compared: Sequence[Field],
    rows: Sequence[Row],
    parties: Mapping[int, Sequence[str]],
    *,
    nobody: str,
) -> dict[int, Row]:
    """Return the ``compared`` cells of each row, followed by all its parties and by its payee alone."""
    columns = [column.name for column in item.schema.fields]
    comparable = {}
    for index, row in enumerate(rows):
        cells = comparable_row(compared, dict(zip(columns, row, strict=True)))
        names = parties.get(index, ())
        everyone = "\n".join(names).strip()
        payee = "".join(names[:1]).strip()
        comparable[index] = (*cells, everyone or nobody, payee or nobody)
    return comparable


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

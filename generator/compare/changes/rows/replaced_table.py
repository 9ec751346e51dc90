"""Tells a table that was replaced by another one from a table whose rows were edited."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.item import Field
from generator.read.formats.cells.units import money_factor
from generator.read.tables.pair_rows import distinctive_columns
from generator.read.tables.row_matching import Row, cells_in


def is_replaced(
    fields: Sequence[Field], pairs: Sequence[tuple[Row, Row]], rows: int, *, is_ledger: bool
) -> bool:
    """Return whether the ``pairs`` are coincidences; ``rows`` is the length of the shorter version.

    That is so if no entry is unchanged and few pairs share more than a date. Any two ledgers of the same
    month have an opening balance, and some dates and descriptions in common.
    """
    money = [column for column, field in enumerate(fields) if money_factor(field.unit)]
    content = [column for column, field in enumerate(fields) if field.role != "voucher"]
    telling = [column for column in distinctive_columns(fields) if fields[column].role != "date"]
    entries = [(old, new) for old, new in pairs if not is_ledger or set(cells_in(new, money)) - {"", "0"}]
    alike = 0
    for old, new in entries:
        if cells_in(old, content) == cells_in(new, content):
            return False
        shares_a_cell = any(old[column] == new[column] not in ("", "0") for column in telling)
        alike += shares_a_cell or not any(field.role == "date" for field in fields)
    # The opening balance rows of several accounts count as one row.
    further_openings = max(0, len(pairs) - len(entries) - 1)
    return rows - len(pairs) - further_openings > 2 * alike

"""Groups a ledger's records by book, and fills in their running balances."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from generator.core.values.item import TableSchema
from generator.core.values.running_balance import filled_balances
from generator.read.formats.cells.amounts import written
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import opening_words


def by_account(records: Iterable[Record]) -> dict[tuple[str, ...], list[Record]]:
    """Return the records of each book."""
    accounts: dict[tuple[str, ...], list[Record]] = {}
    for record in records:
        accounts.setdefault(record.book, []).append(record)
    return accounts


def fill_balances(records: Sequence[Record], schema: TableSchema, before: Decimal | None) -> bool:
    """Fill in the empty balance cells of one book's ``records``, in place.

    They are computed from the first stated balance, or else from the opening balance ``before``. If there is
    neither, change nothing and return False.
    """
    column = schema.field_named(schema.ledger_columns.balance)
    stated = [record.balance for record in records]
    if records[0].category in opening_words(schema) and stated[0] is None:
        stated[0] = before
    balances = filled_balances([record.net_amount for record in records], stated, before)
    for record, balance in zip(records, balances, strict=True):
        if balance is None:
            return False
        if not record.cells[column.name]:
            record.cells[column.name] = written(balance, column) or ""
    return True

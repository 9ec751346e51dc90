"""The changes of records in the form in which ``mistakes`` compares them with each other.

A step "follows" another if it only repeats that step's figures. For example, an expense in March is corrected
by 50 yuan, and April's opening balance is then edited by the same 50 yuan.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.compare.changes.meanings import BookAdded, Meaning
from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import ZERO, are_readable, cell_number
from generator.read.formats.cells.units import money_factor
from generator.read.record_path import RecordPath

# The number of a log entry, and a date.
When = tuple[float, date]
# ``adding_up_to`` tries every subset of this many amounts, so its time doubles with each further one.
_MOST_COMBINED = 10


class MoneyStep(NamedTuple):
    """One change of one record, reduced to what it did to money."""

    subject: RecordPath
    rows: FileChanges
    # False if the step counts as a change even when no row was edited.
    may_follow: bool
    is_by_book: bool = False
    meanings: tuple[Meaning, ...] = ()
    # The rows of a withdrawn record.
    gone: FileChanges = FileChanges()
    # Orders the steps of several comparisons. None if there is only one comparison.
    when: When | None = None
    # The number of the log entry that published the earlier version, or -1 if that is unknown.
    since_line: float = -1

    @property
    def order(self) -> When:
        """Return the key that sorts steps by time."""
        return self.when or (0, date.min)


@dataclass(slots=True)
class Explained:
    """What ``explain_changes`` found out about one step."""

    # The step's rows, with the edited opening balances and the repeated figures marked.
    rows: FileChanges
    # The amount in yuan by which opening balances were edited.
    opened: Decimal = ZERO
    # Whether the step only results from other steps.
    only_follows: bool = False
    # The indexes of the steps that carried this step's balance forward.
    followers: list[int] = field(default_factory=list)
    # The indexes of the steps from which this step results.
    causes: list[int] = field(default_factory=list)


class Shift(NamedTuple):
    """The yuan by which an edit raised a book's balance, through its "income", "expense" or "opening"."""

    side: str
    amount: Decimal
    book: tuple[str, ...] = ()
    category: str = ""


def edited_shifts(rows: FileChanges) -> Iterator[Shift]:
    """Yield what the edits did to a ledger. An entry that moved leaves one total and enters another."""
    for table in rows.tables:
        entered = table.entered
        for row in entered.added:
            yield from _shifts_of_row(row, table, 1)
        for row in entered.removed:
            yield from _shifts_of_row(row, table, -1)
        for change in entered.changed:
            both = (*_shifts_of_row(change.before, table, -1), *_shifts_of_row(change.after, table, 1))
            yield from netted(both)


def unlisted_shifts(step: MoneyStep) -> Iterator[Shift]:
    """Yield the entries of a file that was added to a published period, or withdrawn from it."""
    yield from edited_shifts(step.gone)
    for meaning in step.meanings:
        if isinstance(meaning, BookAdded):
            sides = (("income", meaning.money_in), ("expense", -meaning.money_out))
            yield from (Shift(side, amount, meaning.names) for side, amount in sides if amount)


def has_rows_without_money(table: TableChange) -> bool:
    """Return whether a row that is not an entry, such as an opening balance, was added, removed or edited."""
    rows = (row for _kind, row, _cells in table.entered.by_line())
    return any(not any(shift.amount for shift in _shifts_of_row(row, table, 1)) for row in rows)


def netted(shifts: Iterable[Shift]) -> list[Shift]:
    """Return one shift for each side, book and category, unless it is zero."""
    sums: dict[Shift, Decimal] = {}
    for shift in shifts:
        key = shift._replace(amount=ZERO)
        sums[key] = sums.get(key, ZERO) + shift.amount
    return [key._replace(amount=amount) for key, amount in sums.items() if amount]


def adding_up_to(total: Decimal, amounts: Sequence[Decimal]) -> list[int]:
    """Return the indexes of some ``amounts`` whose sum is ``total``; none if there are no such amounts.

    All of them together are tried, and each subset of the last ``_MOST_COMBINED``.
    """
    indexes = list(range(len(amounts)))
    by_sum: dict[Decimal, list[int]] = {ZERO: []}
    for index in indexes[-_MOST_COMBINED:]:
        by_sum = {sum_ + amounts[index]: [*taken, index] for sum_, taken in by_sum.items()} | by_sum
    return by_sum.get(total, indexes if sum(amounts) == total else [])


def _shifts_of_row(row: RowAt, table: TableChange, sign: int) -> Iterator[Shift]:
    schema = table.schema
    cells = dict(zip(table.difference.columns.names, row.cells, strict=True))
    book = tuple(cells.get(column.name, "") for column in schema.book_fields)
    category = cells.get(schema.name_of("category") or "", "")
    for side, direction in (("income", sign), ("expense", -sign)):
        name = schema.name_of(side) or ""
        text = cells.get(name, "")
        if text and are_readable(text):
            factor = money_factor(schema.field_named(name).unit) or ZERO
            yield Shift(side, direction * factor * cell_number(text), book, category)

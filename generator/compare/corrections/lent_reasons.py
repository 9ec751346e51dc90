"""Applies the reason of a commit that only fixes a balance to the earlier edits that changed the balance.

A clerk often changes an amount, learns from the check that a balance no longer agrees, and gives the reason
with the second commit. Arithmetic decides which edits that reason explains: those that add up to the change
of the balance.

For example, a commit without a reason changes an expense from 850 to 580, and the next commit raises the
closing balance by 270 with the reason "digits swapped". That reason is "lent" to the first edit.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import Generic, NamedTuple, TypeVar

from generator.compare.changes.money_steps import adding_up_to
from generator.compare.changes.rows.file_diff import FileChanges, TableChange, fixed_totals
from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import ZERO, are_readable, cell_number
from generator.compare.corrections.correction_kinds import Correction, Edit, RowPlace, row_place
from generator.core.language import join_statements
from generator.read.record_path import RecordPath

_Label = TypeVar("_Label", bound=Hashable)


class BookAmount(NamedTuple):
    """An amount by which one ``book`` changed, in the unit of its table. The book is () if it is unknown."""

    book: tuple[str, ...]
    amount: Decimal


class OpenEdits(Generic[_Label]):
    """The edits of money that no changed balance accounts for yet, each under a label of the caller's."""

    def __init__(self) -> None:
        self._by_book: dict[tuple[str, ...], dict[_Label, Decimal]] = {}

    def add(self, label: _Label, moved: BookAmount) -> None:
        """Remember an edit."""
        self._by_book.setdefault(moved.book, {})[label] = moved.amount

    def settle(self, followed: Iterable[BookAmount]) -> Iterator[_Label]:
        """Yield and forget the edits that add up to each change of a balance or a total."""
        for book, change in followed:
            books = [self._by_book[book]] if book in self._by_book else list(self._by_book.values())
            edits = [(book_edits, label) for book_edits in books for label in book_edits]
            amounts = [book_edits[label] for book_edits, label in edits]
            # More spending lowers a balance, and raises a total.
            for index in adding_up_to(change, amounts) or adding_up_to(-change, amounts):
                book_edits, label = edits[index]
                del book_edits[label]
                yield label


def money_edits(changes: FileChanges) -> Iterator[tuple[RowPlace, tuple[str, ...], BookAmount]]:
    """Yield each row whose money was edited, the edited columns (as in ``Edit``), and the effect."""
    for table in changes.tables:
        signs = _signs(table)
        for kind, row, changed in table.entered.by_line():
            cells = [cell for cell in changed or table.difference.cells_of(row) if cell.column in signs]
            if not changed:
                # A new entry's balance only follows from its amount.
                cells = [cell for cell in cells if cell.column != table.schema.name_of("balance")]
            if not all(are_readable(cell.before, cell.after) for cell in cells):
                continue
            steps = (
                signs[cell.column] * (cell_number(cell.after) - cell_number(cell.before)) for cell in cells
            )
            if amount := sum(steps, ZERO):
                columns = tuple(cell.column for cell in cells) if changed else ("",)
                moved = BookAmount(_book_of(row, table), -amount if kind == "removed" else amount)
                yield row_place(table, kind, row), columns, moved


def changed_balances(changes: FileChanges) -> list[BookAmount]:
    """Return by how much the last changed figure of each book and column changed."""
    last: dict[tuple[tuple[str, ...], str], Decimal] = {}
    for table in changes.tables:
        numeric = {field.name for field in table.schema.fields if field.is_numeric}
        entered = {(row.after.line, cell.column) for row in table.entered.changed for cell in row.cells}
        for row in table.difference.changed:
            for cell in row.cells:
                # An entry's own amount is an edit, but a statement's total is written in the same column.
                is_entry = (row.after.line, cell.column) in entered and not table.entered.statement
                if cell.column in numeric and not is_entry and are_readable(cell.before, cell.after):
                    change = cell_number(cell.after) - cell_number(cell.before)
                    last[_book_of(row.after, table), cell.column] = change
    # Two columns of a book that change alike follow the same edits.
    by_size = {(book, abs(change)): BookAmount(book, change) for (book, _column), change in last.items()}
    return list(by_size.values())


def with_lent_reasons(
    corrections: Sequence[Correction], causes: Mapping[int, Sequence[int]]
) -> list[Correction]:
    """Return ``corrections`` after giving each follower's reason to the corrections that caused it.

    ``causes`` maps the index of each follower to the indexes of those corrections.
    """
    results = list(corrections)
    # The reason of a commit that also corrected something belongs to that correction.
    correcting = {
        commit
        for index, other in enumerate(corrections)
        if index not in causes
        for commit in other.origin.authored
    }
    for index, followed in causes.items():
        follower = corrections[index]
        if follower.reason and correcting.isdisjoint(follower.origin.authored):
            lend_reason(follower.reason, changed_balances(follower.changes), results, followed)
    return results


def lend_reason(
    reason: str, balances: Iterable[BookAmount], corrections: list[Correction], candidates: Iterable[int]
) -> None:
    """Give ``reason`` to the edits that add up to ``balances``; ``candidates`` index ``corrections``."""
    open_edits: OpenEdits[tuple[int, RowPlace, tuple[str, ...]]] = OpenEdits()
    for index in candidates:
        for place, columns, moved in money_edits(corrections[index].changes):
            open_edits.add((index, place, columns), moved)
    explained: dict[int, set[tuple[RowPlace, str]]] = {}
    for index, place, columns in open_edits.settle(balances):
        explained.setdefault(index, set()).update((place, column) for column in columns)
    for index, cells in explained.items():
        corrections[index] = _with_reason(corrections[index], cells, reason)


def fixed_balances(before: bytes | None, after: bytes | None, subject: RecordPath) -> list[BookAmount]:
    """Return the differences that a commit removed from totals and closing balances below a table's rows."""
    return [BookAmount((), gap) for gap in fixed_totals(before, after, subject)]


def _with_reason(correction: Correction, cells: set[tuple[RowPlace, str]], reason: str) -> Correction:
    """Return a correction in which those of ``cells`` that had no reason have this one."""
    edits = correction.edits or tuple(_edits_of_one_commit(correction))
    explained = []
    for edit in edits:
        is_explained = not edit.reason and (edit.row, edit.column) in cells
        explained.append(edit._replace(reason=reason) if is_explained else edit)
    lent = tuple(explained)
    if lent == edits:
        return correction
    reasons = [correction.reason] if reason in correction.reason else [correction.reason, reason]
    return replace(correction, edits=lent, reason=join_statements(filter(None, reasons)))


def _edits_of_one_commit(correction: Correction) -> Iterator[Edit]:
    commit = "".join(correction.origin.commits[-1:])
    for table in correction.changes.tables:
        for kind, row, cells in table.entered.by_line():
            for column in [cell.column for cell in cells] or [""]:
                yield Edit(row_place(table, kind, row), column, commit, correction.reason)


def _signs(table: TableChange) -> dict[str, int]:
    """Return by column whether a larger figure raises or lowers the balance."""
    roles = (*MONEY_ROLES, "opening", "balance")
    fields = (field for field in table.schema.fields if field.is_numeric and field.role in roles)
    return {field.name: -1 if field.role == "expense" else 1 for field in fields}


def _book_of(row: RowAt, table: TableChange) -> tuple[str, ...]:
    cells = dict(zip(table.difference.columns.names, row.cells, strict=True))
    return tuple(cells.get(field.name, "") for field in table.schema.book_fields)

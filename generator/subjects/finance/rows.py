"""One row of a table, read by column name; and one entry of the ledger."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import Enum
from typing import NamedTuple

from generator.core.values.item import DisclosureItem, Field
from generator.core.values.receipt import ROLE, Receipt, receipts_in
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.subjects.finance.books import Book

# The column "remarks".
_NOTE = "备注"
_NUMBER = (Decimal, int)
# How to compute an empty cell of a contract: the operation, its two columns, and a column that prevents it if
# filled in. Arrears are rent due minus rent received. Annual rent is quantity times price, unless a contract
# total is given, because the price may then be for the whole term. Columns that a schema marks as derived are
# filled in earlier, and need no entry here.
_FOLLOWS = {
    "欠收": (Decimal.__sub__, "本年应收", "已收", None),
    "年租金": (Decimal.__mul__, "数量", "单价", "合同总额"),
}


class Reversal(NamedTuple):
    """A ledger ``row`` that reverses ``amount`` of an earlier entry."""

    row: Row
    day: date
    amount: Decimal
    is_income: bool


# This class is not frozen: an instance is created for each row, and creating a frozen one takes four times as
# long.
@dataclass(slots=True, eq=False)
class Row:
    """One row of a record: of its main table, its top-level fields, or the document's table ``part``.

    A column that the county's schema lacks reads as empty. ``reversals`` is set only in the entries that
    ``net_entries`` returns.
    """

    resource: Resource
    table: Table
    index: int
    part: str = ""
    reversals: tuple[Reversal, ...] = ()

    @property
    def line(self) -> int:
        """Return the row's line number in its file."""
        return self.table.lines[self.index]

    @property
    def place(self) -> tuple[str, str, int]:
        """Return a key that identifies this row within the whole county."""
        return self.resource.path, self.part, self.index

    def _cell(self, column: str | None) -> object:
        cells = self.table.values.get(column or "")
        return None if cells is None else cells[self.index]

    def text(self, column: str | None) -> str:
        """Return a cell as text, "" if it is empty."""
        # ``_cell`` is inlined here for speed, because this is the most frequently called method.
        cells = self.table.values.get(column or "")
        cell = None if cells is None else cells[self.index]
        return "" if cell is None else str(cell)

    def digested(self, column: Field, text: str) -> str:
        """Return what stands for a cell's ``text`` in a digest that version 0.5 may have stored."""
        if words := self.table.former.digested_words.get(column.name):
            written = self.table.texts[column.name][self.index]
            if written in words:
                return words[written]
        if column.names_books:
            return column.standard_name(text) or text
        if column.role == "lead" and self.table.schema.rows.label_field:
            account = self.table.written_accounts.get(self.index)
            return account.text if account else text
        categories = self.table.former.digested_categories
        return categories[self.index] if categories and column.role == "category" else text

    def number(self, column: str | None) -> Decimal | None:
        """Return a cell's number, or None. Empty arrears and annual rent are computed from other cells."""
        cell = self._cell(column)
        if cell is None and column in _FOLLOWS:
            compute, first, second, unless = _FOLLOWS[column]
            first_value = self.number(first)
            second_value = self.number(second)
            if first_value is None or second_value is None or self.number(unless):
                return None
            return compute(first_value, second_value)
        return Decimal(cell) if isinstance(cell, _NUMBER) else None

    def day(self, column: str | None) -> date | None:
        """Return a cell's date, None if it has none."""
        cell = self._cell(column)
        return cell if isinstance(cell, date) else None

    def role(self, role: str) -> str:
        """Return the text of the column that plays ``role``."""
        return self.text(self.table.schema.name_of(role))

    @property
    def receipts(self) -> tuple[Receipt, ...]:
        """Return the receipts that the row names."""
        return receipts_in(self.role(ROLE))


class EntryKind(Enum):
    """What a row of a ledger means for its totals. Exports contain these values."""

    # A balance that is brought forward.
    OPENING = "opening"
    # Money that moves between the village's own accounts.
    TRANSFER = "transfer"
    # Money that is neither earned nor spent, such as a loan or an earmarked grant.
    PASSING = "passing"
    # Money without a standard category, which may or may not be earned or spent.
    UNCLASSIFIED = "unclassified"
    # Money that is earned or spent.
    STANDARD = "standard"


@dataclass(slots=True, eq=False)
class LedgerEntry:
    """One income or payment in the ledger. An opening balance is not an entry.

    ``amount`` is negative in a reversal.
    """

    row: Row
    day: date
    amount: Decimal
    is_income: bool
    kind: EntryKind
    book: Book
    # Rules compare these three. Each is "" if the file leaves it out, or has an unmapped custom word.
    entity: str
    account: str
    category: str
    summary: str
    remark: str
    # The cell that cites a voucher, a contract or another record.
    link: str
    # Totals are kept under these two: the entity and the category, including defaults and custom words.
    owner: str
    filed_as: str
    # The category before it was mapped to a standard one. An English name is not a word of the village's
    # own, so it is replaced by the standard category that it names.
    written_category: str
    # The village's word for an unclassified entry. It is "" for other entries, and if none was written.
    custom_category: str

    @property
    def has_category(self) -> bool:
        """Return whether the row states a category, either a standard one or the village's own."""
        return self.kind is not EntryKind.UNCLASSIFIED or bool(self.custom_category)

    @property
    def booked(self) -> Decimal:
        """Return the entry's original amount, before reversals were subtracted."""
        return sum((reversal.amount for reversal in self.row.reversals), self.amount)


def notes_of(item: DisclosureItem, table: Table) -> Sequence[str]:
    """Return each row's remark. In a ledger, all free-text columns without a role are joined into it."""
    names = [_NOTE]
    if item.is_ledger:
        free = (
            field
            for field in table.schema.fields
            if field.type == "string" and "enum" not in field.constraints
        )
        names = [
            field.name for field in free if not field.role and field.name not in table.schema.primary_key
        ]
    columns = [table.texts[name] for name in names if name in table.texts]
    if len(columns) == 1:
        return columns[0]
    return [" ".join(filter(None, (column[row] for column in columns))) for row in range(len(table))]

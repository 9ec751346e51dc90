"""A bank's export as it is written: its lines, and what it states about itself.

An *export* is the statement file that the bank provides, and a *line* is one transaction in it.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from generator.importer.bank.named_days import NamedDay


@dataclass(slots=True)
class ExportLine:
    """One transaction of an export."""

    row: int
    day: date
    amount: Decimal  # positive for money that came in, if the bank follows the usual convention
    balance: Decimal | None
    text: str
    parties: tuple[str, str, str]  # the cells under 对方 (other party), 收款人 (payee) and 付款人 (payer)
    more: str  # the words of all other columns
    is_outward: bool  # its column or its flag made the amount negative


@dataclass(frozen=True, slots=True)
class LooseFigure:
    """A figure at ``row`` that is outside the transactions and unlabelled; ``place`` lines precede it."""

    row: int
    place: int
    figure: Decimal
    cell: str


@dataclass(slots=True)
class Export:
    """An export as it is written, before it is verified."""

    lines: list[ExportLine] = field(default_factory=list)
    stated: dict[str, list[Decimal]] = field(default_factory=dict)  # its balances, totals and counts
    days: list[date] = field(default_factory=list)  # the ends of the date range that it states
    named_days: list[NamedDay] = field(default_factory=list)
    numbers: set[str] = field(default_factory=set)  # account numbers
    holder: str = ""
    pages: set[tuple[int, int]] = field(default_factory=set)  # each as page number and page count
    serials: set[int] = field(default_factory=set)
    loose: list[LooseFigure] = field(default_factory=list)
    names_sides: bool = False  # known headings, flags or signs distinguish income from expense

    def state(self, name: str, figure: Decimal | None) -> None:
        """Note a figure that the export gives for itself.

        ``name`` is "opening", "closing", "in", "out", "count", "in count" or "out count".
        """
        if figure is not None:
            self.stated.setdefault(name, []).append(figure)

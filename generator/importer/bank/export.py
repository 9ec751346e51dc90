"""A bank's export as it is written: its lines, and what it states about itself."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from generator.importer.bank.named_days import NamedDay


@dataclass(slots=True)
class ExportLine:
    """A line at ``row`` of its sheet; ``amount`` is positive if, in a bank's usual sense, it came in.

    It ``is_outward`` if its column or flag made its figure negative.
    ``parties`` are what stands under 对方, 收款人 and 付款人; ``more`` are the words of all other columns.
    """

    row: int
    day: date
    amount: Decimal
    balance: Decimal | None
    text: str
    parties: tuple[str, str, str]
    more: str
    is_outward: bool


@dataclass(frozen=True, slots=True)
class LooseFigure:
    """A figure at ``row`` that is no line's and has no known label, after ``place`` lines."""

    row: int
    place: int
    figure: Decimal
    cell: str


@dataclass(slots=True)
class Export:
    """An export as it is written. ``stated`` are its own figures, ``pages`` each as number and count.

    It ``names_sides`` if known headings, flags or signs tell income from expense.
    """

    lines: list[ExportLine] = field(default_factory=list)
    stated: dict[str, list[Decimal]] = field(default_factory=dict)
    days: list[date] = field(default_factory=list)
    named_days: list[NamedDay] = field(default_factory=list)
    numbers: set[str] = field(default_factory=set)
    holder: str = ""
    pages: set[tuple[int, int]] = field(default_factory=set)
    serials: set[int] = field(default_factory=set)
    loose: list[LooseFigure] = field(default_factory=list)
    names_sides: bool = False

    def state(self, name: str, figure: Decimal | None) -> None:
        """Note a figure that the export gives for itself."""
        if figure is not None:
            self.stated.setdefault(name, []).append(figure)

"""A month's ledger as a clerk keeps it."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

VILLAGES = ("qingshi", "liushu")
OPENING = "上月结转"
# Encoding, separator and line end.
FORMS = (("utf-8", ",", "\n"), ("gbk", ",", "\r\n"), ("utf-8-sig", ";", "\r\n"), ("utf-16", "\t", "\r\n"))


class Month(NamedTuple):
    """A village's month, which begins on ``start``."""

    village: str
    start: date

    def __repr__(self) -> str:
        return f"{self.village}/{self.stem}"

    @property
    def stem(self) -> str:
        return f"{self.start:%Y-%m}"

    @property
    def file(self) -> str:
        return f"content/qingxi/{self.village}/finance/{self.stem}.csv"

    @property
    def before(self) -> Month:
        return Month(self.village, (self.start - timedelta(days=1)).replace(day=1))

    @property
    def after(self) -> Month:
        return Month(self.village, (self.start + timedelta(days=31)).replace(day=1))


class Entry(NamedTuple):
    """A row: no other has its ``purpose``, and spending is a negative ``amount``."""

    day: int
    purpose: str
    amount: Decimal
    payee: str = ""

    @property
    def text(self) -> str:
        return f"{'收' if self.amount > 0 else '付'}{self.payee}{self.purpose}"


@dataclass(frozen=True)
class Ledger:
    """One version of a file, with the reasons given so far for changing its entries, and its opening."""

    opening: Decimal | None
    entries: tuple[Entry, ...]
    has_typo: bool = False
    form: tuple[str, str, str] = FORMS[0]
    reasons: frozenset[str] = frozenset()
    opening_reasons: frozenset[str] = frozenset()

    @property
    def net(self) -> Decimal:
        return sum(entry.amount for entry in self.entries)

    @property
    def texts(self) -> set[str]:
        return {entry.text for entry in self.entries}

    def saved(self, month: Month) -> bytes:
        """Return the file; a typo is the letter O in the second entry's amount."""
        rows = [("日期", "摘要", "收入", "支出")]
        if self.opening is not None:
            rows.append((str(month.start), OPENING, f"{self.opening:.2f}", ""))
        for index, entry in enumerate(self.entries):
            figure = f"{abs(entry.amount):.2f}"
            if self.has_typo and index == 1:
                figure = figure.replace(".", "O.")
            sides = (figure, "") if entry.amount > 0 else ("", figure)
            rows.append((str(month.start.replace(day=entry.day)), entry.text, *sides))
        encoding, separator, end = self.form
        return "".join(separator.join(row) + end for row in rows).encode(encoding)

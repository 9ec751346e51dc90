"""Reduces a bank's export to the part that may be stored, without account numbers or personal details."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from functools import cache

from generator.audit.bank.bank_files import stored_words
from generator.check.bank_marks.lines import kind_of, says_cash
from generator.check.cross_checks.parties import is_ours
from generator.check.cross_checks.village_books import Books, months_between
from generator.core.values.period import Period
from generator.importer.bank.export import Export
from generator.importer.bank.prove_export import ProvedExport

# An export that states no date range or closing balance may end with this many days without a transaction.
_QUIET_DAYS = 10


@dataclass(frozen=True, slots=True)
class CleanLine:
    """One transaction, with its texts as they are stored. A negative ``amount`` is money paid out."""

    day: date
    amount: Decimal
    text: str
    party: str
    more: str


@dataclass(frozen=True, slots=True)
class CleanExport:
    """A verified export of the whole months from ``start`` to ``end``."""

    holder: str
    # The last four digits of the account number, and its short digest. Each is "" if unknown.
    tail: str
    digest: str
    start: date
    end: date
    opening: Decimal
    lines: tuple[CleanLine, ...]
    is_start_proved: bool
    is_end_proved: bool
    has_page_numbers: bool
    # Signs that the export is incomplete: the row of an unexplained figure, the row of a date in the middle
    # of the month (0 for none), and the date of a last transaction long before the month's end.
    strange_row: int
    midmonth_row: int
    early_end: date | None

    @property
    def months(self) -> list[Period]:
        """Return the months that the export covers, oldest first."""
        return list(months_between(self.start, self.end))


def clean_export(export: Export, proved: ProvedExport, books: Books | None) -> CleanExport:
    """Return the storable form of an export. ``books`` is None if the export's village is not known yet."""

    @cache
    def is_own(name: str) -> bool:
        return name == export.holder or (books is not None and is_ours(books, name))

    numbers = {re.sub(r"[^\d*]", "", number) for number in export.numbers}
    number = min(numbers, key=lambda number: ("*" in number, number), default="")
    tail = number[-4:] if number[-4:].isdigit() else ""
    _text, holder, _more = stored_words("", export.holder, "")
    if export.holder and not holder:
        # A holder whose name was removed must still count as somebody other than the village.
        holder = "…"
    return CleanExport(
        holder=holder,
        tail=tail,
        digest=_digest(number, books.village.code) if books and tail and "*" not in number else "",
        start=proved.months[0].start,
        end=proved.months[-1].end,
        opening=proved.opening,
        lines=tuple(_clean_lines(proved, is_own)),
        is_start_proved=proved.is_start_proved,
        is_end_proved=proved.is_end_proved,
        has_page_numbers=bool(export.pages),
        strange_row=proved.strange,
        midmonth_row=_midmonth_row(export, proved),
        early_end=_early_end(export, proved.months[-1]),
    )


def _digest(number: str, salt: str) -> str:
    """Return a digest that distinguishes a village's accounts, but is too short to reveal a number."""
    return "h" + hashlib.sha256(f"{salt}\x1f{number}".encode()).hexdigest()[:4]


def _clean_lines(proved: ProvedExport, is_own: Callable[[str], bool]) -> Iterator[CleanLine]:
    words = cache(stored_words)
    for line in proved.lines:
        party, payee, payer = line.parties
        other, same = (payee, payer) if line.amount < 0 else (payer, payee)
        # A bank may write a reversal in the columns of what it reverses.
        if not party:
            party = next((name for name in (other, same) if name and not is_own(name)), other)
        text, party, more = words(line.text, party, line.more)
        # Keep the transaction's kind even if the privacy scan removed the text that showed it.
        text = text or kind_of(line.text, line.amount).value
        more = "现金" if says_cash(line.more) and not says_cash(more) else more
        yield CleanLine(line.day, line.amount, text, party, more)


def _midmonth_row(export: Export, proved: ProvedExport) -> int:
    """Return the row of a date within the month that could be the export's first or last, or 0."""
    start = proved.months[0].start
    end = proved.months[-1].end
    day = timedelta(1)
    days = [line.day for line in proved.lines]
    first = min(days, default=end - day)
    last = max(days, default=start + day)
    for named in export.named_days:
        # An export printed on the month's last day may lack what was booked later that day.
        spans = (
            (start + day, min(first, end - day)),
            (max(last, start + day), end if named.is_made else end - day),
        )
        if any(named.may_be_within(*span) for span in spans):
            return named.row
    return 0


def _early_end(export: Export, month: Period) -> date | None:
    last = max([line.day for line in export.lines] + export.days)
    if "closing" not in export.stated and (month.end - last).days > _QUIET_DAYS:
        return last
    return None

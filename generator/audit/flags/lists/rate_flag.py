"""What the red flags that compare a list's rates with the county's standards have in common.

A *standard* is a rate that the county has published. A scheme with several rates, such as one for each age,
has several *grades*.
"""

from __future__ import annotations

from abc import abstractmethod
from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import chain
from typing import NamedTuple

from generator.audit.flags.lists.list_entries import ListEntry
from generator.audit.flags.lists.paid_rates import Rate
from generator.audit.flags.red_flag import CountyRedFlag
from generator.check.cross_checks.village_books import Books
from generator.core.config.county_config import CountyConfig
from generator.core.values.flag import Flag, NotCompared, short_digest
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain


class Standard(NamedTuple):
    """The county's rate per ``unit`` of a ``scheme`` from ``year`` on; None if its table is withheld."""

    scheme: str
    year: int
    unit: str
    rate: Decimal | None


class Paid(NamedTuple):
    """A number of ``rows`` pay ``amount`` for ``quantity`` at one rate; ``draft`` is a flag on one row."""

    at: Rate
    rows: int
    quantity: Decimal
    amount: Decimal
    draft: Flag

    def short_of(self, grades: Sequence[Decimal]) -> Decimal | None:
        """Return the grade that the rate falls short of, if any."""
        if self.at.is_derived:
            # Amounts may be rounded down to a yuan. Compare only with the lowest grade, because two payments
            # together may exceed it without being meant as the next grade.
            return grades[0] if grades[0] * self.quantity - self.amount >= self.rows else None
        if self.at.rate in grades:
            return None
        return next((grade for grade in grades if grade > self.at.rate), None)


class RateFlag(CountyRedFlag[Standard | Paid]):
    """Compares the rates of each village, scheme and year with the county's."""

    compares_villages = False
    needs = ("subsidy",)
    also_reads = ("subsidy_standard", "welfare_list")

    @abstractmethod
    def rates(self, books: Books) -> dict[Rate, list[ListEntry]]:
        """Return the entries of a village's lists by their rate."""

    @abstractmethod
    def judge(
        self, paid: Sequence[Paid], standards: Sequence[Standard], config: CountyConfig
    ) -> Iterator[Flag | NotCompared]:
        """Yield the flags on the rates of one village, scheme, year and unit."""

    def facts(self, books: Books) -> Iterator[Standard | Paid]:
        """Yield the county's standards, or the rates of each of a village's schemes and years."""
        for row in books.rows("subsidy_standard"):
            year = row.resource.period.start.year
            yield Standard(plain(row.text("项目")).casefold(), year, row.text("单位"), row.number("标准"))
        for resource in books.unusable("subsidy_standard"):
            yield Standard("", resource.period.start.year, "", None)
        for rate, entries in self.rates(books).items():
            quantity = sum((entry.quantity for entry in entries), ZERO)
            amount = (
                sum((entry.amount for entry in entries), ZERO) if rate.is_derived else rate.rate * quantity
            )
            titled = rate._replace(scheme=entries[-1].resource.item.scheme_title(rate.scheme))
            yield Paid(titled, len(entries), quantity, amount, self._draft(rate, entries))

    def _draft(self, rate: Rate, entries: Sequence[ListEntry]) -> Flag:
        """Return a flag on one row of the newest list, whose digest changes with any of the households."""
        draft = self.flag(
            [next(entry.row for entry in entries if entry.resource is entries[-1].resource)], None, ""
        )
        row = draft.rows[0]
        names = ",".join(chain.from_iterable(entry.household for entry in entries))
        unsealed = row.unsealed and short_digest(row.unsealed, names)
        row = row._replace(digest=short_digest(row.digest, names), unsealed=unsealed)
        return draft._replace(subject=f"{rate.scheme}/{rate.year}/{rate.unit}", rows=(row,))

    def compare(self, facts: Sequence[Standard | Paid], config: CountyConfig) -> Iterator[Flag | NotCompared]:
        """Yield the flags of each village, scheme and year."""
        standards = [fact for fact in facts if isinstance(fact, Standard)]
        lists: dict[tuple[str, str], list[Paid]] = defaultdict(list)
        for fact in facts:
            if isinstance(fact, Paid):
                lists[fact.draft.village, fact.draft.subject].append(fact)
        for paid in lists.values():
            yield from self.judge(paid, standards, config)


def standards_for(standards: Sequence[Standard], rate: Rate) -> tuple[int, list[Standard]]:
    """Return the year of the standards in force, and those whose name and unit fit the scheme."""
    year = max((standard.year for standard in standards if standard.year <= rate.year), default=0)
    name = plain(rate.scheme).casefold()
    if not name:
        return year, []
    valid = [standard for standard in standards if standard.year == year and standard.unit == rate.unit]
    return year, [standard for standard in valid if name in standard.scheme or standard.scheme in name]

"""Lists that pay less than the county's standard."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import chain
from typing import NamedTuple

from generator._internal.audit.flags.lists.list_entries import ListEntry
from generator._internal.audit.flags.lists.paid_rates import Rate, paid_rates
from generator._internal.audit.flags.red_flag import CountyRedFlag
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.config.county_config import CountyConfig
from generator._internal.formats.cells.plain_text import plain
from generator._internal.messages import N_, _, ngettext, translate_term
from generator._internal.model.flag import Flag, NotCompared, short_digest
from generator._internal.model.table import ZERO


class Standard(NamedTuple):
    """What the county pays for a ``unit`` of a ``scheme`` from ``year`` on; None in a table held back."""

    scheme: str
    year: int
    unit: str
    rate: Decimal | None


class Paid(NamedTuple):
    """So many ``rows`` pay ``amount`` for ``quantity`` at one rate; ``draft`` is a flag on one of them."""

    at: Rate
    rows: int
    quantity: Decimal
    amount: Decimal
    draft: Flag

    def short_of(self, grades: Sequence[Decimal]) -> Decimal | None:
        """Return the grade that the rate falls short of, if any."""
        if self.at.is_derived:
            # Amounts may be cut to the 元, and two payments may exceed a grade without meaning the next.
            return grades[0] if grades[0] * self.quantity - self.amount >= self.rows else None
        return None if self.at.rate in grades else next((one for one in grades if one > self.at.rate), None)


class RateBelowStandard(CountyRedFlag[Standard | Paid]):
    """A list's rate is below the county's."""

    name = "rate-below-standard"
    kind = N_("Subsidy withheld")
    title = N_("A list's rate is below the county's")
    question = N_("Where is the rest, and when will it be paid?")
    rule = N_(
        "The rate on a list (or, if none is given, "
        "the amount divided by the quantity) is below the county's latest published rate. Where rates are "
        "tiered, it is compared with the next tier up. Top-ups paid on another list for the same household "
        "and quantity are included. Means-tested aid and rows without a quantity are not compared."
    )
    example = N_("The county's rate is 110 yuan a mu, but two households are paid 95 yuan a mu.")
    why = N_("A household hardly notices a small shortfall per mu or per month, but the total adds up.")
    innocent = N_("Part was paid first, and the rest will follow.")
    look_at = N_(
        "Compare the county's allocation with the list's total, and ask some households what they got."
    )
    compares_villages = False
    needs = ("subsidy",)
    also_reads = ("subsidy_standard", "welfare_list")

    def facts(self, books: Books) -> Iterator[Standard | Paid]:
        """Yield the county's standards, or the rates of each of a village's schemes and years."""
        for row in books.rows("subsidy_standard"):
            year = row.resource.period.start.year
            yield Standard(plain(row.text("项目")), year, row.text("单位"), row.number("标准"))
        for resource in books.unusable("subsidy_standard"):
            yield Standard("", resource.period.start.year, "", None)
        for at, entries in paid_rates(books).items():
            quantity = sum((one.quantity for one in entries), ZERO)
            amount = sum((one.amount for one in entries), ZERO) if at.is_derived else at.rate * quantity
            titled = at._replace(scheme=entries[-1].resource.item.scheme_named(at.scheme) or at.scheme)
            yield Paid(titled, len(entries), quantity, amount, self._draft(at, entries))

    def _draft(self, at: Rate, entries: Sequence[ListEntry]) -> Flag:
        """Return a flag on one row of the newest list, whose digest changes with any of the households."""
        draft = self.flag(
            [next(one.row for one in entries if one.resource is entries[-1].resource)], None, ""
        )
        row = draft.rows[0]
        names = ",".join(chain.from_iterable(one.household for one in entries))
        unsealed = row.unsealed and short_digest(row.unsealed, names)
        row = row._replace(digest=short_digest(row.digest, names), unsealed=unsealed)
        return replace(draft, subject=f"{at.scheme}/{at.year}/{at.unit}", rows=(row,))

    def compare(self, facts: Sequence[Standard | Paid], config: CountyConfig) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each village, scheme and year in which something was paid short."""
        standards = [fact for fact in facts if isinstance(fact, Standard)]
        lists: dict[tuple[str, str], list[Paid]] = defaultdict(list)
        for fact in (one for one in facts if isinstance(one, Paid)):
            lists[fact.draft.village, fact.draft.subject].append(fact)
        for (village, _subject), paid in lists.items():
            at = paid[0].at
            year, grades = _grades(standards, at)
            if not grades:
                reason = _(
                    "The county has no standard for “{scheme}” that is valid in {year} and has the same unit"
                )
                scheme = at.scheme or paid[0].draft.rows[0].title
                if any(scheme in item.schemes.values() for item in config.catalogue.latest()):
                    scheme = translate_term(scheme)
                yield NotCompared(self.name, village, reason.format(year=at.year, scheme=scheme))
            elif short := [(one, due) for one in paid if (due := one.short_of(grades))]:
                first, due = short[0]
                missing = round(sum((grade * one.quantity - one.amount for one, grade in short), ZERO), 2)
                row_count = sum(one.rows for one, _due in short)
                said = ngettext(
                    "{count} row is below the county's standard, "
                    "such as {rate} yuan per {unit} where {due} yuan is due.",
                    "{count} rows are below the county's standard, "
                    "such as {rate} yuan per {unit} where {due} yuan is due.",
                    row_count,
                ).format(
                    count=row_count,
                    unit=at.unit,
                    due=money(due),
                    rate=money(first.at.rate),
                )
                rows = tuple(one.draft.rows[0] for one, _due in short)
                is_likely = year != at.year or due != grades[0]
                yield replace(first.draft, amount=missing, message=said, rows=rows, is_likely=is_likely)


def _grades(standards: Sequence[Standard], at: Rate) -> tuple[int, list[Decimal]]:
    """Return the year of the standards in force, and those of the scheme, lowest first."""
    year = max((one.year for one in standards if one.year <= at.year), default=0)
    name = plain(at.scheme)
    valid = [one for one in standards if one.year == year and one.unit == at.unit]
    like = [one for one in valid if name and (name in one.scheme or one.scheme in name)]
    named = [one for one in like if one.scheme == name] or like
    return year, sorted(one.rate for one in named if one.rate)

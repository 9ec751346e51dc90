"""Lists that pay less than the county's standard."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.audit.flags.lists.list_entries import ListEntry
from generator.audit.flags.lists.paid_rates import Rate, paid_rates
from generator.audit.flags.lists.rate_flag import Paid, RateFlag, Standard, standards_for
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _, ngettext, translate_term
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain


class RateBelowStandard(RateFlag):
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
    example = N_("The county's rate is ¥110 a mu, but two households are paid ¥95 a mu.")
    why = N_("A household hardly notices a small shortfall per mu or per month, but the total adds up.")
    innocent = N_("Part was paid first, and the rest will follow.")
    look_at = N_(
        "Compare the county's allocation with the list's total, and ask some households what they got."
    )

    def rates(self, books: Books) -> dict[Rate, list[ListEntry]]:
        """Return the rates, including top-ups on other lists."""
        return paid_rates(books)

    def judge(
        self, paid: Sequence[Paid], standards: Sequence[Standard], config: CountyConfig
    ) -> Iterator[Flag | NotCompared]:
        """Yield a flag if something was paid short, or a note if the county has no standard."""
        rate = paid[0].at
        year, grades = _grades(standards, rate)
        if not grades:
            reason = _(
                "The county has no standard for “{scheme}” that is valid in {year} and has the same unit"
            )
            scheme = rate.scheme or paid[0].draft.rows[0].title
            if any(scheme in item.schemes.values() for item in config.catalogue.latest()):
                scheme = translate_term(scheme)
            yield NotCompared(self.name, paid[0].draft.village, reason.format(year=rate.year, scheme=scheme))
            return
        short = [(paid_rate, due) for paid_rate in paid if (due := paid_rate.short_of(grades))]
        if not short:
            return
        first, due = short[0]
        shortfalls = (grade * paid_rate.quantity - paid_rate.amount for paid_rate, grade in short)
        missing = round(sum(shortfalls, ZERO), 2)
        row_count = sum(paid_rate.rows for paid_rate, _due in short)
        sentence = ngettext(
            "{count} row is below the county's standard, such as ¥{rate} per {unit} where ¥{due} is due.",
            "{count} rows are below the county's standard, such as ¥{rate} per {unit} where ¥{due} is due.",
            row_count,
        ).format(count=row_count, unit=translate_term(rate.unit), due=money(due), rate=money(first.at.rate))
        rows = tuple(paid_rate.draft.rows[0] for paid_rate, _due in short)
        is_likely = year != rate.year or due != grades[0]
        yield first.draft._replace(amount=missing, message=sentence, rows=rows, is_likely=is_likely)


def _grades(standards: Sequence[Standard], rate: Rate) -> tuple[int, list[Decimal]]:
    """Return the year of the standards in force, and those of the scheme, lowest first."""
    year, like = standards_for(standards, rate)
    name = plain(rate.scheme).casefold()
    named = [standard for standard in like if standard.scheme == name] or like
    return year, sorted(standard.rate for standard in named if standard.rate)

"""Lists that pay more than the county's highest standard."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.audit.flags.lists.list_entries import ListEntry
from generator.audit.flags.lists.paid_rates import Rate, rates_of_rows
from generator.audit.flags.lists.rate_flag import Paid, RateFlag, Standard, standards_for
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, ngettext, translate_term
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.table import ZERO


class RateAboveStandard(RateFlag):
    """A list's rate is above every rate that the county has for the scheme."""

    name = "rate-above-standard"
    kind = N_("Subsidy overpaid")
    title = N_("A list's rate is above the county's")
    question = N_("Why were these households paid more, and who approved it?")
    rule = N_(
        "A row's rate (or, if none is given, its amount per mu or month) is above the county's highest rate "
        "for the scheme. If the county's rate is from an earlier year, or a monthly list gives only amounts, "
        "the row is noted but not flagged. Means-tested aid is not compared."
    )
    example = N_("The county's rate is ¥110 a mu, but one household is paid ¥160 a mu.")
    why = N_("A higher rate for a few households is easy to miss in a long list.")
    innocent = N_("The payment includes arrears, or the county has raised the rate but not yet published it.")
    look_at = N_("Check the document that sets the rate, and the bank's record of the payment.")

    def rates(self, books: Books) -> dict[Rate, list[ListEntry]]:
        """Return each row's own rate: two seasons or months at the full rate are not an overpayment."""
        return rates_of_rows(books)

    def judge(
        self, paid: Sequence[Paid], standards: Sequence[Standard], config: CountyConfig
    ) -> Iterator[Flag | NotCompared]:
        """Yield a flag if something was overpaid. A missing standard is reported by rate-below-standard."""
        rate = paid[0].at
        year, valid = standards_for(standards, rate)
        highest = max((standard.rate for standard in valid if standard.rate), default=ZERO)
        above = [paid_rate for paid_rate in paid if highest and _is_above(paid_rate, highest)]
        if not above:
            return
        certain = [paid_rate for paid_rate in above if not paid_rate.at.is_assumed]
        flag = _flag_on(certain or above, highest)
        if certain and year == rate.year:
            yield flag
        else:
            yield NotCompared(
                self.name, flag.village, flag.message, flag.amount, flag._replace(is_likely=True)
            )


def _is_above(paid: Paid, standard: Decimal) -> bool:
    if paid.at.is_derived:
        # Each amount may have been rounded up to a whole yuan.
        return paid.amount - standard * paid.quantity >= paid.rows
    return paid.at.rate > standard


def _flag_on(above: Sequence[Paid], standard: Decimal) -> Flag:
    ordered = sorted(above, key=lambda paid_rate: -paid_rate.at.rate)
    first = ordered[0]
    count = sum(paid_rate.rows for paid_rate in ordered)
    sentence = ngettext(
        "{count} row is above the county's highest standard of ¥{due} per {unit}, at ¥{rate}.",
        "{count} rows are above the county's highest standard of ¥{due} per {unit}, at up to ¥{rate}.",
        count,
    ).format(count=count, unit=translate_term(first.at.unit), due=money(standard), rate=money(first.at.rate))
    excess = round(sum((paid_rate.amount - standard * paid_rate.quantity for paid_rate in ordered), ZERO), 2)
    return first.draft._replace(
        amount=excess,
        message=sentence,
        rows=tuple(paid_rate.draft.rows[0] for paid_rate in ordered),
    )

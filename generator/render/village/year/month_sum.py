"""The sum at the head of a ledger's page, from the opening to the closing balance."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.check.arithmetic.continuity import left_behind
from generator.core.language import _, pgettext, translate_term
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.render.answers.passing_money import passing_sums
from generator.render.answers.remarks.left_out_accounts import account_name, shortest_name
from generator.render.data.ledger_summary import LedgerSummary, balance_scope
from generator.render.data.money_sums import sum_name
from generator.render.parts.number_text import YUAN, is_rounded, join_words, month_day, rounded_amount
from generator.render.parts.owner_scope import with_scope
from generator.render.village.year.bill_parts import yuan
from generator.render.village.year.ledger_charts import in_yuan
from generator.subjects.finance.totals import total_of
from generator.subjects.finance.village_balance import VillageBalance, yuan_in


class SumLine(NamedTuple):
    """One line of a sum, in 元.

    ``sign`` is 1 or -1 if the line is added to or subtracted from an opening balance, and otherwise 0.
    ``role`` is "income", "expense" or "closing" for the three main lines.
    """

    label: str
    value: Decimal
    sign: int = 0
    role: str = ""
    note: str = ""

    @property
    def figure(self) -> str:
        """Return the exact amount."""
        return yuan(self.value)

    @property
    def about(self) -> str:
        """Return a main line's amount in 万, if the page's language rounds it."""
        if not (self.role and is_rounded(self.value)):
            return ""
        return rounded_amount(self.value).removesuffix(YUAN).replace(" ", "")


def total_sum(
    summary: LedgerSummary, last_day: date | None, *, before: VillageBalance, closing: Decimal | None
) -> Sequence[SumLine]:
    """Return the sum of all books. It starts from the balance of the period ``before``, if that is known."""
    totals = in_yuan(summary)
    opening = None if summary.is_opening_assumed else totals.opening
    steps = list(movements([summary]))
    opening_label, closing_label = _balance_labels(summary.resource.period, last_day)
    closing_label = with_scope(closing_label, balance_scope([summary]))
    brought = before.total
    if opening is not None and brought is not None and opening != brought:
        left_out = left_out_lines(summary, [before])
        excess = opening - brought + sum(line.value for line in left_out)
        if excess:
            steps.insert(0, difference_line([summary], excess))
        steps = [*left_out, *steps]
        opening = brought
        opening_label = _("Previous closing balance")
    return lines_between(opening, steps, closing, (opening_label, closing_label))


def owner_sum(summary: LedgerSummary, last_day: date | None) -> Sequence[SumLine]:
    """Return the sum of a summary that has only some owners' books."""
    totals = in_yuan(summary)
    is_assumed = summary.is_opening_assumed and not totals.opening
    opening = None if is_assumed else totals.opening
    steps = list(movements([summary]))
    return lines_between(opening, steps, totals.closing, _balance_labels(summary.resource.period, last_day))


def lines_between(
    opening: Decimal | None, steps: Sequence[SumLine], closing: Decimal | None, labels: tuple[str, str]
) -> list[SumLine]:
    """Return the lines of a sum. The opening and the signs are left out unless the lines add up."""
    opening_label, closing_label = labels
    if opening is not None and opening + sum(step.sign * step.value for step in steps) == closing:
        lines = [SumLine(opening_label, opening), *steps]
    else:
        lines = [step._replace(sign=0) for step in steps]
    if closing is not None:
        lines.append(SumLine(closing_label, closing, role="closing"))
    return lines


def _balance_labels(period: Period, last_day: date | None) -> tuple[str, str]:
    opening = pgettext("short", "Opening balance")
    closing = pgettext("short", "Closing balance")
    if period.kind == "month":
        opening = pgettext("in a month's sum", "Opening balance")
    if period.kind == "month" and last_day == period.end:
        closing = pgettext("in a month's sum", "Closing balance")
    elif last_day:
        closing = _("Balance on {day}").format(day=month_day(last_day))
    return opening, closing


def movements(summaries: Sequence[LedgerSummary]) -> Iterator[SumLine]:
    """Yield all money that came in, and then all that went out. Transfers that cancel out have no line."""
    totals = [in_yuan(summary) for summary in summaries]
    moved = sum((total.moved for total in totals), ZERO)
    passing = passing_sums(summaries)
    for side, sign, note, transfers in (
        ("income", 1, _(" (not income)"), _("Net transfers in")),
        ("expense", -1, _(" (not spending)"), _("Net transfers out")),
    ):
        yield SumLine(sum_name(getattr(summaries[-1], side)), total_of(totals, side), sign, side)
        for own_side, category, value in passing:
            if own_side == side:
                yield SumLine(translate_term(category), value, sign, note=note)
        if moved * sign > 0:
            yield SumLine(transfers, abs(moved), sign)


def left_out_lines(last: LedgerSummary, earlier: Iterable[VillageBalance]) -> list[SumLine]:
    """Return a line for the books that ``earlier`` balances count, and that of ``last`` omits; or no line."""
    balance = last.period_balance
    if balance is None or not balance.omitted:
        return []
    counted = {account.key for balance in earlier for account in balance.counted}
    accounts = [account for account in balance.omitted if account.closing and account.key in counted]
    amount = yuan_in(accounts)
    if not amount:
        return []
    present = [account.series for account in balance.counted]
    names = dict.fromkeys(shortest_name(account.source.item, account.series, present) for account in accounts)
    label = _("Last balance of {books}").format(books=join_words([account_name(name) for name in names]))
    return [SumLine(label, amount, -1, note=_(" (left out here, not spent)"))]


def difference_line(summaries: Sequence[LedgerSummary], excess: Decimal) -> SumLine:
    """Return the line for the ``excess`` of opening balances over the closing balances before them."""
    if any(left_behind(file) for summary in summaries for file in summary.resources):
        label = _("Difference from the previous period")
    elif excess > 0:
        label = _("Higher opening balance (e.g. accounts added)")
    else:
        label = _("Lower opening balance (e.g. accounts omitted)")
    return SumLine(label, abs(excess), 1 if excess > 0 else -1)

"""The money on a village's home page, and the notices that qualify it.

The "groups" are the villagers' groups, which may have their own money. A "statement" is a table with the sums
of a period, which is used where ledgers are missing. "Flows" are a period's income and spending.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby, takewhile
from typing import NamedTuple

from generator.check.calendar.obligations import ObligationStatus
from generator.core.language import _, join_list, ngettext
from generator.core.values.resource import Resource, only_held_back
from generator.core.values.table import ZERO, known_sum
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.balance_notices import BalanceNotices, balance_notices
from generator.render.answers.ledger_answers import balance_answer, flows_statement
from generator.render.answers.passing_money import passing_remarks, passing_sums
from generator.render.answers.plain_answers import NIL, ROWS
from generator.render.answers.remarks.caveats import conflict_remarks, partial_owners
from generator.render.answers.remarks.uncounted_tables import (
    held_back_remark,
    held_title,
    skipped_remark,
)
from generator.render.answers.time_spans import (
    DEBTS,
    STATEMENTS,
    months_of,
    months_text,
    whole_period_url,
)
from generator.render.answers.village_answers import item_answers
from generator.render.data.item_coverage import item_coverage
from generator.render.data.ledger_summary import LedgerSummary, by_period, with_idle_books
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.data.withdrawals import was_withdrawn, withdrawn_notice
from generator.render.parts.number_text import (
    chart_scale,
    in_scale,
    rounded_amount,
)
from generator.render.village.year.chart_periods import PeriodFlow, period_flows
from generator.render.village.year.ledger_charts import (
    is_in_money,
    short_title,
)
from generator.render.village.year.ledger_year import ledger_years, main_ledger_item
from generator.render.village.year.month_books import month_books
from generator.render.village.year.month_sum import SumLine, total_sum
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.totals import SIDES
from generator.subjects.finance.village_balance import VillageBalance

_CHART_PERIODS = 6
_MAX_NAMED = 3


class HomeMoney(NamedTuple):
    """The balance of all books, the ``groups``' part of it, and what the village owes."""

    balance: Answer
    groups: AnswerLine | None
    debt: AnswerLine | None
    # The tables that count, oldest first, and the days that they cover.
    summaries: list[LedgerSummary]
    coverage: Coverage
    newest: Resource
    # The newest period's income and spending, and what a statement's sums leave out.
    flows: Answer
    flow_notes: tuple[str, ...]
    # The newest ledger's largest payments.
    largest: Answer | None
    # These are already among the remarks of ``balance``.
    notices: BalanceNotices
    # How the newest period leads to the balance. Only the home page computes this.
    sum_lines: Sequence[SumLine] = ()

    @property
    def month(self) -> str:
        """Return the short form of ``flows``."""
        return self.flows.headline

    @property
    def notes(self) -> tuple[str, ...]:
        """Return the notices that belong beneath the balance."""
        return self.balance.remarks


class RecentFlows(NamedTuple):
    """A small chart. ``columns`` are (period, money in, money out); ``labels`` name the two amounts.

    ``figures`` are each column's two amounts as printed above the bars, all in one ``unit``.
    """

    labels: list[str]
    columns: list[tuple[str, Decimal, Decimal]]
    highest: Decimal
    unit: str
    figures: list[tuple[str, str]]


def home_money(village_data: VillageData, ledger: str | None) -> HomeMoney | None:
    """Return the money by the item ``ledger`` and by statements; None if nothing of it is published."""
    answers = {answer.name: answer for answer in item_answers(village_data, ledger)} if ledger else {}
    years = ledger_years(village_data)
    summaries = [summary for year in reversed(years) for summary in year.summaries]
    if not summaries:
        summaries = published_summaries(village_data, ledger or "")
    if not summaries:
        return None
    last = by_period(summaries)[-1]
    newest = last.resource
    balance = answers.get("balance")
    sums = MoneySums([last])
    is_statement = newest.item.name == STATEMENTS
    if is_statement or (balance and balance.value is None and not newest.chain.gap):
        balance = _last_balance(village_data, balance, newest.period.end)
    if balance is None:
        return None
    if balance.item != newest.item.name:
        # The balance is the ledger's, and the sums beside it are the statement's.
        balance = balance._replace(remarks=(*balance.remarks, *conflict_remarks(newest)))
    coverage = years[0].coverage if years else item_coverage(village_data, newest.item.name)
    notices = village_data.once(balance_notices, ledger or "", newest)
    return HomeMoney(
        balance=notices.added_to(balance),
        summaries=summaries,
        coverage=coverage,
        newest=newest,
        largest=answers.get("largest"),
        debt=_debt(village_data),
        flows=flows_statement(village_data, last.resources),
        notices=notices,
        flow_notes=tuple(passing_remarks(passing_sums(sums.summaries))) if is_statement else (),
        groups=_groups(village_data, balance),
    )


def recent_columns(village_data: VillageData, money: HomeMoney) -> RecentFlows | None:
    """Return the last periods, back to one that bars would misrepresent; None if fewer than two are left."""
    periods = sorted({summary.resource.period for summary in money.summaries})[-_CHART_PERIODS:]
    summaries = [
        summary for summary in money.summaries if summary.resource.period in periods and is_in_money(summary)
    ]
    flows, sums = period_flows(village_data, summaries, money.coverage.empty)
    flows = list(takewhile(_can_be_drawn, reversed(flows[-_CHART_PERIODS:])))[::-1]
    highest = max((max(flow.income, flow.expense) for flow in flows), default=ZERO)
    if len(flows) < 2 or not highest or _is_partial(village_data, money):
        return None
    columns = [(short_title(flow.period), flow.income, flow.expense) for flow in flows]
    scale, unit = chart_scale(highest)
    figures = [(in_scale(flow.income, scale), in_scale(flow.expense, scale)) for flow in flows]
    return RecentFlows([sums.label(side) for side in SIDES], columns, highest, unit, figures)


def _can_be_drawn(flow: PeriodFlow) -> bool:
    if flow.is_missing or flow.is_partial or flow.differs_from_page:
        return False
    return min(flow.income, flow.expense) >= 0


def _is_partial(village_data: VillageData, money: HomeMoney) -> bool:
    return bool(partial_owners(village_data, by_period(money.summaries)[-1].resources))


def balance_sum(village_data: VillageData, money: HomeMoney) -> Sequence[SumLine]:
    """Return how the newest period leads to the balance; nothing unless it covers all owners and adds up."""
    last = by_period(money.summaries)[-1]
    if money.balance.item != money.newest.item.name or money.balance.end != money.flows.end:
        return ()
    if _is_partial(village_data, money):
        return ()
    [summary] = MoneySums([with_idle_books(last)]).summaries
    last_day = village_data.covered_until(money.newest) and money.balance.end
    lines = total_sum(summary, last_day, before=VillageBalance(), closing=money.balance.value)
    if not any(line.sign for line in lines):
        return ()
    opening, *steps, closing = lines
    # The month's page has a line for each loan, deposit and transfer. Here they share one.
    other = sum((line.sign * line.value for line in steps if not line.role), ZERO)
    steps = [line for line in steps if line.role]
    if other:
        steps.append(SumLine(_("Other movements, net"), abs(other), 1 if other > 0 else -1))
    return [opening, *steps, closing]


def _groups(village_data: VillageData, balance: Answer) -> AnswerLine | None:
    """Return the groups' part of ``balance``, linked to the ledger with the groups chosen."""
    ledgers = published_summaries(village_data, balance.item)
    if balance.value is None or not ledgers:
        return None
    newest = ledgers[-1].resource
    url = whole_period_url(village_data, newest) or village_data.resource_url(newest)
    books = month_books(village_data, newest)
    if books is None or not (books.has_choice and books.groups_share) or books.closing != balance.value:
        return None
    share = known_sum(account.closing for group in books.groups for account in group.accounts)
    anchor = (books.all_groups or books.groups[0]).anchor
    return AnswerLine(_("The groups' share"), rounded_amount(share), url=f"{url}#{anchor}")


def published_summaries(village_data: VillageData, item: str) -> list[LedgerSummary]:
    """Return the summaries of an item's published tables, oldest first."""
    return [summary for summary in village_data.summaries.values() if summary.resource.item.name == item]


def _last_balance(village_data: VillageData, of_ledger: Answer | None, end: date) -> Answer | None:
    """Return the newest balance that the ledger or a statement knows, or else why the newest has none."""
    statements = [summary.resource for summary in published_summaries(village_data, STATEMENTS)]
    answers = [of_ledger] if of_ledger else []
    for _period, files in groupby(statements, lambda statement: statement.period):
        answers.append(balance_answer(village_data, list(files)))
    best = max(answers, key=lambda answer: (answer.value is not None, answer.end), default=None)
    return best._replace(heading=_("Balance at the time")) if best and best.end < end else best


def _debt(village_data: VillageData) -> AnswerLine | None:
    answer = lead_of(village_data, DEBTS)
    if answer is None:
        return None
    nothing = ""
    if answer.name == NIL:
        last = next((answer for answer in item_answers(village_data, DEBTS) if answer.name != NIL), answer)
        if last.value is not None:
            nothing = _("The village registered that it had nothing to report for {period}").format(
                period=answer.span
            )
            answer = last
    if answer.value is None:
        return AnswerLine(answer.in_short, url=answer.url)
    figure = rounded_amount(answer.value, answer.unit)
    note = " · ".join(filter(None, (answer.span, nothing, " ".join(answer.remarks))))
    return AnswerLine(answer.heading, figure, note=note, url=answer.url)


def lead_of(village_data: VillageData, item: str) -> Answer | None:
    """Return an item's first answer, unless it only counts rows."""
    answers = item_answers(village_data, item) if item in village_data.items else ()
    return answers[0] if answers and answers[0].name != ROWS else None


def latest_year(village_data: VillageData) -> tuple[list[LedgerSummary], int, list[Resource]]:
    """Return the summaries of the newest year with figures, that year, and what is held back in it."""
    name = main_ledger_item(village_data)
    resources = village_data.items.get(name, ()) if name else ()
    summarised = [resource for resource in resources if resource.path in village_data.summaries]
    held_back = only_held_back(resources)
    if not summarised:
        return [], village_data.now("year").start.year, held_back
    year = summarised[-1].period.end.year
    summaries = [
        village_data.summaries[resource.path] for resource in summarised if resource.period.end.year == year
    ]
    return summaries, year, [resource for resource in held_back if resource.period.end.year >= year]


def left_out_periods(village_data: VillageData, money: HomeMoney | None = None) -> Iterator[str]:
    """Yield a notice for the periods of the newest year that are missing or awaiting correction.

    A period gets none if the notices of ``money`` already cover it.
    """
    summaries, year, held_back = latest_year(village_data)
    if not summaries:
        yield from map(held_back_remark, held_back)
        return
    ledger, last = summaries[0].resource.item.name, summaries[-1].resource.period
    is_marked_old = money is not None and bool(money.notices.later or money.notices.behind)
    named = money.notices.gaps if money else ()
    held_back = [resource for resource in held_back if not any(map(resource.period.overlaps, named))]
    if money is not None and money.balance.item == ledger:
        # The balance's own remark names the other tables of its period.
        held_back = [resource for resource in held_back if resource.period != money.newest.period]
    if is_marked_old:
        held_back = [resource for resource in held_back if resource.period <= last]
    # The latest balance includes every period before it, shown or not, unless the table is not the village's.
    balance_note = _(" (except the balance)")
    for resource in held_back:
        remark = _("{title} is awaiting correction and is not included in this page's figures").format(
            title=held_title(village_data, resource)
        )
        # Multiplying by the condition adds the note only if the condition is true.
        yield remark + balance_note * (resource.period < last and not resource.is_uncounted)
    newest = [summary.resource for summary in summaries if summary.resource.period == last]
    if skipped := skipped_remark(village_data, newest):
        yield skipped
    counted = [summary.resource.period for bill in ledger_years(village_data) for summary in bill.summaries]
    gaps = []
    for obligation in reversed(village_data.checked_village.obligations):
        is_missing = obligation.item.name == ledger and obligation.is_open and obligation.resource is None
        period = obligation.period
        if not is_missing or period.end.year < year or any(map(period.overlaps, (*counted, *named))):
            continue
        if period < last or (obligation.state is ObligationStatus.OVERDUE and not is_marked_old):
            gaps.append(period)
    if withdrawn := [gap for gap in gaps if was_withdrawn(village_data, ledger, gap)]:
        yield withdrawn_notice(join_list(gap.title for gap in withdrawn))
    gaps = [gap for gap in gaps if gap not in withdrawn]
    later = [gap for gap in gaps if gap.end.year > year]
    if gaps := [gap for gap in gaps if gap.end.year == year]:
        periods = join_list(gap.title for gap in gaps)
        if len(gaps) > _MAX_NAMED:
            periods = _("{months} {year}").format(year=year, months=months_text(months_of(gaps)))
        remark = _("{period} is not yet published and is not included in this page's figures").format(
            period=periods
        )
        yield remark + balance_note * (min(gaps) < last)
    if later:
        wording = ngettext(
            "{count} more period, {period}, has not been published",
            "{count} more periods, starting with {period}, have not been published",
            len(later),
        )
        yield wording.format(period=min(later).title, count=len(later))

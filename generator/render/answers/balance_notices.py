"""The notices that every page prints beside a village's newest balance.

A "statement" is a summary of income and spending without single entries. A village "owes" a period if it must
disclose that period.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import groupby
from typing import NamedTuple

from generator.check.calendar.obligations import due_of
from generator.core.language import _, join_list
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.render.answers.answer import Answer
from generator.render.answers.counted_books import counted_books
from generator.render.answers.remarks.later_records import later_records
from generator.render.answers.time_spans import STATEMENTS, months_of, months_text
from generator.render.data.item_coverage import item_coverage
from generator.render.data.village_data import VillageData
from generator.render.data.withdrawals import was_withdrawn, withdrawn_notice, withdrawn_periods
from generator.render.parts.number_text import join_sentences
from generator.subjects.finance.coverage import Coverage

_MONTH = timedelta(days=31)
# A fault in books that are older than this no longer qualifies the balance.
_RECENT = timedelta(days=364)


class BalanceNotices(NamedTuple):
    """What readers must know of the books that lead to a balance. A notice that does not apply is ""."""

    # A newer version of a published table has errors.
    waiting: str
    # Names the ``gaps``: the months between published ones that have no published table.
    missing: str
    gaps: Sequence[Period]
    # A later table is held back or overdue.
    later: str
    # No table has followed for months.
    behind: str

    @property
    def texts(self) -> tuple[str, ...]:
        """Return the notices that apply. One is enough to say that the balance is old."""
        return tuple(filter(None, (self.later or self.behind, self.missing, self.waiting)))

    def added_to(self, balance: Answer) -> Answer:
        """Return an answer on a balance with these notices after its own remark."""
        if self.behind and balance.name == "balance" and balance.heading:
            balance = balance._replace(heading=_("Balance at the time"))
        return balance._replace(remarks=tuple(dict.fromkeys((*balance.remarks, *self.texts))))


def balance_notices(village_data: VillageData, ledger: str, newest: Resource) -> BalanceNotices:
    """Return the notices on the balance in ``newest``, a table of the item ``ledger`` or a statement."""
    coverage = counted_books(village_data, ledger)
    end = newest.period.end
    recent = [
        resource for resource in coverage.published if timedelta(0) <= end - resource.period.end < _RECENT
    ]
    gaps = list(_gaps(village_data, coverage, end))
    tables = (resource for name in (ledger, STATEMENTS) for resource in village_data.items.get(name, ()))
    is_last = all(table.period.end <= end for table in tables)
    is_behind = (
        is_last and not village_data.village.valid_to and _is_next_period_late(village_data, coverage, newest)
    )
    withdrawn = [gap for gap in gaps if was_withdrawn(village_data, ledger, gap)]
    return BalanceNotices(
        waiting=waiting_notice([*recent, newest]),
        missing=_missing_notice(gaps, coverage.held, withdrawn),
        gaps=gaps,
        later=next(later_records(village_data, newest), ""),
        behind=_behind_notice(village_data, ledger, end) if is_behind else "",
    )


def _behind_notice(village_data: VillageData, ledger: str, end: date) -> str:
    if later := [period for period in withdrawn_periods(village_data, ledger) if period.end > end]:
        return withdrawn_notice(min(later).title)
    return _("No later accounts have been published.")


def waiting_notice(tables: Sequence[Resource]) -> str:
    """Return the notice on those ``tables`` whose newer version has errors; "" if there are none."""
    periods = sorted({table.period for table in tables if table.waiting})
    if not periods:
        return ""
    wording = _("A newer version of the accounts for {period} has errors, so the last published one is used.")
    return wording.format(period=join_list(period.title for period in periods))


def _gaps(village_data: VillageData, coverage: Coverage, end: date) -> Iterator[Period]:
    """Yield the recent months before ``end`` that the village owed, and skipped after its first table."""
    if not coverage.published:
        return
    first = min(coverage.published, key=lambda table: table.period.start)
    start = max(first.period.start, village_data.first_day(first.item.name), end - _RECENT)
    # A statement that the sums do not count is still a published account of its months.
    statements = item_coverage(village_data, STATEMENTS)
    for year in range(start.year, end.year + 1):
        covered = coverage.months(year) | statements.months(year)
        for month in range(1, 13):
            if month not in covered and start <= date(year, month, 1) < end:
                yield Period.holding(date(year, month, 1), "month")


def _missing_notice(
    gaps: Sequence[Period], held_back: Sequence[Resource], withdrawn: Sequence[Period]
) -> str:
    held = [gap for gap in gaps if any(resource.period.overlaps(gap) for resource in held_back)]
    removed = [gap for gap in withdrawn if gap not in held]
    absent = [gap for gap in gaps if gap not in (*held, *removed)]
    notices = []
    if held:
        notices.append(_("The accounts for {period} are awaiting correction.").format(period=_named(held)))
    if removed:
        notices.append(withdrawn_notice(_named(removed)))
    if absent:
        notices.append(_("The accounts for {period} have not been published.").format(period=_named(absent)))
    return join_sentences(*notices)


def _named(gaps: Sequence[Period]) -> str:
    spans = (
        _("{months} {year}").format(year=year, months=months_text(months_of(months)))
        for year, months in groupby(gaps, lambda month: month.end.year)
    )
    return join_list(spans)


def _is_next_period_late(village_data: VillageData, coverage: Coverage, newest: Resource) -> bool:
    """Return whether the first period that the books do not cover is past due, and ended a month ago."""
    first_day = coverage.quiet_until(newest.period.end) + timedelta(days=1)
    period = Period.holding(first_day, newest.period.kind)
    due, _basis = due_of(newest.item, period, village_data.village.kind, village_data.config)
    return village_data.is_past(period.end + _MONTH) and (due is None or village_data.is_past(due.day))

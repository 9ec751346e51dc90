"""Says which of an entity's months have the statements of all its accounts, and matches across the gaps."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal

from generator._internal.audit.bank.contradictions import NEAR_DAYS
from generator._internal.audit.bank.match_lines import Matching
from generator._internal.audit.bank.pair_lines import grouped, nearest_equal
from generator._internal.checks.bank_marks.bank_ledger import LedgerMonth
from generator._internal.checks.bank_marks.lines import BankAccount, Line, Statement, total
from generator._internal.model.period import Period
from generator._internal.model.table import ZERO

_EARLIER = timedelta(days=59)


class Coverage:
    """One entity's ``statements`` by month, of the months whose ledger is ``known``.

    A run of months ends where a balance appears whose movements were not seen.
    """

    def __init__(self, own: Sequence[Statement], known: Collection[Period]) -> None:
        self._own = own
        months = sorted({s.month for s in own if s.month in known})
        self.statements = {month: tuple(s for s in own if s.month == month) for month in months}
        begun = {s.month for s in {s.account: s for s in reversed(own)}.values() if s.opening}
        self.runs: list[list[Period]] = []
        for month in months:
            last = self.runs[-1][-1] if self.runs else month
            is_back = not {*self.lacking(last)} <= {*self.lacking(month)}
            if last.following == month and month not in begun and not is_back:
                self.runs[-1].append(month)
            else:
                self.runs.append([month])
        self._ends = [month.end for month in months if month.following not in self.statements]
        whole = {m for m in months if m >= max(begun, default=m) and not self.lacking(m)}
        self._whole = {month.start for month in whole}
        self._sure = {month.start for month in whole if month.following in whole}

    def lacking(self, month: Period) -> dict[BankAccount, Decimal]:
        """Return the accounts that have no statement of ``month``, with the money they had when last seen."""
        last = {statement.account: statement for statement in self._own if statement.month <= month}
        return {account: x.closing for account, x in last.items() if x.month < month and x.closing}

    def dropped(self, matching: Matching, run: Sequence[Period]) -> set[Line]:
        """Return the unmatched rows before ``run`` that a missing statement may hold.

        A row stays open for as long as an unmatched line of its amount does.
        """
        rows = (x for x in matching.book if x.day < run[0].start and x.day.replace(day=1) not in self._sure)
        by_amount = grouped(rows, lambda row: row.amount)
        for line in matching.bank:
            if row := nearest_equal(line, by_amount.get(line.amount, ())):
                by_amount[line.amount].remove(row)
        return {row for own in by_amount.values() for row in own}

    def has_open_start(self, matching: Matching, ledger: Mapping[Period, LedgerMonth]) -> bool:
        """Return whether an unmatched line may have its counterpart before the first statement."""
        start = next(iter(self.statements)).start
        earlier = (x for p, month in ledger.items() if p.end < start for x in month.lines)
        rows = grouped(earlier, lambda row: row.amount)
        return any((row.day - start).days < NEAR_DAYS for row in matching.book) or any(
            nearest_equal(line, rows.get(line.amount, ())) for line in matching.bank
        )

    def is_whole(self, day: date) -> bool:
        """Return whether the month of ``day`` has the statements of all accounts that had money."""
        return day.replace(day=1) in self._whole

    def last_day(self, match: Sequence[Line]) -> date:
        """Return the last day of the statements that follow a match's lines without a month's gap."""
        day = max((x.day for x in match if not x.row), default=date.min)
        return next(end for end in self._ends if end >= day)

    def match(self, ledger: Mapping[Period, LedgerMonth]) -> Matching:
        """Return all the statements' lines matched with the ``ledger``, each line and row once."""
        matching = Matching(
            [line for own in self.statements.values() for statement in own for line in statement.lines],
            [line for month in self.statements for line in ledger[month].lines],
        )
        matching.match_near()
        for run in self.runs:
            first, following = run[0], run[-1].following
            taken = {line for match in matching.matches for line in match}
            unseen = (p for p in ledger if first.start - _EARLIER <= p.end < first.start)
            before = [
                x for p in unseen if p not in self.statements for x in ledger[p].lines if x not in taken
            ]
            still = list(self._open_before(matching, run))
            gap = sum((s.opening for s in self.statements[first]), ZERO) - ledger[first].opening
            gap += total([x for x in still if x.row]) - total([x for x in still if not x.row])
            matching.match_opening(gap, first.start, before)
            matching.match_far()
            if following in ledger and following not in self.statements:
                matching.match_ahead(ledger[following].lines)
        return matching

    def _open_before(self, matching: Matching, run: Sequence[Period]) -> Iterator[Line]:
        start, dropped = run[0].start, self.dropped(matching, run)
        yield from (x for x in (*matching.bank, *matching.book) if x.day < start and x not in dropped)
        for match in matching.matches:
            if any(x.day >= start for x in match):
                yield from (x for x in match if x.day < start)

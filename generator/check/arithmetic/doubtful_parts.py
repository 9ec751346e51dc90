"""Asks whether a period's further file is another book, or a later part whose opening balance is wrong.

Files that name the same book, or none, are read as parts of one book if their balances connect. A correction
in the earlier part breaks that connection. If the files were then added up, the money would count twice.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from generator.check.arithmetic.balances import known_flows
from generator.check.arithmetic.sides import carried_lines
from generator.check.arithmetic.wrong_periods import ends_at_opening, entry_dates, precedes
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.subjects.finance.balances import Flow
from generator.subjects.finance.ledger_file import LedgerFile


class _Break(NamedTuple):
    """A book that is ``closed`` in one file, and ``opened`` with another balance in a later-dated file."""

    earlier: Resource
    closed: Flow
    later: Resource
    opened: Flow


def doubtful_parts(ledgers: Sequence[Resource], shown: Container[Resource]) -> Iterator[Finding]:
    """Yield an error for each book that follows a namesake by date, but opens with another balance."""
    for _period, group in groupby(ledgers, key=lambda one: one.period):
        files = [one for one in group if not one.is_held_back]
        if len(files) < 2:
            continue
        for found in _breaks(files):
            if _has_own_past(found, ledgers) or _has_own_sequel(found, ledgers):
                continue
            cause = _unpublished_cause(found, ledgers, shown)
            if cause is not found.later or not _starts_a_book(found, ledgers):
                yield _question(found, cause)


def _breaks(files: Sequence[Resource]) -> Iterator[_Break]:
    for later in files:
        for opened in _own_openings(later, files):
            candidates = [
                _Break(earlier, closed, later, opened)
                for earlier in files
                for closed in known_flows(earlier)
                if closed.series == opened.series
                and earlier.book_set != later.book_set
                and precedes(earlier, later)
            ]
            nearest = max(candidates, key=lambda one: entry_dates(one.earlier)[-1], default=None)
            if nearest is not None and nearest.closed.closing != opened.opening:
                yield nearest


def _own_openings(ledger: Resource, files: Sequence[Resource]) -> list[Flow]:
    """Return the books that open in ``ledger`` with money which was not taken from another file."""
    if ledger.continues:
        return []
    parts = [one for one in files if one.book_set == ledger.book_set and one.part_index < ledger.part_index]
    continued = {flow.series for part in parts for flow in known_flows(part)}
    return [flow for flow in known_flows(ledger) if flow.opening and flow.series not in continued]


def _has_own_past(found: _Break, ledgers: Sequence[Resource]) -> bool:
    """Return whether earlier periods have both books, or the balance with which the later file opens."""
    period = found.later.period
    past = [one for one in ledgers if one.period < period]
    if {found.earlier.book_set, found.later.book_set} <= {one.book_set for one in past}:
        return True
    return any(one.period.leads_to(period) and ends_at_opening(one, found.opened) for one in past)


def _has_own_sequel(found: _Break, ledgers: Sequence[Resource]) -> bool:
    """Return whether the next period has both books, and carries the later file's balance forward."""
    following = [one for one in ledgers if found.later.period.leads_to(one.period) and not one.is_held_back]
    if not any(one.book_set == found.earlier.book_set for one in following):
        return False
    flows = (flow for one in following if one.book_set == found.later.book_set for flow in known_flows(one))
    return any((flow.series, flow.opening) == (found.opened.series, found.opened.closing) for flow in flows)


def _starts_a_book(found: _Break, ledgers: Sequence[Resource]) -> bool:
    """Return whether the later file states a balance for a date on which the earlier file is still open.

    That proves nothing if the balance is brought forward from a published period that does not have it.
    """
    later = found.later
    line = found.opened.opening_line
    if not found.opened.is_declared:
        return False
    if ledgers[0].period < later.period and line in carried_lines(later):
        return False
    day = LedgerFile(later).days[later.table.lines.index(line)]
    return day is None or day == later.period.start or day < entry_dates(found.earlier)[-1]


def _unpublished_cause(found: _Break, ledgers: Sequence[Resource], shown: Container[Resource]) -> Resource:
    """Return the last unpublished file on which the two balances depend, or else the later file."""
    earlier = found.earlier
    sources = [one for one in ledgers if one.book_set == earlier.book_set and one.period <= earlier.period]
    if found.later not in shown:
        return found.later
    for ledger in reversed(sources):
        if ledger not in shown:
            return ledger
        if not ledger.continues and not ledger.split:
            break
    return found.later


def _question(found: _Break, cause: Resource) -> Finding:
    line = found.opened.opening_line if cause is found.later else None
    return Finding.of(
        "book-doubt",
        Place(cause.path, line),
        name=found.later.stem,
        opening=money(found.opened.opening),
        earlier=found.earlier.stem,
        closing=money(found.closed.closing),
        period=found.later.period.title,
        own_hint=_(
            "If both files are parts of one book, correct the balances of the later part, or leave them "
            "empty. If they are separate books, give each its own account or entity"
        ),
    )

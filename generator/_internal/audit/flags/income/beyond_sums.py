"""Finds the payments that only their words put on a meeting's matter, and that together pass its sum."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import timedelta
from decimal import Decimal
from functools import cache

from generator._internal.audit.flags.income.linked import linked_entries
from generator._internal.audit.flags.meetings.under_meetings import AROUND, is_one_matter
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, is_routine, total_of
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.decisions import OVERRUN, Decision, DecisionState, limit_of
from generator._internal.checks.books.minutes.later_meetings import Matter, later_on
from generator._internal.checks.books.minutes.meetings import RATIFIED_WITHIN, Meeting, meetings_naming
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.readings import Reading
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_apart, matter_of, names_matter, pairs_of
from generator._internal.checks.figures import money
from generator._internal.messages import _


def instalments_beyond_sums(
    books: Books, found: Mapping[LedgerEntry, Decision], line: Decimal
) -> Iterator[tuple[LedgerEntry, Decision]]:
    """Yield the payments up to ``line`` on one purchase that pass a meeting's sum and ``line``.

    They follow the meeting, and none of them was ``found`` under one.
    """
    for meeting, limit, paid in _beyond_sums(books, found):
        after = [one for one in paid if one.day >= meeting.days[0]]
        if any(one.amount > line or (one in found and found[one].meeting) for one in after):
            continue
        parts = ([one for one in after if is_one_matter(books, first, one)] for first in after[:NEIGHBOURS])
        own: list[LedgerEntry] = max(parts, key=total_of, default=[])
        if total_of(own) > max(line, limit * OVERRUN):
            words = limit_of(meeting, own[0].summary)[1]
            decision = Decision(DecisionState.LIKELY, meeting.row, meeting.days[0], limit, words)
            yield from ((one, decision) for one in own)


def readings_beyond_sums(books: Books, asked: Mapping[LedgerEntry, Decision]) -> Iterator[Reading]:
    """Yield a reading for each such payment that is not ``asked`` about."""
    said = _("摘要像是这件事的支出有 {count} 笔，共 {amount} 元，比这个数多：{rows}。不能肯定都是这件事。")
    for meeting, limit, paid in _beyond_sums(books, asked):
        rows = title_of_rows([one.row for one in paid])
        aside = said.format(count=len(paid), amount=money(total_of(paid)), rows=rows)
        minutes = meeting.row, meeting.days[0], meeting.text, (limit,)
        stating = limit_of(meeting, paid[0].summary)[1]
        later = later_on(books, meeting, Matter([paid[0].summary], frozenset()))
        for entry in (one for one in paid if one not in asked):
            yield Reading(entry.row, entry.amount, *minutes, aside=aside, stating=stating, later=later)


def _beyond_sums(
    books: Books, asked: Mapping[LedgerEntry, Decision]
) -> Iterator[tuple[Meeting, Decimal, list[LedgerEntry]]]:
    """Yield each meeting with its sum and the payments that pass it.

    A matter whose money a table states is left to the red flags on that table.
    """
    meetings = [one for one in meetings_naming(books, lambda text: bool(sums_in(text))) if one.sentences]
    pairs = frozenset[str]().union(*(one.pairs for one in meetings))
    sums_for = cache(lambda summary: list(_sums_for(meetings, pairs, summary)))
    groups: dict[tuple[Meeting, Decimal], list[LedgerEntry]] = {}
    for entry in books.payments if meetings else ():
        if (sums := sums_for(entry.summary)) and not is_routine(entry):
            own = asked[entry].meeting if entry in asked else None
            near = [
                (one, limit)
                for one, limit in sums
                if (own is None or own is one.row)
                and -RATIFIED_WITHIN <= entry.day - one.days[0] <= timedelta(AROUND)
            ]
            # The last meeting before the payment, or else the first after it.
            before = [one for one in near if one[0].days[0] <= entry.day]
            for key in before[-1:] or near[:1]:
                groups.setdefault(key, []).append(entry)
    for (meeting, limit), like in groups.items():
        # A meeting that a large payment follows did not ratify what went before.
        after = [one for one in like if one.day >= meeting.days[0]]
        paid = after if any(one in asked and asked[one].meeting for one in after) else like
        if total_of(paid) > limit * OVERRUN and books.once(linked_entries).isdisjoint(paid):
            yield meeting, limit, paid


def _sums_for(
    meetings: Sequence[Meeting], pairs: Container[str], summary: str
) -> Iterator[tuple[Meeting, Decimal]]:
    """Yield the meetings that name what ``summary`` pays, each with its sum; ``pairs`` are those of all."""
    ours = pairs_of(matter_of(summary))
    for one in meetings if any(pair in pairs for pair in ours) else ():
        passed = "。".join(one.sentences)
        if (
            not ours.isdisjoint(one.pairs)
            and (names_matter(passed, summary) or names_matter(summary, one.sentences[0]))
            and not are_apart(summary, passed)
            and (limit := limit_of(one, summary)[0])
        ):
            yield one, limit

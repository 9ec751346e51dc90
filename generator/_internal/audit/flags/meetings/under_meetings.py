"""Finds the small payments that belong under a meeting although its words do not lead to them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import partial

from generator._internal.audit.flags.payments.likeness import (
    NEIGHBOURS,
    is_routine,
    marked_apart,
    same_payee,
)
from generator._internal.audit.flags.payments.nearby import payments_around
from generator._internal.checks.books.decisions import Decision, DecisionState
from generator._internal.checks.books.minutes.meetings import is_in_time, meetings_naming
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import are_alike, are_apart, names_matter, subject_of

# For how many days around the payments under a meeting's sum others are looked for.
AROUND = 365
_Found = Mapping[LedgerEntry, Decision]


def further_payments(books: Books, found: _Found, line: Decimal) -> dict[LedgerEntry, Decision]:
    """Return the payments up to ``line`` that cite a meeting in other words, or none and are on its matter.

    Those above the line are asked about on their own.
    """
    citing = dict(_citing(books, found, line))
    return dict(_uncited(books, {**found, **citing}, line)) | citing


def _is_further(books: Books, paid: Sequence[LedgerEntry], entry: LedgerEntry) -> bool:
    return not is_routine(entry) and any(is_one_matter(books, one, entry) for one in paid[:NEIGHBOURS])


def _by_sum(found: _Found) -> list[list[LedgerEntry]]:
    sums: dict[object, list[LedgerEntry]] = {}
    for entry, decision in found.items():
        if decision.limit:
            sums.setdefault((decision.day, decision.passed), []).append(entry)
    return list(sums.values())


def _citing(books: Books, found: _Found, line: Decimal) -> Iterator[tuple[LedgerEntry, Decision]]:
    """Yield each under the sum that went to its payee, or the meeting's only sum, or else under none."""
    sums = _by_sum(found)
    for entry, decision in found.items():
        if (stated := decision.sums) is None or entry.amount > line:
            continue
        paid = [one for own in sums if found[own[0]].meeting is decision.meeting for one in own[:NEIGHBOURS]]
        like = next((one for one in paid if same_payee(books, one, entry)), None)
        like = like or next((one for one in paid if stated <= {found[one].limit}), None)
        if like is not None:
            yield entry, found[like]._replace(state=DecisionState.LIKELY)
        else:
            limit = max(stated) if len(stated) == 1 else None
            yield entry, Decision(DecisionState.LIKELY, decision.meeting, decision.day, limit)


def _uncited(books: Books, found: _Found, line: Decimal) -> Iterator[tuple[LedgerEntry, Decision]]:
    for own in _by_sum(found):
        decision = found[own[0]]
        for entry in payments_around(books, own, AROUND):
            if (
                decision.day
                and decision.day <= entry.day
                and entry.amount <= line
                and (entry not in found or found[entry].state is DecisionState.NONE_NAMED)
                and _is_further(books, own, entry)
            ):
                yield entry, _last_on(books, decision, decision.day, entry)


def is_one_matter(books: Books, first: LedgerEntry, second: LedgerEntry) -> bool:
    """Return whether two payments have one subject, or one payee and subjects that are alike."""
    ours, theirs = first.summary, second.summary
    if are_apart(ours, theirs) or marked_apart(ours, theirs) - {"part", "day"}:
        return False
    if same_payee(books, first, second):
        return are_alike(ours, theirs)
    return subject_of(ours) == subject_of(theirs) != ""


def _last_on(books: Books, decision: Decision, day: date, entry: LedgerEntry) -> Decision:
    """Return ``decision`` of ``day`` as likely that of ``entry``, unless a later meeting speaks of it."""
    for one in meetings_naming(books, partial(names_matter, name=entry.summary)):
        if one.days[0] > day and is_in_time(one, entry.day):
            return Decision(DecisionState.DECIDED, one.row, one.days[0])
    return decision._replace(state=DecisionState.LIKELY)

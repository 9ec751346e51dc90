"""Finds the payments that negative entries cancel, and those that they may concern."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise, takewhile
from typing import NamedTuple

from generator._internal.checks.books.phrases.references import reference_in
from generator._internal.system.lazy_regex import lazy_regex

# How many earlier payments are compared with a negative entry.
_MOST_CANDIDATES = 50
# How far back one that names no payment may reach.
_REACH = timedelta(days=366)
# What a label has besides its subject, days and vouchers: brackets, and words for paying or taking back.
_NO_SUBJECT = lazy_regex(
    r"[（(][^）)]*[）)]|红[字冲]|冲[销减回正]|退[回还]|收回"
    r"|[多错误][记付]|重复|支付|^[冲付]|付(?=款)|款|[\W的]"
)


class Reversals(NamedTuple):
    """Positions of payments: ``cancelled`` in full, and ``questioned`` if cancelled in part or perhaps."""

    cancelled: set[int]
    questioned: set[int]


@dataclass(slots=True)
class _Paid:
    position: int
    left: Decimal
    label: str
    day: date | None


def reversals_in(entries: Iterable[tuple[Decimal, str, str, str, date | None]]) -> Reversals:
    """Return what the negative ``entries`` do to earlier ones; each is amount, entity, category, label, day.

    A payment is cancelled only by entries of its entity and category that name its subject, or nothing at
    all, and add up to its amount. Any other negative entry questions the payments that resemble it, and
    those of its category that are large enough to hold it; if none is, also those of other categories.
    """
    by_category: dict[tuple[str, str], list[_Paid]] = {}
    by_amount: dict[tuple[str, Decimal], list[_Paid]] = {}
    by_entity: dict[str, list[_Paid]] = {}
    found = Reversals(set(), set())
    for position, (amount, entity, category, label, day) in enumerate(entries):
        if amount > 0:
            payment = _Paid(position, amount, label, day)
            by_category.setdefault((entity, category), []).append(payment)
            by_amount.setdefault((entity, amount), []).append(payment)
            by_entity.setdefault(entity, []).append(payment)
        elif amount:
            earlier = [
                paid for paid in by_category.get((entity, category), [])[-_MOST_CANDIDATES:] if paid.left
            ]
            if (named := _named(earlier, -amount, label, day or date.max)) is not None:
                named.left += amount
                (found.questioned if named.left else found.cancelled).add(named.position)
                continue
            words = _pairs(_subject(label))
            alike = (*earlier, *by_amount.get((entity, -amount), [])[-_MOST_CANDIDATES:])
            recent = _recent(by_category.get((entity, category), []), day)
            holding = [paid for paid in recent if paid.left >= -amount] or [
                *recent,
                *(paid for paid in _recent(by_entity.get(entity, []), day) if paid.left >= -amount),
            ]
            found.questioned.update(paid.position for paid in holding)
            found.questioned.update(paid.position for paid in earlier if paid.left == -amount)
            found.questioned.update(
                paid.position for paid in alike if not words or words & _pairs(_subject(paid.label))
            )
    return Reversals(found.cancelled, found.questioned - found.cancelled)


def _recent(payments: list[_Paid], day: date | None) -> list[_Paid]:
    return list(
        takewhile(lambda paid: not (day and paid.day) or day - paid.day <= _REACH, reversed(payments))
    )


def _named(earlier: list[_Paid], amount: Decimal, label: str, day: date) -> _Paid | None:
    """Return the payment that a negative entry names beyond doubt."""
    subject, reference = _subject(label), reference_in(label, day)
    if reference.is_unread:
        return None
    named = [
        paid
        for paid in earlier
        if paid.left >= amount
        and subject in ("", _subject(paid.label))
        and all(
            reference._replace(times=(time,)).is_time_of(paid.label, paid.day or date.min, day)
            for time in reference.times
        )
    ]
    whole = [paid for paid in named if paid.left == amount]
    if not subject:
        return whole[0] if len(whole) == 1 else None
    if whole:
        return max(reversed(whole), key=lambda paid: len(_pairs(label) & _pairs(paid.label)))
    return named[0] if len(named) == 1 else None


def _subject(label: str) -> str:
    return _NO_SUBJECT.sub("", reference_in(label, date.max).rest).removeprefix("付")


def _pairs(label: str) -> set[tuple[str, str]]:
    return set(pairwise(label))

"""A subsidy scheme: its batches, and what they add up to in a month, a quarter or a year.

A batch is either a list of recipients or a "committed total", which is the scheme's sum in a public table of
totals. Both may report the same money. A "recovery" is money that was taken back.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from itertools import combinations, product
from typing import NamedTuple

from generator.core.values.batch_name import BatchKind
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.subjects.subsidies.batch import Batch, batches_of


class SchemeTotal(NamedTuple):
    """The sum of some batches. ``covered`` are their periods, which may leave gaps in a quarter or year."""

    paid: Decimal
    recovered: Decimal
    covered: tuple[Period, ...]

    @property
    def net(self) -> Decimal:
        """Return what was paid, less what was recovered."""
        return self.paid - self.recovered


class Comparison(NamedTuple):
    """A ``committed`` total, and the sum of the lists of its period."""

    committed: Batch
    listed: SchemeTotal

    @property
    def agrees(self) -> bool:
        """Return whether both state the same money. A committed total may have recoveries deducted."""
        return self.committed.amount in (self.listed.paid, self.listed.net)


class Scheme(NamedTuple):
    """One village's batches of one scheme, oldest first. A scheme ``is_known`` if a schema lists it."""

    key: str
    name: str
    batches: tuple[Batch, ...]
    is_known: bool = False

    @property
    def lists(self) -> list[Batch]:
        """Return the batches that are lists of recipients."""
        return [batch for batch in self.batches if batch.is_list]

    @property
    def other_keys(self) -> set[str]:
        """Return the keys of the other names, such as an English title, by which records call the scheme."""
        return {key for batch in self.batches for key in batch.name_keys} - {self.key}

    @property
    def latest_regular(self) -> Batch | None:
        """Return the first regular list of the latest period that has one."""
        regular = (batch for batch in self.lists if batch.kind is BatchKind.REGULAR)
        return max(regular, key=lambda batch: batch.period.end, default=None)

    def periods(self, kind: str) -> list[Period]:
        """Return the quarters or years in which a batch ends, oldest first."""
        return sorted({Period.holding(batch.period.end, kind) for batch in self.batches})

    def within(self, period: Period) -> list[Batch]:
        """Return the batches that ``period`` includes."""
        return [batch for batch in self.batches if batch.is_within(period)]

    def lists_within(self, period: Period) -> list[Batch]:
        """Return the lists that ``period`` includes."""
        return [batch for batch in self.within(period) if batch.is_list]

    def comparison(self, committed: Batch) -> Comparison | None:
        """Compare a committed total with the lists of its period; None if either side has no sum."""
        if committed.is_list or committed.amount is None:
            return None
        listed = _sum(self.lists_within(committed.period))
        return Comparison(committed, listed) if listed and listed.paid else None

    def total(self, period: Period) -> SchemeTotal | None:
        """Return the sum of the batches within ``period``; None if there are none, or the sum is uncertain.

        A committed total that agrees with its lists is counted once. Any other is never added to a list that
        it might repeat, even one of another period: tables of totals often report earlier payments.
        """
        batches = self.within(period)
        lists = [batch for batch in batches if batch.is_list]
        committed = [batch for batch in batches if not batch.is_list]
        confirmed = [batch for batch in committed if self._is_confirmed(batch)]
        unconfirmed = [batch for batch in committed if not self._is_confirmed(batch)]
        if not unconfirmed:
            return _sum(lists)
        has_unmatched_list = any(
            not any(batch.is_within(total.period) for total in confirmed) for batch in lists
        )
        if has_unmatched_list or _may_count_twice(committed):
            return None
        return _sum([*lists, *unconfirmed])

    def _is_confirmed(self, committed: Batch) -> bool:
        comparison = self.comparison(committed)
        return comparison is not None and comparison.agrees


def schemes_of(
    resources: Iterable[Resource], listed: Mapping[str, str], *, aliases: Mapping[str, str] | None = None
) -> dict[str, Scheme]:
    """Return the schemes that a village's records name, by key.

    ``listed`` has the known names by slug. ``aliases`` maps the key of a translated name to its scheme's key.
    """
    aliases = aliases or {}
    by_key: dict[str, list[Batch]] = {}
    for resource in resources:
        for batch in batches_of(resource, listed):
            if batch.scheme:
                by_key.setdefault(aliases.get(batch.scheme, batch.scheme), []).append(batch)
    return {
        key: Scheme(key, listed.get(key, batches[0].name), tuple(sorted(batches, key=_order)), key in listed)
        for key, batches in by_key.items()
    }


def total_of_all(schemes: Sequence[Scheme], period: Period) -> SchemeTotal | None:
    """Return what ``schemes`` paid within ``period``; None unless no money can be counted twice."""
    totals = [total for scheme in schemes if (total := scheme.total(period))]
    if not totals or len(totals) < len(schemes):
        return None
    if not are_distinct(schemes, period):
        return None
    paid = sum((total.paid for total in totals), ZERO)
    recovered = sum((total.recovered for total in totals), ZERO)
    covered = {part for total in totals for part in total.covered}
    return SchemeTotal(paid, recovered, tuple(sorted(covered)))


def are_distinct(schemes: Sequence[Scheme], period: Period) -> bool:
    """Return whether no two of ``schemes`` can be one subsidy under two names."""
    return not any(_may_be_same(first, second, period) for first, second in combinations(schemes, 2))


def without_repeats(schemes: Sequence[Scheme], period: Period) -> list[Scheme]:
    """Return ``schemes``, except those whose lists have a sum that a table states under another name."""
    return [scheme for scheme in schemes if not any(_repeats(scheme, other, period) for other in schemes)]


def _repeats(listed: Scheme, tabled: Scheme, period: Period) -> bool:
    """Return whether the scheme ``listed`` has only lists, and a row of ``tabled`` may be their total."""
    lists = listed.within(period)
    if not all(batch.is_list for batch in lists) or not _may_be_same(listed, tabled, period):
        return False
    rows = [batch for batch in tabled.within(period) if not batch.is_list]
    stated = {amount for row in rows for amount in (row.amount, *row.rounds.values()) if amount}
    sums = {batch.amount for batch in lists}
    for span in (period, *(row.period for row in rows)):
        if total := listed.total(span):
            sums |= {total.paid, total.net}
    return not stated.isdisjoint(sums)


def _may_be_same(first: Scheme, second: Scheme, period: Period) -> bool:
    """Return whether a table of totals may report one scheme's money under the other scheme's name."""
    if first.is_known and second.is_known:
        return False
    pairs = list(product(first.within(period), second.within(period)))
    if any(batch.resource is other.resource for batch, other in pairs):
        return False
    for batch, other in pairs:
        if batch.is_list != other.is_list:
            return True
        if not batch.is_list and batch.may_repeat(other):
            return True
    return False


def _order(batch: Batch) -> tuple[object, ...]:
    kind = list(BatchKind).index(batch.kind)
    return batch.period.end, not batch.is_list, kind, len(batch.label), batch.label


def _may_count_twice(batches: Sequence[Batch]) -> bool:
    return any(first.may_repeat(second) for first, second in combinations(batches, 2))


def _sum(batches: Sequence[Batch]) -> SchemeTotal | None:
    if not batches or _may_count_twice(batches):
        return None
    paid = ZERO
    recovered = ZERO
    for batch in batches:
        if batch.amount is None:
            return None
        if batch.is_recovery:
            recovered += batch.amount
        else:
            paid += batch.amount
    return SchemeTotal(paid, recovered, tuple(sorted({batch.period for batch in batches})))

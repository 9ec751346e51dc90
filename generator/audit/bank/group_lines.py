"""Finds several lines of one side that add up to one line of the other.

Almost any round amount equals some sum of the unmatched lines. A sum therefore counts only if its lines have
something else in common, or if it is very unlikely to be a coincidence.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate, combinations

from generator.audit.bank.pair_lines import NEAR_DAYS, Key, grouped
from generator.check.bank_marks.lines import LineKind, Match, MoneyLine, days_apart, total
from generator.check.phrases.wording import party_of, subject_of

GROUP_DAYS = 5
_FEW_LINES = 12
_MOST_PICKED = 4
_LONGEST_RUN = 12
# The highest accepted chance of a coincidence, estimated as the number of sums tried, times the step of
# their amounts (``_finest``), divided by the amount sought.
_CHANCE = Decimal("0.02")
# The largest amount, in yuan, of a small line.
_SMALL = 100
_FEW_SMALL = 6


def _of_day(words: Key) -> Key:
    def key(line: MoneyLine) -> Hashable:
        word = words(line)
        return (line.day, word) if word else None

    return key


def _of_month(words: Key) -> Key:
    def key(line: MoneyLine) -> Hashable:
        word = words(line)
        return (line.day.year, line.day.month, word) if word else None

    return key


# A bond is a key that related lines share. The strongest come first, each with the number of days that may
# separate the group from its counterpart.
BONDS: tuple[tuple[Key, int], ...] = (
    (_of_day(lambda line: line.cell("voucher")), NEAR_DAYS),
    (_of_day(lambda line: party_of(line.party)), NEAR_DAYS),
    (_of_day(lambda line: subject_of(line.text)), NEAR_DAYS),
    (_of_day(lambda line: line.cell("category")), GROUP_DAYS),
    (_of_day(lambda line: line.kind is not LineKind.FEE), GROUP_DAYS),
    (lambda line: line.day, GROUP_DAYS),
    (_of_month(lambda line: party_of(line.party)), NEAR_DAYS),
    (_of_month(lambda line: subject_of(line.text)), NEAR_DAYS),
)


def sums_by(lines: Sequence[MoneyLine], bond: Key, days: int) -> Iterator[MoneyLine]:
    """Yield a line with the sum of each group that spans at most ``days``; cash is summed separately."""
    for group in grouped(lines, bond).values():
        for parts in grouped(group, lambda line: (line.amount > 0, line.kind is LineKind.CASH)).values():
            if len(parts) > 1 and days_apart(parts[0], parts[-1]) <= days:
                kind = parts[0].kind if all(part.kind is parts[0].kind for part in parts) else LineKind.PLAIN
                yield MoneyLine(parts[-1].day, total(parts), parts[0].text, kind=kind, parts=tuple(parts))


def unlikely_sums(wholes: Sequence[MoneyLine], lines: Sequence[MoneyLine]) -> list[Match]:
    """Match each of ``wholes`` with the only subset of ``lines`` that adds up to it.

    ``lines`` are in order of date. A sum that may be a coincidence is ignored.
    """
    claims: list[Match] = []
    for is_income in (False, True):
        same_side = [
            line for line in lines if (line.amount > 0) == is_income and line.kind is not LineKind.CASH
        ]
        days = [line.day for line in same_side]
        by_day: dict[date, list[MoneyLine]] = {}
        for whole in wholes:
            if (whole.amount > 0) == is_income and whole.kind is not LineKind.CASH:
                by_day.setdefault(whole.day, []).append(whole)
        for day, targets in by_day.items():
            reach = timedelta(days=GROUP_DAYS)
            near = same_side[bisect_left(days, day - reach) : bisect_right(days, day + reach)]
            count, sums = _sums(near, {target.amount for target in targets})
            for whole in targets:
                parts = sums.get(whole.amount)
                if parts and (_is_batch(parts) or count * _finest(parts) <= _CHANCE * abs(whole.amount)):
                    claims.append((whole, *parts))
    claimed = Counter(line for claim in claims for line in claim)
    return [claim for claim in claims if all(claimed[line] == 1 for line in claim)]


def small_sums(rows: Sequence[MoneyLine], lines: Sequence[MoneyLine]) -> Iterator[Match]:
    """Yield each of ``rows`` that a month's small ``lines`` add up to: all of them, or some of a few."""
    small = [line for line in lines if abs(line.amount) <= _SMALL and line.kind is not LineKind.CASH]
    if len(small) > _FEW_SMALL:
        sums = {total(small): tuple(small)}
    else:
        _count, sums = _sums(small, {row.amount for row in rows})
    for row in rows:
        if row.kind is not LineKind.CASH and (parts := sums.get(row.amount)):
            yield (*parts, row)


def _sums(near: Sequence[MoneyLine], wanted: set[Decimal]) -> tuple[int, dict[Decimal, Match]]:
    """Return the number of sums tried, and the lines of each wanted sum; () if the sum is ambiguous."""
    count = 0
    by_total = dict[Decimal, Match]()

    def note(amount: Decimal, parts: Match) -> None:
        first = by_total.setdefault(amount, parts)
        if [(line.day, line.amount) for line in first] != [(line.day, line.amount) for line in parts]:
            by_total[amount] = ()

    amounts = [line.amount for line in near]
    for start in range(len(near)):
        for length, amount in enumerate(accumulate(amounts[start : start + _LONGEST_RUN]), 1):
            count += length > 1
            if length > 1 and amount in wanted:
                note(amount, tuple(near[start : start + length]))
    if len(near) <= _FEW_LINES:
        for size in range(2, _MOST_PICKED + 1):
            for picked in combinations(range(len(near)), size):
                if picked[-1] - picked[0] < size:
                    continue  # consecutive lines were tried above
                count += 1
                amount = sum((amounts[index] for index in picked[1:]), amounts[picked[0]])
                if amount in wanted:
                    note(amount, tuple(near[index] for index in picked))
    return count, by_total


def _finest(parts: Match) -> Decimal:
    """Return how round the least round amount is: 100 for 2300, 0.1 for 12.30."""
    return min(Decimal(1).scaleb(int(part.amount.normalize().as_tuple().exponent)) for part in parts)


def _is_batch(parts: Match) -> bool:
    """Return whether all lines except fees have the same date and subject."""
    matters = {(line.day, subject_of(line.text)) for line in parts if line.kind is not LineKind.FEE}
    return len(matters) == 1 and all(subject for _day, subject in matters)

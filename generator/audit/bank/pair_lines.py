"""Pairs lines of equal amount by their days."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence

from generator.check.bank_marks.lines import LineKind, MoneyLine, days_apart
from generator.check.cross_checks.sameness import same_party
from generator.check.phrases.wording import are_alike

Pair = tuple[MoneyLine, MoneyLine]
Key = Callable[[MoneyLine], Hashable]
# Up to this many possible pairs are compared one by one; with more, only their dates are compared.
_FEW = 400
NEAR_DAYS = 10
FAR_DAYS = 62


def grouped(lines: Iterable[MoneyLine], key: Key) -> dict[Hashable, list[MoneyLine]]:
    """Return the lines by their key, in their order; a line whose key is None is left out."""
    groups: dict[Hashable, list[MoneyLine]] = {}
    for line in lines:
        if (name := key(line)) is not None:
            groups.setdefault(name, []).append(line)
    return groups


def by_amount(line: MoneyLine) -> Hashable:
    """Return the key of lines that have one amount and side."""
    return line.amount


def look_alike(first: MoneyLine, second: MoneyLine) -> bool:
    """Return whether the kind, text or party suggests that two lines are the same transaction."""
    # Two fees are alike, for example, but two ordinary payments are not for that reason alone.
    if first.kind is second.kind is not LineKind.PLAIN or same_party(first.party, second.party):
        return True
    return are_alike(f"{first.text} {first.party}", f"{second.text} {second.party}")


def pairs_by(
    lines: Iterable[MoneyLine], others: Iterable[MoneyLine], key: Key, days: int, *, may_shift: bool = False
) -> list[Pair]:
    """Return pairs with equal keys, at most ``days`` apart: those that look alike first, then the nearest.

    If equal amounts follow each other faster than the bank clears them, the nearest line is the wrong one,
    and the first and last lines stay unmatched. With ``may_shift``, such lines are paired in order.
    """
    pairs = []
    others_by_key = grouped(others, key)
    for name, left in grouped(lines, key).items():
        right = others_by_key.get(name, [])
        if len(left) == len(right) == 1:
            if days_apart(left[0], right[0]) <= days:
                pairs.append((left[0], right[0]))
        elif right:
            pair_up = _likeliest if len(left) * len(right) <= _FEW else _nearest
            new_pairs = list(pair_up(left, right, days))
            if may_shift:
                for reach in range(1, days + 1):
                    if len(new_pairs) < min(len(left), len(right)):
                        new_pairs = max(new_pairs, list(_in_turn(left, right, reach)), key=len)
            pairs += new_pairs
    return pairs


def _likeliest(left: Sequence[MoneyLine], right: Sequence[MoneyLine], days: int) -> Iterator[Pair]:
    near = [(line, other) for line in left for other in right if days_apart(line, other) <= days]
    used: set[MoneyLine] = set()
    for pair in sorted(near, key=lambda pair: (not look_alike(*pair), days_apart(*pair))):
        if used.isdisjoint(pair):
            used.update(pair)
            yield pair


def _nearest(left: Sequence[MoneyLine], right: Sequence[MoneyLine], days: int) -> Iterator[Pair]:
    left_by_day: dict[int, deque[MoneyLine]] = {}
    right_by_day: dict[int, deque[MoneyLine]] = {}
    for by_day, lines in ((left_by_day, left), (right_by_day, right)):
        for line in lines:
            by_day.setdefault(line.day.toordinal(), deque()).append(line)
    for gap in sorted(range(-days, days + 1), key=abs):
        for day, waiting in left_by_day.items():
            while waiting and right_by_day.get(day + gap):
                yield waiting.popleft(), right_by_day[day + gap].popleft()


def _in_turn(left: Sequence[MoneyLine], right: Sequence[MoneyLine], days: int) -> Iterator[Pair]:
    left_queue, right_queue = (deque(sorted(lines, key=lambda line: line.day)) for lines in (left, right))
    while left_queue and right_queue:
        if days_apart(left_queue[0], right_queue[0]) <= days:
            yield left_queue.popleft(), right_queue.popleft()
        elif left_queue[0].day < right_queue[0].day:
            left_queue.popleft()
        else:
            right_queue.popleft()

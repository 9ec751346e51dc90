"""Pairs lines of equal amount by their days."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence

from generator.check.bank_marks.lines import LineKind, MoneyLine, days_apart
from generator.check.books.sameness import same_party
from generator.check.phrases.wording import are_alike

Pair = tuple[MoneyLine, MoneyLine]
Key = Callable[[MoneyLine], Hashable]
# Up to so many possible pairs are compared one by one.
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
    """Return whether kind, words or party speak for one matter."""
    if first.kind is second.kind is not LineKind.PLAIN or same_party(first.party, second.party):
        return True
    return are_alike(f"{first.text} {first.party}", f"{second.text} {second.party}")


def pairs_by(
    ones: Iterable[MoneyLine], others: Iterable[MoneyLine], key: Key, days: int, *, may_shift: bool = False
) -> list[Pair]:
    """Return pairs with equal keys, at most ``days`` apart: those that look alike first, then the nearest.

    Where equal amounts follow each other faster than the bank clears them, the nearest is the wrong one and
    both ends are left over. With ``may_shift`` such lines are paired in turn.
    """
    pairs = []
    theirs = grouped(others, key)
    for name, left in grouped(ones, key).items():
        right = theirs.get(name, [])
        if len(left) == len(right) == 1:
            pairs += [(left[0], right[0])] if days_apart(left[0], right[0]) <= days else []
        elif right:
            is_few = len(left) * len(right) <= _FEW
            new_pairs = list((_likeliest if is_few else _nearest)(left, right, days))
            if may_shift:
                for reach in range(1, days + 1):
                    if len(new_pairs) < min(len(left), len(right)):
                        new_pairs = max(new_pairs, list(_in_turn(left, right, reach)), key=len)
            pairs += new_pairs
    return pairs


def _likeliest(left: Sequence[MoneyLine], right: Sequence[MoneyLine], days: int) -> Iterator[Pair]:
    near = [
        (money_line, other) for money_line in left for other in right if days_apart(money_line, other) <= days
    ]
    used: set[MoneyLine] = set()
    for pair in sorted(near, key=lambda pair: (not look_alike(*pair), days_apart(*pair))):
        if used.isdisjoint(pair):
            used.update(pair)
            yield pair


def _nearest(left: Sequence[MoneyLine], right: Sequence[MoneyLine], days: int) -> Iterator[Pair]:
    ours: dict[int, deque[MoneyLine]] = {}
    theirs: dict[int, deque[MoneyLine]] = {}
    for by_day, lines in ((ours, left), (theirs, right)):
        for line in lines:
            by_day.setdefault(line.day.toordinal(), deque()).append(line)
    for gap in sorted(range(-days, days + 1), key=abs):
        for day, waiting in ours.items():
            while waiting and theirs.get(day + gap):
                yield waiting.popleft(), theirs[day + gap].popleft()


def _in_turn(left: Sequence[MoneyLine], right: Sequence[MoneyLine], days: int) -> Iterator[Pair]:
    ours, theirs = (deque(sorted(lines, key=lambda line: line.day)) for lines in (left, right))
    while ours and theirs:
        if days_apart(ours[0], theirs[0]) <= days:
            yield ours.popleft(), theirs.popleft()
        else:
            (ours if ours[0].day < theirs[0].day else theirs).popleft()

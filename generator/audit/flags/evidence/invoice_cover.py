"""Computes which payments their invoices cannot cover, where payments share invoices.

For example, two payments of 600 that share one invoice for 1,000 exceed it by 200.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal

# The most that each invoice of a payment can be for, by its number.
Limits = Mapping[str, Decimal | None]


def sharing(limits: Sequence[Limits]) -> list[list[int]]:
    """Return the indexes of the payments in groups that are tied together by invoices."""
    # Union-find: payments with a common invoice end up with the same leader.
    leaders = list(range(len(limits)))
    first = dict[str, int]()

    def leader(index: int) -> int:
        while leaders[index] != index:
            leaders[index] = leaders[leaders[index]]
            index = leaders[index]
        return index

    for index, numbers in enumerate(limits):
        for number in numbers:
            leaders[leader(index)] = leader(first.setdefault(number, index))
    groups: dict[int, list[int]] = {}
    for index in range(len(limits)):
        groups.setdefault(leader(index), []).append(index)
    return list(groups.values())


def lowest_readings(limits: Iterable[Limits]) -> dict[str, Decimal] | None:
    """Return each invoice at its lowest reading, or None if one has none.

    A *reading* is the amount that was read from one copy of the invoice.
    """
    read: dict[str, list[Decimal]] = {}
    for number, limit in (pair for by_number in limits for pair in by_number.items()):
        read.setdefault(number, []).extend(() if limit is None else (limit,))
    return {number: min(readings) for number, readings in read.items()} if all(read.values()) else None


def overpaid(
    amounts: Sequence[Decimal], limits: Sequence[Limits]
) -> Iterator[tuple[list[int], Decimal | None]]:
    """Yield the payments that share invoices and exceed them however they are divided, with their cover.

    An invoice covers only the payments that it is attached to. Where an invoice's amount is unknown, all that
    are tied to it are yielded, with None.
    """
    for group in sharing(limits):
        if len(group) == 1:
            continue
        most = lowest_readings(limits[index] for index in group)
        if most is None:
            yield group, None
            continue
        short = sorted(_uncovered(group, amounts, limits, dict(most)))
        for places in sharing([limits[index] for index in short]):
            indexes = [short[place] for place in places]
            numbers = {number for index in indexes for number in limits[index]}
            yield indexes, max(sum((most[number] for number in numbers), Decimal(0)), Decimal(0))


def _uncovered(
    group: Sequence[int], amounts: Sequence[Decimal], limits: Sequence[Limits], left: dict[str, Decimal]
) -> set[int]:
    """Return the payments that their invoices cannot cover, by a maximum flow from payments to invoices."""
    used: defaultdict[str, defaultdict[int, Decimal]] = defaultdict(lambda: defaultdict(Decimal))
    short = set[int]()
    exhausted = set[str]()
    for start in group:
        due = amounts[start]
        while due > 0:
            # Search breadth first for an invoice with an unused amount. A payment leads to its invoices,
            # and an invoice leads to the payments that already use it.
            takers = dict[str, int]()
            givers = {start: ""}
            queue = [start]
            free = None
            for index in queue:
                new = [number for number in limits[index] if number not in takers and number not in exhausted]
                takers |= dict.fromkeys(new, index)
                if (free := next((number for number in new if left[number] > 0), None)) is not None:
                    break
                for number in new:
                    others = [other for other, part in used[number].items() if part and other not in givers]
                    givers |= dict.fromkeys(others, number)
                    queue += others
            if free is None:
                short |= givers.keys()
                exhausted |= takers.keys()
                break
            path = [(free, takers[free])]
            while path[-1][1] != start:
                number = givers[path[-1][1]]
                path.append((number, takers[number]))
            moved = min(due, left[free], *(used[givers[index]][index] for _number, index in path[:-1]))
            for number, index in path:
                used[number][index] += moved
                if index != start:
                    used[givers[index]][index] -= moved
            left[free] -= moved
            due -= moved
    return short

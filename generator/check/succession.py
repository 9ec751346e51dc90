"""Checks and describes villages that were merged or split, whose balances must reach their successors."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta

from generator.check.arithmetic.balances import unknown_series
from generator.check.arithmetic.continuity import Continuity, carried_flows
from generator.check.figures import money
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_list
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.resource import Package, Resource
from generator.core.values.table import ZERO
from generator.core.values.village import Village
from generator.read.folders.find_files import County
from generator.subjects.finance.village_balance import AccountBalance, accounts_in, joined_parts

_ONE_DAY = timedelta(days=1)


def successions(villages: Sequence[Village]) -> Iterator[tuple[list[Village], list[Village]]]:
    """Yield the villages that closed together, and the new villages that received all their money.

    A merger into an existing village is skipped, since the money mixes with that village's own.
    """
    by_slug = {village.slug: village for village in villages}
    remaining = [village for village in villages if village.valid_to is not None and village.successors]
    while remaining:
        closed = [remaining.pop(0)]
        heirs = set[str]()
        # The loop appends to ``closed``, and then visits the appended villages too.
        for village in closed:
            heirs |= set(village.successors)
            closed += [other for other in remaining if heirs & set(other.successors)]
            remaining = [other for other in remaining if other not in closed]
        new = [by_slug[slug] for slug in sorted(heirs) if slug in by_slug]
        last = min(village.valid_to for village in closed if village.valid_to is not None)
        are_all_new = all(heir.valid_from and heir.valid_from > last for heir in new)
        if len(new) == len(heirs) and are_all_new:
            yield closed, new


def succession_findings(closed: Sequence[Package], heirs: Sequence[Package]) -> Iterator[Finding]:
    """Yield a warning for each item whose new tables do not open with the total closing of the old ones.

    ``heirs`` are the new villages. An item with a missing or held-back table, or an unknown balance, is
    skipped.
    """
    items = (resource.item for package in heirs for resource in package.resources)
    item_names = {item.name for item in items if item.has_check(Continuity)}
    for name in sorted(item_names):
        last = [_of_one_period(package, name, -1) for package in closed]
        first = [_of_one_period(package, name, 0) for package in heirs]
        # A village that never disclosed the item had nothing to hand on.
        disclosed = [tables for tables in last if tables]
        if not disclosed or not all(first) or not _are_consecutive(disclosed, first):
            continue
        if any(unknown_series(table) for tables in (*disclosed, *first) for table in tables):
            continue
        closing = sum(
            (balance.closing or ZERO for tables in disclosed for balance in _accounts(tables)), ZERO
        )
        opening = sum((balance.opening or ZERO for tables in first for balance in _accounts(tables)), ZERO)
        if closing != opening:
            names = join_list(package.village.name for package in closed)
            message_args = {"villages": names, "opening": money(opening), "closing": money(closing)}
            yield Finding.of("balance-handed-on", Place(first[0][0].path), **message_args)


def _accounts(tables: Sequence[Resource]) -> list[AccountBalance]:
    return joined_parts(
        balance for table in tables for balance in accounts_in(table, (), carried_flows(table))
    )


def _of_one_period(package: Package, item: str, position: int) -> list[Resource]:
    """Return an item's tables of its first period if ``position`` is 0, or of its last if it is -1."""
    tables = package.of_item(item)
    return [table for table in tables if table.period == tables[position].period]


def _are_consecutive(last: Sequence[Sequence[Resource]], first: Sequence[Sequence[Resource]]) -> bool:
    """Return whether no table is held back, and there is no gap between the old periods and the new."""
    end = min(tables[0].period.end for tables in last)
    begin = max(tables[0].period.start for tables in first)
    return begin <= end + _ONE_DAY and not any(
        table.is_held_back for tables in (*last, *first) for table in tables
    )


def outside_findings(package: Package, config: CountyConfig) -> Iterator[Finding]:
    """Yield a warning for each record whose period starts after its village ceased to exist.

    Records from before ``valid_from`` are allowed, because a county may import earlier years.
    """
    village = package.village
    for resource in package.resources:
        if village.is_closed_on(resource.period.start):
            span = f"{village.valid_from or '…'} ~ {village.valid_to or '…'}"
            yield Finding.of("period-outside", Place(resource.path), period=resource.period.title, span=span)


def outside_text(village: Village, period: Period, county: County) -> str:
    """Return a message that the village did not exist in ``period``, naming the villages that did.

    Return "" if the village may have records for that period. That includes periods before it was created,
    unless it succeeded another village.
    """
    if village.exists_during(period.start, period.end):
        return ""
    refusal = _(" A record of {period} cannot be filed under it.").format(period=period.title)
    if village.is_closed_on(period.start):
        return ending_text(village, county) + refusal
    earlier = [other for other in county.villages if village.slug in other.successors]
    if not earlier:
        return ""
    text = _("{village} exists only from {day}; before that it was {others}.")
    name = _full_names([village], county)
    return text.format(village=name, day=village.valid_from, others=_full_names(earlier, county)) + refusal


def ending_text(village: Village, county: County) -> str:
    """Return a sentence that gives a closed village's last date, and the villages that succeed it."""
    heirs = [other for other in county.villages if other.slug in village.successors]
    text = (
        _("{village} existed until {day}; later records are published under {others}.")
        if heirs
        else _("{village} existed until {day}.")
    )
    return text.format(
        village=_full_names([village], county), day=village.valid_to, others=_full_names(heirs, county)
    )


def _full_names(villages: Sequence[Village], county: County) -> str:
    """Join the villages' names, each with its township: a village may keep its name in a new township."""
    townships = {township.folder: township.name for township in county.townships}
    return join_list(
        village.name if village.kind == "township" else townships.get(village.township, "") + village.name
        for village in villages
    )

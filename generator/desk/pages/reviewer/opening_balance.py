"""Tells the reviewer whether a table's opening balance continues the period before it.

The two balances are those of the public pages, and the continuity check has compared the single books.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from generator.check.arithmetic.balances import no_balance_text
from generator.check.arithmetic.continuity import Continuity, opens_as_closed, reaches
from generator.check.calendar.obligations import nil_lines
from generator.check.figures import money
from generator.core.language import _
from generator.core.values.period import read_stem
from generator.core.values.resource import Resource
from generator.render.answers.time_spans import files_of
from generator.render.data.ledger_summary import balances_by_period
from generator.render.data.village_data import VillageData
from generator.render.village.year.ledger_charts import in_yuan
from generator.subjects.finance.totals import EntityTotals


class FigureNotes(NamedTuple):
    """Notes on a table's figures that were confirmed, that were contradicted, and that were not compared."""

    checked: tuple[str, ...] = ()
    doubted: tuple[str, ...] = ()
    unchecked: tuple[str, ...] = ()


def opening_notes(village: VillageData, resource: Resource) -> FigureNotes:
    """Compare the opening balance of a table's period with the last published closing balance."""
    if resource.path not in village.summaries or not resource.item.has_check(Continuity):
        return FigureNotes()
    if why := no_balance_text(resource):
        return FigureNotes(unchecked=(why,))
    no_predecessor = (_("There is no directly preceding period to compare the opening balance with"),)
    last = _last_before(village, resource)
    if last is None:
        return FigureNotes(unchecked=no_predecessor)
    files = _published_files(village, resource)
    earlier_files = _published_files(village, last)
    opening = _totals(village, files).opening
    closing = _totals(village, earlier_files).closing
    if closing is None or any(map(no_balance_text, earlier_files)):
        text = _("The period before has no balance, so the opening was not checked")
        return FigureNotes(unchecked=(text,))
    doubted: tuple[str, ...] = ()
    if opening is not None and opening != closing:
        text = _("The opening balance is {opening}, but {period} closed with {closing}")
        doubted = (text.format(opening=money(opening), period=last.period.title, closing=money(closing)),)
    if not _follows_directly(village, last, resource):
        return FigureNotes(doubted=doubted, unchecked=no_predecessor)
    # The totals may agree although money has moved between books. The check's own finding then says so.
    if opening == closing and all(map(opens_as_closed, files)):
        text = _("The opening balance continues {period}")
        return FigureNotes(checked=(text.format(period=last.period.title),))
    return FigureNotes(doubted=doubted)


def _last_before(village: VillageData, resource: Resource) -> Resource | None:
    """Return a published file of the latest period before ``resource``."""
    earlier = (
        other
        for other in village.items[resource.item.name]
        if other.path in village.summaries
        and other.strand == resource.strand
        and other.period.end < resource.period.start
    )
    return max(earlier, key=lambda other: other.period.end, default=None)


def _published_files(village: VillageData, resource: Resource) -> list[Resource]:
    return [part for part in files_of(village, resource) if part.path in village.summaries]


def _totals(village: VillageData, files: Sequence[Resource]) -> EntityTotals:
    """Return the totals of one period's files, including the accounts that have no entries in it."""
    [summary] = balances_by_period([village.summaries[file.path] for file in files])
    return in_yuan(summary)


def _follows_directly(village: VillageData, earlier: Resource, later: Resource) -> bool:
    nil = {read_stem(line.stem) for line in nil_lines(village.checked_village.package, later.item.name)}
    return reaches(earlier.period, later.period, nil, later.slug)

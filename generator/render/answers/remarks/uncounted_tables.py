"""Says which tables a total does not count, because they are held back or their files were skipped.

A held-back table was read, but has errors or may not be counted. A skipped file is not among the village's
records at all, and even its period may be unknown.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _, join_list
from generator.core.values.resource import Resource, SkippedTable, only_held_back, publishable
from generator.render.answers.time_spans import (
    awaiting_remark,
    files_of,
    one_of_each_period,
    previous,
)
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import join_sentences


def uncounted_remark(
    village_data: VillageData, counted: Sequence[Resource], also_held: Sequence[Resource] = ()
) -> str:
    """Return one remark on all tables that the figures of ``counted`` leave out; "" if there is none.

    ``also_held`` are held-back tables of further periods that the total would otherwise cover.
    """
    held = list(also_held)
    for resource in one_of_each_period(counted):
        if resource.position or resource.findings:
            held += only_held_back(files_of(village_data, resource))
    skipped = skipped_remark(village_data, counted)
    if not held:
        return skipped
    titles = list(dict.fromkeys(held_title(village_data, resource) for resource in held))
    return join_sentences(awaiting_remark(titles), skipped)


def held_back_remark(held: Resource) -> str:
    """Return what a page says in place of the figures of a held-back table."""
    if held.is_withheld:
        remark = _("{title} is awaiting correction; its figures are not published until then")
    else:
        remark = _("{title} is awaiting correction and is not included in this page's figures")
    return remark.format(title=held.title)


def held_title(village_data: VillageData, held: Resource) -> str:
    """Return a held-back table's title, unless readers would take that for a book that is counted."""
    if any(error.code == "book-repeated" for error in held.errors) or _names_counted_book(village_data, held):
        return _("Another table for {period}").format(period=held.period.title)
    return held.title


def _names_counted_book(village_data: VillageData, held: Resource) -> bool:
    if not held.filing.book_label:
        return False
    counted = publishable(files_of(village_data, held))
    summaries = filter(None, (village_data.summaries.get(resource.path) for resource in counted))
    books = (totals.book for summary in summaries for totals in summary.file.books)
    return any({book.owner.name, book.account.name}.issuperset(held.filing.book_label) for book in books)


def skipped_remark(village_data: VillageData, counted: Sequence[Resource]) -> str:
    """Return the part of ``uncounted_remark`` on skipped files, for a page that lists held-back tables."""
    skipped = village_data.checked_village.package.skipped
    if not skipped:
        return ""
    sources = _with_sources(village_data, counted)
    periods = {source.period for source in sources if any(_shares_days(table, source) for table in skipped)}
    if periods:
        titles = join_list(period.title for period in sorted(periods))
        return _("Another table for {period} is not counted.").format(period=titles)
    # A table of an unknown period is mentioned once, beside the newest figures.
    undated = {table.item for table in skipped if table.period is None}
    if any(resource.item.name in undated and _is_newest(village_data, resource) for resource in counted):
        return _("A table whose period is unknown is not counted.")
    return ""


def _with_sources(village_data: VillageData, counted: Sequence[Resource]) -> list[Resource]:
    """Return ``counted``, and the earlier tables from which their opening balances were computed."""
    by_path: dict[str, Resource] = {}
    pending = list(counted)
    while pending:
        resource = pending.pop()
        if resource.chain.continues and resource.path not in by_path:
            pending += previous(village_data, resource)
        by_path[resource.path] = resource
    return list(by_path.values())


def _shares_days(table: SkippedTable, resource: Resource) -> bool:
    if table.item != resource.item.name or table.period is None:
        return False
    if resource.item.is_ledger or not resource.item.takes(table.period.kind):
        return table.period.overlaps(resource.period)
    # A year's statement repeats those of its quarters, and would never be added to them.
    return table.period == resource.period


def _is_newest(village_data: VillageData, resource: Resource) -> bool:
    shown = publishable(village_data.items[resource.item.name])
    return all(record.period.end <= resource.period.end for record in shown)

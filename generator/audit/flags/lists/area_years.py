"""Follows each household's area from year to year, and finds explanations for an increase."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal
from operator import attrgetter
from statistics import median

from generator.audit.flags.lists.list_entries import Household, ListEntry, scheme_of, subsidy_lists
from generator.check.cross_checks.newest_rows import newest_rows
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.household_names import head_of
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row

# The fewest households from which a typical area or growth is computed.
FEWEST = 5
# The share of an area that must be explained, because contracts and lists measure a field differently.
_MOST = Decimal("0.8")


class AreaYear:
    """One scheme's areas in one year, with each household's largest entry.

    ``usual`` is the median area, and ``high`` is about the 90th percentile. ``scale`` is the factor by which
    a typical household's area has grown since the first year, for example after a new survey.
    """

    def __init__(self, entries: Sequence[ListEntry], before: AreaYear | None) -> None:
        ordered = sorted(entries, key=attrgetter("quantity"))
        self.before = before
        self.entries: dict[Household, ListEntry] = {entry.household: entry for entry in ordered}
        self.usual = ordered[(len(ordered) - 1) // 2].quantity
        # In a small village the 90th percentile could be the outlier itself, so skip the top three.
        high_index = max(0, min(len(ordered) * 9 // 10, len(ordered) - 4))
        self.high = max(self.usual, ordered[high_index].quantity)
        self.groups: dict[str, Decimal] = defaultdict(Decimal)
        for (group, _name), entry in self.entries.items():
            self.groups[group] += entry.quantity
        then = before.entries if before else {}
        ratios = [entry.quantity / then[key].quantity for key, entry in self.entries.items() if key in then]
        self.scale: Decimal = before.scale if before else Decimal(1)
        if len(ratios) >= FEWEST:
            self.scale *= max(median(ratios), Decimal(1))

    def years_of(self, household: Household) -> list[AreaYear]:
        """Return this year and those before it that list the household, newest first."""
        if household not in self.entries:
            return []
        return [self, *(self.before.years_of(household) if self.before else ())]

    def first_row(self, household: Household) -> Row:
        """Return the household's oldest row, by which its flags are known."""
        return self.years_of(household)[-1].entries[household].row

    def explains(self, books: Books, entry: ListEntry, area: Decimal, since: AreaYear) -> bool:
        """Return whether the household is a business, rents ``area``, or took it over from neighbours."""
        grown = entry.quantity - since.entries[entry.household].quantity
        in_group = self.groups[entry.household[0]] - since.groups[entry.household[0]]
        in_village = sum(self.groups.values(), ZERO) - sum(since.groups.values(), ZERO)
        taken_over = grown - max(ZERO, min(in_group, in_village))
        is_business = entry.row.text("户主").endswith(("合作社", "农场", "公司"))
        return is_business or taken_over >= area * _MOST or rents(books, entry, area)


def newest_years(books: Books) -> list[AreaYear]:
    """Return the last year of each scheme that is paid by area; ask through ``books.once``."""
    lists: dict[tuple[str, int], list[ListEntry]] = {}
    for resource, entries in books.once(subsidy_lists):
        if by_area := [entry for entry in entries if entry.unit == "亩" and entry.quantity]:
            lists.setdefault((scheme_of(resource), resource.period.start.year), []).extend(by_area)
    newest: dict[str, AreaYear] = {}
    for (scheme, _year), entries in lists.items():
        newest[scheme] = AreaYear(entries, newest.get(scheme))
    return list(newest.values())


def rents(books: Books, entry: ListEntry, area: Decimal) -> bool:
    """Return whether the household has contracts with the collective for most of ``area``."""
    start = entry.resource.period.start
    leased = ZERO
    for row in newest_rows(books, "contracts"):
        if row.text("计量单位") != "亩" or not head_of(row.text("承包方")).endswith(entry.household[1]):
            continue
        has_expired = (row.day("到期日") or start) < start
        was_terminated = row.text("状态") == "已终止" and row.resource.period.end < start
        if not has_expired and not was_terminated:
            leased += row.number("数量") or ZERO
    return leased >= area * _MOST

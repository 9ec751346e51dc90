"""Households that draw one subsidy twice."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import chain

from generator.audit.flags.lists.list_entries import (
    ListEntry,
    is_back_payment,
    scheme_of,
    subsidy_lists,
    welfare_lists,
)
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books
from generator.check.figures import money
from generator.core.language import N_, _, ngettext
from generator.core.values.flag import Flag, NotCompared
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO

_HALF = Decimal("0.5")
_Pair = tuple[ListEntry, ListEntry]


class ListedTwice(RedFlag):
    """A household appears twice on the lists of one scheme and period."""

    name = "listed-twice"
    kind = N_("One household paid twice")
    title = N_("A household appears twice on a list")
    question = N_("Do these rows refer to the same household? Was it paid more than once?")
    rule = N_(
        "Within one period of a scheme (or one year, if it is paid by area), "
        "two rows have the same group and name, or the same name and the same non-round area. "
        "A separate list that pays a top-up, or makes a second payment to most households, is excluded. "
        "Rows with different areas may be two plots, so they are noted but not flagged. "
        "If more than {most} households on one list are affected, they are grouped into one flag."
    )
    example = N_("One household appears in two rows and receives ¥220 for each row.")
    why = N_(
        "A household that is listed twice is paid twice. "
        "This rule cannot detect a second share claimed in a relative's name."
    )
    innocent = N_("Two households with the same name, or one household with two plots.")
    look_at = N_("Compare the household registers and bank accounts for the two rows.")
    needs = ()
    also_reads = ("subsidy", "welfare_list")
    names_persons = True

    most: int = 3

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such household, on its newest row."""
        lists = [*books.once(subsidy_lists), *books.once(welfare_lists)]
        if not lists and books.village.kind == "village":
            yield self.not_compared(books, _("There is no usable list of subsidies or welfare"))
        households: dict[object, list[_Pair]] = defaultdict(list)
        for first, again in _repeats(lists):
            key = (again.resource.item.name, scheme_of(again.resource), again.household)
            households[key].append((first, again))
        by_list: dict[str, list[list[_Pair]]] = defaultdict(list)
        for pairs in households.values():
            by_list[pairs[-1][1].resource.path].append(pairs)
        for repeats in by_list.values():
            # Many repeats on one list are a single mistake, and get a single flag.
            per_flag = [list(chain(*reversed(repeats)))] if len(repeats) > self.most else repeats
            for pairs in per_flag:
                total = sum((again.amount for _first, again in pairs), ZERO)
                sentence = ngettext(
                    "{count} row repeats an earlier head of household, for ¥{total}.",
                    "{count} rows repeat an earlier head of household, for ¥{total}.",
                    len(pairs),
                ).format(count=len(pairs), total=money(total))
                rows = [list_entry.row for list_entry in dict.fromkeys(reversed(list(chain(*pairs))))]
                flag = self.flag(rows, total, sentence, known_by=pairs[0][1].row, is_likely=True)
                is_gap = all(_may_be_two_plots(*pair) or _may_be_namesakes(*pair) for pair in pairs)
                yield NotCompared(self.name, flag.village, flag.message, total, flag) if is_gap else flag


def _may_be_two_plots(first: ListEntry, again: ListEntry) -> bool:
    """Return whether one list openly names a household with two different areas."""
    is_open = first.resource is again.resource and first.row.role("person") == again.row.role("person")
    return is_open and first.unit == "亩" and first.quantity != again.quantity


def _may_be_namesakes(first: ListEntry, again: ListEntry) -> bool:
    """Return whether two rows have only the name in common: they state no group, and their amounts differ."""
    return not first.household[0] and first.amount != again.amount


def _texts(resource: Resource, column: str) -> list[str]:
    """Return each row's cell as text. A column that the schema lacks reads as empty."""
    cells = resource.table.values.get(column, [None] * len(resource.table))
    return ["" if cell is None else str(cell) for cell in cells]


def _repeats(lists: Sequence[tuple[Resource, list[ListEntry]]]) -> Iterator[_Pair]:
    """Yield an entry, and a later one that pays its household again."""
    spans: dict[object, dict[object, ListEntry]] = defaultdict(dict)
    for resource, entries in lists:
        period = resource.period
        is_by_area = bool(entries) and entries[0].unit == "亩"
        # A back payment for an earlier month is often made together with the current month's.
        span = period.start.year if is_by_area else (period, is_back_payment(resource))
        seen = spans[resource.item.name, scheme_of(resource), span]
        # A list that repeats most households of an earlier period is the next instalment or season.
        earlier = {
            list_entry.household for list_entry in seen.values() if list_entry.resource.period != period
        }
        if sum(list_entry.household in earlier for list_entry in entries) > max(1, len(earlier) / 2):
            seen.clear()
        # A welfare list states each row's category, and the month from which it is paid.
        categories = _texts(resource, "类别")
        first_months = _texts(resource, "起始年月")
        for entry in entries:
            name = entry.household[1]
            category = categories[entry.position]
            first = seen.setdefault((entry.household, category), entry)
            # An area that is not a multiple of half a mu identifies a name even in another group.
            if first is entry and is_by_area and entry.quantity % _HALF:
                first = seen.setdefault((name, entry.quantity), entry)
            elif first is entry and (since := first_months[entry.position]):
                first = seen.setdefault((name, category, entry.amount, since), entry)
            if (
                first.resource is not resource
                and first.quantity == entry.quantity
                and first.amount != entry.amount
            ):
                # This row tops up an earlier list, so look for a repeat of it only within its own list.
                first = seen.setdefault((entry.household, category, resource.path), entry)
            if first is not entry:
                yield first, entry

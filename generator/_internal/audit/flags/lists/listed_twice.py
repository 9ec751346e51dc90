"""Households that draw one subsidy twice."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import groupby

from generator._internal.audit.flags.lists.list_entries import (
    ListEntry,
    scheme_of,
    subsidy_lists,
    welfare_lists,
)
from generator._internal.audit.flags.red_flag import RedFlag, title_of_rows
from generator._internal.checks.books.negation import affirmed
from generator._internal.checks.books.phrases.household_names import names_within
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.figures import money
from generator._internal.messages import N_, _
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO

_ANOTHER = affirmed(r"同名|重名|另一|地块|[二两]块|[两二]处|配偶|老伴|补[发差]")
_HALF = Decimal("0.5")
_MANY_GROUPS = 3
_Lists = Sequence[tuple[Resource, list[ListEntry]]]


class ListedTwice(RedFlag):
    """One household stands twice on the lists of one scheme and period."""

    name = "listed-twice"
    kind = N_("一户两领")
    title = N_("同一户在名单上出现两次")
    question = N_("这几行是不是同一户？钱是不是重复发了？")
    rule = N_(
        "同一种补贴或救助、同一期的名单里，组和姓名相同的有两行，空格和繁简体不算不同；"
        "或者组不同，姓名和带零头的面积都相同。按亩发的，同一年里补充的名单也一起比。"
        "救助名单里，组不同而姓名、金额和起始年月都相同的也问；别的名单里不同组的同名户，看不出是不是一户。"
        "按月发的救助，同一户的两份名单相隔比发的月数短的，列为没有比对。"
        "一份名单里超过 {most} 户的，合成一条。"
        "两行的「类别」不同的，列为没有比对。"
        "两份名单里数量相同、钱数不同的，当作补发差额；过半的户又出现在后一期名单里的，当作下一批，"
        "都列为没有比对。"
        "半亩不算零头：组不同、姓名相同、面积又是同样的整亩或半亩的，列为没有比对。"
        "姓名后面的「户」「一家」「等 3 人」不算不同；"
        "写着同组另一位户主的姓名的（「某某之妻」），列为没有比对。"
        "姓名空着或已经删除的行不比。"
        "最新一份按亩发的名单里，一个姓名在三个以上的组的，列为没有比对。"
    )
    why = N_("同一户写两次，就领两份。用亲属的名字再领一份的，这里看不出来。")
    innocent = N_(
        "同名的两户，或者一户的两块地。两行的钱数不同、备注又写明了的，列为没有比对；分两次发、补发差额的也是这样。"
    )
    look_at = N_("核对两行的户口簿和收款账户。")
    needs = ()
    also_reads = ("subsidy", "welfare_list")
    names_persons = True

    most: int = 3

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each such household, on its newest row."""
        lists = [*books.once(subsidy_lists), *books.once(welfare_lists)]
        if not lists and books.village.kind == "village":
            yield self.not_compared(books, _("没有可用的补贴名单和救助名单"))
        households: dict[tuple[object, ...], list[tuple[ListEntry, ListEntry]]] = {}
        remarked: list[tuple[Row, Decimal]] = []
        rounded: list[tuple[Row, Decimal]] = []
        further: list[tuple[Row, Decimal]] = []
        classed: list[tuple[Row, Decimal]] = []
        for first, again, is_further in _repeats(lists):
            if is_further:
                (further if _is_one_class(first, again) else classed).append((again.row, again.amount))
                continue
            if first.household != again.household and again.unit == "亩" and not again.quantity % _HALF:
                rounded.append((again.row, again.amount))
                continue
            if first.amount != again.amount and _ANOTHER.search(first.remark + again.remark):
                remarked.append((again.row, again.amount))
                continue
            key = (again.resource.item.name, scheme_of(again.resource), again.household)
            households.setdefault(key, []).append((first, again))
        yield from self.unproved(
            books, _("名单上有同名的两行，只有备注说是另一户或另一块地，无法核对。"), remarked
        )
        reason = _("不同的组有同名、同面积的两行；面积是整亩或半亩，容易碰巧相同，看不出是不是同一户。")
        yield from self.unproved(books, reason, rounded)
        reason = _("有的户在同一年的两份名单里都领了，当作了下一批或补发的差额，无法核对。")
        yield from self.unproved(books, reason, further)
        reason = _("有的户在同一期领了两类救助；能不能同时领，没有比对。")
        yield from self.unproved(books, reason, classed)
        reason = _("有的户在相隔不久的两份救助名单上都按月领了；名单没有写是哪几个月的，不知道有没有重复。")
        yield from self.unproved(books, reason, list(_overlapping(lists)))
        reason = _("有的户主一栏里有同组另一位户主的姓名，看不出是不是同一户。")
        yield from self.unproved(books, reason, list(_named_after_others(lists)))
        reason = _("有的姓名在一份按亩发的名单里出现在三个以上的组，看不出是不是同一户。")
        yield from self.unproved(books, reason, list(_in_many_groups(lists)))
        by_list: dict[str, list[list[tuple[ListEntry, ListEntry]]]] = {}
        for pairs in households.values():
            by_list.setdefault(pairs[-1][1].resource.path, []).append(pairs)
        for own in by_list.values():
            if len(own) > self.most:
                yield self._ask([pair for pairs in reversed(own) for pair in pairs], len(own))
            else:
                yield from (self._ask(pairs, 1) for pairs in own)

    def _ask(self, pairs: Sequence[tuple[ListEntry, ListEntry]], households: int) -> Flag:
        first = pairs[-1][0]
        same = [first.row, *(again.row for one, again in pairs if one is first)]
        total = sum((later.amount for _first, later in pairs), ZERO)
        message = _("{rows}的户主同名，可能是同一户。").format(rows=title_of_rows(same))
        if households > 1:
            message += _("这份名单里这样的共有 {count} 户。").format(count=households)
        lists = len({later.resource.path for _first, later in pairs})
        repeated = (
            _("重复的 {count} 行共 {total} 元。")
            if lists == 1
            else _("以前的名单里也有：{lists} 份名单合起来，重复的 {count} 行共 {total} 元。")
        )
        message += repeated.format(lists=lists, count=len(pairs), total=money(total))
        entries = dict.fromkeys(entry for pair in reversed(pairs) for entry in reversed(pair))
        return self.flag(
            [one.row for one in entries], total, message, known_by=pairs[0][1].row, is_likely=True
        )


def _repeats(lists: _Lists) -> Iterator[tuple[ListEntry, ListEntry, bool]]:
    """Yield an entry, a later one that pays its household again, and whether that seems a further part."""
    spans: dict[tuple[object, ...], dict[object, ListEntry]] = {}
    for resource, entries in lists:
        period, is_by_area = resource.period, bool(entries) and entries[0].unit == "亩"
        is_welfare = resource.item.name == "welfare_list"
        seen = spans.setdefault(_span(resource, entries), {})
        # A list that has most households of an earlier period again is the next instalment or season.
        earlier = [one.resource.period for e in entries if (one := seen.get(e.household))] if seen else []
        known = sum(len(list(run)) for other, run in groupby(earlier) if other != period)
        if known > 1 and known * 2 > len([key for key, entry in seen.items() if key == entry.household]):
            pairs = ((seen[e.household], e) for e in entries if e.household in seen)
            yield from ((first, again, True) for first, again in pairs if _is_one_class(first, again))
            seen.clear()
        for entry in entries:
            first = seen.setdefault(entry.household, entry)
            if first is entry and is_by_area and entry.quantity:
                first = seen.setdefault((entry.household[1], entry.quantity), entry)
            elif first is entry and is_welfare and (since := entry.row.text("起始年月")):
                first = seen.setdefault((entry.household[1], entry.amount, since), entry)
            if first is not entry and _is_explained(first, entry):
                yield first, entry, True
                # What is paid beside the first row may itself stand twice.
                first = seen.setdefault((entry.household, entry.row.text("类别"), resource.path), entry)
            if first is not entry and not _is_explained(first, entry):
                yield first, entry, False


def _named_after_others(lists: _Lists) -> Iterator[tuple[Row, Decimal | None]]:
    """Yield the rows whose 户主 holds the name of another on the lists of that scheme and period."""
    spans: dict[object, list[ListEntry]] = {}
    for resource, entries in lists:
        spans.setdefault(_span(resource, entries), []).extend(entries)
    for entries in spans.values():
        naming = [(entry, names) for entry in entries if (names := names_within(entry.written))]
        heads = {entry.household: entry for entry in entries} if naming else {}
        for entry, names in naming:
            keys = ((entry.household[0], name) for name in names)
            if other := next((heads[key] for key in keys if key in heads), None):
                yield from ((entry.row, entry.amount), (other.row, None))


def _in_many_groups(lists: _Lists) -> Iterator[tuple[Row, Decimal]]:
    """Yield the rows of each name that the newest list by area has in three groups or more."""
    entries = next((own for _resource, own in reversed(lists) if own and own[0].unit == "亩"), [])
    groups = Counter(name for _group, name in {one.household for one in entries})
    return ((one.row, one.amount) for one in entries if groups[one.household[1]] >= _MANY_GROUPS)


def _span(resource: Resource, entries: Sequence[ListEntry]) -> tuple[object, ...]:
    """Return what the lists share on which a household should stand once."""
    period, is_by_area = resource.period, bool(entries) and entries[0].unit == "亩"
    return resource.item.name, scheme_of(resource), period.start.year if is_by_area else period


def _overlapping(lists: _Lists) -> Iterator[tuple[Row, Decimal | None]]:
    """Yield the rows of welfare that come half a month or more too soon after their household's last."""
    last: dict[object, ListEntry] = {}
    for resource, entries in (one for one in lists if one[0].item.name == "welfare_list"):
        for entry in (one for one in entries if one.unit == "月"):
            before = last.get(key := (entry.household, entry.row.text("类别")), entry)
            last[key], days = entry, (resource.period.end - before.resource.period.end).days
            is_compared = not days and scheme_of(resource) == scheme_of(before.resource)
            if not is_compared and days < 30 * min(before.quantity, entry.quantity) - 15:
                yield from ((entry.row, entry.amount), (before.row, None))


def _is_one_class(first: ListEntry, again: ListEntry) -> bool:
    has_classes = "类别" in first.resource.table.values or "类别" in again.resource.table.values
    return not has_classes or first.row.text("类别") == again.row.text("类别")


def _is_explained(first: ListEntry, again: ListEntry) -> bool:
    if not _is_one_class(first, again):
        return True
    if first.amount == again.amount:
        return False
    return first.resource is not again.resource and first.quantity == again.quantity

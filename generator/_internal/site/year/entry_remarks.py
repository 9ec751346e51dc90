"""Says what a ledger's totals do not: notes, and money that only passed, came back or was moved away."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Sequence
from decimal import Decimal
from itertools import groupby, product
from operator import itemgetter
from typing import NamedTuple

from generator._internal.checks.arithmetic.sides import categories_of
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import N_, _, translate_term
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO
from generator._internal.site.answers.figures import number
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remarks.caveats import RowNote, notes_remark, row_notes
from generator._internal.site.answers.time_spans import files_by_period
from generator._internal.site.ledger_summary import category_label
from generator._internal.site.parts.number_text import YUAN, day_beside, join_sentences
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.passing_money import (
    CATCH_ALL,
    DEPOSIT,
    INVESTED,
    KINDS,
    entries_in,
    money_of,
)
from generator._internal.site.year.refunds import Place, place_of

SIDES = ("income", "expense")
PASSING = (
    N_("从摘要看，收入里有{parts}，不一定是村里挣的。"),
    N_("从摘要看，支出里有{parts}，不一定是村里用掉的。"),
)
# A part of a total is large from this share and this many 元 on.
_LARGE_SHARE, _LARGE_SUM = Decimal("0.2"), Decimal(1_000)


class _Entry(NamedTuple):
    """An entry, in 元, that has a note, a part in a refund, or money of a ``kind`` that only passes."""

    place: Place
    side: str
    entity: str
    category: str
    amount: Decimal
    kind: str
    note: RowNote | None


def entry_remarks(
    village_data: VillageData,
    resources: Sequence[Resource],
    sides: Sequence[str] = SIDES,
    *,
    entity: str | None = None,
    category: str | None = None,
) -> tuple[str, ...]:
    """Return what must be said beside the sums of ``sides``, of all entries or of one entity or category."""
    entries = [
        entry
        for resource in resources
        for entry in village_data.once(_entries, resource)
        if entry.side in sides and entity in (None, entry.entity) and category in (None, entry.category)
    ]
    unsorted = [
        remark
        for is_income in (side == SIDES[0] for side in sides)
        if category in (None, CATCH_ALL[is_income])
        for remark in _catch_all_remarks(village_data, resources, entity, is_income=is_income)
    ]
    if not entries:
        return tuple(unsorted)
    period = resources[0].period if resources[0].period == resources[-1].period else None
    notes = notes_remark((entry.note for entry in entries if entry.note), period)
    return (*_money_remarks(village_data, resources, entries), *unsorted, *filter(None, [notes]))


def _catch_all_remarks(
    village_data: VillageData, resources: Sequence[Resource], entity: str | None, *, is_income: bool
) -> Iterator[str]:
    """Yield the sum and the largest entry of the catch-all category, if it is a large part of its side."""
    sides = [village_data.once(_side_of, resource, is_income) for resource in resources]
    own = [one for _sums, entries in sides for one in entries if entity in (None, one.entity)]
    total = sum(value for sums, _entries in sides for name, value in sums.items() if entity in (None, name))
    large = max(_LARGE_SUM, _LARGE_SHARE * total)
    if (amount := sum((one.amount for one in own), ZERO)) < large:
        return
    own.sort(key=lambda one: -one.amount)
    yield _("有 {amount}记作「{category}」，最大一笔是{entry}。").format(
        amount=number(amount, YUAN).text, category=translate_term(own[0].category), entry=_quoted(own[0])
    )
    # An entry that its words explain must not hide a large one that they do not.
    kinds = money_of(village_data, resources[-1].item.name).kinds
    unexplained = next((one for one in own if place_of(one) not in kinds), own[0])
    if unexplained is not own[0] and unexplained.amount >= large / 2:
        yield _("其中还有{entry}。").format(entry=_quoted(unexplained))


def _side_of(
    village_data: VillageData, resource: Resource, is_income: bool
) -> tuple[dict[str, Decimal], list[LedgerEntry]]:
    """Return each entity's sum of one side, and the side's entries in the catch-all category."""
    entries = [one for one in village_data.once(entries_in, resource) if one.is_income == is_income]
    sums: dict[str, Decimal] = {}
    for entry in entries:
        sums[entry.entity] = sums.get(entry.entity, ZERO) + entry.amount
    return sums, [one for one in entries if one.category == CATCH_ALL[is_income]]


def _quoted(entry: LedgerEntry) -> str:
    amount = number(entry.amount, YUAN).text
    if not entry.summary or names_somebody(entry.summary):
        when = day_beside(entry.day, entry.row.resource.period.end.year)
        return _("{day}的 {amount}").format(day=when, amount=amount)
    return _("「{label}」{amount}").format(label=entry.summary, amount=amount)


def payment_remarks(
    village_data: VillageData, resources: Sequence[Resource], places: Container[Place]
) -> tuple[str, ...]:
    """Return how much of the payments at ``places`` only passed through, or may have come back."""
    entries = [
        entry
        for resource in resources
        for entry in village_data.once(_entries, resource)
        if entry.side == SIDES[1] and entry.place in places
    ]
    return tuple(_money_remarks(village_data, resources, entries))


def _money_remarks(
    village_data: VillageData, resources: Sequence[Resource], entries: Sequence[_Entry]
) -> Iterator[str]:
    for side in SIDES:
        if own := [entry for entry in entries if entry.side == side]:
            yield from told_passing(_passing_sums(own))
            yield from _refund_remarks(village_data, resources, own, is_income=side == SIDES[0])


def passing_remarks(
    village_data: VillageData, resources: Sequence[Resource], span: str = "", sides: Sequence[str] = SIDES
) -> tuple[str, ...]:
    """Return the least that is said wherever the sums of ledgers are repeated; ``span`` names their time."""
    remarks = told_passing(one for one in passing_sums(village_data, resources) if one[0] in sides)
    return tuple(_("：").join(filter(None, (span, remark))) for remark in remarks)


def passing_sums(village_data: VillageData, resources: Sequence[Resource]) -> list[tuple[str, str, str]]:
    """Return side, kind and 元 of the money that only passed, as texts that are alike in every language."""
    return _passing_sums(entry for one in resources for entry in village_data.once(_entries, one))


def _passing_sums(entries: Iterable[_Entry]) -> list[tuple[str, str, str]]:
    sums: dict[tuple[str, str], Decimal] = {}
    for entry in entries:
        sums[entry.side, entry.kind] = sums.get((entry.side, entry.kind), ZERO) + entry.amount
    return [(*key, str(sums[key])) for key in product(SIDES, KINDS) if sums.get(key, ZERO) > 0]


def told_passing(sums: Iterable[Sequence[str]]) -> Iterator[str]:
    """Yield a remark for each side of ``passing_sums``."""
    for side, own in groupby(sums, itemgetter(0)):
        parts = (f"{_(kind)} {number(Decimal(value), YUAN).text}" for _side, kind, value in own)
        yield _(PASSING[SIDES.index(side)]).format(parts=_("、").join(parts))


def _refund_remarks(
    village_data: VillageData, resources: Sequence[Resource], entries: Iterable[_Entry], *, is_income: bool
) -> Iterator[str]:
    places, paths = {entry.place for entry in entries}, {one.path for one in resources}
    tied = loose = ZERO
    for refund in money_of(village_data, resources[-1].item.name).refunds:
        if not refund.is_loose:
            # A negative entry among those that are added up has been taken off.
            tied += refund.share_of(places) if refund.is_opposite or refund.place not in places else ZERO
        elif (len(paths) > 1 or refund.place[0] in paths) and refund.share_of(places):
            loose += refund.amount
    if tied:
        wording = (
            _("这些收入里可能有 {amount}后来退回或冲销了，没有减去。")
            if is_income
            else _("这些支出里可能有 {amount}后来退回或冲销了，没有减去。")
        )
        yield wording.format(amount=number(tied, YUAN).text)
    if loose:
        wording = (
            _("支出一栏另有退回的 {amount}，看不出退的是哪一笔，没有从收入里减去。")
            if is_income
            else _("收入一栏另有退回的 {amount}，看不出退的是哪一笔，没有从支出里减去。")
        )
        yield wording.format(amount=number(loose, YUAN).text)


def moved_remarks(village_data: VillageData, ledger: Resource) -> tuple[str, ...]:
    """Return remarks on what, up to the period of ``ledger``, is invested or in accounts of no ledger."""
    remarks = {
        DEPOSIT: _("照账上写的，有 {amount}转到了没有列的账户（比如定期存款），不在结余里，这里无法核对。"),
        INVESTED: _("从摘要看，有 {amount}拿去理财或投资了，不在结余里。"),
    }
    told = []
    for kind, remark in remarks.items():
        if away := village_data.once(_moved_away, ledger.item.name, kind).get(ledger.period):
            text = remark.format(amount=number(away, YUAN).text)
            if _was_spent(village_data, ledger, kind):
                text = join_sentences(text, _("其中记作支出的，已经算在当时的支出里，不是另一笔。"))
            told.append(text)
    return tuple(told)


def _was_spent(village_data: VillageData, ledger: Resource, kind: str) -> bool:
    """Return whether money of a ``kind`` was booked as an expense, up to the period of ``ledger``."""
    return any(
        (entry.side, entry.kind) == (SIDES[1], kind)
        for one in village_data.items[ledger.item.name]
        if one.period <= ledger.period and one.path in village_data.summaries
        for entry in village_data.once(_entries, one)
    )


def _moved_away(village_data: VillageData, item_name: str, kind: str) -> dict[Period, Decimal]:
    """Return by period the 元 of a ``kind`` that have not come back; a transfer counts as a deposit."""
    away, by_period, kinds = ZERO, {}, money_of(village_data, item_name).kinds
    has_kind = kind in kinds.values()
    for period, files in village_data.once(files_by_period, item_name).items():
        for summary in filter(None, (village_data.summaries.get(one.path) for one in files)):
            if kind == DEPOSIT:
                away -= (money_factor(summary.unit) or 1) * sum(one.moved for one in summary.accounts)
            for entry in village_data.once(entries_in, summary.resource) if has_kind else ():
                if kinds.get(place_of(entry)) == kind:
                    away += -entry.amount if entry.is_income else entry.amount
        by_period[period] = away = max(away, ZERO)
    return by_period


def _concerned(village_data: VillageData, item_name: str) -> set[Place]:
    kinds, refunds = money_of(village_data, item_name)
    return {*kinds, *(place for refund in refunds for place in (refund.place, *refund.shares))}


def _entries(village_data: VillageData, resource: Resource) -> list[_Entry]:
    entries, item = village_data.once(entries_in, resource), resource.item
    if not entries:
        return []
    notes, kinds = village_data.once(row_notes, resource, ""), money_of(village_data, item.name).kinds
    concerned = village_data.once(_concerned, item.name)
    if not concerned and not notes:
        return []
    others = dict(zip(SIDES, (categories_of(item, "expense"), categories_of(item, "income")), strict=True))
    return [
        _Entry(
            place,
            side := SIDES[not entry.is_income],
            entry.entity,
            category_label(entry.category, others[side], entry.row.table.schema.name_of(side) or ""),
            entry.amount,
            kinds.get(place, ""),
            notes.get(entry.row.index),
        )
        for entry in entries
        if (place := place_of(entry)) in concerned or entry.row.index in notes
    ]

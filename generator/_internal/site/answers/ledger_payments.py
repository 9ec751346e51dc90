"""Lists a ledger's payments, without transfers between its own accounts, each with the address of its row."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from decimal import Decimal
from operator import attrgetter
from typing import NamedTuple

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.checks.arithmetic.sides import categories_of
from generator._internal.checks.books.reversals import Reversals, reversals_in
from generator._internal.checks.books.rows import notes_of
from generator._internal.checks.books.wording import are_alike
from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import _, ngettext, translate_term
from generator._internal.model.resource import Resource
from generator._internal.model.spoken_references import row_keys
from generator._internal.model.table import ZERO
from generator._internal.site.answers.figures import number
from generator._internal.site.ledger_summary import LedgerSummary, category_label, unit_of
from generator._internal.site.parts.number_text import YUAN, day_beside
from generator._internal.site.village.period.question_replies import row_anchor
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.ledger_words import MEETING
from generator._internal.site.year.passing_money import money_of
from generator._internal.site.year.refunds import Place

# What villagers mean by a large payment: 过万.
LARGE = Decimal(10_000)
_AMOUNT = attrgetter("amount")
# After a reversal for one of these reasons nothing is left to book again.
_FOR_GOOD = re.compile("重复|多[记付]|退")
_DAYS_TO_REBOOK = 31


class Payment(NamedTuple):
    """One entry of a ledger's expense column, in 元; a reversal is negative.

    ``category`` is as written, ``kind`` as the sums by category have it. ``row`` is the entry's index, and
    ``url`` its address below the village. It ``is_reversed`` if negative entries of the same ledgers cancel
    it, and ``is_questioned`` if any negative entry, even a later one, may concern it, or if
    ``refunded`` 元 in the income column may. It ``is_rebooked`` if it seems to replace a reversed entry.
    """

    amount: Decimal
    day: date | None
    label: str
    entity: str
    category: str
    kind: str
    note: str
    url: str
    resource: Resource
    row: int
    is_reversed: bool = False
    is_questioned: bool = False
    refunded: Decimal = ZERO
    is_rebooked: bool = False

    @property
    def place(self) -> Place:
        """Return where the entry stands."""
        return self.resource.path, self.row

    @property
    def day_text(self) -> str:
        """Return the day as it is printed beside its ledger, "" if there is none."""
        return day_beside(self.day, self.resource.period.end.year) if self.day else ""

    @property
    def caution(self) -> str:
        """Return the words that stand beside a questioned or rebooked payment, else ""."""
        if not self.is_questioned and not self.is_rebooked:
            return ""
        rebooked = _("可能是冲销后重记的，钱不一定是这天付的") if self.is_rebooked else ""
        return _("，").join(filter(None, (rebooked, self._doubt())))

    def _doubt(self) -> str:
        if self.is_questioned and self.refunded:
            wording = _("后来账上有退回 {amount}，可能和这一笔有关")
            return wording.format(amount=number(self.refunded, YUAN).text)
        return _("后来账上有冲销或退回，可能和这一笔有关") if self.is_questioned else ""

    def marked(self, label: str) -> str:
        """Return ``label`` with the caution in it, which pictures, shared texts and speech then keep."""
        return _("{name}（{unit}）").format(name=label, unit=self.caution) if self.caution else label


def questioned_sentence(count: int) -> str:
    """Return what follows a count or sum of payments of which ``count`` are questioned."""
    return ngettext("其中 {count} 笔后来可能有冲销或退回。", count).format(count=count)


def payments_of(village_data: VillageData, resources: Iterable[Resource]) -> list[Payment]:
    """Return the payments of ledgers, which are oldest first, by size: their reversals come last."""
    payments: list[Payment] = []
    for resource in resources:
        own = village_data.once(_payments_in, resource)
        if rows := village_data.once(_questioned_rows, resource.item.name).get(resource.path):
            own = [
                one._replace(is_questioned=True, refunded=rows[one.row]) if one.row in rows else one
                for one in own
            ]
        if places := village_data.once(_rebooked_places, resource.item.name):
            own = [one._replace(is_rebooked=True) if one.place in places else one for one in own]
        payments += own
    for index in _reversals(payments).cancelled:
        payments[index] = payments[index]._replace(is_reversed=True, is_questioned=False)
    return sorted(payments, key=_AMOUNT, reverse=True)


def _reversals(payments: Sequence[Payment]) -> Reversals:
    if not payments or min(map(_AMOUNT, payments)) > 0:
        return Reversals(set(), set())
    return reversals_in((one.amount, one.entity, one.category, one.label, one.day) for one in payments)


def _all_payments(village_data: VillageData, item_name: str) -> list[Payment]:
    ledgers = (one for one in village_data.items[item_name] if one.path in village_data.summaries)
    return [payment for ledger in ledgers for payment in village_data.once(_payments_in, ledger)]


def _rebooked_places(village_data: VillageData, item_name: str) -> set[Place]:
    """Return the entries that follow a reversal and have two of its day, its amount and its subject."""
    payments = village_data.once(_all_payments, item_name)
    undoing = [(index, one) for index, one in enumerate(payments) if one.amount < 0]
    by_day, places = dict[tuple[str, date | None], list[int]](), set[Place]()
    for index, one in enumerate(payments) if undoing else ():
        if one.amount > 0:
            by_day.setdefault((one.entity, one.day), []).append(index)
    for position, undo in undoing:
        if undo.day is None or _FOR_GOOD.search(undo.label):
            continue
        days = [undo.day + timedelta(days=gap) for gap in range(_DAYS_TO_REBOOK + 1)]
        later = (index for day in days for index in by_day.get((undo.entity, day), ()))
        likeness = {
            one.place: (one.amount == -undo.amount) + (one.day == undo.day) + are_alike(undo.label, one.label)
            for index in later
            # Above its reversal, an entry of the same category is the one that is reversed.
            if ((one := payments[index]).category != undo.category or index > position)
            and one.place not in places
        }
        if likeness and max(likeness.values()) >= 2:
            places.add(max(likeness, key=likeness.__getitem__))
    return places


def _questioned_rows(village_data: VillageData, item_name: str) -> dict[str, dict[int, Decimal]]:
    """Return by path the rows that a later entry may concern, each with what the other side gave back."""
    payments = village_data.once(_all_payments, item_name)
    found, rows = _reversals(payments), dict[str, dict[int, Decimal]]()
    for index in found.cancelled | found.questioned:
        rows.setdefault(payments[index].resource.path, {})[payments[index].row] = ZERO
    for refund in money_of(village_data, item_name).refunds:
        marked = refund.equal if refund.is_loose else refund.shares
        for path, row in marked if refund.is_opposite else ():
            own = rows.setdefault(path, {})
            own[row] = own.get(row, ZERO) + min(refund.shares[path, row], refund.amount)
    return rows


def listed_payments(village_data: VillageData, summaries: Iterable[LedgerSummary]) -> list[Payment]:
    """Return the ``payments_of`` ledgers whose rows are public; a statement has none."""
    resources = (summary.resource for summary in summaries)
    return payments_of(
        village_data,
        (one for one in resources if one.item.has_check(RunningBalance) and not one.item.is_private),
    )


def decision_on(village_data: VillageData, payment: Payment) -> str:
    """Return the meeting that the table of a payment's project names, if its own remark names none."""
    if MEETING.search(payment.note):
        return ""
    thing = village_data.things.label_and_thing(payment.label)[1]
    for cell in map(thing.newest.cell, thing.rule.steps) if thing is not None else ():
        if thing is not None and isinstance(cell, str) and MEETING.search(cell):
            table = translate_term(thing.newest.resource.item.title)
            return _("「{table}」表里写着：{text}").format(table=table, text=cell)
    return ""


def standing(payments: Iterable[Payment]) -> list[Payment]:
    """Return ``payments`` without reversals and what they cancel."""
    return [payment for payment in payments if payment.amount > 0 and not payment.is_reversed]


def _payments_in(village_data: VillageData, resource: Resource) -> list[Payment]:
    table, factor = resource.table, money_factor(unit_of(resource)) or 1
    blank = [None] * len(table)
    amounts, days, labels, entities, categories = (
        table.values.get(table.schema.name_of(role) or "", blank)
        for role in ("expense", "date", "lead", "entity", "category")
    )
    moves = (resource.item.check(RunningBalance) or RunningBalance()).transfer_rows(table)
    earned, side = categories_of(resource.item, "income"), table.schema.name_of("expense") or ""
    kinds = {category: category_label(category or "", earned, side) for category in set(categories)}
    notes, keys = notes_of(resource.item, table), row_keys(table, table.schema)
    page = f"{village_data.resource_url(resource).removeprefix(village_data.url)}#{row_anchor('')}"
    return [
        Payment(
            factor * paid,
            days[row],
            labels[row] or "",
            entities[row] or "",
            categories[row] or "",
            kinds[categories[row]],
            notes[row],
            page + keys[row],
            resource,
            row,
        )
        for row, paid in enumerate(amounts)
        if paid and not moves[row]
    ]

"""Says that the ledger goes on after the day of a balance, which may so have changed."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import _
from generator._internal.model.answer_rule import pieces_of
from generator._internal.model.item import DisclosureItem
from generator._internal.site.answers.figures import number
from generator._internal.site.parts.number_text import YUAN, day
from generator._internal.site.village_data import VillageData
from generator._internal.site.year.entry_remarks import SIDES, passing_sums
from generator._internal.site.year.passing_money import LOAN, entries_in


def tells_a_balance(item: DisclosureItem, answer_name: str) -> bool:
    """Return whether an answer of a periodic table says how much money is left or owed."""
    if item.is_ledger or item.period_kind is None:
        return False
    name = answer_name.partition("@")[0].partition("/")[0]
    balances = {
        field.name
        for field in item.schema.fields
        if field.role in ("closing", "balance") and money_factor(field.unit or "")
    }
    sentences = (one for rule in item.answers if rule.name == name for one in rule.sentences)
    return any(column in balances for one in sentences for _words, column, _form in pieces_of(one.say))


def ledger_goes_on(village_data: VillageData, end: date) -> Iterator[str]:
    """Yield a remark if the published ledger has entries after ``end``."""
    last = village_data.once(_last_booked)
    if last is not None and last > end:
        wording = _("村里的账已经记到 {month}，{day}以后的收付没有算在这里。")
        month = _("{year} 年 {first} 月").format(year=last.year, first=last.month)
        yield wording.format(month=month, day=day(end))


def loans_since(village_data: VillageData, end: date) -> Iterator[str]:
    """Yield a remark on each side of the ledgers after ``end`` that has money borrowed, lent or paid back."""
    ledgers = (one for own in village_data.items.values() for one in own if one.item.is_ledger)
    for side, kind, value in passing_sums(village_data, [one for one in ledgers if one.period.start > end]):
        if kind == LOAN:
            yield _("从摘要看，那以后的{side}里有借款或还款 {amount}。").format(
                side=_("收入") if side == SIDES[0] else _("支出"), amount=number(Decimal(value), YUAN).text
            )


def _last_booked(village_data: VillageData) -> date | None:
    ledgers = (one for own in village_data.items.values() for one in own if one.item.is_ledger)
    for resource in sorted(ledgers, key=lambda one: one.period.end, reverse=True):
        entries = village_data.once(entries_in, resource)
        if entries and village_data.has_come(resource.period.start):
            return max(entry.day for entry in entries)
    return None

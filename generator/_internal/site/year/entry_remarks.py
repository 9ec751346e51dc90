"""Says what a ledger's totals do not: notes beside entries, money that only passes, and money moved away."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from generator._internal.checks.arithmetic.balances import RunningBalance
from generator._internal.checks.arithmetic.sides import categories_of
from generator._internal.formats.cells.units import money_factor
from generator._internal.messages import N_, _
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO
from generator._internal.site.answers.caveats import RowNote, notes_remark, row_notes
from generator._internal.site.answers.figures import number
from generator._internal.site.answers.time_spans import files_by_period
from generator._internal.site.ledger_summary import category_label, unit_of
from generator._internal.site.parts.number_text import YUAN
from generator._internal.site.village_data import VillageData

SIDES = ("income", "expense")
_DEPOSIT = N_("定期存款")
_BODY = "(?:村委会?|居委会|村集体|经济合作社|经济组织)"
# Money that is neither earned nor used up, by the words of an entry; the first that fits counts.
_PASSING = {
    _DEPOSIT: re.compile("定期存|[转存]入?.{0,4}定期|定期(?:到期|转|支取)|定存|存单"),
    N_("借款或还款"): re.compile("借[款入给出支]|向.{1,12}借|暂借|贷款|还[本贷款]|[归偿]还|本金|周转金"),
    N_("代收代付"): re.compile("代[收付发缴交管扣]|暂[收存]|转[付发交]|过[账路]款"),
    N_("征地补偿"): re.compile("征地|[占土]地补偿|青苗|拆迁|安置补[助偿]"),
    N_("押金"): re.compile("押金|[收退].*保证金"),
    N_("村内互拨"): re.compile(f"^收?到?{_BODY}[拨转]|^[拨转][付给]?{_BODY}"),
}
_INTEREST = re.compile("(?<!本)息|手续费")


class _Entry(NamedTuple):
    """An entry, in 元, that has a note or whose money is of a ``kind`` that only passes."""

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
    if not entries:
        return ()
    period = resources[0].period if resources[0].period == resources[-1].period else None
    notes = notes_remark((entry.note for entry in entries if entry.note), period)
    return (*_passing_remarks(entries), *filter(None, [notes]))


def _passing_remarks(entries: Sequence[_Entry]) -> Iterator[str]:
    for side in SIDES:
        sums = dict.fromkeys(_PASSING, ZERO)
        for entry in entries:
            if entry.kind and entry.side == side:
                sums[entry.kind] += entry.amount
        if parts := [f"{_(kind)} {number(value, YUAN).text}" for kind, value in sums.items() if value > 0]:
            wording = (
                _("从摘要看，收入里有{parts}，不一定是村里挣的。")
                if side == SIDES[0]
                else _("从摘要看，支出里有{parts}，不一定是村里用掉的。")
            )
            yield wording.format(parts=_("、").join(parts))


def moved_remarks(village_data: VillageData, ledger: Resource) -> tuple[str, ...]:
    """Return a remark if, up to the period of ``ledger``, money has gone to accounts that no ledger shows."""
    away = village_data.once(_moved_away, ledger.item.name).get(ledger.period)
    remark = _("按已公开的账，另有 {amount}转到了这里没有列的账户（比如定期存款），不在结余里。")
    return (remark.format(amount=number(away, YUAN).text),) if away else ()


def _moved_away(village_data: VillageData, item_name: str) -> dict[Period, Decimal]:
    """Return by period the 元 that have been transferred or deposited, and have not come back."""
    away, by_period = ZERO, {}
    for period, files in village_data.once(files_by_period, item_name).items():
        for summary in filter(None, (village_data.summaries.get(one.path) for one in files)):
            away -= (money_factor(summary.unit) or 1) * sum(account.moved for account in summary.accounts)
            for entry in village_data.once(_entries, summary.resource):
                if entry.kind == _DEPOSIT:
                    away += -entry.amount if entry.side == SIDES[0] else entry.amount
        by_period[period] = away = max(away, ZERO)
    return by_period


@lru_cache(maxsize=4_096)
def _kind_of(label: str) -> str:
    kind = next((kind for kind, words in _PASSING.items() if words.search(label)), "")
    return "" if kind and _INTEREST.search(label) else kind


def _entries(village_data: VillageData, resource: Resource) -> list[_Entry]:
    table, item = village_data.tables.get(resource.path), resource.item
    check = item.check(RunningBalance)
    if table is None or check is None or item.is_private:
        return []
    labels, entities, categories = (
        table.values.get(table.schema.name_of(role) or "", [None] * len(table))
        for role in ("lead", "entity", "category")
    )
    notes, kinds = village_data.once(row_notes, resource, ""), [_kind_of(label or "") for label in labels]
    rows = [row for row, kind in enumerate(kinds) if kind or row in notes]
    if not rows:
        return []
    moves, factor = check.transfer_rows(table), money_factor(unit_of(resource)) or 1
    others = categories_of(item, "expense"), categories_of(item, "income")
    return [
        _Entry(
            side,
            entities[row] or "",
            category_label(categories[row] or "", other, name),
            factor * amount,
            kinds[row],
            notes.get(row),
        )
        for side, other in zip(SIDES, others, strict=True)
        if (name := table.schema.name_of(side))
        for row in rows
        if not moves[row] and (amount := table.values[name][row])
    ]

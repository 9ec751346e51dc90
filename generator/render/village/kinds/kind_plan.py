"""What the year's plan sets for one kind of money, and how much of that the books have reached."""

from __future__ import annotations

from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple

from generator.core.language import _, join_list, translate_term, with_term
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.render.answers.remarks.caveats import entities_of, remarks_on
from generator.render.answers.time_spans import files_of
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import money_text
from generator.render.village.year.money_kinds import KindYear, MoneyKind, money_kinds, total_of
from generator.subjects.finance.rows import Row

_ITEM = "finance_plan"
# The plan's columns for the original amount, the current amount, and remarks.
_ORIGINAL = "年初计划"
_CURRENT = "现计划"
_REMARK = "说明"
_SIDES = {"收入": "income", "支出": "expense"}


class KindPlan(NamedTuple):
    """A plan in words. ``percent`` is the length of its bar, or 0 if the books cannot be compared with it.

    ``original`` is "" unless the amount was changed; ``remarks`` quote the changed rows.
    """

    sentence: str
    percent: int
    original: str
    current: str
    remarks: tuple[str, ...]
    url: str


def kind_plan(village_data: VillageData, kind: MoneyKind, year: KindYear) -> KindPlan | None:
    """Return the plan for ``kind`` in ``year``; None if no published row names its category."""
    rows = village_data.once(_plan_rows).get((year.bill.year, kind.side, kind.category), [])
    current = _total(rows, _CURRENT)
    # The plan for an account includes the sub-accounts that its rest leaves out.
    if not rows or current is None or kind.is_rest:
        return None
    original = _total(rows, _ORIGINAL)
    planners = dict.fromkeys(row.role("entity") for row in rows)
    total = total_of(kind, year.periods)
    sentence = _("The plan for the year is {plan}").format(plan=money_text(current))
    percent = 0
    if not year.entities[kind] <= planners.keys():
        # The sum includes the money of an entity that these rows do not plan for.
        names = join_list(map(translate_term, planners))
        sentence = with_term(sentence, names) if names else sentence
    elif current > 0 and _is_year_to_date(village_data, kind, year):
        percent = _percent(total, current)
        if percent:
            sentence = _progress(kind, total, current, percent)
    changed = (row for row in rows if _total([row], _ORIGINAL) != _total([row], _CURRENT))
    remarks = (row.table.values[_REMARK][row.index] for row in changed if _REMARK in row.table.values)
    return KindPlan(
        sentence=sentence,
        percent=percent,
        original="" if original is None or original == current else money_text(original),
        current=money_text(current),
        remarks=tuple(dict.fromkeys(filter(None, remarks))),
        url=village_data.resource_url(rows[0].resource),
    )


def _percent(total: Decimal, plan: Decimal) -> int:
    """Return the rounded share of the plan, which is 100 only once the plan is reached."""
    if total >= plan:
        return 100
    share = int((total * 100 / plan).to_integral_value(ROUND_HALF_UP))
    return min(max(share, 0), 99)


def _progress(kind: MoneyKind, total: Decimal, plan: Decimal, percent: int) -> str:
    if total > plan:
        return _("This exceeds the {plan} planned for the year by {amount}").format(
            plan=money_text(plan), amount=money_text(total - plan)
        )
    wording = (
        _("{share} of the {plan} planned for the year has been received")
        if kind.side == "income"
        else _("{share} of the {plan} planned for the year has been used")
    )
    return wording.format(plan=money_text(plan), share=f"{percent}%")


def _is_year_to_date(village_data: VillageData, kind: MoneyKind, year: KindYear) -> bool:
    """Return whether the year's sum is complete from January on. Its last period may still be running."""
    *earlier, last = year.periods
    months = year.months
    return (
        months.issuperset(range(1, last.period.end.month))
        and all(kind_period.is_exact(kind) for kind_period in earlier)
        and not last.unsorted(kind)
        and not remarks_on(village_data, last.files)
    )


def _total(rows: list[Row], column: str) -> Decimal | None:
    """Return the sum of a column in 元; None if a row does not state it."""
    total = ZERO
    for row in rows:
        cells = row.table.values.get(column)
        if cells is None or cells[row.index] is None:
            return None
        total += cells[row.index] * (money_factor(row.table.schema.field_named(column).unit) or 1)
    return total


def _plan_rows(village_data: VillageData) -> dict[tuple[int, str, str], list[Row]]:
    """Return the rows of the published plans by year, side and standard category."""
    kinds = money_kinds(village_data)
    books = kinds.years[0].periods[-1].files[0].item
    rows: dict[tuple[int, str, str], list[Row]] = {}
    for resource in village_data.items.get(_ITEM, ()):
        files = files_of(village_data, resource)
        if resource.period.kind != "year" or any(file.path not in village_data.tables for file in files):
            continue
        # Two files for the same entity may be two versions of its plan, which must not be added up.
        if sum(len(entities_of([file])) for file in files) > len(entities_of(files)):
            continue
        table = village_data.tables[resource.path]
        for index in range(len(table)):
            row = Row(resource, table, index)
            if side := _SIDES.get(row.role("kind")):
                category = kinds.category_of(books, side, row.role("lead"))
                rows.setdefault((resource.period.end.year, side, category), []).append(row)
    return rows

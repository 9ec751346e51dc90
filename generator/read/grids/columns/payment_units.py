"""Decides the unit of a table's quantities from their heading and the rate's. In doubt they have none.

``draft`` is the column mapping in progress. A schema calls the rate ``standard``, and the quantity's unit
``measure``.
"""

from __future__ import annotations

from collections.abc import Collection

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.counted_units import TIME_UNITS, counted_units, rate_units
from generator.read.formats.cells.normalise_label import listed_word
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel

# 月 (month) means "monthly" unless it names or counts months, as in 5月, 本月, 起始年月 and 月数.
_BY_MONTH = lazy_regex("(?<![0-9一二两三四五六七八九十本当该上下前次个年])月(?![份数初末底度])|(?i:monthly)")
_SUM = lazy_regex(r"金额?(?:\(元\))?$")


def units_of_count(label: HeadingLabel) -> set[str]:
    """Return the units that the heading of a quantity allows."""
    return counted_units(label.text) or counted_units(label.upper)


def units_of_payment_rate(label: HeadingLabel) -> set[str]:
    """Return the units that the rate of a list of payments is per. 月标准 and 户月保障金 are per month."""
    units = rate_units(label.text)
    if _BY_MONTH.search(label.lower) or _BY_MONTH.search(label.upper):
        units.add("月")
    return units


def is_monthly_sum(label: HeadingLabel) -> bool:
    """Return whether a heading names a whole household's money for one month, such as 月保障金."""
    return units_of_payment_rate(label) - {"户"} == {"月"} and _SUM.search(label.text) is not None


def unit_of_quantity(draft: BlockDraft) -> str:
    """Return the one unit that a column or the quantity's heading gives all quantities, or ""."""
    quantity = draft.in_role("quantity")
    measure = draft.in_role("measure")
    if quantity is None:
        return ""
    if measure is not None:
        field = draft.vocabulary.schema.field_named(str(draft.vocabulary.schema.name_of("measure")))
        return _sole({listed_word(text, field) or text for text in draft.cells.texts(measure).values()})
    units = units_of_count(quantity)
    return _sole(units) if units else quantity.unit


def is_other_unit(unit: str, per: Collection[str]) -> bool:
    """Return whether a rate that is ``per`` some units is for other things than those counted in ``unit``."""
    things = set(per) - TIME_UNITS
    return bool(unit and things) and unit not in TIME_UNITS and unit not in things


def state_unit(draft: BlockDraft) -> None:
    """Give the rows the unit of their quantity, unless a column has it."""
    schema = draft.vocabulary.schema
    quantity = draft.in_role("quantity")
    name = schema.name_of("measure")
    if quantity is None or name is None:
        return
    field = schema.field_named(name)
    allowed = field.constraints.get("enum", ())
    is_inferred = schema.name_of("quantity") in draft.plan.inferred
    if draft.answers.is_record and not is_inferred and quantity.unit in allowed:
        # A list's commitment covers this unit, so nothing may overrule the brackets.
        draft.plan.stated[name] = quantity.unit
        return
    if draft.in_role("measure") or (draft.answers.is_record and not draft.is_of_payments):
        return
    if _state_units_of_rows(draft, quantity, field):
        draft.plan.inferred.add(name)
    elif (unit := _unit_of_all_rows(draft, quantity)) in allowed:
        draft.plan.stated[name] = unit
        draft.plan.inferred.add(name)


def _unit_of_all_rows(draft: BlockDraft, quantity: HeadingLabel) -> str:
    """Return the unit that the headings of the quantity and the rate leave, or "" for none or several."""
    rate = draft.in_role("standard")
    per = units_of_payment_rate(rate) if rate and draft.is_of_payments else set()
    if unit := unit_of_quantity(draft):
        return "" if is_other_unit(unit, per) else unit
    allowed = units_of_count(quantity)
    return _sole(per & allowed if allowed else per)


def _state_units_of_rows(draft: BlockDraft, quantity: HeadingLabel, field: Field) -> bool:
    """Read a column such as 计算方式, whose cells choose among the units of the quantity's heading."""
    allowed = units_of_count(quantity).intersection(field.constraints.get("enum", ()))
    if len(allowed) < 2:
        return False
    for label in draft.unplaced:
        texts = draft.cells.texts(label)
        units = {row: _sole(_chosen_units(text) & allowed) for row, text in texts.items()}
        if 2 * sum(map(bool, units.values())) <= len(draft.cells.entries):
            continue
        for row, unit in units.items():
            draft.plan.label_values.setdefault((row, draft.first), {})[field.name] = unit
        draft.leave(label, _("the unit of each row's quantity"))
        return True
    return False


def _chosen_units(text: str) -> set[str]:
    return counted_units(text.removeprefix("按"))


def _sole(units: Collection[str]) -> str:
    return next(iter(units)) if len(units) == 1 else ""

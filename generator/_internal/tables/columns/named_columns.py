"""Settles the columns of a committed file: each is what its heading says, or a finding."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping

from generator._internal.formats.cells.amounts import is_money
from generator._internal.formats.cells.units import MEASURES, money_factor, unit_of_heading
from generator._internal.messages import _
from generator._internal.model.finding import Place
from generator._internal.model.item import Field
from generator._internal.tables.cell_findings import CellFinding
from generator._internal.tables.columns.column_contents import take_turns
from generator._internal.tables.columns.column_plan import BlockDraft, ColumnPlan
from generator._internal.tables.columns.extra_columns import Extra, extra_findings
from generator._internal.tables.heading.header_rows import HeadingLabel

_DIRECTIONS = frozenset(("借", "贷", "平"))


class NamedColumns:
    """The adviser of a table that nobody looks at after it is read, so that no guess may stand."""

    def sides(self, draft: BlockDraft) -> int | None:
        """Know no further layout."""
        return None

    def choose(self, draft: BlockDraft) -> Collection[int]:
        """Report a field that two columns claim, and a unit that is not its field's."""
        for name, count in Counter(column.field.name for column in draft.columns).items():
            if count > 1:
                _choose_among(draft, draft.vocabulary.schema.field_named(name))
        by_index = {label.column: label for label in draft.labels}
        for column in draft.columns:
            if unit := _other_unit(by_index[column.index], column.field):
                name = column.field.name
                draft.report("header-unit", draft.table.heading.row, under=name, column=name, unit=unit)
        return by_index.keys()

    def finish(self, draft: BlockDraft, villages: int | None) -> int | None:
        """Report the columns that have content and no field."""
        labels = [one for one in draft.labels if one in draft.unplaced or one.column == villages]
        extras = [_extra(draft, label) for label in labels if not _gives_direction(draft, label)]
        present = {column.field.name for column in draft.columns} | draft.supplied
        found = extra_findings(extras, draft.vocabulary.schema, present, of_persons=draft.reporter.hides_all)
        draft.plan.findings += map(CellFinding, found)
        return None

    def constants(self, plan: ColumnPlan) -> Mapping[str, str]:
        """Give no field a value that the file does not state."""
        return {}


def _gives_direction(draft: BlockDraft, label: HeadingLabel) -> bool:
    return set(draft.cells.texts(label).values()) <= _DIRECTIONS and draft.in_role("balance") is not None


def _extra(draft: BlockDraft, label: HeadingLabel) -> Extra:
    # In a list of persons a heading may be a name.
    name = None if draft.reporter.hides_all else draft.heading(label)
    shown = name or _("第 {position} 列").format(position=label.column + 1)
    place = Place(draft.reporter.file, draft.table.heading.row + 1, name)
    return Extra(label.text, shown, place, list(draft.cells.texts(label).values()))


def _choose_among(draft: BlockDraft, field: Field) -> None:
    labels = draft.labels_of(field.name)
    mapped = [column for column in draft.columns if column.field is field]
    own = [label for label in labels if label.text == field.name]
    if not own and field.role == "lead" and take_turns(draft.grid, draft.cells.entries, mapped):
        return
    if len(own) != 1:
        draft.report("header-duplicate", draft.table.heading.row, under=field.name, column=field.name)
    # Beside a column under its own name, an alias means something else.
    for label in (label for label in labels if label != (own or labels)[0]):
        draft.release(label)
        draft.unplaced += [label] if len(own) == 1 else []


def _other_unit(label: HeadingLabel, field: Field) -> str:
    """Return the unit of a heading that cannot be converted into its field's, else ""."""
    if not field.is_numeric or label.text == field.name:
        return ""
    stated = unit_of_heading(label.lower) or unit_of_heading(label.upper)
    unit, _slash, per = stated.partition("/")
    factor = money_factor(unit)
    if factor is None and unit not in (*MEASURES, "%"):
        return ""
    # A rent in 元/月 is no 年租金.
    is_other_rate = per and per not in field.name and field.role != "standard"
    is_converted = factor is not None and is_money(field) and not is_other_rate
    return "" if is_converted or stated == field.unit or (not field.unit and factor in (None, 1)) else stated

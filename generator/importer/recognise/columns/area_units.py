"""Reads areas in the unit that a heading, a title, a note or the row itself states.

``draft`` is the table's column mapping in progress. Areas default to 亩 (mu, 1/15 hectare).
"""

from __future__ import annotations

from decimal import Decimal

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.amounts import written
from generator.read.formats.cells.grid import BLANK, text_cell
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import measure_in, unit_of_heading
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel

_MU_PER_UNIT = {
    "亩": Decimal(1),
    "万亩": Decimal(10_000),
    "公顷": Decimal(15),
    "平方米": Decimal("0.0015"),
    "平方公里": Decimal(1500),
}
_UNIT = "平方公里|平方米|平米|平方|[hk]?m2|公顷|万?亩"
_UNITS = lazy_regex(rf"(?<![0-9/每])(?<!平方)(?:{_UNIT})")
# A statement of the unit, such as 单位:公顷 or (亩). In 填报单位, 单位 means the reporting office.
_UNIT_DECLARATION = lazy_regex(
    rf"(?<![制报填工算])单位[^。;]{{0,24}}|\((?:{_UNIT})\)|[以按](?:{_UNIT})[计为填]|面积[均都]?[为是:](?:{_UNIT})"
)
_UNIT_CELL = lazy_regex(rf"\(?(?:面积)?(?:单位)?[:为是按以]?({_UNIT})计?\)?")
# 3亩5分2厘 is 3.52 mu.
_MU_AND_FEN = lazy_regex("([0-9]+)亩([0-9])分(?:([0-9])厘)?")
# A row with more cells than this is an entry.
_NOTE_CELLS = 2


def read_areas(draft: BlockDraft) -> set[int]:
    """Convert areas to their field's unit, or report failure; return the columns that had another unit."""
    labels = {label.column: label for label in draft.labels}
    areas = []
    for mapped in draft.columns:
        field = mapped.field
        is_area_quantity = field.role == "quantity" and "面积" in mapped.heading
        if field.unit in _MU_PER_UNIT or (is_area_quantity and not draft.in_role("measure")):
            areas.append((labels[mapped.index], field))
    if not areas:
        return set()
    stated = _stated_units(draft)
    row_units = _units_of_rows(draft)
    handled = set()
    for label, column in areas:
        heading_unit = unit_of_heading(label.lower) or unit_of_heading(label.upper)
        if heading_unit and heading_unit not in _MU_PER_UNIT:
            continue
        default_units = stated or [column.unit or "亩"]
        if heading_unit:
            default_units = [heading_unit]
        if _read_column(draft, label, column, default_units, row_units):
            handled.add(label.column)
    return handled


def _canonical_unit(unit: str) -> str:
    return unit if unit in _MU_PER_UNIT else measure_in(f"1{unit}")


def _stated_units(draft: BlockDraft) -> list[str]:
    rows = ([cell.text for cell in draft.grid.rows[row] if not cell.is_blank] for row in draft.table.rows)
    texts = ["".join(draft.table.titles), *draft.plan.around]
    texts += ["".join(row) for row in rows if len(row) <= _NOTE_CELLS]
    declarations = (match[0] for text in texts for match in _UNIT_DECLARATION.finditer(normalise_label(text)))
    return list(
        dict.fromkeys(
            _canonical_unit(unit) for declaration in declarations for unit in _UNITS.findall(declaration)
        )
    )


def _units_of_rows(draft: BlockDraft) -> dict[int, tuple[int, str]]:
    """Return the column and the unit of each row that has a cell with nothing but a unit."""
    by_row: dict[int, tuple[int, str]] = {}
    for label in draft.labels:
        texts = draft.cells.texts(label)
        units = {row: match[1] for row, text in texts.items() if (match := _UNIT_CELL.fullmatch(text))}
        by_row |= {row: (label.column, _canonical_unit(unit)) for row, unit in units.items()}
        if units and len(units) == len(texts) and label in draft.unplaced:
            draft.leave(label, _("The unit of each row's area"))
    return by_row


def _read_column(
    draft: BlockDraft,
    label: HeadingLabel,
    column: Field,
    default_units: list[str],
    row_units: dict[int, tuple[int, str]],
) -> bool:
    """Return whether any area of a column is in another unit; ``default_units`` hold for all rows."""
    expected = column.unit or "亩"
    other_units = set()
    for row in draft.table.rows:
        cell = draft.grid.rows[row][label.column]
        if expected == "亩" and (mu_and_fen := _MU_AND_FEN.fullmatch(normalise_label(cell.text))):
            draft.plan.cells[row, label.column] = text_cell(
                f"{mu_and_fen[1]}.{mu_and_fen[2]}{mu_and_fen[3] or ''}亩"
            )
            continue
        figure = figure_in(cell)
        units = [row_units[row][1]] if row in row_units else default_units
        if figure is None or units == [expected] or measure_in(cell.text):
            continue
        unit = next(unit for unit in units if unit != expected)
        # A quantity keeps its unit, since the rate beside it is by that unit.
        text = f"{figure:f}{unit}" if not column.unit else None
        text = text or written(figure * _MU_PER_UNIT[unit] / _MU_PER_UNIT[expected], column)
        if text is None or len(units) > 1:
            message_args = {"unit": join_list(units), "column": column.name, "expected": expected}
            draft.say("sheet-unit", label, column.name, **message_args)
            return True
        other_units.add(unit)
        draft.plan.cells[row, label.column] = text_cell(text)
        if row in row_units and column.unit:
            draft.plan.cells[row, row_units[row][0]] = BLANK
    if other_units and column.unit:
        draft.say(
            "sheet-unit-applied",
            label,
            column.name,
            unit=join_list(sorted(other_units)),
            expected=expected,
        )
    return bool(other_units)

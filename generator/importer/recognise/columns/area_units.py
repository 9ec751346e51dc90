"""Reads areas in the unit that a heading, a title, a note or the row itself states.

``draft`` is the table's column mapping in progress. Areas default to 亩 (mu, 1/15 hectare).
"""

from __future__ import annotations

from generator.core.language import _, join_list
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.read.formats.cells.grid import text_cell
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.units import MEASURES, measure_in
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel

_AREA_UNITS = ("亩", "万亩", "公顷", "平方米", "平方公里")
_UNIT = "平方公里|平方米|平米|平方|[hk]?m2|公顷|万?亩"
_UNITS = lazy_regex(rf"(?<![0-9/每])(?<!平方)(?:{_UNIT})")
# A statement of the unit, such as 单位:公顷 or (亩). In 填报单位, 单位 means the reporting office.
_UNIT_DECLARATION = lazy_regex(
    rf"(?<![制报填工算])单位[^。;]{{0,24}}|\((?:{_UNIT})\)|[以按](?:{_UNIT})[计为填]|面积[均都]?[为是:](?:{_UNIT})"
)
_UNIT_CELL = lazy_regex(rf"\(?(?:面积)?(?:单位)?[:为是按以]?({_UNIT})计?\)?")
# A row with more cells than this is an entry.
_NOTE_CELLS = 2


def read_areas(draft: BlockDraft) -> set[int]:
    """Report the areas that are not in their field's unit; return the columns that have another unit."""
    labels = {label.column: label for label in draft.labels}
    areas = []
    for mapped in draft.columns:
        field = mapped.field
        is_area_quantity = field.role == "quantity" and "面积" in mapped.heading
        if field.unit in _AREA_UNITS or (is_area_quantity and not draft.in_role("measure")):
            areas.append((labels[mapped.index], field))
    if not areas:
        return set()
    stated = _stated_units(draft)
    row_units = _units_of_rows(draft)
    handled = set()
    for label, column in areas:
        _ask_about_smaller_unit(draft, label, column)
        heading_unit = label.unit
        # The glossary has translated the English units that it knows.
        is_unknown_unit = bool(column.unit) and heading_unit.isascii() and heading_unit.isalpha()
        if heading_unit and heading_unit not in _AREA_UNITS and not is_unknown_unit:
            continue
        default_units = stated or [column.unit or "亩"]
        if heading_unit:
            default_units = [heading_unit]
        if _read_column(draft, label, column, default_units, row_units):
            handled.add(label.column)
    return handled


def _ask_about_smaller_unit(draft: BlockDraft, label: HeadingLabel, column: Field) -> None:
    """Ask about an area that is split into two columns with a unit each, such as 亩 and 分 (0.1 亩)."""
    beside = next((other for other in draft.unplaced if other.column == label.column + 1), None)
    if beside and label.lower in _AREA_UNITS and beside.lower in MEASURES:
        draft.ask("sheet-unit", beside, unit=beside.lower, column=column.name, expected=label.lower)


def _canonical_unit(unit: str) -> str:
    return unit if unit in _AREA_UNITS else measure_in(f"1{unit}")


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


def _units_of_rows(draft: BlockDraft) -> dict[int, str]:
    """Return the unit of each row that has a cell with nothing but a unit."""
    by_row: dict[int, str] = {}
    for label in draft.labels:
        texts = draft.cells.texts(label)
        units = {row: match[1] for row, text in texts.items() if (match := _UNIT_CELL.fullmatch(text))}
        by_row |= {row: _canonical_unit(unit) for row, unit in units.items()}
        if units and len(units) == len(texts) and label in draft.unplaced:
            draft.leave(label, _("The unit of each row's area"))
    return by_row


def _read_column(
    draft: BlockDraft,
    label: HeadingLabel,
    column: Field,
    default_units: list[str],
    row_units: dict[int, str],
) -> bool:
    """Return whether any area of a column is in another unit; ``default_units`` hold for all rows."""
    expected = column.unit or "亩"
    has_other_unit = False
    for row in draft.table.rows:
        cell = draft.grid.rows[row][label.column]
        figure = figure_in(cell)
        units = [row_units[row]] if row in row_units else default_units
        if figure is None or units == [expected] or measure_in(cell.text):
            continue
        if column.unit or len(units) > 1:
            draft.say(
                "sheet-unit", label, column.name, unit=join_list(units), column=column.name, expected=expected
            )
            return True
        # A quantity keeps its unit, since the rate beside it is by that unit.
        draft.plan.cells[row, label.column] = text_cell(f"{figure:f}{units[0]}")
        has_other_unit = True
    return has_other_unit

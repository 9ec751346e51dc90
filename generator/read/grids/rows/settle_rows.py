"""Converts classified data rows into records, and checks, queries or skips the other rows.

An entry is a data row, a line a row's amounts, a block one of several side-by-side tables. ``structure``
gives the roles of the lines that are not entries, ``loose`` the numbers in titles and notes, ``facts`` what
else is known of the table. ``context.reading`` collects the result.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from generator.core.language import N_, _, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.date_parser import is_written_as_day
from generator.read.formats.cells.grid import Cell, Kind, parse_cell_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role, proposed_role, total_name
from generator.read.grids.heading.footers import read_footer
from generator.read.grids.heading.header_rows import TableBlock
from generator.read.grids.heading.row_kinds import (
    RowKind,
    is_empty,
    is_sentence,
    is_signature,
    says_nothing,
)
from generator.read.grids.heading.split_tables import row_texts, whole_row_text
from generator.read.grids.row_data.figure_line import FigureLine, TableFacts
from generator.read.grids.row_data.row_records import (
    Divider,
    ReadContext,
    Subtotal,
    opening_record,
)
from generator.read.grids.rows.group_names import GroupNames
from generator.read.grids.rows.loose_figures import LooseFigures
from generator.read.grids.rows.make_lines import SheetRow
from generator.read.grids.rows.open_meanings import is_usual_note, says_unpaid
from generator.read.grids.rows.report_summaries import Summaries
from generator.read.grids.sums.find_structure import Structure
from generator.read.grids.sums.run_sums import Run

_SKIP_REASONS = {
    RowKind.NUMBERED: N_("blank row with only a number"),
    RowKind.END: N_("marks the end of the entries"),
    RowKind.CAPTION: N_("Heading of a section"),
    RowKind.GROUP: N_("Heading of a group; the rows below belong to it"),
    RowKind.PAGE: N_("page number"),
}
_DIVIDING = (Role.TOTAL, Role.OPENING, Role.CLOSING, Role.BALANCE)
_PAGES = lazy_regex("第([0-9]+)页.?共([0-9]+)页")


def settle_rows(
    context: ReadContext,
    blocks: Sequence[TableBlock],
    rows: Sequence[SheetRow],
    loose: LooseFigures,
    structure: Structure,
    facts: TableFacts,
) -> None:
    """Fill ``context.reading`` with a table's records, stated totals, findings and skipped rows."""
    reading = context.reading
    # A row whose date is mistyped looks like an undated total. The clerk must fix the date first.
    misdated = {row.line for row in rows if row.problems and _has_impossible_date(context, row)}
    doubts = {
        line: role
        for line, role in structure.doubts.items()
        if line not in misdated or line in structure.roles
    }
    structure = structure._replace(doubts=doubts)
    summaries = Summaries(context, structure, facts)
    reading.findings += [context.reporter.finding("sheet-table-above", row) for row in loose.table_above]
    for number, block in enumerate(blocks):
        block_rows = [row for row in rows if row.block == number]
        _settle_block(context, block, block_rows, loose=loose, structure=structure, facts=facts)
    summaries.note_loose_figures(loose)
    summaries.ask_about_doubts()
    _note_last_page(context, rows)


def _has_impossible_date(context: ReadContext, row: SheetRow) -> bool:
    for problem in row.problems:
        if problem.finding.code in ("sheet-date", "sheet-date-year") and (
            cell := parse_cell_name(problem.cell)
        ):
            return is_written_as_day(context.grid.rows[cell[0]][cell[1]].text)
    return False


def _settle_block(
    context: ReadContext,
    block: TableBlock,
    block_rows: Sequence[SheetRow],
    *,
    loose: LooseFigures,
    structure: Structure,
    facts: TableFacts,
) -> None:
    """Turn each row of one of the side-by-side tables into a record, a finding or a skipped row."""
    summaries = Summaries(context, structure, facts)
    groups = GroupNames(context.schema, context.reporter, block.groups)
    entries = [row for row in block_rows if row.line is not None and row.line not in structure.roles]
    first, last = (entries[0].row, entries[-1].row) if entries else (0, -1)
    # If a villagers' group's subtotal precedes the first data row, assume that each group starts with its
    # subtotal.
    totals_precede_groups = any(
        row.line and row.row < first and groups.is_name(row.line.label) for row in block_rows
    )
    has_opening = context.is_record and bool(entries) and Role.OPENING in structure.roles.values()
    has_closing = _has_checked_closing(structure)
    has_balances = any(row.line and row.line.balance is not None for row in entries[-1:])
    # In a committed file, an empty cell in the column of groups means that the row has no group.
    has_group_column = block.column_of(context.schema.name_of("group") or "") is not None
    fills_groups = not (context.is_record and has_group_column) or groups.is_required
    may_be_unpaid = _may_have_unpaid_rows(context)
    for sheet_row in block_rows:
        groups.reach(sheet_row.row)
        line = sheet_row.line
        if line is None:
            cells = context.grid.rows[sheet_row.row]
            # A ledger that has balances but no entries may say so in a row between the balances.
            if facts.sides and not entries and says_nothing(cells):
                sheet_row.kind = RowKind.NOTHING
            elif facts.sides and not entries and says_nothing(cells[block.first : block.last + 1]):
                # Only this one of two side-by-side lists is empty, not the whole period.
                context.skip(sheet_row.row, _("Say “nothing this period”"), block=block)
                continue
            is_below = sheet_row.row > last
            # A running balance may be a formula, which would not reveal an entry whose amount was forgotten.
            has_final_balance = has_closing or (has_balances and is_below)
            is_proved = has_opening and has_final_balance
            _skip_text_row(context, sheet_row, block, loose, is_below=is_below, is_proved=is_proved)
            continue
        role = structure.roles.get(line, Role.ENTRY)
        # The total of a page (页) only marks a page break, and does not divide the ledger.
        if facts.sides and role in _DIVIDING and "页" not in line.label:
            _note_divider(context, line, structure)
        if role is Role.TOTAL and (run := structure.totals.fitting.get(line)) and run.size:
            _note_subtotal(context, line, block, run)
        if role is Role.ENTRY and may_be_unpaid and _is_unpaid(context, line):
            context.skip(
                line.row,
                _("the amount is 0, so the row does not count as a household"),
                block=block,
                is_understood=False,
            )
            context.report("sheet-unpaid-row", line.row, line.column)
        elif role in (Role.ENTRY, Role.OPENING):
            _add_record(context, sheet_row, block, groups if fills_groups else None, structure)
        else:
            summaries.pass_row(sheet_row, block, is_last=sheet_row.row > last)
        if role is Role.TOTAL and totals_precede_groups:
            groups.open(line.label)
    context.reading.findings.extend(groups.findings())
    _report_rounded(context, block, [row.row for row in entries])


def _has_checked_closing(structure: Structure) -> bool:
    """Return whether a ledger has a closing row that its entries add up to."""
    closings = (line for line, role in structure.roles.items() if role is Role.CLOSING)
    return not structure.holding.isdisjoint(closings)


def _note_divider(context: ReadContext, line: FigureLine, structure: Structure) -> None:
    """Record a ledger's total or balance row and, for a correct monthly total, the rows that it adds up."""
    run = structure.totals.fitting.get(line)
    counted = []
    if run and "月" in line.label:
        counted = [entry.row for entry in run.terms()]
    context.reading.dividers.append(Divider(line.row, line.block, line.label, counted))


def _note_subtotal(context: ReadContext, line: FigureLine, block: TableBlock, run: Run) -> None:
    """Save a subtotal whose label names what its rows have in common, as in "Group 2 subtotal"."""
    cells = context.grid.rows[line.row][block.first : block.last + 1]
    names = (total_name(normalise_label(cell.text)) for cell in cells if cell.kind is Kind.TEXT)
    if name := next(filter(None, names), ""):
        rows = [entry.row for entry in run.lines]
        context.reading.subtotals.append(Subtotal(line.row, line.block, line.column, name, rows))


def _may_have_unpaid_rows(context: ReadContext) -> bool:
    """Return whether the table is a list of persons that is neither committed nor exported by cunwu."""
    return not context.options.keeps_plain and bool(context.schema.name_of("person"))


def _is_unpaid(context: ReadContext, line: FigureLine) -> bool:
    """Return whether to skip a person's row because its amount is 0, unless the clerk confirmed the row."""
    return line.worded is not Role.ENTRY and line.amounts.get(context.schema.name_of("amount") or "") == 0


def _add_record(
    context: ReadContext,
    sheet_row: SheetRow,
    block: TableBlock,
    groups: GroupNames | None,
    structure: Structure,
) -> None:
    """Add a row's record to the reading. ``groups`` fills in its group, where the row may leave that out."""
    line = sheet_row.line
    record = sheet_row.record
    reading = context.reading
    assert line is not None
    assert record is not None
    if _is_shifted(context, block, sheet_row.row):
        row = sheet_row.row
        context.report("row-cells", row, cells=context.grid.widths[row], columns=context.heading_width)
        return
    problems = sheet_row.problems
    if line in structure.roles:
        record, problems = opening_record(context, record, line.label, line.sole_figure, problems)
    if line not in structure.doubts:
        reading.findings.extend(problems)
    if groups is not None:
        groups.fill(record.cells)
    record.has_balance = line.balance is not None or (record.is_opening and line.sole_figure is not None)
    record.is_summed = line in structure.totals.summed
    record.is_confirmed = line.worded is Role.ENTRY or line.is_recalled
    reading.records.append(record)


def _skip_text_row(
    context: ReadContext,
    sheet_row: SheetRow,
    block: TableBlock,
    loose: LooseFigures,
    *,
    is_below: bool,
    is_proved: bool,
) -> None:
    """Skip or report a row without figures in its columns.

    ``is_below`` means that no record follows, and ``is_proved`` that the balances account for all the money.
    """
    grid = context.grid
    reading = context.reading
    row = sheet_row.row
    kind = sheet_row.kind
    cells = grid.rows[row]
    is_closing_sentence = is_below and is_sentence(cells)
    is_remark = is_closing_sentence or (is_proved and _is_only_words(context, row))
    if kind is RowKind.FOOTER:
        reading.footer = reading.footer.over(read_footer(row_texts(grid, row), context.options.year))
        context.skip(
            row,
            _(
                "table footer: prepared by, reviewed by, display period and the like, "
                "for the disclosure register"
            ),
            block=block,
        )
    elif kind is RowKind.BLANK:
        # Record a blank row only once, and only if it is blank in all of the side-by-side tables.
        if not sheet_row.block and is_empty(cells):
            context.skip(row, _("blank row"))
    elif row in block.captions:
        context.skip(row, _("Label of a section; the rows below are filled in from it"), block=block)
    elif kind in _SKIP_REASONS:
        context.skip(row, translate_message(_SKIP_REASONS[kind]), block=block)
    elif kind is RowKind.NOTHING:
        reading.says_nothing = True
        context.skip(row, _("Say “nothing this period”"), block=block)
    elif kind is RowKind.EXAMPLE:
        context.skip(row, _("example row"), block=block, is_understood=False)
    elif row in loose.rows:
        context.skip(row, _("a stated balance or total, used as a check"), block=block)
    elif loose.answers.of_row(row, block) is Role.OTHER:
        context.skip(row, _("left out at your request"), block=block, is_understood=False)
    elif row in context.unit_rows:
        context.skip(row, _("states the unit of the amounts"), block=block)
    elif kind is RowKind.LONE and _is_bare_total(cells[block.first : block.last + 1]):
        context.skip(row, _("{word}: no figures").format(word=_("Total")), block=block)
    elif kind is RowKind.LONE and is_below and is_signature(cells):
        context.skip(row, _("signature"), block=block)
    elif kind is RowKind.NOTE or (kind is RowKind.LONE and is_remark):
        is_boilerplate = is_usual_note(whole_row_text(grid, row))
        reading.findings.append(
            context.reporter.finding("sheet-note", row)._replace(is_routine=is_boilerplate)
        )
        context.skip(row, _("explanatory text"), block=block, is_understood=False)
    else:
        context.report("sheet-row-unplaced", row)


def _is_only_words(context: ReadContext, row: int) -> bool:
    """Return whether a row has no digit, and does not say that other rows are unpaid."""
    text = whole_row_text(context.grid, row)
    return not any(map(str.isdigit, text)) and not says_unpaid(context.schema, text)


def _is_bare_total(cells: Sequence[Cell]) -> bool:
    label = normalise_label("".join(cell.text for cell in cells))
    return proposed_role(label) is Role.TOTAL and not any(map(str.isdigit, label))


def _note_last_page(context: ReadContext, rows: Sequence[SheetRow]) -> None:
    """Record that pages are missing if the table ends with "carried to next page" or "page 1 of 2"."""
    figures = [row for row in rows if row.line is not None]
    last = figures[-1].line if figures else None
    if last is None:
        return
    if last.worded is Role.CARRIED and re.search("[次下]页", last.label):
        context.reading.ends_early = last.row
        return
    for sheet_row in reversed(rows):
        if sheet_row.kind is not RowKind.PAGE:
            continue
        if match := _PAGES.search(whole_row_text(context.grid, sheet_row.row)):
            page, page_count = map(int, match.groups())
            if page < page_count and last.row < sheet_row.row:
                context.reading.ends_early = sheet_row.row
            return


def _report_rounded(context: ReadContext, block: TableBlock, rows: Sequence[int]) -> None:
    """Report columns whose cells are displayed rounded: the imported value is not the one the clerk saw."""
    for column in (column for column in block.columns if column.field.is_numeric):
        rounded = [row for row in rows if context.grid.rows[row][column.index].is_rounded]
        if rounded:
            name = column.field.name
            context.report(
                "sheet-rounded", rounded[0], column.index, under=name, column=name, count=len(rounded)
            )


def _is_shifted(context: ReadContext, block: TableBlock, row: int) -> bool:
    """Return whether a CSV row has too few or too many cells, which may have moved a figure.

    Extra cells count only in a committed file. Such a file may omit optional text cells at the end of a row.
    """
    width = context.heading_width
    length = context.grid.widths[row] if width else 0
    if length >= width:
        return context.is_record and length > width
    # A row of a committed file may omit optional text cells at its end, such as the remarks.
    cells = context.grid.rows[row]
    absent = [column.field for column in block.columns if length <= column.index < width]
    is_remarks = all(field.type == "string" and not field.is_required for field in absent)
    return bool(absent) and not (context.is_record and is_remarks and not cells[length - 1].is_blank)

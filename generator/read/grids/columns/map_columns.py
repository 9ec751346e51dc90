"""Maps the columns of a sheet's table to the fields of a schema, and reports those left out.

``draft`` is the mapping in progress of one block, that is one of several side-by-side tables. Its ``take``
maps a column, ``leave`` ignores it, ``say`` reports a finding and ``ask`` asks the clerk.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from itertools import pairwise
from typing import Protocol

from generator.core.language import N_, _, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.column_mapping import ColumnMapping
from generator.read.formats.cells.grid import Grid, text_cell
from generator.read.formats.cells.header_names import SINGLE_AMOUNT, Vocabulary, is_serial
from generator.read.formats.cells.normalise_label import normalise_label, readable_label, without_brackets
from generator.read.formats.cells.row_words import proposed_role
from generator.read.formats.cells.scheme_titles import scheme_in_title
from generator.read.grids.answers import Answers
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.columns.column_contents import (
    has_content,
    holds_figures_alone,
    is_foot_row,
)
from generator.read.grids.columns.column_plan import BlockDraft, ColumnPlan
from generator.read.grids.columns.debt_columns import join_debt_columns
from generator.read.grids.columns.labelled_cells import labelled_cells
from generator.read.grids.columns.own_references import take_references
from generator.read.grids.columns.payment_rates import separate_counts, settle_rate
from generator.read.grids.columns.payment_units import state_unit
from generator.read.grids.columns.section_labels import read_sections
from generator.read.grids.columns.sheet_currency import take_currencies
from generator.read.grids.columns.side_by_side import blocks_of
from generator.read.grids.columns.single_amount import place_amount
from generator.read.grids.columns.suggested_balance import release_unproved_balance
from generator.read.grids.columns.vouchers.reduce_register import reduce_register
from generator.read.grids.heading.header_rows import (
    HeadingLabel,
    MappedColumn,
    SplitDate,
    TableBlock,
    is_serial_heading,
    is_village,
)
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.row_data.contract_terms import FIRST, LAST, WORDS
from generator.read.grids.schema_roles import ROUND_COLUMN

_YEAR = lazy_regex(r"([12]\d{3})年?")
_ACCOUNT = lazy_regex("(?:会计|收支|总账|一级)?科目(?:名称)?")
# Cash, bank or a bare account code, none of which is a category.
_OWN_BOOK = lazy_regex("现金|银行|^[0-9.]+$")
# The headings of the two columns into which a voucher number may be split.
_VOUCHER_KIND = lazy_regex("(?:记账)?(?:凭证|凭单)?(?:字|种类|类别|类型|字别)")
_VOUCHER_NUMBER = lazy_regex("(?:记账)?(?:凭证|凭单)?(?:号[数码]?|编号)")
_TOWNSHIP_HEADING = lazy_regex(
    r"(?:所[在属])?(?:[县区市乡镇()/、]|街道办?|街)+(?:名称?|别)?|(?i:township|town|county)"
)
_TOWNSHIP = lazy_regex(".{1,8}(?:[县镇乡]|街道(?:办事处)?|苏木)")
# A cell that gives a voucher's type, such as 记 (general), 收 (receipt) or 付 (payment).
_KIND_OF_VOUCHER = lazy_regex("[记收付转现银]{1,2}字?|(?:记账|收款|付款|转账)(?:凭证)?")


class Adviser(Protocol):
    """Hooks that decide about the columns that cannot be mapped by their headings alone."""

    def choose(self, draft: BlockDraft) -> Collection[int]:
        """Choose among columns that map to one field. Return the columns that need no unit check."""

    def finish(self, draft: BlockDraft, villages: int | None) -> int | None:
        """Map, ignore or report each remaining column. Return the column of village names, if any."""

    def constants(self, plan: ColumnPlan) -> Mapping[str, str]:
        """Return fixed values for the fields that have no column in the finished ``plan``."""


def plan_columns(
    grid: Grid,
    table: SheetTable,
    vocabulary: Vocabulary,
    span: tuple[date, date] | None,
    answers: Answers,
    reporter: FindingFactory,
    adviser: Adviser,
) -> ColumnPlan:
    """Return the mapping from the columns of ``table`` to the fields of the vocabulary's schema."""
    plan = ColumnPlan(serial=vocabulary.serial_field, around=tuple(answers.names[:2]))
    for first, last, labels in blocks_of(table.heading, vocabulary, grid.width):
        draft = BlockDraft(
            grid=grid,
            table=table,
            vocabulary=vocabulary,
            reporter=reporter,
            plan=plan,
            answers=answers,
            span=span,
            first=first,
            last=last,
            labels=labels,
        )
        plan.blocks.append(_plan_block(draft, adviser))
    _add_columns(grid, vocabulary, answers.confirmed, plan)
    return plan


def _plan_block(draft: BlockDraft, adviser: Adviser) -> TableBlock:
    """Map columns by their headings first, then correct the mapping by their cells."""
    vocabulary, labels = draft.vocabulary, draft.labels
    split_date = _month_and_day(labels, vocabulary)
    villages = None
    for label in labels:
        if split_date is not None and label.column in (split_date.month, split_date.day):
            draft.supplied.add(split_date.field.name)
        elif _map_by_heading(draft, label):
            continue
        elif is_village(label):
            villages = label.column
        else:
            draft.unplaced.append(label)
    # A field that has a column of its own does not also take a part of a shared one, such as a contract's
    # term.
    unshared = {column.field.name for column in draft.columns if not column.shared}
    draft.columns = [
        column for column in draft.columns if not column.shared or column.field.name not in unshared
    ]
    split_date = _with_year(draft, split_date)
    _join_voucher_number(draft)
    take_references(draft)
    take_currencies(draft)
    sides = None
    if vocabulary.sides:
        release_unproved_balance(draft)
        sides = reduce_register(draft)
        sides = place_amount(draft) if sides is None else sides
    if sides is not None:
        draft.supplied |= {column.name for column in vocabulary.sides.values()}
    _ignore_serial_and_empty(draft)
    join_debt_columns(draft)
    separate_counts(draft)
    converted = adviser.choose(draft)
    settle_rate(draft)
    state_unit(draft)
    _leave_townships(draft)
    _take_account_as_category(draft)
    _take_scheme_from_title(draft)
    captions = read_sections(draft)
    villages = adviser.finish(draft, villages)
    _read_units(draft, converted)
    report_unheaded(draft)
    fields = {column.index: column.field.name for column in draft.columns}
    draft.plan.headings |= {
        draft.twins.get(label.column, label).text: fields.get(label.column, "")
        for label in labels
        if not vocabulary.personal_kind(label.upper, label.lower)
    }
    serials = tuple(label.column for label in labels if is_serial_heading(label))
    columns = tuple(sorted(draft.columns, key=lambda column: column.index))
    return TableBlock(
        first=draft.first,
        last=draft.last,
        columns=columns,
        village_column=villages,
        split_date=split_date,
        serials=serials,
        sides=sides,
        captions=captions,
    )


def _map_by_heading(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Map, ignore or ask about a column by its heading alone. Return False if the heading is unknown."""
    vocabulary = draft.vocabulary
    column = vocabulary.field_of(label.upper, label.lower)
    if vocabulary.is_left_out(label.upper, label.lower):
        draft.leave(label, _("remembered choice: this column is left out"))
    elif not draft.answers.is_record and (kind := vocabulary.personal_kind(label.upper, label.lower)):
        draft.leave(label, _("personal information, not read"))
        draft.report("sheet-personal-column", None, label.column, kind=translate_message(_PERSONAL[kind]))
    elif column is None and vocabulary.sides and vocabulary.answer(label.text) == SINGLE_AMOUNT:
        return False
    elif column is None and vocabulary.is_confirmed(label.upper, label.lower):
        # The clerk mapped this heading to a field that the schema lacks. Ask again, because a guess would
        # look like a confirmed mapping.
        draft.ask_for_field(label)
    elif column is None:
        return False
    elif (days := vocabulary.days_of(label.text)) and not draft.answers.is_record:
        parts = [(days[0], FIRST), (days[1], LAST), *([] if column in days else [(column, WORDS)])]
        draft.columns += [
            MappedColumn(label.column, label.text, column, None, part) for column, part in parts
        ]
    else:
        # A heading such as 借方金额（支出）, "debit (expense)", says what debit means. Store the field's name
        # as the heading, so that no later step swaps income and expense.
        draft.take(label, column, column.name if vocabulary.side_in_brackets(label.text) else "")
    return True


def _take_account_as_category(draft: BlockDraft) -> None:
    """Use the column 科目 (account title) as the category of a ledger that has no category column.

    The column is not used if it holds only "cash", "bank" or account codes, or if layout detection has
    skipped rows. The heading is not an alias in the schema, because layout detection must get to use that
    column first.
    """
    schema = draft.vocabulary.schema
    field = schema.open_fields.get(schema.name_of("category") or "")
    labels = [label for label in draft.unplaced if _ACCOUNT.fullmatch(label.text)]
    if not (field and labels and draft.vocabulary.sides) or draft.in_role("category"):
        return
    if not all(map(_OWN_BOOK.search, draft.cells.texts(labels[0]).values())) and not draft.plan.passed:
        draft.take(labels[0], field)


def _take_scheme_from_title(draft: BlockDraft) -> None:
    """Give every row of a summary by group or by round the subsidy in its title, if no column names one."""
    schema = draft.vocabulary.schema
    lead = schema.name_of("lead")
    is_divided = draft.in_role("group") or draft.labels_of(ROUND_COLUMN)
    if not (lead and schema.name_of("count") and is_divided) or draft.labels_of(lead):
        return
    labelled = labelled_cells(draft.grid, draft.table.title_rows, draft.vocabulary)
    names = [readable_label(value) for field, value in labelled if field.name == lead]
    names += map(scheme_in_title, draft.table.titles)
    # Later titles give the rate or the date, as in 每亩补贴110元 (110 yuan a mu).
    if name := next(filter(None, names), ""):
        draft.plan.stated[lead] = name
        draft.supplied.add(lead)


def _ignore_serial_and_empty(draft: BlockDraft) -> None:
    if not draft.unplaced:
        return
    # Ignore rows with only one cell, because section headings are written in the row-number column.
    rows = [row for row in draft.table.rows if sum(not cell.is_blank for cell in draft.grid.rows[row]) > 1]
    for label in list(draft.unplaced):
        if is_serial_heading(label) and holds_figures_alone(draft.grid, rows, label.column):
            draft.leave(label, _("only a row number, this item has no such column"))
        elif not has_content(draft.grid, draft.table.rows, label.column):
            draft.leave(label, _("has a heading but no content"))


def _leave_townships(draft: BlockDraft) -> None:
    """Ignore a list's columns of townships and counties, which say nothing that its village does not."""
    schema = draft.vocabulary.schema
    if not (draft.is_of_payments or schema.name_of("count")):
        return
    for label in list(draft.unplaced):
        texts = set(draft.cells.texts(label).values())
        names_villages = any("村" in text for text in texts)
        is_headed = _TOWNSHIP_HEADING.fullmatch(label.lower.strip()) and not names_villages
        if is_headed or (len(texts) == 1 and all(map(_TOWNSHIP.fullmatch, texts))):
            draft.leave(label, _("the township or county of the village"))


def _read_units(draft: BlockDraft, converted: Collection[int]) -> None:
    """Compare the unit in each heading with that of its field."""
    by_index = {label.column: label for label in draft.labels}
    for column in draft.columns:
        label = by_index[column.index]
        if not column.shared and column.index not in converted:
            draft.compare_unit(label, column.field)


def _join_voucher_number(draft: BlockDraft) -> None:
    """Join a voucher number that is split into a type column and a number column: 记 and 1 give 记-1."""
    name = draft.vocabulary.schema.name_of("voucher")
    mapped = draft.in_role("voucher")
    if not name:
        return
    for kind, number in pairwise(draft.labels):
        words = [without_brackets(label.lower)[0] for label in (kind, number)]
        if not (_VOUCHER_KIND.fullmatch(words[0]) and _VOUCHER_NUMBER.fullmatch(words[1])):
            continue
        kinds = draft.cells.texts(kind)
        numbers = draft.cells.texts(number)
        is_free = number == mapped or (mapped is None and number in draft.unplaced)
        if not is_free or draft.vocabulary.is_confirmed(kind.upper, kind.lower):
            continue
        if not all(map(_KIND_OF_VOUCHER.fullmatch, kinds.values())):
            continue
        draft.take(number, draft.vocabulary.schema.field_named(name))
        # If the number column has a complete heading of its own, add the voucher type only if types differ.
        if number == mapped and not number.upper and len(set(kinds.values())) < 2:
            draft.leave(
                kind, _("Handled by, approved by, receipts and the like: the pages have no such column")
            )
            continue
        draft.leave(kind, _("joined with the number on its right into the voucher number"))
        for row in kinds.keys() & numbers.keys():
            if numbers[row].isdigit():
                draft.plan.cells[row, number.column] = text_cell(f"{kinds[row]}-{numbers[row]}")


def _with_year(draft: BlockDraft, split_date: SplitDate | None) -> SplitDate | None:
    """Add the year to a date split into month and day columns, if a year column has just one value."""
    if split_date is None:
        return None
    for label in list(draft.unplaced):
        years = set(draft.cells.texts(label).values()) if normalise_label(label.lower) == "年" else set()
        if len(years) == 1 and (match := _YEAR.fullmatch(years.pop())):
            draft.leave(label, _("joined with month and day into the date"))
            return split_date._replace(year=int(match[1]))
    return split_date


def _month_and_day(labels: Sequence[HeadingLabel], vocabulary: Vocabulary) -> SplitDate | None:
    """Return the adjacent columns 月 (month) and 日 (day) that together hold the date, or None."""
    days = [column for column in vocabulary.schema.fields if column.type == "date"]
    chosen = next((column for column in days if column.role == "date"), days[0] if len(days) == 1 else None)
    for left, right in pairwise(labels):
        if chosen is not None and (normalise_label(left.lower), normalise_label(right.lower)) == ("月", "日"):
            match = _YEAR.match(normalise_label(left.upper))
            return SplitDate(left.column, right.column, chosen, int(match[1]) if match else None)
    return None


def report_unheaded(draft: BlockDraft) -> None:
    """Report columns that have cells but no heading, ignoring footers, labels and cells alone in a row."""
    grid = draft.grid
    headed = {label.column for label in draft.labels}
    for column in range(draft.first, draft.last + 1):
        if column in headed:
            continue
        rows = [row for row in draft.table.rows if not grid.rows[row][column].is_blank]
        # A cell alone in its row is a title or a note, and is reported as such.
        rows = [row for row in rows if sum(not cell.is_blank for cell in grid.rows[row]) > 1]
        rows = [row for row in rows if not is_foot_row(grid, row) and not _is_label(draft, row, column)]
        if rows:
            draft.report("sheet-cell-outside", rows[0], column)


def _is_label(draft: BlockDraft, row: int, column: int) -> bool:
    """Return whether a cell left of the headings is the only text of a total or a balance, as in reports."""
    if any(label.column < column for label in draft.labels):
        return False
    cells = draft.grid.rows[row]
    has_other_words = any(char.isalpha() for cell in cells[column + 1 :] for char in cell.text)
    return not has_other_words and proposed_role(cells[column].text) is not None


def _add_columns(grid: Grid, vocabulary: Vocabulary, confirmed: ColumnMapping, plan: ColumnPlan) -> None:
    """Add a virtual column, to the right of the sheet, for each needed field that has no column.

    Row numbers get no column: ``plan.numbered`` notes that they must be generated.
    """
    index = grid.width
    labelled = {name for values in plan.label_values.values() for name in values}
    for number, block in enumerate(plan.blocks):
        present = {column.field.name for column in block.columns} | set(plan.stated)
        if block.split_date is not None:
            present.add(block.split_date.field.name)
        added = []
        for column in vocabulary.schema.fields:
            # Only a mapping for these very headings can say that no column is the description.
            is_absent = column.role == "lead" and "description" in confirmed.optional
            is_expected = column.is_required or (column.is_waived and not is_absent)
            if column.name in present or not (is_expected or column.name in labelled):
                continue
            if is_serial(column) and vocabulary.schema.primary_key == (column.name,):
                if column.name not in confirmed.constants:
                    plan.numbered = column
                continue
            added.append(MappedColumn(index, column.name, column))
            plan.added[index] = column
            index += 1
        if added:
            plan.blocks[number] = block._replace(columns=(*block.columns, *added))


_PERSONAL = {
    "citizen-id": N_("ID number"),
    "account": N_("bank account number"),
    "phone": N_("Phone"),
    "address": N_("home address"),
    "birth-date": N_("age or birthday"),
    "health": N_("state of health"),
    "reason": N_("family circumstances"),
}

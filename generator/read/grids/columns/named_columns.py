"""Maps the columns of a committed file by their headings or by proof, and reports those that do not fit."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping

from generator.core.values.entry_mark import has_mark
from generator.core.values.item import Field
from generator.core.values.village import Village
from generator.read.formats.cells.amounts import is_money
from generator.read.formats.cells.grid import BLANK
from generator.read.formats.cells.normalise_label import listed_word, normalise_label
from generator.read.formats.cells.row_words import balance_role
from generator.read.formats.cells.units import MEASURES, money_factor
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.amount_parts import leave_parts_of_amount
from generator.read.grids.columns.column_contents import take_turns
from generator.read.grids.columns.column_plan import BlockDraft, ColumnPlan
from generator.read.grids.columns.extra_columns import unmapped_findings
from generator.read.grids.columns.proved_columns import take_proved_columns
from generator.read.grids.columns.single_amount import mark_of
from generator.read.grids.columns.state_words import status_reader
from generator.read.grids.heading.header_rows import HeadingLabel, MappedColumn
from generator.read.grids.heading.split_tables import has_own_heading
from generator.read.grids.village_names import names_a_place, names_other_village

# The field that each ambiguous heading may also mean: 备注 (remarks) or 类别 (category).
_SECOND_MEANINGS = {"说明": "备注", "类型": "类别", "收支类型": "类别", "科目": "类别"}
# The marks beside a balance: debit, credit and nil.
_DIRECTIONS = frozenset(("借", "贷", "平"))


class NamedColumns:
    """The column ``Adviser`` for committed files. It never guesses, because nobody reviews the result."""

    def __init__(self, village: Village | None) -> None:
        self._village = village

    def choose(self, draft: BlockDraft) -> Collection[int]:
        """Resolve or report columns that map to the same field, and report headings with a wrong unit.

        Return the indexes of all columns, because none needs a further unit check.
        """
        for column in list(draft.columns):
            label = next(heading for heading in draft.labels if heading.column == column.index)
            if _is_namesake(draft, label, column.field):
                draft.release(label)
                draft.unplaced.append(label)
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
        """Map the leftover columns that have a second meaning, and check that the rest can be ignored.

        The column ``villages`` is only compared with the file's own village, so the result is always None.
        """
        draft.unplaced = [label for label in draft.unplaced if not _repeats_sides(draft, label)]
        leave_parts_of_amount(draft)
        for label in list(draft.unplaced):
            _take_for_absent(draft, label)
        for label in (heading for heading in draft.labels if heading.column == villages):
            self._compare_village(draft, label)
        take_proved_columns(draft)
        # Blank the unmapped columns. A row without a summary is labelled by its first text, which must not be
        # the name of the person who handled the payment.
        left_out = [
            heading for heading in draft.labels if draft.vocabulary.is_left_out(heading.upper, heading.lower)
        ]
        draft.plan.cells |= {
            (row, label.column): BLANK
            for label in (*draft.unplaced, *left_out)
            for row, text in draft.cells.texts(label).items()
            if not balance_role(text)
        }
        draft.plan.findings += map(CellFinding, unmapped_findings(draft))
        if not draft.plan.findings:
            _name_entries_by_category(draft)
        for label in left_out:
            _report_unpaid(draft, label)
        return None

    def _compare_village(self, draft: BlockDraft, label: HeadingLabel) -> None:
        """Report the first row whose village is not the village that the file belongs to."""
        if (village := self._village) is None:
            return
        own_names = [name.removesuffix("村") for name in (village.name, village.slug, *village.former_names)]
        for row, text in draft.cells.texts(label).items():
            place = normalise_label(text)
            if names_a_place(place) and not names_other_village([place], village):
                continue
            if not any(name in text.lower() for name in own_names):
                draft.report("title-village", row, village=village.name)
                return

    def constants(self, plan: ColumnPlan) -> Mapping[str, str]:
        """Return nothing, because a committed file has no answers for whole columns."""
        return {}


def _is_namesake(draft: BlockDraft, label: HeadingLabel, field: Field) -> bool:
    """Return whether a column's heading matches ``field``, but its cells hold something else.

    Only two cases are detected: receipts without a hash, and payment methods that are not accounts.
    """
    if field.role == "receipts" and not has_own_heading(draft.grid, draft.table, draft.vocabulary.schema):
        texts = draft.cells.texts(label).values()
        return bool(texts) and not any("sha256:" in text for text in texts)
    if field.role == "account" and label.text.endswith("方式"):
        # A "payment method" column is the account column only if every row, including the opening balance,
        # names a valid account.
        by_row = draft.cells.texts(label)
        rows = draft.cells.texts(draft.in_role("lead") or label)
        return not all(listed_word(by_row.get(row, ""), field) for row in rows)
    return False


def _repeats_sides(draft: BlockDraft, label: HeadingLabel) -> bool:
    """Return whether a column is redundant because it only says debit or credit, income or expense."""
    texts = draft.cells.texts(label)
    if set(texts.values()) <= _DIRECTIONS and draft.in_role("balance"):
        return True
    sides = {
        side: draft.cells.figures(heading_label)
        for side in draft.vocabulary.sides
        if (heading_label := draft.in_role(side))
    }
    marks = [(row, mark_of(text)) for row, text in texts.items() if not balance_role(text)]
    return all(sides.get(mark, {}).get(row) for row, mark in marks)


def _take_for_absent(draft: BlockDraft, label: HeadingLabel) -> None:
    """Map an ambiguous heading to its second meaning, if that field has no column yet.

    For example, 说明 (description) holds the remarks if the table also has 摘要 (summary).
    """
    name = _SECOND_MEANINGS.get(label.text)
    field = next((field for field in draft.vocabulary.schema.fields if field.name == name), None)
    if field and not draft.labels_of(name) and not any(map(mark_of, draft.cells.texts(label).values())):
        draft.take(label, field)


def _name_entries_by_category(draft: BlockDraft) -> None:
    """Use a ledger's category column as its summary too, if it has no summary column."""
    schema = draft.vocabulary.schema
    category = draft.in_role("category")
    if draft.vocabulary.sides and category and (lead := schema.name_of("lead")) and not draft.labels_of(lead):
        draft.columns.append(MappedColumn(category.column, category.text, schema.field_named(lead)))


def _report_unpaid(draft: BlockDraft, label: HeadingLabel) -> None:
    """Report the rows that a column calls void or unpaid, although a saved mapping leaves it out."""
    money = [heading for role in ("income", "expense") if (heading := draft.in_role(role))]
    texts = draft.cells.written(label)
    reader = status_reader(label.text, texts.values(), draft.vocabulary.schema)
    marked = set(filter(reader.explicit_words, reader.candidates(set(texts.values()))))
    for row, text in texts.items():
        if text not in marked or any(has_mark(cell.text) for cell in draft.grid.rows[row]):
            continue
        if any(draft.cells.figures(heading).get(row) for heading in money):
            draft.report("row-unpaid", row, label.column)


def _choose_among(draft: BlockDraft, field: Field) -> None:
    labels = draft.labels_of(field.name)
    mapped = [column for column in draft.columns if column.field is field]
    exact = [label for label in labels if label.text == field.name]
    if not exact and field.role == "lead" and take_turns(draft.grid, draft.cells.entries, mapped):
        return
    if not exact and field.role == "lead" and len({label.text for label in labels}) == len(labels):
        exact = [max(labels, key=lambda label: _summary_rank(draft, label))]
    if len(exact) != 1:
        draft.report("header-duplicate", draft.table.heading.row, under=field.name, column=field.name)
    # Keep one column. If a column has the field's exact name, one that matched an alias means something else.
    kept = (exact or labels)[0]
    for label in labels:
        if label != kept:
            draft.release(label)
            if len(exact) == 1:
                draft.unplaced.append(label)


def _summary_rank(draft: BlockDraft, label: HeadingLabel) -> tuple[int, bool, int]:
    """Return the sort key for choosing the summary column.

    Prefer the column with the most filled cells, then an unambiguous heading, then the most text.
    """
    texts = draft.cells.texts(label).values()
    return len(texts), label.text not in _SECOND_MEANINGS, sum(map(len, texts))


def _other_unit(label: HeadingLabel, field: Field) -> str:
    """Return the unit that a heading states if it cannot be converted to the field's unit, else ""."""
    if not field.is_numeric or label.text == field.name:
        return ""
    stated = label.unit
    unit, _slash, per = stated.partition("/")
    factor = money_factor(unit)
    if factor is None and unit not in (*MEASURES, "%"):
        return ""
    # The period of a rate must match: yuan per month cannot be read into 年租金 (annual rent).
    is_other_rate = per and per not in field.name and field.role != "standard"
    is_converted = factor is not None and is_money(field) and not is_other_rate
    is_harmless = not field.unit and factor in (None, 1)
    if is_converted or is_harmless or stated == field.unit:
        return ""
    return stated

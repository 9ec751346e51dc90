"""The importer's proposals for the columns that their headings leave open; the clerk sees each of them.

Here ``draft`` is the column mapping in progress. *Rivals* are columns that match the same field.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass

from generator.check.contradictions import NOTE
from generator.core.language import _
from generator.importer.recognise.columns.area_units import read_areas
from generator.importer.recognise.columns.dropped_columns import check_dropped_columns
from generator.importer.recognise.columns.other_columns import compare_sums_in_words, village_column
from generator.importer.recognise.columns.rate_columns import (
    doubt_amounts,
    place_monthly_sum,
    place_rates,
    settle_worded_rates,
    take_monthly_sum,
)
from generator.importer.recognise.columns.rival_columns import settle_rivals
from generator.importer.recognise.filling.list_groups import read_groups_in_addresses
from generator.importer.recognise.meanings.payment_states import (
    ask_if_proposed,
    report_states,
)
from generator.importer.recognise.meanings.remark_meanings import report_remarks
from generator.importer.recognise.row_batches import RowBatches
from generator.read.formats.cells.header_names import is_serial
from generator.read.grids.columns.amount_parts import leave_parts_of_amount
from generator.read.grids.columns.column_plan import BlockDraft, ColumnPlan
from generator.read.grids.columns.proved_columns import take_proved_columns
from generator.read.grids.columns.supplements import add_paid_supplement

_HIDDEN_TOPIC = "隐藏的列"


@dataclass(slots=True)
class ColumnAdviser:
    """Settles columns by their cells and by the item's arithmetic; ``finish_plan`` gives the constants."""

    finish_plan: Callable[[ColumnPlan], Mapping[str, str]] = lambda _plan: {}
    batches: RowBatches | None = None

    def choose(self, draft: BlockDraft) -> Collection[int]:
        """Choose among rivals, settle the rates, and read the units of areas."""
        if self.batches is not None:
            _leave_batch_columns(draft, self.batches)
        place_rates(draft)
        settle_rivals(draft)
        leave_parts_of_amount(draft)
        take_monthly_sum(draft)
        settle_worded_rates(draft)
        place_rates(draft)  # a column that was mapped since may be a rate too
        place_monthly_sum(draft)
        doubt_amounts(draft)
        ask_if_proposed(draft)
        add_paid_supplement(draft)
        return read_areas(draft)

    def finish(self, draft: BlockDraft, villages: int | None) -> int | None:
        """Ask about the columns and remarks that may change what a row's figures mean."""
        villages = village_column(draft) if villages is None else villages
        read_groups_in_addresses(draft)
        take_proved_columns(draft)
        check_dropped_columns(draft)
        vocabulary = draft.vocabulary
        by_index = {label.column: label for label in draft.labels}
        for column in draft.columns:
            label = by_index[column.index]
            is_remark = column.field.type == "string" and not (column.field.role or is_serial(column.field))
            if is_remark and not vocabulary.is_confirmed(label.upper, label.lower):
                report_states(draft, label)
            if column.field.name == NOTE:
                report_remarks(draft, label)
        # The clerk may have excluded the column for an earlier sheet, so check these rows' statuses anyway.
        for label in draft.labels:
            if vocabulary.is_left_out(label.upper, label.lower):
                report_states(draft, label, "sheet-state-passed")
                if draft.is_of_payments:
                    report_remarks(draft, label)
        compare_sums_in_words(draft)
        _ask_about_hidden_columns(draft)
        return villages

    def constants(self, plan: ColumnPlan) -> Mapping[str, str]:
        """Return what titles and saved answers give the fields that the sheet lacks."""
        return self.finish_plan(plan)


def _leave_batch_columns(draft: BlockDraft, batches: RowBatches) -> None:
    """Set aside the columns that are used when an export is split into lists."""
    for label in list(draft.unplaced):
        if label.column in batches.columns:
            draft.leave(label, _("used to sort the rows into months and batches"))
        elif label.column == batches.persons_column:
            draft.leave(label, _("used only in the welfare lists"))


def _ask_about_hidden_columns(draft: BlockDraft) -> None:
    """Ask about each hidden column that would be published, and save the answer.

    A saved mapping is not an answer, because the column may have been visible when it was mapped.
    """
    memory = draft.answers.rows.remembered
    fields = {column.index: column.field for column in draft.columns if not is_serial(column.field)}
    for label in draft.labels:
        field = fields.get(label.column)
        if field is None or label.column not in draft.grid.hidden_columns or not draft.cells.texts(label):
            continue
        if draft.is_just_mapped(label):
            if memory is not None:
                memory.learn(_HIDDEN_TOPIC, label.text, field.name)
        elif memory is None or memory.answer(_HIDDEN_TOPIC, label.text) != field.name:
            draft.say("sheet-hidden-columns", label, field.name, column=field.name)

"""Reads the columns that no field takes, and that bear on the rows: villages, and amounts in words."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.core.language import _
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import Field
from generator.core.values.names import names_in, readers_language
from generator.core.values.village import Village
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.numerals import read_sum
from generator.read.formats.cells.quoting import quoted_heading, typed
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.columns.heading_hints import OF_OTHERS
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.table_reading import TableReading
from generator.read.grids.village_columns import other_village_row, village_columns

# A column of the county or the township names offices, which keep no such table.
_VILLAGE_KINDS = ("village", "community")
_TEN_THOUSAND = 10_000


def take_likely(draft: BlockDraft, label: HeadingLabel, column: Field) -> None:
    """Map a column to a field that its heading does not name, and note that for the summary."""
    draft.take(label, column)
    name = names_in(readers_language()).column(column.name)
    message = _("“{heading}” was read as “{column}”").format(heading=draft.heading(label), column=name)
    hint = _("If that is wrong, change the heading")
    note = Finding("sheet-column-filled", Place(draft.reporter.file), message, hint, Severity.WARNING)
    draft.plan.findings.append(CellFinding(note, draft.reporter.sheet))


def village_column(draft: BlockDraft) -> int | None:
    """Return the column that gives each row its village; ask about other villages' names that may not."""
    directory = draft.answers.directory
    table_village = draft.answers.village
    if directory is None:
        return None
    group = draft.in_role("group")
    address_labels = _address_labels(draft)
    for label in _possible_village_labels(draft, address_labels):
        named = {
            text: [village for village in directory.villages_called(text) if village.kind in _VILLAGE_KINDS]
            for text in set(draft.cells.texts(label).values())
        }
        if not any(named.values()):
            continue
        has_table_village = any(table_village in villages for villages in named.values())
        has_others = any(villages and table_village not in villages for villages in named.values())
        are_villages = all(villages or directory.is_like_village(text) for text, villages in named.items())
        is_headed = "村" in label.text or "社区" in label.text
        # Whether the column can be used to file each row under its own village.
        may_route = (
            are_villages and label not in address_labels and (table_village is None or has_table_village)
        )
        if may_route and (is_headed or draft.is_of_payments):
            if has_others or not all(named.values()):
                if label != group:
                    draft.release(label)
                return label.column
            if label != group:
                draft.leave(label, _("every row names this village"))
        elif has_others and table_village is not None and (are_villages or draft.is_of_payments):
            _report_other_villages(draft, label)
    return None


def _address_labels(draft: BlockDraft) -> list[HeadingLabel]:
    """Return the address columns of a list of payments, except those that the clerk left out."""
    vocabulary = draft.vocabulary
    return [
        label
        for label in draft.labels
        if vocabulary.personal_kind(label.upper, label.lower) == "address"
        and draft.is_of_payments
        and not vocabulary.is_left_out(label.upper, label.lower)
    ]


def _possible_village_labels(draft: BlockDraft, addresses: Sequence[HeadingLabel]) -> Iterator[HeadingLabel]:
    """Yield the columns whose cells may be names of villages."""
    # 村组 (village and group) is mapped to the group, and 单位 (unit) to the unit of measurement, but either
    # may turn out to contain villages.
    mapped = filter(None, (draft.in_role("group"), draft.in_role("measure")))
    for label in (*draft.unplaced, *mapped, *addresses):
        if not OF_OTHERS.search(label.text) and not draft.vocabulary.is_unshown(label.upper, label.lower):
            yield label


def _report_other_villages(draft: BlockDraft, label: HeadingLabel) -> None:
    if label in draft.unplaced:
        draft.ask("sheet-column-matters", label, holds=_("names of other villages"))
    elif not draft.vocabulary.is_confirmed(label.upper, label.lower):
        draft.say("sheet-column-matters", label, holds=_("names of other villages"))


def ask_about_villages(reading: TableReading, villages: Sequence[Village]) -> Iterator[CellFinding]:
    """Ask about a column that gives rows to other ``villages``, unless the rows are filed under those."""
    village = reading.answers.village
    is_routed = any(block.village_column is not None for block in reading.plan.blocks)
    is_asked = any(asked.finding.code == "sheet-column-matters" for asked in reading.plan.findings)
    if village is None or is_routed or is_asked:
        return
    vocabulary = Vocabulary(reading.schema, reading.answers.confirmed.columns)
    for label, cells in village_columns(reading, reading.records, village):
        if vocabulary.is_confirmed(label.upper, label.lower):
            continue
        if other_village_row({label.text: cells}, village, lambda: villages) is not None:
            heading = quoted_heading(label.written)
            facts = {"heading": heading, "typed": typed(heading), "holds": _("names of other villages")}
            row = reading.table.heading.row
            yield reading.reporter.finding("sheet-column-matters", row, label.column, under=None, **facts)


def compare_sums_in_words(draft: BlockDraft) -> None:
    """Report each row whose amount written in words (大写) matches none of its numbers."""
    money = [heading for role in ("amount", "income", "expense") if (heading := draft.in_role(role))]
    mapped_indexes = {column.index for column in draft.columns}
    factors = (1, _TEN_THOUSAND) if any("万元" in text for text in draft.above) else (1,)
    if not money:
        return
    for label in draft.labels:
        if label.column in mapped_indexes:
            continue
        for row, read in _sums_in_words(draft, label).items():
            heading = next((heading for heading in money if draft.cells.figures(heading).get(row)), None)
            if heading is None or row in draft.plan.passed:
                continue
            # The words may be those of the balance, or of the sum before deductions.
            figures = filter(None, (draft.cells.figures(other).get(row) for other in draft.labels))
            if all(abs(figure) * factor != abs(read) for figure in figures for factor in factors):
                stated = draft.cells.figures(heading)[row]
                message_args = {
                    "read": f"{read:,.2f}",
                    "target": draft.heading(heading),
                    "stated": f"{stated:,.2f}",
                }
                draft.report("sum-in-words", row, label.column, **message_args)


def _sums_in_words(draft: BlockDraft, label: HeadingLabel) -> dict[int, Decimal]:
    """Return each row's amount if the column holds amounts written in words, otherwise nothing."""
    texts = draft.cells.texts(label)
    sums = {row: read for row, text in texts.items() if (read := read_sum(text)) is not None}
    if "大写" not in label.text and not (len(sums) == len(texts) and "金额" in label.text):
        return {}
    # A merged cell holds the sum of several rows, so it cannot be compared with one of them.
    merges = [merge for merge in draft.grid.merges if merge.left == label.column]
    shared = {
        row for merge in merges if merge.bottom > merge.top for row in range(merge.top, merge.bottom + 1)
    }
    return {row: read for row, read in sums.items() if row not in shared}

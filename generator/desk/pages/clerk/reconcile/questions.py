"""Lists what an upload asks of the clerk, in the order in which the page asks it: one thing at a time."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from enum import StrEnum
from itertools import accumulate

from generator.check.arithmetic.own_words import category_column
from generator.check.cross_checks.stated_balances import DISAGREEMENTS
from generator.check.figures import money
from generator.core.language import _, translate_message, translate_term
from generator.desk.pages.clerk.reconcile.row_buttons import (
    ALLOWED_ANSWERS,
    RowButton,
    answer_button,
    row_buttons,
)
from generator.desk.pages.views.proof_view import SumsView, proof_of
from generator.desk.pages.views.row_choices import choices_made, row_of
from generator.desk.pages.views.upload_view import (
    CATEGORY_DOUBTS,
    Tab,
    is_about_identity,
    unsure_categories,
)
from generator.desk.stores.import_cache import (
    FIGURE_DIFFERS,
    NAME_CODES,
    OUTSIDE,
    SIDES_QUESTION,
    ImportedUpload,
    is_question,
    is_row_question,
)
from generator.desk.stores.uploads import Upload
from generator.importer.import_results import ImportedTable
from generator.importer.links.link_entries import MOST_QUESTIONS, LinkOffer
from generator.importer.recognise.filling.category_words import likely_nature
from generator.importer.recognise.guessed_categories import UNCONFIRMED_INCOME, side_of
from generator.importer.recognise.identity.sheet_wording import UNREAD
from generator.importer.recognise.identity.welfare_rows import WELFARE_NAMES
from generator.importer.staging.import_target import ImportState
from generator.importer.write.whole_lists import PART_OF_PERIOD, ROWS_LOST
from generator.privacy.detectors.placeholders import has_masked_name
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import HIDDEN, CellFinding, without_answered
from generator.read.grids.row_data.row_answers import wording_of
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.schema_roles import ledger_sides

_WORD_DOUBT = "word-doubt"


class QuestionTopic(StrEnum):
    """What a question is about. An earlier answer may settle or change the later questions."""

    # The table is of a village for which the clerk may not submit.
    OUTSIDE = "outside"
    # Whether to accept the importer's proposal of how to read the sheet.
    PROPOSAL = "proposal"
    # The sheet's village, item or period.
    IDENTITY = "identity"
    # What the debit and credit columns mean.
    SIDES = "sides"
    COLUMNS = "columns"
    ROW = "row"
    NAMES = "names"
    PICTURE = "picture"
    SUBTOTAL = "subtotal"
    # The sheet covers only part of its period.
    SPAN = "span"
    # The new sheet lacks rows that the stored table has.
    LOST = "lost"
    # Whether the recipients of welfare may be named.
    WELFARE = "welfare"
    # Which standard category one of the village's custom categories counts as.
    WORD = "word"
    # The closing balance after the clerk has changed an amount.
    CLOSING = "closing"
    FIX = "fix"
    # A statement's figure differs from the ledger's.
    DISAGREEMENT = "disagreement"
    # Words in the sheet, such as a title, that the importer did not recognise.
    WORDING = "wording"
    # The amount in the passbook or on the payment order, to compare the sums with.
    FIGURE = "figure"
    CATEGORY = "category"
    LINK = "link"


@dataclass(frozen=True, slots=True)
class AskedEntry:
    """A ledger entry: its summary, its amount, and the categories of its side with the one that it has."""

    summary: str
    amount: Decimal
    column: str
    category: str
    categories: tuple[str, ...]
    is_income: bool


@dataclass(frozen=True, slots=True)
class SheetQuestion:
    """One question about a sheet, with what its topic needs."""

    topic: QuestionTopic
    tab: Tab
    row: int = 0  # 0 if it is not about a row
    blocks: bool = False  # whether it keeps its table from being submitted
    finding: CellFinding | None = None
    account: SumsView | None = None
    entry: AskedEntry | None = None
    link: LinkOffer | None = None
    # The rows and amounts that add up to the figure in question.
    parts: tuple[tuple[int, Decimal], ...] = ()

    def buttons(self, tables: Sequence[ImportedTable]) -> list[RowButton]:
        """Return the answers to a question about a row or a suspected subtotal."""
        if self.finding is not None:
            return row_buttons(self.finding, self.tab, tables)
        return [
            answer_button(_("A subtotal; do not count it again"), str(self.row), Role.TOTAL),
            answer_button(_("No, it is a separate entry"), str(self.row), Role.ENTRY),
        ]


def questions_of(
    imported: ImportedUpload, tabs: Sequence[Tab], hides: Callable[[str], bool]
) -> list[SheetQuestion]:
    """Return the open questions of all sheets, those that block first; one answer is asked for once."""
    questions: dict[Hashable, SheetQuestion] = {}
    for tab in tabs:
        for key, question in (*_about_findings(tab), *_about_tables(imported, tab, hides)):
            questions.setdefault((question.topic, key), question)
    order = list(QuestionTopic)
    return sorted(questions.values(), key=lambda question: (not question.blocks, order.index(question.topic)))


def _about_findings(tab: Tab) -> Iterator[tuple[Hashable, SheetQuestion]]:
    findings = [
        cell_finding
        for _file, cell_finding in without_answered([(tab.file, finding) for finding in tab.findings])
    ]
    # Beside a proposal, the clerk may still say that the sheet is not a ledger at all.
    findings += [
        finding for finding in tab.findings if is_about_identity(finding) and finding not in findings
    ]
    for cell_finding in sorted(
        findings, key=lambda cell_finding: (not cell_finding.finding.is_error, row_of(cell_finding.cell))
    ):
        topic = _topic_of(cell_finding)
        key: Hashable = (tab.file, tab.sheet, cell_finding)
        if topic in (QuestionTopic.SIDES, QuestionTopic.COLUMNS):
            key = cell_finding.finding.message
        elif topic in (QuestionTopic.IDENTITY, QuestionTopic.PICTURE):
            key = (tab.file, tab.sheet)
        elif topic is QuestionTopic.WORDING:
            key = str(cell_finding.finding.facts["words"])
        elif topic in (QuestionTopic.NAMES, QuestionTopic.WELFARE):
            key = None
        if topic is not None:
            yield (
                key,
                SheetQuestion(
                    topic, tab, row_of(cell_finding.cell), cell_finding.finding.is_error, cell_finding
                ),
            )


def _topic_of(cell_finding: CellFinding) -> QuestionTopic | None:
    code, is_error = cell_finding.finding.code, cell_finding.finding.is_error
    topics = (
        (QuestionTopic.OUTSIDE, code == OUTSIDE),
        (QuestionTopic.IDENTITY, is_error and is_about_identity(cell_finding)),
        (QuestionTopic.SIDES, code == SIDES_QUESTION),
        (QuestionTopic.SPAN, code == PART_OF_PERIOD),
        (QuestionTopic.LOST, code == ROWS_LOST),
        (QuestionTopic.WELFARE, code == WELFARE_NAMES),
        (QuestionTopic.PROPOSAL, bool(cell_finding.choices)),
        (QuestionTopic.COLUMNS, is_question(cell_finding)),
        (QuestionTopic.ROW, is_row_question(cell_finding) or code in ALLOWED_ANSWERS),
        (QuestionTopic.NAMES, is_error and code in NAME_CODES),
        (QuestionTopic.PICTURE, code.startswith("picture-")),
        (QuestionTopic.WORDING, code == UNREAD and cell_finding.finding.facts["words"] != HIDDEN),
        (QuestionTopic.CLOSING, "is_closing" in cell_finding.finding.facts),
        (QuestionTopic.FIX, is_error and code not in (FIGURE_DIFFERS, _WORD_DOUBT)),
    )
    return next((topic for topic, applies in topics if applies), None)


def _about_tables(
    imported: ImportedUpload, tab: Tab, hides: Callable[[str], bool]
) -> Iterator[tuple[Hashable, SheetQuestion]]:
    upload = imported.upload
    for table in imported.report.placed:
        path = table.target.display_path
        if (tab.file, tab.sheet) not in table.sheets or path in upload.given_up:
            continue
        for account in proof_of(table, upload).accounts:
            if account.is_asked or account.is_unexplained:
                yield (
                    account.key,
                    SheetQuestion(QuestionTopic.FIGURE, tab, blocks=account.is_unexplained, account=account),
                )
        yield from ((question.finding, question) for question in _about_words(tab, table))
        if not table.is_sound:
            yield from (
                ((tab.file, tab.sheet, question.row), question)
                for question in _about_subtotals(upload, tab, table)
            )
            continue
        yield from ((question.finding, question) for question in _about_disagreements(tab, table))
        largest = _largest_guesses(upload, table) - _untouched(upload, table)
        if table.state != ImportState.SAME:
            income = _rows_with(table, [UNCONFIRMED_INCOME]) - _untouched(upload, table)
            yield from _about_categories(upload, tab, table, largest, income, hides)
        yield from _about_links(tab, table, largest, hides)


def _about_categories(
    upload: Upload,
    tab: Tab,
    table: ImportedTable,
    largest: set[tuple[str, str, int]],
    income: set[tuple[str, str, int]],
    hides: Callable[[str], bool],
) -> Iterator[tuple[Hashable, SheetQuestion]]:
    """Ask for the category of all guessed ``income``, and of the ``largest`` entries if it is uncertain."""
    # An entry's link may decide its category, so the question about the link comes first.
    awaiting = set()
    for offer in table.links:
        is_open = offer.is_accepted is None and offer.record.left_to_link
        if is_open and any(choice.role == "link" for choice in offer.choices):
            awaiting.add(_place(offer.record))
    asked = (largest | income) - (largest & awaiting)
    for record, summary, likely in unsure_categories(tab, table):
        if not likely and _is_possible_loan(table, record, summary):
            continue
        # The answer is stored under the wording in the sheet, which a masked summary no longer has.
        is_masked = upload.masks_names and has_masked_name(summary)
        if _place(record) in asked and wording_of(summary) and not is_masked and not hides(summary):
            entry = _entry(table, record, summary)
            entry = replace(entry, category=likely or entry.category)
            yield wording_of(summary), SheetQuestion(QuestionTopic.CATEGORY, tab, record.row + 1, entry=entry)


def _is_possible_loan(table: ImportedTable, record: Record, summary: str) -> bool:
    """Return whether an uncategorised entry reads like a loan or deposit. Pages call it money in or out."""
    item = table.draft.item
    column = item.schema.field_named(item.schema.name_of("category") or "")
    is_uncategorised = record.cells[column.name] == column.default
    return is_uncategorised and bool(likely_nature(summary, item, side_of(record)))


def _about_links(
    tab: Tab, table: ImportedTable, largest: set[tuple[str, str, int]], hides: Callable[[str], bool]
) -> Iterator[tuple[Hashable, SheetQuestion]]:
    """Yield a question for each link that is proposed for one of the ``largest`` entries and unanswered."""
    for offer in table.links:
        record = offer.record
        is_open = offer.is_accepted is None and _place(record) in largest
        if is_open and (record.file, record.sheet) == (tab.file, tab.sheet):
            summary = record.cells[table.draft.item.schema.name_of("lead") or ""]
            entry = _entry(table, record, translate_message(HIDDEN) if hides(summary) else summary)
            key = offer.key_of(offer.choice)
            yield key, SheetQuestion(QuestionTopic.LINK, tab, record.row + 1, entry=entry, link=offer)


def _about_words(tab: Tab, table: ImportedTable) -> Iterator[SheetQuestion]:
    """Ask what each of the village's own categories counts as, if it may be neither income nor expense."""
    doubts = {
        (tab.file, tab.sheet, row_of(finding.cell)): finding
        for finding in tab.findings
        if finding.finding.code == _WORD_DOUBT
    }
    for record in table.draft.records:
        if cell_finding := doubts.get(_place(record)):
            facts = cell_finding.finding.facts
            entry = _entry(table, record, record.cells[category_column(table.draft.item)[0]])
            entry = replace(entry, category=str(facts["likely"]))
            yield SheetQuestion(
                QuestionTopic.WORD, tab, record.row + 1, blocks=True, finding=cell_finding, entry=entry
            )


def _about_disagreements(tab: Tab, table: ImportedTable) -> Iterator[SheetQuestion]:
    """Yield each difference from the ledger, with the rows that state the figure or add up to it."""
    schema = table.draft.item.schema
    kind_column = schema.name_of("kind") or ""
    for cell_finding in table.findings:
        facts = cell_finding.finding.facts
        if cell_finding.finding.code not in DISAGREEMENTS:
            continue
        parts = []
        for record in table.draft.records:
            amount = record.amount(schema.name_of("amount") or "")
            is_of_side = translate_term(record.cells.get(kind_column, "")) == facts.get("side")
            if is_of_side or money(amount) == facts["stated"]:
                parts.append((record.row + 1, amount))
        yield SheetQuestion(QuestionTopic.DISAGREEMENT, tab, finding=cell_finding, parts=tuple(parts))


def _place(record: Record) -> tuple[str, str, int]:
    return record.file, record.sheet, record.row + 1


def _rows_with(table: ImportedTable, codes: Sequence[str]) -> set[tuple[str, str, int]]:
    """Return the file, sheet and line of each row that has a finding with one of ``codes``."""
    return {
        (finding.file or table.file, finding.sheet, row_of(finding.cell))
        for finding in table.findings
        if finding.finding.code in codes
    }


def _untouched(upload: Upload, table: ImportedTable) -> set[tuple[str, str, int]]:
    """Return the rows that a correction leaves as published; none if the sheet is back only to be linked."""
    difference, schema = table.target.difference, table.draft.item.schema
    edited = {cell.column for row in difference.changed_cells for cell in row}
    if upload.links:
        edited -= {schema.name_of(role) for role in ("link", "meeting", "lead", "category")}
    if table.state != ImportState.REPLACED or not (difference.added or difference.removed or edited):
        return set()
    touched = {*difference.added, *(new for _old, new in difference.changed)}
    return {
        _place(record)
        for record in table.draft.records
        if tuple(record.cells[column.name] for column in schema.fields) not in touched
    }


def _largest_guesses(upload: Upload, table: ImportedTable) -> set[tuple[str, str, int]]:
    """Return the few rows of a month that are worth a question; those already answered count too."""
    category, lead = (table.draft.item.schema.name_of(role) or "" for role in ("category", "lead"))
    answered = {text for column, text in upload.values if column == category}
    unsure = _rows_with(table, CATEGORY_DOUBTS)
    offers = [offer for offer in table.links if not offer.is_earlier]
    linked = {_place(offer.record) for offer in offers}
    recalled = {
        _place(offer.record) for offer in offers if any(choice.is_remembered for choice in offer.choices)
    }
    guesses = [
        record
        for record in table.draft.records
        if _place(record) in unsure or _place(record) in linked or record.cells.get(lead) in answered
    ]
    guesses.sort(key=lambda record: -abs(_entry(table, record, "").amount))
    # Confirming last month's choice must not crowd out a new question.
    new = [place for place in map(_place, guesses) if place not in recalled]
    return recalled.union(new[:MOST_QUESTIONS])


def _about_subtotals(upload: Upload, tab: Tab, table: ImportedTable) -> Iterator[SheetQuestion]:
    """Ask about an entry that may be a subtotal, and so be counted twice.

    For example, the entries are 100, 200 and 300, and the sheet's total is 300. The last entry equals both
    the sum of those above it and the excess over the total.
    """
    records = [
        record for record in table.draft.records if (record.file, record.sheet) == (tab.file, tab.sheet)
    ]
    answered = {choice.row for choice in choices_made(upload, tab.file, tab.sheet, [table])}
    for finding in (
        cell_finding.finding for cell_finding in tab.findings if cell_finding.finding.code == "sheet-total"
    ):
        excess = Decimal(str(finding.facts["counted"])) - Decimal(str(finding.facts["stated"]))
        cells = ((record.row + 1, record.cells.get(finding.place.column or "")) for record in records)
        amounts = [(row, Decimal(text)) for row, text in cells if text and Decimal(text)]
        for index, (row, amount) in enumerate(amounts):
            if amount == excess and row not in answered:
                sums = accumulate(part for _row, part in reversed(amounts[:index]))
                count = next(
                    (length for length, total in enumerate(sums, start=1) if length > 1 and total == amount),
                    0,
                )
                if count:
                    parts = tuple(amounts[index - count : index])
                    yield SheetQuestion(QuestionTopic.SUBTOTAL, tab, row, blocks=True, parts=parts)


def _entry(table: ImportedTable, record: Record, summary: str) -> AskedEntry:
    item = table.draft.item
    sides = ledger_sides(item.schema) or ("", "")
    income, expense = (Decimal(record.cells.get(name) or 0) for name in sides)
    if item.ledger:
        kind, amount = (record.cells[item.schema.name_of(role) or ""] for role in ("kind", "amount"))
        # This table has one column of amounts, and one that says on which side each amount is.
        income, expense = (Decimal(amount or 0) * (kind == side) for side in item.schema.rows.statement[1:3])
        item = item.ledger
    column = item.schema.name_of("category") or ""
    categories = tuple(item.category_rules.suggested.get("income" if income else "expense", ()))
    return AskedEntry(
        summary, income or expense, column, record.cells.get(column, ""), categories, income > 0
    )

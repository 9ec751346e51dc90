"""Builds a village's row of the packet: its figures, its marks and its first question.

The package's docstring describes the packet. A "mark" is the result of one comparison; see ``row_marks``.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from itertools import chain

from generator.core.language import _
from generator.desk.pages.board.entries import BoardEntry, Button, Turn
from generator.desk.pages.board.states import State
from generator.desk.pages.clerk.edit_conflicts import sheet_url
from generator.desk.pages.clerk.reconcile.questions import QuestionTopic
from generator.desk.pages.township.packet.check_month import check_month
from generator.desk.pages.township.packet.ledger_questions import (
    ledger_questions,
    sheet_questions,
    unproved_accounts,
)
from generator.desk.pages.township.packet.row_marks import RowMark, SheetSums, bank_mark
from generator.desk.pages.township.packet.row_question import RowQuestion, files_button, row_button
from generator.desk.pages.township.packet.statement_questions import statement_questions
from generator.desk.pages.township.packet.village_month import DraftLedger, VillageMonth
from generator.desk.stores.month_checks import Figures, MonthCheck
from generator.desk.web.app_context import AppContext


class Stage(StrEnum):
    """The groups of the packet, from top to bottom."""

    ASKED = "asked"
    MISSING = "missing"
    READY = "ready"
    SUBMITTED = "submitted"


@dataclass(frozen=True, slots=True)
class PacketRow:
    """One village, or one file whose village is unknown."""

    name: str
    stage: Stage
    question: RowQuestion | None = None
    figures: Figures = field(default_factory=Figures)
    # A draft has the first two ``marks``. A month without a draft has a ``state``, and perhaps a ``task``.
    marks: Sequence[RowMark] = ()
    state: RowMark | None = None
    task: str = ""
    bank: RowMark | None = None
    url: str = ""
    preview: str = ""
    buttons: Sequence[Button] = ()
    offers_nil: bool = False
    notices: Sequence[str] = ()
    # The number of questions about categories and links, which need not be answered.
    optional_questions: int = 0
    digest: str = ""

    @property
    def has_second_line(self) -> bool:
        """Return whether a question or notices are shown below the village's figures."""
        return bool(self.name and (self.question or self.notices))

    @property
    def agrees(self) -> bool:
        """Return whether all its marks are ticks."""
        return all(mark is not None and mark.is_tick for mark in (*self.marks, self.bank))


def first_question(context: AppContext, source: VillageMonth) -> RowQuestion | None:
    """Return the question that a row asks. A draft or a nil report without one is ready to be submitted."""
    check = check_month(context, source)
    return next(
        chain(ledger_questions(context, source, check), statement_questions(source, check.bank)), None
    )


def packet_row(context: AppContext, source: VillageMonth, name: str, entry: BoardEntry | None) -> PacketRow:
    """Return a village's row. ``entry`` is the board's most pressing entry about the month's ledger."""
    check = check_month(context, source)
    row = PacketRow(
        name,
        Stage.READY,
        figures=check.figures,
        bank=bank_mark(source, check.bank),
        notices=check.notices,
        digest=source.digest,
    )
    if source.draft:
        row = _with_draft(context, row, source.draft, check)
    elif source.drafts:
        row = replace(row, figures=Figures(check.last_closing))
    elif source.is_nil:
        row = replace(
            row, state=RowMark(_("Nothing this period")), buttons=[row_button(_("Undo"), source, "not-nil")]
        )
    elif entry is None or entry.state in (State.DUE, State.OVERDUE):
        row = _without_file(row, source, entry)
    else:
        row = _with_entry(row, entry)
    if question := first_question(context, source):
        buttons = () if row.stage is Stage.MISSING else row.buttons
        return replace(row, stage=Stage.ASKED, question=question, buttons=buttons, notices=())
    return row


def _with_draft(context: AppContext, row: PacketRow, draft: DraftLedger, check: MonthCheck) -> PacketRow:
    sums = SheetSums(draft)
    figures = check.figures if draft.table.is_sound else sums.figures()
    if unproved_accounts(draft, check):
        # The accountant is about to be asked for the passbook's balance, and must not be able to copy ours.
        figures = Figures(figures.opening)
    topics = [question.topic for question in sheet_questions(context, draft)]
    return replace(
        row,
        figures=figures,
        marks=[sums.adds_up(), sums.continues(figures.opening, check.last_closing)],
        url=sheet_url(draft.upload.key, *draft.table.sheets[0]),
        preview=f"/works/{draft.upload.key}/submit" if draft.table.is_sound else "",
        optional_questions=topics.count(QuestionTopic.CATEGORY) + topics.count(QuestionTopic.LINK),
    )


def _without_file(row: PacketRow, source: VillageMonth, entry: BoardEntry | None) -> PacketRow:
    if source.is_before_start:
        return replace(row, stage=Stage.MISSING, buttons=[files_button(_("Submit tables"), source)])
    buttons = [row_button(_("Nothing this period"), source, "nil"), files_button(_("Submit tables"), source)]
    notices = [entry.note] if entry and entry.state is State.OVERDUE else []
    return replace(row, stage=Stage.MISSING, buttons=buttons, notices=notices, offers_nil=True)


def _with_entry(row: PacketRow, entry: BoardEntry) -> PacketRow:
    """Return the row of a month that is submitted, returned, approved, or in a village clerk's draft."""
    state = entry.state
    row = replace(
        row, state=RowMark(state.word, state.look, state.icon, entry.url), task=entry.task, url=entry.url
    )
    buttons = [entry.button] if entry.button else []
    if entry.turn is Turn.CLERK and not entry.task:
        return replace(
            row, stage=Stage.ASKED, question=RowQuestion(entry.note or state.word, buttons=buttons)
        )
    return replace(row, stage=Stage.SUBMITTED, buttons=buttons)

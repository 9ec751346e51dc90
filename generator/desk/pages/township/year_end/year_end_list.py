"""Builds the year's end as one row for each village, grouped by whose turn it is."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from generator.core.language.translate import _, ngettext, translate_message
from generator.core.values.period import month_name
from generator.desk.pages.board.entries import BoardEntry, Button, Turn
from generator.desk.pages.board.month_board import LedgerLine, MonthBoard, group_title
from generator.desk.pages.board.states import State
from generator.desk.pages.township.packet.check_month import check_month
from generator.desk.pages.township.packet.row_marks import RowMark, bank_mark
from generator.desk.pages.township.packet.row_question import files_button
from generator.desk.pages.township.packet.village_month import VillageMonth, village_months
from generator.desk.pages.township.year_end.annual_tables import ANNUAL_TITLES, AnnualTables
from generator.desk.stores.month_checks import BankState
from generator.desk.web.app_context import AppContext


class YearEndStep(NamedTuple):
    """What has to happen next in a village."""

    turn: Turn
    text: str = ""
    button: Button | None = None


@dataclass(frozen=True, slots=True)
class YearEndRow:
    """One village, with a mark for each column."""

    name: str
    marks: Sequence[RowMark]
    step: YearEndStep


@dataclass(frozen=True, slots=True)
class YearEndList:
    """The year-end tab of the board."""

    columns: Sequence[str]
    groups: Sequence[tuple[str, Sequence[YearEndRow]]]
    villages: int
    finished: int


def year_end_list(context: AppContext, board: MonthBoard) -> YearEndList:
    """Return the list for a board of December."""
    annual = AnnualTables(context, board)
    sources = village_months(context, [line.village for line in board.ledgers], board.month)
    rows = [_row(context, line, source, annual) for line, source in zip(board.ledgers, sources, strict=True)]
    by_turn = {turn: [row for row in rows if row.step.turn is turn] for turn in Turn}
    december = _("Ledgers for {month_name}").format(
        month=board.month.end.month, month_name=month_name(board.month.end.month)
    )
    return YearEndList(
        columns=[
            december,
            _("The bank"),
            *(translate_message(ANNUAL_TITLES[item.name]) for item in annual.items),
        ],
        groups=[(group_title(context, turn), members) for turn, members in by_turn.items() if members],
        villages=len(rows),
        finished=len(by_turn[Turn.NOBODY]),
    )


def _row(context: AppContext, line: LedgerLine, source: VillageMonth, annual: AnnualTables) -> YearEndRow:
    tables = annual.of(line.village)
    bank, bank_step = _bank(context, source, line.entry)
    marks = [_mark(line.entry), bank, *(_mark(tables.get(item.name)) for item in annual.items)]
    entries = [entry for entry in (line.entry, *tables.values()) if entry is not None]
    steps = [*_table_steps(entries), bank_step]
    return YearEndRow(line.name, marks, min(steps, key=lambda step: list(Turn).index(step.turn)))


def _mark(entry: BoardEntry | None) -> RowMark:
    if entry is None:
        return RowMark(_("Not required"))
    return RowMark(entry.state.word, entry.state.look, entry.state.icon, entry.url)


def _table_steps(entries: Sequence[BoardEntry]) -> Iterator[YearEndStep]:
    """Yield a step for each unfinished table, the most pressing first."""
    missing = [entry for entry in entries if entry.state in (State.DUE, State.OVERDUE)]
    count = len(missing)
    for entry in sorted(entries, key=lambda entry: entry.state.rank):
        if entry in missing:
            yield YearEndStep(
                entry.turn,
                ngettext("{count} table is missing", "{count} tables are missing", count).format(count=count),
                entry.button,
            )
        elif entry.turn is not Turn.NOBODY:
            yield YearEndStep(entry.turn, entry.task or entry.note, entry.button)


def _bank(
    context: AppContext, source: VillageMonth, ledger: BoardEntry | None
) -> tuple[RowMark, YearEndStep]:
    """Return December's comparison with the bank, and what is left to do about it."""
    check = check_month(context, source).bank
    mark = bank_mark(source, check)
    # A ledger that does not separate cash from bank cannot be compared with any statement.
    if check.state is BankState.UNDIVIDED:
        return replace(mark, word=_("No account column")), YearEndStep(Turn.NOBODY)
    if ledger is None or mark.is_tick:
        return mark, YearEndStep(Turn.NOBODY)
    if check.state is BankState.PARTIAL or (check.state is BankState.ABSENT and not source.own_statements):
        text = (
            _("A bank statement is needed even without transactions")
            if ledger.state is State.NIL
            else _("December's bank statement is missing")
        )
        mark = replace(mark, word=_("No bank statement"), look=State.DUE.look, icon=State.DUE.icon)
        return mark, YearEndStep(Turn.CLERK, text, files_button(_("Upload statement"), source))
    return mark, YearEndStep(
        Turn.CLERK,
        _("The ledger does not agree with the bank yet"),
        Button(_("View reconciliation"), mark.url),
    )

"""Words one message for the staff's group chat: who still has to review or submit what.

The message has only titles and states. File names, errors and reasons may name a person, and stay out.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.core.language import _, join_list, with_label, with_note
from generator.core.language.translate import translated_as
from generator.core.values.period import Period, month_name
from generator.desk.pages.board.entries import BoardEntry, Turn
from generator.desk.pages.board.month_board import MonthBoard
from generator.desk.pages.board.states import State
from generator.desk.pages.township.year_end.annual_tables import AnnualTables
from generator.desk.web.app_context import AppContext
from generator.read.folders.find_files import LEDGER
from generator.render.parts.number_text import month_day

_MOST_NAMED = 12


@dataclass(frozen=True, slots=True)
class OwedMessage:
    """A heading, and the title and lines of the part for reviewers and the part for clerks."""

    heading: str
    parts: Sequence[tuple[str, Sequence[str]]]


def owed_message(context: AppContext, board: MonthBoard) -> OwedMessage | None:
    """Return the message, or None if nobody owes anything."""
    villages = list(_entries_of_others(context, board))
    parts = []
    if to_review := list(_lines(villages, Turn.SUPERVISOR, board.month)):
        link = _("Review here: {address}").format(address=f"{context.require_county_desk().address}/review")
        parts.append((_("Supervisory committees, please review:"), [*to_review, link]))
    if to_submit := list(_lines(villages, Turn.CLERK, board.month)):
        parts.append((_("Clerks, please submit:"), to_submit))
    heading = _("[Village disclosure, {place}] Still missing on {day}").format(
        place=board.place, day=month_day(board.today)
    )
    return OwedMessage(heading, parts) if parts else None


def _entries_of_others(context: AppContext, board: MonthBoard) -> Iterator[tuple[str, list[BoardEntry]]]:
    """Yield each village's name and entries, without the drafts that the accountant herself holds."""
    places = context.require_account().places
    own_drafts = {f"/works/{upload.key}" for upload in context.drafts() if upload.places == places}
    annual = AnnualTables(context, board)
    for village, name, entries in board.by_village:
        if village is None:
            continue
        periodic = [entry for entry in entries if entry.item and not annual.includes(entry)]
        ledgers = [entry for entry in periodic if _is_ledger_of(entry, board.month)]
        rest = [entry for entry in periodic if not _is_ledger_of(entry, board.month)]
        ordered = [*ledgers, *annual.of(village).values(), *rest]
        yield name, [entry for entry in ordered if entry.url not in own_drafts]


def _is_ledger_of(entry: BoardEntry, month: Period) -> bool:
    return entry.item is not None and entry.item.name == LEDGER and entry.period == month


def _lines(villages: Sequence[tuple[str, Sequence[BoardEntry]]], turn: Turn, month: Period) -> Iterator[str]:
    """Yield a line for each village that has to act. Villages that owe the same tables share a line."""
    by_tables: dict[tuple[str, ...], list[str]] = {}
    for name, entries in villages:
        if titles := tuple(dict.fromkeys(_title(entry, month) for entry in entries if entry.turn is turn)):
            by_tables.setdefault(titles, []).append(name)
    for titles, names in by_tables.items():
        tables = join_list(titles[:_MOST_NAMED])
        if len(titles) > _MOST_NAMED:
            tables = _("{names} and others ({count} in total)").format(names=tables, count=len(titles))
        yield with_label(join_list(names), tables)


def _title(entry: BoardEntry, month: Period) -> str:
    title = entry.title
    if _is_ledger_of(entry, month):
        title = _("Ledgers for {month_name}").format(
            month=month.end.month, month_name=month_name(month.end.month)
        )
    elif entry.period and entry.period.end == month.end:
        # Only tables of other periods need to say which period is meant.
        title = translated_as(title.removeprefix(f"{entry.period.title} "), title)
    if entry.state in (State.DUE, State.WAITING):
        return title
    return with_note(title, entry.task or entry.state.word)

"""Finds the state of a village's annual statement, balance sheet and result."""

from __future__ import annotations

from dataclasses import replace

from generator.check.figures import money
from generator.core.language import N_, _, translate_message
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.desk.pages.board.entries import BoardEntry, Button, Turn, correction_button
from generator.desk.pages.board.month_board import MonthBoard
from generator.desk.pages.board.states import SHAREABLE, KnownPublication, State
from generator.desk.stores.record_status import RecordStatus
from generator.desk.web.app_context import AppContext
from generator.importer.documents.statements.read_statement import BALANCE, INCOME, INTERIM

# The titles of the annual tables, by item.
ANNUAL_TITLES = {
    "finance_summary": N_("Annual statement"),
    BALANCE: N_("Balance sheet"),
    INCOME: N_("Income and distribution"),
}


class AnnualTables:
    """The annual tables of the year that ends with the board's month."""

    def __init__(self, context: AppContext, board: MonthBoard) -> None:
        self._context = context
        self._year = Period.holding(board.month.end, "year")
        self._entries = {row.village.folder: row.entries for row in board.by_village if row.village}
        catalogue = context.whole_county().config.catalogue
        names = [name for name in ANNUAL_TITLES if board.is_year_end and name in catalogue.versions]
        items = (catalogue.governing(name, self._year) for name in names)
        self.items = [item for item in items if item is not None and item.takes("year")]

    def of(self, village: Village) -> dict[str, BoardEntry]:
        """Return the most pressing entry about each table that the village needs, by item."""
        return {
            item.name: replace(self._entry(village, item), title=translate_message(ANNUAL_TITLES[item.name]))
            for item in self.items
            if village.kind in item.applies_to and village.is_open_on(self._year.end)
        }

    def includes(self, entry: BoardEntry) -> bool:
        """Return whether an entry of the board is about one of the annual tables."""
        return any(self._stands_for(item, entry) for item in self.items)

    def _stands_for(self, item: DisclosureItem, table: BoardEntry | RecordStatus) -> bool:
        if table.item is None or table.period is None:
            return False
        # An interim form is cumulative, so that of the last quarter states the whole year.
        if table.item.name == INTERIM.get(item.name):
            return table.period.end == self._year.end
        return table.item.name == item.name and table.period == self._year

    def _entry(self, village: Village, item: DisclosureItem) -> BoardEntry:
        entries = [
            board_entry
            for board_entry in self._entries[village.folder]
            if self._stands_for(item, board_entry)
        ]
        owed = [entry for entry in entries if entry.state in (State.DUE, State.OVERDUE)]
        begun = [entry for entry in entries if entry not in owed and entry.state is not State.OLD_DRAFT]
        begun.sort(key=lambda board_entry: board_entry.turn is Turn.NOBODY)
        statuses = self._context.statuses.last(village).values()
        records = [record for record in statuses if record.name and self._stands_for(item, record)]
        if begun:
            differing = next((record for record in records if record.closing_difference), None)
            if differing and not differing.error and begun[0].state in (*SHAREABLE, State.HELD):
                return _to_correct(begun[0], village, differing)
            return begun[0]
        if records:
            # The board lists a table that was approved before December under that earlier month.
            state = KnownPublication.at(self._context).state_of(village, records[0], None)
            return BoardEntry("", State.NIL if records[0].is_nil else state)
        line = {"line.village": village.slug, "line.item": item.name, "line.period": self._year.text}
        button = Button(_("Submit tables"), "/packet", line, takes_files=True)
        return BoardEntry("", owed[0].state if owed else State.DUE, Turn.CLERK, button=button)


def _to_correct(entry: BoardEntry, village: Village, record: RecordStatus) -> BoardEntry:
    """Return the entry of a table whose closing balance is not December's."""
    difference = record.closing_difference
    wording = (
        _("{amount} yuan less than December's closing balance")
        if difference < 0
        else _("{amount} yuan more than December's closing balance")
    )
    note = wording.format(amount=money(abs(difference)))
    button = correction_button(_("Correct"), village, record)
    return replace(entry, state=State.HELD, turn=Turn.CLERK, note=note, task="", button=button)

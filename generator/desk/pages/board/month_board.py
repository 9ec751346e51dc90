"""Arranges the entries of a person's villages as the month board: rows by whose turn it is, and a banner.

An entry is one table in one state (see ``entries``), and a "turn" is who has to act next. The "packet" is the
township accountant's view of one month's ledgers for all villages. An "office" is a county or township body
that publishes records as a village does.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum
from typing import NamedTuple

from generator.core.config.people import EVERYWHERE
from generator.core.language import _, join_statements, join_texts, pgettext, translate_term, with_label
from generator.core.values.item import CADENCES, DisclosureItem
from generator.core.values.period import Period
from generator.core.values.village import Village, distinct_names
from generator.desk.accounts.account import Account
from generator.desk.accounts.rights import Action, is_allowed
from generator.desk.pages.board.entries import (
    BoardEntry,
    Button,
    EntryMaker,
    Turn,
    VillageWork,
    work_by_village,
)
from generator.desk.pages.board.states import KnownPublication, State
from generator.desk.pages.sign_in.account_faults import AccountFault, account_faults
from generator.desk.pages.views.choices import place_titles
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.submission_service import GitRefusedError, Submission
from generator.desk.submissions.submission import EVERY_KIND
from generator.desk.web.app_context import AppContext
from generator.read.folders.find_files import LEDGER
from generator.render.parts.number_text import join_words, month_day

# More villages than this are shown one township at a time.
MOST_VILLAGES = 40
_MOST_COLUMNS = 3
_MOST_MONTHS = 24
_MOST_NAMED = 3
_OFFICES = ("county", "township")


class BoardTab(StrEnum):
    """The tabs of a township accountant's board. Other boards are a single list."""

    LEDGERS = "ledgers"
    YEAR_END = "year-end"
    OTHERS = "others"


class VillageEntries(NamedTuple):
    """The entries of one row. ``village`` is None for the work whose village was not recognised."""

    village: Village | None
    name: str
    entries: Sequence[BoardEntry]


@dataclass(frozen=True, slots=True)
class LedgerLine:
    """A village of the packet, and the most pressing entry about its ledger of the month."""

    village: Village
    name: str
    entry: BoardEntry | None


@dataclass(frozen=True, slots=True)
class BoardRow:
    """One village: the month's entries by column, what comes ``first``, and the ``others`` to unfold."""

    name: str
    cells: Sequence[Sequence[BoardEntry]]
    first: BoardEntry | None
    others: Sequence[BoardEntry]

    @property
    def turn(self) -> Turn:
        """Return whose turn it is in this village."""
        if self.first:
            return self.first.turn
        return Turn.NOBODY if any(self.cells) else Turn.IDLE


@dataclass(frozen=True, slots=True)
class Banner:
    """The next thing to do; without a ``button`` it only says how things stand."""

    heading: str
    text: str = ""
    button: Button | None = None


@dataclass(frozen=True, slots=True)
class TownshipTab:
    """A township to choose, and how many of its drafts or submissions wait for the person at the desk."""

    folder: str
    name: str
    waiting: int


@dataclass(frozen=True, slots=True)
class MonthBoard:
    """The first page of the desk."""

    place: str
    month: Period
    months: Sequence[Period]
    today: date
    deadline: str
    banner: Banner
    townships: Sequence[TownshipTab]
    township: str
    state: State | None
    counts: Mapping[State, int]
    columns: Sequence[str]
    groups: Sequence[tuple[str, Sequence[BoardRow]]]
    own_list: Sequence[tuple[str, Sequence[BoardEntry]]] | None  # replaces the rows if there is one village
    trouble: str  # why the submissions cannot be read
    refusal: str  # why the server refused to publish
    # Only a board with a packet has a ``tab`` and ``ledgers``. Its ``groups`` then omit the month's ledgers.
    tab: BoardTab | None
    ledgers: Sequence[LedgerLine]
    unfinished: int
    by_village: Sequence[VillageEntries]
    # Whether the month is the December of a year that is over.
    is_year_end: bool


def month_board(context: AppContext, snapshot: CountySnapshot, choice: Mapping[str, str]) -> MonthBoard:
    """Return the board for the ``month``, ``township``, ``tab`` and ``state`` in ``choice``."""
    today = context.day(snapshot)
    start = snapshot.config.settings.disclosure_start
    recent = list(_recent_months(today))
    month = _chosen_month(recent, snapshot, choice.get("month"))
    state = next((state for state in State if state == choice.get("state")), None)
    turns = _own_turn_first(context)

    submissions, trouble = _read_submissions(context)
    work = work_by_village(snapshot, submissions, context.drafts())
    proof = KnownPublication.at(context, has_submissions=bool(submissions))
    maker = EntryMaker(context, snapshot, proof)
    tabs = _township_tabs(snapshot, work, maker, own_turn=turns[0])
    tab = _chosen_tab(tabs, choice.get("township"))
    villages = _villages_of(tab, snapshot)

    by_village = list(_entries_by_village(snapshot, villages, work, maker, month))
    columns, all_rows = _table(by_village, month, snapshot, turns)
    rows = all_rows
    if context.has_packet and state is None:
        columns, rows = _table(
            [_without_packet(village_entries, month) for village_entries in by_village],
            month,
            snapshot,
            turns,
        )
    all_entries = [entry for _board_row, entries in rows for entry in entries]

    own_places = place_titles(context.account.places if context.account else (EVERYWHERE,), snapshot)
    has_one_village = len(snapshot.county.villages) == 1 and not context.has_packet
    # The month is a December that is over, and is not before the county began to publish.
    is_year_end = start <= month.end == Period.holding(month.end, "year").end < today
    months = _listed_months(recent, month, start, work)
    deadline = _deadline(context, snapshot, villages, month)
    banner = _staffing_banner(context, snapshot)
    if banner is None:
        banner = _banner(context, [row for row, _entries in all_rows], tabs)
    own_list = _entries_by_turn(context, all_entries, state, turns) if has_one_village else None
    refusal = proof.refusal if context.may(Action.READ) or context.county_desk else ""
    board_tab = None
    ledgers = []
    if context.has_packet:
        board_tab = _chosen_board_tab(choice.get("tab"), state, is_year_end=is_year_end)
        ledgers = list(_ledger_lines(by_village, month, snapshot))
    unfinished = sum(entry.is_pressing for entry in all_entries)
    return MonthBoard(
        place=tab.name if tab else own_places,
        month=month,
        months=months,
        today=today,
        deadline=deadline,
        banner=banner,
        townships=tabs,
        township=tab.folder if tab else "",
        state=state,
        counts=_state_counts(all_entries),
        columns=columns,
        groups=_rows_by_turn(context, rows, state, turns),
        own_list=own_list,
        trouble=trouble,
        refusal=refusal,
        tab=board_tab,
        ledgers=ledgers,
        by_village=by_village,
        is_year_end=is_year_end,
        unfinished=unfinished,
    )


def _table(
    by_village: Sequence[VillageEntries], month: Period, snapshot: CountySnapshot, turns: Sequence[Turn]
) -> tuple[list[str], list[tuple[BoardRow, Sequence[BoardEntry]]]]:
    """Return the titles of the columns, and the sorted rows, each with its entries."""
    of_month = [
        entry for village_entries in by_village for entry in village_entries.entries if _is_in(entry, month)
    ]
    items, has_rest = _columns(of_month, snapshot)
    rows = [
        (_row(name, entries, month, items, has_rest, turns), entries)
        for _village, name, entries in by_village
    ]
    rows.sort(key=lambda pair: _row_order(pair[0], turns))
    return [*(translate_term(item.title) for item in items), *([_("Others")] if has_rest else [])], rows


def _chosen_board_tab(requested: str | None, state: State | None, *, is_year_end: bool) -> BoardTab:
    # The packet has no filter by state, but a saved link may still ask for one.
    default = BoardTab.OTHERS if state else BoardTab.LEDGERS
    if requested == BoardTab.YEAR_END and not is_year_end:
        return default
    return next((tab for tab in BoardTab if tab == requested), default)


def _is_in_packet(entry: BoardEntry, month: Period) -> bool:
    is_ledger = entry.item is not None and entry.item.name == LEDGER
    return is_ledger and _is_in(entry, month) and entry.state is not State.OLD_DRAFT


def _without_packet(row: VillageEntries, month: Period) -> VillageEntries:
    return row._replace(entries=[entry for entry in row.entries if not _is_in_packet(entry, month)])


def _ledger_lines(
    by_village: Sequence[VillageEntries], month: Period, snapshot: CountySnapshot
) -> Iterator[LedgerLine]:
    kinds = snapshot.config.catalogue.versions[LEDGER][-1].applies_to
    for village, name, entries in by_village:
        if village is None:
            continue
        entry = next((entry for entry in entries if _is_in_packet(entry, month)), None)
        if entry or (village.kind in kinds and village.is_open_on(month.end)):
            yield LedgerLine(village, name, entry)


def _chosen_month(months: Sequence[Period], snapshot: CountySnapshot, requested: str | None) -> Period:
    """Return the requested month, or else the one whose tables are due. ``months`` are newest first."""
    for month in months:
        if month.text == requested:
            return month
    # Last month's tables are due now, unless the villages only begin to disclose this month.
    has_begun = snapshot.config.settings.disclosure_start <= months[1].end
    if has_begun and any(village.is_open_on(months[1].end) for village in snapshot.county.villages):
        return months[1]
    return months[0]


def _own_turn_first(context: AppContext) -> list[Turn]:
    """Return the order of the board's groups, beginning with the work of the person who is signed in."""
    only_approves = not context.may(Action.PREPARE) and context.may(Action.APPROVE)
    own_turn = Turn.SUPERVISOR if only_approves else Turn.CLERK
    return [own_turn, *(turn for turn in Turn if turn is not own_turn)]


def _read_submissions(context: AppContext) -> tuple[Sequence[Submission], str]:
    """Return the submissions and "", or no submissions and the reason why they cannot be read."""
    try:
        return context.submissions(Action.OVERVIEW, EVERY_KIND), ""
    except GitRefusedError as refused:
        return [], str(refused)


def _chosen_tab(tabs: Sequence[TownshipTab], requested: str | None) -> TownshipTab | None:
    """Return the requested township, or else the first in which work is waiting, or else the first."""
    if not tabs:
        return None
    for tab in tabs:
        if tab.folder == requested:
            return tab
    return next((tab for tab in tabs if tab.waiting), tabs[0])


def _villages_of(tab: TownshipTab | None, snapshot: CountySnapshot) -> list[Village]:
    if tab is None:
        return list(snapshot.county.villages)
    return [village for village in snapshot.county.villages if _township_of(village) == tab.folder]


def _entries_by_village(
    snapshot: CountySnapshot,
    villages: Sequence[Village],
    work: Mapping[str, VillageWork],
    maker: EntryMaker,
    month: Period,
) -> Iterator[VillageEntries]:
    """Yield the name and entries of each row, beginning with the work whose village was not recognised.

    An office, or a village that is not open in ``month``, gets a row only if it has entries.
    """
    if "" in work and (unplaced := maker.without_village(work[""])):
        yield VillageEntries(None, pgettext("heading", "Village unknown"), unplaced)
    names = distinct_names(villages, snapshot.county.townships)
    for village in villages:
        entries = maker.of_village(village, work.get(village.folder, VillageWork()), month)
        if entries or (village.kind not in _OFFICES and village.is_open_on(month.end)):
            yield VillageEntries(village, names[village.folder], entries)


def _row_order(row: BoardRow, turns: Sequence[Turn]) -> tuple[int, int]:
    return turns.index(row.turn), row.first.state.rank if row.first else 0


def _state_counts(entries: Sequence[BoardEntry]) -> dict[State, int]:
    """Return the number of entries in each state that occurs, in the order of ``State``."""
    counts = Counter(entry.state for entry in entries)
    return {state: counts[state] for state in State if counts[state]}


def _rows_by_turn(
    context: AppContext,
    rows: Sequence[tuple[BoardRow, Sequence[BoardEntry]]],
    state: State | None,
    turns: Sequence[Turn],
) -> list[tuple[str, list[BoardRow]]]:
    """Group the rows by whose turn it is; with a ``state``, only those that have an entry in that state."""
    listed = []
    for row, entries in rows:
        if state is None or any(entry.state is state for entry in entries):
            listed.append(row)
    groups = []
    for turn in turns:
        members = [row for row in listed if row.turn is turn]
        if members:
            groups.append((group_title(context, turn), members))
    return groups


def _entries_by_turn(
    context: AppContext, entries: Sequence[BoardEntry], state: State | None, turns: Sequence[Turn]
) -> list[tuple[str, list[BoardEntry]]]:
    """Group the entries by whose turn it is; with a ``state``, only those in that state."""
    listed = [entry for entry in entries if state in (None, entry.state)]
    return [
        (group_title(context, turn), [board_entry for board_entry in listed if board_entry.turn is turn])
        for turn in turns
    ]


def _listed_months(
    recent: Sequence[Period], chosen: Period, start: date, work: Mapping[str, VillageWork]
) -> list[Period]:
    """Return the months of the menu: those since the county's ``start``, and earlier ones that have work.

    A new county owes nothing for last month, but that month's ledgers are usually the first to be submitted.
    """
    stems = {
        key[1]
        for village_work in work.values()
        for key in (*village_work.drafts, *village_work.submissions)
        if key
    }
    return [month for month in recent if start <= month.end or month == chosen or month.text in stems]


def _recent_months(today: date) -> Iterator[Period]:
    """Yield the months that the board can show, beginning with this one."""
    month = Period.holding(today, "month")
    for _number in range(_MOST_MONTHS):
        yield month
        month = Period.holding(month.start - timedelta(days=1), "month")


def _is_in(entry: BoardEntry, month: Period) -> bool:
    return entry.item is not None and month.start <= entry.day <= month.end


def _township_of(village: Village) -> str:
    return village.township or village.folder


def _township_tabs(
    snapshot: CountySnapshot, work: Mapping[str, VillageWork], maker: EntryMaker, own_turn: Turn
) -> list[TownshipTab]:
    """Return the townships to choose from; none if all villages fit one page."""
    villages = snapshot.county.villages
    names = {township.folder: township.name for township in snapshot.county.townships}
    waiting = dict.fromkeys(map(_township_of, villages), 0)
    if len(villages) <= MOST_VILLAGES or len(waiting) == 1:
        return []
    for village in villages:
        if village.folder in work:
            waiting[_township_of(village)] += maker.count_waiting(work[village.folder], own_turn)
    tabs = [
        TownshipTab(folder, names.get(folder, _("County offices")), count)
        for folder, count in waiting.items()
    ]
    return sorted(tabs, key=lambda tab: tab.folder not in names)


def _columns(entries: Sequence[BoardEntry], snapshot: CountySnapshot) -> tuple[list[DisclosureItem], bool]:
    """Return the items that get a column, the most frequent and the featured first, and if others remain."""
    items = {entry.item.name: entry.item for entry in entries if entry.item}
    counts = Counter(entry.item.name for entry in entries if entry.item)
    featured = snapshot.config.settings.doors
    ordered = sorted(
        items.values(),
        key=lambda item: (
            CADENCES.index(item.cadence),
            item.name not in featured,
            -counts[item.name],
            item.name,
        ),
    )
    has_rest = len(ordered) > _MOST_COLUMNS
    # The column "Others" takes the place of the last item.
    return ordered[: _MOST_COLUMNS - has_rest], has_rest


def _row(
    name: str,
    entries: Sequence[BoardEntry],
    month: Period,
    items: Sequence[DisclosureItem],
    has_rest: bool,
    turns: Sequence[Turn],
) -> BoardRow:
    columns = [item.name for item in items]
    cells: list[list[BoardEntry]] = [[] for _column in range(len(columns) + has_rest)]
    for entry in entries:
        if entry.item is not None and _is_in(entry, month):
            # An item without a column of its own goes into the last one, "Others".
            cells[columns.index(entry.item.name) if entry.item.name in columns else -1].append(entry)
    ordered = sorted(entries, key=lambda entry: turns.index(entry.turn))
    pressing = [entry for entry in ordered if entry.is_pressing]
    first = next(iter(pressing), None)
    if first is None:
        with_notes = (entry for cell in cells for entry in cell if entry.note)
        first = next((entry for entry in with_notes if entry.state is not State.OLD_DRAFT), None)
    # An entry that is alone in its cell is shown there in full, and is repeated only if it is pressing.
    alone = {id(cell[0]) for cell in cells[: len(columns)] if len(cell) == 1}
    others = []
    for entry in ordered:
        if entry is not first and (entry.is_pressing or id(entry) not in alone):
            others.append(entry)
    return BoardRow(name, cells, first, others)


def group_title(context: AppContext, turn: Turn) -> str:
    """Return the heading of the rows that wait for ``turn``, as the person at the desk reads it."""
    if turn is Turn.CLERK:
        return _("Your turn") if context.may(Action.PREPARE) else _("With the village")
    if turn is Turn.SUPERVISOR:
        return (
            _("For your review")
            if context.account and context.may(Action.APPROVE)
            else _("With the supervisors")
        )
    if turn is Turn.IDLE:
        return _("No tables")
    return _("With the county's server") if turn is Turn.SERVER else _("Done")


def _deadline(
    context: AppContext, snapshot: CountySnapshot, villages: Sequence[Village], month: Period
) -> str:
    """Return the nearest day still to come by which something of the month is to be public."""
    today = context.day(snapshot)
    dues = [
        record.due
        for village in villages
        for record in context.statuses.last(village).values()
        if not record.name and record.due and record.due.day >= today and record.period.end == month.end
    ]
    due = min(dues, key=lambda due: (not due.is_binding, due.day), default=None)
    if due is None:
        return ""
    sentence = (
        _("Publish by {day}; days left: {days}")
        if due.is_binding
        else _("Suggested by {day}; days left: {days}")
    )
    return sentence.format(day=month_day(due.day), days=(due.day - today).days)


def _banner(context: AppContext, rows: Sequence[BoardRow], tabs: Sequence[TownshipTab]) -> Banner:
    acts = context.may(Action.PREPARE) or context.may(Action.APPROVE)
    if acts:
        for row in rows:
            entry = row.first
            if entry and entry.button and (entry.turn is Turn.SUPERVISOR or context.may(Action.PREPARE)):
                subject = join_texts(" ", (row.name, entry.title)) if entry.item else entry.title
                heading = with_label(subject, entry.task or entry.state.word)
                return Banner(heading, entry.note, entry.button)
        for tab in tabs:
            if tab.waiting:
                heading = _("{name}: {count} waiting for you").format(name=tab.name, count=tab.waiting)
                return Banner(heading, button=Button(pgettext("button", "Open"), f"/?township={tab.folder}"))
    unfinished = sum(row.turn not in (Turn.NOBODY, Turn.IDLE) for row in rows)
    idle = sum(row.turn is Turn.IDLE for row in rows)
    if unfinished:
        text = _("Villages not done yet: {count}").format(count=unfinished)
    elif idle:
        text = _("Villages with no table this month: {count}").format(count=idle)
    else:
        text = _("Every village below is done")
    if not acts:
        return Banner(text)
    return Banner(_("Nothing on this page waits for you") if tabs else _("Nothing is waiting for you"), text)


def _staffing_banner(context: AppContext, snapshot: CountySnapshot) -> Banner | None:
    """Return the administrator's banner, while a village lacks somebody who hands in or who approves."""
    if not context.may(Action.MANAGE):
        return None
    by_place: dict[str, list[Account]] = {}
    accounts = context.require_county_desk().accounts.all()
    faults = account_faults(context, accounts)
    for account in accounts:
        if account.number not in faults:
            for place in account.places:
                by_place.setdefault(place, []).append(account)
    gaps = []
    today = context.day(snapshot)
    names = distinct_names(snapshot.county.villages, snapshot.county.townships)
    for village in snapshot.county.villages:
        people = [
            account
            for place in (village.folder, village.township, EVERYWHERE)
            for account in by_place.get(place, ())
        ]
        lacking = [
            title
            for action, title in (
                (Action.PREPARE, _("a clerk")),
                (Action.APPROVE, _("a reviewer")),
            )
            if not any(is_allowed(account, action, [village.folder]) for account in people)
        ]
        if lacking and village.kind not in _OFFICES and village.is_open_on(today):
            gaps.append(
                _("{village} lacks {people}").format(
                    village=names[village.folder], people=join_words(lacking)
                )
            )
    if not gaps:
        return None
    text = join_statements(gaps[:_MOST_NAMED]) + (_("; and others. ") if len(gaps) > _MOST_NAMED else _(". "))
    heading = _("Villages without a clerk or a reviewer: {count}").format(count=len(gaps))
    for account in accounts:
        fault = faults.get(account.number)
        if fault is not None and fault is not AccountFault.CLOSED_VILLAGE:
            text += _("“{name}”: {advice}").format(name=account.name, advice=fault.advice)
            return Banner(heading, text, Button(_("See this account"), f"/accounts/{account.number}"))
    return Banner(
        heading,
        text + _("Invitations that are not accepted yet do not count."),
        Button(_("Invite"), "/accounts"),
    )

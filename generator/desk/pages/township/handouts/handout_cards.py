"""Gathers the three cards of a township's board, and the banner that announces them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.core.language import join_list, join_statements
from generator.core.language.translate import _, ngettext
from generator.desk.pages.board.month_board import Banner, MonthBoard
from generator.desk.pages.board.states import State
from generator.desk.pages.township.handouts.month_handouts import Handout, month_handouts
from generator.desk.pages.township.handouts.owed_message import OwedMessage, owed_message
from generator.desk.pages.township.packet.month_packet import MonthPacket
from generator.desk.web.app_context import AppContext

_MOST_NAMED = 3


@dataclass(frozen=True, slots=True)
class HandoutCards:
    """The cards come before the board's table if they have a ``banner``, and after it otherwise."""

    handouts: Sequence[Handout]
    owed: OwedMessage | None
    banner: Banner | None


def handout_cards(context: AppContext, board: MonthBoard, packet: MonthPacket) -> HandoutCards:
    """Return the cards. No record is read: the browser asks for the previewed message separately."""
    villages = [row.village for row in board.by_village if row.village]
    handouts = sorted(
        month_handouts(context, villages, board.month), key=lambda handout: not handout.is_correction
    )
    # Files that are not submitted yet are more urgent than posters.
    is_busy = packet.ledgers or packet.unplaced or (packet.banner and packet.banner.button)
    return HandoutCards(handouts, owed_message(context, board), None if is_busy else _banner(board, handouts))


def _banner(board: MonthBoard, handouts: Sequence[Handout]) -> Banner | None:
    public = sum(line.entry is not None and line.entry.state is State.LIVE for line in board.ledgers)
    if not public:
        return None
    heading = ngettext(
        "The ledger of {count} village is public and ready to post and share",
        "The ledgers of {count} villages are public and ready to post and share",
        public,
    ).format(count=public)
    text = ""
    earlier = (handout for handout in handouts if handout.record.last_day < board.month.start)
    corrections = sum(handout.is_correction for handout in earlier)
    if corrections:
        text += ngettext(
            "There is also {count} correction.", "There are also {count} corrections.", corrections
        ).format(count=corrections)
    if others := list(_other_villages(board)):
        text += join_statements(others) + _(". ")
    return Banner(heading, text)


def _other_villages(board: MonthBoard) -> Iterator[str]:
    """Yield a phrase for each state in which a ledger is not public."""
    for state in State:
        names = [line.name for line in board.ledgers if line.entry and line.entry.state is state]
        if not names or state is State.LIVE:
            continue
        villages = join_list(names[:_MOST_NAMED])
        if len(names) > _MOST_NAMED:
            villages = _("{names} and others ({count} villages)").format(names=villages, count=len(names))
        yield _("{villages}: {state}").format(villages=villages, state=state.word)

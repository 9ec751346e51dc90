"""Arranges the rows of a township's packet, and words its banner.

The package's docstring describes the packet. An "unplaced" file is one whose village or table is unknown.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.core.language.translate import N_, NP_, _, ngettext, translate_message
from generator.core.values.table import known_sum
from generator.desk.accounts.rights import Action
from generator.desk.pages.board.entries import Button
from generator.desk.pages.board.month_board import Banner, MonthBoard
from generator.desk.pages.township.packet.ledger_questions import unplaced_question
from generator.desk.pages.township.packet.packet_rows import PacketRow, Stage, packet_row
from generator.desk.pages.township.packet.statement_questions import unplaced_statement_question
from generator.desk.pages.township.packet.village_month import own_drafts, village_months
from generator.desk.stores.month_checks import Figures
from generator.desk.web.app_context import AppContext

_TITLES = {
    Stage.ASKED: NP_("for the clerk", "Questions"),
    Stage.MISSING: N_("No file"),
    Stage.READY: N_("Ready"),
    Stage.SUBMITTED: N_("Submitted"),
}


@dataclass(frozen=True, slots=True)
class StageGroup:
    """The rows of one stage. ``villages`` counts those that are not files of an unknown village."""

    title: str
    rows: Sequence[PacketRow]
    villages: int
    total: Figures | None

    @property
    def height(self) -> int:
        """Return the number of the group's lines in the table."""
        return sum(1 + row.has_second_line for row in self.rows) + (self.total is not None)


@dataclass(frozen=True, slots=True)
class MonthPacket:
    """The ledgers' tab of the board. ``banner`` is None once every village is submitted."""

    groups: Sequence[StageGroup]
    banner: Banner | None
    # The numbers of files that are not submitted yet.
    ledgers: int
    statements: int
    unplaced: int


def month_packet(context: AppContext, board: MonthBoard) -> MonthPacket:
    """Return the packet of the board's villages and month."""
    sources = list(village_months(context, [line.village for line in board.ledgers], board.month))
    unplaced = list(_unplaced_rows(context))
    rows = [
        packet_row(context, source, line.name, line.entry)
        for source, line in zip(sources, board.ledgers, strict=True)
    ]
    groups = []
    for stage, title in _TITLES.items():
        stage_rows = [row for row in rows if row.stage is stage]
        listed = [*unplaced, *stage_rows] if stage is Stage.ASKED else stage_rows
        if listed:
            has_total = stage is Stage.READY and len(stage_rows) > 1
            groups.append(
                StageGroup(
                    translate_message(title),
                    listed,
                    len(stage_rows),
                    _total(stage_rows) if has_total else None,
                )
            )
    drafts = (draft for source in sources for draft in source.drafts)
    files = {(draft.upload.key, file) for draft in drafts for file, _sheet in draft.table.sheets}
    unsent = (source for source in sources if source.drafts or not source.has_ledger)
    statements = sum(len(source.own_statements) for source in unsent)
    return MonthPacket(groups, _banner(rows, len(unplaced)), len(files), statements, len(unplaced))


def _unplaced_rows(context: AppContext) -> Iterator[PacketRow]:
    for upload in own_drafts(context):
        if not upload.found.paths:
            yield PacketRow("", Stage.ASKED, unplaced_question(context.read(upload)))
    for statement in context.require_county_desk().packets.statements(""):
        if context.may(Action.PACKET, statement.folders):
            yield PacketRow("", Stage.ASKED, unplaced_statement_question(statement))


def _total(rows: Sequence[PacketRow]) -> Figures:
    columns = zip(*(row.figures for row in rows), strict=True)
    return Figures(*(known_sum(column) for column in columns))


def _banner(rows: Sequence[PacketRow], unplaced: int) -> Banner | None:
    ready = [row for row in rows if row.stage is Stage.READY]
    count = len(ready)
    if not ready:
        asked = unplaced + sum(row.stage is Stage.ASKED for row in rows)
        if asked:
            return Banner(
                ngettext(
                    "There is {count} question about this month's ledgers",
                    "There are {count} questions about this month's ledgers",
                    asked,
                ).format(count=asked)
            )
        if missing := sum(row.stage is Stage.MISSING for row in rows):
            return Banner(
                ngettext(
                    "{count} village's ledger has not been added yet",
                    "{count} villages' ledgers have not been added yet",
                    missing,
                ).format(count=missing)
            )
        return None
    if all(row.agrees for row in ready):
        heading = ngettext(
            "{count} village's ledger reconciles and is ready to submit",
            "{count} villages' ledgers reconcile and are ready to submit",
            count,
        )
    else:
        heading = ngettext(
            "{count} village's ledger is ready to submit",
            "{count} villages' ledgers are ready to submit",
            count,
        )
    text = _(
        "Each village is reviewed separately, and is published after its own supervisory committee signs."
    )
    if left := sum(row.stage in (Stage.ASKED, Stage.MISSING) for row in rows):
        text += ngettext(
            " {count} other village is not included.", " {count} other villages are not included.", left
        ).format(count=left)
    label = ngettext("Submit {count} village", "Submit {count} villages", count).format(count=count)
    button = Button(label, "/packet/submit", {"rows": " ".join(row.digest for row in ready)})
    return Banner(heading.format(count=count), text, button)

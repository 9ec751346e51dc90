"""The data classes for a correction, its kinds, and all corrections of a village.

A "record" here is one data file. The "register" is a village's publications.csv. "Aspects" are the properties
of a page that the publication log stores (state, totals, digests).
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import NamedTuple

from generator._internal.diff.file_diff import FileChanges, TableChange
from generator._internal.diff.row_updates import are_updates, is_kept_by_row, only_adds_receipts
from generator._internal.diff.table_diff import RowAt
from generator._internal.diff.text_table import ZERO, CompareProblem
from generator._internal.history.public_versions import PublicVersion, is_same_record
from generator._internal.messages import N_, _
from generator._internal.model.frozen import frozen
from generator._internal.model.shown_records import ShownState
from generator._internal.records.record_path import RecordPath

RowPlace = tuple[str, str, int | str]


class CorrectionKind(StrEnum):
    """What happened to a published record."""

    CHANGED = "changed"
    REMOVED = "removed"
    RESTORED = "restored"
    # The file got another period or name.
    MOVED = "moved"
    # The whole site was rolled back.
    PUT_BACK = "put back"
    # Only a line of the village's register records it.
    REGISTERED = "registered"
    # These three changed the page without touching the record's file.
    REGISTER = "register"
    RULES = "rules"
    LOOK = "look"
    # Personal data was purged from it.
    ERASED = "erased"


def kind_titles() -> dict[CorrectionKind, str]:
    """Return what each kind of correction is called."""
    return {
        CorrectionKind.CHANGED: _("改动"),
        CorrectionKind.REMOVED: _("整份撤下"),
        CorrectionKind.RESTORED: _("重新放上"),
        CorrectionKind.MOVED: _("换了期次或名称"),
        CorrectionKind.PUT_BACK: _("退回到以前公开的"),
        CorrectionKind.REGISTERED: _("更正"),
        CorrectionKind.REGISTER: _("登记改了"),
        CorrectionKind.RULES: _("规则改了"),
        CorrectionKind.LOOK: _("外观改了"),
        CorrectionKind.ERASED: _("清除了个人信息"),
    }


@frozen
class ShownChange:
    """A page change that the data file does not explain: the changed aspects' ``names``, and all values.

    ``money`` is the change of its totals, in 元. With ``is_of_village`` it affects all pages of the village;
    with ``is_same_file`` the same public file gives other totals than before.
    """

    names: tuple[str, ...]
    before: Mapping[str, str]
    after: Mapping[str, str]
    money: Decimal = ZERO
    is_of_village: bool = False
    is_same_file: bool = False


class Edit(NamedTuple):
    """The ``commit`` that made one part of a correction, and its ``reason`` as written, which is not masked.

    ``row`` is what ``row_place`` returns. ``column`` is "" for a row that came or went.
    """

    row: RowPlace
    column: str
    commit: str
    reason: str


def row_place(table: TableChange, kind: str, row: RowAt) -> RowPlace:
    """Return what tells an edited row from the others of its correction; a document's facts have no lines."""
    return table.part, kind, row.line or row.cells[0]


@frozen
class Correction:
    """One change of a published file: when, by which role, why, and what became of its rows.

    ``since`` is ``day``, but never earlier than that of the previous correction. ``followed_by`` counts the
    later periods that have its balance written into their opening. ``before`` and ``after`` are the old and
    the new public version, where the publication log names them. ``gone`` is the content of a deleted file.
    ``author`` is who pushed or signed, according to the log; ``role`` and the day ``claimed`` come from the
    commit and are unverified. ``shown`` is set where something other than the data file changed the page.
    ``logged_money`` is the amount according to the log, where the rows do not give it (a list of persons,
    debts with empty balances); ``opened`` is the change of opening balances that no earlier period explains;
    both are in 元. ``commits`` are the full ids of the commits that made it, and ``roles`` theirs,
    where ``role`` joins them; if they are several, ``edits`` say which made what.
    """

    path: str
    subject: RecordPath
    day: date
    role: str
    reason: str
    reviewed: str
    commit: str
    kind: CorrectionKind
    changes: FileChanges
    since: date
    followed_by: int = 0
    before: PublicVersion | None = None
    after: PublicVersion | None = None
    gone: FileChanges = field(default_factory=FileChanges)
    author: str = ""
    claimed: date | None = None
    shown: ShownChange | None = None
    logged_money: Decimal = ZERO
    opened: Decimal = ZERO
    commits: tuple[str, ...] = ()
    roles: tuple[str, ...] = ()
    # The corrected ledgers whose sums a statement only repeats; it then corrects nothing itself.
    follows: tuple[str, ...] = ()
    # A removal whose table is shown again; what differs then is a correction of its own.
    is_undone: bool = False
    # The later periods whose written opening followed it: path, and line of the log.
    followers: tuple[tuple[str, float], ...] = ()
    edits: tuple[Edit, ...] = field(default=(), repr=False)

    @property
    def is_replaced(self) -> bool:
        """Return whether another table took the place of the one that was shown last."""
        return any(table.is_replaced for table in self.changes.tables)

    @property
    def is_withheld(self) -> bool:
        """Return whether an error took the record off the site."""
        after = self.shown.after if self.shown else {}
        return self.kind == CorrectionKind.REMOVED and after.get("state") == ShownState.HELD

    @property
    def kind_title(self) -> str:
        """Return what happened to the record, in a word."""
        is_other = self.is_replaced and self.kind in (CorrectionKind.CHANGED, CorrectionKind.RESTORED)
        return _("整份换了") if is_other else kind_titles()[self.kind]

    @property
    def is_unexplained(self) -> bool:
        """Return whether a change of the file, or a part of it, has no reason."""
        # What fills the place of a removed table corrects nothing: the removal needed the reason.
        if self.shown is not None or (self.is_replaced and self.kind == CorrectionKind.RESTORED):
            return False
        silent = {(edit.row, edit.column) for edit in self.edits if not edit.reason}
        return not self.reason or any(
            (row_place(table, kind, row), column) in silent
            for table in self.changes.tables
            for kind, row, cells in table.entered.by_line()
            for column in ("", *(cell.column for cell in cells))
        )

    def of_row(self, row: RowPlace) -> Correction:
        """Return the correction with only the reasons that were given for one of its rows."""
        edits = tuple(edit for edit in self.edits if edit.row == row)
        reasons = dict.fromkeys(edit.reason for edit in edits if edit.reason)
        if not edits or not all(reason in self.reason for reason in reasons):
            return self  # what was masked in the whole stays so
        return replace(self, reason=_("；").join(reasons), edits=edits)

    @property
    def is_waiting(self) -> bool:
        """Return whether the next publication would be the first to show it."""
        return self.after is not None and not self.after.line

    @property
    def is_update(self) -> bool:
        """Return whether rows of a running register were only added or moved on, so that none was wrong."""
        item, tables = self.subject.item, self.changes.tables
        if self.kind != CorrectionKind.CHANGED or self.shown or item is None or not is_kept_by_row(item):
            return False
        return bool(tables) and all(
            not (table.difference.removed or table.difference.columns.removed)
            and all(are_updates(item, row.cells) for row in table.difference.changed)
            for table in tables
        )

    @property
    def adds_receipts(self) -> bool:
        """Return whether the record only got more receipts, which corrects nothing."""
        return self.kind == CorrectionKind.CHANGED and not self.shown and only_adds_receipts(self.changes)

    @property
    def is_renamed(self) -> bool:
        """Return whether the record got another period or name, also by a rollback."""
        if self.kind != CorrectionKind.PUT_BACK or self.before is None or self.after is None:
            return self.kind == CorrectionKind.MOVED
        return not is_same_record(self.before.path, self.after.path)

    @property
    def lost(self) -> PublicVersion | None:
        """Return the version, ``before`` or ``after``, that git history lacks; None if it has both."""
        if self.changes.refusal != LOST:
            return None
        return self.after if self.changes.unread == "after" else self.before


@frozen
class Arrival:
    """The ``commit``, and the published version (``shown``), that first contained a line of the register.

    ``commit`` is "" where that is not proved. Without ``is_proved`` the line may have been published earlier.
    """

    commit: str = ""
    shown: PublicVersion | None = None
    is_proved: bool = False


@frozen
class CorrectionHistory:
    """All corrections of one village, newest first; with ``is_shallow`` older ones may be missing.

    ``logged`` is the day on which each record first appears in the publication log. ``replaced`` are the
    logged versions that are no longer public, in order. ``arrivals`` are those of the register's corrections,
    by their line in it. ``purged`` has for each line of the log that follows a purge of the register the
    periods whose lines were changed besides. ``taken_back`` counts, by line of the log and record, the
    register's corrections that left it in the very commits that undid them.
    """

    entries: tuple[Correction, ...] = ()
    has_history: bool = False
    is_shallow: bool = False
    logged: Mapping[str, date] = field(default_factory=dict)
    replaced: tuple[PublicVersion, ...] = ()
    arrivals: Mapping[int, Arrival] = field(default_factory=dict)
    purged: Mapping[int, frozenset[str]] = field(default_factory=dict)
    taken_back: Mapping[tuple[int, str], int] = field(default_factory=dict)
    # By line of the log and record, the name that it had in another item's folder.
    moves: Mapping[tuple[int, str], str] = field(default_factory=dict)

    @property
    def is_known(self) -> bool:
        """Return whether pages can say anything about corrections, if only that there were none."""
        return self.has_history or bool(self.entries)

    @property
    def has_undated(self) -> bool:
        """Return whether something was changed and is not published yet: it has today's day."""
        return any(correction.is_waiting for correction in self.entries)

    def of(self, path: str) -> tuple[Correction, ...]:
        """Return the corrections of the record at ``path``, newest first."""
        return tuple(correction for correction in self.entries if correction.path == path)


NO_CORRECTIONS = CorrectionHistory()
# The publication log names a version that git history lacks.
LOST = CompareProblem(N_("公开过的内容在记录历史里找不到"))
# Two versions differed only in what a later purge erased from them.
ERASED_CHANGE = FileChanges(refusal=CompareProblem(N_("改动的地方后来作为个人信息清除了")))
# The content of a deleted file, where its last version is lost.
GONE_UNREAD = FileChanges(refusal=LOST, unread="before")

"""The data classes for a correction, its kinds, and all corrections of a village."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from enum import StrEnum

from generator._internal.diff.file_diff import FileChanges
from generator._internal.diff.text_table import ZERO, CompareProblem
from generator._internal.history.public_versions import PublicVersion, record_of
from generator._internal.messages import N_, _
from generator._internal.records.record_path import RecordPath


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


@dataclass(frozen=True, slots=True)
class ShownChange:
    """How a page changed beside its record's file: the ``names`` of the aspects, and all aspects' values.

    ``money`` is by how much its totals moved, in 元. One that ``is_of_village`` reaches all of its pages.
    """

    names: tuple[str, ...]
    before: Mapping[str, str]
    after: Mapping[str, str]
    money: Decimal = ZERO
    is_of_village: bool = False


@dataclass(frozen=True, slots=True)
class Correction:
    """One change of a published file: when, by which role, why, and what became of its rows.

    ``since`` is ``day``, but never before an earlier one's.
    ``followed_by`` counts the later periods that only carry on its balance. ``before`` is the version that
    was public until then and ``after`` the one that took its location, where the publication log names them.
    Of a file that was taken away ``gone`` is what had stood in it.

    ``author`` is who pushed or signed it, as the log says; ``role`` and the day ``claimed`` are only what its
    commit says. ``shown`` is set where the page changed by another road than the record's file.
    ``list_money`` is the amount where the log knows it better than the rows do, as of a list of persons;
    ``opened`` is by how much opening balances moved that no earlier period explains, both in 元.
    ``commits`` are all that made it, in full.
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
    list_money: Decimal = ZERO
    opened: Decimal = ZERO
    commits: tuple[str, ...] = ()

    @property
    def is_waiting(self) -> bool:
        """Return whether the next publication would be the first to show it."""
        return self.after is not None and not self.after.line

    @property
    def is_renamed(self) -> bool:
        """Return whether the record got another period or name, also by a rollback."""
        if self.kind != CorrectionKind.PUT_BACK or self.before is None or self.after is None:
            return self.kind == CorrectionKind.MOVED
        return record_of(self.before.path) != record_of(self.after.path)

    @property
    def lost(self) -> PublicVersion | None:
        """Return which of the two versions is in the history of the records no more; None where both are."""
        if self.changes.refusal != LOST:
            return None
        return self.after if self.changes.unread == "after" else self.before


@dataclass(frozen=True, slots=True)
class Arrival:
    """When a line entered the register: in which ``commit``, and with which version of it that was ``shown``.

    ``commit`` is "" where that is not proved. Without ``is_proved`` the line may have been shown earlier.
    """

    commit: str = ""
    shown: PublicVersion | None = None
    is_proved: bool = False


@dataclass(frozen=True, slots=True)
class CorrectionHistory:
    """All corrections of one village, newest first; with ``is_shallow`` older ones may be missing.

    ``logged`` is the day on which each record first appears in the publication log. ``replaced`` are the
    logged versions that are no longer public, in order. ``arrivals`` are those of the register's corrections,
    by their line in it. ``purged`` has for each line of the log that follows a purge of the register the
    periods whose lines were changed besides.
    """

    entries: tuple[Correction, ...] = ()
    has_history: bool = False
    is_shallow: bool = False
    logged: Mapping[str, date] = field(default_factory=dict)
    replaced: tuple[PublicVersion, ...] = ()
    arrivals: Mapping[int, Arrival] = field(default_factory=dict)
    purged: Mapping[int, frozenset[str]] = field(default_factory=dict)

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
# Said where the publication log knows a version that the history of the records does not hold.
LOST = CompareProblem(N_("公开过的内容在记录历史里找不到"))
# Said where two versions differed only in what a later purge erased from them.
ERASED_CHANGE = FileChanges(refusal=CompareProblem(N_("改动的地方后来作为个人信息清除了")))
# What stood in a file that was taken away, where its last version is lost.
GONE_UNREAD = FileChanges(refusal=LOST, unread="before")

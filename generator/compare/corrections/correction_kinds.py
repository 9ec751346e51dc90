"""The data classes for a correction, its kinds, and all corrections of a village.

A "record" here is one data file. The "register" is a village's publications.csv. "Aspects" are the properties
of a page that the publication log stores (state, totals, digests).

The ``line`` of a published version is the number of its log entry, and 0 means that it is still "waiting" to
be published. A "follower" is a change that only repeats another correction's figures (see ``followers``). A
"reread" is an unchanged file that is read differently because a schema, a mapping or words.csv changed.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import NamedTuple

from generator.compare.changes.decisions import Decision, decision_of
from generator.compare.changes.meanings import BookAdded, EntriesArrived, Meaning, RefusedBySchema
from generator.compare.changes.rows.file_diff import FileChanges, TableChange, is_entered
from generator.compare.changes.rows.row_updates import (
    are_updates,
    has_own_edits,
    is_kept_by_row,
    only_adds_receipts,
    only_reports_progress,
)
from generator.compare.changes.rows.table_diff import RowAt
from generator.compare.changes.rows.text_table import ZERO, CompareProblem
from generator.compare.corrections.regroupings import Regrouping
from generator.compare.versions.public_versions import PublicVersion, is_same_record
from generator.core.language import N_, _
from generator.core.values.row_references import PageName, PageReferences
from generator.core.values.shown_records import ShownState
from generator.core.values.site_change import ChangeOfSite
from generator.read.record_path import RecordPath

# The table's part, what became of the row, and its line or field name, as in ("", "changed", 7).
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
    # The correction is declared in publications.csv, but no matching change of the file was found.
    REGISTERED = "registered"
    # The next three kinds change a page without touching the record's file: through publications.csv, through
    # the configuration, or through templates. A change of the site alone is a ``ChangeOfSite`` instead.
    REGISTER = "register"
    RULES = "rules"
    LOOK = "look"
    # Personal data was purged from the record's git history.
    ERASED = "erased"


def kind_titles() -> dict[CorrectionKind, str]:
    """Return what each kind of correction is called."""
    return {
        CorrectionKind.CHANGED: _("Changed"),
        CorrectionKind.REMOVED: _("Withdrawn entirely"),
        CorrectionKind.RESTORED: _("Restored"),
        CorrectionKind.MOVED: _("under another period or name"),
        CorrectionKind.PUT_BACK: _("reverted to an earlier published version"),
        CorrectionKind.REGISTERED: _("Corrections"),
        CorrectionKind.REGISTER: _("register changed"),
        CorrectionKind.RULES: _("settings changed"),
        CorrectionKind.LOOK: _("appearance changed"),
        CorrectionKind.ERASED: _("Personal data erased"),
    }


class ShownChange(NamedTuple):
    """A change to a page that was not caused by an edit of the page's own data file.

    ``before`` and ``after`` hold all logged properties (aspects) of the page, and ``names`` are those that
    changed. ``money`` is the change of the totals in yuan. ``is_of_village`` means that village.yaml
    changed. ``is_same_file`` means that an unchanged public file is now read differently.
    """

    names: tuple[str, ...]
    before: Mapping[str, str]
    after: Mapping[str, str]
    money: Decimal = ZERO
    is_of_village: bool = False
    is_same_file: bool = False


@dataclass(frozen=True, slots=True)
class Withdrawal:
    """What became of a public record that left the site.

    ``is_public`` means that the site may show its former figures. ``successors`` are the records that took
    its place, and ``refiled`` counts the rows that they have unchanged. ``masked`` are the words that
    were replaced by a mask on the way; ``without_masked`` hides them and empties the set.
    """

    is_public: bool
    successors: tuple[RecordPath, ...] = ()
    refiled: int = 0
    masked: frozenset[str] = field(default=frozenset(), repr=False)


class Edit(NamedTuple):
    """Links one changed cell or row of a correction to the commit that made the change.

    ``row`` is the result of ``row_place``. ``column`` is "" for an added or removed row. ``reason`` is the
    commit's own text, so it may still contain personal data.
    """

    row: RowPlace
    column: str
    commit: str
    reason: str


def row_place(table: TableChange, kind: str, row: RowAt) -> RowPlace:
    """Return a key that identifies an edited row within its correction.

    The key uses the row's line number. The fields of a document have none, so their names are used.
    """
    return table.part, kind, row.line or row.cells[0]


class CommitOrigin(NamedTuple):
    """The commits that contributed to a correction, and what they say about themselves."""

    # The full ids of the commits, and the roles that they state.
    commits: tuple[str, ...] = ()
    roles: tuple[str, ...] = ()
    # The authors' own commits, which reports cite. In ``commits``, a merge stands for the commits it merged.
    authored: tuple[str, ...] = ()
    # The date that the commit gives, which is not verified.
    claimed: date | None = None


class FollowChain(NamedTuple):
    """How a correction is linked to the changes that only repeat its figures."""

    # True if the change only carries a balance forward, restates one, or repeats corrected sums, and so is
    # not a mistake of its own. ``follows`` are the paths of the corrected records behind it, if any.
    only_follows: bool = False
    follows: tuple[str, ...] = ()
    # The later periods whose opening balance was edited to match this correction, as pairs of path and log
    # entry number.
    followers: tuple[tuple[str, float], ...] = ()
    # The number of later periods whose opening balance was edited to match.
    followed_by: int = 0


@dataclass(frozen=True, slots=True)
class Correction:
    """One change to a published file: when it was made, by which role, why, and which rows changed."""

    path: str
    subject: RecordPath
    day: date
    kind: CorrectionKind
    # The same as ``day``, but never earlier than the file's previous correction.
    since: date
    changes: FileChanges = field(default_factory=FileChanges)
    # The ``roles`` as one text. They come from the commits, and are not verified.
    role: str = ""
    reason: str = ""
    reviewed: str = ""
    commit: str = ""
    chain: FollowChain = field(default=FollowChain())
    # The old and the new published version, if the publication log has them.
    before: PublicVersion | None = None
    after: PublicVersion | None = None
    # The last published rows of a withdrawn record, without those that were refiled unchanged.
    gone: FileChanges = field(default_factory=FileChanges)
    # Who pushed or signed, according to the log.
    author: str = ""
    origin: CommitOrigin = field(default=CommitOrigin())
    # Set if something other than the data file changed the page.
    shown: ShownChange | None = None
    # The amount in yuan according to the log, for files whose rows do not give it: a list of persons, or
    # debts with derived balances.
    logged_money: Decimal = ZERO
    # The change of opening balances, in yuan, that no earlier period explains.
    opened: Decimal = ZERO
    # True for a removal whose table was published again later. Any difference in the restored table is a
    # separate correction.
    is_undone: bool = False
    # Which commit changed which cell, if there are several commits.
    edits: tuple[Edit, ...] = field(default=(), repr=False)
    # Set for a logged removal, except that of a list of persons.
    withdrawal: Withdrawal | None = None
    # The next four fields are copied from ``changes.record_change.RecordChange``, which explains them.
    is_redefined: bool = False
    meanings: tuple[Meaning, ...] = ()
    withheld: frozenset[str] = field(default=frozenset(), repr=False)
    file_digest: str = ""
    # The paths of the other records that had, or now have, some of the corrected rows.
    sources: tuple[str, ...] = ()
    # True if rows only moved into or out of the file, which is not a correction.
    is_rearranged: bool = False
    # True if only a schema, a mapping or words.csv changed. The log decides whether the page changed too.
    is_reread: bool = False
    # The number of the publication or commit among those that changed the village, oldest first.
    position: int = 0
    # The file that was corrected, if its rows have since moved to ``path``. ``subject`` describes that file.
    former_path: str = ""

    @property
    def edited_path(self) -> str:
        """Return the path of the file in which the correction was made."""
        return self.former_path or self.path

    @property
    def decision(self) -> Decision | None:
        """Return the kind of decision that the correction changed or withdrew, if any."""
        if self.is_undone:
            return None
        return decision_of(self.subject.item, (*self.changes.tables, *self.gone.tables), self.meanings)

    @property
    def adds_book(self) -> bool:
        """Return whether a file was added to a published period. Like any new record, it needs no reason."""
        return any(isinstance(meaning, BookAdded) for meaning in self.meanings)

    @property
    def only_follows_schema(self) -> bool:
        """Return whether a schema changed the record's columns, and no row was edited."""
        return self.is_redefined and not any(table.entered for table in self.changes.tables)

    @property
    def is_refused_by_schema(self) -> bool:
        """Return whether an edit of the schema, and not of the file, took the record off the site."""
        return any(isinstance(meaning, RefusedBySchema) for meaning in self.meanings)

    @property
    def is_replaced(self) -> bool:
        """Return whether the last published table was replaced by a different table, rather than edited."""
        return any(table.is_replaced for table in self.changes.tables)

    @property
    def is_withheld(self) -> bool:
        """Return whether an error took the record off the site."""
        after = self.shown.after if self.shown else {}
        return self.kind == CorrectionKind.REMOVED and after.get("state") == ShownState.HELD

    @property
    def has_successor(self) -> bool:
        """Return whether a withdrawn record stays off the site, and other records took its place."""
        return self.withdrawal is not None and bool(self.withdrawal.successors) and not self.is_undone

    @property
    def is_plain_withdrawal(self) -> bool:
        """Return whether a record was deleted and stays off the site, and no other took its place."""
        is_withdrawn = self.withdrawal is not None and not (self.is_undone or self.is_withheld)
        return is_withdrawn and not self.has_successor

    @property
    def kind_title(self) -> str:
        """Return a short label for the kind of correction, as readers see it."""
        if self.is_progress:
            return _("Update")
        if self.is_rearranged:
            return _("rows moved between files")
        is_other = self.is_replaced and self.kind in (CorrectionKind.CHANGED, CorrectionKind.RESTORED)
        return _("replaced entirely") if is_other else kind_titles()[self.kind]

    @property
    def is_only_logged(self) -> bool:
        """Return whether a page changed, and no commit that could have given a reason is known."""
        return self.shown is not None and not (self.is_reread and self.commit)

    @property
    def is_unexplained(self) -> bool:
        """Return whether a change of the file, or a part of it, has no reason.

        No reason is needed if only the log knows the change, or if a different table follows a removed one.
        """
        # A different table in the place of a removed one needs no reason: the removal already needed one.
        is_successor = self.is_replaced and self.kind == CorrectionKind.RESTORED
        if self.is_only_logged or is_successor or self.adds_book or self.only_follows_schema:
            return False
        return not self.reason or bool(self.silent_rows)

    @property
    def silent_rows(self) -> frozenset[RowPlace]:
        """Return the listed rows that have an edit by a commit without a reason."""
        silent = {(edit.row, edit.column) for edit in self.edits if not edit.reason}
        if not silent:
            return frozenset()
        listed = {
            (row_place(table, kind, row), column)
            for table in self.changes.tables
            for kind, row, cells in table.entered.by_line()
            for column in ("", *(cell.column for cell in cells))
        }
        return frozenset(row for row, _column in silent & listed)

    @property
    def is_waiting(self) -> bool:
        """Return whether the change has not been published yet."""
        return self.after is not None and not self.after.line

    @property
    def is_update(self) -> bool:
        """Return whether the change only adds rows or reports progress, so that nothing had been wrong.

        This applies only to an added book, to plans, and to tables whose rows are independent of each other.
        """
        if self.is_progress or self.adds_book:
            return True
        item, tables = self.subject.item, self.changes.tables
        if self.kind != CorrectionKind.CHANGED or self.shown or item is None or not is_kept_by_row(item):
            return False
        for table in tables:
            difference = table.difference
            if difference.removed or difference.columns.removed:
                return False
            if not all(are_updates(item, row.cells) for row in difference.changed):
                return False
        return bool(tables)

    @property
    def is_progress(self) -> bool:
        """Return whether the change only reports how much more of a plan has been carried out."""
        is_edit = self.kind == CorrectionKind.CHANGED and not (self.shown or self.meanings)
        return is_edit and only_reports_progress(self.subject.item, self.changes)

    @property
    def adds_receipts(self) -> bool:
        """Return whether the change only attaches more receipts, which is not a correction."""
        is_edit = self.kind == CorrectionKind.CHANGED and not (self.shown or self.meanings)
        return is_edit and only_adds_receipts(self.changes)

    def as_follower_of(self, causes: tuple[str, ...]) -> Correction:
        """Return this change, marked as only repeating the corrected records at the paths ``causes``."""
        return replace(self, chain=self.chain._replace(only_follows=True, follows=causes))

    @property
    def only_carries(self) -> bool:
        """Return whether no row was edited, and only the balances followed an earlier period."""
        return self.chain.only_follows and not is_entered(self.changes)

    @property
    def only_receives_from(self) -> list[str]:
        """Return the paths of the periods whose entries moved here; none if anything else changed too."""
        sources = [meaning.source for meaning in self.meanings if isinstance(meaning, EntriesArrived)]
        if not sources or len(sources) < len(self.meanings) or self.opened or has_own_edits(self.changes):
            return []
        return sources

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


class Arrival(NamedTuple):
    """The ``commit`` and the published version (``shown``) that first had a row of publications.csv.

    ``commit`` is "" if it cannot be determined. If ``is_proved`` is false, the row may have been published
    earlier.
    """

    commit: str = ""
    shown: PublicVersion | None = None
    is_proved: bool = False


@dataclass(frozen=True, slots=True)
class CorrectionHistory:
    """All corrections of one village."""

    # Newest first.
    entries: tuple[Correction, ...] = ()
    has_history: bool = False
    # Whether the clone is shallow, so that older corrections may be missing.
    is_shallow: bool = False
    # The date on which each record first appears in the publication log.
    logged: Mapping[str, date] = field(default_factory=dict)
    # The logged versions that are no longer public, in order.
    replaced: tuple[PublicVersion, ...] = ()
    # The first appearance of each declared correction, by its line number in publications.csv.
    arrivals: Mapping[int, Arrival] = field(default_factory=dict)
    # For each log entry that follows a purge of publications.csv: the periods whose rows were also edited.
    purged: Mapping[int, frozenset[str]] = field(default_factory=dict)
    # By log entry and record: how many declarations were removed by the commit that reverted the correction.
    taken_back: Mapping[tuple[int, str], int] = field(default_factory=dict)
    # For a record that moved to another item's folder: its former name, by log entry number and new name.
    moves: Mapping[tuple[int, str], str] = field(default_factory=dict)
    # The last published rows of the records that an error keeps off the site. ``with_shown`` finds the
    # removals of these records, and moves the rows there.
    withheld: tuple[Correction, ...] = ()
    # What schemas, mappings and words.csv changed. ``with_shown`` adds this to the logged changes of pages.
    rereads: tuple[Correction, ...] = ()
    # The entries that ``with_register`` left out because they are ``is_rearranged``.
    rearranged: tuple[Correction, ...] = ()
    # The changes that are not in ``entries`` because they are ``only_follows``.
    followers: tuple[Correction, ...] = ()
    # The village's part of the county's changes, which are not corrections. ``with_shown`` finds them.
    site_changes: tuple[ChangeOfSite, ...] = ()
    # Set when ``entries`` are made ready for public pages: the same corrections, with the removed names.
    for_auditors: tuple[Correction, ...] = ()
    # The references of the pages whose rows were renumbered, moved or deleted after publication.
    references: Mapping[PageName, PageReferences] = field(default_factory=dict)
    # The publications that joined, split or renamed files, oldest first.
    regroupings: tuple[Regrouping, ...] = ()

    @property
    def is_known(self) -> bool:
        """Return whether pages can say anything about corrections, if only that there were none."""
        return self.has_history or bool(self.entries)

    @property
    def has_undated(self) -> bool:
        """Return whether any correction is still unpublished, and so provisionally carries today's date."""
        return any(correction.is_waiting for correction in self.entries)

    def of(self, path: str) -> tuple[Correction, ...]:
        """Return the corrections of the record at ``path``, newest first."""
        return tuple(correction for correction in self.entries if correction.path == path)


NO_CORRECTIONS = CorrectionHistory()
# The publication log names a version that git history lacks.
LOST = CompareProblem(N_("The published version cannot be found in the history of the records"))
# Two versions differed only in what a later purge erased from them.
ERASED_CHANGE = FileChanges(refusal=CompareProblem(N_("what changed was later erased as personal data")))
# The content of a deleted file, where its last version is lost.
GONE_UNREAD = FileChanges(refusal=LOST, unread="before")

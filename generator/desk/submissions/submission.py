"""The data classes that the web app and the submission service exchange."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from pathlib import Path

from generator.core.values.village import Village
from generator.importer.staging.table_csv import RowsDiff


@dataclass(frozen=True, slots=True)
class SubmittedTable:
    """One submitted table: its path, its content, and the version that it is based on."""

    village: Village
    item: str
    stem: str
    path: Path
    content: bytes
    # The SHA-256 of the target file when the clerk's upload began; "" if there was no file.
    seen: str
    # The cells of its line in publications.csv, without the reviewer's. Empty if it needs no line.
    register: Mapping[str, str]
    # Pairs of a kind and a text, which tell the reviewer how the amounts were reconciled.
    notes: tuple[tuple[str, str], ...] = ()
    # The version that a form showed. If that version awaits review, this table replaces it.
    includes: bytes | None = None
    # A ledger's private file of payees, handlers and approvers, if that file changes.
    parties: bytes | None = None


@dataclass(frozen=True, slots=True)
class NewSubmission:
    """The tables that a clerk submits together, with the clerk's role and the reason for a correction.

    ``beside`` holds the mapping files (confirmed layouts of sheets) that go with them, by path.
    ``on_named`` is called with the submission's name and paths, before any reviewer can see the submission.
    """

    tables: tuple[SubmittedTable, ...]
    role: str
    reason: str = ""
    beside: Mapping[Path, bytes] = field(default_factory=dict)
    on_named: Callable[[str, Sequence[str]], None] | None = None


class SubmissionStatus(StrEnum):
    """The status of a submission."""

    WAITING = "waiting"  # for a second person
    STALE = "stale"  # its base version has changed, or a newer submission replaces it
    LANDED = "landed"  # approved and merged
    RETURNED = "returned"  # to the clerk, by a reviewer
    UNDONE = "undone"  # withdrawn before approval, or reverted after it


class SubmissionKind(StrEnum):
    """What a submission asks a reviewer to sign. The two that bring no tables are called requests."""

    TABLES = "tables"
    POSTING = "posting"  # when and where approved tables went up on the notice board
    REVERT = "revert"  # of an approved submission


ONLY_TABLES = (SubmissionKind.TABLES,)
EVERY_KIND = tuple(SubmissionKind)


@dataclass(frozen=True, slots=True)
class Submission:
    """A stored submission and its status."""

    name: str  # the name of its branch
    titles: tuple[str, ...]  # one for each table
    paths: tuple[str, ...]  # the display paths of the tables
    role: str  # the role of its author
    reason: str
    moment: datetime  # when its status last changed
    state: SubmissionStatus
    reviewer: str = ""  # the reviewer's role; "" until it is reviewed
    commit: str = ""  # the merge; "" until it is approved
    answer: str = ""  # the reason for a rejection or a revert
    # The role that withdrew it while it waited, if that is not its author's.
    withdrawn_by: str = ""
    # The role of the author of a newer submission that replaces it.
    replaced_by: str = ""
    # Those of ``paths`` that are nil reports (本期无), which have no file.
    nil_paths: tuple[str, ...] = ()
    # The other roles whose rows a form has merged into it.
    earlier_roles: tuple[str, ...] = ()
    # It was withdrawn only because a later one holds its rows.
    is_merged: bool = False
    kind: SubmissionKind = SubmissionKind.TABLES
    # Of a request: for each path, the name of the approved submission that brought it.
    about: tuple[str, ...] = ()
    # The first day, last day and place of a posting, and whether they replace those on record.
    posting: tuple[str, ...] = ()
    is_again: bool = False

    @property
    def is_request(self) -> bool:
        """Return whether it is a posting or a revert."""
        return self.kind is not SubmissionKind.TABLES

    @property
    def roles(self) -> tuple[str, ...]:
        """Return all who prepared it, the one who handed it in last."""
        return (*self.earlier_roles, self.role)

    @property
    def is_open(self) -> bool:
        """Return whether it is still to be decided or withdrawn."""
        return self.state in (SubmissionStatus.WAITING, SubmissionStatus.STALE)

    @property
    def is_sent_back(self) -> bool:
        """Return whether somebody else returned or withdrew it, so that its author must be told."""
        return self.state is SubmissionStatus.RETURNED or bool(self.withdrawn_by)


@dataclass(frozen=True, slots=True)
class Conflict:
    """A table that cannot be submitted or approved, because another person changed the same period.

    ``theirs`` is the current content, ``difference`` leads from theirs to ours, and ``who`` is a role.
    """

    path: str
    title: str
    who: str
    theirs: bytes | None
    ours: bytes
    difference: RowsDiff


@dataclass(frozen=True, slots=True)
class Reviewer:
    """A person who may sign off: ``name`` is the principal in site_config/allowed_signers.

    ``places`` are the folders below content/ that they cover; ``has_key`` is true if their key is
    on this machine.
    """

    name: str
    role: str
    places: tuple[str, ...]
    has_key: bool = False

"""Keeps the status of all submissions in memory, and asks git only for what has changed.

Submissions are grouped by the villages that they change. A record root is a repository or folder with data
files.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from generator.core.git.commit_messages import CommitMessage, list_notes, list_ref_commits
from generator.core.git.queries import reaches
from generator.core.git.ref_stamp import file_stamp, ref_stamp
from generator.core.git.remote.remote_sync import refs_below
from generator.core.git.remote.submission_refs import BRANCH, DONE, WAITING, WAITING_FOLDER
from generator.core.git.repository import Repository
from generator.core.values.fixed_reasons import FixedReason
from generator.desk.submissions.contacts import FILE as VILLAGE_FILE
from generator.desk.submissions.submission import Submission, SubmissionKind, SubmissionStatus
from generator.desk.submissions.submission_contents import SubmissionContents
from generator.desk.submissions.submission_message import (
    AGAIN,
    ALSO_PREPARED,
    KIND,
    NUMBER,
    POSTED,
    PREPARED,
    REASON,
    RETURNED,
    REVIEWED,
    WITHDRAWN,
    SubmissionMessage,
    csv_cells,
    number_greps,
    parse_message,
)
from generator.render.parts.roles import canonical_role

KEPT_PER_VILLAGE = 50
ARCHIVES = (f"{DONE}returned/", f"{DONE}withdrawn/")
_MOST_NAMED_REFS = 100
Villages = frozenset[str]


@dataclass(frozen=True, slots=True)
class SubmissionRecord:
    """A submission with its parsed message (``message``) and its commit in the main repository.

    The commit is the submitted one or, after approval, the merge.
    """

    submission: Submission
    commit: str
    message: SubmissionMessage

    @property
    def number(self) -> str:
        """Return the submission's name, which is that of its branch."""
        return self.submission.name


class WaitingIndex:
    """The submissions that await review in one repository."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._stamp: object = None
        self._records: Sequence[SubmissionRecord] = ()
        self._heads: dict[Repository, str | None] = {}
        # By name and commit: the message, and whether a table has changed since.
        self._messages: dict[tuple[str, str], SubmissionMessage] = {}
        self._has_moved: dict[tuple[str, str], bool] = {}

    def records(self, repository: Repository, contents: SubmissionContents) -> Sequence[SubmissionRecord]:
        """Return the waiting submissions, newest first; conflicting or replaced ones are STALE."""
        with self._lock:
            refs = [ref_stamp(other.store, WAITING_FOLDER) for other in contents.record_roots.repositories()]
            if self._stamp != (refs, self._unversioned_stamps(contents)):
                self._stamp = None
                self._read(repository, contents)
                self._stamp = (refs, self._unversioned_stamps(contents))
            return self._records

    def _unversioned_stamps(self, contents: SubmissionContents) -> list[object]:
        """Return the stats of the waiting tables' files in roots without git."""
        record_roots = contents.record_roots
        folders = [root.folder for root in record_roots.all() if root.repository is None]
        if not folders:
            return []
        entries = (entry for message in self._messages.values() for entry in message.sheets if entry.is_apart)
        return [
            file_stamp(base / entry.path)
            for entry in entries
            for base in (record_roots.root, *(folder.parent for folder in folders))
        ]

    def _read(self, repository: Repository, contents: SubmissionContents) -> None:
        heads = {other: other.find("HEAD") for other in contents.record_roots.repositories()}
        changed = self._changed_paths(heads, contents)
        options = (f"--no-merged={repository.branch()}", "--sort=-committerdate", WAITING_FOLDER)
        logged = {
            (log_entry.ref.removeprefix(WAITING), log_entry.commit): log_entry
            for log_entry in list_ref_commits(repository.repo_root, *options)
        }
        messages = {
            key: self._messages.get(key) or parse_message(entry.text) for key, entry in logged.items()
        }
        # Reuse the last result for submissions whose tables have not changed. The branch of a list of persons
        # may appear or vanish on its own, so a submission with a list is always read again.
        has_moved = {}
        for key, message in messages.items():
            if key not in self._has_moved or changed is None:
                continue
            if not any(entry.is_apart or entry.path in changed for entry in message.sheets):
                has_moved[key] = self._has_moved[key]
        unknown = [key for key in messages if key not in has_moved]
        tables = contents.read((*key, messages[key]) for key in unknown if not messages[key].get(KIND))
        has_moved |= {key: any(table.has_moved for table in tables.get(key[0], ())) for key in unknown}
        replaced = {name: message.get(PREPARED) for message in messages.values() for name in message.instead}
        records = []
        for key, message in messages.items():
            if not message.sheets:
                continue
            name, commit = key
            is_stale = name in replaced or has_moved[key]
            state = SubmissionStatus.STALE if is_stale else SubmissionStatus.WAITING
            records.append(
                _record(name, logged[key], message, state, commit, replaced_by=replaced.get(name, ""))
            )
        self._records = records
        self._heads = heads
        self._messages = messages
        self._has_moved = has_moved

    def _changed_paths(
        self, heads: Mapping[Repository, str | None], contents: SubmissionContents
    ) -> set[str] | None:
        """Return the display paths that changed since the last reading; None where that is not known."""
        paths: set[str] = set()
        for repository, head in heads.items():
            old = self._heads.get(repository)
            if old == head:
                continue
            if old is None or head is None or repository.find(old) is None:
                return None
            names = repository.changes(old, head)
            paths |= {contents.record_roots.display_path(repository.repo_root / name) for name in names}
        return paths


class FinishedIndex:
    """The latest approved, reverted, rejected and withdrawn submissions of each village in one repository."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._stamp: object = None
        self._head: str | None = None
        self._archived: dict[str, str] = {}
        self._groups: Mapping[Villages, Sequence[SubmissionRecord]] = {}

    def groups(self, repository: Repository) -> Mapping[Villages, Sequence[SubmissionRecord]]:
        """Return the finished submissions by village, those of each kind newest first."""
        with self._lock:
            stamp = ref_stamp(repository.store, *ARCHIVES)
            if stamp != self._stamp:
                self._read(repository)
                self._stamp = stamp
            return self._groups

    def _read(self, repository: Repository) -> None:
        repo_root = repository.repo_root
        head = repository.tip("HEAD")
        archived = refs_below(repo_root, *ARCHIVES)
        new_refs = [ref for ref in archived if ref not in self._archived]
        # History was only added to since the last reading, so it is enough to read what is new.
        has_grown = (
            self._head is not None
            and self._archived.items() <= archived.items()
            and len(new_refs) <= _MOST_NAMED_REFS
            and (head == self._head or reaches(repo_root, head, self._head))
        )
        commits = _numbered(repository, head, f"^{self._head}") if has_grown and head != self._head else []
        groups = dict(self._groups)
        if not has_grown or any(parse_message(commit.text).get(WITHDRAWN) for commit in commits):
            commits = _numbered(repository, head)
            new_refs = list(ARCHIVES)
            groups = {}
        added: dict[Villages, list[SubmissionRecord]] = {}
        for record in (*approved_submissions(commits), *archived_submissions(repository, new_refs)):
            added.setdefault(villages_of(record.submission), []).append(record)
        for villages, records in added.items():
            numbers = {record.number for record in records}
            older = [record for record in groups.get(villages, ()) if record.number not in numbers]
            ordered = newest_first([*records, *older])
            latest = []
            for kind in SubmissionKind:
                of_kind = [record for record in ordered if record.submission.kind is kind]
                latest += of_kind[:KEPT_PER_VILLAGE]
            groups[villages] = latest
        self._head = head
        self._archived = archived
        self._groups = groups


def villages_of(submission: Submission) -> Villages:
    """Return the folders, as display paths, of the villages that a submission changes."""
    # village.yaml is directly in the village's folder, and a table is in its item's folder below that.
    return frozenset(
        path.rsplit("/", 1 if path.endswith(f"/{VILLAGE_FILE}") else 2)[0] for path in submission.paths
    )


def newest_first(records: Iterable[SubmissionRecord]) -> list[SubmissionRecord]:
    """Return records by the time of their last change; those of one moment keep their order."""
    return sorted(records, key=lambda record: record.submission.moment, reverse=True)


def of_wanted_villages(
    records: Iterable[SubmissionRecord], is_wanted: Callable[[Submission], bool]
) -> Iterator[SubmissionRecord]:
    """Yield the wanted records; ``is_wanted`` is asked once for each set of villages."""
    answers: dict[Villages, bool] = {}
    for record in records:
        villages = villages_of(record.submission)
        if villages not in answers:
            answers[villages] = is_wanted(record.submission)
        if answers[villages]:
            yield record


def _numbered(repository: Repository, *revisions: str) -> list[CommitMessage]:
    return list(list_notes(repository.repo_root, "-F", *number_greps(BRANCH), *revisions))


def archived_submissions(repository: Repository, refs: Sequence[str]) -> Iterator[SubmissionRecord]:
    """Yield the rejected and withdrawn submissions at or below ``refs``."""
    if not refs:
        return
    for log_entry in list_ref_commits(repository.repo_root, "--sort=-committerdate", *refs):
        message = parse_message(log_entry.text)
        kind, _slash, name = log_entry.ref.removeprefix(DONE).partition("/")
        if message.sheets and log_entry.parents:
            state = SubmissionStatus.RETURNED if kind == "returned" else SubmissionStatus.UNDONE
            answer = message.get(RETURNED if kind == "returned" else WITHDRAWN)
            record = _record(BRANCH + name, log_entry, message, state, log_entry.parents[0], answer)
            is_by_preparer = canonical_role(log_entry.author) == canonical_role(message.get(PREPARED))
            is_own = is_by_preparer or answer == FixedReason.MERGED
            if kind != "returned" and (not is_own or answer == FixedReason.OVERWRITTEN):
                record = replace(record, submission=replace(record.submission, withdrawn_by=log_entry.author))
            yield record


def approved_submissions(commits: Iterable[CommitMessage]) -> Iterator[SubmissionRecord]:
    """Yield the submissions that ``commits`` approve, as reverted where they also revert them."""
    reverted: dict[str, tuple[CommitMessage, SubmissionMessage]] = {}
    approved: dict[str, tuple[CommitMessage, SubmissionMessage]] = {}
    for log_entry in commits:
        message = parse_message(log_entry.text)
        number = message.get(NUMBER)
        if not message.sheets or not number.startswith(BRANCH):
            continue
        if message.get(WITHDRAWN):
            reverted.setdefault(message.sheets[0].about or number, (log_entry, message))
        if len(log_entry.parents) == 2 and message.get(REVIEWED):
            approved.setdefault(number, (log_entry, message))
    for number, (log_entry, message) in approved.items():
        if number not in reverted:
            yield _record(number, log_entry, message, SubmissionStatus.LANDED, log_entry.commit)
            continue
        revert, revert_message = reverted[number]
        answer = revert_message.get(WITHDRAWN)
        record = _record(number, log_entry, message, SubmissionStatus.UNDONE, log_entry.commit, answer)
        yield replace(record, submission=replace(record.submission, moment=revert.moment))


def _record(
    number: str,
    log_entry: CommitMessage,
    message: SubmissionMessage,
    state: SubmissionStatus,
    commit: str,
    answer: str = "",
    *,
    replaced_by: str = "",
) -> SubmissionRecord:
    is_approved = len(log_entry.parents) == 2
    reason = message.get(REASON)
    if not reason and is_approved:
        reason = message.get(WITHDRAWN)
    is_withdrawn = state is SubmissionStatus.UNDONE and not is_approved
    kind = next((kind for kind in SubmissionKind if kind == message.get(KIND)), SubmissionKind.TABLES)
    nil_paths = tuple(sheet.path for sheet in message.sheets if sheet.is_nil)
    about = tuple(sheet.about for sheet in message.sheets)
    submission = Submission(
        name=number,
        titles=message.titles,
        paths=message.paths,
        role=message.get(PREPARED),
        reason=reason,
        moment=log_entry.moment,
        state=state,
        reviewer=message.reviewer[0],
        commit=log_entry.commit if is_approved else "",
        answer=answer,
        replaced_by=replaced_by,
        nil_paths=nil_paths,
        is_merged=is_withdrawn and answer in (FixedReason.MERGED, FixedReason.OVERWRITTEN),
        earlier_roles=tuple(csv_cells(message.get(ALSO_PREPARED))),
        kind=kind,
        about=about,
        posting=tuple(csv_cells(message.get(POSTED))),
        is_again=bool(message.get(AGAIN)),
    )
    return SubmissionRecord(submission, commit, message)

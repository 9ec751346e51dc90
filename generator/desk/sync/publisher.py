"""Keeps the county's desk and its server in step, so that an approval publishes.

Each round takes in what the server has, sends lists, receipts and the main branch, and then one submission.
The server publishes while the main branch is pushed; while approvals keep coming, submissions stay here. The
desk's write lock is held only while refs and files move here, never while the server is spoken to.

A commit's signature covers its parents. So if the server rejects a commit, that commit and all later ones go
back for review, and the old tip is kept under refs/cunwu-set-aside/.

To "take back" or "hand back" a commit is to remove it from the main branch, so that its submission waits for
review again; see ``hand_back``. "Lists" are lists of persons, which have a private repository. A publication
is "owed" from just before a push until the server has published it.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Protocol

from generator.core.git.commit_messages import CommitMessage
from generator.core.git.queries import reaches
from generator.core.git.remote.catch_up import catch_up
from generator.core.git.remote.push_outcome import Outcome, is_unpublished, read_outcome
from generator.core.git.remote.receipt_refs import CHANGED_RECEIPTS
from generator.core.git.remote.remote_sync import PushResult, merge_base, refs_below, refs_holding
from generator.core.git.remote.submission_refs import BRANCH, WAITING_FOLDER
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.values.publication_log import NAME as LOG
from generator.desk.submissions.plain_words import log_problem
from generator.desk.submissions.record_roots import RecordRoot, RecordRoots
from generator.desk.submissions.submission_index import ARCHIVES
from generator.desk.submissions.submission_message import parse_message
from generator.desk.sync.follow_purge import Purge, purges_in, sweep
from generator.desk.sync.hand_back import hand_back, is_administrative, note_causes, own_commits
from generator.desk.sync.merge_remote import MergeConflictError, RemoteMerge
from generator.desk.sync.publisher_state import CONFLICT, ERASED, REFUSED, PublisherState
from generator.desk.sync.server_clone import ServerClone, ServerError, is_refusal
from generator.desk.sync.sync import Sync
from generator.privacy.purge.erased_history import prune, stored_remains
from generator.read.registers.receipt_store import ERASED as ERASED_RECEIPTS

_STEPS = 10
_FIRST_RETRY = timedelta(seconds=30)
_LAST_RETRY = timedelta(minutes=30)
_UPKEEP = timedelta(hours=1)
# Submissions are sent once there has been no approval for _QUIET, or after they have waited for
# _LONGEST_HOLD.
_QUIET = timedelta(seconds=20)
_LONGEST_HOLD = timedelta(minutes=5)
# A push to this ref of the lists' repository runs the server's hook, and so asks for a publication.
_PUBLISH_REF = "refs/cunwu/publish"


class WriteLock(Protocol):
    """The lock under which the desk's repositories are changed."""

    def __call__(self, *, is_atomic: bool) -> AbstractContextManager[None]:
        """Return the block in which it is held."""


@dataclass(frozen=True, slots=True)
class _Outgoing:
    """A clone's refs at one moment: its main branch, and its waiting and archived submissions.

    ``heads`` are the server's branches; those from before a purge are not kept in the clone.
    """

    clone: ServerClone
    tip: str | None
    refs: Mapping[str, str]
    heads: Mapping[str, str]


class Publisher:
    """Sends the desk's commits to the server, and merges those that others have pushed to it."""

    def __init__(
        self,
        record_roots: RecordRoots,
        sync: Sync,
        remote_merge: RemoteMerge,
        locked: WriteLock,
        home_folder: Path,
    ) -> None:
        self._record_roots = record_roots
        self._sync = sync
        self._remote_merge = remote_merge
        self._locked, self._home = locked, home_folder
        self.state = PublisherState.load(home_folder)
        self._clones: dict[Path, ServerClone] = {}
        # The refs on both sides when there last was nothing to do.
        self._settled: object = None
        self._remains: dict[Path, set[str]] = {}
        self._refused: set[str] = set()
        # The commits whose receipts have been exchanged, and whether some were missing.
        self._carried: Sequence[str] = ()
        self._lacks_receipts = False
        self._retry_at: datetime | None = None
        self._retry_after = _FIRST_RETRY
        self._upkeep_at: datetime | None = None
        self._quiet_at: datetime | None = None
        self._held_since: datetime | None = None

    def run_round(self, moment: datetime) -> bool:
        """Do one round, and return whether another is needed at once; raises what stops it."""
        clones = self._connected()
        if not clones:
            return False
        heads = [clone.server_heads() for clone in clones]
        situation = (heads, [clone.stamp() for clone in clones])
        if situation == self._settled and (self._held_since is None or self._is_holding(moment)):
            return self._when_idle(clones, moment)
        for clone, server_heads in zip(clones, heads, strict=True):
            if server_heads != clone.known_heads():
                clone.fetch()
        self._take_in(clones, moment)
        with self._locked(is_atomic=False):
            # Read all clones under one lock, so that no record is sent without the list that it names.
            outgoing = []
            for clone, server_heads in zip(clones, heads, strict=True):
                tip = clone.repository.find("HEAD")
                refs = refs_below(clone.folder, WAITING_FOLDER, *ARCHIVES)
                outgoing.append(_Outgoing(clone, tip, refs, server_heads))
        self._carry_receipts(outgoing)
        if self._send_branches(outgoing, moment):
            self._quiet_at = moment + _QUIET
            return True
        is_holding = self._is_holding(moment)
        if not is_holding and any(map(self._send_submission, reversed(outgoing))):
            return True
        self._held_since = (self._held_since or moment) if is_holding else None
        if any(map(self._delete_finished, reversed(outgoing))):
            return True
        self._settled = situation
        return self._when_idle(clones, moment)

    def _is_holding(self, moment: datetime) -> bool:
        """Return whether submissions stay here for now: an approval would wait while the server scans one."""
        is_busy = self._quiet_at is not None and moment < self._quiet_at
        return is_busy and moment - (self._held_since or moment) < _LONGEST_HOLD

    def _connected(self) -> list[ServerClone]:
        """Return the clones that have a server, the main one first; none if the main clone has no server."""
        clones = []
        for record_root in self._record_roots.all():
            clone = self._clones.get(record_root.folder) or ServerClone.of(record_root)
            if clone is not None:
                clones.append(self._clones.setdefault(record_root.folder, clone))
            elif not clones:
                break
        return clones

    def _take_in(self, clones: Sequence[ServerClone], moment: datetime) -> None:
        """Merge what was fetched, and take back the desk's commits that conflict with it."""
        main = clones[0]
        logs = [f"HEAD:{self._log_name(main.record_root)}"]
        log_before = main.repository.blobs(logs) if self.state.has_failed else None
        for _step in range(_STEPS):
            # Start again after each step: it has moved refs, and the desk may have written meanwhile.
            if not any(self._merge(clone, main, moment) for clone in clones):
                break
        else:
            raise ServerError(_("The server's commits could not be merged"))
        for clone in clones:
            self._sweep(clone)
            if clone.theirs() is not None and clone.has_news():
                with self._locked(is_atomic=False):
                    self._sync.adopt(clone.repository, clone.remote)
        if log_before is not None and main.repository.blobs(logs) != log_before:
            # The log has changed, so somebody else's push or the nightly job has published since the failure.
            self._note_publication(has_failed=False)

    def _log_name(self, record_root: RecordRoot) -> str:
        return record_root.name(self._record_roots.root / LOG)

    def _merge(self, clone: ServerClone, main: ServerClone, moment: datetime) -> bool:
        """Bring one clone up to the server's main branch; return True if that takes another step."""
        repository = clone.repository
        theirs = clone.theirs()
        if theirs is None or reaches(clone.folder, "HEAD", theirs):
            return False
        is_new = repository.find("HEAD") is None
        if not is_new and (records := purges_in(repository, theirs, unless_in="HEAD")):
            self._follow_purge(clone, main, Purge(repository, theirs, records), moment)
            return True
        try:
            with self._locked(is_atomic=False):
                if is_new or (clone is not main and merge_base(clone.folder, "HEAD", theirs) is None):
                    # The lists have a new, unrelated history if the server was restored from its backup.
                    catch_up(clone.folder, clone.tracking)
                else:
                    self._remote_merge.take_judged(clone.record_root, theirs)
        except MergeConflictError as conflict:
            paths = set(conflict.paths)
            if not self._hand_back(main, lambda commit: self._changes(commit, paths), CONFLICT, moment):
                # No approval is at stake, and our version stays in the history.
                with self._locked(is_atomic=False):
                    self._remote_merge.take_judged(clone.record_root, theirs, yields=True)
            return True
        return False

    def _changes(self, commit: CommitMessage, paths: set[str]) -> bool:
        repository = self._record_roots.main_repository
        names = repository.changes(commit.parents[0], commit.commit)
        shown = {self._record_roots.display_path(repository.repo_root / name) for name in names}
        message = parse_message(commit.text)
        roots = self._record_roots
        parties = (
            roots.parties_beside(roots.locate(sheet.path)) for sheet in message.sheets if sheet.has_parties
        )
        shown |= {roots.display_path(location.path) for location in parties if location}
        return not paths.isdisjoint({*shown, *message.paths})

    def _follow_purge(self, clone: ServerClone, main: ServerClone, purge: Purge, moment: datetime) -> None:
        with self._locked(is_atomic=True):
            if clone is main:
                unsent = _from_first(
                    purge.unsent(), lambda commit: not is_administrative(main.repository, commit)
                )
            else:
                unsent = _from_first(main.unsent(), _has_list)
            if unsent:
                self._take_back(unsent, ERASED, moment)
                return
            self.state.owes_pruning = True
            self.state.save(self._home)
            if purge.follow(self._record_roots, moment):
                self._note_loss(moment)
        self._carried = ()
        # The server's copies of submissions may hold what was erased, so their replacements do not wait.
        self._held_since = moment - _LONGEST_HOLD

    def _sweep(self, clone: ServerClone) -> None:
        """Delete what purges have erased; a fetch may bring it again until the server has swept too."""
        records = purges_in(clone.repository, "HEAD")
        remains = stored_remains(clone.folder, records) if records else set()
        if remains - self._remains.get(clone.folder, set()):
            with self._locked(is_atomic=False):
                self._remains[clone.folder] = sweep(clone.repository, remains, records)

    def _hand_back(
        self, main: ServerClone, is_first: Callable[[CommitMessage], bool], cause: str, moment: datetime
    ) -> bool:
        """Take back the unsent commits from the one that ``is_first`` on; return whether there is one."""
        with self._locked(is_atomic=True):
            dropped = _from_first(main.unsent(), is_first)
            if dropped:
                self._take_back(dropped, cause, moment)
        return bool(dropped)

    def _take_back(self, dropped: Sequence[CommitMessage], cause: str, moment: datetime) -> None:
        commits = " ".join(commit.commit for commit in dropped)
        log_problem(
            _("These commits cannot be sent ({cause}) and were taken off the main branch: {commits}").format(
                cause=cause, commits=commits
            )
        )
        note_causes(self.state, dropped, cause)
        self.state.save(self._home)
        if hand_back(self._record_roots, dropped, moment):
            self._note_loss(moment)

    def _note_loss(self, moment: datetime) -> None:
        self.state.lost_on = moment.date().isoformat()
        self.state.save(self._home)

    def _carry_receipts(self, outgoing: Sequence[_Outgoing]) -> None:
        """Exchange receipts only if a new commit names or erases one, as an exchange reads all records."""
        main = outgoing[0]
        waiting = [commit for ref, commit in main.refs.items() if WAITING_FOLDER in ref]
        tips = [main.tip, *waiting] if main.tip else waiting
        if self._carried:
            if set(tips) <= set(self._carried):
                return
            span = ("log", "-1", "--format=%H", "--ignore-missing", *tips, "--not", *self._carried)
            root = self._record_roots.root
            names_one = git_output(root, *span, *CHANGED_RECEIPTS)
            if names_one == "" and git_output(root, *span, "--", ERASED_RECEIPTS) == "":
                self._carried = tips
                return
        self._exchange_receipts(publishes=False)
        self._carried = tips

    def _exchange_receipts(self, *, publishes: bool) -> None:
        notes = self._sync.exchange_receipts(publishes=publishes)
        self._lacks_receipts = bool(notes)
        for note in notes:
            log_problem(note)

    def _send_branches(self, outgoing: Sequence[_Outgoing], moment: datetime) -> bool:
        """Push the main branches, the lists' first; return whether there was anything to push."""
        main, *lists = outgoing
        unsent = [side for side in (*lists, main) if side.tip not in (None, side.clone.theirs())]
        if not unsent:
            return False
        if not self.state.is_owed:
            self.state.is_owed = True
            self.state.save(self._home)
        for side in unsent:
            assert side.tip is not None
            result = side.clone.push_branch(side.tip)
            if not result.is_taken:
                if side is main and is_refusal(result):
                    self._send_what_passes(main.clone, main.tip or "", moment)
                else:
                    side.clone.require_moved_on(result)
                return True
            if side is main:
                self._note_answer(result, moment)
        return True

    def _send_what_passes(self, main: ServerClone, refused: str, moment: datetime) -> None:
        """Send the commits before the first that the server refuses, and hand back the rest."""
        theirs = main.theirs()
        commits = own_commits(main.repository, refused, *([f"^{theirs}"] if theirs else []))
        if theirs is None or not commits:
            raise ServerError(_("The server refuses the main branch"))
        while len(commits) > 1:
            merged = self._remote_merge.merged(main.record_root, commits[-2].commit, theirs)
            result = main.push_branch(merged)
            if result.is_taken:
                self._note_answer(result, moment)
                break
            if not is_refusal(result):
                main.require_moved_on(result)
                return
            commits.pop()
        self._hand_back(main, lambda commit: commit.commit == commits[-1].commit, REFUSED, moment)

    def _note_answer(self, result: PushResult, moment: datetime) -> None:
        has_failed = is_unpublished(result.output_lines)
        if has_failed or read_outcome(result.output_lines) is Outcome.UNLOGGED:
            log_problem("\n".join(result.output_lines))
        if has_failed:
            self._retry_at = moment + self._retry_after
        self._note_publication(has_failed=has_failed)

    def _note_publication(self, *, has_failed: bool) -> None:
        self.state.is_owed = self.state.has_failed = has_failed
        self.state.save(self._home)
        self._retry_after = min(2 * self._retry_after, _LAST_RETRY) if has_failed else _FIRST_RETRY
        if not has_failed:
            self._retry_at = None

    def _send_submission(self, side: _Outgoing) -> bool:
        """Push one submission; return whether there was anything to do.

        One at a time: the server scans each, and an approval must not wait for them all.
        """
        clone = side.clone
        if side.tip is None or not side.refs:
            return False
        known = clone.known_refs()
        merged = refs_holding(clone.folder, side.tip, WAITING_FOLDER)
        for ref, commit in side.refs.items():
            is_sent = known.get(ref) == commit or (ref in known and ref.startswith(ARCHIVES))
            if not is_sent and ref not in merged and commit not in self._refused:
                if not clone.push_ref(ref, commit):
                    # The server refuses the submission. It stays at the desk, where it can still be reviewed.
                    self._refused.add(commit)
                return True
        return False

    def _delete_finished(self, side: _Outgoing) -> bool:
        """Delete the server's branches of finished submissions in one push; return whether there were any."""
        clone = side.clone
        left = {ref for ref in side.heads if ref.startswith(WAITING_FOLDER)} - set(side.refs) - self._refused
        if side.tip is None or not left:
            return False
        known = clone.known_refs()
        finished = {f"{WAITING_FOLDER}{ref.rpartition('/')[2]}" for ref in known if ref.startswith(ARCHIVES)}
        below = f"refs/remotes/{clone.remote}/{BRANCH}"
        finished |= {
            WAITING_FOLDER + ref.removeprefix(below) for ref in refs_holding(clone.folder, side.tip, below)
        }
        gone = sorted(finished & left)
        if gone and not clone.delete_refs(gone):
            self._refused.update(gone)
        return bool(gone)

    def _when_idle(self, clones: Sequence[ServerClone], moment: datetime) -> bool:
        """Ask again for a publication that is owed, and look after the clones."""
        if self.state.owes_pruning and self._held_since is None:
            # Pruning had to wait until the server's copies of the submissions were replaced.
            with self._locked(is_atomic=False):
                for clone in clones:
                    prune(clone.folder)
            self.state.owes_pruning = False
            self.state.save(self._home)
        if self.state.is_owed and len(clones) > 1 and (self._retry_at is None or moment >= self._retry_at):
            self._retry_at = moment + self._retry_after
            result = clones[1].ask_to_publish(_PUBLISH_REF)
            if result is not None:
                self._note_answer(result, moment)
                return True
        self._upkeep_at = self._upkeep_at or moment + _UPKEEP
        if moment >= self._upkeep_at:
            self._upkeep_at = moment + _UPKEEP
            if self._lacks_receipts:
                self._exchange_receipts(publishes=True)
            for clone in clones:
                git_output(clone.folder, "-c", "gc.autoDetach=false", "gc", "--auto", "--quiet")
        return False


def _has_list(commit: CommitMessage) -> bool:
    for entry in parse_message(commit.text).sheets:
        if entry.has_parties or (entry.is_apart and not entry.is_nil):
            return True
    return False


def _from_first(
    commits: Sequence[CommitMessage], is_first: Callable[[CommitMessage], bool]
) -> Sequence[CommitMessage]:
    return next((commits[index:] for index, commit in enumerate(commits) if is_first(commit)), ())

"""Follows a server whose history was purged, so that the desk's clones keep nothing of what was erased.

A purge rewrites the history to remove leaked personal data, and commits a record that maps old commits to new
ones and names the files concerned. It does not say what the value was, so a submission that the purge never
searched may hold it.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from generator.core.config.county_language import in_county_language
from generator.core.git.commit_messages import CommitMessage
from generator.core.git.remote.remote_sync import refs_below
from generator.core.git.remote.submission_refs import BRANCH, DONE, WAITING, WAITING_FOLDER
from generator.core.git.repository import CommitAuthor, Repository
from generator.core.git.run_git import git_lines
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.core.values.fixed_reasons import FixedReason
from generator.core.values.publication_log import PURGES
from generator.desk.submissions.journal import move_or_refuse
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.replay import commits_of_submission, replay
from generator.desk.submissions.submission_contents import done_ref
from generator.desk.submissions.submission_index import ARCHIVES
from generator.desk.submissions.submission_message import (
    KIND,
    NUMBER,
    PREPARED,
    RETURNED,
    desk_author,
    format_message,
    parse_message,
)
from generator.desk.sync.hand_back import SET_ASIDE, Move, own_commits, with_kept
from generator.privacy.purge.erased_history import prune, stale_refs, stored_objects, stored_remains
from generator.privacy.purge.purge_record import PurgeRecord, read_purge_record
from generator.privacy.purge.replacements import Replacements, by_digest


def purges_in(repository: Repository, commit: str, *, unless_in: str = "") -> list[PurgeRecord]:
    """Return the purge records in ``commit``, less those of the commit ``unless_in``.

    Their signatures are not verified here, because the server has done that.
    """
    paths, known = (
        git_lines(repository.repo_root, "ls-tree", "--name-only", tip, "--", f"{PURGES}/") if tip else ()
        for tip in (commit, unless_in)
    )
    names = [f"{commit}:{path}" for path in paths if path.endswith(".json") and path not in known]
    records = []
    if names:
        for content in repository.read(names):
            with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
                (Path(folder) / "record.json").write_bytes(content or b"")
                try:
                    records.append(read_purge_record(Path(folder) / "record.json"))
                except SetupError:
                    continue
    return records


class Purge:
    """New purges of one repository, whose server's main branch is now at ``theirs``."""

    def __init__(self, repository: Repository, theirs: str, records: Sequence[PurgeRecord]) -> None:
        self._repository = repository
        self._theirs = theirs
        self._records = records
        self._replacements = Replacements(records)
        self._surviving = by_digest(git_lines(repository.repo_root, "rev-list", theirs))
        stored = stored_objects(repository.repo_root)
        self._stored = by_digest(object_id for object_id, kind in stored.items() if kind == "commit")

    def unsent(self) -> list[CommitMessage]:
        """Return the desk's commits on the main branch that the server never had, oldest first."""
        last = next(filter(self._was_sent, self._line("HEAD")), None)
        return own_commits(self._repository, "HEAD", f"^{last}") if last else []

    def follow(self, record_roots: RecordRoots, moment: datetime) -> bool:
        """Move the main branch and every submission onto the new history; return whether a commit is lost.

        Of the ``unsent`` commits only the administrative ones are kept.
        A submission that may hold the value, because the purge never saw it or the server lacks its rewritten
        commit, goes back to its clerk without its tables.
        """
        repository, main = self._repository, record_roots.main_repository
        head = repository.tip("HEAD")
        subject = in_county_language(record_roots.root, _("Send back"))
        unsent = self.unsent() if repository is main else []
        new_head, saved = with_kept(repository, self._theirs, unsent)
        moves: list[Move] = [(repository.branch(), new_head, head)]
        moves += [(ref, "", commit) for ref, commit in refs_below(repository.repo_root, SET_ASIDE).items()]
        for ref, tip in refs_below(repository.repo_root, WAITING_FOLDER, *ARCHIVES).items():
            # In the main repository, an archived submission has a second commit, with the reason.
            moved = self._moved(tip, 2 if ref.startswith(DONE) and repository is main else 1)
            if moved is not None:
                moves += [(ref, moved, tip)] if moved != tip else []
            elif repository is main:
                moves += self._emptied(main, ref, tip, self._theirs, moment)
                for other in record_roots.repositories()[1:]:
                    if in_other := other.find(ref):
                        author = desk_author(record_roots.root, moment)
                        list_moves = _without_list(other, ref, in_other, "HEAD", author, subject)
                        move_or_refuse(other, list(list_moves))
            else:
                moves += _without_list(
                    repository, ref, tip, self._theirs, desk_author(record_roots.root, moment), subject
                )
                if in_main := main.find(ref) if ref.startswith(WAITING) else None:
                    move_or_refuse(main, list(self._emptied(main, ref, in_main, f"{in_main}^", moment)))
        move_or_refuse(repository, moves)
        repository.follow(list(repository.changes(head, new_head)), head)
        return saved < len(unsent)

    def _line(self, tip: str) -> Sequence[str]:
        return git_lines(self._repository.repo_root, "rev-list", "--first-parent", tip)

    def _was_sent(self, commit: str) -> bool:
        return self._replacements.is_replaced(commit) or self._on_main(commit) is not None

    def _on_main(self, commit: str) -> str | None:
        """Return a commit, or what the purges made of it, if that is on the server's main branch."""
        return self._replacements.current(commit, self._surviving)

    def _is_examined(self, commit: str) -> bool:
        """Return whether every purge has searched a commit, or what an earlier one made of it."""
        return self._on_main(commit) is not None or self._replacements.is_searched_by_all(commit)

    def _moved(self, tip: str, count: int) -> str | None:
        """Return a submission's commit in the new history; None if it may hold what was erased."""
        repository = self._repository
        if not self._is_examined(tip):
            return None
        is_replaced = self._replacements.is_replaced(tip)
        if is_replaced and (rewritten := self._replacements.current(tip, self._stored)):
            return rewritten
        commits = commits_of_submission(repository, tip, count)
        if not commits[0].parents:
            return None
        base = commits[0].parents[0]
        names = repository.changes(base, tip)
        for record in self._records:
            if any(map(record.names, names)) or (record.messages and Replacements([record]).is_replaced(tip)):
                return None
        if self._on_main(base) == base and not is_replaced:
            return tip
        bases = map(self._on_main, self._line(base))
        moved = next(filter(None, bases), self._theirs)
        for entry in commits:
            moved = replay(repository, entry, moved)
        return moved

    def _emptied(self, main: Repository, ref: str, tip: str, base: str, moment: datetime) -> Iterator[Move]:
        """Yield the moves that return a submission to its clerk, with nothing left of it but its titles."""
        (entry,) = commits_of_submission(main, tip, 1)
        message = parse_message(entry.text)
        yield ref, "", tip
        # A purge may have changed the names of files too.
        patterns = [replace(record, removed=()) for record in self._records]
        sheets = []
        for sheet in message.sheets:
            is_renamed = any(
                record.names(sheet.path) and sheet.path not in record.paths for record in patterns
            )
            if not is_renamed:
                sheets.append(replace(sheet, register="", notes=()))
        if ref.startswith(DONE) or not sheets:
            return
        number = BRANCH + ref.removeprefix(WAITING_FOLDER)
        trailers = {
            NUMBER: number,
            KIND: message.get(KIND),
            PREPARED: message.get(PREPARED),
            RETURNED: FixedReason.ERASED,
        }
        text = format_message(main.repo_root, _("Send back"), sheets, trailers)
        commit = main.tip(base)
        # Two commits, as every returned submission has.
        for lines in (
            format_message(main.repo_root, _("Awaiting review"), sheets, {}),
            text,
        ):
            commit = main.commit(commit, {}, lines, desk_author(main.repo_root, moment), parents=(commit,))
        yield done_ref("returned", number), commit, main.find(done_ref("returned", number)) or ""


def _without_list(
    lists: Repository, ref: str, tip: str, base: str, author: CommitAuthor, subject: str
) -> Iterator[Move]:
    """Yield the moves that drop a submission's list.

    A waiting one is archived as an empty commit, so that the server's copy is deleted and not adopted.
    """
    yield ref, "", tip
    if ref.startswith(WAITING):
        archived = done_ref("returned", BRANCH + ref.removeprefix(WAITING_FOLDER))
        parent = lists.tip(base)
        commit = lists.commit(parent, {}, f"{subject}\n", author, parents=(parent,))
        yield archived, commit, lists.find(archived) or ""


def sweep(repository: Repository, remains: set[str], records: Sequence[PurgeRecord]) -> set[str]:
    """Delete ``remains``, objects that ``records`` erased, and the refs to them; return what is left."""
    commits = set(filter(Replacements(records).is_replaced, remains))
    stale = set(stale_refs(repository.repo_root, commits))
    refs = refs_below(repository.repo_root)
    stale -= {repository.branch(), *(ref for ref in refs if ref.endswith("/HEAD"))}
    if stale:
        move_or_refuse(repository, [(ref, "", refs[ref]) for ref in sorted(stale)])
    prune(repository.repo_root)
    return stored_remains(repository.repo_root, records)

"""Takes commits that cannot be sent off the main branch, and makes their submissions wait again.

An approval's signature covers its parents, so later approvals are taken back too. Lists of persons are in a
repository of their own, and reach the server before the records that name them.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from pathlib import Path

from generator.core.config.catalogue.county_words import FILE as SETTINGS
from generator.core.config.county_language import in_county_language
from generator.core.config.people import FILE as PEOPLE
from generator.core.git.commit_messages import CommitMessage, list_notes, list_ref_commits
from generator.core.git.queries import reaches
from generator.core.git.remote.submission_refs import DONE, WAITING, WAITING_FOLDER
from generator.core.git.repository import Blob, Repository
from generator.core.language import _
from generator.desk.submissions.journal import move_or_refuse
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.replay import commits_of_submission, replay
from generator.desk.submissions.submission_message import (
    NUMBER,
    REVIEWED_AGAIN,
    WITHDRAWN,
    desk_author,
    number_greps,
    parse_message,
    trailer_line,
)
from generator.desk.sync.publisher_state import LATER, PublisherState
from generator.publish.push.review_signatures import SIGNERS

# The former tips of the main branch, for the technician. They are never sent.
SET_ASIDE = "refs/cunwu-set-aside/"
# The files that a commit creates to add a village.
_FIRST_FILES = {"village.yaml", "publications.csv"}
# A ref, its new commit and its old commit; "" where the ref does not exist.
Move = tuple[str, str, str]


def own_commits(repository: Repository, *revisions: str) -> list[CommitMessage]:
    """Return the main branch's commits in ``revisions``, oldest first, less its merges of the server's."""
    commits = list_notes(repository.repo_root, "--first-parent", "--reverse", *revisions)
    return [entry for entry in commits if len(entry.parents) == 1 or parse_message(entry.text).get(NUMBER)]


def note_causes(state: PublisherState, dropped: Sequence[CommitMessage], cause: str) -> None:
    """Record why each of ``dropped`` was taken back: the first for ``cause``, the others for following it."""
    for index, commit in enumerate(dropped):
        message = parse_message(commit.text)
        if message.get(NUMBER) and message.get(WITHDRAWN) and not _approved_by(commit):
            state.still_public.append(message.get(NUMBER))
        elif message.get(NUMBER):
            state.handed_back[message.get(NUMBER)] = LATER if index else cause


def is_administrative(repository: Repository, commit: CommitMessage) -> bool:
    """Return whether a commit only changes settings or reviewers or adds a village, which nobody signs."""
    before = repository.changes(commit.commit, commit.parents[0])
    if {name.rpartition("/")[2] for name in before} == _FIRST_FILES:
        return all(blob is None for blob in before.values())
    return bool(before) and all(name.endswith((PEOPLE, SIGNERS, SETTINGS)) for name in before)


def with_kept(repository: Repository, base: str, commits: Sequence[CommitMessage]) -> tuple[str, int]:
    """Return ``base`` with those of ``commits`` that are administrative and fit, and how many they are."""
    count = 0
    for commit in commits:
        if not is_administrative(repository, commit):
            continue
        names = repository.changes(commit.parents[0], commit.commit)
        if repository.changes(commit.parents[0], base).keys().isdisjoint(names):
            base = replay(repository, commit, base)
            count += 1
    return base, count


def hand_back(record_roots: RecordRoots, dropped: Sequence[CommitMessage], moment: datetime) -> bool:
    """Move the main branch back to before ``dropped``, which are the desk's last commits, oldest first.

    Returns whether a commit is lost that belongs to no submission, such as a posting.
    """
    main, *others = record_roots.repositories()
    first = dropped[0].commit
    head = main.tip("HEAD")
    new_head, saved = with_kept(main, dropped[0].parents[0], dropped[1:])
    moves: list[Move] = [(main.branch(), new_head, head)]
    if main.find(f"{SET_ASIDE}{head}") is None:
        moves.append((f"{SET_ASIDE}{head}", head, ""))
    tips = {
        entry.ref: entry.commit
        for entry in list_ref_commits(main.repo_root, f"--contains={first}", WAITING_FOLDER, DONE)
    }
    for commit in dropped:
        if number := _approved_by(commit):
            tips[f"{WAITING}{number}"] = commit.parents[1]
    for ref, tip in tips.items():
        # Replay a submission that is based on a dropped commit, or pushing it would send that commit too.
        moved = tip
        if reaches(main.repo_root, tip, first):
            moved = new_head
            for entry in commits_of_submission(main, tip, 2 if ref.startswith(DONE) else 1):
                moved = replay(main, entry, moved)
        moves.append((ref, moved, main.find(ref) or ""))
    plans = [
        (other, *_restore_lists(other, dropped, moment, record_roots.root))
        for other in others
        if other.find("HEAD")
    ]
    for repository, _old, ref_moves in (*plans, (main, head, moves)):
        if ref_moves:
            move_or_refuse(repository, ref_moves)
    for repository, old, _moves in (*plans, (main, head, moves)):
        repository.follow(list(repository.changes(old, "HEAD")), old)
    return saved < sum(not parse_message(commit.text).get(NUMBER) for commit in dropped)


def _approved_by(commit: CommitMessage) -> str:
    return parse_message(commit.text).get(NUMBER) if len(commit.parents) == 2 else ""


def _restore_lists(
    repository: Repository, dropped: Sequence[CommitMessage], moment: datetime, root: Path
) -> tuple[str, list[Move]]:
    """Return the tip of the lists' branch, and the moves that undo the part of ``dropped`` in it.

    The server may have that part already, so a new commit undoes it.
    """
    head = repository.tip("HEAD")
    files: dict[str, Blob | None] = {}
    moves: list[Move] = []
    for commit in reversed(dropped):
        number = parse_message(commit.text).get(NUMBER)
        messages = list_notes(repository.repo_root, "-F", *number_greps(number), head) if number else ()
        # The same approval in the lists' repository, which has the same message.
        twin = next((entry for entry in messages if entry.text == commit.text), None)
        if twin is None:
            continue
        after = repository.changes(twin.parents[0], twin.commit)
        before = repository.changes(twin.commit, twin.parents[0])
        since = repository.changes(twin.commit, head) | files
        files |= {name: blob for name, blob in before.items() if since.get(name, after[name]) == after[name]}
        if _approved_by(twin):
            # Replay the commit to give it a new id. With the old id, git would count the branch as merged.
            (submitted,) = commits_of_submission(repository, twin.parents[1], 1)
            line = trailer_line(root, REVIEWED_AGAIN, twin.commit)
            again = replay(repository, submitted, submitted.parents[0], f"{line}\n")
            moves.append((f"{WAITING}{number}", again, repository.find(f"{WAITING}{number}") or ""))
    if files:
        text = in_county_language(root, _("Take back lists that were not published")) + "\n"
        author = desk_author(root, moment)
        moves.append(
            (repository.branch(), repository.commit(head, files, text, author, parents=(head,)), head)
        )
    return head, moves

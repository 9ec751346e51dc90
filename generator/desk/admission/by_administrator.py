"""Lets the administrator add a reviewer to the county's list of reviewers.

Only the server knows who counts as an administrator, so the commit is pushed before this clone takes it.
"""

from __future__ import annotations

from datetime import datetime
from enum import Enum, auto

from generator.core.git.remote.remote_sync import fetch, push, remote_of, upstream_branch
from generator.core.git.repository import CommitAuthor, GitRefusedError
from generator.core.git.run_git import try_git
from generator.core.language import _
from generator.desk.accounts.account import AccountRole
from generator.desk.submissions.admission_request import AdmissionRequest
from generator.desk.submissions.record_roots import RecordRoots
from generator.desk.submissions.reviewer_lists import ReviewerLists

_TRIES = 3


class AdmittedAt(Enum):
    """Where an admission is recorded."""

    CLONE = auto()
    SERVER = auto()


def admit_as_administrator(
    record_roots: RecordRoots, request: AdmissionRequest, moment: datetime, *, is_offline: bool = False
) -> AdmittedAt:
    """Push the admission, and take it into this clone only once the server has; raises GitRefusedError.

    A county that was never pushed has no server to ask, nor has a PC that ``is_offline``.
    """
    repository = record_roots.main_repository
    lists = ReviewerLists(record_roots)
    root = repository.repo_root
    branch = repository.branch()
    role = AccountRole.ADMINISTRATOR.label
    remote = remote_of(root, branch)
    upstream = upstream_branch(root, branch)
    tracked = f"refs/remotes/{remote}/{upstream.removeprefix('refs/heads/')}"

    def commit_on(base: str) -> str:
        return lists.admission(base, request, role, CommitAuthor(role, moment))

    if remote is None or is_offline:
        lists.advance(commit_on)
        return AdmittedAt.CLONE
    for _try in range(_TRIES):
        if not fetch(root, remote, (f"+refs/heads/*:refs/remotes/{remote}/*",), is_trusted=True):
            raise GitRefusedError(
                _(
                    "The remote cannot be reached, or access is denied, so nobody was admitted. "
                    "On a PC without a line, add --offline"
                )
            )
        theirs = repository.find(tracked)
        if theirs is None:
            return admit_as_administrator(record_roots, request, moment, is_offline=True)
        commit = commit_on(theirs)
        result = push(root, remote, [f"{commit}:{upstream}"])
        if result.is_behind:
            continue
        if not result.has_arrived or result.refused:
            advice = _(
                "The remote did not accept it, so nobody was admitted. "
                "Where people.yaml lists editors or keepers, only keepers can admit"
            )
            raise GitRefusedError("\n".join((*result.output_lines, advice)))
        # A clone with work of its own gets the commit when it next sends.
        try_git(root, "merge", "--quiet", "--ff-only", commit)
        return AdmittedAt.SERVER
    raise GitRefusedError(_("The remote kept changing, so nobody was admitted. Run it again in a while"))

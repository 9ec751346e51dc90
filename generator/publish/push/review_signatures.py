"""Checks that a second person signed every change of records on the main branch.

Records are the data files below the content folders; a register is a village's publications.csv.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Iterator, Mapping, Sequence

from generator.core.config.people import FILE as PEOPLE
from generator.core.config.people import Person, folders_without_permission, people_in
from generator.core.config.permissions import Permissions, evidence_owner
from generator.core.git.git_log import Commit
from generator.core.git.repository import Blob, Repository
from generator.core.git.run_git import git_output
from generator.core.values.finding import Finding, Place
from generator.publish.push.village_changes import is_reorganisation
from generator.render.parts.roles import canonical_role

SIGNERS = "site_config/allowed_signers"
_REGISTER = "/publications.csv"


def unsigned_changes(
    repository: Repository, commits: Sequence[Commit], permissions: Permissions, *, reorganises: bool = False
) -> Iterator[Finding]:
    """Yield a finding for each change of records in ``commits`` without a valid second signature.

    A commit is valid if its signer is a listed reviewer who covers all its records and is not its author. The
    commits that it merges need no signature of their own. An unsigned merge may add nothing, and a revert may
    only restore earlier content. People and keys are read from each commit's parent. If the sender
    ``reorganises``, adding or changing a village does not count as a change of records.
    """
    reviewed_ids: set[str] = set()
    commits_by_id = {commit.id: commit for commit in commits}
    for commit in commits:
        reviewer = _reviewer(repository, commit, permissions)
        if reviewer is not None and len(commit.parents) > 1:
            reviewed_ids |= _merged_ids(repository, commit) & set(commits_by_id)
    for commit in commits:
        if commit.id in reviewed_ids:
            continue
        changed = _changed_records(repository, commit, permissions)
        if reorganises and commit.parents:
            span = (commit.parents[0], commit.id)
            changed = {
                path: blob
                for path, blob in changed.items()
                if not is_reorganisation(repository, span, path, permissions)
            }
        if not changed:
            continue
        reviewer = _reviewer(repository, commit, permissions)
        if reviewer is not None:
            yield from _check_reviewed_merge(
                repository, commit, reviewer, changed, permissions, commits_by_id
            )
        elif len(commit.parents) > 1:
            yield from (
                Finding.of("merge-changed", Place(path), commit=commit.short)
                for path in _added_by_merge(repository, commit)
                if permissions.place_of(path)
            )
        elif not (commit.trailers.withdrawn and _only_restores(repository, commit, changed)):
            path = sorted(changed)[0]
            yield Finding.of("sign-off-missing", Place(path), commit=commit.short)


def _changed_records(
    repository: Repository, commit: Commit, permissions: Permissions
) -> dict[str, Blob | None]:
    """Return the records that a commit changes against its first parent."""
    if not commit.parents:
        return {
            change.path: Blob(change.blob) if change.blob else None
            for change in commit.changes
            if _is_record(change.path, permissions)
        }
    changed = repository.changes(commit.parents[0], commit.id)
    return {path: blob for path, blob in changed.items() if _is_record(path, permissions)}


def _is_record(path: str, permissions: Permissions) -> bool:
    # Evidence such as bank statements is used to audit the village, so its reviewers do not sign it.
    if evidence_owner(path):
        return False
    return any(path.startswith(f"{content_root}/") for content_root in permissions.roots)


def _check_reviewed_merge(
    repository: Repository,
    commit: Commit,
    reviewer: Person,
    changed: Mapping[str, Blob | None],
    permissions: Permissions,
    commits_by_id: Mapping[str, Commit],
) -> Iterator[Finding]:
    for path in sorted(changed):
        if folders_without_permission(reviewer.places, [permissions.place_of(path) or "."]):
            yield Finding.of("sign-off-missing", Place(path), commit=commit.short)
            return
    merged = [commits_by_id[name] for name in _merged_ids(repository, commit) if name in commits_by_id]
    signers = (
        repository.read([f"{commit.parents[0]}:{permissions.top}{SIGNERS}"])[0] if commit.parents else None
    )
    names = {repository.signer_of(other.id, signers or b"") for other in merged}
    roles = {plain_role(role) for other in (commit, *merged) for role in other.trailers.preparers} - {""}
    # Refuse if the reviewer signed or prepared any of the work, or if nobody else is known to have prepared
    # it.
    if reviewer.name in names or plain_role(reviewer.role) in roles or (not merged and not roles):
        yield Finding.of("sign-off-missing", Place(sorted(changed)[0]), commit=commit.short)


def _reviewer(repository: Repository, commit: Commit, permissions: Permissions) -> Person | None:
    """Return the reviewer who signed a commit, according to the lists in its first parent."""
    if not commit.parents:
        return None
    names = (f"{permissions.top}{SIGNERS}", f"{permissions.top}{PEOPLE}")
    signers, people = repository.read([f"{commit.parents[0]}:{name}" for name in names])
    if not signers or not people:
        return None
    name = repository.signer_of(commit.id, signers)
    return next((person for person in people_in(people) if person.name == name), None) if name else None


def _merged_ids(repository: Repository, commit: Commit) -> set[str]:
    """Return the commits that a merge adds to its first parent."""
    if len(commit.parents) < 2:
        return set()
    listed = git_output(repository.repo_root, "rev-list", *commit.parents[1:], f"^{commit.parents[0]}")
    return set((listed or "").split())


def _added_by_merge(repository: Repository, commit: Commit) -> list[str]:
    """Return the files in which a merge differs from the combined changes of its parents."""
    if len(commit.parents) != 2:
        return sorted(repository.changes(commit.parents[0], commit.id))
    ours, theirs = commit.parents
    base = (git_output(repository.repo_root, "merge-base", ours, theirs) or "").split("\n")[0]
    if not base:
        return sorted(repository.changes(ours, commit.id))
    our_changes = repository.changes(base, ours)
    their_changes = repository.changes(base, theirs)
    result = repository.changes(base, commit.id)
    wrong = []
    for path in sorted({*our_changes, *their_changes, *result}):
        if path in our_changes and path in their_changes and our_changes[path] != their_changes[path]:
            is_joined = path.endswith(_REGISTER) and _is_union_of_sides(repository, commit, path)
            if not is_joined:
                wrong.append(path)
            continue
        expected = our_changes[path] if path in our_changes else their_changes.get(path)
        is_touched = path in our_changes or path in their_changes
        if (path in result) != is_touched or (is_touched and result[path] != expected):
            wrong.append(path)
    return wrong


def _is_union_of_sides(repository: Repository, commit: Commit, path: str) -> bool:
    """Return whether a register holds the lines of both sides and no other."""
    now, *sides = repository.read([f"{name}:{path}" for name in (commit.id, *commit.parents)])
    lines = [set((content or b"").splitlines()) for content in sides]
    return now is not None and set(now.splitlines()) == lines[0] | lines[1]


def _only_restores(repository: Repository, commit: Commit, changed: Mapping[str, Blob | None]) -> bool:
    """Return whether a revert only restores earlier versions or removes lines from a register."""
    for path, blob in changed.items():
        if path.endswith(_REGISTER):
            before, now = repository.read([f"{name}:{path}" for name in (f"{commit.id}^", commit.id)])
            if not set((now or b"").splitlines()) <= set((before or b"").splitlines()):
                return False
        elif blob is not None and not _is_earlier_version(repository, commit, path, blob):
            return False
    return True


def _is_earlier_version(repository: Repository, commit: Commit, path: str, blob: Blob) -> bool:
    listed = git_output(
        repository.repo_root,
        *("log", "--format=", "--raw", "--no-abbrev", "--no-renames", "-m", commit.parents[0]),
        *("--", f":(top,literal){path}"),
    )
    # The third and fourth fields of a raw line are the file's old and new blob.
    return any(blob.oid in line.split()[2:4] for line in (listed or "").split("\n") if line.startswith(":"))


def plain_role(role: str) -> str:
    """Normalise a role for comparison, so that language, width or spaces cannot fake a second person."""
    return "".join(unicodedata.normalize("NFKC", canonical_role(role)).split())

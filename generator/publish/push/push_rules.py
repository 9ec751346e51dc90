"""Checks whether a user may push certain commits, according to the county's list of people.

That list is site_config/people.yaml; a keeper in it is an administrator, who may change the settings. A purge
rewrites the history to remove leaked personal data, and leaves a signed JSON record of itself.
"""

from __future__ import annotations

import tempfile
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from generator.core.config.desk_settings import DESK_KEYS
from generator.core.config.people import EVERYWHERE, People, Person, folders_without_permission
from generator.core.config.people import FILE as PEOPLE
from generator.core.config.permissions import Permissions, evidence_owner, load_rules
from generator.core.config.strict_yaml.yaml_edit import differs_only_in
from generator.core.git.git_log import Commit, list_commits
from generator.core.git.queries import reaches
from generator.core.git.repository import Repository
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import PURGES
from generator.publish.push.pushed_purges import (
    after_purge,
    new_purges,
    why_purge_is_unproved,
)
from generator.publish.push.review_signatures import SIGNERS, unsigned_changes
from generator.publish.push.reviewer_changes import permitted_lists
from generator.publish.push.village_changes import is_reorganisation, may_reorganise

_COUNTY = "site_config/county.yaml"
_SHORT = 7


@dataclass(frozen=True, slots=True)
class _Push:
    """A push that moves a branch from the trusted commit ``before`` to ``tip``; see ``check_push``."""

    repository: Repository
    before: str
    tip: str
    prefix: str
    user: str
    is_proposed: bool
    is_desk: bool
    is_new_branch: bool


def check_push(
    repo_root: Path,
    old: str,
    new: str,
    user: str,
    *,
    prefix: str = "",
    is_proposed: bool = False,
    is_desk: bool = False,
) -> list[Finding]:
    """Return why the commits ``old``..``new`` of the repository ``repo_root`` may not be added by ``user``.

    With an empty ``user`` only signatures are checked. ``prefix`` is the county's folder in the repository,
    with a trailing slash. A change that ``is_proposed`` awaits review and needs no second signature yet. The
    server's own desk (``is_desk``) may change all records, the reviewers and its own settings. People and
    settings are read from the trusted commit ``old``; later versions count only where a keeper changed them,
    or a reviewer was admitted. A proposal may be behind ``old``: its changes count from their merge base.
    Raises SetupError if git fails or a list cannot be read.
    """
    repository = Repository(repo_root)
    old_tip = _commit_named(repository, old)
    tip = _commit_named(repository, new)
    if tip is None:
        # The push deletes the branch.
        return [Finding.of("push-rewrites", Place(prefix + PEOPLE), old=old[:_SHORT])]
    before = old_tip or _branch_point(repository, tip)
    if before is None:
        # The first push creates the county, so there are no rules yet.
        return []
    if not is_proposed and (forged := _foreign_log_lines(repository, before, tip, prefix)):
        return forged
    permissions = _rules_at(repository, before, prefix)
    if permissions is None:
        return []
    push = _Push(
        repository=repository,
        before=before,
        tip=tip,
        prefix=prefix,
        user=user,
        is_proposed=is_proposed,
        is_desk=is_desk,
        is_new_branch=old_tip is None,
    )
    return _check_rules(push, permissions)


def _commit_named(repository: Repository, name: str) -> str | None:
    """Return the id of a commit, or None for the zeros with which git denotes a branch that is absent."""
    if not name.strip("0"):
        return None
    commit = repository.find(name)
    if commit is None:
        raise SetupError(_("There is no commit “{name}” in this repository").format(name=name))
    return commit


def _check_rules(push: _Push, permissions: Permissions) -> list[Finding]:
    """Check the user, then the history, then the commits; the first of these that fails ends the check."""
    is_restricted = push.is_desk or _restricts_changes(permissions)
    if push.is_proposed and not is_restricted:
        return []
    people = permissions.people
    if push.user and people.is_listed and not push.is_desk and not people.named(push.user):
        return [Finding.of("user-unknown", Place(push.prefix + PEOPLE), user=push.user)]
    purges = new_purges(push.repository, push.before, push.tip, push.prefix)
    base = _base_or_refusal(push, purges)
    if isinstance(base, Finding):
        return [base]
    if not is_restricted:
        return []
    return _check_commits(push, permissions, base, purges)


def _base_or_refusal(push: _Push, purges: Sequence[str]) -> str | Finding:
    """Return the commit after which the new commits begin, or a finding if the history is not acceptable.

    Only a purge with a signed record may rewrite the history. ``purges`` are the records that the push adds.
    """
    repository, prefix = push.repository, push.prefix
    before, tip = push.before, push.tip
    # A branch from before a purge would bring the erased history back.
    may_lag = push.is_proposed and not purges and not new_purges(repository, tip, before, prefix)
    if may_lag and (fork := git_output(repository.repo_root, "merge-base", before, tip)):
        return fork
    if not reaches(repository.repo_root, tip, before) and not push.is_new_branch:
        rewritten, problem = after_purge(repository, before, tip, prefix, purges)
        if rewritten:
            return rewritten
        code = "push-unproved" if purges else "push-rewrites"
        return Finding.of(code, Place(prefix + PURGES), old=before[:_SHORT], problem=problem)
    if not push.is_proposed and (problem := why_purge_is_unproved(repository, tip, prefix, purges)):
        # Once in the publication log, an unproved purge record would fail every later verification.
        return Finding.of("push-unproved", Place(prefix + PURGES), old=before[:_SHORT], problem=problem)
    return before


def _check_commits(push: _Push, permissions: Permissions, base: str, purges: Sequence[str]) -> list[Finding]:
    """Check the commits after ``base``: the files they change, their signatures, and their approvals."""
    repository, prefix = push.repository, push.prefix
    commits = list_commits(repository.repo_root, push.tip, since=base)
    span = (base, push.tip)
    exempt = _exempt_paths(push, commits, base, purges)
    findings: list[Finding] = []
    if push.is_desk or (push.user and permissions.people.is_listed):
        lists = permitted_lists(repository, commits, span, prefix, is_desk=push.is_desk)
        rights = permissions._replace(people=_desk_as(push.user)) if push.is_desk else permissions
        findings += _forbidden_changes(repository, commits, span, rights, push.user, exempt | lists)
    if permissions.needs_signed_commits:
        to_sign = [commit for commit in commits if not _changes_only(commit, exempt)]
        findings += _unsigned_commit_findings(repository, to_sign, prefix, base, push.before)
    if permissions.needs_sign_off and not push.is_proposed:
        reorganises = not push.is_desk and may_reorganise(permissions.people, push.user)
        findings += unsigned_changes(repository, commits, permissions, reorganises=reorganises)
    return findings


def _exempt_paths(push: _Push, commits: Sequence[Commit], base: str, purges: Sequence[str]) -> set[str]:
    """Return the files that this push may change without a permission and without a signed commit."""
    exempt: set[str] = set()
    if base != push.before:
        # A purge record is covered by its own signature.
        exempt = {name for path in purges for name in (path, f"{path}.sig")}
    settings = push.prefix + _COUNTY
    if push.is_desk and _keeps_to_desk_settings(push.repository, commits, (base, push.tip), settings):
        exempt.add(settings)
    return exempt


def _changes_only(commit: Commit, paths: set[str]) -> bool:
    """Return whether a commit changes at least one file, and none outside ``paths``."""
    return bool(commit.changes) and all(change.path in paths for change in commit.changes)


def forbidden_evidence(repo_root: Path, user: str, paths: Sequence[str]) -> list[str]:
    """Return the bank's statements among the lists' ``paths`` that ``user`` may not write.

    ``repo_root`` is the repository of the records, which lists the people.
    """
    repository = Repository(repo_root)
    head = repository.find("HEAD")
    permissions = _rules_at(repository, head, "") if head else None
    if permissions is None or not permissions.people.is_listed:
        return []
    scopes = [scope for person in permissions.people.named(user) for scope in person.places]
    forbidden = []
    for path in paths:
        owner = evidence_owner(path)
        if owner and folders_without_permission(scopes, (owner,)):
            forbidden.append(path)
    return forbidden


def _keeps_to_desk_settings(
    repository: Repository, commits: Sequence[Commit], span: tuple[str, str], path: str
) -> bool:
    """Return whether each commit, and all together, change only those settings that the desk's form has."""
    steps = []
    for commit in commits:
        if len(commit.parents) == 1 and any(
            path in (change.path, change.former) for change in commit.changes
        ):
            steps.append((commit.parents[0], commit.id))
    if not steps:
        return False
    for step in (*steps, span):
        before, after = repository.read([f"{commit_id}:{path}" for commit_id in step])
        blob = repository.changes(*step).get(path)
        if (blob and not blob.is_plain) or not differs_only_in(before, after, DESK_KEYS):
            return False
    return True


def _desk_as(user: str) -> People:
    """Return a list in which ``user`` may change the records of every village, whatever the county's says."""
    return People(editors=(Person(user, "", (EVERYWHERE,)),))


def has_rules(repo_root: Path, commit: str, prefix: str = "") -> bool:
    """Return whether the county at ``commit`` says who may change what, or asks for signatures."""
    repository = Repository(repo_root)
    commit_id = repository.find(commit)
    permissions = _rules_at(repository, commit_id, prefix) if commit_id else None
    return permissions is not None and _restricts_changes(permissions)


def unenforced_rules(root: Path, *, is_proposed: bool) -> Iterator[Finding]:
    """Yield a finding for each of the county's rules that a code host cannot enforce without hooks."""
    rules = load_rules(root)
    if rules.needs_sign_off:
        yield Finding.of("sign-off-unenforced", Place(_COUNTY, column="sign_off"))
    if rules.needs_signed_commits and not is_proposed:
        yield Finding.of("push-unguarded", Place(_COUNTY, column="commit_signatures"))
    if rules.people.is_listed and not is_proposed:
        yield Finding.of("push-unguarded", Place(PEOPLE))


def _restricts_changes(permissions: Permissions) -> bool:
    return permissions.people.is_listed or permissions.needs_signed_commits or permissions.needs_sign_off


def _branch_point(repository: Repository, tip: str) -> str | None:
    """Return the commit whose rules apply to a new branch: its merge base with the main branch."""
    head = repository.find("HEAD")
    if head is None:
        return None
    merge_base = git_output(repository.repo_root, "merge-base", head, tip)
    return merge_base.split("\n")[0] if merge_base else head


def _rules_at(repository: Repository, commit: str, prefix: str) -> Permissions | None:
    names = (_COUNTY, PEOPLE)
    contents = repository.read([f"{commit}:{prefix}{name}" for name in names])
    if contents[0] is None:
        return None
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        (Path(folder) / "site_config").mkdir()
        for name, content in zip(names, contents, strict=True):
            if content is not None:
                (Path(folder) / name).write_bytes(content)
        return load_rules(Path(folder), prefix)


def _forbidden_changes(
    repository: Repository,
    commits: Sequence[Commit],
    span: tuple[str, str],
    permissions: Permissions,
    user: str,
    allowed: set[str],
) -> Iterator[Finding]:
    """Yield a finding for each file that ``user`` may not change, with the first commit that does."""
    scopes = [scope for person in permissions.people.named(user) for scope in person.places]
    is_keeper = permissions.people.keeps(user)
    reported: set[str] = set()
    for before, commit_id, paths in _changed_files(repository, commits, span):
        for path in paths:
            scope = permissions.place_of(path)
            is_permitted = is_keeper if not scope else not folders_without_permission(scopes, (scope,))
            if is_permitted or path in allowed or path in reported:
                continue
            if is_keeper and is_reorganisation(repository, (before, commit_id), path, permissions):
                continue
            reported.add(path)
            code = "change-outside" if scope else "change-setup"
            yield Finding.of(code, Place(path), user=user, commit=commit_id[:_SHORT])


def _changed_files(
    repository: Repository, commits: Sequence[Commit], span: tuple[str, str]
) -> Iterator[tuple[str, str, list[str]]]:
    """Yield each commit's first parent, itself and the files it changes, oldest first; then the whole range.

    A merge counts for the files that differ from all its parents. Changes that a merge drops show
    up in the whole range.
    """
    base, tip = span
    for commit in reversed(commits):
        before = commit.parents[0] if commit.parents else base
        if len(commit.parents) > 1:
            options = ("diff-tree", "-r", "-c", "--no-commit-id", "--name-only", "-z", commit.id)
            listed = git_output(repository.repo_root, *options) or ""
            yield before, commit.id, sorted(path for path in listed.split("\0") if path)
        else:
            paths = {path for change in commit.changes for path in (change.path, change.former) if path}
            yield before, commit.id, sorted(paths)
    yield base, tip, sorted(repository.changes(base, tip))


def _unsigned_commit_findings(
    repository: Repository, commits: Sequence[Commit], prefix: str, base: str, trusted: str
) -> Iterator[Finding]:
    at_base, current = repository.read([f"{commit}:{prefix}{SIGNERS}" for commit in (base, trusted)])
    for commit in reversed(commits):
        parent = commit.parents[0] if commit.parents else commit.id
        allowed = repository.read([f"{parent}:{prefix}{SIGNERS}"])[0]
        # Unless an earlier commit of this push changed the signers, use those of the trusted commit.
        allowed = current if allowed == at_base else allowed
        if len(commit.parents) < 2 and not repository.signer_of(commit.id, allowed or b""):
            path = commit.changes[0].path if commit.changes else prefix + SIGNERS
            yield Finding.of("commit-unsigned", Place(path), commit=commit.short)


def _foreign_log_lines(repository: Repository, before: str, tip: str, prefix: str) -> list[Finding]:
    """Return a finding if ``tip`` appends log entries that the server did not write.

    The server's entries are those of the served log, the commit ``before`` and its working copy. Damage to
    the served entries is not reported, because the next publication repairs it. This is checked only on a
    server that has published, and that was installed as the only writer of its log.
    """
    names = [f"{commit}:{prefix}{LOG}" for commit in (before, tip)]
    # Both commits have the same log.
    if len(set(repository.blobs(names))) == 1:
        return []
    if git_output(repository.repo_root, "config", "--type=bool", "cunwu.ownlog") != "true":
        return []
    target, work = (
        git_output(repository.repo_root, "config", f"cunwu.{name}") for name in ("target", "work")
    )
    served = _lines_at(Path(target, "current", LOG)) if target and work else []
    if not served:
        return []
    old, new = ((content or b"").splitlines() for content in repository.read(names))
    count = len(served)
    in_work_tree = _lines_at(Path(work or "", prefix, LOG))
    # Accept the entries beyond the served ones only if the server already has the same ones.
    if any(new[count:] == known[count : len(new)] for known in (old, in_work_tree)):
        return []
    return [Finding.of("push-log", Place(prefix + LOG, count + 1))]


def _lines_at(path: Path) -> list[bytes]:
    return path.read_bytes().splitlines() if path.is_file() else []

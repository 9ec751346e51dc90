"""Removes a leaked value, or whole files, from a repository, and commits a record of the purge."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from generator.core.config.county_language import county_language
from generator.core.git.cat_file import BlobReader
from generator.core.git.queries import AddedBlob, list_changes
from generator.core.git.remote.remote_sync import refs_below
from generator.core.git.run_git import git_lines, git_output, git_text, has_git, run_git, try_git
from generator.core.git.ssh_signatures import PURGE, Signer
from generator.core.language import WordedError, _, join_list
from generator.core.system.relative_paths import is_below
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import PURGES
from generator.privacy.purge.cited_ids import CitedIds
from generator.privacy.purge.erased_history import git_folder, prune, site_refs, stored_objects
from generator.privacy.purge.filter_repo import rewrite_refs
from generator.privacy.purge.find_value import ExtractTexts, SearchResult, find_values, list_objects
from generator.privacy.purge.purge_record import PurgeRecord, line_digests, write_record
from generator.privacy.purge.replaced_commits import published_ids, write_list
from generator.privacy.purge.value_patterns import ValuePatterns, is_text

_NO_HOOKS = ("-c", "core.hooksPath=/dev/null", "-c", "commit.gpgSign=false")
_UNFINISHED = ("MERGE_HEAD", "CHERRY_PICK_HEAD", "REVERT_HEAD", "rebase-merge", "rebase-apply", "BISECT_LOG")
_SHORT_ID = 7


class PurgeRefusedError(WordedError):
    """A purge cannot run; nothing was changed."""


@dataclass(frozen=True, slots=True)
class PurgeRequest:
    """What to remove, and the kind, role and reason to state in the purge record.

    ``onto`` is a remote's branch whose commits the record must follow, "" for none.
    """

    patterns: ValuePatterns
    files: tuple[str, ...]
    kind: str
    role: str
    reason: str
    day: date
    onto: str = ""


@dataclass(frozen=True, slots=True)
class PurgeResult:
    """What a purge did."""

    record: str  # the path of the purge record
    left: SearchResult  # what a rescan still found
    is_clean: bool
    commits: Mapping[str, str]  # the new id of each rewritten commit, by its old id
    id_list: Path | None = None  # the file with the ids of the replaced commits
    citations: tuple[str, ...] = ()  # the places in the repository that still cite one of those ids


def require_rewritable(root: Path, patterns: ValuePatterns) -> None:
    """Raise PurgeRefusedError if the repository at ``root`` cannot be rewritten safely."""
    if not has_git():
        raise PurgeRefusedError(_("git is not installed"))
    if git_output(root, "rev-parse", "--is-inside-work-tree") != "true":
        raise PurgeRefusedError(
            _(
                "This is not a git working tree. "
                "To purge a server repository, clone it, run the purge in the clone, then push"
            )
        )
    obstacles = (*_incomplete_history(root), *_unfinished_changes(root), *_unrewritable_refs(root, patterns))
    if obstacles:
        raise PurgeRefusedError(obstacles[0])


def _incomplete_history(root: Path) -> Iterator[str]:
    """Yield a message for each way in which the local history is incomplete."""
    if git_output(root, "rev-parse", "--is-shallow-repository") != "false":
        yield _("This is a shallow clone without the full history; first run git fetch --unshallow")
    if git_lines(root, "config", "--get-regexp", r"^(extensions\.partialclone|remote\..*\.promisor)$"):
        yield _("This is a partial clone without the full history; make a full clone")
    if (git_folder(root) / "objects" / "info" / "alternates").exists():
        yield _(
            "This repository shares objects with another one (git alternates), which the purge cannot reach; "
            "make a full clone"
        )


def _unfinished_changes(root: Path) -> Iterator[str]:
    """Yield a message for each unfinished change or operation that a rewrite would lose or miss."""
    if git_output(root, "symbolic-ref", "--quiet", "HEAD") is None:
        yield _("HEAD is not on a branch; switch to one with git switch first")
    if git_output(root, "rev-parse", "--verify", "--quiet", "HEAD") is None:
        yield _("There are no commits in this repository yet")
    if any((git_folder(root) / name).exists() for name in _UNFINISHED):
        yield _("There is an unfinished merge, rebase or cherry-pick; finish or abort it first")
    if git_output(root, "status", "--porcelain", "--untracked-files=all"):
        yield _("There are uncommitted changes or untracked files; commit, move or delete them first")
    if git_output(root, "rev-parse", "--verify", "--quiet", "refs/stash") is not None:
        yield _("There are stashed changes; restore and commit them first, or drop them (git stash drop)")
    if len(git_lines(root, "worktree", "list")) > 1:
        yield _("This repository has other worktrees (git worktree list); remove them first")
    if None in (git_output(root, "var", "GIT_COMMITTER_IDENT"), git_output(root, "var", "GIT_AUTHOR_IDENT")):
        yield _("git has no committer identity; set user.name and user.email")


def _unrewritable_refs(root: Path, patterns: ValuePatterns) -> Iterator[str]:
    """Yield the branches and tags that a rewrite cannot fix."""
    for line in git_lines(root, "for-each-ref", "--format=%(objecttype) %(*objecttype) %(refname:short)"):
        kinds, _space, name = line.rpartition(" ")
        redacted = patterns.removed_from_text(name)
        if redacted != name:
            yield _("The name of a branch or tag contains content to purge; rename it first: {name}").format(
                name=redacted
            )
        if {"blob", "tree"} & set(kinds.split()):
            yield _("Tag {name} does not point to a commit and cannot be rewritten; delete it first").format(
                name=redacted
            )


def require_reachable(result: SearchResult) -> None:
    """Raise PurgeRefusedError if a value is inside a packed file, or a named file never existed."""
    if result.missing:
        raise PurgeRefusedError(
            _("There is no such file in the history: {paths}").format(paths=join_list(result.missing))
        )
    if result.packed:
        raise PurgeRefusedError(
            _(
                "These files are compressed or binary, and text in them cannot be changed; "
                "they can only be removed whole, so add a --file for each: {paths}"
            ).format(paths=join_list(result.packed))
        )


def purge_history(
    root: Path,
    request: PurgeRequest,
    before: SearchResult,
    extract_texts: ExtractTexts,
    signer: Signer | None,
) -> PurgeResult:
    """Rewrite the history at ``root``, rescan it, and commit a purge record; raises SetupError."""
    head_before = git_text(root, "rev-parse", "HEAD")
    lines = _erased_lines(root, before.edited, request.patterns)
    site_commits = _drop_sites(root)
    unmapped = _tips_and_notes(root)
    citable = _citable_ids(root, before)
    staying = [
        change for change in list_changes(root, ("--all",)) if not is_below(change.path, request.files)
    ]
    rewritten = rewrite_refs(root, request.patterns, request.files, tuple(before.spared), citable)
    commits = {old: new for old, new in rewritten.commits.items() if old != new}
    edited = before.edited | {change.blob for change in staying if change.blob in rewritten.edits}
    unmapped -= {*_tips_and_notes(root), *commits}
    if request.onto and try_git(root, *_NO_HOOKS, "rebase", "--quiet", request.onto).returncode:
        try_git(root, "rebase", "--abort")
    prune(root)
    left = find_values(root, request.patterns, request.files, extract_texts)
    is_clean = left.is_empty and before.gone.isdisjoint(stored_objects(root))
    objects = before.gone | edited | unmapped
    mark = request.patterns.mark
    replaced = CitedIds([*commits, *objects, *site_commits], mark)
    redact = request.patterns.removed_from_text
    edited_paths = map(redact, _edited_paths(staying, edited, CitedIds(citable, mark)))
    record = PurgeRecord(
        day=request.day,
        kind=request.kind,
        role=replaced.removed_from_text(redact(request.role), is_message=True),
        reason=replaced.removed_from_text(redact(request.reason), is_message=True),
        paths=tuple(sorted({*before.texts, *before.names, *edited_paths})),
        removed=tuple(before.files),
        unread=before.unread,
        messages=len(before.messages),
        is_clean=is_clean,
        head_before=head_before,
        head_after=git_text(root, "rev-parse", "HEAD"),
        commits=commits,
        signer=signer.name if signer else "",
        versions=dict(rewritten.edits[blob] for blob in sorted(edited) if blob in rewritten.edits),
        lines=tuple(sorted(lines)),
        objects=tuple(objects),
        examined=git_lines(root, "rev-list", "--all", "--not", "HEAD", "--"),
    )
    path = _commit_record(root, record.with_digests(), signer)
    id_list = write_list(root, root / path, {**commits, **dict.fromkeys(site_commits)})
    citations = tuple(map(redact, _find_citations(root, replaced)))
    return PurgeResult(path, left, is_clean, commits, id_list, citations)


def _drop_sites(root: Path) -> list[str]:
    """Delete the branches of built sites, and return the first commit of each."""
    first_commits: list[str] = []
    for ref in site_refs(root):
        first_commits += git_lines(root, "rev-list", "--max-parents=0", ref, "--")
        run_git(root, "update-ref", "--no-deref", "-d", ref)
    return first_commits


def _citable_ids(root: Path, before: SearchResult) -> dict[str, str | None]:
    """Map the ids that may lead to an erased value to the commits that now stand for them, or to None."""
    citable: dict[str, str | None] = dict.fromkeys(before.gone | before.edited)
    # Purges up to 0.6.0 left the ids that they replaced in commit messages.
    for successors in published_ids(root).values():
        citable.update(successors)
    for object_id, kind in stored_objects(root).items():
        if kind == "commit":
            citable.setdefault(object_id, object_id)
    return citable


def _edited_paths(changes: Sequence[AddedBlob], edited: frozenset[str], citable: CitedIds) -> Iterator[str]:
    """Yield the paths of the ``edited`` blobs and the paths that cite an id, without that id."""
    for change in changes:
        path = citable.removed_from_text(change.path, is_message=False)
        if change.blob in edited or path != change.path:
            yield path


def _commit_record(root: Path, record: PurgeRecord, signer: Signer | None) -> str:
    """Write, sign and commit ``record``, and return its path below ``root``."""
    try:
        written = write_record(root, record, signer)
    except SetupError as problem:
        raise SetupError(
            _(
                "The history is rewritten and the record written to {folder}, but it was not signed: "
                "{problem}. Sign it with ssh-keygen -Y sign -n {namespace} -f KEY, then commit"
            ).format(folder=PURGES, problem=problem, namespace=PURGE)
        ) from None
    names = [path.relative_to(root).as_posix() for path in written]
    _commit(root, names)
    return names[0]


def _tips_and_notes(root: Path) -> set[str]:
    """Return what the refs point at, and the commits of notes: a rewrite maps neither tags nor notes."""
    return {*refs_below(root).values(), *git_lines(root, "rev-list", "--glob=refs/notes/*", "--")}


def push_commands(root: Path) -> list[str]:
    """Return the commands by which an administrator brings the new history to every remote."""
    branches = git_lines(root, "for-each-ref", "--format=%(refname:lstrip=2)", "refs/heads")
    commands = []
    for remote in git_lines(root, "remote"):
        commands += [f"git push --force --all {remote}", f"git push --force --tags {remote}"]
        below = f"refs/remotes/{remote}/"
        for ref in git_lines(root, "for-each-ref", "--format=%(refname)", below):
            branch = ref.removeprefix(below)
            if branch not in (*branches, "HEAD"):
                commands.append(f"git push --force {remote} {ref}:refs/heads/{branch}")
    return commands


def _erased_lines(root: Path, blobs: frozenset[str], patterns: ValuePatterns) -> set[str]:
    """Return the digests of the lines of ``blobs`` that lose a value."""
    lines: set[str] = set()
    with BlobReader(root, most=None) as reader:
        for blob in sorted(blobs):
            old = reader.read(blob) or b""
            new = patterns.removed_from(old)
            lines |= set(line_digests(old)) - set(line_digests(new))
    return lines


def _commit(root: Path, names: list[str]) -> None:
    # The history is already rewritten, so the county's hooks and ignore rules must not block the record.
    run_git(root, "add", "--force", "--", *names)
    with county_language(root):
        message = _("Purge personal information from the history, recorded in {name}").format(name=names[0])
    options = ("--quiet", "--no-verify", "--message", message)
    run_git(root, *_NO_HOOKS, "commit", *options, "--", *names)


def _find_citations(root: Path, replaced: CitedIds) -> list[str]:
    """Return the paths, refs and abbreviated commits at ``root`` that cite a ``replaced`` object.

    These places remain after a purge, because the purge could not edit them.
    """
    blobs = set()
    commits = []
    for object_id, kind, content in list_objects(root):
        if kind == b"blob":
            if is_text(content) and replaced.occur_in(content, is_message=False):
                blobs.add(object_id)
        elif kind != b"tree":
            message = content.partition(b"\n\n")[2]
            if replaced.occur_in(message, is_message=True):
                commits.append(object_id[:_SHORT_ID])
    paths = set()
    for change in list_changes(root, ("--all",)):
        if change.blob in blobs or replaced.occur_in(_encoded(change.path), is_message=False):
            paths.add(change.path)
    refs = [ref for ref in refs_below(root) if replaced.occur_in(_encoded(ref), is_message=True)]
    return [*sorted(paths), *refs, *commits]


def _encoded(name: str) -> bytes:
    return name.encode("utf-8", "surrogateescape")

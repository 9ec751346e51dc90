"""Read-only git queries: HEAD, uncommitted files, and the blobs that commits added.

A "display path" is a path as error messages show it. ``display_path`` is that of the folder in question.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path
from typing import NamedTuple

from generator.core.git.commit_text import decode_git_text, undo_conversion
from generator.core.git.parse_raw_log import (
    COMMIT_START,
    FILES,
    LINK,
    RawChange,
    parse_raw_log,
    read_changes,
)
from generator.core.git.repository_health import head_commit, require_git, require_readable_head
from generator.core.git.run_git import corruption_message, git_output, run_git
from generator.core.values.finding import SetupError


class LastCommit(NamedTuple):
    """The commit that last changed a file: its short id and the day it was made."""

    commit: str
    day: date


class LastCommits(NamedTuple):
    """The last version of every committed file; ``head`` is "" where there is no history."""

    head: str
    by_path: Mapping[str, LastCommit]
    changed: frozenset[str]

    def of(self, path: str) -> LastCommit | None:
        """Return the version that ``path`` is at, or None when its bytes are not committed."""
        return None if path in self.changed else self.by_path.get(path)

    def split_by_folder(self, folders: Iterable[str], display_path: str) -> dict[str, LastCommits]:
        """Return the commits of each of ``folders``, which are below ``display_path``."""
        known = set(folders)
        parts: dict[str, dict[str, LastCommit]] = {folder: {} for folder in known}
        changed: dict[str, set[str]] = {folder: set() for folder in known}
        for path, version in self.by_path.items():
            folder = known_folder_of(path, display_path, known)
            if folder is not None:
                parts[folder][path] = version
        for path in self.changed:
            folder = known_folder_of(path, display_path, known)
            if folder is not None:
                changed[folder].add(path)
        return {
            folder: LastCommits(self.head, commits, frozenset(changed[folder]))
            for folder, commits in parts.items()
        }


NO_VERSIONS = LastCommits("", {}, frozenset())


def known_folder_of(path: str, display_path: str, known: Container[str]) -> str | None:
    """Return the ``known`` folder ("dong/xi", "_county") below ``display_path`` that holds ``path``."""
    names = (path.removeprefix(f"{display_path}/") if display_path else path).split("/")
    for folder in ("/".join(names[:2]), names[0]):
        if folder in known:
            return folder
    return None


@dataclass(frozen=True, slots=True)
class HeadState:
    """The current state of the repository around a folder."""

    # The commit that is checked out.
    head: str
    # The folder's path in the repository.
    prefix: str
    # A value that changes whenever the staging area or the repository's settings do.
    index: str
    is_shallow: bool
    # To how many digits git abbreviates ids.
    short_length: int = 7


def read_head_state(folder: Path) -> HeadState | None:
    """Return the state of the repository around ``folder``, or None if nothing was ever committed.

    Raises SetupError where it cannot be read.
    """
    arguments = ("--is-shallow-repository", "--git-path", "index", "--git-path", "config", "--show-prefix")
    # The commit itself is read, not only its name.
    output = git_output(folder, "rev-parse", *arguments, "HEAD^{commit}", "--short", "HEAD")
    if output is None:
        if head := head_commit(folder):
            require_readable_head(folder)
            # The object is readable, but its content does not match its id.
            raise SetupError(corruption_message(head))
        return None
    shallow, index, config, rest = output.split("\n", 3)
    prefix, head, short = rest.rsplit("\n", 2)
    stats: list[tuple[int, ...] | None] = []
    for name in (index, config):
        path = folder / name
        if path.is_file():
            stat = path.stat()
            stats.append((stat.st_size, stat.st_mtime_ns, stat.st_ctime_ns, stat.st_ino))
        else:
            stats.append(None)
    return HeadState(head, prefix, repr(stats), shallow == "true", len(short))


def list_uncommitted(folder: Path, display_path: str, prefix: str, below: Iterable[str]) -> frozenset[str]:
    """Return the display paths of the files in ``below`` ("dong/xi") whose bytes are not committed."""
    arguments = ("status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--", *below)
    # A failure of git must raise, or every file would count as committed.
    status = run_git(folder, "--literal-pathspecs", *arguments).decode("utf-8", "surrogateescape")
    return frozenset(
        f"{display_path}/{entry[3:].removeprefix(prefix)}" for entry in status.split("\0") if len(entry) > 3
    )


# These see what a hook sees: the changes that are about to be committed or received. ``_hook_run`` raises if
# git fails, because files that were not scanned must not count as clean.
_hook_run = partial(run_git, in_hook=True)
_hook_output = partial(git_output, in_hook=True)


class AddedBlob(NamedTuple):
    """A file that a commit added or changed. ``commit`` is "" for the staging area."""

    commit: str
    blob: str
    path: str


class GitMessage(NamedTuple):
    """The message of a commit or a tag."""

    commit: str
    text: str


def find_top(folder: Path) -> Path | None:
    """Return the top folder of the repository around ``folder``, or None where there is none.

    For a bare repository, as servers have, this is the git directory.
    """
    repo_root = _hook_output(folder, "rev-parse", "--show-toplevel") or _hook_output(
        folder, "rev-parse", "--absolute-git-dir"
    )
    return Path(repo_root.removesuffix("\n")) if repo_root else None


def resolve_commit(root: Path, name: str) -> str | None:
    """Return the full id of a commit, or None when this repository does not have it; raises SetupError."""
    # With --quiet, an unreadable commit would look like a missing one.
    output = _hook_output(root, "rev-parse", "--verify", "--end-of-options", f"{name}^{{commit}}")
    if output is None:
        require_git(root)
        require_readable_head(root)
    return output


def blob_at(root: Path, commit: str, path: str) -> str | None:
    """Return the blob that appears at ``path`` in ``commit``, or None."""
    return _hook_output(root, "rev-parse", "--verify", "--quiet", "--end-of-options", f"{commit}:{path}")


def files_before(root: Path, added: AddedBlob, parents: Sequence[str]) -> list[tuple[str, str]]:
    """Return path and blob of what a file's path held before its commit, and of the files that it deleted."""
    files = [(added.path, blob) for parent in parents if (blob := blob_at(root, parent, added.path))]
    for parent in parents:
        command = ["diff-index", "--cached", parent]
        if added.commit:
            command = ["diff-tree", "-r", parent, added.commit]
        options = ("--raw", "-z", "--no-abbrev", "--no-renames", "--diff-filter=D")
        gone = _hook_run(root, *command, *options, "--")
        # The fields alternate between ":mode mode blob blob D" and the path.
        fields = gone.decode("utf-8", "surrogateescape").split("\0")
        files += [(path, head.split()[2]) for head, path in zip(fields[::2], fields[1::2], strict=False)]
    return files


def files_beside(root: Path, added: AddedBlob, parents: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield path and blob of all that a file's folder held before its commit."""
    folder = added.path.rpartition("/")[0]
    for parent in parents if folder else ():
        yield from list_files_at(root, parent, folder)


def folder_before(root: Path, added: AddedBlob, parents: Sequence[str]) -> str:
    """Return the innermost folder of a file's path that existed before its commit; "" for the top."""
    folder = added.path.rpartition("/")[0]
    while folder:
        if any(
            _hook_output(root, "rev-parse", "--verify", "--quiet", f"{parent}:{folder}") for parent in parents
        ):
            break
        folder = folder.rpartition("/")[0]
    return folder


def parents_of(root: Path, added: AddedBlob) -> list[str]:
    """Return the parents of a file's commit, or of the next commit if the file is only staged."""
    if added.commit:
        return (_hook_output(root, "rev-parse", f"{added.commit}^@") or "").split()
    heads = (_hook_output(root, "rev-parse", "--verify", "--quiet", name) for name in ("HEAD", "MERGE_HEAD"))
    return [head for head in heads if head]


def list_commits(root: Path, revisions: Iterable[str]) -> frozenset[str]:
    """Return the ids of the commits in ``revisions``."""
    return frozenset(_hook_run(root, "rev-list", *revisions, "--").decode().split())


def refs_without(root: Path, commit: str) -> tuple[str, ...]:
    """Return the tips of the refs whose history does not contain ``commit``."""
    listed = _hook_output(root, "for-each-ref", f"--no-contains={commit}", "--format=%(objectname)") or ""
    return tuple(sorted(set(listed.split())))


def list_changes(root: Path, revisions: Iterable[str]) -> list[AddedBlob]:
    """Return what the commits in ``revisions`` added or changed, oldest first; renames count as added.

    For a merge, only the files that differ from all its parents are returned.
    """
    selection = ("--reverse", "--topo-order", "-c", "--root")
    output = ("--raw", "--no-abbrev", "--no-renames", "-z", f"--format={COMMIT_START}%H")
    log = _hook_run(root, "log", *selection, *output, *revisions, "--")
    return [
        change for commit in parse_raw_log(log) for change in _added_blobs(commit.head[0], commit.changes)
    ]


def list_staged(root: Path) -> list[AddedBlob]:
    """Return what the next commit would add or change."""
    options = ("--cached", "--raw", "--no-abbrev", "--no-renames", "-z")
    listed = _hook_run(root, "diff", *options)
    return list(_added_blobs("", read_changes(listed)))


def list_messages(root: Path, revisions: Iterable[str]) -> Iterator[GitMessage]:
    """Yield the messages of the commits in ``revisions``, oldest first."""
    options = ("--reverse", "--encoding=UTF-8", "-z", "--format=%H %e%n%B")
    log = _hook_run(root, "log", *options, *revisions, "--")
    for entry in log.split(b"\0"):
        head, _break, text = entry.partition(b"\n")
        commit, _space, encoding = head.decode("ascii", "replace").partition(" ")
        if commit:
            yield GitMessage(commit, undo_conversion(decode_git_text(text), encoding))


def list_refs(root: Path) -> Iterator[GitMessage]:
    """Yield the name of every branch and tag, followed by the message of an annotated tag."""
    form = "%(objectname)%00%(refname:short)%0a%(if:equals=tag)%(objecttype)%(then)%(contents)%(end)%00"
    fields = _hook_run(root, "for-each-ref", f"--format={form}").split(b"\0")
    for name, text in zip(fields[::2], fields[1::2], strict=False):
        yield GitMessage(name.decode().strip(), decode_git_text(text))


def list_all_blobs(root: Path) -> Iterator[tuple[str, str]]:
    """Yield every blob that a ref reaches, however it reaches it, with one path ("" where it has none)."""
    listed = _hook_run(root, "rev-list", "--objects", "--all", "--filter=object:type=blob")
    for line in listed.split(b"\n"):
        blob, _space, path = line.decode("utf-8", "surrogateescape").partition(" ")
        if blob:
            yield blob, path


def list_named_files(root: Path, commit: str, names: Container[str]) -> Iterator[tuple[str, str]]:
    """Yield path and blob of the files with these names at ``commit``; "" is the staging area."""
    return (file for file in list_files_at(root, commit) if file[0].rpartition("/")[2] in names)


def list_files_at(root: Path, commit: str, *below: str) -> Iterator[tuple[str, str]]:
    """Yield path and blob of all files at ``commit``, or of those ``below``; "" is the staging area."""
    arguments = ("ls-tree", "-r", "--full-tree", commit) if commit else ("ls-files", "--stage")
    listing = _hook_run(root, *arguments, "-z", "--", *below)
    for entry in listing.decode("utf-8", "surrogateescape").split("\0"):
        head, _tab, path = entry.partition("\t")
        if path:
            yield path, head.split()[2 if commit else 1]


def _added_blobs(commit: str, listed: Iterable[RawChange]) -> Iterator[AddedBlob]:
    for change in listed:
        if not change.is_gone and change.mode in (*FILES, LINK):
            yield AddedBlob(commit, change.blob, change.path)


def reaches(repo_root: Path, tip: str, commit: str) -> bool:
    """Return whether ``commit`` is in the history of ``tip``."""
    return git_output(repo_root, "merge-base", "--is-ancestor", commit, tip) is not None


def stored_setting(repository: Path, name: str) -> str:
    """Return the setting cunwu.``name`` of the bare repository, or ""."""
    # Read the file directly, because git refuses to open another user's repository for root.
    file = repository.absolute() / "config"
    return git_output(Path(file.anchor), "config", "--file", str(file), f"cunwu.{name}") or ""


def commit_of(repo_root: Path, ref: str) -> str | None:
    """Return the commit that ``ref`` names, or None."""
    return git_output(repo_root, "rev-parse", "--verify", "--quiet", "--end-of-options", f"{ref}^{{commit}}")

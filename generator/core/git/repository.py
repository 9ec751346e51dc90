"""Creates commits with git's plumbing, so that uncommitted work in the working tree is never touched."""

from __future__ import annotations

import tempfile
import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from pathlib import Path

from generator.core.git.cat_file import BlobReader
from generator.core.git.commit_signatures import signed_commit, signer_of
from generator.core.git.locked_keys import DamagedKeyError, UnlockedKey
from generator.core.git.parse_raw_log import read_changes
from generator.core.git.queries import commit_of
from generator.core.git.ref_stamp import loose_ref
from generator.core.git.run_git import git_output, git_text, has_git, run_git, try_git
from generator.core.language import WordedError, _, join_list
from generator.core.values.finding import SetupError

_UNFINISHED_OPERATIONS = (
    "MERGE_HEAD",
    "CHERRY_PICK_HEAD",
    "REVERT_HEAD",
    "rebase-merge",
    "rebase-apply",
    "sequencer",
)
_REGULAR_MODE = "100644"
# Another git process holds its locks only briefly.
_TRIES = 15
_PAUSE = 0.1
_UTF8 = ("-c", "i18n.commitEncoding=UTF-8")


class GitRefusedError(WordedError):
    """An operation was refused. ``message`` explains why to any user, and may be empty.

    ``detail`` explains it to the server's administrator, and is the error's text if given. The county's desk
    logs it.
    """

    def __init__(self, message: str = "", *, detail: str = "") -> None:
        super().__init__(detail or message)
        self.message = message
        self.detail = detail


def busy_error(detail: str) -> GitRefusedError:
    """Return the error for a repository that another program is writing to."""
    return GitRefusedError(
        _("The desk was too busy to do that. Your saved work is safe; try again in a moment."), detail=detail
    )


def damaged_key_error() -> GitRefusedError:
    """Return the error for a reviewer's key file that cannot be read."""
    return GitRefusedError(
        _(
            "This signing key cannot be used (the file is damaged, "
            "or the public and private keys do not match); the reviewer must register again"
        )
    )


@dataclass(frozen=True, slots=True)
class Blob:
    """A file as a tree holds it: its id and its mode."""

    oid: str
    mode: str = _REGULAR_MODE

    @property
    def is_plain(self) -> bool:
        """Return whether it is an ordinary file, neither a link nor a program."""
        return self.mode == _REGULAR_MODE


@dataclass(frozen=True, slots=True)
class CommitAuthor:
    """Who makes a commit (a role, never a person) and when."""

    role: str
    moment: datetime

    def environment(self) -> dict[str, str]:
        """Return the variables that set git's author and committer."""
        moment = self.moment if self.moment.tzinfo else self.moment.astimezone()
        when = f"{int(moment.timestamp())} {moment:%z}"
        variables: dict[str, str] = {}
        for party in ("AUTHOR", "COMMITTER"):
            variables |= {
                f"GIT_{party}_NAME": self.role,
                f"GIT_{party}_EMAIL": "role@desk.invalid",
                f"GIT_{party}_DATE": when,
            }
        return variables


Files = Mapping[str, bytes | Blob | None]
"""Files by repository path: new content, an existing blob, or None to delete."""


class Repository:
    """A repository with a working tree: ``repo_root`` is its folder."""

    def __init__(self, repo_root: Path) -> None:
        if not has_git():
            raise GitRefusedError(
                detail=_("git is not installed, so nothing can be submitted. Install git and try again.")
            )
        self.repo_root = repo_root
        # Git's last answers, reused while its ref files are unchanged: one submission asks dozens of times.
        self._branch: str | None = None
        self._tips: dict[str, str] = {}

    @cached_property
    def store(self) -> Path:
        """Return the git directory."""
        return Path(git_text(self.repo_root, "rev-parse", "--absolute-git-dir"))

    def branch(self) -> str:
        """Return the ref of the checked-out branch; raises GitRefusedError if it cannot take commits."""
        busy = [name for name in _UNFINISHED_OPERATIONS if (self.store / name).exists()]
        if busy:
            raise GitRefusedError(
                detail=_(
                    "{folder} has an unfinished git operation (merge or rebase). "
                    "Ask the administrator to finish or cancel it, then submit."
                ).format(folder=self.repo_root.name)
            )
        branch = self._branch
        if branch != loose_ref(self.store, "HEAD"):
            branch = self._branch = git_output(self.repo_root, "symbolic-ref", "--quiet", "HEAD")
        if branch is None:
            raise GitRefusedError(
                detail=_(
                    "{folder} is not on any branch now (detached HEAD). "
                    "Ask the administrator to go back to the main branch with git switch."
                ).format(folder=self.repo_root.name)
            )
        if self.find(branch) is None:
            raise GitRefusedError(
                detail=_(
                    "{folder} has no commits yet. Ask the administrator "
                    "to commit the existing content once (git add . and git commit), then try again."
                ).format(folder=self.repo_root.name)
            )
        return branch

    def find(self, name: str) -> str | None:
        """Return the full id of the commit called ``name``, or None."""
        if not name.startswith(("HEAD", "refs/")):
            return commit_of(self.repo_root, name)
        stored = loose_ref(self.store, name)
        stored = loose_ref(self.store, stored) or stored
        if self._tips.get(name) == stored:
            return stored
        commit = commit_of(self.repo_root, name)
        if commit == stored:
            self._tips[name] = stored
        return commit

    def tip(self, name: str) -> str:
        """Return the full id of the commit called ``name``; SetupError where there is none."""
        commit = self.find(name)
        if commit is None:
            raise SetupError(_("There is no commit “{name}” in this repository").format(name=name))
        return commit

    def read(self, names: Sequence[str]) -> list[bytes | None]:
        """Return the bytes of blobs, each named by id or as commit:path; None for what is not there."""
        with BlobReader(self.repo_root, most=None) as reader:
            return list(reader.read_all(names))

    def blobs(self, names: Sequence[str]) -> list[str]:
        """Return the ids of blobs named as commit:path, "" for what is not there."""
        if not names:
            return []
        queries = "".join(f"{name}\n" for name in names).encode()
        answer = try_git(self.repo_root, "cat-file", "--batch-check", content=queries)
        lines = answer.stdout.decode("utf-8", "replace").split("\n")
        return [line.split()[0] if line.endswith(tuple("0123456789")) else "" for line in lines[: len(names)]]

    def changes(self, old: str, new: str) -> dict[str, Blob | None]:
        """Return the files in which the commit ``new`` differs from ``old``; None for those that are gone."""
        options = ("-r", "-z", "--no-renames", "--no-abbrev")
        output = run_git(self.repo_root, "diff-tree", *options, old, new)
        return {
            change.path: None if change.is_gone else Blob(change.blob, change.mode)
            for change in read_changes(output)
        }

    def commit(
        self,
        base: str,
        files: Files,
        message: str,
        author: CommitAuthor,
        *,
        parents: Sequence[str],
        key: UnlockedKey | None = None,
    ) -> str:
        """Return a new commit of ``base`` with ``files`` applied; no ref and no file is touched.

        Raises WrongPassphraseError if the signing ``key`` cannot be unlocked.
        """
        with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
            extra = {"GIT_INDEX_FILE": str(Path(folder) / "index")}
            base_tree = git_text(self.repo_root, "rev-parse", "--verify", f"{base}^{{tree}}")
            git_text(self.repo_root, "read-tree", base_tree, extra=extra)
            lines = []
            for path, content in files.items():
                blob = Blob(self._store(content)) if isinstance(content, bytes) else content
                # Mode 0 deletes a path. Git ignores the id then, but it must have this repository's length.
                lines.append(f"{blob.mode} {blob.oid}\t{path}" if blob else f"0 {base_tree}\t{path}")
            index_info = "".join(f"{line}\0" for line in lines).encode("utf-8", "surrogateescape")
            git_text(self.repo_root, "update-index", "-z", "--index-info", content=index_info, extra=extra)
            tree = git_text(self.repo_root, "write-tree", extra=extra)
        commits = [word for parent in parents for word in ("-p", parent)]
        commit = git_text(
            self.repo_root,
            *(*_UTF8, "commit-tree", tree, *commits, "-F", "-"),
            content=message.encode(),
            extra=author.environment(),
        )
        try:
            return commit if key is None else signed_commit(self.repo_root, commit, key)
        except DamagedKeyError:
            raise damaged_key_error() from None

    def move(self, refs: Iterable[tuple[str, str, str]], reason: str) -> bool:
        """Move refs atomically, each given as (name, new id, old id or ""); False if an old id is wrong."""
        lines = ["start"]
        for ref, new, old in refs:
            if not new:
                lines.append(f"delete {ref} {old}")
            elif old:
                lines.append(f"update {ref} {new} {old}")
            else:
                lines.append(f"create {ref} {new}")
        content = "\n".join([*lines, "prepare", "commit", ""]).encode()
        # The reflog needs a committer, and this machine may have none configured.
        extra = {"GIT_COMMITTER_NAME": "desk", "GIT_COMMITTER_EMAIL": "role@desk.invalid"}
        result = try_git(self.repo_root, "update-ref", "-m", reason, "--stdin", content=content, extra=extra)
        return result.returncode == 0

    def dirty_paths(self, paths: Sequence[str]) -> list[str]:
        """Return those of ``paths`` that have uncommitted changes, staged or not.

        Line ends that git itself converted, as it does on Windows, do not count.
        """
        if not paths:
            return []
        output = run_git(
            self.repo_root,
            *("--literal-pathspecs", "-c", "core.autocrlf=input"),
            *("status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", "--ignored=matching"),
            *("--", *paths),
        )
        entries = output.decode("utf-8", "surrogateescape").split("\0")
        return sorted(entry[3:] for entry in entries if len(entry) > 3)

    def follow(self, paths: Sequence[str], old: str) -> None:
        """Update ``paths`` in the working tree and the index to HEAD.

        Files that exist in the previous commit ``old`` but not in HEAD are deleted.
        """
        head = self.tip("HEAD")
        after = dict(zip(paths, self.blobs([f"{head}:{path}" for path in paths]), strict=True))
        before = dict(zip(paths, self.blobs([f"{old}:{path}" for path in paths]), strict=True))
        present = [path for path in paths if after[path]]
        deleted = [path for path in paths if not after[path] and before[path]]
        for command, names in (
            (("checkout", "--quiet", head), present),
            (("rm", "--quiet", "--force"), deleted),
        ):
            if not names:
                continue
            pathspecs = "".join(f"{name}\0" for name in names).encode("utf-8", "surrogateescape")
            options = ("--pathspec-from-file=-", "--pathspec-file-nul")
            for _try in range(_TRIES):
                result = try_git(self.repo_root, "--literal-pathspecs", *command, *options, content=pathspecs)
                if result.returncode == 0:
                    break
                time.sleep(_PAUSE)
            if result.returncode and self.dirty_paths(paths):
                raise GitRefusedError(
                    _(
                        "The change was committed, but the files in the folder were not updated. "
                        "Please tell the county’s technician."
                    ),
                    detail=_(
                        "The change was committed, but files in the folder were not updated (another program "
                        "may be using them). Close the programs that have these files open, then ask the "
                        "administrator to update them with git restore --staged --worktree: {files}"
                    ).format(files=join_list(names)),
                )

    def is_locked(self) -> bool:
        """Return whether another git process still locks the index after a short wait."""
        lock = self.store / "index.lock"
        for _try in range(_TRIES):
            if not lock.exists():
                return False
            time.sleep(_PAUSE)
        return True

    def signer_of(self, commit: str, allowed: bytes) -> str:
        """Return the name in ``allowed`` (an allowed_signers file) that signed ``commit``, or ""."""
        return signer_of(self.repo_root, commit, allowed)

    def _store(self, content: bytes) -> str:
        # Store the exact bytes: a Windows clone must not convert line ends here.
        return git_text(self.repo_root, "hash-object", "-w", "--stdin", "--no-filters", content=content)

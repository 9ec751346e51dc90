"""Creates a repository, and commits the files with which a county or a village begins."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from generator.core.config.county_language import in_county_language
from generator.core.git.run_git import git_output, git_text, run_git
from generator.core.language import _
from generator.core.values.finding import SetupError

_BRANCH = "main"


def require_recent_git() -> None:
    """Raise SetupError if git is missing, or lacks the options that we use."""
    if tuple(map(int, re.findall("[0-9]+", git_text(Path("/"), "version")))) < (2, 31):
        raise SetupError(_("git is too old; 2.31 or later is needed"))


def hash_option(peer: Path) -> str:
    """Return the option of git init for a repository that exchanges objects with the one at ``peer``.

    Without a peer it is SHA-1, whatever git's default: every code host and every older county has that.
    """
    kind = git_output(peer, "rev-parse", "--show-object-format") if peer.is_dir() else None
    return f"--object-format={kind or 'sha1'}"


def init_repository(
    root: Path, names: Sequence[str] = (), message: str = "", peer: Path | None = None, *, role: str = ""
) -> str:
    """Make a repository at ``root``; with ``names``, commit those files and return the commit's id.

    The author is git's configured user, or else ``role``. Raises SetupError if git or a hook refuses.
    """
    if not (root / ".git").exists():
        run_git(root, "init", "--quiet", f"--initial-branch={_BRANCH}", hash_option(peer or root))
    if not names:
        return ""
    pathspecs = "".join(f"{name}\0" for name in names).encode()
    # Nearly all the bytes of a new county are in its wheel, which is compressed already.
    adding = ("-c", "core.looseCompression=0", "add")
    run_git(root, *adding, "--pathspec-from-file=-", "--pathspec-file-nul", content=pathspecs)
    # Windows file systems have no executable bit, so set it in the index.
    scripts = [name for name in names if name.endswith(".sh")]
    if scripts:
        run_git(root, "update-index", "--chmod=+x", "--", *scripts)
    run_git(root, *author_options(root, role), "commit", "--quiet", "--file=-", content=message.encode())
    return git_text(root, "rev-parse", "HEAD")


def commit_new_files(root: Path, paths: Sequence[Path], message: str, *, role: str = "") -> str:
    """Commit only these files and return the commit's id; "" if the county is not in a repository.

    Raises SetupError if git or a hook refuses.
    """
    if not (root / ".git").exists():
        return ""
    pathspecs = b"".join(os.fsencode(path) + b"\0" for path in paths)
    listed = ("--pathspec-from-file=-", "--pathspec-file-nul")
    run_git(root, "add", *listed, content=pathspecs)
    run_git(
        root,
        *author_options(root, role),
        "commit",
        "--quiet",
        f"--message={message}",
        *listed,
        content=pathspecs,
    )
    return git_text(root, "rev-parse", "HEAD")


def author_options(root: Path, role: str = "") -> tuple[str, ...]:
    """Return git's options that name a role as the author, where no user is configured.

    The private repository has no settings, so its callers give ``role`` in the county's language.
    """
    if git_output(root, "config", "user.email"):
        return ()
    name = in_county_language(root, role or os.environ.get("GIT_AUTHOR_NAME") or _("County administrator"))
    return ("-c", f"user.name={name}", "-c", "user.email=role@desk.invalid")


def commit_changed_files(root: Path, paths: Sequence[Path], message: str, *, role: str = "") -> None:
    """Commit only these files, unless they have no changes."""
    if paths and run_git(root, "--literal-pathspecs", "status", "--porcelain", "--", *map(str, paths)):
        commit_new_files(root, paths, message, role=role)


def unstage(path: Path) -> bool:
    """Take a file out of the staging area; return whether a commit has held it."""
    git = partial(run_git, path.parent, "--literal-pathspecs")
    options = ("--quiet", "--cached", "--force", "--ignore-unmatch")
    git("rm", *options, "--", path.name)
    return bool(git("rev-list", "--max-count=1", "--all", "--", path.name))

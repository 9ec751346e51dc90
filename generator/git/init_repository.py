"""Creates a repository and its first commit."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

from generator.git.run_git import git_output, must_git, run_git
from generator.messages import _

_BRANCH = "main"


def init_repository(root: Path, names: Sequence[str] = (), message: str = "") -> str:
    """Make a repository at ``root``; with ``names``, commit those files and return the commit's id.

    The author is git's configured user, or else a role. Raises SetupError if git or a hook refuses.
    """
    if not (root / ".git").exists():
        run_git(root, "init", "--quiet", f"--initial-branch={_BRANCH}")
    if not names:
        return ""
    pathspecs = "".join(f"{name}\0" for name in names).encode()
    run_git(root, "add", "--pathspec-from-file=-", "--pathspec-file-nul", content=pathspecs)
    # Windows file systems have no executable bit, so set it in the index.
    scripts = [name for name in names if name.endswith(".sh")]
    if scripts:
        run_git(root, "update-index", "--chmod=+x", "--", *scripts)
    author = () if git_output(root, "config", "user.email") else _role()
    run_git(root, *author, "commit", "--quiet", "--file=-", content=message.encode())
    return must_git(root, "rev-parse", "HEAD")


def _role() -> tuple[str, ...]:
    name = os.environ.get("GIT_AUTHOR_NAME") or _("县管理员")
    return ("-c", f"user.name={name}", "-c", "user.email=role@desk.invalid")

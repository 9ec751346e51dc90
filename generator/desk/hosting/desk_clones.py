"""Makes the desk's own clones of the records and the lists, through the server's gate.

The "lists" are the private repository with the lists of persons. The "gate" is the command that git runs to
reach the server's repositories (``DeskPaths.gate_command``).
"""

from __future__ import annotations

import shlex
from pathlib import Path

from generator.admin.server.desk_service import DeskPaths
from generator.core.config.settings import load_settings
from generator.core.git.init_repository import init_repository
from generator.core.git.remote.receipt_refs import GATE, gate_settings, remote_settings
from generator.core.git.remote.remote_sync import main_branch
from generator.core.git.run_git import git_output, run_git
from generator.publish.sync.carry_along import CarryAlong, lists_address

# The git setting that marks a finished clone.
_COMPLETE = "cunwu.cloned"


def has_clones(root: Path) -> bool:
    """Return whether ``connect_clones`` has once run to its end at ``root``."""
    return (root / ".git").is_dir() and git_output(root, "config", _COMPLETE) == "true"


def connect_clones(paths: DeskPaths, root: Path) -> list[str]:
    """Clone the records to ``root`` with their lists and receipts; return notes, and raise SetupError.

    Existing clones only get the gate's current command, which changes when Python is upgraded.
    """
    is_new = not has_clones(root)
    gate = shlex.join(paths.gate_command())
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    init_repository(root)
    for key, value in (remote_settings("origin", str(paths.repository)) | {GATE: gate}).items():
        run_git(root, "config", key, value)
    for clone in (folder.parent for folder in root.parent.glob("*/.git")):
        for key, value in gate_settings("origin", root).items():
            run_git(clone, "config", key, value)
    if not is_new:
        return []
    run_git(root, "fetch", "--quiet", "--prune", "--no-tags", "origin")
    branch = main_branch(run_git(root, "ls-remote", "--symref", "origin", "HEAD")).removeprefix("refs/heads/")
    # As on the server, pushed content is plain files.
    run_git(root, "config", "core.symlinks", "false")
    run_git(root, "checkout", "--quiet", "--force", "-B", branch, "--track", f"origin/{branch}")
    settings = load_settings(root)
    private_sync = CarryAlong(root, settings, lists_address(root, str(paths.repository)))
    private_sync.connect()
    private_sync.send_lists(publishes=False)
    private_sync.exchange_receipts()
    run_git(root, "config", _COMPLETE, "true")
    return private_sync.notes

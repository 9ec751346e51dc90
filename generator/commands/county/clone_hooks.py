"""Installs the git hooks that a fresh clone lacks, for the commands that people run before they commit."""

from __future__ import annotations

import os
from pathlib import Path

from generator.commands.terminal import warn
from generator.core.config.catalogue.county_words import FILE as SETTINGS
from generator.core.config.settings import Settings
from generator.core.git.hooks.install_hooks import add_missing_hooks, lacks_hooks
from generator.core.git.remote.receipt_refs import GATE
from generator.core.git.run_git import git_output
from generator.core.language import _, join_list


def ensure_hooks(root: Path, settings: Settings) -> None:
    """Install the missing hooks of a person's clone, and report that on standard error."""
    if settings.is_demo or os.environ.get("CI") or not lacks_hooks(root):
        return
    # A county that git does not track may be inside an unrelated repository.
    if not git_output(root, "ls-files", "--", SETTINGS):
        return
    # The desk's clone on a server reaches that server through a gate (see ``desk_gate``), and the server's
    # hooks check what it pushes.
    if git_output(root, "config", GATE):
        return
    try:
        foreign = add_missing_hooks(root)
    except OSError:
        # A read-only clone takes no commits, so it needs no hooks.
        return
    if foreign:
        message = _(
            "Installed some of cunwu's git hooks in this clone. These belong to another program, so they "
            "were kept and do not scan for personal data: {names}. "
            "To run both, use cunwu privacy install-hook"
        )
        warn(message.format(names=join_list(foreign)))
    else:
        warn(_("Installed the git hooks that scan this clone's commits and pushes for personal data"))

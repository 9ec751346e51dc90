"""Finds the seed by which villages are drawn for a visit."""

from __future__ import annotations

from datetime import date

from generator.core.config.county_config import CountyConfig
from generator.core.git.remote.remotes import repository_root
from generator.core.git.run_git import git_output
from generator.core.values.period import Period


def lot_seed(config: CountyConfig, day: date) -> str:
    """Return the last commit of the lists' repository before the quarter of ``day``; "" if there is none.

    The seed stays the same for the whole quarter, and cannot be derived from the public repository.
    """
    lists = config.settings.private_content
    if lists is None or repository_root(lists) in (None, repository_root(config.root)):
        return ""
    before = f"--before={Period.holding(day, 'quarter').start}T00:00:00+08:00"
    commits = (git_output(lists, "rev-list", "--first-parent", "-2", before, "HEAD") or "").split()
    # The first commit may be predictable, because it has only the files that every county begins with.
    return commits[0] if len(commits) == 2 else ""

"""Whether the newest line of the log was written before the county required signatures."""

from __future__ import annotations

from pathlib import Path

from generator.config.config_reader import section_of
from generator.config.settings import is_required
from generator.git.run_git import git_output
from generator.model.finding import SetupError
from generator.model.publication_log import NAME as LOG

_SETTINGS = "site_config/county.yaml"


def predates_signing(root: Path) -> bool:
    """Return whether the log below ``root`` was last committed while its signatures were optional."""
    commit = git_output(root, "rev-list", "--max-count=1", "HEAD", "--", LOG)
    is_committed = bool(commit) and git_output(root, "status", "--porcelain", "--", LOG) == ""
    text = git_output(root, "cat-file", "blob", f"{commit}:./{_SETTINGS}") if is_committed else None
    try:
        return text is not None and not is_required(section_of(_SETTINGS, text), "log_signatures")
    except SetupError:
        return False

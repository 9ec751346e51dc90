"""Finds in git the settings behind a log entry that has only their two overall digests.

Versions up to 0.7 logged no value of a single setting. A commit's values are used only if its configuration
gives the logged digest, so they are as certain as the log.
"""

from __future__ import annotations

import tempfile
from functools import lru_cache
from pathlib import Path

from generator.core.config.catalogue.county_words import FILE as SETTINGS
from generator.core.config.config_reader import load_section
from generator.core.config.logged_settings import (
    SettingValues,
    file_values,
    printed_values,
    rule_values,
    settings_digest,
    setup_digest,
)
from generator.core.config.settings import load_settings
from generator.core.config.setup_files import SetupFiles
from generator.core.git.committed_files import copy_committed
from generator.core.git.run_git import git_lines
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import SET_UP_PATHS


def former_values(root: Path, digest: str) -> SettingValues | None:
    """Return the values that an aspect "settings" or "setup" covers; None if no version has that digest."""
    commits = git_lines(root, "rev-list", "--full-history", "HEAD", "--", *SET_UP_PATHS)
    for commit in commits:
        if digest in (by_digest := _committed_values(root, commit)):
            return by_digest[digest]
    # A build may have been made from files that are not committed yet.
    return _values_by_digest(root).get(digest)


@lru_cache(maxsize=1024)
def _committed_values(root: Path, commit: str) -> dict[str, SettingValues]:
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        copy = Path(folder).resolve()
        copy_committed(root, commit, SET_UP_PATHS, copy)
        try:
            # The settings are refused unless the folder of the records exists.
            records = (copy / load_section(copy / SETTINGS, copy).text("content", "content")).resolve()
        except SetupError:
            return {}
        if records.is_relative_to(copy):
            records.mkdir(parents=True, exist_ok=True)
        return _values_by_digest(copy)


def _values_by_digest(root: Path) -> dict[str, SettingValues]:
    try:
        settings = load_settings(root)
        files = SetupFiles(root)
    except SetupError:
        return {}
    return {
        settings_digest(settings): printed_values(settings),
        setup_digest(settings, files.digest): {**rule_values(settings), **file_values(files)},
    }

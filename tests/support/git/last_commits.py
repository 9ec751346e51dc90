"""Reads the last commit of every file in a folder, without the history cache."""

from __future__ import annotations

from pathlib import Path

from generator.compare.versions.history_index import HistoryIndex
from generator.core.git.git_log import stream_commits
from generator.core.git.queries import NO_VERSIONS, LastCommits, list_uncommitted, read_head_state


def read_versions(folder: Path, shown: str) -> LastCommits:
    """Return the last commits of the files in ``folder``, whose paths begin with ``shown``."""
    state = read_head_state(folder)
    if state is None:
        return NO_VERSIONS
    index = HistoryIndex(
        stream_commits(folder), (), prefix=state.prefix, display_path=shown, length=state.short_length
    )
    commits = {path: commit for name in index.folders for path, commit in index.of(name)[0].items()}
    return LastCommits(state.head, commits, list_uncommitted(folder, shown, state.prefix, ["."]))

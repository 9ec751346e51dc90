"""Pushes to a branch that others push to as well."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from generator.core.git.queries import commit_of, reaches
from generator.core.git.remote.remote_sync import PushResult

_TRIES = 5


def push_in_turn(
    repo_root: Path,
    tracked: str,
    *,
    push: Callable[[], PushResult],
    fetch: Callable[[], object],
    follow: Callable[[], object],
) -> PushResult:
    """Call ``push``, and return its last result. If others pushed first, call ``follow`` and push again.

    A server may refuse a push without saying that another one overtook it, so ``fetch`` is called to see
    whether the remote-tracking branch ``tracked`` has moved. The result ``is_behind`` if others came first
    every time.
    """
    for _try in range(_TRIES):
        seen = commit_of(repo_root, tracked)
        result = push()
        if result.is_taken:
            return result
        fetch()
        has_moved = commit_of(repo_root, tracked) not in (seen, None)
        is_overtaken = has_moved and not reaches(repo_root, tracked, "HEAD")
        if not (result.is_behind or is_overtaken):
            return result
        follow()
    return result._replace(is_behind=True)

"""Cuts back the history of a file whose last published version stays online because of an error.

The page must name the commit of the version that it displays, not that of the broken change.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable

from generator.compare.versions.timeline import VillageHistory, unmerged
from generator.core.git.queries import LastCommit, LastCommits
from generator.core.values.resource import Resource


def until_shown(history: VillageHistory, kept: Iterable[Resource]) -> VillageHistory:
    """Return ``history`` with each record in ``kept`` cut back to the version that stays on the site.

    The histories of all other files are unchanged.
    """
    commits, timeline = history
    last = dict(commits.by_path)
    chains = dict(timeline.by_path)
    changed = set(commits.changed)
    for resource in kept:
        content = resource.committed or b""
        versions = list(unmerged(timeline.of(resource.path)))
        # Compute the id that git gives this content, in both of git's hash formats.
        blob = b"blob %d\0%b" % (len(content), content)
        ids = {hashlib.new(name, blob).hexdigest() for name in ("sha1", "sha256")}
        while versions and versions[-1].blob not in ids:
            versions.pop()
        chains[resource.path] = tuple(versions)
        if (newest := last.pop(resource.path, None)) and versions:
            commit = versions[-1].source or versions[-1].commit
            last[resource.path] = LastCommit(commit.id[: len(newest.commit)], commit.day)
            changed.discard(resource.path)
    return LastCommits(commits.head, last, frozenset(changed)), timeline._replace(by_path=chains)

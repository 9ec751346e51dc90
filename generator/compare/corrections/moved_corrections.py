"""Gives each correction to the file that has its rows today, after files were joined, split or renamed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Container, Sequence
from dataclasses import replace

from generator.compare.corrections.correction_kinds import Correction, CorrectionHistory
from generator.compare.corrections.regroupings import Regrouping, present_path
from generator.compare.corrections.row_lives import follow_regrouped


def with_present_paths(history: CorrectionHistory, present: Container[str]) -> CorrectionHistory:
    """Return ``history`` in terms of today's files, whose paths are ``present``."""
    regroupings = history.regroupings
    if not regroupings:
        return history
    # By the ``id`` of a correction, the paths of the files that now have its rows.
    holders: defaultdict[int, set[str]] = defaultdict(set)
    for path, lives in follow_regrouped(history.entries, regroupings).items():
        for version in (version for life in lives for version in life.versions):
            if version.kind != "renumbered":
                holders[id(version.made)].add(path)
    first_days = dict(history.logged)
    for regrouping in regroupings:
        origins = regrouping.origins.items()
        first_days |= {path: first_days[origin] for path, origin in origins if origin in first_days}
    return replace(
        history,
        entries=tuple(_moved(entry, holders[id(entry)], regroupings, present) for entry in history.entries),
        followers=tuple(_moved(follower, set(), regroupings, present) for follower in history.followers),
        logged=first_days,
    )


def _moved(
    correction: Correction, holders: set[str], regroupings: Sequence[Regrouping], present: Container[str]
) -> Correction:
    """Return a correction whose rows are now in the files ``holders``."""
    if correction.is_rearranged:
        return correction

    def current_path(path: str) -> str:
        return present_path(path, correction.position, regroupings)

    continued = current_path(correction.path)
    has_deleted_rows = any(table.entered.removed for table in correction.changes.tables)
    paths = holders | {continued} if has_deleted_rows or not holders else holders
    # A file may have been withdrawn to remove a name, and its corrections then quote no text.
    path = min(paths, key=lambda path: (path in present, path != continued, path))
    return replace(
        correction,
        path=path,
        former_path="" if path == correction.path else correction.path,
        sources=tuple(sorted({*map(current_path, correction.sources), *paths} - {path})),
        chain=correction.chain._replace(
            follows=tuple(dict.fromkeys(map(current_path, correction.chain.follows))),
            followers=tuple((current_path(follower), line) for follower, line in correction.chain.followers),
        ),
    )

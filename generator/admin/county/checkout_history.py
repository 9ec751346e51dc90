"""Gives the demo county its history: the invented one, and then the edits in a checkout of this project."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from pathlib import Path

from generator.admin.county.checkout_versions import CONTENT, Version, checkout_versions
from generator.admin.county.sample_history import replay_sample, sample_story
from generator.admin.county.sample_years import with_earlier_years
from generator.core.git.dated_commits import DatedCommit, import_commits
from generator.core.git.trailers import trailer_lines
from generator.core.system.relative_paths import is_below


def replay_checkout(checkout: Path, county: Path, files: Mapping[str, bytes], today: date) -> None:
    """Give ``county``, which has no commits, a history that ends in the checkout's content/.

    Everything outside content/ is taken from ``files``, and has one version. The checkout's edits are dated
    ``today``, the demo's date, because the demo ignores later commits, and an earlier one could precede the
    record's posting. They keep their trailers, but neither their author nor the rest of their message.
    """
    original, *edits = checkout_versions(checkout)
    set_up = {name: content for name, content in files.items() if not is_below(name, (CONTENT,))}
    replay_sample(county, set_up | _records(original))
    import_commits(county, _commits(original, edits, today))


def _commits(start: Version, versions: Iterable[Version], today: date) -> Iterator[DatedCommit]:
    """Yield a commit for each of ``versions`` that changes a file."""
    story = sample_story()
    before = start
    for version in versions:
        if changes := _changes(_records(before), _records(version)):
            message = "\n".join((story.text("editing"), "", *trailer_lines(version.trailers)))
            merged = tuple(_commits(before, version.merged, today))
            yield DatedCommit(today, story.text("role"), message.strip(), changes, merged)
        before = version


def _records(version: Version) -> dict[str, bytes]:
    files = {name: content for name, content in version.files.items() if is_below(name, (CONTENT,))}
    return with_earlier_years(files)


def _changes(before: Mapping[str, bytes], after: Mapping[str, bytes]) -> dict[str, bytes | None]:
    """Return the new content of each changed file, and None for each deleted file."""
    # Deletions come first, because a new folder may have the name of a deleted file.
    changes: dict[str, bytes | None] = {name: None for name in before if name not in after}
    changes |= {name: content for name, content in after.items() if before.get(name) != content}
    return changes

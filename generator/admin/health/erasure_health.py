"""The doctor's check that no site from before a purge is left in a known folder or mirror.

A purge removes personal data from git history. A "reading" is the result of one check of ``cunwu doctor``.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from generator.admin.health.server_health import Health, HealthReading, ServerPaths
from generator.compare.versions.county_erasures import county_erasures
from generator.core.config.settings import lists_folder
from generator.core.language import _, join_list
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.publish.mirrors.known_mirrors import is_before, known_mirrors, known_targets
from generator.publish.storage.release_folders import current_release


def examine_erasures(places: ServerPaths) -> Iterator[HealthReading]:
    """Yield a reading if a place that the county was published to still holds what was erased."""
    root = places.root
    try:
        purges = {note.digest for note in county_erasures(root, lists_folder(root))}
        folders = dict.fromkeys(filter(None, [places.target, *known_targets(root)])) if purges else {}
        left = [name for folder in folders for name in _left_in(folder, purges)]
    except SetupError as problem:
        yield HealthReading("erasures", Health.BAD, str(problem))
        return
    if left:
        message = _("These places still hold a site from before a purge: {places}").format(
            places=join_list(left)
        )
        advice = _(
            "Delete a folder that is no longer used; "
            "otherwise run cunwu privacy sweep {target} in {root} and follow its instructions"
        )
        yield HealthReading(
            "erasures", Health.BAD, message, advice.format(root=root, target=next(iter(folders)))
        )


def _left_in(folder: Path, purges: set[str]) -> Iterator[str]:
    """Yield ``folder`` if it has a release from before ``purges``, and each such mirror of it."""
    if is_before(folder, purges):
        yield str(folder)
    served = current_release(folder)
    entries = read_log((served / LOG).read_bytes())[0] if served and (served / LOG).is_file() else []
    lines = {entry.record: entry.number for entry in entries}
    for mirror, line in known_mirrors(folder).items():
        if any(purge not in lines or line < lines[purge] for purge in purges):
            yield mirror.name

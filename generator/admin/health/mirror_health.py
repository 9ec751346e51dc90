"""The doctor's check that every known mirror is up to date, and that unattended runs can update it.

A mirror is a further copy of the published site, in a folder or a bucket. A "reading" is the result of one
check of ``cunwu doctor``.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from generator.admin.health.server_health import Health, HealthReading
from generator.core.language import _, with_label
from generator.core.values.finding import SetupError
from generator.publish.mirrors.bucket_keys import environment_keys
from generator.publish.mirrors.known_mirrors import KnownMirror, known_mirrors, known_targets
from generator.publish.mirrors.mirror_access import copies_command, missing_keys
from generator.publish.storage.release_folders import CURRENT, log_line_number

_READING = "copies"


def examine_mirrors(root: Path, target: Path | None = None) -> Iterator[HealthReading]:
    """Yield the readings of the mirrors of ``target``, and of each folder that ``root`` has published to."""
    try:
        folders = [folder.resolve() for folder in (target, *known_targets(root)) if folder]
        for folder in dict.fromkeys(folders):
            yield from mirror_readings(root, folder)
    except (SetupError, OSError) as problem:
        yield HealthReading(_READING, Health.BAD, str(problem))


def mirror_readings(root: Path, target: Path) -> Iterator[HealthReading]:
    """Yield whether each mirror of ``target`` is up to date, and whether it lacks keys; raises SetupError."""
    served_line = log_line_number((target / CURRENT).resolve())
    for mirror, line in known_mirrors(target).items():
        command = copies_command(root, target, "--forget", mirror)
        if mirror.has_failed:
            message = _("The last update of the copy {name} failed").format(name=mirror.name)
            advice = _(
                "Fix the problem that the publication reported. "
                "If the copy is no longer used, delete the site there and run {command}"
            )
            yield HealthReading(_READING, Health.BAD, message, advice.format(command=command))
        elif line == served_line:
            message = _("The copy {name} has been updated to log entry {number}").format(
                name=mirror.name, number=line
            )
            yield HealthReading(_READING, Health.GOOD, message)
        else:
            message = _("The copy {name} has not been updated to log entry {number}").format(
                name=mirror.name, number=served_line
            )
            advice = _("The next publication will try again. If you no longer use the copy, run {command}")
            yield HealthReading(_READING, Health.BAD, message, advice.format(command=command))
        yield from _keys_reading(root, target, mirror)


def _keys_reading(root: Path, target: Path, mirror: KnownMirror) -> Iterator[HealthReading]:
    try:
        problem = missing_keys(root, target, mirror)
    except SetupError as error:
        problem = with_label(mirror.name, error)
    if problem:
        # The nightly job may be given the same variables as this shell.
        state = Health.DOUBTFUL if mirror.bucket and environment_keys() else Health.BAD
        yield HealthReading(_READING, state, problem)

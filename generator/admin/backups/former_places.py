"""Tracks earlier backup destinations, which purges and expiry no longer clean up.

A "place" is such a destination. A "reading" is the result of one check of ``cunwu doctor``.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

from generator.admin.backups.backup_state import backup_destination, erasure_tag
from generator.admin.backups.restic import local_folder
from generator.admin.health.server_health import Health, HealthReading
from generator.admin.server.server_state import ServerState
from generator.core.git.remote.passwords import without_password
from generator.core.git.run_git import git_output, run_git
from generator.core.language import _
from generator.core.values.finding import SetupError

# A JSON object: for each place the ``erasure_tag`` of its backups, "" where that is not known.
SETTING = "formerbackups"


def remember_destination(repository: Path, destination: str, erasures: str) -> None:
    """Note that backups with the tag ``erasures`` stay behind at ``destination``."""
    _write(repository, _read(repository) | {without_password(destination): erasures})


def forget_destination(repository: Path, destination: str) -> None:
    """Forget ``destination``; raises SetupError if it is not a former backup location."""
    destinations = _read(repository)
    if destinations.pop(without_password(destination), None) is None:
        raise SetupError(
            _("{place} is not a former backup location").format(place=without_password(destination))
        )
    _write(repository, destinations)


def former_readings(state: ServerState) -> Iterator[HealthReading]:
    """Yield a reading for each former place that is not seen to be empty."""
    for destination, erasures in _read(state.repository).items():
        folder = local_folder(destination)
        # A folder that is not there may be on a disk that is not mounted.
        is_empty = folder and (folder / "snapshots").is_dir() and not any(folder.glob("snapshots/*"))
        if is_empty or destination == without_password(backup_destination(state.repository)):
            continue
        if erasures and erasures != erasure_tag(state):
            level = Health.BAD
            message = _(
                "The former backup location {place} still contains personal data that has since been purged"
            )
        else:
            level = Health.DOUBTFUL
            message = _(
                "The former backup location {place} is no longer pruned, "
                "so expired lists and purged content remain there"
            )
        advice = _("Delete the backups there, then run cunwu backup {repository} --forget {place}")
        advice = advice.format(repository=state.repository, place=destination)
        yield HealthReading("former-backup", level, message.format(place=destination), advice)


def _read(repository: Path) -> dict[str, str]:
    return dict(json.loads(git_output(repository, "config", f"cunwu.{SETTING}") or "{}"))


def _write(repository: Path, destinations: dict[str, str]) -> None:
    run_git(repository, "config", f"cunwu.{SETTING}", json.dumps(destinations))

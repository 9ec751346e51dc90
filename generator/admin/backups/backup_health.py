"""The backup checks of ``cunwu doctor``.

A "reading" is the result of one check. An "erasure tag" changes whenever personal data is purged or a receipt
is erased; see ``backup_state.erasure_tag``.
"""

from __future__ import annotations

from datetime import datetime

from generator.admin.backups.backup_state import (
    RESTORING,
    BackupOutcome,
    backup_destination,
    continues,
    erasure_tag,
    read_outcome,
    stored_log,
    tip_of,
)
from generator.admin.backups.make_backup import open_backups, read_back_text
from generator.admin.backups.restic import local_folder
from generator.admin.health.server_health import ONE_NIGHT, Health, HealthReading
from generator.admin.server.server_state import ServerState
from generator.core.git.remote.passwords import without_password
from generator.core.language import _
from generator.core.values.finding import SetupError


def backup_reading(state: ServerState, now: datetime) -> HealthReading:
    """Return how the last backup went, and whether the server's key opens it and finds all its files."""
    return HealthReading("backup", *_last_backup_reading(state, now))


def _last_backup_reading(state: ServerState, now: datetime) -> tuple[Health, str, str]:
    repository = state.repository
    destination = backup_destination(repository)
    outcome = read_outcome(repository)
    again = _("Run cunwu backup {repository} and follow its instructions").format(repository=repository)
    if (repository / RESTORING).exists():
        message = _("A restore is unfinished: nothing is published or backed up")
        return Health.BAD, message, _("Run cunwu restore and follow its instructions")
    if not destination:
        advice = _("Run cunwu backup {repository} --to a folder on another disk").format(
            repository=repository
        )
        message = _("There is no backup: if this disk fails, lists and receipts may be lost")
        return Health.DOUBTFUL, message, advice
    if outcome.problem:
        return Health.BAD, _("The last backup failed: {problem}").format(problem=outcome.problem), again
    try:
        restic = open_backups(repository, destination)
        snapshots = restic.snapshots()
        restic.check_structure()
    except SetupError as problem:
        return Health.BAD, str(problem), again
    if outcome.place != destination:
        # A restored server has made no backup itself.
        if not snapshots or not continues(stored_log(repository), snapshots[-1]):
            return Health.DOUBTFUL, _("No backup has been made yet"), again if tip_of(repository) else ""
        outcome = BackupOutcome(snapshots[-1].moment.isoformat(), destination, snapshots[-1].tags["erasures"])
    moment = datetime.fromisoformat(outcome.moment)
    folder = local_folder(destination)
    message = _("Last backup: {moment}, at {place}").format(
        moment=moment.astimezone().strftime("%Y-%m-%d %H:%M"), place=without_password(destination)
    )
    message += _(". {read}; this time its files were only checked for existence, not read again").format(
        read=read_back_text(outcome.parts)
    )
    if not snapshots or snapshots[-1].moment < moment:
        message = _("The latest backup is not in {place}").format(place=without_password(destination))
        return Health.BAD, message, again
    if now - moment > ONE_NIGHT:
        return Health.BAD, message, again
    if outcome.erasures != erasure_tag(state):
        return Health.BAD, _("The backups still contain personal data that has since been purged"), again
    if folder is not None and folder.stat().st_dev == repository.stat().st_dev:
        advice = _(
            "The backup is on the same disk as the repository and would be lost with it; "
            "choose another location with cunwu backup --to"
        )
        return Health.DOUBTFUL, message, advice
    return Health.GOOD, message, ""

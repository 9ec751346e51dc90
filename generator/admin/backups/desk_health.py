"""The checks of ``cunwu doctor`` on the county's desk: whether it answers, and its accounts are backed up.

The desk is the web application for clerks and reviewers. A "reading" is the result of one check.
"""

from __future__ import annotations

import http.client
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from http import HTTPStatus
from pathlib import Path
from urllib.parse import urlsplit

from generator.admin.backups.backup_state import backup_destination, read_outcome, tip_of
from generator.admin.health.server_health import Health, HealthReading
from generator.admin.server.desk_service import DeskService, installed_desk
from generator.admin.server.server_state import ServerState
from generator.core.language import _

# A running desk compares the copy with its accounts every minute.
_LONGEST_SILENCE = timedelta(minutes=10)
_ANSWER_SECONDS = 10


def desk_readings(state: ServerState, now: datetime, etc: Path = Path("/etc")) -> Iterator[HealthReading]:
    """Yield the readings of the server's desk, if it has one."""
    desk = installed_desk(state.repository)
    if desk is None:
        return
    status = _status(desk)
    advice = _("To see why, run journalctl -u {name}. To restart it, run systemctl restart {name}")
    advice = advice.format(name=desk.name)
    gate_unit = etc / "systemd/system" / desk.gate_unit
    if gate_unit.is_file() and b" -m generator.cli " not in gate_unit.read_bytes():
        advice = _("Run cunwu install-server again as root, with --user and the user that receives pushes")
        message = _("The service {file} is from an earlier version, so the desk cannot send submissions")
        yield HealthReading("desk", Health.BAD, message.format(file=gate_unit), advice)
    if status == HTTPStatus.OK:
        yield HealthReading(
            "desk", Health.GOOD, _("The desk is responding on local port {port}").format(port=desk.port)
        )
    elif status == HTTPStatus.SERVICE_UNAVAILABLE and not tip_of(state.repository):
        yield HealthReading(
            "desk",
            Health.DOUBTFUL,
            _("The desk is waiting for the county's records"),
            _("Push once, and the desk will start automatically"),
        )
    else:
        message = _("The desk's sign-in page does not open (port {port} of this machine)").format(
            port=desk.port
        )
        yield HealthReading("desk", Health.BAD, message, advice)
    if tip_of(state.repository):
        yield HealthReading("accounts", *_accounts(desk, now, advice))


def _status(desk: DeskService) -> int | None:
    """Return the HTTP status of the sign-in page, requested as the web server would; None without a reply."""
    url = urlsplit(desk.address)
    try:
        with closing(
            http.client.HTTPConnection("127.0.0.1", desk.port, timeout=_ANSWER_SECONDS)
        ) as connection:
            connection.request(
                "GET", "/sign-in", headers={"Host": url.netloc, "X-Forwarded-Proto": url.scheme}
            )
            return connection.getresponse().status
    except (OSError, http.client.HTTPException):
        return None


def _accounts(desk: DeskService, now: datetime, advice: str) -> tuple[Health, str, str]:
    repository, copy = desk.paths.repository, desk.paths.accounts_copy
    if not copy.is_file() or now - datetime.fromtimestamp(copy.stat().st_mtime, UTC) > _LONGEST_SILENCE:
        message = _(
            "The desk has not handed its accounts to the server for over ten minutes, "
            "so new ones are not backed up"
        )
        return Health.BAD, message, advice
    destination = backup_destination(repository)
    outcome = read_outcome(repository)
    if not destination:
        advice = _("Run cunwu backup {repository} --to a folder on another disk").format(
            repository=repository
        )
        return Health.DOUBTFUL, _("The desk's accounts are not backed up yet"), advice
    if outcome.place != destination or not outcome.has_accounts:
        advice = _("Run cunwu backup {repository} and follow its instructions").format(repository=repository)
        return Health.DOUBTFUL, _("The desk's accounts are not backed up yet"), advice
    return Health.GOOD, _("The last successful backup holds the desk's accounts"), ""

"""cunwu doctor: checks whether this machine can keep publishing unattended, and says what to fix.

A "reading" is the result of one health check. ``store`` is the server's bare repository.
"""

from __future__ import annotations

import json
import sys
from datetime import UTC, datetime
from pathlib import Path

import click

from generator.admin.backups.backup_health import backup_reading
from generator.admin.backups.desk_health import desk_readings
from generator.admin.backups.former_places import former_readings
from generator.admin.county.template_files import PUBLISH_SCRIPT
from generator.admin.health.outcome_health import examine_named_files, examine_outcomes
from generator.admin.health.server_health import Health, ServerPaths, examine
from generator.admin.health.store_health import examine_store
from generator.admin.server.server_state import read_state
from generator.commands.common_options import county_here
from generator.commands.terminal import say
from generator.core.config.county_config import load_config
from generator.core.config.engine_version import engine_version
from generator.core.git.queries import stored_setting
from generator.core.git.run_git import git_output
from generator.core.language import N_, NP_, join_texts, translate_message
from generator.core.system.server_user import owner_of, run_as, would_leave_root_files
from generator.core.values.publication_log import CHINA

_HEALTH_LABELS = {
    Health.GOOD: N_("Good"),
    Health.DOUBTFUL: NP_("health check", "Note"),
    Health.BAD: N_("To fix"),
}


@click.command()
@click.argument(
    "folder",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    default=county_here,
)
@click.option(
    "--certificate",
    "certificates",
    type=click.Path(dir_okay=False, resolve_path=True, path_type=Path),
    multiple=True,
    help=N_(
        "Also check when this certificate expires; "
        "certificates in the nginx configuration are checked automatically"
    ),
)
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "json"]),
    default="text",
    help=N_("The format of the report"),
)
@click.option(
    "--named-files",
    is_flag=True,
    help=N_("Only check that the lists and receipts used by pages are present; the nightly script runs this"),
)
def doctor(folder: Path, certificates: tuple[Path, ...], form: str, named_files: bool = False) -> None:
    """Examine the server repository or the county in FOLDER; exit 1 on a fault."""
    owner = owner_of(folder)
    if owner is not None and would_leave_root_files(folder):
        # Rerun as the owner: git refuses other users' repositories, and the owner's rights are what counts.
        options = [word for path in certificates for word in ("--certificate", str(path))]
        options += ["--named-files"] * named_files
        arguments = ["-P", "-m", "generator.cli", "doctor", str(folder), *options, "--format", form]
        raise SystemExit(run_as(owner, [sys.executable, *arguments]))
    server_paths = _server_paths(folder, certificates)
    now = datetime.now(UTC)
    today = now.astimezone(CHINA).date()
    if named_files:
        readings = list(examine_named_files(server_paths, load_config(server_paths.root), today))
    else:
        readings = [*examine(server_paths, now, engine_version()), *examine_outcomes(server_paths, today)]
    if server_paths.store is not None and server_paths.target is not None and not named_files:
        state = read_state(server_paths.store)
        readings += examine_store(state, PUBLISH_SCRIPT)
        readings += (backup_reading(state, now), *former_readings(state), *desk_readings(state, now))
    is_good = all(reading.state != Health.BAD for reading in readings)
    if form == "json":
        report = {
            "good": is_good,
            "readings": [
                {
                    "name": reading.name,
                    "state": reading.state,
                    "told": reading.message,
                    "advice": reading.advice,
                }
                for reading in readings
            ],
        }
        say(json.dumps(report, ensure_ascii=False, indent=1))
    else:
        for reading in readings:
            line = join_texts(N_(". "), (text for text in (reading.message, reading.advice) if text))
            say(translate_message(_HEALTH_LABELS[reading.state]) + "  " + line)
    if not is_good:
        raise SystemExit(1)


def _server_paths(folder: Path, certificates: tuple[Path, ...]) -> ServerPaths:
    # Read the configuration file directly, so that a server is recognised even if git cannot open it.
    work, target = (stored_setting(folder, name) for name in ("work", "target"))
    if not target and git_output(folder, "rev-parse", "--is-bare-repository") != "true":
        return ServerPaths(folder, certificates=certificates)
    return ServerPaths(Path(work or folder), folder, Path(target) if target else None, certificates)

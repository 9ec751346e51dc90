"""Reports when the site's host will be full, in ``cunwu doctor``.

A pipeline notes the size in its commit of the log, so that any clone can report it without building the site.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path

from generator.admin.county.template_files import HOSTS, PIPELINES
from generator.admin.health.server_health import Health, HealthReading, ServerPaths
from generator.core.config.county_config import CountyConfig
from generator.core.git.run_git import git_output
from generator.core.language import _, translate_message
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.size_report import BYTES_TRAILER, ENTRIES_TRAILER, HOST_TRAILER
from generator.publish.releases.release_size import site_size
from generator.publish.site_size import SiteSize, host_usage, size_limit
from generator.publish.storage.release_folders import CURRENT
from generator.read.folders.find_files import walk_county

_NOTED_HOST = re.compile(rf"^{HOST_TRAILER}: (\w+)$", re.MULTILINE)
_NOTED_BYTES = re.compile(rf"^{BYTES_TRAILER}: ([0-9]{{1,15}}) \(receipts ([0-9]{{1,15}})\)$", re.MULTILINE)
_NOTED_ENTRIES = re.compile(rf"^{ENTRIES_TRAILER}: ([0-9]{{1,15}})$", re.MULTILINE)


def examine_size(paths: ServerPaths, config: CountyConfig, today: date) -> Iterator[HealthReading]:
    """Yield when the site will reach its limit, if it has one."""
    note = "" if paths.target else _last_note(config.root)
    host = "" if paths.target else _pages_host(config.root, note)
    limit = size_limit(config.settings, host)
    if limit is None:
        return
    if noted := _NOTED_BYTES.search(note):
        entries = _NOTED_ENTRIES.search(note)
        size = SiteSize(int(noted[1]), int(noted[2]), int(entries[1]) if entries else 0)
    else:
        size = site_size(paths.target / CURRENT if paths.target else config.root / "site")
    if not size.total:
        message = _("Build or publish the site to learn when it will reach {name}, {limit} MB")
        yield HealthReading(
            "size", Health.DOUBTFUL, message.format(name=translate_message(limit.name), limit=limit.megabytes)
        )
        return
    villages = len(walk_county(config).villages)
    usage = host_usage(size, limit, settings=config.settings, villages=villages, day=today)
    state = Health.DOUBTFUL if usage.advice else Health.GOOD
    message = _("At the last publication: {usage}").format(usage=usage.message) if noted else usage.message
    yield HealthReading("size", Health.BAD if usage.is_over else state, message, usage.advice)


def _last_note(root: Path) -> str:
    """Return the message of the last commit of the log that a pipeline made, or ""."""
    options = ("-1", "--format=%B", f"--grep=^{HOST_TRAILER}: ")
    return git_output(root, "log", *options, "--", LOG) or ""


def _pages_host(root: Path, note: str) -> str:
    """Return the host that ``note`` names, or else the only one for which the county has a pipeline."""
    if noted := _NOTED_HOST.search(note):
        return noted[1]
    hosts = [host for host in HOSTS if any((root / file).is_file() for file in PIPELINES[host].values())]
    return hosts[0] if len(hosts) == 1 else ""

"""Lines of a publication log, made as publishing makes them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, datetime

from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import LogEntry, LogKind, read_log
from generator.publish.log.log_file import LogFile


def next_entry(
    content: bytes,
    records: Mapping[str, str],
    *,
    moment: datetime,
    as_of: date,
    engine: str,
    site: str,
    kind: LogKind = LogKind.PUBLICATION,
    record: str = "",
) -> LogEntry:
    """Return the line that follows the log ``content``, for a site whose manifest has the root ``site``."""
    manifest = Manifest({}, facts={"as_of": as_of.isoformat(), "engine": engine})
    entry = LogFile(content, entries=tuple(read_log(content)[0])).entry_for(manifest, records, moment)
    return replace(entry, site=site, kind=kind, record=record)

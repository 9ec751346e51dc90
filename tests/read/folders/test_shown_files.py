"""The log remembers that a list was shown without a commitment, even through an outage."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.core.values.shown_records import READER, UNREACHED, UNSEALED, VILLAGE, ShownChanges
from generator.read.folders.shown_files import ShownFiles

FOLDER = "content/dong/xi"
COMMITMENT = "subsidy/2026Q3--elderly.sealed.yaml"
MOMENT = datetime(2026, 10, 20, tzinfo=UTC)


def log_of(*publications: ShownChanges) -> bytes:
    content = b""
    before = START
    for number, shown in enumerate(publications, 1):
        entry = LogEntry(
            number, before, LogKind.PUBLICATION, MOMENT, MOMENT.date(), "0.8.0", START, shown=shown
        )
        content += entry.line() + b"\n"
        before = entry.digest
    return content


@pytest.mark.parametrize(("village", "is_remembered"), [(f"{UNREACHED}=1", True), (f"{READER}=6", False)])
def test_an_unsealed_list_that_left_the_site_is_remembered_only_after_an_outage(
    tmp_path: Path, village: str, *, is_remembered: bool
):
    log = tmp_path / NAME
    shown = {FOLDER: {COMMITMENT: f"{UNSEALED}=1"}}
    removed = {FOLDER: {COMMITMENT: None, VILLAGE: village}}
    log.write_bytes(log_of(shown, removed))

    assert ShownFiles(log).was_shown_unsealed(f"{FOLDER}/{COMMITMENT}") == is_remembered

"""Erased receipts are found in the entries that the publication log's own writer produces."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from generator.read.registers.receipt_store import erased_receipts

DIGEST = "ab" * 32


@pytest.mark.parametrize("kind", LogKind)
def test_only_the_log_entry_of_an_erasure_erases_a_receipt(tmp_path: Path, kind: LogKind):
    moment = datetime(2026, 10, 8, tzinfo=UTC)
    entry = LogEntry(12, START, kind, moment, moment.date(), "1.0", START, record=DIGEST, reason="图上有人脸")
    (tmp_path / NAME).write_bytes(entry.line() + b"\n")

    assert erased_receipts(tmp_path) == ({DIGEST} if kind is LogKind.RECEIPT_ERASURE else set())

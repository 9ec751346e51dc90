"""A file's times prove something once its file system's clock has moved on."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from generator.core.system.file_stats import RACY_NS, StatUnreliableError, file_stat_digest


def size_at_age(file: Path, seconds: float) -> int:
    return file_stat_digest(str(file), file.stat().st_ctime_ns + int(seconds * 1e9) - RACY_NS)[0]


@pytest.mark.parametrize(("nanoseconds", "too_young", "old_enough"), [(0, 1.9, 2.1), (123, 0.1, 0.3)])
def test_a_time_in_whole_seconds_is_distrusted_for_longer(tmp_path, nanoseconds, too_young, old_enough):
    file = tmp_path / "2026-10.csv"
    file.write_bytes(b"1,2")
    os.utime(file, ns=(0, 10**18 + nanoseconds))

    assert size_at_age(file, old_enough) == 3
    with pytest.raises(StatUnreliableError):
        size_at_age(file, too_young)

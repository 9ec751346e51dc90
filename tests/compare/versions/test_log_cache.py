"""The cached publication log says of each village what the whole log, read anew, says."""

from __future__ import annotations

from datetime import UTC, date, datetime
from pathlib import Path
from random import Random

import pytest

from generator.compare.corrections.published_corrections import with_log
from generator.compare.versions.log_cache import LogCache
from generator.compare.versions.timeline import NO_TIMELINE
from generator.core.config.county_config import load_config
from generator.core.system.cache_database import open_database
from generator.core.system.packed_text import unpack_text
from generator.core.values.publication_log import NAME, START, LogEntry, LogKind
from tests.support.counties import county_at, lean

pytestmark = pytest.mark.slow

FOLDERS = ("dong/xi", "dong/_township")


def line(number: int, chance: Random) -> bytes:
    """Return a line whose clock may be wrong, now and then about a village that is gone."""
    moment = datetime(chance.choice((2026, 2026, 2026, 1970)), 3, chance.randint(1, 28), tzinfo=UTC)
    folder = chance.choice(("xi", "xi", "xi", "gone"))
    changes = {f"content/dong/{folder}/finance/2026-0{chance.randint(1, 3)}.csv": f"{number:064}"}
    return (
        LogEntry(number, START, LogKind.PUBLICATION, moment, date(2026, 3, 1), "0.1.0", START, changes).line()
        + b"\n"
    )


def test_however_the_log_grew_was_cut_or_rewritten_the_cache_agrees_with_it(tmp_path: Path):
    config, chance = load_config(lean(county_at(tmp_path / "county"))), Random(1)
    log, texts = b"", {}
    for number in range(1, 40):
        if chance.random() < 0.2:
            log = log[: chance.randint(0, len(log))]
        if chance.random() < 0.8:
            log += line(number, chance)
        (config.root / NAME).write_bytes(log)
        expected = with_log(dict.fromkeys(FOLDERS, NO_TIMELINE), config)
        with open_database(tmp_path / "cache") as database:
            cache = LogCache(config, FOLDERS, database, "setup")
            for folder in FOLDERS:
                text = unpack_text(cache.packed(folder)) if cache.packed(folder) else ""

                assert text == expected[folder].logged, number
                assert texts.setdefault(cache.digest(folder), text) == text
    assert len(texts) > 10

"""A damaged cache database gives the right value, none, or one error: never a wrong value."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path
from random import Random

import pytest

from generator.core.system.cache_database import DamagedCacheError, open_database


def test_no_flipped_bit_gives_a_wrong_value_or_another_error(tmp_path: Path):
    path, chance = tmp_path / "cache", Random(1)
    values = {f"村\udce9{number}": chance.randbytes(40) for number in range(20)}
    with open_database(path) as cache:
        for name, value in values.items():
            cache.put("site", name, value)
    sound, noticed = path.read_bytes(), 0
    for place in chance.sample([place for place, byte in enumerate(sound) if byte], 600):
        damaged = bytearray(sound)
        damaged[place] ^= 1 << chance.randrange(8)
        path.write_bytes(damaged)
        try:
            with open_database(path) as cache:
                assert dict(cache.items("site")).items() <= values.items()
                assert all(cache.get("site", name) in (value, None) for name, value in values.items())
                cache.put("site", "new", b"")
        except DamagedCacheError:
            noticed += 1
    assert noticed > 300


def test_another_database_s_error_is_not_blamed_on_the_cache(tmp_path: Path):
    with (
        pytest.raises(sqlite3.OperationalError, match="no such table"),
        open_database(tmp_path / "cache"),
        closing(sqlite3.connect(":memory:")) as other,
    ):
        other.execute("SELECT * FROM absent")


def test_a_file_that_cannot_be_opened_is_a_disk_fault_and_a_missing_entry_is_not(tmp_path: Path):
    with pytest.raises(DamagedCacheError) as unopened, open_database(tmp_path / "absent/cache"):
        pass
    with pytest.raises(DamagedCacheError) as missing, open_database(tmp_path / "cache") as cache:
        cache.require("site", "absent")

    assert unopened.value.is_disk_fault
    assert not missing.value.is_disk_fault

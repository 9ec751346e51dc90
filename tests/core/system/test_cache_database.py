"""A damaged or foreign cache database gives the right value, none, or one error: never a wrong value."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path
from random import Random

import pytest

from generator.core.system.cache_database import DamagedCacheError, open_copy, open_database
from generator.core.system.loaded_program import ProgramState, engine_state, program_state


def test_no_flipped_bit_gives_a_wrong_value_or_another_error(tmp_path: Path):
    path, chance = tmp_path / "cache", Random(1)
    values = {f"村\udce9{number}": chance.randbytes(40) for number in range(20)}
    program = engine_state()
    with open_database(path, program) as cache:
        for name, value in values.items():
            cache.put("site", name, value)
    sound, noticed = path.read_bytes(), 0
    for place in chance.sample([place for place, byte in enumerate(sound) if byte], 600):
        damaged = bytearray(sound)
        damaged[place] ^= 1 << chance.randrange(8)
        path.write_bytes(damaged)
        try:
            with open_database(path, program) as cache:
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


def installed(folder: Path, source: str, *, has_reliable_stats: bool = True) -> ProgramState:
    """Return a program of one module."""
    package = folder / "generator"
    package.mkdir(parents=True)
    (package / "reader.py").write_text(source, "utf-8")
    return program_state(package, 2**62 if has_reliable_stats else 0)


@pytest.fixture
def written_cache(tmp_path: Path) -> Path:
    with open_database(tmp_path / "cache", installed(tmp_path / "first", "old")) as cache:
        cache.put("site", "oak", b"pickle")
    return tmp_path / "cache"


@pytest.mark.parametrize("has_reliable_stats", [True, False])
@pytest.mark.parametrize(("source", "expected"), [("old", b"pickle"), ("new", None)])
def test_entries_survive_a_new_installation_only_of_the_same_program(
    written_cache: Path, tmp_path: Path, source: str, expected: bytes | None, has_reliable_stats: bool
):
    program = installed(tmp_path / "second", source, has_reliable_stats=has_reliable_stats)

    with open_database(written_cache, program) as cache:
        assert cache.get("site", "oak") == expected


def test_another_program_cannot_open_the_cache_for_reading(written_cache: Path, tmp_path: Path):
    program = installed(tmp_path / "second", "new")

    with pytest.raises(DamagedCacheError), open_database(written_cache, program, read_only=True):
        pass


def test_another_program_gets_no_value_from_a_copy(written_cache: Path, tmp_path: Path):
    same = installed(tmp_path / "second", "old").content_digest()
    other = installed(tmp_path / "third", "new").content_digest()

    with open_copy(written_cache.read_bytes(), same) as copy:
        assert copy.get("site", "oak") == b"pickle"
    with pytest.raises(DamagedCacheError), open_copy(written_cache.read_bytes(), other) as copy:
        copy.get("site", "oak")

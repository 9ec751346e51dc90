"""A damaged cache database gives the right value, none, or one error: never a wrong value."""

from __future__ import annotations

from pathlib import Path
from random import Random

from generator._internal.system.cache_database import DamagedCacheError, open_database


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

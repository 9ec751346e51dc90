"""A folder of many pictures is read once, whatever comes between, and stored receipts with it."""

from __future__ import annotations

import hashlib
from pathlib import Path
from random import Random

from generator.core.values.receipt import stored_name
from tests.support.cli import cunwu
from tests.support.ocr.photographs import jpeg, printed
from tests.support.privacy.generators import mobile
from tests.support.receipts import STORE, county_with_store


def note(seed: int) -> tuple[bytes, str]:
    """Return a picture with a telephone number on it, and the number."""
    phone = mobile(Random(seed))
    return jpeg(printed([[f"电话 {phone}"]], (400,))), phone


def written(readings: Path) -> dict[Path, int]:
    return {path: path.stat().st_mtime_ns for path in readings.rglob("*") if path.is_file()}


def test_many_pictures_are_read_by_several_processes_and_reported_like_one(tmp_path: Path, readings: Path):
    for seed in range(5):
        (tmp_path / f"{seed}.jpg").write_bytes(note(seed)[0])

    done = cunwu("privacy", "scan", tmp_path)

    assert done.stdout.count("有手机号码") == 5
    assert done.stderr == ""
    assert len(written(readings)) == 5


def test_a_check_reads_the_stored_receipts_that_nobody_has_read_and_each_once(tmp_path: Path, readings: Path):
    root = county_with_store(tmp_path / "county")
    content, phone = note(1)
    name = stored_name(hashlib.sha256(content).hexdigest(), "jpg")
    (root / STORE / name).parent.mkdir(parents=True, exist_ok=True)
    (root / STORE / name).write_bytes(content)

    output = cunwu("check", "--root", root, "--as-of", "2026-03-10").stdout
    before = written(readings)

    assert f"{STORE}/{name}\n" in output
    assert "处有手机号码" in output
    assert phone not in output
    assert cunwu("check", "--root", root, "--as-of", "2026-03-10").stdout == output
    assert written(readings) == before

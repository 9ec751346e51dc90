"""The city's benchmark states what it will take, and takes no more."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.bench import city


@pytest.fixture(scope="module", autouse=True)
def made_up_names() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("CUNWU_BENCH_NAMES", "no such list")
        yield


def test_a_disk_that_is_too_small_is_refused_before_anything_is_written(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    place = tmp_path / "city"
    monkeypatch.setattr(sys, "argv", ["bench-city", "--villages", "900000000", "--folder", str(place)])

    assert city.main() == 2

    captured = capsys.readouterr()
    assert "900,000,000 villages × 40 pages need about" in captured.out
    assert "GB are needed" in captured.err
    assert "inodes are needed" in captured.err
    assert not place.exists()


def test_a_folder_that_holds_something_else_is_left_alone(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "diary.txt").write_text("kept", encoding="utf-8")
    monkeypatch.setattr(sys, "argv", ["bench-city", "--villages", "1", "--folder", str(tmp_path)])

    assert city.main() == 2
    assert (tmp_path / "diary.txt").exists()

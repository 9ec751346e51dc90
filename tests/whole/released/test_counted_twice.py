"""Money that version 0.4.0 published twice is corrected on record, or gets a note."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.released_counties import RELEASED, unpack_history
from tests.support.once import made_once


@pytest.fixture
def published(tmp_path_factory: pytest.TempPathFactory) -> Path:
    def make(work: Path) -> None:
        root = unpack_history(RELEASED / "counties/0f269dcc-withdrawal", work).root
        (work / "county-private/content").mkdir(parents=True)
        assert cunwu("build", "--workers", "1", cwd=root).returncode == 0
        assert cunwu("publish", "../www", cwd=root).returncode == 0

    return made_once(tmp_path_factory, "counted-twice", make) / "www/current"


@pytest.mark.parametrize(
    ("name", "change"),
    [
        ("2026-10", "进账合计：4,700.00 元 → 1,700.00 元"),
        ("2026-10--2", "出账合计：4,200.00 元 → 1,200.00 元"),
    ],
)
def test_a_withdrawal_that_was_in_both_sums_is_corrected(published: Path, name: str, change: str):
    page = (published / f"xi/finance/{name}/index.html").read_text("utf-8")

    assert change in page
    assert "文件没有改" in page


def test_an_entry_in_two_files_stays_online_with_a_note_and_no_correction(published: Path):
    page = (published / "bei/finance/2026-10--2/index.html").read_text("utf-8")

    assert "收鱼塘承包费" in page
    assert "会算两遍" in page
    assert 'id="corrections"' not in page

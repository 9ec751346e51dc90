"""Which villages a report on red flags reads, and which it takes from the last build."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

import pytest

from generator import api
from tests.support.copies import copy_whole
from tests.support.flags.paid_twice import LEDGER, RECEIPT, pay_twice, small_county
from tests.support.git.recording import Records
from tests.support.sample import AS_OF

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def built_county(tmp_path_factory):
    root = small_county(tmp_path_factory.mktemp("built"))
    api.open_county(root).build(AS_OF)
    return root


@pytest.fixture
def built(built_county, tmp_path):
    copy_whole(built_county, tmp_path / "county")
    return tmp_path / "county"


def test_after_a_build_no_village_is_read(built, villages_read):
    api.flags(built, AS_OF, village="qingshi")
    assert villages_read == []


@pytest.mark.parametrize("village", ["", "qingshi"])
def test_the_flags_of_a_build_are_those_that_reading_gives(built, tmp_path, village):
    unbuilt = small_county(tmp_path / "unbuilt")
    expected = api.flags(unbuilt, AS_OF, village=village)
    reused = api.flags(built, AS_OF, village=village)
    assert expected
    assert reused == expected
    assert reused.notes == expected.notes


def test_a_village_that_changed_after_the_build_is_read_again(built, villages_read):
    pay_twice(built, "4391.00")
    flags = api.flags(built, AS_OF)
    assert villages_read == ["qingshi"]
    assert any("4391" in str(flag["amount"]) for flag in flags)


def test_the_flags_of_another_day_are_not_reused(built, villages_read):
    api.flags(built, AS_OF + timedelta(days=1), village="qingshi")
    assert "qingshi" in villages_read


def test_flags_that_came_with_the_commits_are_not_trusted(tmp_path: Path, villages_read):
    root = small_county(tmp_path)
    records = Records(root)
    records.commit("2026-10-15")
    api.open_county(root).build(AS_OF)
    records.git("add", "--force", "build/flags")
    villages_read.clear()
    api.flags(root, AS_OF, village="qingshi")
    assert "qingshi" in villages_read


def test_a_village_with_receipts_is_compared_with_the_others(tmp_path, villages_read):
    api.flags(small_county(tmp_path), AS_OF, village="qingshi")
    assert "shiqiao" in villages_read


def test_a_village_with_nothing_to_compare_is_read_alone(tmp_path, villages_read):
    root = small_county(tmp_path)
    for ledger in (root / LEDGER).parent.iterdir():
        if ledger != root / LEDGER:
            ledger.unlink()
    text = (root / LEDGER).read_text("utf-8")
    (root / LEDGER).write_text(text.replace(f"收据 sha256:{RECEIPT}", ""), "utf-8")
    api.flags(root, AS_OF, village="qingshi")
    assert villages_read == ["qingshi"]

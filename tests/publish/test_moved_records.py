"""A record that moves, loses its neighbour or loses its commitment is reported as what it became."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.copies import copy_whole
from tests.support.publish.listed_county import RAISED, amounts
from tests.support.publish.shown_county import (
    AUGUST,
    HEAD,
    LEDGER,
    LINE,
    LIST,
    REGISTER,
    VILLAGE,
    ShownCounty,
)

pytestmark = pytest.mark.slow

SEPTEMBER = f"{VILLAGE}/finance/2026-09.csv"
# August closes with 49000.00.
CARRIED = f"""{HEAD}001,2026-09-01,,结转,村委会,银行,上月结转,,,,
002,2026-09-03,记-001,买树苗,村委会,银行,维修养护,,70.00,,
"""
BLANK = "上月结转,,,,"
SEAL = f"{VILLAGE}/subsidy/2026Q2--elderly.sealed.yaml"


@pytest.fixture(scope="module")
def saved_county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    county = ShownCounty(tmp_path_factory.mktemp("moved"))
    county.begin()
    county.run("new-village", "qingxi", "zhuyuan", "竹园村", "999901202000")
    county.write(SEPTEMBER, CARRIED)
    county.append(REGISTER, LINE.replace("2026-08", "2026-09"))
    county.publish()
    return county.root.parent


@pytest.fixture
def county(saved_county: Path, tmp_path: Path) -> ShownCounty:
    copy_whole(saved_county, tmp_path)
    return ShownCounty(tmp_path)


def delete_august(county: ShownCounty) -> None:
    (county.root / AUGUST).unlink()
    county.edit(REGISTER, LINE, "")


def changes_of(county: ShownCounty, file: str) -> list[dict]:
    return [
        correction
        for correction in county.corrections()
        if correction["file"] == file and correction["kind"] == "改动"
    ]


def test_an_opening_typed_in_as_the_month_before_goes_is_reported_with_both_figures(county: ShownCounty):
    delete_august(county)
    county.edit(SEPTEMBER, BLANK, "上月结转,,,9000.00,")
    county.publish()

    (correction,) = changes_of(county, SEPTEMBER)

    assert correction["money"] == "40000.00"
    assert "49000.00 → 9000.00" in "".join(correction["changes"])
    assert "49,000元 → 9,000元" in county.served("corrections/index.html")


def test_an_opening_typed_in_after_a_gap_corrects_no_figure_where_none_was_shown(county: ShownCounty):
    november = SEPTEMBER.replace("2026-09", "2026-11")
    county.write(november, (county.root / SEPTEMBER).read_text("utf-8").replace("2026-09", "2026-11"))
    county.publish()
    county.edit(november, BLANK, "上月结转,,,9000.00,")
    county.publish()

    assert "9,000.00" in county.served("finance/2026-11/index.html")
    assert [correction for correction in county.corrections() if correction["money"] != "0.00"] == []


def test_a_purge_leaves_each_of_three_changes_back_and_forth_its_own_reason(county: ShownCounty):
    county.edit(AUGUST, "维修水渠", "付张某甲修渠")
    county.publish()
    for step, (old, new) in enumerate([("1000", "1100"), ("1100", "1000"), ("1000", "1100")]):
        county.edit(AUGUST, f",{old}.00", f",{new}.00")
        county.commit("--message", f"更正原因: 第{step}次")
        county.publish()
    county.commit()
    (county.root.parent / "name").write_text("张某甲", "utf-8")
    why = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--unsigned", "--yes")
    county.run("privacy", "purge", "--value-from", county.root.parent / "name", *why)
    county.publish()

    changes_by_reason = {
        correction["reason"]: "".join(correction["changes"])
        for correction in county.corrections()
        if correction["money"] == "100.00"
    }

    assert sorted(changes_by_reason) == ["第0次", "第1次", "第2次"]
    assert "1100.00 → 1000.00" in changes_by_reason["第1次"]


def test_a_list_that_is_unsealed_changed_and_sealed_again_counts_once(listed):
    (listed.root / SEAL).unlink()
    listed.publish()
    listed.write(LIST, RAISED)
    listed.publish()
    listed.run("privacy", "seal")
    listed.publish()

    corrections = listed.corrections()

    assert amounts(listed) == [("改动", "0.00"), ("改动", "0.00"), ("改动", "50.00")]
    assert [correction["is_money_known"] for correction in corrections] == [True, False, False]


def test_an_account_that_edits_a_month_which_is_held_back_is_named(county: ShownCounty, monkeypatch):
    monkeypatch.setenv("CI_PIPELINE_SOURCE", "push")
    pushes = [
        ("wang", AUGUST, "1000.00", "一千"),
        ("li", SEPTEMBER, "70.00", "670.00"),
        ("wang", AUGUST, "一千", "1000.00"),
    ]
    for account, file, old, new in pushes:
        monkeypatch.setenv("GITLAB_USER_LOGIN", account)
        monkeypatch.setenv("CI_COMMIT_BEFORE_SHA", county.git("rev-parse", "HEAD"))
        county.edit(file, old, new)
        county.commit()
        monkeypatch.setenv("CI_COMMIT_SHA", county.git("rev-parse", "HEAD"))
        county.publish()

    (correction,) = changes_of(county, SEPTEMBER)

    assert (correction["money"], correction["author"]) == ("600.00", "账号 li 推送")


@pytest.mark.parametrize(
    ("old", "new"), [("村委会,银行,维修养护", "村集体,银行,维修养护"), ("维修养护", "水电费")]
)
def test_an_entry_booked_elsewhere_counts_beside_another_change(county: ShownCounty, old: str, new: str):
    county.edit(AUGUST, "002,", "002,2026-08-01,,期初,村集体,银行,期初,,,8000.00,\n003,")
    county.append(AUGUST, "004,2026-08-04,记-002,买纸,村委会,银行,办公费,,10.00,,\n")
    county.publish()
    before = county.correction_summaries()
    county.edit(AUGUST, old, new)
    county.edit(AUGUST, ",10.00", ",11.00")
    county.publish()

    assert [correction[2] for correction in county.correction_summaries() if correction not in before] == [
        "1001.00"
    ]


def test_a_village_that_moves_keeps_the_versions_of_deleted_and_rewritten_records(county: ShownCounty):
    (county.root / SEPTEMBER).unlink()
    county.edit(REGISTER, LINE.replace("2026-08", "2026-09"), "")
    county.publish()
    county.edit(AUGUST, "1000.00", "1001.00")
    # Other quoting leaves git nothing by which to know the file again.
    (county.root / AUGUST).write_bytes((county.root / AUGUST).read_bytes().replace(b",\n", b',""\n'))
    county.git("mv", VILLAGE, "content/qingxi/qingshicun")

    output = county.publish()

    assert amounts(county) == [("改动", "1.00"), ("整份撤下", "70.00")]
    assert "找不到" not in county.served("corrections/index.html")
    assert "撤下了" not in output


def test_the_export_lists_a_moved_files_corrections_under_its_present_name(county: ShownCounty):
    county.edit(SEPTEMBER, "70.00", "75.00")
    county.publish()
    payment = "003,2026-09-03,记-001,买树苗,村委会,银行,维修养护,,75.00,,\n"
    county.write(f"{VILLAGE}/finance/2026Q3.csv", LEDGER + payment)
    delete_august(county)
    (county.root / SEPTEMBER).unlink()
    county.edit(REGISTER, "财务收支,2026-09,", "财务收支,2026Q3,")
    county.publish()

    county.run("export", "../export")

    with closing(sqlite3.connect(county.root.parent / "export/county.sqlite")) as database:
        for query in ("SELECT 期间 FROM corrections WHERE 列 = '支出'", "SELECT period FROM row_versions"):
            assert set(database.execute(query)) == {("2026Q3",)}

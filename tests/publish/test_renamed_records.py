"""A record is the same one under any name, and its name stays out of the site and the log."""

from __future__ import annotations

import hashlib
import json
import subprocess
from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.read.folders.shown_files import ShownFiles
from tests.support.cli import cunwu
from tests.support.publish.shown_county import AUGUST, LEDGER, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

WORDS = "阿宝整理"
FREE = f"{VILLAGE}/finance/2026年8月 {WORDS}.csv"
DOWNLOAD = "data/finance-2026-08.csv"


def kinds(county: ShownCounty) -> list[str]:
    return sorted(kind for _title, kind, _money in county.correction_summaries())


def assert_proved(county: ShownCounty) -> None:
    assert "全部相符" in county.run("verify", "--all", county.www / "current")
    pages = [*county.www.glob("current/*"), *(county.root / "site").rglob("*")]
    assert [page for page in pages if page.is_file() and WORDS.encode() in page.read_bytes()] == []


def test_renaming_is_no_correction_and_loses_no_history(county: ShownCounty):
    county.edit(AUGUST, "1000.00", "1100.00")
    county.publish()
    corrections = county.correction_summaries()
    # Saved anew, so that git finds the two files unlike.
    (county.root / FREE).write_text((county.root / AUGUST).read_text("utf-8"), "utf-16")
    county.git("rm", AUGUST)
    county.publish()

    assert county.correction_summaries() == corrections
    assert "维修水渠" not in county.run("diff", "HEAD~1", "HEAD")

    county.write(FREE, LEDGER.replace("1000.00", "1300.00"))
    county.publish()

    assert sorted(money for _title, _kind, money in county.correction_summaries()) == ["100.00", "200.00"]
    log = county.run("log", "qingshi/finance/2026-08", "--format", "json")
    assert all(amount in log for amount in ("1000", "1100", "1300"))
    assert_proved(county)
    county.run("reproduce", "HEAD", county.www / "current")


def test_a_ledger_stays_online_under_a_name_without_a_year(county: ShownCounty):
    county.git("mv", AUGUST, AUGUST.replace("2026-08", f"八月 {WORDS}"))
    county.publish()

    assert "维修水渠" in county.served("finance/2026-08/index.html")
    assert county.correction_summaries() == []
    assert_proved(county)


def test_an_error_under_a_new_name_leaves_the_published_version(county: ShownCounty):
    county.git("mv", AUGUST, FREE)
    county.edit(FREE, "1000.00", "1OOO")

    assert f"{FREE} 的改动有错误" in county.publish()
    assert "1000.00" in county.served(DOWNLOAD)
    assert county.correction_summaries() == []
    assert_proved(county)


def test_an_import_corrects_the_file_under_its_own_name(county: ShownCounty, tmp_path: Path):
    county.git("mv", AUGUST, FREE)
    (sheet := tmp_path / "August 2026.csv").write_text(LEDGER.replace("1000.00", "1100.00"), "utf-8")

    county.run("import", sheet, "--village", "qingshi", "--item", "finance", "--replace")

    assert list((county.root / FREE).parent.iterdir()) == [county.root / FREE]
    assert "1100.00" in (county.root / FREE).read_text("utf-8")


def advised(county: ShownCounty, file: str) -> str:
    findings = json.loads(cunwu("check", "--format", "json", cwd=county.root).stdout)
    (hint,) = (finding["hint"] for finding in findings if finding["file"] == file)
    # The item's form may follow the command, on lines of its own.
    return str(hint).splitlines()[0].partition("：")[2]


def test_the_command_for_a_name_with_a_mistyped_period_works(county: ShownCounty):
    file = f"{VILLAGE}/finance/2026-80 收支 (新).csv"
    (county.root / AUGUST).rename(county.root / file)

    subprocess.run(["sh", "-c", advised(county, file)], cwd=county.root, check=True)

    assert (county.root / AUGUST).read_text("utf-8") == LEDGER


def test_the_commit_hook_gives_the_command_for_the_real_file(county: ShownCounty):
    county.git("mv", AUGUST, file := f"{VILLAGE}/finance/2026-80.csv")

    done = cunwu("check", "--staged", cwd=county.root)

    assert f"git mv {file} {AUGUST}" in done.stdout + done.stderr


SUMS = "项目,金额\n期初余额,1000\n补助收入,300\n收入合计,300\n管理费用,200\n支出合计,200\n"


def restore_schema(county: ShownCounty, name: str) -> None:
    county.git("checkout", county.git("rev-list", "--max-parents=0", "HEAD"), f"schemas/{name}.yaml")


@pytest.mark.parametrize(
    ("host", "guest", "text", "whole"),
    [
        ("finance", "finance_summary", SUMS, "530.00"),
        ("subsidy", "subsidy_totals", "补贴项目,户数,金额\n油菜补贴,3,200\n", "230.00"),
    ],
    ids=["statement", "totals"],
)
def test_sums_keep_their_history_in_either_folder(county: ShownCounty, host, guest, text, whole):
    restore_schema(county, guest)
    for folder, amount in ((host, "200"), (host, "210"), (guest, "210"), (host, "230")):
        county.write(file := f"{VILLAGE}/{folder}/2026年第1季度.csv", text.replace("200", amount))

        assert "撤下" not in county.publish()
        assert "撤" not in county.served("index.html")
        assert kinds(county) == ["改动"] * ("200", "210", "230").index(amount)
        assert_proved(county)
        county.git("rm", file)
    county.publish()

    assert sorted(money for _title, _kind, money in county.correction_summaries()) == [
        "10.00",
        "20.00",
        whole,
    ]


def test_the_command_for_a_ledger_beside_a_statement_corrects_neither(county: ShownCounty):
    restore_schema(county, "finance_summary")
    for amount in ("200", "210"):
        county.write(f"{VILLAGE}/finance/2026年9月汇总.csv", SUMS.replace("200", amount))
        county.publish()
    corrections = county.correction_summaries()
    county.write(file := f"{VILLAGE}/finance/2026-09.csv", "日期,摘要,收入,支出\n2026-09-03,买树苗,,70\n")

    subprocess.run(["sh", "-c", advised(county, file)], cwd=county.root, check=True)
    county.publish()

    assert "买树苗" in county.served("finance/2026-09/index.html")
    assert county.correction_summaries() == corrections
    assert "210" in county.run("log", "qingshi/finance_summary/2026-09")
    assert_proved(county)


def test_a_copy_takes_no_published_ledger_offline(county: ShownCounty):
    county.git("mv", AUGUST, AUGUST.replace(".csv", "--2.csv"))
    county.publish()
    county.write(AUGUST, LEDGER.replace("50000", "40000"))

    report = json.loads(cunwu("check", "--format", "json", cwd=county.root).stdout)

    assert [finding["file"] for finding in report if finding["code"] == "row-copied"] == [AUGUST]


def test_a_shown_table_counts_as_shown_in_another_folder(county: ShownCounty):
    shown, digest = ShownFiles(county.root / LOG), hashlib.sha256(LEDGER.encode()).hexdigest()

    assert shown.has(AUGUST.replace("finance", "finance_summary"), digest)
    assert not shown.has(AUGUST.replace("qingshi", "zhuyuan"), digest)

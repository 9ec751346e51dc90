"""A commit, a check, an import and a publication read each record back to its author."""

from __future__ import annotations

import json
import re
from pathlib import Path
from random import Random

import pytest

from tests.support.cli import cunwu
from tests.support.git.first_records import VILLAGE, NewCounty
from tests.support.privacy.generators import mobile

pytestmark = pytest.mark.slow

AUGUST = f"{VILLAGE}/finance/2026-08.csv"
LEDGER = (
    "日期,摘要,收入,支出\n2026-08-01,上月结转,52000,\n2026-08-08,收鱼塘承包费,8000,\n"
    "2026-08-20,修水渠,,3200\n2026-08-22,向农商行借款,50000,\n"
)
CLOSING = "2026-08-31,本月结余,106800,\n"
LINE = "柳树村 2026年8月 财务收支：52,000 + 进账 58,000 − 出账 3,200 = 106,800"
OWN_WORDS = (
    "日期,摘要,类别,收入,支出\n2026-08-01,上月结转,,52000,\n"
    "2026-08-08,收承包费,发包收入,8000,\n2026-08-09,收钱,塘口钱,500,\n"
)
TALLY = "姓名,职务,得票,结果\n周某甲,主任,421,当选\n吴某乙,主任,251,未当选\n"


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    return NewCounty(tmp_path)


def staged(county: NewCounty, *options: str, code: int = 0) -> str:
    county.git("add", "--all")
    return county.run("check", "--staged", *options, code=code)


def published(county: NewCounty) -> str:
    county.run("build", "--workers", "1")
    return county.run("publish", "../www")


def test_a_commit_prints_the_staged_figures_and_not_those_on_disk(county: NewCounty):
    county.git("add", county.write(AUGUST, LEDGER))
    county.write(AUGUST, LEDGER.replace("3200", "2300"))

    assert LINE in county.run("privacy", "scan", "--staged", "--then-check")


def test_a_crash_in_the_check_is_reported_and_does_not_stop_the_commit(county: NewCounty, monkeypatch):
    county.git("add", county.write(AUGUST, LEDGER))
    monkeypatch.setattr("generator.check.reports.staged_check.check_staged", lambda *given: 1 / 0)

    assert "ZeroDivisionError" in county.run("privacy", "scan", "--staged", "--then-check", code=0)


def test_a_broken_schema_is_reported_and_does_not_stop_the_commit(county: NewCounty):
    county.git("add", county.write("schemas/finance.yaml", "fields: 3\n"))

    report = county.run("privacy", "scan", "--staged", "--then-check", code=0)

    assert "schemas/finance.yaml" in report
    assert "Traceback" not in report


def test_import_prints_the_line_and_does_not_doubt_a_balance_that_the_sheet_confirms(county: NewCounty):
    report = county.import_ledger(LEDGER + CLOSING)

    assert LINE.partition("：")[2] in report
    assert "结余是算出来的" not in report


def test_a_broken_change_is_not_read_back_as_its_published_version(county: NewCounty):
    county.write(AUGUST, LEDGER)
    county.commit()
    published(county)
    county.write(AUGUST, LEDGER + CLOSING.replace("106800", "106000"))

    assert "柳树村 2026年8月" not in staged(county, code=1)


@pytest.mark.parametrize(
    ("name", "text", "reading"),
    [
        ("election/2026-08-20.csv", TALLY, "：1人当选，主任 周某甲（421 票）\n"),
        (
            "election/2026-08-20.csv",
            "姓名,得票\n周某甲,421\n吴某乙,251\n",
            "周某甲（421 票），吴某乙（251 票）",
        ),
        (
            "village_rules/2026.yaml",
            "通过日期: 2026-08-25\n条款: [爱护公物。, 红白从简。]\n",
            "共2条，2026年8月25日通过",
        ),
        ("subsidy/2026Q2.csv", "补贴项目,户数,金额\n耕地地力保护补贴,20,9000\n", "合计 9,000 元。共 20 户。"),
        (
            "finance/2026-08.csv",
            "日期,摘要,收入,支出,结余\n2026-08-08,收承包费,800,,800\n",
            "：进账 800，出账 0，结余 800",
        ),
    ],
    ids=["winners", "undecided", "rules", "subsidies", "no-opening"],
)
def test_each_kind_of_record_gives_its_main_figures(county: NewCounty, name: str, text: str, reading: str):
    county.write(f"{VILLAGE}/{name}", text)

    assert reading in staged(county)


def test_a_list_gives_its_totals_and_no_name_even_in_a_question(county: NewCounty):
    row = "张某甲,一组,耕地地力保护补贴,1,户,500,500\n"
    path = county.write("../名单.csv", "姓名,组,补贴项目,数量,单位,标准,金额\n" + row * 2)
    record = ("--village", "柳树村", "--item", "subsidy", "--period", "2026Q3")
    assert "张某" not in county.run("import", path, *record, "--display", code=1)
    county.run("import", path, *record, "--row", "名单:A3=记录", "--display")

    report = staged(county)

    assert "名单共 2 条，合计 1,000 元" in report
    assert "张某" not in report


def test_the_printed_line_of_words_csv_maps_an_unmapped_word(county: NewCounty):
    county.write(AUGUST, OWN_WORDS)
    report = staged(county)
    assert "还没有归类的叫法：塘口钱。" in report
    assert "进账里有 500 元还分不清是不是收入；其余记作收入的有 8,000 元" in report
    (line,) = re.findall("「(finance,[^」]*算哪一类)」", report)

    county.write(f"{VILLAGE}/words.csv", f"项目,列,写法,算作\n{line.replace('算哪一类', '发包收入')}\n")

    assert "塘口钱" not in staged(county)


def test_a_commit_prints_one_line_for_each_record_and_one_for_all_unmapped_words(county: NewCounty):
    for day in range(1, 7):
        county.write(f"{VILLAGE}/election/2026-08-0{day}.csv", TALLY)
    county.write(AUGUST, OWN_WORDS + "2026-08-10,收钱,山场钱,70,\n")

    lines = staged(county).splitlines()

    assert sum(line.startswith("柳树村") for line in lines) == 7
    assert sum("words.csv" in line or "山场钱" in line for line in lines) == 1


def test_a_commit_of_words_alone_reads_back_the_ledgers_that_use_them(county: NewCounty):
    county.write(AUGUST, OWN_WORDS)
    county.write(f"{VILLAGE}/finance/2026-09.csv", "日期,摘要,收入,支出\n2026-09-01,修水渠,,200\n")
    county.commit()
    county.write(f"{VILLAGE}/words.csv", "项目,列,写法,算作\nfinance,类别,塘口钱,押金\n")

    report = staged(county)

    assert "进账里记作收入的：8,000" in report
    assert "2026年9月" not in report


@pytest.mark.parametrize("folder", [VILLAGE, f"{VILLAGE}/finance"])
def test_a_check_of_a_folder_reads_back_its_records(county: NewCounty, folder: str):
    county.write(AUGUST, LEDGER)

    assert LINE in county.run("check", folder)


def test_nothing_is_read_back_unless_the_privacy_scan_passes(county: NewCounty):
    county.write(AUGUST, LEDGER.replace("修水渠", f"修水渠，电话{mobile(Random(1))}"))

    assert "106,800" not in staged(county) + county.run("check", AUGUST, code=1)


def test_a_commit_reports_on_records_that_it_does_not_read_back(county: NewCounty):
    for year in range(2020, 2027):
        county.write(f"{VILLAGE}/village_rules/{year}.yaml", "条款:\n- 浇地按顺序，2 #井先浇。\n")

    assert staged(county, code=1).count("「#井先浇。」") == 7


def test_json_reports_have_no_reading(county: NewCounty):
    county.write(AUGUST, OWN_WORDS)

    assert json.loads(staged(county, "--format", "json")) == []
    assert json.loads(county.run("check", AUGUST, "--format", "json")) == []


def test_a_row_with_a_person_in_its_account_is_not_quoted(county: NewCounty):
    county.write(AUGUST, "日期,摘要,会计科目,收入,支出\n2026-08-03,退押金,21101 应负款-押金-覃某庚,,30\n")

    report = cunwu("check", AUGUST, cwd=county.root).stdout

    assert "[private-party-column]" in report
    assert "覃某庚" not in report


def test_a_commit_prints_no_repeated_advice(county: NewCounty):
    county.write(AUGUST, LEDGER.replace("8000", "8OOO").replace("50000", "5OOOO"))

    report = staged(county, code=1)

    first, second = (line for line in report.splitlines() if "错误：" in line)
    assert first.count("。") > second.count("。")
    assert "再提交" not in report


def test_check_refuses_new_personal_data_without_staging_it(county: NewCounty):
    stored = LEDGER.replace("修水渠", "慰问患癌症村民张大山")
    county.write(AUGUST, stored)
    objects = sorted((county.root / ".git/objects").rglob("*"))

    new = county.run("check", AUGUST, "--as-of", "2026-09-01", code=1)

    assert "[private-health]" in new
    assert "张大山" not in new
    assert sorted((county.root / ".git/objects").rglob("*")) == objects
    assert county.git("diff", "--cached", "--name-only") == ""

    county.commit()
    county.write(AUGUST, stored.replace("8000", "8100"))

    assert "[private-health]" in county.run("check", "--as-of", "2026-09-01", code=0)

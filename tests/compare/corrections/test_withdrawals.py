"""A withdrawn record leaves its figures behind, and no text that its successor does not show."""

from __future__ import annotations

import json
import re
import shutil
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from generator.compare.corrections.corrections_report import corrections_json, corrections_text
from generator.compare.corrections.county_corrections import read_county_corrections
from generator.compare.versions.history_index import read_timeline
from tests.support.cli import cunwu
from tests.support.pages.corrections import RIGHT, ROWS
from tests.support.pages.drawing import ledger
from tests.support.pages.public_corrections import SEPTEMBER, VILLAGE, Public

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出\n"
RENT = "2026-05-03,场地租金,5210.00,\n"
WAGE = "2026-05-09,付冉启槐清淤款,,1370.00\n"
TREES = "2026-06-02,树苗款,,845.00\n"
MAY, JUNE, QUARTER = "finance/2026-05.csv", "finance/2026-06.csv", "finance/2026Q2.csv"
TALLY = """登记选民: 812
参加投票: 702
候选人:
  - {{姓名: 周甲, 职务: 主任, 得票: {0}, 结果: 当选}}
  - {{姓名: {1}, 职务: 主任, 得票: 217, 结果: 未当选}}
"""


class Refiled(Public):
    def step(self, files: dict[str, str | None], message: str = "改", engine: str = "0.5.0") -> None:
        """Write or delete files of the village, commit and publish."""
        for name, text in files.items():
            if text is None:
                (self.county.root / VILLAGE / name).unlink()
            else:
                self.county.put(name, text)
        self.records.commit("2026-10-11", message)
        self.publish("2026-10-11", engine)

    def report(self) -> list[dict[str, Any]]:
        report = read_county_corrections(self.config, (date.min, date.max), date(2026, 10, 20))
        return json.loads(corrections_json(report))["corrections"]

    def report_text(self) -> str:
        report = read_county_corrections(self.config, (date.min, date.max), date(2026, 10, 20))
        return corrections_text(report)

    def amounts(self) -> list[str]:
        return [entry["money"] for entry in self.report()]

    def diff(self, *options: str) -> str:
        return cunwu("diff", "HEAD~1..HEAD", *options, cwd=self.county.root).stdout


@pytest.fixture
def county(tmp_path: Path) -> Refiled:
    return Refiled(tmp_path / "county")


def test_a_deleted_ledger_leaves_figures_on_the_page_and_whole_rows_in_the_report(county: Refiled):
    county.step({"finance/2026-09.csv": None})

    page = county.list()
    assert re.search("2026-09-05.*办公费，支出 380元", page)
    assert "办公用品" not in page
    assert re.search("办公用品.*380.00", str(county.report()))


def test_diff_lists_the_rows_of_a_deleted_record_but_not_of_a_stray_file(county: Refiled):
    county.step({"stray.csv": "备忘\n冉启槐\n"})
    county.step({"finance/2026-09.csv": None, "stray.csv": None})

    for form in ("text", "markdown", "html"):
        printed = county.diff("--format", form)
        assert "办公费" in printed
        assert "冉启槐" not in printed


def test_an_earlier_correction_keeps_its_figures_and_loses_its_text(county: Refiled):
    county.step({"finance/2026-09.csv": ledger(*RIGHT).replace("办公用品", "办公用纸")})
    county.step({"finance/2026-09.csv": None})

    page = county.list()
    assert "380元 → 308元" in page
    assert "办公用" not in page


def test_what_an_earlier_release_withdrew_stays_off_the_site(county: Refiled):
    county.step({"finance/2026-09.csv": ledger(*RIGHT)}, engine="0.4.0")
    county.step({"finance/2026-09.csv": None}, engine="0.4.0+20261001t083000.g1a2b3c4d5e")
    county.step({MAY: HEAD + RENT})

    page = county.list()
    assert "整份撤下" in page
    assert not re.search("380元|308元|办公费", page)
    assert "办公费" in str(county.report())


def test_the_total_of_an_earlier_releases_refiling_does_not_reveal_the_changed_row(county: Refiled):
    county.step({MAY: HEAD + RENT + WAGE}, engine="0.4.0")
    county.step({MAY: None, QUARTER: HEAD + RENT + TREES}, engine="0.4.0")

    assert county.amounts() == ["1370.00"]
    assert "1,370" not in county.list()


def test_joined_months_count_only_the_difference_in_the_row_that_changed(county: Refiled):
    county.step({MAY: HEAD + RENT + WAGE, JUNE: HEAD + TREES})
    county.step({MAY: None, JUNE: None, QUARTER: HEAD + RENT + WAGE.replace("1370", "370") + TREES})

    page = county.list()
    assert county.amounts() == ["1000.00"]
    assert re.search("付冉启槐清淤款.*1,370元 → 370元", page)
    assert not re.search("5,210|撤下|删", page)


def test_a_text_that_is_replaced_while_refiling_is_in_the_report_and_not_on_the_page(county: Refiled):
    county.step({MAY: HEAD + RENT + WAGE})
    county.step({MAY: None, QUARTER: HEAD + RENT + WAGE.replace("付冉启槐清淤款", "清淤款")})

    assert "冉启槐" in str(county.report())
    assert "冉启槐" not in county.list() + county.content("finance/2026Q2/")


def test_a_row_edited_after_its_withdrawal_is_reported_with_its_former_amount(county: Refiled):
    pipes = "2026-05-09,水管40米,,1370.00\n"
    county.step({MAY: HEAD + RENT + pipes})
    county.step({MAY: None})
    county.step({QUARTER: HEAD + RENT + pipes.replace("1370", "1300") + TREES})

    report = county.report_text()
    assert "1. 原来 1,370.00 元" in report
    assert "合计里有 1,370.00 元" in report
    assert not re.search("删去|-1,370|也有数变了|不是更正", report)
    assert "原来的金额共 1,370 元" in county.list()


def test_rules_refiled_as_numbered_text_list_only_the_article_that_changed(county: Refiled):
    old = "条款:\n  - 爱护水渠。\n  - 养狗拴绳。\n  - 发包由村民会议决定。\n"
    new = "一、爱护水渠。\n二、养狗拴绳。\n三、发包由主任决定。\n"
    county.step({"village_rules/2026.yaml": old})
    county.step({"village_rules/2026.yaml": None, "village_rules/2026--text.md": new})

    report = county.report_text()
    assert "有 2 行原样挪到了另一份" in report
    assert "村民会议" in report
    assert not re.search("水渠|拴绳|金额不明", report)


def test_a_split_that_is_published_after_the_deletion_carries_no_money(county: Refiled):
    county.step({QUARTER: HEAD + RENT + TREES})
    county.step({QUARTER: None})
    county.step({MAY: HEAD + RENT, JUNE: HEAD + TREES})

    assert county.amounts() == ["0.00"]


def test_one_refiled_row_does_not_account_for_two_equal_rows(county: Refiled):
    county.step({MAY: HEAD + RENT + RENT})
    county.step({MAY: None, QUARTER: HEAD + RENT + TREES})

    assert county.amounts() == ["5210.00"]


def test_an_unrelated_month_of_the_same_publication_is_not_a_successor(county: Refiled):
    county.step({MAY: HEAD + RENT + WAGE})
    county.step({MAY: None, JUNE: HEAD + TREES + "2026-06-03,场地租金,4000.00,\n"})

    assert county.amounts() == ["6580.00"]
    assert "data-predecessor" not in county.content("finance/2026-06/")


def test_a_name_that_is_masked_while_refiling_is_hidden_in_rows_and_reason(county: Refiled):
    county.step({MAY: HEAD + RENT + WAGE})
    masked = HEAD + RENT + WAGE.replace("启槐", "某某") + TREES
    county.step({MAY: None, QUARTER: masked}, "改\n\n更正原因: 冉启槐不愿具名")

    page = county.list()
    assert "付冉某某清淤款" in page
    assert "不愿具名" in page
    assert "启槐" not in page + str(county.report())


def test_a_text_leaves_the_page_when_the_successor_is_deleted_too(county: Refiled):
    county.step({MAY: HEAD + RENT + WAGE})
    county.step({MAY: None, QUARTER: HEAD + RENT + WAGE.replace("1370", "370") + TREES})
    county.step({QUARTER: None})

    page = county.list()
    assert all(figure in page for figure in ("1,370元", " 370元", "5,210元"))
    assert "冉启槐" not in page


def test_a_redated_election_names_only_the_candidates_who_remain(county: Refiled):
    county.step({"election/2026-09-20.yaml": TALLY.format(471, "吴乙")})
    county.step({"election/2026-09-20.yaml": None, "election/2026-09-21.yaml": TALLY.format(402, "郑丙")})

    page = county.list()
    assert re.search("周甲，得票 471票，结果 当选.*得票 217票", page)
    assert "吴乙" not in page
    assert "data-predecessor" in county.content("election/2026-09-21/")


def test_deleted_rules_leave_their_own_article_numbers_and_amounts(county: Refiled):
    rules = "条款:\n  - 爱护水渠。\n  - {条号: 第二条之一, 内容: 乱倒垃圾的，交清理费50至200元。}\n"
    county.step({"village_rules/2026.yaml": rules})
    county.step({"village_rules/2026.yaml": None})

    page = county.list()
    assert re.search("第二条之一，内容 …50至200元…", page)
    assert not re.search("垃圾|水渠", page)


def test_a_long_ledger_lists_its_largest_rows_and_counts_the_others(county: Refiled):
    county.step({MAY: HEAD + "".join(f"2026-05-03,运费,,{1001 + step}.00\n" for step in range(503))})
    county.step({MAY: None})

    page = county.list()
    assert "1,503元" in page
    assert "1,003元" not in page
    assert "还有 3 行" in page
    assert "还有 3 行" in str(county.report())


@pytest.mark.parametrize("is_shallow", [True, False])
def test_a_withdrawn_version_that_git_lacks_is_said_to_be_missing(county: Refiled, is_shallow: bool):
    if is_shallow:
        county.step({"finance/2026-09.csv": None})
        (county.county.root / ".git/shallow").write_text(
            county.records.git("rev-parse", "HEAD").strip() + "\n"
        )
    else:
        county.records.git("rm", SEPTEMBER)
        county.records.git("commit", "--amend", "--no-edit")

    assert "列不出原来的数" in county.list()
    assert "没有比较" in str(county.report())


def move_village(county: Refiled, *, code: str = "") -> None:
    """Give the village another folder and slug, changing its files beyond what git recognises."""
    folder = Path(shutil.move(county.county.root / VILLAGE, county.county.root / "content/yunxi/xinhe"))
    text = (folder / "village.yaml").read_text("utf-8").replace("liuhe", "xinhe")
    text = re.sub(r"\d{12}", code, text) if code else text
    (folder / "village.yaml").write_text(text + "# 改名\n" * 50, "utf-8")
    content = ledger(*ROWS).encode() if code else ledger(*RIGHT).encode("utf-16")
    (folder / "finance/2026-09.csv").write_bytes(content)
    county.step({})


def test_a_village_that_changes_its_address_and_every_file_keeps_its_history(county: Refiled):
    move_village(county)

    assert [(entry["kind"], entry["money"]) for entry in county.report()] == [("改动", "72.00")]
    assert "380.00 → 308.00" in county.diff()


def test_a_moved_village_keeps_the_reason_of_an_earlier_withdrawal(county: Refiled):
    county.step({MAY: HEAD + RENT})
    county.step({MAY: None}, "改\n\n更正原因: 交错了表")
    move_village(county)

    timeline = read_timeline(county.county.root / "content", "content")
    assert timeline.of(f"content/yunxi/xinhe/{MAY}")[-1].reason == "交错了表"


def test_diff_does_not_pair_equal_files_of_different_villages(county: Refiled):
    move_village(county, code="999901299000")

    printed = county.diff()
    assert re.search(f"{SEPTEMBER}.*已删去的文件", printed)
    assert "原来是" not in printed

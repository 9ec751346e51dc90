"""The auditor's report says of a correction only what is proved: its amount, day, reason and review."""

from __future__ import annotations

import json
import re
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from generator.compare.corrections.corrections_report import (
    corrections_csv,
    corrections_html,
    corrections_json,
    corrections_text,
)
from generator.compare.corrections.county_corrections import (
    CountyCorrections,
    read_county_corrections,
)
from tests.support.pages.corrections import LINE, RIGHT, ROWS
from tests.support.pages.drawing import draw, ledger, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.public_corrections import SEPTEMBER, VILLAGE, Public

pytestmark = pytest.mark.slow

LARGE = (RIGHT[0], "5,办公用品,村集体,银行,办公费,,908.00,92.00")
DECLARED = LINE.replace(",1,公开,", ",2,更正,") + "抄错了"
EXPLAINED = "改\n\n更正原因: 抄错了\n审核: 监委会\n"
AUDIT = "名称: 离任审计\n涉及金额: '3860.00'\n事项:\n  - {范围: 收支, 金额: '3860.00'}\n"
PAID = "编号,项目,收到,集体留用,分配到户\n001,路灯,1800.00,1200.00,600.00\n"


class Audited(Public):
    def step(self, day: str, message: str = "改") -> None:
        self.records.commit(day, message)
        self.publish(day)

    def found(self) -> CountyCorrections:
        return read_county_corrections(
            self.config, (date(2026, 1, 1), date(2026, 12, 31)), date(2026, 10, 20)
        )

    def report(self, *keys: str, part: str = "corrections") -> list[tuple[Any, ...]]:
        return [
            tuple(correction[key] for key in keys)
            for correction in json.loads(corrections_json(self.found()))[part]
        ]

    def reasons(self) -> list[tuple[Any, ...]]:
        return self.report("money", "reason", "reviewed")


@pytest.fixture
def county(tmp_path: Path) -> Audited:
    return Audited(tmp_path / "county")


def test_a_second_change_of_the_day_does_not_take_the_reason_and_review_of_the_first(county: Audited):
    county.put(*RIGHT)
    county.county.register(LINE, DECLARED)
    county.step("2026-10-11")
    county.put(*LARGE)
    county.step("2026-10-11")

    assert county.reasons() == [("600.00", "", ""), ("72.00", "抄错了", "监委会")]
    assert county.correction_summaries() == ["changed 2026-10-11", "changed 2026-10-11 抄错了"]


def test_a_register_line_published_later_explains_no_earlier_change(county: Audited):
    county.put(*RIGHT)
    county.step("2026-10-11")
    county.county.register(LINE, DECLARED)
    county.step("2026-10-15")

    assert county.report("kind", "day", "reason") == [
        ("改动", "2026-10-11", ""),
        ("更正", "2026-10-15", "抄错了"),
    ]


def test_a_line_that_is_reworded_with_a_later_change_does_not_explain_that(county: Audited):
    county.put(*RIGHT)
    county.county.register(LINE, DECLARED)
    county.step("2026-10-11")
    county.put(*LARGE)
    county.county.register(LINE, f"{DECLARED}一个数")
    county.step("2026-10-12")

    assert county.reasons() == [("600.00", "", ""), ("72.00", "", ""), ("0.00", "抄错了一个数", "监委会")]


def test_one_explained_commit_does_not_explain_another_of_the_same_publication(county: Audited):
    county.put(*RIGHT)
    county.county.register(LINE, DECLARED)
    county.records.commit("2026-10-11", EXPLAINED)
    county.put(*LARGE)
    county.step("2026-10-11")

    assert county.reasons() == [("528.00", "抄错了；另有改动未说明原因", "")]
    assert "抄错了；另有改动未说明原因" in county.list()


def test_the_last_commit_of_a_merged_branch_does_not_explain_those_before_it(county: Audited):
    county.records.commit("2026-10-09")
    county.records.git("switch", "--quiet", "--create", "side")
    county.put(*LARGE)
    county.records.commit("2026-10-10")
    county.put(RIGHT[0], LARGE[1].replace("办公用品", "打印纸"))
    county.records.commit("2026-10-10", EXPLAINED)
    county.records.git("switch", "--quiet", "main")
    county.records.git("merge", "--quiet", "--no-ff", "--no-edit", "side", day="2026-10-11")
    county.publish("2026-10-11")

    assert county.reasons() == [("528.00", "抄错了；另有改动未说明原因", "")]


def test_a_pull_that_merges_leaves_each_published_change_its_reason(county: Audited):
    county.records.commit("2026-10-09")
    county.records.git("branch", "behind")
    for rows, reason in ((RIGHT, "抄错了"), (LARGE, "漏了一张票")):
        county.put(*rows)
        county.records.commit("2026-10-10", f"改\n\n更正原因: {reason}\n")
        county.publish("2026-10-10")
    county.records.commit("2026-10-10")
    county.records.git("switch", "--quiet", "behind")
    county.records.commit("2026-10-11")
    county.records.git("merge", "--quiet", "--no-edit", "main", day="2026-10-11")

    assert county.reasons() == [("600.00", "漏了一张票", ""), ("72.00", "抄错了", "")]


def test_versions_that_nobody_was_served_are_no_corrections_whatever_day_they_claim(county: Audited):
    county.put(*LARGE)
    county.records.commit("2026-10-10")
    county.put(*ROWS)
    county.county.register(
        LINE.replace("10-08,2026-10-09", "10-01,2026-10-02"), LINE.replace("-09,1", "-08,1")
    )
    for rows in (LARGE, ROWS):
        county.county.put("finance/2026-08.csv", ledger(*rows).replace("-09-", "-08-"))
        county.records.commit("2026-10-12")
    assert county.reasons() == []

    county.publish("2026-10-12")
    assert county.reasons() == []


def test_a_change_after_its_posting_and_before_any_log_stays_a_correction(county: Audited):
    (county.county.root / "disclosure-log.jsonl").unlink()
    county.put(*RIGHT)
    county.records.commit("2026-10-10")
    county.publish("2026-10-12")

    assert county.report("money", "day") == [("72.00", "2026-10-10")]


def test_a_rollback_lists_the_change_once_and_its_undoing_once(county: Audited):
    county.put(*RIGHT)
    county.step("2026-10-10")
    county.put_back("2026-10-11", 1)

    assert county.report("kind", "money") == [("改动", "72.00"), ("退回到以前公开的", "72.00")]


def test_a_change_that_is_not_published_is_marked_in_every_format_and_not_counted(county: Audited):
    county.put(*RIGHT)
    county.records.commit("2026-10-10")

    report = county.found()
    assert (county.report("is_published"), report.money) == ([(False,)], 0)
    assert all(
        "还没有发布" in render(report) for render in (corrections_text, corrections_csv, corrections_html)
    )


def test_a_deleted_record_keeps_the_day_of_its_first_publication(county: Audited):
    county.county.register(LINE.replace("10-08,2026-10-09", "10-01,2026-10-02"))
    county.put(*RIGHT)
    county.step("2026-10-10")
    (county.county.root / SEPTEMBER).unlink()
    county.step("2026-10-11")

    assert county.report("published") == [("2026-10-02",)] * 2
    assert county.report("file", "published", part="new") == [(SEPTEMBER, "2026-10-02")]


@pytest.mark.parametrize(
    ("name", "withdrawals"), [("2026-90", [("308.00", "", "")]), ("九月", [])], ids=["wrong", "free"]
)
def test_a_file_that_gets_another_name_keeps_its_corrections(county: Audited, name: str, withdrawals):
    county.put(*RIGHT)
    county.step("2026-10-10", EXPLAINED)
    county.records.git("mv", SEPTEMBER, SEPTEMBER.replace("2026-09", name))
    county.records.commit("2026-10-11")

    assert county.reasons() == [*withdrawals, ("72.00", "抄错了", "监委会")]


def test_a_changed_first_opening_is_counted_once_however_many_months_carry_it(county: Audited):
    for day, start in (("2026-10-10", 1000), ("2026-10-11", 6000)):
        county.put(f"1,期初,村集体,银行,期初,,,{start}.00", "5,办公用品,村集体,银行,办公费,,380.00,")
        october = ledger(f"1,上月结转,村集体,银行,上月结转,,,{start - 380}.00")
        county.county.put("finance/2026-10.csv", october.replace("-09-", "-10-"))
        county.step(day)

    later = [
        correction[1:]
        for correction in county.report("day", "file", "money", "changes")
        if correction[0] == "2026-10-11"
    ]
    rows = ["影响村集体 银行 本期结余 +5,000.00 元", "改 第 2 行 序号 001 「期初」：结余 1000.00 → 6000.00"]
    assert later == [(SEPTEMBER, "5000.00", rows)]


@pytest.mark.parametrize(
    ("file", "text", "old", "new", "money"),
    [
        ("audit_result/2026-09-01.yaml", AUDIT, "涉及金额: '3860", "涉及金额: '860", "3000.00"),
        ("audit_result/2026-09-01.yaml", AUDIT, "3860", "860", "3000.00"),
        ("land_compensation/2026-09-01.csv", PAID, "1200.00,600.00", "1700.00,100.00", "500.00"),
        ("land_compensation/2026-09-01.csv", PAID, "路灯", "路灯杆", "0.00"),
        ("notice/2026-09-01.yaml", "正文: 每户交 200 元\n", "200", "300", None),
        ("finance/2026-08.csv", ledger("5,纸,村集体,银行,办公费,,38.00,"), "银行", "现金", "38.00"),
    ],
    ids=["fact", "fact and list", "second amount", "wording", "amount in a text", "account"],
)
def test_no_money_is_claimed_only_where_no_figure_of_money_changed(
    county: Audited, file: str, text: str, old: str, new: str, money: str | None
):
    for day, content in (("2026-10-10", text), ("2026-10-11", text.replace(old, new))):
        county.county.put(file, content)
        county.step(day)

    assert county.report("file", "money", "is_money_known") == [
        (f"{VILLAGE}/{file}", money or "0.00", bool(money))
    ]


def test_a_line_that_takes_the_number_of_a_reverted_one_explains_its_own_change(county: Audited):
    for rows, lines in ((RIGHT, [DECLARED]), (ROWS, []), (LARGE, [DECLARED.replace("抄错了", "漏了票")])):
        county.put(*rows)
        county.county.register(LINE, *lines)
        county.step("2026-10-11")

    assert county.correction_summaries() == [
        "changed 2026-10-11 漏了票",
        "changed 2026-10-11",
        "changed 2026-10-11",
    ]


@pytest.mark.parametrize(("day", "times"), [(date(2026, 10, 12), 1), (date(2026, 11, 12), 0)])
def test_the_home_page_mentions_a_withdrawal_for_a_while_if_other_periods_remain(county: Audited, day, times):
    september = county.county.root / SEPTEMBER
    september.with_stem("2026-08").write_text("日期,摘要,收入,支出\n2026-08-03,鱼塘租金,500,\n", "utf-8")
    county.step("2026-10-10")
    september.unlink()
    county.step("2026-10-11")
    home = page_at(draw(county.book(day)), "").content

    assert Parsed(home).text.count("撤下了2026年9月") == times


@pytest.mark.parametrize("remaining", [("2026-08",), ("2026-08", "2026-10")])
def test_no_page_says_that_a_withdrawn_month_was_never_published(county: Audited, remaining: tuple[str, ...]):
    september = county.county.root / SEPTEMBER
    for month in remaining:
        september.with_stem(month).write_text(f"日期,摘要,收入,支出\n{month}-03,鱼塘租金,500,\n", "utf-8")
    county.step("2026-11-01")
    september.unlink()
    county.step("2026-11-02")

    site = draw(county.book(date(2026, 12, 20)))

    for url in ("", "finance/", "year/2026/", "calendar/"):
        text = "".join(Parsed(page_at(site, url).content).text.split())
        assert not re.search("9月的?账?(还没有公开|缺表)|此后的账还没有", text), url
        assert "撤下" in text, url


def test_the_amount_of_a_withdrawn_ledger_says_what_was_added_up(county: Audited):
    county.put(ROWS[0], "5,取现,村集体,银行,内部转账,,300.00,", "5,取现,村集体,现金,内部转账,300.00,,")
    county.step("2026-10-10")
    (county.county.root / SEPTEMBER).unlink()
    county.step("2026-10-11")

    assert "金额共 600.00 元（每一笔收入、支出都加在一起；内部转账的转出、转入也各算一笔）" in county.list()


@pytest.mark.parametrize("is_stated", [True, False], ids=["in the commits too", "in the register only"])
def test_two_declared_changes_of_one_publication_are_told_once_with_both_roles(
    county: Audited, is_stated: bool
):
    lines = [LINE]
    for number, rows, role, reason in ((2, RIGHT, "报账员", "抄错了"), (3, LARGE, "会计", "漏了票")):
        county.put(*rows)
        lines.append(LINE.replace(",1,公开,", f",{number},更正,") + reason)
        county.county.register(*lines)
        county.records.commit("2026-10-11", f"改\n\n编制: {role}\n" + f"更正原因: {reason}\n" * is_stated)
    county.publish("2026-10-11")

    assert county.report("role", "reason", "reviewed") == [("报账员、会计", "抄错了；漏了票", "监委会")]

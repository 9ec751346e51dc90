"""A committed ledger may use its own words where its figures prove what they mean, and only there."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.check.arithmetic.balances import flows_of
from generator.render.readings.record_readings import reading_of
from tests.support.pages.drawing import SmallCounty
from tests.support.readers.committing import committed

PATH = "content/dong/xi/finance/2026-08.csv"
HEAD = "日期,摘要,收入,支出\n"
OPENING = "8月1日,上月结转,8300,\n"
ENTRIES = "8月7日,铁塔租金,3600,\n8月14日,修喇叭,,350\n8月20日,垃圾清运,,2000\n"
BOOK = HEAD + OPENING + ENTRIES
CLOSING = "8月31日,本月结余,9550,\n"
RUNNING = "8月1日,上月结转,,,8300\n8月7日,铁塔租金,3600,,11900\n8月20日,垃圾清运,,2350,9550\n"
WITH_BALANCES = "日期,摘要,收入,支出,余额\n" + RUNNING


def with_column(name: str, cell: str) -> str:
    return f"{name},{HEAD}" + "".join(f"{cell},{row}\n" for row in (OPENING + ENTRIES).split())


PROVED = {
    "own opening and closing": HEAD + "8月1日,上月余款,8300,\n" + ENTRIES + "8月31日,存折余额,9550,\n",
    "own headings of money": "日期,摘要,资金流入,资金流出,存折余额\n" + RUNNING,
    "parts of the closing": WITH_BALANCES + ",本月结余,,,9550\n,现金,,,550\n,信用社,,,9000\n",
    "footer": BOOK + CLOSING + "监督电话见公开栏,,,公布日期：2026年9月5日\n",
    "name of the collective": with_column("主体", "西村经济合作社"),
}
UNPROVED = {
    "payment of all that is left": (BOOK + "8月31日,转镇里,,9550\n", "row-doubt"),
    "second opening": (HEAD + OPENING + "8月1日,信用社,77228,\n" + ENTRIES, "row-doubt"),
    "broken balances": ("日期,摘要,收入,支出,存折余额\n" + RUNNING.replace("9550", "9500"), "header-unknown"),
}


@pytest.mark.parametrize("name", PROVED)
def test_own_words_are_read_if_the_figures_confirm_them(name: str):
    ledger = committed(PROVED[name], PATH)

    assert [finding.code for finding in ledger.findings if finding.is_error] == []
    (flow,) = flows_of(ledger)
    assert (flow.opening, flow.income, flow.expense, flow.closing) == (8300, 3600, 2350, 9550)


@pytest.mark.parametrize("name", UNPROVED)
def test_what_the_figures_leave_open_is_refused(name: str):
    text, code = UNPROVED[name]

    assert code in [finding.code for finding in committed(text, PATH).findings if finding.is_error]


def test_a_column_of_persons_is_neither_read_nor_proposed_as_the_description():
    findings = committed("日期,经手人,收入,支出,余额\n" + RUNNING, PATH).findings

    (error,) = (finding for finding in findings if finding.is_error)
    assert error.code == "mapping-proposed"
    assert "经手人" not in error.message + error.hint


@pytest.mark.parametrize(("label", "is_asked"), [("前任移交款", True), ("鱼塘承包款", False)])
def test_unnamed_money_on_the_first_day_may_be_the_opening(tmp_path: Path, label: str, is_asked: bool):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-08.csv", f"{HEAD}8月1日,{label},8300,\n{ENTRIES}")

    codes = [finding.code for finding in county.book().checked_village.findings]

    assert ("row-doubt" in codes) == is_asked


def test_a_paired_withdrawal_may_have_a_custom_category(tmp_path: Path):
    county = SmallCounty(tmp_path)
    halves = "存取款,8月21日,取现,,700\n存取款,8月21日,取现,700,\n"
    county.put("finance/2026-08.csv", with_column("类别", "杂项") + halves)

    village = county.book()
    (ledger,) = village.checked_village.package.resources

    assert not ledger.is_held_back
    assert reading_of(village, ledger).figures == "8,300 + 进账 3,600 − 出账 2,350 = 9,550"

"""The site and the auditor's report show changes of meaning that no cell of a file shows."""

from __future__ import annotations

from datetime import date
from functools import partial
from pathlib import Path

import pytest

from generator.compare.corrections.county_corrections import read_county_corrections
from tests.support.calls import calls_of
from tests.support.pages.corrections import ROWS
from tests.support.pages.public_corrections import Public
from tests.support.publish.listed_county import county_with_list
from tests.support.publish.shown_county import AUGUST, REGISTER, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

CORRECTIONS = "corrections/index.html"
BOOK = "日期,摘要,收入,支出,结余\n2026-08-01,上月结转,,,9000\n2026-08-22,碎石,,1100,7900\n"
GROUP = f"{VILLAGE}/finance/2026-08 二组.csv"


@pytest.fixture
def county(tmp_path: Path) -> ShownCounty:
    return ShownCounty(tmp_path)


def account(county: ShownCounty) -> list[tuple[str, str]]:
    """Return the amount and the reason of each correction."""
    return [(correction["money"], correction["reason"]) for correction in county.corrections()]


def test_a_book_that_joins_a_published_month_is_listed_with_its_balance(county: ShownCounty):
    county.begin()

    county.write(GROUP, BOOK)
    county.publish()

    assert account(county) == [("7900.00", "")]
    assert "7,900.00" in county.served(CORRECTIONS)
    assert "未说明原因" not in county.served(CORRECTIONS)


@pytest.mark.parametrize("month", ["2026-08", "2026-07"], ids=["further book", "only book"])
def test_a_file_that_is_named_after_another_group_names_both_owners(county: ShownCounty, month: str):
    path = GROUP.replace("2026-08", month)
    county.begin_with({path: BOOK.replace("2026-08", month)})

    county.git("mv", path, path.replace("二组", "三组"))
    county.commit("--message", "Correction-Reason: 组名写错了")
    county.publish()

    assert account(county) == [("7900.00", "组名写错了")]
    assert "二组 → 三组" in county.served(CORRECTIONS)
    county.run("verify")


def test_a_change_of_words_has_the_reason_of_its_commit(county: ShownCounty):
    county.begin_with(
        {AUGUST: "日期,摘要,类别,收入,支出\n2026-08-10,砌墙,营造,,7800\n2026-08-16,茶叶,办公费,,260\n"}
    )

    county.write(f"{VILLAGE}/words.csv", "item,column,word,standard\nfinance,category,营造,Lent\n")
    county.commit("--message", "Correction-Reason: 是垫付的")
    county.publish()

    assert account(county) == [("7800.00", "是垫付的")]
    assert "8,060.00" in county.served(CORRECTIONS)


def test_a_description_replaced_by_a_mapping_is_reported_privately(county: ShownCounty):
    mappings = f"{VILLAGE}/mappings.yaml"
    ledger = "日期,甲甲,乙乙,收入,支出\n2026-08-10,宴请冉启槐,一般开支,,400\n"
    mapping = "finance:\n  - headings: [日期, 甲甲, 乙乙, 收入, 支出]\n    columns: {甲甲: 摘要, 乙乙: ''}\n"
    county.begin_with({AUGUST: ledger, mappings: mapping})

    county.edit(mappings, "甲甲: 摘要, 乙乙: ''", "甲甲: '', 乙乙: 摘要")
    county.publish()

    assert "冉启槐" in str(county.corrections())
    served = (path for path in (county.www / "current").rglob("*") if path.is_file())
    assert [path for path in served if "冉启槐".encode() in path.read_bytes()] == []


def test_a_payment_that_gets_another_period_is_listed_with_its_figures(tmp_path: Path):
    county = county_with_list(tmp_path)

    for file in list(county.root.glob("content*/qingxi/qingshi/subsidy/2026Q2--elderly*")):
        file.rename(file.with_name(file.name.replace("Q2", "Q1")))
    county.edit(REGISTER, "2026Q2", "2026Q1")
    county.commit()

    assert "250.00" in county.run("diff", "HEAD~1", "HEAD")
    county.publish()
    assert [correction["money"] for correction in county.corrections()] == ["250.00"]


def test_ten_times_the_corrections_cost_at_most_eleven_times_the_calls(tmp_path: Path):
    county = Public(tmp_path / "county")

    def calls_after(corrections: range) -> int:
        for number in corrections:
            county.put(ROWS[0], f"5,办公用品,村集体,银行,办公费,,{100 + number}.00,{900 - number}.00")
            county.records.commit("2026-10-11")
            county.publish("2026-10-11")
        span = (date.min, date.max)
        report = partial(read_county_corrections, county.config, span, date(2026, 10, 20))
        assert len(report().corrections) == corrections.stop
        return calls_of(report)

    few = calls_after(range(4))

    assert calls_after(range(4, 40)) <= 11 * few

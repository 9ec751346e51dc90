"""A year's head leads from the opening to the closing balance, as a month's does."""

from __future__ import annotations

import pytest

from generator.render.village.year.ledger_year import ledger_years
from generator.render.village.year.year_sum import year_sum
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, page_at

HEAD = "日期,摘要,主体,账户,类别,收入,支出,结余\n"
JANUARY = """\
2026-01-01,上月结转,村集体,银行,上月结转,,,8400
2026-01-09,付电费,村集体,银行,水电费,,300,8100
"""
OPENING = "2026-02-01,上月结转,村集体,银行,上月结转,,,8100\n"
RENT = OPENING + "2026-02-12,收租金,村集体,银行,租赁收入,800,,8900\n"
NEW_BOOK = "2026-02-01,上月结转,二组,现金,上月结转,,,700\n"


@pytest.mark.parametrize(
    ("february", "steps", "closing"),
    [
        pytest.param(RENT, [800, -300], 8900, id="plain"),
        pytest.param(
            RENT + "2026-02-13,借款,村集体,银行,借入款,5000,,13900\n"
            "2026-02-14,还款,村集体,银行,归还借款,,900,13000\n",
            [800, 5000, -300, -900],
            13000,
            id="a loan",
        ),
        pytest.param(
            RENT + "2026-02-13,提现,村集体,银行,内部转账,,500,8400\n"
            "2026-02-13,提现,村集体,现金,内部转账,500,,500\n",
            [800, -300],
            8900,
            id="a transfer",
        ),
        pytest.param(
            RENT + "2026-02-13,修路补助,村集体,银行,专项应付款,7000,,15900\n",
            [800, 7000, -300],
            15900,
            id="earmarked money",
        ),
        pytest.param(
            RENT + "2026-02-01,上月结转,一组,现金,上月结转,,,60\n", [60, 800, -300], 8960, id="a new book"
        ),
    ],
)
def test_every_movement_has_a_line(county: SmallCounty, february: str, steps: list[int], closing: int):
    county.put("finance/2026-01.csv", HEAD + JANUARY)
    county.put("finance/2026-02.csv", HEAD + february)
    village = county.book()

    first, *between, last = year_sum(village, ledger_years(village)[0])

    assert (first.label, first.value, last.value) == ("年初有", 8400, closing)
    assert [line.sign * line.value for line in between] == steps


def test_a_book_without_later_entries_is_in_both_balances(county: SmallCounty):
    county.put(
        "finance/2026-01.csv", HEAD + JANUARY + "2026-01-01,上月结转,村集体,定期存款,上月结转,,,50000\n"
    )
    county.put("finance/2026-02.csv", HEAD + RENT)
    village = county.book()

    assert [line.value for line in year_sum(village, ledger_years(village)[0])] == [58400, 800, 300, 58900]


@pytest.mark.parametrize(
    ("later", "closing"),
    [
        pytest.param({"2026-02": RENT + NEW_BOOK}, 9600, id="beside a new book"),
        pytest.param(
            {"2026-03": "2026-03-01,上月结转,村集体,银行,上月结转,,,8000\n"}, 8000, id="after a gap"
        ),
        pytest.param(
            {"2026-02": RENT + "2026-02-20,收款,村集体,银行,其他收入,500,,9400\n"}, 9400, id="perhaps paid in"
        ),
    ],
)
def test_a_book_that_is_not_carried_is_named_and_the_lines_still_add_up(
    county: SmallCounty, later: dict[str, str], closing: int
):
    county.put("finance/2026-01.csv", HEAD + JANUARY + "2026-01-01,上月结转,一组,现金,上月结转,,,500\n")
    for month, rows in later.items():
        county.put(f"finance/{month}.csv", HEAD + rows)
    village = county.book()

    first, *between, last = year_sum(village, ledger_years(village)[0])

    assert (first.value, last.value) == (8900, closing)
    assert first.value + sum(line.sign * line.value for line in between) == closing
    assert "没有一组的账，未计入（2026年1月还有500元）" in text_of(county.site(), "year/2026/")


def test_the_change_in_a_missing_month_has_a_line(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + JANUARY)
    county.put("finance/2026-03.csv", HEAD + "2026-03-01,上月结转,村集体,银行,上月结转,,,8000\n")

    text = text_of(county.site(), "year/2026/")

    assert "年初有8,400.00元收入0.00元支出300.00元已公开月份以外的增减100.00元3月31日有8,000.00元" in text


def test_a_year_that_begins_late_dates_its_opening_balance(county: SmallCounty):
    county.put("finance/2026-02.csv", HEAD + RENT)

    assert "1月31日有8,100.00元" in text_of(county.site(), "year/2026/")


def test_without_an_opening_balance_the_head_is_not_drawn_as_a_sum(county: SmallCounty):
    county.put("finance/2026-02.csv", "日期,摘要,收入,支出,结余\n2026-02-12,收租金,800,,800\n")

    head = page_at(county.site(), "year/2026/").content.partition("</dl>")[0]

    assert '<dl class="adds loose">' in head
    assert "data-sign" not in head

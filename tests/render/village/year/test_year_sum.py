"""A year's head leads from the opening to the closing balance, as a month's does."""

from __future__ import annotations

from datetime import date

import pytest

from generator.render.parts.number_text import month_day
from generator.render.village.year.ledger_year import ledger_years
from generator.render.village.year.year_sum import year_sum
from tests.support.pages.drawing import SmallCounty, page_at

HEAD = "日期,摘要,主体,账户,类别,收入,支出,结余\n"
JANUARY = """\
2026-01-01,上月结转,村集体,银行,上月结转,,,8400
2026-01-09,付电费,村集体,银行,水电费,,300,8100
"""
OPENING = "2026-02-01,上月结转,村集体,银行,上月结转,,,8100\n"
RENT = OPENING + "2026-02-12,收租金,村集体,银行,租赁收入,800,,8900\n"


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


def test_without_an_opening_balance_the_head_is_not_drawn_as_a_sum(county: SmallCounty):
    county.put("finance/2026-02.csv", "日期,摘要,收入,支出,结余\n2026-02-12,收租金,800,,800\n")

    head = page_at(county.site(), "year/2026/").content.partition("</dl>")[0]

    assert '<dl class="adds loose">' in head
    assert "data-sign" not in head


def test_a_partial_year_opens_with_the_balance_of_the_day_before(county: SmallCounty):
    county.put("finance/2026-02.csv", HEAD + RENT)
    village = county.book()

    first, *_others = year_sum(village, ledger_years(village)[0])

    assert month_day(date(2026, 1, 31)) in first.label
    assert first.value == 8100

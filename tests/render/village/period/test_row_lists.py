"""Debts are two lists: what the village owes, and what it is owed."""

from __future__ import annotations

import re

from generator.render.village.poster_page import poster_view
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty, page_at

URL = "debts/2026Q3/"
HEAD = "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额\n"
ORCHARD = "Z01,村集体,应收款,东坡果园,承包费,7000,0,0,7000\n"
DEBTS = f"""{HEAD}{ORCHARD}\
Z02,村集体,借款,河口信用社,建烘干房,40000,0,0,40000
Z03,村集体,其他债权,西街小卖部,门面租金,2500,0,0,2500
Z04,村集体,应付款,南山建筑队,工程尾款,6000,0,6000,0
"""


def lists_in(html: str) -> dict[str, list[str]]:
    """Return the numbers in the file of the rows under each heading."""
    lists = re.findall(r"<h2>([^<]*)</h2>\s*(<table.*?</table>)", html, re.DOTALL)
    return {title: re.findall(r'data-r="(\d+)"', table) for title, table in lists}


def test_each_row_is_on_its_side_even_if_it_is_settled(county: SmallCounty):
    county.put("debts/2026Q3.csv", DEBTS)

    lists = lists_in(page_at(county.site(), URL).content)

    assert lists == {"一共欠别人": ["2", "4"], "别人欠我们": ["1", "3"]}


def test_the_head_has_the_total_of_each_list(county: SmallCounty):
    county.put("debts/2026Q3.csv", DEBTS)

    assert "一共欠别人40,000元别人欠我们9,500元" in text_of(county.site(), URL)


def test_a_table_of_debtors_alone_says_whose_list_it_is(county: SmallCounty):
    county.put("debts/2026Q3.csv", HEAD + ORCHARD)

    assert lists_in(page_at(county.site(), URL).content) == {"别人欠我们": ["1"]}


def test_the_poster_has_the_same_lists(county: SmallCounty):
    county.put("debts/2026Q3.csv", DEBTS)
    village = county.book()

    poster = poster_view(village, village.items["debts"][0])

    assert lists_in(str(poster.page.table)) == {"一共欠别人": ["2", "4"], "别人欠我们": ["1", "3"]}

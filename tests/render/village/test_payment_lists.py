"""A list of payments opens with its rates, total and last day, and keeps only its total afterwards."""

from __future__ import annotations

from datetime import date

from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.posted_list import LIST, NAMES, POSTED, URL
from tests.support.pages.statements import subsidy_fact

OVER = date(2026, 10, 30)


def post(county: SmallCounty, rows: str = LIST) -> SmallCounty:
    county.put_private("subsidy/2026Q3--elderly.csv", rows)
    county.register(POSTED)
    return county


def text_at(site, url: str) -> str:
    return Parsed(page_at(site, url).content).text.replace(" ", "")


def fact_of(book) -> str:
    return "|".join(subsidy_fact(book)[:2]).replace(" ", "")


def test_an_expired_list_keeps_its_total_and_invites_no_objection(county: SmallCounty):
    site = post(county).site(OVER)

    for url in (URL, "subsidy/", "topics/welfare/"):
        text = text_at(site, url)
        assert ("450" in text, "最晚10月29日" in text, NAMES[0] in text) == (True, False, False)
    assert fact_of(county.book(OVER)) == "高龄津贴每月50元|2026年第三季度"


def test_no_rate_is_claimed_for_a_list_in_which_a_row_states_none(county: SmallCounty):
    post(county, LIST + "004,二组,田某甲,,,,20.00,\n")

    assert "元/月" not in text_at(county.site(), URL)
    assert fact_of(county.book()) == "高龄津贴|名单公示到10月29日"
    assert fact_of(county.book(OVER)).startswith("高龄津贴共470元")


def test_a_missing_or_held_back_list_gives_the_home_page_no_figure(county: SmallCounty):
    assert subsidy_fact(county.book()) is None
    assert fact_of(post(county, LIST.replace("150.00", "很多")).book()) == "高龄津贴|待更正"


def test_the_kinds_of_aid_add_up_to_the_total(sites):
    text = text_at(sites["qingshi"], "welfare_list/2026-10-08/")

    assert "低保13,740元特困供养6,006元临时救助1,600元共8笔，合计21,346元" in text

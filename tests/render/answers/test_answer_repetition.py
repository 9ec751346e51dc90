"""A lead answers its question, a card says each thing once, and no page blames a village needlessly."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator.render.answers.plain_answers import ROWS
from generator.render.answers.village_answers import lead_answer, year_answers
from tests.support.pages.answers import answers, put
from tests.support.pages.drawing import LEDGER, VILLAGE, SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.pages.posted_list import LIST, POSTED, URL


def seen(site, url: str) -> str:
    """Return what a page prints down to the end of its first card, without what is folded."""
    html = page_at(site, url).content.partition("</section>")[0].partition("<details")[0]
    return Parsed(re.sub(r'<(\w+) class="(?:src )?(?:unseen|sr)".*?</\1>', "", html)).text


@pytest.mark.parametrize(
    ("url", "once"),
    [
        ("projects/no-2026-02/", ("100,200", "132,000", "9月30日")),
        ("special_funds/2026Q3/", ("22,220", "11,500", "70,981", "第三季度")),
        ("debts/", ("137,800", "债权债务")),
        ("consultation/2026/", ("已落实 5 件", "协商事项", "说定的事办了没有")),
        ("three_matters/", ("四组电压低", "五组路灯不亮", "老屋翻瓦")),
    ],
)
def test_a_card_says_each_thing_once(sites, url: str, once: tuple[str, ...]):
    text = seen(sites["qingshi"], url)

    assert {words: text.count(words) for words in once} == dict.fromkeys(once, 1)
    assert not re.search("的情况：|组级集体", text)


def test_no_record_of_the_sample_leads_with_its_number_of_rows(books):
    leads = (lead_answer(book, records[-1]) for book in books.values() for records in book.items.values())

    assert [lead.item for lead in leads if lead.name == ROWS] == []


def test_a_figure_that_leaves_out_a_blank_cell_keeps_its_caution_in_sight(county: SmallCounty):
    put(
        county,
        "projects/2026",
        "1,村集体,修路,900,自筹,,,,,,300,,,,施工中,,",
        "2,村集体,修桥,800,自筹,,,,,,,,,,施工中,,",
    )

    assert "300 元（另有 1 行没有写）" in answers(county, "projects")["all"].brief


@pytest.mark.parametrize(
    ("start", "remarks"), [("2026-04-01", ()), ("2026-03-15", ()), ("2026-03-01", ("3月缺表，未计入。",))]
)
def test_only_months_that_a_village_owes_are_missing(county: SmallCounty, start: str, remarks: tuple):
    county.put("village.yaml", VILLAGE.replace("2001-01-01", start))
    county.put("finance/2026-04.csv", LEDGER + "001,2026-04-01,,上月结转,村集体,银行,上月结转,,,900.00,\n")
    next_year = date(2027, 2, 1)

    assert year_answers(county.book(next_year), 2026)[0].remarks == remarks
    assert "2026年4月，未满一年" in seen(county.site(next_year), "year/")


def test_an_expired_list_keeps_the_card_that_it_had(county: SmallCounty):
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.register(POSTED)

    text = "".join(seen(county.site(date(2026, 10, 30)), URL).split())

    assert "标准50元/月共3笔，合计450元公示已结束" in text


def test_a_list_that_breaks_its_commitment_is_explained_without_commands(county: SmallCounty):
    county.put_private("subsidy/2026Q3--elderly.csv", LIST)
    county.put("subsidy/2026Q3--elderly.sealed.yaml", f'rows: "2"\ntotals: {{}}\nroot: {"a" * 64}\n')
    county.put_private("subsidy/2026Q3--elderly.salt", "b" * 64)
    county.register(POSTED)

    text = seen(county.site(), URL)

    assert "留的底对不上" in text
    assert not re.search("cunwu|入库|承诺", text)

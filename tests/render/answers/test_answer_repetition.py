"""A lead answers its question, a card says each thing once, and no page blames a village needlessly."""

from __future__ import annotations

import re

import pytest

from generator.render.answers.plain_answers import ROWS
from generator.render.answers.village_answers import lead_answer
from tests.support.pages.drawing import page_at
from tests.support.pages.parsing import Parsed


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

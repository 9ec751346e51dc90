"""A ledger after a missing month is shown without a balance."""

from __future__ import annotations

from generator.desk.pages.board.group_message import group_message
from generator.render.answers.village_answers import item_answers
from generator.render.portal.township_page import balance_of, newest_books
from tests.support.pages.drawing import SmallCounty, draw, page_at


def test_neither_an_older_balance_nor_one_from_zero_takes_its_place(county: SmallCounty):
    county.put("finance/2026-01.csv", "日期,摘要,收入,支出\n2026-01-01,上月结转,9100,\n")
    county.put("finance/2026-03.csv", "日期,摘要,收入,支出\n2026-03-02,收租金,4000,\n2026-03-09,买纸,,50\n")
    village = county.book()
    site = draw(village)

    loudspeaker = group_message(village, village.items["finance"][-1], "").loudspeaker

    assert "四千元" in loudspeaker
    assert "账上" not in loudspeaker
    for url in ("", "finance/2026-03/"):
        html = page_at(site, url).content
        assert html.count("算不出结余") == 1
        assert "4,000" in html
        assert not any(figure in html for figure in ("9,100", "3,950", "13,050"))
    assert {answer.value for answer in item_answers(village, "finance") if "balance" in answer.name} == {None}
    assert balance_of(newest_books(village)) == ""

"""A ledger after a missing month is shown without a balance."""

from __future__ import annotations

import json

from frictionless import Resource, Schema

from generator.render.answers.village_answers import item_answers
from generator.render.portal.township_page import balance_of, newest_books
from tests.support.pages.drawing import SmallCounty, draw, file_at, page_at


def test_neither_an_older_balance_nor_one_from_zero_takes_its_place(county: SmallCounty):
    county.put("finance/2026-01.csv", "日期,摘要,收入,支出\n2026-01-01,上月结转,9100,\n")
    county.put("finance/2026-03.csv", "日期,摘要,收入,支出\n2026-03-02,收租金,4000,\n2026-03-09,买纸,,50\n")

    book = county.book()
    site = draw(book)

    for url in ("", "finance/2026-03/"):
        html = page_at(site, url).content
        assert html.count("算不出结余") == 1
        assert "4,000" in html
        assert not any(figure in html for figure in ("9,100", "3,950", "13,050"))
    assert {answer.value for answer in item_answers(book, "finance") if "balance" in answer.name} == {None}
    assert balance_of(newest_books(book)) == ""
    listed = {
        resource["name"]: resource
        for resource in json.loads(file_at(site, "data/datapackage.json"))["resources"]
    }
    schema = Schema.from_descriptor(listed["finance-2026-03"]["schema"])
    assert Resource(file_at(site, "data/finance-2026-03.csv"), format="csv", schema=schema).validate().valid

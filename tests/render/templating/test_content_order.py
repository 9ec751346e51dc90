"""A page shows its content early and once, and the home page links to no empty page."""

from __future__ import annotations

import pytest

from generator.render.templating.escaping import figure_rows
from tests.support.pages.answers import PLAN, text_of
from tests.support.pages.drawing import SmallCounty, page_at


def test_arrears_from_other_records_follow_the_rows_under_a_heading(sites):
    text = text_of(sites["qingshi"], "contracts/2026/")

    assert text.index("共12条") < text.index("别的表里记着的欠款") < text.index("尚欠8,400元")


@pytest.mark.parametrize(
    ("url", "is_printed"),
    [("service_hall/2026/", False), ("service_hall/", True), ("donations/2026Q3/", True)],
)
def test_a_lead_is_printed_unless_it_only_recites_the_rows_below(sites, url: str, is_printed: bool):
    card = page_at(sites["qingshi"], url).content.partition(" data-answer")[0].rpartition("<section")[2]

    assert ("unseen" not in card) == is_printed


def test_a_lead_keeps_its_own_sentence_and_drops_the_lists_after_it(sites):
    html = page_at(sites["qingshi"], "three_matters/2026/").content

    assert '<p class="brief">大事找政府' in html
    assert html.count('<li class="unseen">') == 3


def test_a_label_with_a_short_value_is_a_row_with_the_same_text():
    row = figure_rows("进度：施工中。")

    assert "<b>施工中</b>" in row
    assert row.striptags() == "进度：施工中。"


@pytest.mark.parametrize(("payments", "is_summarised"), [(1, False), (6, False), (7, True)])
def test_a_few_payments_get_no_chart(county: SmallCounty, payments, is_summarised):
    rows = "".join(f"2026-09-05,修路灯 {number},,81{number}\n" for number in range(payments))
    county.put("finance/2026-09.csv", "日期,摘要,收入,支出\n2026-09-01,上月结转,5000,\n" + rows)
    text = text_of(county.site(), "finance/2026-09/")

    assert "修路灯0" in text
    assert "待更正" not in text
    assert ("钱去了哪" in text) == is_summarised


def test_the_home_page_offers_the_calculator_only_with_something_to_show(county: SmallCounty):
    assert "我家该得多少" not in text_of(county.site(), "")
    county.put("distribution/2025.yaml", PLAN)
    assert "我家该得多少" in text_of(county.site(), "")

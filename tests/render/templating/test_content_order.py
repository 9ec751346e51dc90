"""A page shows its content early and once, and the home page links to no empty page."""

from __future__ import annotations

import pytest

from generator.render.templating.escaping import figure_rows
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import page_at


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

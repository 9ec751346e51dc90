"""Custom templates and answers.json keep the sums of version 0.4; neutral sums have new names."""

from __future__ import annotations

import json
from decimal import Decimal

import pytest

from generator._internal.builder.posters.render_posters import open_posters
from generator._internal.builder.summarise_village import summary_details
from generator._internal.model.village import Township
from generator._internal.reports.village_summaries import SummaryCache, VillageSummary, pack_summary
from generator._internal.site.parts.number_text import rounded_amount
from generator._internal.site.portal.township_page import township_pages
from generator._internal.site.renderer import Renderer
from tests.support.pages.drawing import AS_OF, SmallCounty, draw, file_at, page_at

pytestmark = pytest.mark.slow

# 3,200 is spent and 11,000 repaid. 过路钱 is not a standard category.
LEDGER = """\
日期,摘要,类别,收入,支出
2026-08-01,上月结转,上月结转,52000,
2026-08-10,收各户的钱,过路钱,700,
2026-08-20,修水渠,维修养护,,3200
2026-08-21,还信用社,归还借款,,11000
"""
EXTENDING = '{% extends "layouts/ledger.html.j2" %}{% block answer %}FIGURES{% endblock %}'


@pytest.mark.parametrize(
    ("name", "frame", "url", "field", "expected"),
    [
        ("layouts/ledger", "FIGURES", "finance/2026-08/", "bill.answer.value", "3200/14200"),
        ("items/finance", EXTENDING, "finance/2026-08/", "answer.value", "3200/14200"),
        ("year", "FIGURES", "year/", "answer.value", "3200/14200"),
        ("home", "FIGURES", "", "money.largest.value", "3200/11000"),
    ],
)
def test_view_leaves_a_repayment_out_and_neutral_view_includes_it(
    county: SmallCounty, name, frame, url, field, expected
):
    figures = "{{ view.FIELD | int }}/{{ neutral_view.FIELD | int }}".replace("FIELD", field)
    county.write(f"site_config/theme/{name}.html.j2", frame.replace("FIGURES", figures))
    county.put("finance/2026-08.csv", LEDGER)

    assert expected in page_at(county.site(), url).content


def test_a_custom_list_of_payments_gets_both_counts(county: SmallCounty):
    county.write("site_config/theme/payments.html.j2", "{{ last }}/{{ neutral_view.last }}")
    county.put("finance/2026-08.csv", LEDGER)

    assert page_at(county.site(), "year/2026/payments/").content == "1/2"


def test_a_custom_category_page_gets_both_sums(county: SmallCounty):
    loop = "{% for item in ROWS %}{{ item[0].answer.sentence if item and item[0].answer }}{% endfor %}"
    template = loop.replace("ROWS", "rows") + "/" + loop.replace("ROWS", "neutral_view.rows")
    county.write("site_config/theme/category.html.j2", template)
    statement = "项目,收入,支出\n塘子钱,700,\n归还借款,,11000\n办公费,,3200\n"
    county.put("finance_summary/2026Q2.csv", statement.encode())

    released, neutral = page_at(county.site(), "topics/finance/").content.split("/")

    assert "支出 3,200 元" in released
    assert "出账 14,200 元" in neutral


def test_a_custom_poster_gets_both_sums(county: SmallCounty):
    figures = "{{ view.page.answer.value | int }}/{{ neutral_view.page.answer.value | int }}"
    county.write("site_config/theme/poster.html.j2", figures)
    county.put("finance/2026-08.csv", LEDGER)
    posters = open_posters(county.root, "liuhe", AS_OF)

    assert posters.html_of(posters.village_data.items["finance"][0]) == "3200/14200"


def test_a_custom_township_page_gets_both_sums(county: SmallCounty):
    figures = "{{ cards[0].figures[-1] | join }}/{{ neutral_view.cards[0].figures[-1] | join }}"
    county.write("site_config/theme/township.html.j2", figures)
    county.put("finance/2026-08.csv", LEDGER)
    village_data = county.book()
    details = summary_details(village_data, draw(village_data))
    summary = VillageSummary(pack_summary(village_data.village, details), SummaryCache())
    renderer = Renderer(county.root / "site_config" / "theme")

    (_url, make), _answers = township_pages(Township("yunxi", "云溪镇", ""), [summary], renderer, {})

    assert make().content == f"2026年8月支出3,200 元/2026年8月出账{rounded_amount(Decimal(14200))}"


def test_a_custom_template_does_not_change_the_sums_of_stock_pages(county: SmallCounty):
    county.put("finance/2026-08.csv", LEDGER)
    county.put(
        "finance_summary/2026Q2.csv", "项目,收入,支出\n塘子钱,700,\n借入款,5000,\n办公费,,200\n".encode()
    )
    stock = county.site().pages

    county.write("site_config/theme/items/water.html.j2", "{{ view.title }}")

    assert county.site().pages == stock


def test_answers_keep_their_figures_and_list_the_neutral_ones(county: SmallCounty):
    county.put("finance/2026-08.csv", LEDGER)

    entries = json.loads(file_at(county.site(), "search/answers.json"))

    month = next(entry for entry in entries if entry["asked"][0] == "2026年8月收了多少，花了多少？")
    assert "支出 3,200 元" in month["sentence"]
    assert "出账 14,200 元" in month["neutral"][0]["sentence"]
    replacements = [one["sentence"] for entry in entries for one in entry.get("neutral", ())]
    assert any("归还借款一共出账 11,000 元" in sentence for sentence in replacements)

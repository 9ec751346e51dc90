"""A custom template gets money in and money out as separate figures only from ``neutral_view``."""

from __future__ import annotations

import json
from decimal import Decimal

import pytest

from generator.core.values.finding import SetupError
from generator.core.values.village import Township
from generator.publish.builder.summarise_village import summary_details
from generator.render.parts.number_text import rounded_amount
from generator.render.portal.township_page import township_pages
from generator.render.renderer import Renderer
from generator.render.village_summaries import SummaryCache, VillageSummary, pack_summary
from tests.support.pages.drawing import SmallCounty, draw, file_at, page_at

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


PAGES = [
    ("layouts/ledger", "FIGURE", "finance/2026-08/", "bill.answer.value"),
    ("items/finance", EXTENDING, "finance/2026-08/", "answer.value"),
    ("year", "FIGURE", "year/", "answer.value"),
]


@pytest.mark.parametrize(("name", "frame", "url", "field"), PAGES)
def test_neutral_view_includes_a_repayment(county: SmallCounty, name, frame, url, field):
    figure = f"[{{{{ neutral_view.{field} | int }}}}]"
    county.write(f"site_config/theme/{name}.html.j2", frame.replace("FIGURE", figure))
    county.put("finance/2026-08.csv", LEDGER)

    assert "[14200]" in page_at(county.site(), url).content


@pytest.mark.parametrize(("name", "frame", "url", "field"), PAGES)
def test_view_has_no_figure_that_a_template_could_call_spending(county: SmallCounty, name, frame, url, field):
    figure = f"支出 {{{{ view.{field} | int }}}}"
    county.write(f"site_config/theme/{name}.html.j2", frame.replace("FIGURE", figure))
    county.put("finance/2026-08.csv", LEDGER)

    with pytest.raises(SetupError, match=f"theme/{name}.html.j2"):
        county.site()


def test_view_has_its_figures_if_all_money_is_classified(county: SmallCounty):
    county.write("site_config/theme/items/finance.html.j2", "支出 {{ view.bill.answer.value | int }}")
    county.put("finance/2026-08.csv", LEDGER.replace("过路钱", "租赁收入"))

    assert page_at(county.site(), "finance/2026-08/").content == "支出 3200"


def test_the_sentence_of_view_calls_unclassified_money_by_its_neutral_name(county: SmallCounty):
    county.write("site_config/theme/items/finance.html.j2", "{{ view.answer.sentence }}")
    county.put("finance/2026-08.csv", LEDGER)

    assert "出账 14,200 元" in page_at(county.site(), "finance/2026-08/").content


def test_a_custom_township_page_gets_the_neutral_sums(county: SmallCounty):
    figures = "{{ neutral_view.cards[0].figures[-1] | join }}"
    county.write("site_config/theme/township.html.j2", figures)
    county.put("finance/2026-08.csv", LEDGER)
    village_data = county.book()
    details = summary_details(village_data, draw(village_data))
    summary = VillageSummary(pack_summary(village_data.village, details), SummaryCache())
    renderer = Renderer(county.root / "site_config" / "theme")

    (_url, make), _answers = township_pages(Township("yunxi", "云溪镇", ""), [summary], renderer, {})

    assert make().content == f"2026年8月出账{rounded_amount(Decimal(14200))}"


def test_a_custom_template_does_not_change_the_sums_of_stock_pages(county: SmallCounty):
    county.put("finance/2026-08.csv", LEDGER)
    county.put(
        "finance_summary/2026Q2.csv", "项目,收入,支出\n塘子钱,700,\n借入款,5000,\n办公费,,200\n".encode()
    )
    stock = county.site().pages

    county.write("site_config/theme/items/water.html.j2", "{{ view.title }}")

    assert county.site().pages == stock


def test_answers_have_neutral_figures_only_under_the_key_neutral(county: SmallCounty):
    county.put("finance/2026-08.csv", LEDGER)

    entries = json.loads(file_at(county.site(), "search/answers.json"))

    month = next(entry for entry in entries if "2026年8月" in entry["asked"][0])
    assert "出账 14,200 元" in month["sentence"]
    assert "figure" in month["neutral"][0].keys() - month.keys()
    assert "出账 14,200 元" in month["neutral"][0]["sentence"]
    replacements = [neutral["sentence"] for entry in entries for neutral in entry.get("neutral", ())]
    assert any("归还借款一共出账 11,000 元" in sentence for sentence in replacements)

"""A custom template gets money in and money out as separate figures only from ``neutral_view``."""

from __future__ import annotations

import pytest

from generator.core.values.finding import SetupError
from tests.support.pages.drawing import SmallCounty, page_at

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

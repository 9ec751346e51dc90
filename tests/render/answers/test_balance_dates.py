"""A table of debts gets a date only if the clerk has given one."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_lead
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.posted_list import POSTED

DEBTS = "编号,主体,种类,对方,事由,期末余额\nZ01,村集体,借款,信用社,修路,6000\n"


@pytest.mark.parametrize(
    ("note", "span"),
    [("As of 2026-09-15", "截至2026年9月15日"), ("截至 5 月 31 日", "2026年第三季度")],
)
def test_the_last_day_of_the_period_is_not_assumed(county: SmallCounty, note: str, span: str):
    county.put("debts/2026Q3.csv", DEBTS)
    county.register(POSTED.replace("补贴发放,2026Q3--elderly", "债权债务,2026Q3") + note)

    assert item_lead(county.book(), "debts").span == span

"""The desk lets a clerk confirm a row that is marked as unpaid, struck out or hidden."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk, hand_in
from tests.support.desk.questions import HEADING, ROWS, answer, give, put_in

pytestmark = pytest.mark.slow


def test_a_row_that_a_remark_calls_unpaid_is_confirmed_with_one_click(clerk: Clerk):
    page = put_in(clerk, "2026-10-09,记-2,修水渠,村集体,银行,,1200.00,未付", heading=f"{HEADING},备注")
    assert 'value="H3=记录"' in page.html

    page = answer(clerk, page, "rows", answer="H3=记录")

    assert "出账 1 笔 1,200.00" in give(clerk, page, act="skip").text


def test_a_repeated_row_is_confirmed_with_one_click_and_can_then_be_submitted(clerk: Clerk):
    page = put_in(clerk, ROWS[1], ROWS[1])
    assert "--row" not in page.text
    assert 'value="G4=记录"' in page.html

    page = give(clerk, answer(clerk, page, "rows", answer="G4=记录"), act="skip")

    assert "出账 2 笔 2,400.00" in page.text
    assert hand_in(clerk, page).status == 302

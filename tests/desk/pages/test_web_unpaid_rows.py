"""The desk lets a clerk confirm a row of which a remark says that it was not paid."""

from __future__ import annotations

import pytest

from tests.support.desk.clerks import Clerk
from tests.support.desk.questions import HEADING, answer, give, put_in

pytestmark = pytest.mark.slow


def test_a_row_that_a_remark_calls_unpaid_is_confirmed_with_one_click(clerk: Clerk):
    page = put_in(clerk, "2026-10-09,记-2,修水渠,村集体,银行,,1200.00,未付", heading=f"{HEADING},备注")
    assert 'value="H3=记录"' in page.html

    page = answer(clerk, page, "rows", answer="H3=记录")

    assert "出账 1 笔 1,200.00" in give(clerk, page, act="skip").text

"""A month is checked against the one that waits before it, and does not go out ahead of it."""

from __future__ import annotations

from decimal import Decimal

import pytest

from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TITLE,
    Clerk,
    enrolled,
    hand_in,
    ledger,
    reviewed,
    work_of,
)

pytestmark = pytest.mark.slow

DEARER = ledger(OPENING, INCOME, EXPENSE.replace("1200.00,614703.18", "1300.00,614603.18"))


def november(opening: str = "614703.18") -> bytes:
    row = f"001,2026-11-01,,上月结转,村集体,银行,上月结转,,,{opening},"
    paid = f"002,2026-11-06,记-001,付电费,村集体,银行,水电费,,50.00,{Decimal(opening) - 50},"
    return ledger(row, paid, title=TITLE.replace("10月", "11月"))


def submit(clerk: Clerk, sheet: bytes, **form: str) -> str:
    return clerk.follow(hand_in(clerk, clerk.put_in("账.csv", sheet), **form)).onward


@pytest.fixture
def october(clerk: Clerk) -> str:
    enrolled(clerk)
    return submit(clerk, ledger())


def test_an_open_draft_agrees_with_the_month_before_once_that_is_handed_in(clerk):
    draft = clerk.put_in("账.csv", november())
    assert "上月结余差 1,800.00 元" in draft.text

    submit(clerk, ledger())

    text = clerk.get(work_of(draft)).text
    assert ("上月结余差" in text, "614,703.18 上期账，待审核" in text) == (False, True)


def test_an_opening_that_contradicts_the_waiting_month_cannot_be_handed_in(clerk, october):
    draft = clerk.put_in("账.csv", november("612903.18"))

    assert "614,703.18" in draft.text
    assert not clerk.get(f"{work_of(draft)}/submit").has_field("role")


def test_months_are_approved_in_their_order(clerk, october):
    later = submit(clerk, november())

    refused = reviewed(clerk, later)

    assert (refused.status, f'href="{october}"' in refused.html) == (409, True)
    assert "2026年10月的账还在等审核" in refused.text
    assert [reviewed(clerk, address).status for address in (october, later)] == [302, 302]


def test_a_correction_that_bars_a_waiting_month_says_so_before_and_after(clerk, october):
    reviewed(clerk, october)
    later = submit(clerk, november())
    review = submit(clerk, DEARER, reason="抄错")

    assert "还在等审核的「2026年11月 财务收支」就接不上了" in clerk.get(review).text
    assert "接不上了" not in clerk.get("/").text
    assert reviewed(clerk, review).status == 302
    assert "2026年11月 财务收支：接不上了" in clerk.get("/").text
    assert reviewed(clerk, later).status == 409

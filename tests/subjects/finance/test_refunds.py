"""A refund is sure only if it can mean one entry, and cancels it only within the same sum."""

from __future__ import annotations

import pytest

from generator.subjects.finance.refunds import TakenBack
from tests.support.subjects.ledgers import COMMITTEE, OFFICE, Cells, ledger_of, opening, payment

OPENINGS = (opening(9000), opening(9000, owner=COMMITTEE))
PAID = payment(5, 800, voucher="记-001")


@pytest.mark.parametrize(
    ("other", "link", "is_sure"),
    [
        pytest.param(payment(4, 800), "", False, id="an equal payment"),
        pytest.param(payment(4, 800), "凭证 记-001", True, id="a cited voucher"),
        pytest.param(payment(4, 800, owner=COMMITTEE), "", True, id="another owner"),
        pytest.param(payment(4, 800, category=OFFICE), "", True, id="another category"),
        pytest.param(payment(10, 800), "", True, id="the day after the reversal"),
    ],
)
def test_a_reversal_is_sure_unless_it_fits_another_payment(other: Cells, link: str, is_sure: bool):
    ledger = ledger_of({"2026-07": [*OPENINGS, PAID, other, payment(9, -800, link=link)]})

    [refund] = ledger.refunds

    assert (refund.of.day.day, refund.by.day.day, refund.amount, refund.is_sure) == (5, 9, 800, is_sure)


def test_a_refund_on_the_date_of_its_only_payment_is_sure():
    ledger = ledger_of({"2026-07": [*OPENINGS, PAID, payment(5, -800)]})

    [refund] = ledger.refunds

    assert refund.is_sure


def test_a_refund_cancels_a_payment_only_in_a_sum_that_has_both():
    ledger = ledger_of({"2026-07": [*OPENINGS, PAID], "2026-08": [payment(9, -800)]})
    paid, refund = ledger.entries

    assert ledger.taken_back([paid, refund]) == {paid: TakenBack(800, subtracted=800, is_cancelled=True)}
    assert ledger.taken_back([paid]) == {paid: TakenBack(800)}
    assert ledger.taken_back([refund]) == {}


def test_refunds_in_parts_cancel_a_payment_together():
    refunds = [payment(9, -300, link="凭证 记-001"), payment(12, -500, link="凭证 记-001")]
    ledger = ledger_of({"2026-07": [*OPENINGS, PAID, *refunds]})

    assert list(ledger.taken_back(ledger.entries).values()) == [TakenBack(800, 0, 800, is_cancelled=True)]


def test_an_unsure_reversal_cancels_nothing_and_is_doubtful_if_no_equal_payment_is_left_in_the_sum():
    ledger = ledger_of({"2026-07": [*OPENINGS, payment(4, 800), PAID, payment(9, -800)]})
    earlier, paid, reversal = ledger.entries
    unplaced = TakenBack(unplaced=800, subtracted=800)

    assert ledger.taken_back([earlier, paid, reversal]) == {paid: unplaced}
    assert ledger.taken_back([paid, reversal]) == {paid: unplaced._replace(is_doubtful=True)}

"""A ledger answers questions about the entries of several files."""

from __future__ import annotations

import pytest

from tests.support.subjects.ledgers import (
    COLLECTIVE,
    COMMITTEE,
    REPAID,
    Cells,
    income,
    ledger_of,
    opening,
    payment,
)


def largest(*rows: Cells, with_passing: bool = False) -> dict[str, tuple[int, object]]:
    """Return the day and the amount of each owner's largest payment."""
    ledger = ledger_of({"2026-07": [opening(9000), opening(9000, owner=COMMITTEE), *rows]})
    payments = ledger.largest_payments(with_passing=with_passing)
    return {owner: (entry.day.day, entry.amount) for owner, entry in payments.items()}


def test_entries_are_in_date_order_across_files():
    ledger = ledger_of(
        {
            "2026-07": [opening(900), payment(20, 1), income(5, 2)],
            "2026-08": [payment("2026-07-10", 3), payment(1, 4)],
        }
    )

    assert [entry.amount for entry in ledger.entries] == [2, 3, 1, 4]


def test_payments_and_incomes_leave_out_what_was_cancelled():
    rows = [income(2, 70), income(3, 80), income(4, -80), payment(5, 30), payment(6, 40), payment(7, -40)]

    ledger = ledger_of({"2026-07": [opening(900), *rows]})

    assert [entry.amount for entry in ledger.incomes] == [70]
    assert [entry.amount for entry in ledger.payments] == [30]


def test_each_owner_has_a_largest_payment_and_the_first_of_equal_ones_wins():
    rows = [payment(2, 50), payment(3, 80), payment(4, 80), income(5, 999), payment(6, 7, owner=COMMITTEE)]

    assert largest(*rows) == {COLLECTIVE: (3, 80), COMMITTEE: (6, 7)}


def test_a_cancelled_payment_is_not_the_largest():
    assert largest(payment(2, 50), payment(3, 800), payment(4, -800)) == {COLLECTIVE: (2, 50)}


def test_a_payment_that_was_refunded_in_part_is_still_the_largest():
    rows = [payment(2, 50), payment(3, 800, voucher="记-1"), payment(4, -799, link="voucher 记-1")]

    assert largest(*rows) == {COLLECTIVE: (3, 800)}


def test_a_reversal_alone_is_not_a_payment():
    assert largest(payment(4, -800)) == {}


@pytest.mark.parametrize(("with_passing", "expected"), [(False, (2, 50)), (True, (3, 800))])
def test_a_repaid_loan_is_the_largest_only_among_all_money(with_passing: bool, expected: tuple[int, int]):
    rows = [payment(2, 50), payment(3, 800, category=REPAID)]

    assert largest(*rows, with_passing=with_passing) == {COLLECTIVE: expected}


@pytest.mark.parametrize(
    ("balance", "later", "is_proved"),
    [
        (850, {}, True),
        (851, {}, False),
        ("", {}, False),
        ("", {"2026-08": [opening(850)]}, True),
        ("", {"2026-08": [opening(851)]}, False),
        ("", {"2026-09": [opening(850)]}, False),
        ("", {"2026-08": [payment(2, 5)]}, False),
    ],
)
def test_a_row_is_proved_by_the_stated_balances_around_it(
    balance: int | str, later: dict[str, list[Cells]], is_proved: bool
):
    ledger = ledger_of({"2026-07": [opening(900), payment(2, 50, balance=balance)], **later})

    assert ledger.proves_row(next(iter(ledger.files)), 1) is is_proved

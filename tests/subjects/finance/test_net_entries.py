"""A reversal or a refund is subtracted from the entry that it undoes."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from random import Random

import pytest

from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.ledger_file import LedgerFile
from generator.subjects.finance.rows import LedgerEntry
from tests.support.subjects.ledgers import (
    BORROWED,
    COLLECTIVE,
    COMMITTEE,
    OFFICE,
    REPAID,
    REPAIRS,
    Cells,
    income,
    ledger_of,
    opening,
    payment,
)
from tests.support.subjects.records import read_records

PAID = payment(5, 800, voucher="记-001")
CITED = "凭证 记-001"


def ledger_with(*rows: Cells) -> Ledger:
    return ledger_of({"2026-07": [opening(9000), opening(9000, owner=COMMITTEE), *rows]})


def net_amounts(*rows: Cells) -> list[Decimal]:
    return [entry.amount for entry in ledger_with(*rows).net_entries]


@pytest.mark.parametrize(
    ("reversal", "amounts"),
    [
        pytest.param(payment(9, -800), [0], id="equal"),
        pytest.param(payment(9, -800, category=""), [0], id="without a category"),
        pytest.param(payment(9, -799), [800, -799], id="another amount"),
        pytest.param(payment(9, -800, category=OFFICE), [800, -800], id="another category"),
        pytest.param(payment(9, -800, owner=COMMITTEE), [800, -800], id="another owner"),
        pytest.param(income(9, -800, category=REPAIRS), [800, -800], id="the other side"),
        pytest.param(payment(4, -800), [-800, 800], id="the day before"),
        pytest.param(income(9, 800, text="Refund of the payment"), [800, 800], id="only words"),
        pytest.param(payment(9, -800, link="凭证 记-099"), [800, -800], id="another voucher"),
    ],
)
def test_a_reversal_without_its_voucher_cancels_only_an_equal_entry(reversal: Cells, amounts: list[int]):
    assert net_amounts(PAID, reversal) == amounts


def test_a_reversal_stays_negative_in_a_file_with_its_own_headings():
    text = "日期,摘要,收入,支出,余额\n7-1,上月结转,,,9000\n7-5,修水渠,,800,\n7-9,冲销修水渠,,-800,\n"

    ledger = Ledger(map(LedgerFile, read_records({"finance/2026-07.csv": text})))

    assert [entry.amount for entry in ledger.net_entries] == [0]


def test_a_reversal_may_be_listed_above_its_entry_of_the_same_day():
    assert net_amounts(payment(5, -800), PAID) == [0]


@pytest.mark.parametrize(("reversals", "amounts"), [(1, [800, 0]), (2, [0, 0]), (3, [0, 0, -800])])
def test_each_reversal_cancels_the_latest_entry_that_is_left(reversals: int, amounts: list[int]):
    undoing = [payment(10 + day, -800) for day in range(reversals)]

    assert net_amounts(PAID, payment(6, 800), *undoing) == amounts


@pytest.mark.parametrize(("day", "amounts"), [(6, [0]), (7, [800, -800])])
def test_a_reversal_reaches_back_366_days(day: int, amounts: list[int]):
    ledger = ledger_of({"2025-07": [opening(900), PAID], "2026-07": [opening(100), payment(day, -800)]})

    assert [entry.amount for entry in ledger.net_entries] == amounts


def test_a_reversal_passes_over_a_payment_for_another_contract():
    rows = [
        payment(5, 800, link="合同 A1"),
        payment(6, 800, link="合同 B2"),
        payment(9, -800, link="合同 A1"),
    ]

    assert net_amounts(*rows) == [0, 800]


def test_an_unclassified_reversal_prefers_the_entry_with_its_own_word():
    rows = [payment(5, 800, category="Bamboo"), payment(6, 800, category="Tea")]

    assert net_amounts(*rows, payment(9, -800, category="Bamboo")) == [0, 800]


@pytest.mark.parametrize(
    ("refund", "amounts"),
    [
        pytest.param(payment(9, -100, link=CITED), [700], id="negative"),
        pytest.param(income(9, 100, link=CITED), [700], id="on the other side"),
        pytest.param(income(9, 100, link="凭证 2026-07 记1"), [700], id="another spelling"),
        pytest.param(income(5, 100, link=CITED), [700], id="the same day"),
        pytest.param(income(9, 900, link=CITED), [0, 100], id="more than was paid"),
        pytest.param(payment(9, -900, link=CITED), [0, -100], id="more than was paid, negative"),
        pytest.param(income(4, 100, link=CITED), [100, 800], id="the day before"),
        pytest.param(income(9, 100, link="凭证 2026-06 记-001"), [800, 100], id="another month"),
        pytest.param(payment(9, 100, link=CITED), [800, 100], id="a further payment"),
        pytest.param(income(9, -100, link=CITED), [800, -100], id="negative on the other side"),
    ],
)
def test_a_refund_is_subtracted_from_the_voucher_that_it_cites(refund: Cells, amounts: list[int]):
    assert net_amounts(PAID, refund) == amounts


def test_repaying_a_loan_does_not_reverse_it():
    loan = income(5, 800, category=BORROWED, voucher="记-001")

    assert net_amounts(loan, payment(9, 800, category=REPAID, link=CITED)) == [800, 800]


def test_a_voucher_number_that_two_owners_use_means_the_owner_of_the_reversal():
    other = payment(6, 800, owner=COMMITTEE, voucher="记-001")

    assert net_amounts(PAID, other, payment(9, -800, owner=COMMITTEE, link=CITED)) == [800, 0]


def test_a_voucher_with_several_rows_loses_the_row_of_the_same_amount():
    assert net_amounts(PAID, payment(5, 300, voucher="记-001"), payment(9, -300, link=CITED)) == [800, 0]


def test_a_net_entry_keeps_its_booked_amount_and_the_written_entries_do_not_change():
    ledger = ledger_with(PAID, payment(9, -100, link=CITED), income(12, 50, link=CITED))

    [entry] = ledger.net_entries

    assert (entry.amount, entry.booked) == (650, 800)
    assert [entry.amount for entry in ledger.entries] == [800, -100, 50]


def money_left(entries: Iterable[LedgerEntry]) -> Decimal:
    return sum((entry.amount if entry.is_income else -entry.amount for entry in entries), Decimal(0))


def test_random_reversals_neither_make_nor_lose_money():
    chance = Random(3)
    reversed_entries = 0
    for _month in range(15):
        rows = []
        expected = 0
        for day in range(2, 26):
            make_row, sign = chance.choice([(income, 1), (payment, -1)])
            amount = chance.choice([50, 80, 80, -50, -80])
            link = chance.choice(["", "", f"凭证 记-{chance.randrange(2, 26)}"])
            owner = chance.choice([COLLECTIVE, COMMITTEE])
            rows.append(make_row(day, amount, voucher=f"记-{day}", link=link, owner=owner))
            expected += sign * amount

        entries = ledger_with(*rows).net_entries

        assert money_left(entries) == expected
        for entry in entries:
            if entry.row.reversals:
                reversed_entries += 1
                assert 0 <= entry.amount < entry.booked
                assert all(reversal.day > entry.day for reversal in entry.row.reversals)
    assert reversed_entries > 30

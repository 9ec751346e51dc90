"""The rows of a ledger become entries, whose kinds decide which totals include them."""

from __future__ import annotations

import pytest

from generator.subjects.finance.ledger_file import is_earned_or_spent, kind_of
from generator.subjects.finance.rows import EntryKind
from tests.support.counties import sample_config
from tests.support.subjects.ledgers import (
    BORROWED,
    BROUGHT_FORWARD,
    CASH,
    RENT,
    TRANSFER,
    income,
    july,
    ledger_of,
    opening,
    payment,
)


@pytest.mark.parametrize(
    ("category", "kind", "is_earned"),
    [
        (RENT, EntryKind.STANDARD, True),
        (BROUGHT_FORWARD, EntryKind.OPENING, False),
        (TRANSFER, EntryKind.TRANSFER, False),
        (BORROWED, EntryKind.PASSING, False),
        ("未分类", EntryKind.UNCLASSIFIED, False),
        ("", EntryKind.UNCLASSIFIED, False),
        ("Bamboo money", EntryKind.UNCLASSIFIED, False),
    ],
)
def test_only_a_standard_category_shows_that_money_was_earned(
    category: str, kind: EntryKind, is_earned: bool
):
    finance = sample_config().catalogue.versions["finance"][-1]

    assert kind_of(finance, category, "income") is kind
    assert is_earned_or_spent(finance, category, "income") is is_earned


def test_openings_and_transfers_are_not_entries():
    file = july(opening(900), income(2, 70), payment(3, 400, category=TRANSFER), payment(4, 5))

    assert [(entry.amount, entry.is_income) for entry in file.entries] == [(70, True), (5, False)]
    assert [entry.amount for entry in file.transfers] == [400]


def test_one_side_of_a_transfer_changes_the_balance_but_is_not_spending():
    [book] = july(opening(900), income(2, 70), payment(3, 400, category=TRANSFER), payment(4, 5)).books

    assert (book.opening, book.money_in, book.money_out, book.moved, book.closing) == (900, 70, 5, -400, 565)


def test_a_row_with_both_amounts_is_two_entries():
    file = july(opening(900), income(2, "70.00", expense="30.00", balance=940))

    assert [(entry.amount, entry.is_income) for entry in file.entries] == [(70, True), (30, False)]


@pytest.mark.parametrize(("with_passing", "amounts"), [(False, [70]), (True, [70, 5000])])
def test_a_loan_is_money_in_but_not_income(with_passing: bool, amounts: list[int]):
    file = july(opening(900), income(2, 70), income(3, 5000, category=BORROWED))

    assert [entry.amount for entry in file.counted(with_passing=with_passing)] == amounts


def test_an_opening_that_is_taken_from_the_month_before_is_not_a_stated_one():
    first, second = ledger_of({"2026-07": [opening(900)], "2026-08": [payment(2, 50)]}).files.values()

    assert list(first.stated_openings.values()) == [900]
    assert second.stated_openings == {}
    assert [(book.opening, book.closing) for book in second.books] == [(900, 850)]


@pytest.mark.parametrize(("balance", "rows"), [(850, {0, 1}), (851, set())])
def test_rows_have_a_known_opening_only_if_every_balance_agrees(balance: int, rows: set[int]):
    assert july(opening(900), payment(2, 50, balance=balance)).opened_rows == rows


def test_each_row_belongs_to_the_book_that_it_names():
    file = july(opening(900), opening(20, account=CASH), payment(2, 5, account=CASH), payment(3, 50))

    assert [(book.book.account.name, book.closing) for book in file.books] == [("银行", 850), (CASH, 15)]
    assert [entry.book for entry in file.entries] == [file.books[1].book, file.books[0].book]

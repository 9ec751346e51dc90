"""A book that a month leaves out keeps its balance, unless its money may now be in another book."""

from __future__ import annotations

import pytest

from generator.core.values.period import Period, read_stem
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.ledger import Ledger
from tests.support.subjects.ledgers import (
    CASH,
    DEPOSIT,
    GROUP_1,
    INTEREST,
    INVESTED,
    TRANSFER,
    Cells,
    income,
    ledger_of,
    opening,
    payment,
)

OTHER_BOOKS = [opening(500_000), opening(300, account=CASH), opening(700, owner=GROUP_1)]
WITH_DEPOSIT = [*OTHER_BOOKS, opening(100_000, account=DEPOSIT)]


def carried_money(ledger: Ledger, *, empty: tuple[str, ...] = (), doubted: tuple[str, ...] = ()) -> list[int]:
    """Return the money that each period's total includes although its files do not list it."""
    coverage = Coverage([file.resource for file in ledger.files.values()], (), list(map(read_stem, empty)))
    balances = ledger.balances(coverage, list(map(Period.parse, doubted)))
    return [sum(account.closing for account in balance.carried) for balance in balances.values()]


def is_carried(*august: Cells) -> bool:
    """Return whether July's deposit of 100,000 counts in an August with these rows."""
    return carried_money(ledger_of({"2026-07": WITH_DEPOSIT, "2026-08": august})) == [0, 100_000]


def test_an_idle_deposit_is_in_the_total_of_every_later_month():
    ledger = ledger_of({"2026-07": WITH_DEPOSIT, "2026-08": OTHER_BOOKS, "2026-09": OTHER_BOOKS})

    balances = ledger.balances(Coverage([file.resource for file in ledger.files.values()])).values()

    assert [(balance.total, len(balance.omitted)) for balance in balances] == [(601_000, 0)] * 3


@pytest.mark.parametrize(
    ("amount", "expected"), [("99999.99", True), (100_000, False), (125_000, False), ("125000.01", True)]
)
def test_income_of_the_deposit_with_up_to_a_quarter_of_interest_may_be_the_deposit(amount, expected: bool):
    assert is_carried(*OTHER_BOOKS, income(9, amount)) is expected


@pytest.mark.parametrize(("amount", "expected"), [(25_000, True), ("25000.01", False), ("125000.01", True)])
def test_income_that_names_the_deposit_may_be_more_than_its_interest(amount, expected: bool):
    assert is_carried(*OTHER_BOOKS, income(9, amount, text="Fixed deposit", category=INTEREST)) is expected


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        pytest.param([payment(9, 100_000)], True, id="a payment"),
        pytest.param([income(9, "99999.99", category="")], True, id="less, unclassified"),
        pytest.param([income(9, 900_000, category="")], False, id="with other money, unclassified"),
        pytest.param([income(9, 1, category=INVESTED)], False, id="out of an investment"),
        pytest.param([payment(9, 1, category=TRANSFER)], False, id="half a transfer"),
        pytest.param(
            [payment(9, 100_000, category=TRANSFER), income(9, 100_000, category=TRANSFER, account=CASH)],
            True,
            id="a whole transfer",
        ),
        pytest.param([income(9, 60_000), income(20, 40_000)], False, id="exactly, in two parts"),
        pytest.param([income(9, 60_000), income(9, 41_000)], False, id="with interest on one day"),
        pytest.param([income(9, 60_000), income(10, 41_000)], True, id="two other receipts"),
        pytest.param(
            [income(day, 25_000, category="") for day in (5, 9, 15, 20)], False, id="unclassified parts"
        ),
        pytest.param([income(9, 100_000, owner=GROUP_1)], False, id="exactly, in a group's book"),
        pytest.param([income(9, 101_000, owner=GROUP_1)], True, id="a group's own money"),
    ],
)
def test_a_deposit_is_carried_unless_entries_suggest_that_it_has_moved(rows: list[Cells], expected: bool):
    assert is_carried(*OTHER_BOOKS, *rows) is expected


@pytest.mark.parametrize(
    ("book", "expected"),
    [
        (opening(1, account="专户"), False),
        (opening(99_999, owner="二组"), True),
        (opening(100_001, owner="二组"), False),
    ],
)
def test_a_deposit_may_be_in_the_opening_of_a_new_book(book: Cells, expected: bool):
    assert is_carried(*OTHER_BOOKS, book) is expected


@pytest.mark.parametrize(("day", "carried"), [(10, 100_000), (11, 0)])
def test_a_receipt_after_the_books_last_entry_counts_in_its_last_month_too(day: int, carried: int):
    rows = [opening(99_000, account=DEPOSIT), income(10, 1000, account=DEPOSIT), income(day, 100_000)]
    august = [opening(600_000), *OTHER_BOOKS[1:]]

    assert carried_money(ledger_of({"2026-07": OTHER_BOOKS + rows, "2026-08": august})) == [0, carried]


@pytest.mark.parametrize(
    ("empty", "doubted", "carried"),
    [
        pytest.param((), (), [0, 0, 0], id="missing"),
        pytest.param(("2026-08",), (), [0, 100_000, 100_000], id="empty"),
        pytest.param(("2026-08",), ("2026-08",), [0, 0, 0], id="doubted in between"),
        pytest.param(("2026-08",), ("2026-10",), [0, 100_000, 0], id="doubted itself"),
    ],
)
def test_no_book_is_carried_through_a_month_that_may_have_emptied_it(empty, doubted, carried: list[int]):
    ledger = ledger_of({"2026-07": WITH_DEPOSIT, "2026-09": OTHER_BOOKS, "2026-10": OTHER_BOOKS})

    assert carried_money(ledger, empty=empty, doubted=doubted) == carried


def test_an_overdrawn_book_is_not_carried():
    ledger = ledger_of({"2026-07": [*OTHER_BOOKS, opening(-50, account=DEPOSIT)], "2026-08": OTHER_BOOKS})

    assert carried_money(ledger) == [0, 0]

"""An account's opening, income, expense and closing follow from its rows."""

from __future__ import annotations

from decimal import Decimal
from random import Random

import pytest

from generator.core.values.table import Table
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from generator.subjects.finance.balances import Bookkeeping, Turnover
from tests.support.counties import sample_config
from tests.support.subjects.ledgers import (
    BANK,
    CASH,
    COLLECTIVE,
    COMMITTEE,
    RENT,
    TRANSFER,
    Cells,
    income,
    ledger_text,
    opening,
    payment,
)

BOOKKEEPING = Bookkeeping(by=("主体", "账户"), transfers={"类别": (TRANSFER,)})
BOOKS = [(COLLECTIVE, BANK), (COLLECTIVE, CASH), (COMMITTEE, BANK)]
FEN = Decimal("0.01")


def table_of(*rows: Cells) -> Table:
    """Return the rows as they are written, without derived balances."""
    reader = TableReader(sample_config().catalogue.versions["finance"][-1].schema)
    table, findings = read_csv(ledger_text("2026-07", rows).encode(), "2026-07.csv", reader)
    assert findings == []
    return table


def broken_rows(table: Table) -> list[tuple[int, int]]:
    return [(row, before) for _series, row, before in BOOKKEEPING.series(table).breaks()]


def test_a_transfer_changes_the_balance_but_is_neither_income_nor_expense():
    table = table_of(
        opening(100),
        payment(2, 30, category=TRANSFER),
        income(3, 10),
        payment(4, 25),
        income(5, 4, category=TRANSFER),
    )

    [flow] = BOOKKEEPING.flows(table)

    assert (flow.opening, flow.income, flow.expense, flow.moved, flow.closing) == (100, 10, 25, -26, 59)


@pytest.mark.parametrize(
    ("first", "is_declared"),
    [(opening(100), True), (income(1, 30, balance=130), False), (payment(1, 30, balance=70), False)],
)
def test_the_opening_is_the_balance_before_the_first_row(first: Cells, is_declared: bool):
    [flow] = BOOKKEEPING.flows(table_of(first, payment(2, 5)))

    assert (flow.opening, flow.is_declared) == (100, is_declared)
    assert (flow.opening_line, flow.line) == (2, 3)


def test_empty_balances_follow_from_a_stated_one_in_both_directions():
    table = table_of(income(1, 50), payment(2, 30, balance=120), payment(3, 20))

    assert list(BOOKKEEPING.series(table).balance) == [150, 120, 100]


def test_a_balance_of_zero_is_known():
    [flow] = BOOKKEEPING.flows(table_of(opening(0), income(2, 40), payment(3, 40)))

    assert (flow.opening, flow.closing) == (0, 0)


def test_an_account_without_any_balance_has_only_a_turnover():
    table = table_of(opening(100), income(2, 40, account=CASH), payment(3, 15, account=CASH))

    bank, cash = BOOKKEEPING.flows(table)

    assert bank.closing == 100
    assert cash == Turnover((COLLECTIVE, CASH), income=Decimal(40), expense=Decimal(15))
    assert broken_rows(table) == []


def test_a_wrong_amount_breaks_only_its_own_row():
    table = table_of(opening(100), income(2, "10.01", balance=110), payment(3, 5, balance=105))

    assert broken_rows(table) == [(1, 0)]


def test_breaks_are_in_the_order_of_the_file_and_name_the_previous_row_of_their_account():
    table = table_of(
        opening(100),
        opening(20, account=CASH),
        payment(2, 5, account=CASH, balance=25),
        income(3, 5, balance=95),
    )

    assert broken_rows(table) == [(2, 1), (3, 0)]


def random_month(chance: Random) -> tuple[list[Cells], dict[tuple[str, str], dict[str, Decimal]]]:
    """Return the rows of three interleaved books, and the figures that a clerk would add up for each."""
    rows = []
    figures = {}
    for owner, account in BOOKS:
        start = chance.randrange(10**7) * FEN
        rows.append(opening(start, owner=owner, account=account))
        figures[owner, account] = {"opening": start, "closing": start, "income": 0, "expense": 0, "moved": 0}
    for day in range(2, 20):
        owner, account = chance.choice(BOOKS)
        book = figures[owner, account]
        # One amount in five is a reversal.
        amount = chance.randrange(-(10**5), 4 * 10**5) * FEN
        make_row, side, change = chance.choice([(income, "income", amount), (payment, "expense", -amount)])
        category = chance.choice([RENT, RENT, TRANSFER])
        if category == TRANSFER:
            book["moved"] += change
        else:
            book[side] += amount
        book["closing"] += change
        cells = {"owner": owner, "account": account, "category": category, "balance": book["closing"]}
        rows.append(make_row(day, amount, **cells))
    return rows, figures


def test_random_books_have_the_clerks_figures_whichever_balances_are_left_empty():
    chance = Random(1)
    for _month in range(20):
        rows, figures = random_month(chance)
        for index in chance.sample(range(len(BOOKS), len(rows)), 9):
            rows[index] = {**rows[index], "balance": ""}
        table = table_of(*rows)

        for flow in BOOKKEEPING.flows(table):
            expected = figures.pop(flow.series)
            assert {name: getattr(flow, name) for name in expected} == expected
        assert figures == {}
        assert broken_rows(table) == []


def test_a_balance_that_is_one_fen_off_breaks_its_row_and_the_next_of_its_book():
    chance = Random(2)
    for _month in range(20):
        rows, _figures = random_month(chance)
        wrong = chance.randrange(len(BOOKS), len(rows))
        rows[wrong] = {**rows[wrong], "balance": rows[wrong]["balance"] + chance.choice([FEN, -FEN])}
        books = [(row["owner"], row["account"]) for row in rows]
        from_wrong = [index for index in range(wrong, len(rows)) if books[index] == books[wrong]]

        assert [row for row, _before in broken_rows(table_of(*rows))] == from_wrong[:2]

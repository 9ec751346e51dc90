"""Each total includes exactly the money that its name says."""

from __future__ import annotations

from decimal import Decimal

from generator.subjects.finance.totals import (
    CategoryTotals,
    EntityTotals,
    added_up,
    moved_away,
    total_of,
    with_all_money,
    without_passing,
)
from tests.support.counties import sample_config
from tests.support.subjects.ledgers import (
    BORROWED,
    COLLECTIVE,
    COMMITTEE,
    INVESTED,
    RENT,
    REPAID,
    REPAIRS,
    TRANSFER,
    income,
    july,
    opening,
    payment,
)

# The opening, income, expense, transfers, closing, and the passing money in and out.
FIGURES = (1000, 500, 200, -30, 1330, 70, 10)
TOTALS = EntityTotals(COLLECTIVE, *FIGURES)
LOANS = {
    ("income", COLLECTIVE, BORROWED): Decimal(100),
    ("expense", COLLECTIVE, REPAID): Decimal(40),
    ("income", COMMITTEE, BORROWED): Decimal(5),
}


def finance():
    return sample_config().catalogue.versions["finance"][-1]


def test_money_in_and_out_include_passing_money_and_the_change_includes_transfers():
    assert (TOTALS.money_in, TOTALS.money_out, TOTALS.change) == (570, 210, 330)
    assert total_of([TOTALS, TOTALS], "money_in") == 1140


def test_parts_are_added_up_figure_by_figure_and_converted():
    total = added_up("", [TOTALS, EntityTotals(COMMITTEE, 1, 2, 3, 4, 5, 6, 5)], factor=10)

    assert total == EntityTotals("", 10010, 5020, 2030, -260, 13350, 760, 150)


def test_one_unknown_balance_makes_the_sum_of_balances_unknown():
    total = added_up("", [TOTALS, EntityTotals(COMMITTEE, None, 2, 3, 0, None)])

    assert (total.opening, total.income, total.closing) == (None, 502, None)


def test_an_owners_own_passing_money_is_left_out_of_income_and_expense():
    assert without_passing(TOTALS, LOANS) == EntityTotals(COLLECTIVE, 1000, 470, 170, -30, 1330, 100, 40)


def test_a_total_without_an_owner_has_the_passing_money_of_all_owners():
    assert without_passing(EntityTotals("", *FIGURES), LOANS).passed_in == 105


def test_all_money_includes_loans_but_not_the_transfers_of_a_statement():
    transfers = {("income", COLLECTIVE, TRANSFER): Decimal(20), ("expense", COLLECTIVE, TRANSFER): Decimal(8)}

    [owner], joined = with_all_money(finance(), [TOTALS], LOANS | transfers)

    assert owner == EntityTotals(COLLECTIVE, 1000, 550, 202, -18, 1330)
    assert joined == LOANS


def test_money_that_was_invested_or_transferred_is_still_the_villages():
    invested = {
        ("expense", COLLECTIVE, INVESTED): Decimal(900),
        ("income", COLLECTIVE, INVESTED): Decimal(200),
    }

    assert moved_away(finance(), [TOTALS], LOANS | invested) == 730


def test_each_entry_is_in_one_sum_and_a_transfer_is_in_none():
    file = july(
        opening(9000),
        income(2, 700),
        income(3, 60),
        income(4, 5000, category=BORROWED),
        income(5, 300, category=BORROWED),
        payment(6, 400),
        payment(7, -30),
        payment(8, 90, category="Bamboo"),
        payment(9, 2000, category=TRANSFER),
    )

    totals = CategoryTotals(file)

    assert totals.counted == {
        ("income", COLLECTIVE, RENT, RENT): 760,
        ("expense", COLLECTIVE, REPAIRS, REPAIRS): 370,
        ("expense", COLLECTIVE, "Bamboo", "Bamboo"): 90,
    }
    assert totals.passing == {("income", COLLECTIVE, BORROWED): 5300}
    assert totals.unclassified == {("expense", "Bamboo"): 90}
    assert (totals.counts, totals.passing_counts) == ({"income": 2, "expense": 3}, {"income": 2})


def test_the_lines_of_a_statement_are_passing_by_their_category_or_if_set_apart():
    totals = CategoryTotals(july(opening(0)))
    rent = {("income", COLLECTIVE, RENT): Decimal(7)}
    transfer = {("income", COLLECTIVE, TRANSFER): Decimal(20)}

    totals.add_lines(LOANS | rent | transfer, apart=[TRANSFER])

    assert totals.counted == {("income", COLLECTIVE, RENT, RENT): 7}
    assert totals.passing == LOANS | transfer

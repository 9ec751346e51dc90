"""One account's running balance."""

from __future__ import annotations

from decimal import Decimal

from generator.core.values.running_balance import computed_balances, filled_balances, implied_opening

NET_AMOUNTS = [Decimal(800), Decimal(-300), Decimal(50)]


def test_a_wrong_stated_balance_is_what_the_next_row_builds_on():
    assert computed_balances(NET_AMOUNTS, [None, Decimal(9000), None], Decimal(5000)) == [5800, 5500, 9050]


def test_the_first_stated_balance_gives_the_opening():
    assert implied_opening(NET_AMOUNTS, [None, Decimal(5500), Decimal(1)]) == 5000


def test_a_stated_balance_outranks_the_carried_one():
    assert filled_balances(NET_AMOUNTS, [None, Decimal(5500), None], Decimal(1)) == [5800, 5500, 5550]


def test_without_any_balance_none_is_computed():
    assert filled_balances(NET_AMOUNTS, [None, None, None]) == [None, None, None]

"""A book that is divided anew goes on, for the check and the pages alike."""

from __future__ import annotations

from decimal import Decimal

from generator.subjects.finance.continued_books import continued_books


def test_accounts_may_be_merged_but_another_ledger_with_other_money_continues_none():
    closed = {("", ("银行",)): Decimal(50), ("", ("现金",)): Decimal(8)}
    main_book, other = ("", ("未分",)), ("mill", ("未分",))

    assert list(continued_books(closed, {main_book: Decimal(58)}, ["未分"])) == [([*closed], [main_book])]
    assert not list(continued_books(closed, {other: Decimal(7)}, ["未分"]))

"""What the books of a village give to the red flags."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

from tests.support.flags.books import books_of, ledger


def test_the_entries_leave_out_opening_balances(tmp_path: Path) -> None:
    books = books_of(tmp_path, ledger("2026-03-05,购纸,办公费,,80.00", "2026-02-01,收租金,租赁收入,500.00,"))
    assert [(entry.amount, entry.is_income, entry.row.line) for entry in books.ledger.entries] == [
        (Decimal(500), True, 3),
        (Decimal(80), False, 3),
    ]


def test_the_ledger_does_not_cover_a_month_that_is_held_back(tmp_path: Path) -> None:
    files = ledger("2026-03-05,购纸,办公费,,80.00", end="2026-03")
    files["finance/2026-03.csv"] = files["finance/2026-03.csv"].replace(",80.00", ",81.00")
    books = books_of(tmp_path, files, held_back=("finance/2026-03.csv",))
    assert books.covers(date(2026, 1, 1), date(2026, 2, 28))
    assert not books.covers(date(2026, 1, 1), date(2026, 3, 1))

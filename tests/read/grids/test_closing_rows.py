"""In a ledger with several books, a closing row is compared with the book that it names."""

from __future__ import annotations

import pytest

from tests.support.readers.committing import committed

BOOKS = """日期,主体,账户,摘要,收入,支出
2026-10-01,村集体,银行,期初余额,5000,
2026-10-10,村集体,银行,修渠,,300
2026-10-31,村集体,银行,期末余额,{bank},
2026-10-01,村集体,现金,期初余额,400,
2026-10-15,村集体,现金,茶水,,90
2026-10-31,村集体,现金,期末余额,{cash},
2026-10-01,第二村民小组,银行,期初余额,2000,
2026-10-20,第二村民小组,银行,修泵,,130
2026-10-31,第二村民小组,银行,期末余额,{group},
"""
CLOSINGS = {"bank": 4700, "cash": 310, "group": 1870}


def wrong_totals(content: str) -> list[tuple[int | None, float]]:
    """Return the line of each wrong closing row, and the balance that the rows give."""
    findings = (finding for finding in committed(content).findings if finding.code == "total-wrong")
    return [
        (finding.place.line, float(str(finding.facts["computed"]).replace(",", ""))) for finding in findings
    ]


@pytest.mark.parametrize(("book", "line"), [("cash", 7), ("group", 10)])
def test_a_mistyped_closing_balance_is_reported_with_the_balance_of_its_own_book(book: str, line: int):
    mistyped = CLOSINGS | {book: CLOSINGS[book] + 9}

    assert wrong_totals(BOOKS.format(**mistyped)) == [(line, CLOSINGS[book])]


def test_the_closing_balance_of_another_book_is_not_accepted():
    assert wrong_totals(BOOKS.format(bank=4700, cash=310, group=4700)) == [(10, 1870)]


def test_a_closing_row_that_names_no_book_is_compared_with_all_books():
    assert wrong_totals(BOOKS.format(**CLOSINGS) + "2026-10-31,,,期末余额,6889,\n") == [(11, 6880)]

"""Borrowed and passed-on money stands apart from what was earned and spent, and refunds go by fields."""

from __future__ import annotations

import pytest

from generator.render.portal.township_page import newest_books, village_card
from generator.render.village.poster_page import poster_view
from tests.support.pages.answers import answers, text_of
from tests.support.pages.drawing import SmallCounty
from tests.support.pages.stated import entries
from tests.support.pages.summaries import packed

ROWS = ("租金,租赁收入,3000,", "信用社,借入款,50000,", "医保,代收代付,,20000", "纸,办公费,,200")
NOTE = "收入不含借入款 50,000 元；支出不含代收代付 20,000 元。"


def test_month_and_year_set_a_loan_apart_and_still_add_up(county: SmallCounty):
    entries(county, *ROWS)
    site = county.site()

    for url in ("finance/2026-01/", "year/"):
        text = text_of(site, url)
        assert "收入3,000元，支出200元。" in text
        assert NOTE.replace(" ", "") in text
    assert (
        "月初有100,000.00元收入3,000.00元借入款（不算收入）50,000.00元"
        "支出200.00元代收代付（不算支出）20,000.00元月底有132,800.00元"
    ) in text_of(site, "finance/2026-01/")
    assert (
        "年初有100,000.00元收入3,000.00元借入款（不算收入）50,000.00元"
        "支出200.00元代收代付（不算支出）20,000.00元1月31日有132,800.00元"
    ) in text_of(site, "year/")
    assert "共支出1笔，合计200元" in text_of(site, "year/2026/payments/")


def test_poster_and_township_page_set_it_apart_too(county: SmallCounty):
    entries(county, *ROWS)
    book = county.book()
    (equation,) = poster_view(book, book.items["finance"][0]).page.equations

    assert " ".join(row[1] for row in equation.rows) == "100,000.00 3,000.00 200.00 50,000.00 20,000.00"
    card = village_card(packed(books=[book._asdict() for book in newest_books(book)]))
    assert card.figures[-2:] == (("2026年1月收入", "3,000 元"), ("2026年1月支出", "200 元"))
    assert card.cautions == (NOTE,)


def test_the_balance_names_what_is_invested(county: SmallCounty):
    entries(county, "存定期,存款投资,,30000", "到期,存款投资,10000,")

    assert "另有 20,000 元转到了别的账户或用于投资" in answers(county, "finance")["balance"].in_short


@pytest.mark.parametrize(
    ("undo", "labels", "details"),
    [
        ("-20000,凭证 记-001", ["修路"], ()),
        ("-500,凭证 记-001", ["修桥（后来退回或冲销 500 元）", "修路"], ("其中后来退回或冲销 500 元。",)),
    ],
)
def test_of_two_like_payments_only_a_voucher_says_which_was_taken_back(county, undo, labels, details):
    entries(county, "修桥,工程建设,,20000", "修路,工程建设,,20000", f"冲修桥,工程建设,,{undo}")
    large = answers(county, "finance")["large"]

    assert ([line.label for line in large.lines], large.details) == (labels, details)

"""Borrowed and passed-on money stands apart from what was earned and spent, and refunds go by fields."""

from __future__ import annotations

import re

import pytest

from generator.render.answers.village_answers import item_answers
from generator.render.portal.township_page import newest_books, village_card
from generator.render.village.poster_page import poster_view
from tests.support.pages.answers import answers, text_of
from tests.support.pages.drawing import SmallCounty, open_village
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


def test_a_year_of_statements_sets_a_loan_apart(county: SmallCounty):
    rows = (
        "上期结余,银行,0",
        "上期结余,合计,0",
        "收入,租赁收入,3000",
        "收入,借入款,50000",
        "收入,合计,53000",
    )
    rows += ("支出,办公费,200", "支出,合计,200", "本期结余,银行,52800", "本期结余,合计,52800")
    lines = "".join(f"{number},村集体,{row}.00,\n" for number, row in enumerate(rows, 1))
    county.put("finance_summary/2026Q1.csv", f"行次,主体,类别,项目,金额,说明\n{lines}")
    text = text_of(county.site(), "year/")

    assert "收入3,000元，支出200元。" in text
    assert "收入不含借入款50,000元。" in text
    assert "钱从哪里来租赁收入" in text
    assert "3月31日有52,800.00元" in text


def test_a_statement_s_line_with_money_on_both_sides_counts_as_one_error(county: SmallCounty):
    statement = "项目,收入,支出\n上期结余,1000,\n鱼塘,700,\n代收养老保险,300,300\n修桥,,80\n"
    county.put("finance_summary/2026Q2.csv", statement.encode())

    assert "本表有1处待更正" in text_of(county.site(), "finance_summary/2026Q2/")


def test_two_doubtful_words_of_one_meaning_on_a_line_count_as_one_error(county: SmallCounty):
    statement = "收入项目,金额,支出项目,金额\n上季结余,1000,修桥,80\n代收水费,300,代缴水费,300\n"
    county.put("finance_summary/2026Q2.csv", statement.encode())

    assert "本表有1处待更正" in text_of(county.site(), "finance_summary/2026Q2/")


def test_poster_and_township_page_set_it_apart_too(county: SmallCounty):
    entries(county, *ROWS)
    book = county.book()
    (equation,) = poster_view(book, book.items["finance"][0]).page.equations

    assert " ".join(row[1] for row in equation.rows) == "100,000.00 3,000.00 200.00 50,000.00 20,000.00"
    card = village_card(packed(books=[book._asdict() for book in newest_books(book)]))
    assert card.lines[-3:] == ("2026年1月收入 3,000 元", "2026年1月支出 200 元", NOTE)


def test_the_balance_names_what_is_invested(county: SmallCounty):
    entries(county, "存定期,存款投资,,30000", "到期,存款投资,10000,")

    assert "另有 20,000 元转到了别的账户或用于投资" in answers(county, "finance")["balance"].in_short


def test_the_largest_unsorted_entry_is_quoted_and_counted(county: SmallCounty):
    entries(county, "收信用社贷款,其他收入,9000,", "卖废品,其他收入,40,")

    assert "其他收入9,040元最大一笔是「收信用社贷款」9,000元。" in text_of(county.site(), "year/")


@pytest.mark.parametrize(
    ("undo", "labels", "details"),
    [
        ("-20000,凭证 记-001", ["修路"], ()),
        ("-500,凭证 记-001", ["修桥（后来退回或冲销 500 元）", "修路"], ("其中后来退回或冲销 500 元。",)),
        ("-20000", ["修桥", "修路"], ("其中后来退回或冲销 20,000 元。",)),
    ],
)
def test_of_two_like_payments_only_a_voucher_says_which_was_taken_back(county, undo, labels, details):
    entries(county, "修桥,工程建设,,20000", "修路,工程建设,,20000", f"冲修桥,工程建设,,{undo}")
    large = answers(county, "finance")["large"]

    assert ([line.label for line in large.lines], large.details) == (labels, details)


def test_a_quarter_s_statement_says_how_much_of_its_total_only_passed(config):
    lead = item_answers(open_village(config, "fengxiang"), "finance_summary")[0]

    amounts = re.search(
        "收入不含借入款 (.+?) 元、代收代付 (.+?) 元、押金 (.+?) 元", lead.with_details
    ).groups()
    assert sum(int(amount.replace(",", "")) for amount in amounts) == 7360

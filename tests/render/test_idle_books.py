"""A book keeps its balance until it is closed, and no money is counted twice."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.render.portal.township_page import newest_books
from generator.render.village.home_money import home_money
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty

HEAD = "日期,摘要,主体,账户,类别,收入,支出,结余\n"
BANK = "01,上月结转,村委会,基本户,上月结转,,,5000"
DEPOSIT = "01,上月结转,村委会,定期存款,上月结转,,,100000"
BILL = "05,付电费,村委会,基本户,水电费,,400,"


def put(county: SmallCounty, month: int, *rows: str) -> None:
    county.put(f"finance/2026-{month:02}.csv", HEAD + "".join(f"2026-{month:02}-{row}\n" for row in rows))


def home_balance(county: SmallCounty) -> tuple[Decimal | None, str]:
    money = home_money(county.book(), "finance")
    return money.balance.value, "".join(money.notes)


def test_every_page_counts_an_idle_deposit_and_says_when_it_was_reported(county: SmallCounty):
    put(county, 7, BANK, DEPOSIT)
    put(county, 8, BANK)
    put(county, 9, BANK, BILL)
    site = county.site()

    for url in ("", "finance/2026-09/", "year/"):
        text = text_of(site, url)
        assert "104,600" in text, url
        assert "结余按2026年7月公开的100,000元计入" in text, url
        assert "的账，未计入" not in text, url
        assert "期初少了" not in text, url
    assert [books.closing for books in newest_books(county.book())] == ["104600.00"]


@pytest.mark.parametrize(
    ("rows", "listed"),
    [
        (["09,收款,村委会,基本户,内部转账,30000,,"], 35000),
        (["09,收款,村委会,基本户,存款投资,30000,,"], 35000),
        (["09,本息,村委会,基本户,利息,103250,,"], 108250),
        (["09,收款,村委会,基本户,其他收入,60000,,", "20,收款,村委会,基本户,其他收入,40000,,"], 105000),
        (["01,期初,村委会,专户,期初,,,101500"], 106500),
    ],
    ids=["transfer", "investment", "with interest", "in parts", "in an opening"],
)
def test_a_deposit_that_may_be_in_another_book_is_named_but_not_counted(county, rows: list[str], listed: int):
    put(county, 7, BANK, DEPOSIT)
    put(county, 8, BANK, *rows)
    put(county, 9, BILL, *(row for row in rows if "期初" in row))

    value, notes = home_balance(county)

    assert value == listed - 400
    assert "未计入（2026年7月还有 100,000 元）" in notes


@pytest.mark.parametrize(
    ("row", "balance"),
    [("09,收鱼塘租金,村委会,基本户,租赁收入,150000,,", 255000), ("01,期初,二组,现金,期初,,,900", 105900)],
    ids=["large rent", "a group's first book"],
)
def test_other_money_does_not_end_an_idle_deposit(county: SmallCounty, row: str, balance: int):
    put(county, 8, BANK, DEPOSIT)
    put(county, 9, BANK, row)

    assert home_balance(county)[0] == balance


@pytest.mark.parametrize(
    "rows",
    [[BANK, DEPOSIT.replace("定期存款", "存单")], ["01,上月结转,村委会,专户,上月结转,,,105000"]],
    ids=["renamed", "merged"],
)
def test_a_book_whose_exact_balance_opens_another_is_counted_once_without_a_remark(county, rows: list[str]):
    put(county, 8, BANK, DEPOSIT)
    put(county, 9, *rows)

    assert home_balance(county) == (105000, "")

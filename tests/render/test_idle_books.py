"""A book keeps its balance until it is closed, and no money is counted twice."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.render.answers.remarks.caveats import is_complete
from generator.render.answers.village_answers import item_answers
from generator.render.portal.township_page import newest_books
from generator.render.village.home_money import home_money
from generator.render.village.year.month_books import month_books
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty

HEAD = "日期,摘要,主体,账户,类别,收入,支出,结余\n"
BANK = "01,上月结转,村委会,基本户,上月结转,,,5000"
DEPOSIT = "01,上月结转,村委会,定期存款,上月结转,,,100000"
GROUP = "01,上月结转,一组,现金,上月结转,,,700"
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


def test_an_idle_deposit_adds_no_row_and_raises_no_doubt(county: SmallCounty):
    put(county, 8, BANK, DEPOSIT)
    put(county, 9, BANK, BILL)
    village = county.book()
    september = village.items["finance"][1]

    assert len(village.tables[september.path]) == 2
    assert september.findings == ()
    assert is_complete(village, [september])


def test_an_absent_group_keeps_its_balance_but_gets_no_sums_of_zero(county: SmallCounty):
    put(county, 8, BANK, GROUP)
    put(county, 9, BANK, BILL)
    village = county.book()
    september = village.items["finance"][1]

    [group] = month_books(village, september).groups

    assert [(line.label, line.value) for line in group.lines] == [("期末（2026年8月）", 700)]
    assert [finding.code for finding in september.findings] == ["balance-missing"]
    assert not is_complete(village, [september])


def test_only_the_balances_that_include_an_idle_book_mention_it(county: SmallCounty):
    put(county, 8, BANK, DEPOSIT, GROUP)
    put(county, 9, BANK, GROUP)

    answers = {answer.name: answer for answer in item_answers(county.book(), "finance")}
    names = (
        "entity_balance/村委会",
        "entity_balance/一组",
        "account_balance/定期存款",
        "account_balance/现金",
    )

    assert [answers[name].value for name in names] == [105000, 700, 100000, 700]
    assert ["2026年8月" in "".join(answers[name].remarks) for name in names] == [True, False, True, False]


@pytest.mark.parametrize(
    ("rows", "listed"),
    [
        (["09,收款,村委会,基本户,内部转账,30000,,"], 35000),
        (["09,收款,村委会,基本户,存款投资,30000,,"], 35000),
        (["09,收款,村委会,基本户,,100000,,"], 105000),
        (["09,本息,村委会,基本户,利息,103250,,"], 108250),
        (["09,收款,村委会,基本户,,150000,,"], 155000),
        (["09,支取定期,村委会,基本户,,30000,,"], 35000),
        (["09,收款,村委会,基本户,其他收入,60000,,", "20,收款,村委会,基本户,其他收入,40000,,"], 105000),
        (["01,期初,村委会,专户,期初,,,101500"], 106500),
    ],
    ids=[
        "transfer",
        "investment",
        "whole",
        "with interest",
        "with other money",
        "named",
        "in parts",
        "in an opening",
    ],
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
    [
        ("09,定期存款利息,村委会,基本户,利息,1500,,", 106500),
        ("09,收鱼塘租金,村委会,基本户,,8000,,", 113000),
        ("09,收鱼塘租金,村委会,基本户,租赁收入,150000,,", 255000),
        ("01,期初,二组,现金,期初,,,900", 105900),
    ],
    ids=["interest", "rent", "large rent", "a group's first book"],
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


def test_a_book_is_closed_by_moving_its_money_out(county: SmallCounty):
    moved = ("09,到期,村委会,定期存款,内部转账,,100000,", "09,到期,村委会,基本户,内部转账,100000,,")
    put(county, 8, BANK, DEPOSIT, *moved)
    put(county, 9, BILL)

    assert home_balance(county) == (104600, "")


def test_no_book_is_carried_over_a_missing_month(county: SmallCounty):
    put(county, 7, BANK, DEPOSIT)
    put(county, 9, BANK)

    assert home_balance(county)[0] == 5000


def test_a_balance_names_both_a_held_back_table_and_an_idle_book(county: SmallCounty):
    cash = "01,上月结转,村委会,现金,上月结转,,,300"
    put(county, 8, BANK, cash, GROUP)
    put(county, 9, cash)
    county.put("finance/2026-09--2.csv", f"{HEAD}2026-09-{BANK}\n2026-09-{BILL}9999\n")
    site = county.site()

    for url in ("", "finance/", "finance/2026-09/", "year/"):
        text = text_of(site, url)
        assert "这一期没有一组的账，未计入（2026年8月还有700元）" in text, url
        assert "待更正" in text, url


def test_a_book_is_carried_over_a_month_with_nothing_to_report(county: SmallCounty):
    put(county, 7, BANK, DEPOSIT)
    put(county, 9, BANK)
    county.register("finance,2026-08,1,本期无,会计,监委会,,,,,")

    assert home_balance(county)[0] == 105000


def test_a_deposit_that_is_listed_again_later_is_not_taken_for_a_misdated_ledger(county: SmallCounty):
    for month, rows in ((7, [DEPOSIT]), (8, [GROUP]), (9, [DEPOSIT])):
        put(county, month, *rows)

    assert not any(table.is_held_back for table in county.book().items["finance"])

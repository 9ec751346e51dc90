"""A month's page shows the money of each owner and account, and the totals cover all of them."""

from __future__ import annotations

import pytest

from generator.desk.pages.board.loudspeaker import loudspeaker_text
from generator.render.village.home_money import home_money
from generator.render.village.year.month_bill import month_bill
from generator.render.village.year.month_books import month_books
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty

HEAD = "日期,摘要,主体,账户,类别,收入,支出,结余\n"
VILLAGE = """\
2026-01-01,上月结转,村集体,基本户,上月结转,,,9000
2026-01-01,上月结转,村集体,专户,上月结转,,,500
2026-01-05,收租金,村集体,基本户,租赁收入,700,,9700
2026-01-06,转专户,村集体,基本户,内部转账,,2000,7700
2026-01-06,转专户,村集体,专户,内部转账,2000,,2500
"""
GROUPS = """\
2026-01-01,上月结转,一组,现金,上月结转,,,300
2026-01-01,上月结转,二组,现金,上月结转,,,80
2026-01-09,修渠,一组,现金,维修养护,,40,260
"""


def test_an_owners_sum_leaves_out_transfers_between_its_accounts(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + VILLAGE + GROUPS)
    village = county.book()

    [collective] = month_books(village, village.items["finance"][0]).village

    assert [line.value for line in collective.lines] == [9500, 700, 0, 10200]


def test_an_owner_that_no_file_states_has_the_name_that_its_rows_show(county: SmallCounty):
    county.put("finance/2026-01.csv", "日期,摘要,类别,收入,支出,结余\n2026-01-01,上月结转,上月结转,,,9000\n")
    county.put("finance/2026-01--groups.csv", HEAD + GROUPS)
    village = county.book()
    [unstated] = [ledger for ledger in village.items["finance"] if not ledger.slug]

    [owner] = month_books(village, unstated).village

    assert [owner.name] == list(unstated.table.column("主体")) == ["集体"]


def test_a_year_names_all_books_that_its_last_balance_leaves_out(county: SmallCounty):
    rows = [VILLAGE.splitlines()[0], *GROUPS.splitlines()[:2]]
    for month, count in (("01", 3), ("03", 2), ("05", 1)):
        county.put(f"finance/2026-{month}.csv", HEAD + "\n".join(rows[:count]).replace("-01-", f"-{month}-"))

    assert "没有一组、二组的账，未计入（原来还有380元）" in text_of(county.site(), "year/")


def test_groups_follow_the_village_in_the_order_of_their_numbers(county: SmallCounty):
    county.put("finance/2026-01.csv", HEAD + GROUPS.replace("一组", "十组") + VILLAGE)

    lines = home_money(county.book(), "finance").balance.lines

    assert [line.label for line in lines] == ["村集体", "二组", "十组"]


@pytest.mark.parametrize(("mapping", "income"), [("", 700), ("finance,类别,专项应付款,财政补助\n", 3700)])
def test_a_statements_grant_is_income_only_if_the_village_maps_it(
    county: SmallCounty, mapping: str, income: int
):
    county.put("words.csv", "item,column,word,standard\n" + mapping)
    county.put(
        "finance_summary/2026Q1.csv", "type,category,amount\n收入,租赁收入,700\n收入,专项应付款,3000\n"
    )
    village = county.book()

    assert village.sums_of(village.items["finance_summary"]).total("income") == income


def put_openings(county: SmallCounty, month: str, balances: dict[str, int]) -> None:
    for owner, balance in balances.items():
        county.put(
            f"finance/{month}{owner}.csv", f"{HEAD}{month}-01,上月结转,{owner},现金,上月结转,,,{balance}\n"
        )


def test_the_shared_balance_of_one_file_names_its_book(county: SmallCounty):
    put_openings(county, "2026-01", {"村集体": 900, "一组": 50})
    village = county.book()
    group = village.items["finance"][1]
    bill = month_bill(village, group)

    assert "（一组）" in bill.dated_balance
    assert "31日（一组）" in loudspeaker_text(village, group, bill, ())

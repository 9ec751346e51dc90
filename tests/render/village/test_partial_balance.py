"""A balance that lacks some books says whose money it is, and never makes the others look spent."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_answers
from generator.render.portal.village_balance import home_balance
from generator.render.village.home_money import home_money, left_out_periods
from generator.render.village.year.ledger_year import ledger_years
from generator.render.village.year.month_bill import month_bill
from generator.render.village.year.year_sum import year_sum
from tests.support.pages.drawing import SmallCounty

HEAD = "日期,摘要,主体,类别,收入,支出,结余\n"
VILLAGE = "01,上月结转,集体,上月结转,,,90000"
COMMITTEE = "01,上月结转,村委会,上月结转,,,5000"
COOPERATIVE = "01,上月结转,村集体,上月结转,,,80000"
FIRST = "01,上月结转,一组,上月结转,,,700"
SECOND = "01,上月结转,二组,上月结转,,,300"


def put(county: SmallCounty, stem: str, *rows: str) -> None:
    county.put(f"finance/{stem}.csv", HEAD + "".join(f"{stem[:7]}-{row}\n" for row in rows))


def hold_back_the_village(county: SmallCounty) -> None:
    put(county, "2026-08", VILLAGE, FIRST)
    put(county, "2026-09", VILLAGE.replace("90000", "95000"))
    put(county, "2026-09 一组", FIRST)


@pytest.mark.parametrize(
    ("before", "after", "owners"),
    [
        ([VILLAGE, FIRST, SECOND], [FIRST, SECOND], ("一组", "二组")),
        ([COMMITTEE, COOPERATIVE], [COMMITTEE], ("村委会",)),
        ([VILLAGE, FIRST], [VILLAGE], ()),
        ([COMMITTEE, FIRST], [COMMITTEE, FIRST], ()),
    ],
)
def test_a_balance_names_its_owners_only_if_a_village_book_is_left_out(county, before, after, owners):
    # August is missing, so no book is carried into September.
    put(county, "2026-07", *before)
    put(county, "2026-09", *after)

    assert home_balance(county.book()).only_owners == owners


def test_a_groups_money_is_not_called_the_villages(county: SmallCounty):
    hold_back_the_village(county)

    balance = item_answers(county.book(), "finance")[0]

    assert (balance.heading, balance.value) == ("一组账上还有", 700)
    assert "（只算一组）" in balance.sentence


def test_the_home_page_names_a_held_back_book_once_and_by_its_owner(county: SmallCounty):
    hold_back_the_village(county)
    village = county.book()
    money = home_money(village, "finance")

    notices = "".join((*money.notes, *left_out_periods(village, money)))

    assert notices.count("待更正") == 1
    assert "（集体）待更正" in notices


def test_a_years_sum_names_the_book_that_it_leaves_out(county: SmallCounty):
    hold_back_the_village(county)
    village = county.book()

    *_earlier, left_out, closing = year_sum(village, ledger_years(village)[0])

    assert (left_out.label, left_out.sign, left_out.value) == ("集体此前的结余", -1, 90000)
    assert (closing.label.endswith("（只算一组）"), closing.value) == (True, 700)


def test_an_absent_book_without_a_name_is_not_named_after_a_published_month(county: SmallCounty):
    put(county, "2026-08", VILLAGE, FIRST)
    put(county, "2026-09", FIRST)
    village = county.book()

    [remark] = home_money(village, "finance").notes
    [warning] = village.items["finance"][1].findings

    assert remark.startswith("这一期没有集体的账")
    assert warning.message.startswith("集体：")


def test_an_owners_figures_have_no_note_on_another_owners_idle_book(county: SmallCounty):
    put(county, "2026-08", VILLAGE, FIRST)
    put(county, "2026-09", FIRST)
    village = county.book()

    bill = month_bill(village, village.items["finance"][1])

    assert not bill.books.caveats


def test_a_note_beside_an_owners_figures_says_that_it_is_about_the_total(county: SmallCounty):
    put(county, "2026-07", VILLAGE, FIRST, SECOND)
    put(county, "2026-09", VILLAGE, FIRST)
    village = county.book()

    [caveat] = month_bill(village, village.items["finance"][1]).books.caveats

    assert caveat.startswith("就各账合计而言：这一期没有二组的账")


def test_an_opening_after_a_skipped_month_asks_for_that_month(county: SmallCounty):
    put(county, "2026-07", VILLAGE, FIRST)
    put(county, "2026-08", VILLAGE)
    put(county, "2026-09", VILLAGE, FIRST.replace("700", "950"))

    [error] = county.book().items["finance"][2].errors

    for hint in (error.hint, error.desk_hint, error.sheet_hint):
        assert hint.startswith("缺这本账2026年8月的收支")
        assert "carry" not in hint

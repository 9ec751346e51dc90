"""A balance that lacks some books says whose money it is, and never makes the others look spent."""

from __future__ import annotations

from generator.render.village.home_money import home_money, left_out_periods
from generator.render.village.year.month_bill import month_bill
from tests.support.pages.drawing import SmallCounty

HEAD = "日期,摘要,主体,类别,收入,支出,结余\n"
VILLAGE = "01,上月结转,集体,上月结转,,,90000"
FIRST = "01,上月结转,一组,上月结转,,,700"


def put(county: SmallCounty, stem: str, *rows: str) -> None:
    county.put(f"finance/{stem}.csv", HEAD + "".join(f"{stem[:7]}-{row}\n" for row in rows))


def hold_back_the_village(county: SmallCounty) -> None:
    put(county, "2026-08", VILLAGE, FIRST)
    put(county, "2026-09", VILLAGE.replace("90000", "95000"))
    put(county, "2026-09 一组", FIRST)


def test_the_home_page_names_a_held_back_book_once_and_by_its_owner(county: SmallCounty):
    hold_back_the_village(county)
    village = county.book()
    money = home_money(village, "finance")

    notices = "".join((*money.notes, *left_out_periods(village, money)))

    assert notices.count("待更正") == 1
    assert "（集体）待更正" in notices


def test_an_owners_figures_have_no_note_on_another_owners_idle_book(county: SmallCounty):
    put(county, "2026-08", VILLAGE, FIRST)
    put(county, "2026-09", FIRST)
    village = county.book()

    bill = month_bill(village, village.items["finance"][1])

    assert not bill.books.caveats

"""A flag or a note gives the words that it rests on, says each thing once, and names its rows in order."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.model.flag import Flag, in_file_order
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import contracts
from tests.support.flags.officers import roster


@pytest.mark.parametrize("word", ["余款", "结余"])
def test_an_advance_taken_as_settled_is_listed_with_the_word_and_its_row(tmp_path, word):
    lent = "2026-05-22,预支外出招商经费,其他支出,,9000,丁某"
    books = booked(tmp_path, {}, lent, f"2026-06-30,丁某交回招商经费{word},其他收入,1200,,丁某")
    [note] = OpenAdvance().examine(books)
    assert note.amount == 7_800
    assert f"「{word}」" in note.reason and "「2026年6月 财务收支」第 3 行" in note.reason
    assert "报账" not in note.reason


@pytest.mark.parametrize(("heads", "expected"), [(2, []), (8, ["flag 3600"])])
def test_those_whose_pay_is_made_up_are_not_added_to_those_paid(tmp_path, heads, expected):
    wages = "2026-06-15,发6月村干部报酬（2人）,干部报酬,,4000,"
    more = f"2026-06-28,发6月村干部报酬补差（{heads}人）,干部报酬,,{600 * heads},"
    assert said(MoreOfficersPaid(), booked(tmp_path, roster(), wages, more)) == expected


def test_a_rent_of_another_year_is_set_aside_with_that_year(tmp_path):
    files = ledger("2026-03-05,收鱼塘2025年承包费,发包收入,8000,")
    files["contracts/2026.csv"] = contracts("C1,鱼塘,田野,8000")
    [flag] = (one for one in IncomeNotBooked().find(books_of(tmp_path, files)) if isinstance(one, Flag))
    assert "2025 年的钱，没有算" in flag.message


def test_a_guest_house_s_name_alone_is_listed_and_not_asked_about(tmp_path):
    [note] = Hospitality().find(booked(tmp_path, {}, "2026-03-05,培训住宿费,其他支出,,480,县招待所"))
    assert note.amount == 480
    assert "「招待所」" in note.reason


@pytest.mark.parametrize(("summary", "word"), [("招待所餐费", "餐费"), ("检查组住招待所", "招待所")])
def test_a_meal_or_a_visitor_in_a_guest_house_is_asked_about_with_the_whole_word(tmp_path, summary, word):
    [flag] = Hospitality().find(booked(tmp_path, {}, f"2026-03-05,{summary},其他支出,,480,"))
    assert f"「{word}」" in flag.message


def test_an_officer_s_open_advance_is_called_overdue_once(tmp_path):
    books = booked(tmp_path, roster(), "2026-04-15,乙山暂借款,其他支出,,8200,乙山")
    [flag] = (one for one in village_flags(books).flags if "open-advance" in one.joined)
    assert flag.message.count("60 天") == 1


def test_a_sentence_names_rows_by_month_and_line(tmp_path):
    days = ("07-01", "07-02", "08-01")
    books = books_of(tmp_path, ledger(*(f"2026-{day},购纸,办公费,,10" for day in days)))
    rows = [entry.row for entry in reversed(books.payments)]
    assert title_of_rows(rows) == "「2026年7月 财务收支」第 3、4 行、「2026年8月 财务收支」第 3 行"


def test_rows_are_ordered_within_each_item_and_the_items_stay_as_they_came():
    given = [("pay/Q2", 10), ("finance/06", 7), ("pay/Q2", 9), ("finance/05", 8)]
    assert in_file_order(given, lambda place: place) == [given[at] for at in (2, 0, 3, 1)]

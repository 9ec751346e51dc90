"""What a matching total cannot settle is asked about."""

from __future__ import annotations

import pytest

from generator.importer.recognise.rows.row_words import Role
from tests.importer.test_proof import column, sheet
from tests.importer.test_what_books_mean import BOOK, PLAIN, lines

# No month of the sample county stands before this one.
FIRST = BOOK.replace("2026年10月", "2023年10月")
ENTRIES = ("10-03|收鱼塘承包款|12000|", "10-09|付电费||860")
TOTAL = "|合计|12000|860"
OWED = ("10-30|建材店水泥款||4200", "10-31|挖机费||3500")
LIST = ("石桥村2026年第四季度耕地地力保护补贴发放名单", "序号|组|姓名|金额|备注", "1|一组|张大山|300|")


@pytest.mark.parametrize(
    ("rows", "line"),
    [
        ((PLAIN, "10-01|上月结转||3200"), 3),
        ((PLAIN, "10-01|上月结转（赤字）|3200|"), 3),
        (("上月结余：3200元（超支）", PLAIN), 2),
    ],
)
def test_an_opening_that_may_be_a_deficit_is_asked_about(rows: tuple[str, ...], line: int):
    assert lines(sheet(FIRST, *rows, *ENTRIES), "sheet-opening-sign") == [line]


def test_a_deficit_with_a_minus_goes_in():
    report = sheet(FIRST, PLAIN, "10-01|上月结转|-3200|", *ENTRIES)

    assert column(report, "结余")[0] == "-3200.00"


def test_an_opening_among_the_expenses_goes_in_where_the_closing_proves_it():
    report = sheet(FIRST, PLAIN, "10-01|上月结转||3200", *ENTRIES, "本月结余：14340元")

    assert column(report, "结余")[0] == "3200.00"


@pytest.mark.parametrize("note", ["附：应付未付款项", "说明：以下为下月计划支出", "注：年底一起算"])
def test_entries_below_a_note_are_asked_about_although_their_total_holds(note: str):
    rows = (BOOK, PLAIN, *ENTRIES, TOTAL, note, *OWED, "|合计||7700")

    assert lines(sheet(*rows), "sheet-below-note") == [7]
    assert column(sheet(*rows, rows={("表.xlsx", "", "D7"): Role.ENTRY}), "支出")[-1] == "3500.00"


def test_an_appendix_with_the_same_heading_is_asked_about():
    report = sheet(BOOK, PLAIN, *ENTRIES, TOTAL, "", "附：应付未付款项", PLAIN, *OWED)

    assert lines(report, "sheet-below-note") == [9]


def test_a_note_at_the_foot_of_a_page_is_no_question():
    report = sheet(BOOK, PLAIN, *ENTRIES, "注：本表一式三份", PLAIN, "10-30|付水泥款||4200")

    assert column(report, "支出")[-1] == "4200.00"


@pytest.mark.parametrize(
    "figure",
    ["3万2千元", "3万5", "3万多元", "43 210.80元", "43.210,80", "三万二千元", "3200元5角", "3200.00."],
)
def test_a_balance_in_a_text_is_read_whole_or_not_at_all(figure: str):
    report = sheet(FIRST, f"上月结余：{figure}", PLAIN, *ENTRIES, TOTAL)

    assert lines(report, "sheet-figure-unread") == [2]


@pytest.mark.parametrize("figure", ["3.2万元", "32,000.00元。", "32000 2023年10月31日", "32000元，2笔收支"])
def test_a_whole_balance_in_a_text_goes_in(figure: str):
    report = sheet(FIRST, f"上月结余：{figure}", PLAIN, *ENTRIES, TOTAL)

    assert column(report, "结余")[-1] == "43140.00"


@pytest.mark.parametrize(
    ("remark", "code"),
    [("扣回去年多发50元，实发400元", "sheet-paid-differs"), ("已死亡，本月起取消", "sheet-state")],
)
def test_a_remark_against_a_households_amount_is_asked_about(remark: str, code: str):
    assert lines(sheet(*LIST, f"2|一组|李小河|450|{remark}"), code) == [4]


def test_a_remark_that_repeats_a_households_amount_is_no_question():
    assert column(sheet(*LIST, "2|一组|李小河|450|实发450元"), "金额") == ["300.00", "450.00"]

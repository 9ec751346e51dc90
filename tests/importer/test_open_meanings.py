"""What a matching total cannot settle is asked about."""

from __future__ import annotations

from generator.importer.import_results import ImportReport
from generator.read.formats.cells.row_words import Role
from tests.support.importer.cash_books import BOOK, PLAIN, lines
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import column, sheet

# No month of the sample county stands before this one.
FIRST = BOOK.replace("2026年10月", "2023年10月")
ENTRIES = ("10-03|收鱼塘承包款|12000|", "10-09|付电费||860")
TOTAL = "|合计|12000|860"
OWED = ("10-30|建材店水泥款||4200", "10-31|挖机费||3500")
LIST = ("石桥村2026年第四季度耕地地力保护补贴发放名单", "序号|组|姓名|金额|备注", "1|一组|张大山|300|")


def first_month(*rows: str) -> tuple[str, ...]:
    """Return ``rows`` under the title FIRST, with their dates in its year."""
    return (FIRST, *(f"2023-{row}" if row.startswith("10-") else row for row in rows))


def test_an_opening_that_may_be_a_deficit_is_asked_about():
    assert lines(sheet(*first_month(PLAIN, "10-01|上月结转||3200", *ENTRIES)), "sheet-opening-sign") == [3]


def test_entries_below_a_note_are_asked_about_although_their_total_holds():
    rows = (BOOK, PLAIN, *ENTRIES, TOTAL, "说明：以下为下月计划支出", *OWED, "|合计||7700")

    assert lines(sheet(*rows), "sheet-below-note") == [7]
    assert column(sheet(*rows, rows={("表.xlsx", "", "D7"): Role.ENTRY}), "支出")[-1] == "3500.00"


def test_an_appendix_with_the_same_heading_is_asked_about():
    report = sheet(BOOK, PLAIN, *ENTRIES, TOTAL, "", "附：应付未付款项", PLAIN, *OWED)

    assert lines(report, "sheet-below-note") == [9]


def test_a_note_at_the_foot_of_a_page_is_no_question():
    report = sheet(BOOK, PLAIN, *ENTRIES, "注：本表一式三份", PLAIN, "10-30|付水泥款||4200")

    assert column(report, "支出")[-1] == "4200.00"


def test_a_balance_in_a_text_is_read_whole_or_not_at_all():
    figure = "3万2千元"
    report = sheet(*first_month(f"上月结余：{figure}", PLAIN, *ENTRIES, TOTAL))

    assert lines(report, "sheet-figure-unread") == [2]


def test_a_whole_balance_in_a_text_goes_in():
    figure = "3.2万元"
    report = sheet(*first_month(f"上月结余：{figure}", PLAIN, *ENTRIES, TOTAL))

    assert column(report, "结余")[-1] == "43140.00"


def test_a_remark_against_a_households_amount_is_asked_about():
    remark = "扣回去年多发50元，实发400元"
    assert lines(sheet(*LIST, f"2|一组|李小河|450|{remark}"), "remark-differs") == [4]


def test_totals_do_not_prove_an_opening_that_nothing_else_bears_out():
    (table,) = sheet(*first_month(PLAIN, "10-01|上月结转|3200|", *ENTRIES, TOTAL)).placed

    assert table.is_sound
    assert table.verdict.status() == "未核对：各笔与表上的合计相符，但上月结余没有别的数可以对"


def lists_named(*names: str) -> ImportReport:
    people = (("张大山", "李小河"), ("王树林", "赵田生"))
    title = ["石桥村2026年第四季度补贴发放名单"]
    sheets = ([title, ["序号", "姓名", "金额"], [1, first, 300], [2, other, 80]] for first, other in people)
    return put(*((f"{name}.xlsx", xlsx(rows)) for name, rows in zip(names, sheets, strict=True)))


def test_lists_that_are_named_after_two_subsidies_are_not_joined():
    report = lists_named("独生子女奖励", "残疾人两项补贴")

    names = {table.draft.item.scheme_named(table.draft.slug) for table in report.placed}
    assert (errors(report), names) == ([], {"独生子女奖励", "残疾人两项补贴"})

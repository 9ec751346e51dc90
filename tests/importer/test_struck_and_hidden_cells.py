"""What the clerk struck out, hid, or wrote in white or red is not published without her answer or a proof."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest
import xlwt
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Font

from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.staging.verdict import GivenFigure
from generator.read.formats.cells.row_words import Role
from tests.support.importer.making import repacked, xls, xlsx
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import LEDGER, LIST, cell, column
from tests.support.sample import sample_with, since_august

BOOK = (
    LEDGER,
    "日期|摘要|收入|支出|备注",
    "10-01|上月结转|130396.47||",
    "10-09|收堰塘承包费|6000||",
    "10-12|付水泥款||1500|补签",
    "10-20|付保洁工资||1600|",
)
CLOSING = "|本月结余|133296.47||"
HOUSEHOLDS = (LIST, "序号|姓名|金额", "1|甲某一|300", "2|甲某二|450", "3|甲某三|520", "|合计|1270")


def cells(rows):
    return [[cell(text) for text in row.split("|")] for row in rows]


def imported(change, lines=BOOK, **wishes):
    return put(("表.xlsx", xlsx(cells(lines), after=lambda book: change(book.active))), **wishes)


def with_font(places, **font):
    def change(page):
        for row in page[places]:
            for styled in row:
                styled.font = Font(**font)

    return change


def hide_rows(page):
    page.row_dimensions[4].hidden = True
    page.row_dimensions[5].hidden = True


def filter_rows(page):
    page.auto_filter.ref = "A2:E6"
    page.auto_filter.add_filter_column(1, ["付保洁工资"])
    hide_rows(page)


def hide_remarks(page):
    page.column_dimensions["E"].hidden = True


def strike_word(page):
    page["B5"] = CellRichText("付水泥款", TextBlock(InlineFont(strike=True), "修路"))


def with_rule(**font):
    def change(page):
        page.conditional_formatting.add("A5:E6", FormulaRule(formula=['$E5="*"'], font=Font(**font)))

    return change


strike_row = with_font("A5:E5", strike=True)
redden = with_font("D5:D5", color="FFFF0000")
strike_by_rule = with_rule(strike=True)
redden_by_rule = with_rule(color="FFFF0000")
CHANGES = [
    (strike_row, "A5:sheet-struck-cells"),
    (with_font("D5:D5", strike=True), "D5:sheet-struck-cells"),
    (with_font("D5:D5", color="FFFFFFFF"), "D5:sheet-struck-cells"),
    (filter_rows, "A4:sheet-hidden-rows"),
    (strike_by_rule, "A5:sheet-struck-by-rule"),
    (redden_by_rule, "D5:sheet-red-figure"),
]


@pytest.mark.parametrize(("change", "question"), CHANGES)
def test_one_question_stops_the_import_until_its_cell_is_answered(change, question):
    answer = {("表.xlsx", "", question.partition(":")[0]): Role.ENTRY}

    assert errors(imported(change)) == [question]
    assert column(imported(change, rows=answer), "支出")[-2] == "1500.00"


@pytest.mark.parametrize("change", [strike_by_rule, redden])
def test_a_typed_closing_balance_or_a_figure_from_outside_proves_the_row(change):
    assert errors(imported(change, (*BOOK, CLOSING))) == []
    assert errors(imported(change, figures=(GivenFigure(Decimal("133296.47")),))) == []


@pytest.mark.parametrize(
    ("change", "question"),
    [(strike_word, "B5:sheet-struck-cells"), (hide_rows, "A4:sheet-hidden-rows")],
)
def test_a_proof_does_not_cover_what_is_struck_out_or_hidden(change, question):
    assert errors(imported(change, (*BOOK, CLOSING))) == [question]


def test_an_answer_at_the_first_cell_of_the_first_red_row_covers_all_red_rows():
    report = imported(with_font("C4:D5", color="FFFF0000"), rows={("表.xlsx", "", "A4"): Role.ENTRY})

    assert (column(report, "收入")[-3], column(report, "支出")[-2]) == ("6000.00", "1500.00")
    assert [question.finding.facts["covers"] for question in report.placed[0].answered] == [[3, 4]]


def test_a_red_amount_is_not_reversible_where_its_sign_gives_its_side():
    lines = (LEDGER, "日期|摘要|金额", "10-02|收承包费|100", "10-03|收场地费|200", "10-04|付电费|-50")

    records = imported(with_font("C4:C4", color="FFFF0000"), lines).placed[0].draft.records

    assert [record.is_reversible for record in records if record.red_column] == [False]


def test_a_closing_balance_that_is_a_formula_proves_nothing():
    content = xlsx(cells((*BOOK, CLOSING)), after=lambda book: redden(book.active))
    formula = b"<f>C3+C4-D5-D6</f><v>133296.47</v>"
    content = repacked(content, lambda _name, part: part.replace(b"<v>133296.47</v>", formula))

    assert errors(put(("表.xlsx", content))) == ["D5:sheet-red-figure"]


@pytest.mark.parametrize("lines", [HOUSEHOLDS, HOUSEHOLDS[:-1]], ids=["total", "no total"])
def test_only_a_figure_from_outside_proves_a_red_amount_in_a_list(lines):
    red = with_font("C4:C4", color="FFFF0000")

    assert errors(imported(red, lines)) == ["C4:sheet-red-figure"]
    assert errors(imported(red, lines, figures=(GivenFigure(Decimal(1270)),))) == []


def test_a_hidden_column_is_asked_about_even_in_a_proved_ledger():
    assert errors(imported(hide_remarks, (*BOOK, CLOSING))) == ["E2:sheet-hidden-columns"]


@pytest.mark.parametrize(("name", "remark"), [("", ""), ("备注", "补签")])
def test_a_hidden_column_is_left_out_or_published_as_the_clerk_answers(name, remark):
    report = imported(hide_remarks, confirmed=ColumnMapping(columns={"备注": name}))

    assert column(report, "备注")[-2] == remark


def test_answers_are_not_asked_for_again(tmp_path):
    def change(book):
        hide_rows(book.active)
        hide_remarks(book.active)

    config = load_config(since_august(sample_with(tmp_path, "finance")))
    files = [("表.xlsx", xlsx(cells((*BOOK, "10-25|付电费（未付）||80|")), after=change))]
    rows = {("表.xlsx", "", "A4"): Role.ENTRY, ("表.xlsx", "", "B7"): Role.ENTRY}
    answers = ImportOptions(rows=rows, confirmed=ColumnMapping(columns={"备注": "备注"}))
    assert errors(import_tables(files, config, answers, date(2026, 12, 18))) == []

    assert errors(import_tables(files, config, ImportOptions(), date(2026, 12, 18))) == []


def test_a_row_of_an_old_workbook_that_is_struck_out_is_asked_about():
    style = xlwt.easyxf("font: struck_out on")

    def after(book):
        for index, value in enumerate(cells(BOOK)[4]):
            if value is not None:
                book.get_sheet(0).write(4, index, value, style)

    content = xls([*cells(BOOK)[:4], []], after=after)

    assert errors(put(("表.xls", content))) == ["A5:sheet-struck-cells"]


def test_hidden_rows_and_columns_of_an_old_workbook_are_asked_about():
    def hide(book):
        book.get_sheet(0).row(3).hidden = True
        book.get_sheet(0).col(4).hidden = True

    report = put(("表.xls", xls(cells(BOOK), after=hide)))

    assert errors(report) == ["E2:sheet-hidden-columns", "A4:sheet-hidden-rows"]

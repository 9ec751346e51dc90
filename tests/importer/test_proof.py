"""Words propose, arithmetic proves, and the clerk confirms what neither can."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.importer.dispositions.cell_dispositions import (
    Disposition,
    classify_cells,
    without_disposition,
)
from generator.importer.staging.verdict import GivenFigure, TableSums
from generator.read.formats.cells.grid import Grid, text_cell
from generator.read.formats.cells.row_words import Role
from generator.read.grids.cell_findings import FindingFactory
from tests.support.importer.making import xlsx
from tests.support.importer.outcomes import errors, put
from tests.support.importer.sheets import LEDGER, LIST, PLAIN, cell, column, hint, reading_in, sheet

CLOSING = "133296.47"


def test_last_month_s_closing_in_the_first_row_is_the_opening_whatever_its_words():
    label = "老底子"
    report = sheet(LEDGER, PLAIN[0], f"10-01|{label}|130396.47|", *PLAIN[1:])

    assert column(report, "收入") == ["", "6000.00", "", ""]
    assert column(report, "结余")[-1] == CLOSING


@pytest.mark.parametrize(
    "rows",
    [("|月计|6000|3100",), ("|本月结存||133296.47", "|合计|6000|136396.47"), ("本月结余：133,296.47元",)],
    ids=str,
)
def test_totals_and_closings_prove_the_entries_and_are_none_of_them(rows: tuple[str, ...]):
    opening = ("|上月结存|130396.47|",) if "136396.47" in rows[-1] else ()
    rows = tuple(row.replace("合计|6000|136", "合计|136396.47|136") for row in rows)

    report = sheet(LEDGER, PLAIN[0], *opening, *PLAIN[1:], *rows)

    assert column(report, "结余")[-3:] == ["136396.47", "134896.47", CLOSING]
    assert report.placed[0].is_proved


def test_the_parts_of_a_payment_are_not_added_to_it():
    report = sheet(LEDGER, PLAIN[0], "10-09|付维修款||3000", "|其中：材料费||2000", "|人工费||1000", PLAIN[2])

    assert column(report, "支出") == ["3000.00", "1500.00"]


def test_sums_above_their_groups_are_no_households_and_name_the_groups():
    report = sheet(
        LIST,
        "序号|姓名|金额",
        "|石桥村|1320",
        "|一组|880",
        "1|田某甲|550",
        "2|李某乙|330",
        "|二组|440",
        "3|王某丙|440",
    )

    assert column(report, "组") == ["一组", "一组", "二组"]
    assert reading_in(report).figures == "共 3 户，合计 1,320 元"


TWO_READINGS = (LEDGER, PLAIN[0], "10-09|砂石||330", "10-09|水管||220", "10-09|路灯||550")


def test_two_readings_that_both_add_up_make_one_question_and_no_record():
    report = sheet(*TWO_READINGS)

    assert errors(report) == ["D5:sheet-row-doubt"]
    assert [table.is_sound for table in report.placed] == [False]


@pytest.mark.parametrize(("role", "count"), [(Role.ENTRY, 3), (Role.OTHER, 2)])
def test_the_clerk_s_answer_settles_a_row(role: Role, count: int):
    assert len(column(sheet(*TWO_READINGS, rows={("表.xlsx", "Sheet1", "D5"): role}), "支出")) == count


@pytest.mark.parametrize(
    ("row", "expected", "likely"),
    [
        ("|合计|6000|1600", "D6:sheet-total", "第 4 行"),
        ("|本月结余|136496.47|", "C6:sheet-total-balance", "第 5 行的两倍"),
    ],
)
def test_a_difference_within_the_sheet_stops_it_and_points_at_the_likely_row(
    row: str, expected: str, likely: str
):
    report = sheet(LEDGER, *PLAIN, row)

    assert errors(report) == [expected]
    assert likely in hint(report)
    assert not report.placed[0].is_sound


def test_a_total_that_leaves_out_the_first_day_is_wrong():
    assert errors(sheet(LEDGER, *PLAIN, "10-20|付电费||300", "|本月合计|6000|1900")) == ["D7:sheet-total"]


def test_an_opening_in_the_title_must_be_the_one_that_the_balances_start_from():
    report = sheet(LEDGER, "上月结余：130000", f"{PLAIN[0]}|余额", f"{PLAIN[1]}|136396.47")

    assert errors(report) == ["A2:sheet-opening-differs"]


def test_a_figure_above_the_heading_that_nothing_explains_is_asked_about():
    assert errors(sheet(LEDGER, "手头|98000", *PLAIN)) == ["B2:sheet-figure-unplaced"]


def test_half_a_sheet_is_stopped():
    assert errors(sheet(LEDGER, *PLAIN, "第1页 共2页")) == ["6:sheet-half"]


def test_a_total_of_one_side_does_not_prove_the_other():
    (table,) = sheet(LEDGER, *PLAIN, "|支出合计||3100").placed

    assert table.is_sound
    assert not table.is_proved


def test_a_difference_from_the_passbook_stops_a_sheet_unless_it_has_a_reason():
    refused = sheet(LEDGER, *PLAIN, figures=[GivenFigure(Decimal("134896.47"))])
    (explained,) = sheet(LEDGER, *PLAIN, figures=[GivenFigure(Decimal("134896.47"), (), "工资未兑付")]).placed

    assert errors(refused) == [":sheet-given-differs"]
    assert explained.is_sound
    assert not explained.is_proved
    assert explained.verdict.tallies[0].outstanding().endswith("相差 1,600.00：工资未兑付")


@pytest.mark.parametrize(("paid", "agrees"), [("850", True), ("500", False)])
def test_one_payment_proves_the_schemes_that_add_up_to_it(paid: str, agrees: bool):
    rows = ("姓名|补贴项目|金额", "田某甲|耕地地力保护补贴|500", "田某乙|农机购置补贴|350")

    report = sheet("石桥村2026年第四季度补贴发放公示表", *rows, figures=[GivenFigure(Decimal(paid))])

    assert [(table.is_sound, table.is_proved) for table in report.placed] == [(agrees, agrees)] * 2


def test_a_figure_for_an_account_that_the_sheet_lacks_stops_it():
    report = sheet(LEDGER, *PLAIN, figures=[GivenFigure(Decimal(CLOSING), ("现金",))])

    assert errors(report) == [":sheet-given-unplaced"]


@pytest.mark.parametrize(("heading", "below"), [("金额", "注：本表金额单位为万元。"), ("金额/万元", "")])
def test_a_unit_counts_wherever_it_stands(heading: str, below: str):
    report = sheet(
        LIST, f"姓名|{heading}", "田某甲|0.055", below, confirmed=ColumnMapping({"金额/万元": "金额"})
    )

    assert column(report, "金额") == ["550.00"]


def test_ten_thousands_in_one_entry_are_asked_about():
    assert [
        code.partition(":")[2]
        for code in errors(sheet(LEDGER, f"{PLAIN[0]}|备注", "10-09|收征地款32.5万元|32.5||"))
    ] == ["sheet-units-differ"]


@pytest.mark.parametrize("last", [f"10-31|村里的款||{CLOSING}", "10-31|村里的款||133269.47"])
def test_a_last_payment_that_empties_the_account_is_asked_about_whatever_its_words(last: str):
    assert errors(sheet(LEDGER, *PLAIN, last)) == ["D6:sheet-row-doubt"]


def test_a_first_receipt_near_the_last_balance_is_questioned():
    assert errors(sheet(LEDGER, PLAIN[0], "10-01|原有款|146744.53|", *PLAIN[1:])) == ["C3:sheet-row-doubt"]


def test_a_list_must_have_the_households_and_the_sum_that_it_states():
    assert errors(sheet(LIST, "序号|姓名|金额", "1|田某甲|550", "2|李某乙|330", "合计|5户|880")) == [
        "B5:sheet-households"
    ]


def test_a_wrong_total_of_a_column_that_is_not_imported_stops_the_import():
    rows = ("田某甲|300|0|300", "李某乙|500|50|450", "合计|850|50|750")

    paid = ColumnMapping({"实发金额": "金额"})

    assert errors(sheet(LIST, "姓名|应发金额|扣款|实发金额", *rows, confirmed=paid)) == ["B5:sheet-total"]


def test_a_column_without_a_unit_beside_one_in_ten_thousands_is_asked_about():
    report = sheet(LEDGER, "日期|摘要|收入（万元）|支出", "10-09|收征地款|1.2|", "10-12|付电费||0.08")

    assert errors(report) == ["D2:sheet-units-differ"]


@pytest.mark.parametrize(
    ("note", "expected"),
    [("注：月底还剩133296.47元。", []), ("注：本月收入1笔，支出3笔。", ["A6:sheet-entries"])],
)
def test_a_note_stops_a_ledger_only_with_a_figure_that_contradicts_it(note: str, expected: list[str]):
    assert errors(sheet(LEDGER, *PLAIN, note)) == expected


def test_numbered_sections_with_their_sums_tell_the_sides():
    rows = ("一||上月结余|130396.47", "二||本月收入|6000", "1|10-09|承包费|6000", "三||本月支出|3100")
    payments = ("1|10-12|水泥|1500", "2|10-20|保洁|1600", f"四||本月结余|{CLOSING}")

    report = sheet(LEDGER, "序号|日期|项目|金额", *rows, *payments)

    assert column(report, "支出") == ["", "", "1500.00", "1600.00"]
    assert report.placed[0].is_proved


def test_two_sides_that_are_each_numbered_from_one_are_numbered_anew():
    rows = ("序号|日期|收入项目|金额|序号|日期|支出项目|金额", "1|10-04|门面房租|3600|1|10-15|办公用品|215")

    assert column(sheet(LEDGER, *rows), "序号") == ["001", "002"]


def test_debit_and_credit_are_read_in_the_sense_that_the_sheet_shows():
    assert column(
        sheet(
            LEDGER,
            "交易日期|摘要|借方发生额|贷方发生额|对方户名",
            "10-09|甲||6000|某场",
            "10-20|乙|1600||某队",
        ),
        "收入",
    ) == ["6000.00", ""]


def test_debit_and_credit_are_questioned_when_nothing_explains_them():
    credit = "甲"
    debit = "乙"
    report = sheet(LEDGER, "日期|摘要|借方|贷方", f"10-09|{credit}||6000", f"10-20|{debit}|1600|")

    assert errors(report) == ["C2:sheet-sides-open", "D2:sheet-sides-open"]


def test_an_entry_on_both_sides_must_be_split():
    report = sheet(LEDGER, *PLAIN, "10-21|代收代付水费|70|90", rows={("表.xlsx", "Sheet1", "C6"): Role.ENTRY})

    assert [code.partition(":")[2] for code in errors(report)] == ["sheet-amount-both"]


def test_every_filled_cell_has_exactly_one_fate():
    report = sheet(LEDGER, f"{PLAIN[0]}|经手人", f"{PLAIN[1]}|向某甲", *PLAIN[2:], "|合计|6000|3100")

    counts = {
        disposition: sum(span.count for _file, span in report.dispositions if span.disposition is disposition)
        for disposition in Disposition
    }

    assert counts == {
        Disposition.TAKEN: 9,
        Disposition.UNDERSTOOD: 1 + 5 + 3,
        Disposition.LEFT_OUT: 1,
        Disposition.OPEN: 0,
    }


def test_a_figure_beside_a_total_that_is_none_of_its_sums_has_no_fate():
    report = sheet(LEDGER, f"{PLAIN[0]}|备注", *PLAIN[1:], "|合计|6000|3100|98000")

    assert errors(report) == ["E6:sheet-figure-unplaced"]


def test_a_table_is_not_written_while_another_part_of_its_sheet_has_an_error():
    report = sheet(LEDGER, *PLAIN, rows={("表.xlsx", "另一张", "D5"): Role.OTHER})

    assert [table.is_sound for table in report.placed] == [False]


def test_a_cell_that_no_reading_accounts_for_stops_the_import():
    grid = Grid("表", [[text_cell("收租"), text_cell("500")]])

    account = classify_cells(grid, [0], {0: [{0: "摘要"}]}, ())

    findings = without_disposition(account, (), FindingFactory("表.xlsx", "表", bool))
    assert [(finding.cell, finding.finding.code) for finding in findings] == [("B1", "sheet-cell-outside")]
    assert findings[0].finding.is_error


def test_the_filing_columns_of_a_bank_s_export_draw_no_reminder():
    report = sheet(LEDGER, f"{PLAIN[0]}|交易渠道|对手信息", f"{PLAIN[1]}|网银|某养殖场")

    assert "sheet-heading-left" not in [finding.finding.code for _file, finding in report.all_findings()]
    assert [
        span.cells for _file, span in report.dispositions if span.disposition is Disposition.LEFT_OUT
    ] == [
        "E3",
        "F3",
    ]


def test_a_month_without_balances_continues_from_the_same_import():
    october = xlsx([[cell(text) for text in row.split("|")] for row in (LEDGER, *PLAIN)])
    november = xlsx(
        [
            [LEDGER.replace("10月", "11月")],
            ["日期", "摘要", "收入", "支出"],
            ["2026-11-03", "付电费", None, 96.47],
        ]
    )

    report = put(("十一月.xlsx", november), ("十月.xlsx", october))

    assert errors(report) == []
    assert [table.rows()[-1]["结余"] for table in report.placed] == ["133200.00", CLOSING]


@pytest.mark.parametrize(
    ("heading", "rows", "is_proved"),
    [
        ("村集体银行存款收支明细;日期|摘要|收入|支出", "1-6|租金|70|;1-7|利息|20|;1-8|纸||30", False),
        ("财务收支公布表;项目|金额", "收入|;租金|70;利息|20;收入合计|90;支出|;纸|12;电|18;支出合计|30", True),
    ],
)
def test_stated_totals_prove_a_table_without_balances(heading: str, rows: str, is_proved: bool):
    [table] = sheet(*f"青石村2020年1月{heading};{rows}".split(";")).placed

    assert [sums.result for sums in table.verdict.tallies] == [90, 30]
    assert table.is_proved == is_proved


def test_a_closing_balance_for_a_ledger_without_an_opening_asks_for_the_opening():
    rows = ("日期|摘要|收入|支出", "2016-03-09|捐款|2000|", "2016-03-21|买书||1890")

    report = sheet(
        LEDGER.replace("2026年10月", "2016年3月"), *rows, figures=[GivenFigure(Decimal("23334.60"))]
    )

    assert errors(report) == [":opening-missing"]


def test_a_difference_of_less_than_a_fen_is_not_rounded_away():
    sums = TableSums((), Decimal("100.004"), given=GivenFigure(Decimal(100), reason="尾差"))

    assert "0.004" in sums.outstanding()


def test_an_answer_about_a_cell_that_is_not_there_is_an_error():
    assert ":sheet-row-answer" in errors(
        sheet(LEDGER, *PLAIN, rows={("表.xlsx", "另一张", "D5"): Role.OTHER})
    )


def test_a_converted_unit_is_read_back():
    report = sheet(LIST, "单位：万元", "姓名|金额", "田某甲|0.055")

    assert "sheet-unit-applied" in [finding.finding.code for _file, finding in report.read_back()]


def test_a_figure_above_a_list_is_left_out_with_a_reminder():
    report = sheet(LIST, "上级下达|98000", "姓名|金额", "田某甲|550")

    assert column(report, "金额") == ["550.00"]
    assert "sheet-above-heading" in [finding.finding.code for _file, finding in report.all_findings()]

"""Ledgers as banks and accounting programs export them: each entry goes in once, and on its side."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from tests.support.importer.columns import column, imported, stops

# The sample's account closes September with 130396.47.
BOOK = "石桥村村集体2026年10月银行存款日记账"
BOTH = [("6000.00", ""), ("", "1600.00")]
IN, OUT = "2026-10-09,堰塘承包费", "2026-10-20,付水泥款"


def sides(report: ImportReport) -> list[tuple[str, str]]:
    entries = zip(column(report, "收入"), column(report, "支出"), strict=True)
    return [entry for entry in entries if any(entry)]


@pytest.mark.parametrize(
    "sheet",
    [
        f"日期,摘要,方向,金额,余额;{IN},借,6000,136396.47;{OUT},贷,1600,134796.47",
        f"日期,摘要,方向,金额,余额;{IN},贷,6000,136396.47;{OUT},借,1600,134796.47",
        f"日期,摘要,金额,余额;{IN},-6000,136396.47;{OUT},1600,134796.47",
        f"记账日期,摘要,借方金额（支出）,贷方金额（收入）;{IN},,6000;{OUT},1600,",
        f"日期,摘要,金额,方向,余额;{IN},6000,借,136396.47;{OUT},1600,借,134796.47",
        f"日期,收入项目,金额,支出项目,金额;{IN},6000,,;2026-10-20,,,付水泥款,1600",
    ],
)
def test_each_entry_stands_on_the_side_that_the_sheet_proves(sheet: str):
    report = imported(BOOK, sheet)

    assert (stops(report), sides(report)) == ([], BOTH)


def test_credit_is_income_in_what_is_plainly_a_banks_export():
    marks = ("C,6000", "D,-1600")
    sheet = f"交易日期,摘要,借贷,交易金额;{IN},{marks[0]};{OUT},{marks[1]}"
    report = imported("石桥村村集体2026年10月银行流水", sheet)

    assert (stops(report), sides(report)) == ([], BOTH)


def test_mixed_signs_under_new_headings_are_asked_about_once():
    sheet = f"交易日期,用途,交易金额;{IN},6000.00;{OUT},-1600.00"
    answered = imported(BOOK, sheet, 交易金额="收入")

    assert stops(imported(BOOK, sheet)) == ["2:mapping-proposed", "C2:amount-direction"]
    assert (stops(answered), sides(answered)) == ([], BOTH)


def test_amounts_that_all_have_a_minus_are_expenses():
    report = imported(BOOK, f"日期,摘要,交易金额;2026-10-08,电费,-300;{OUT},-1600")

    assert (stops(report), sides(report)) == ([], [("", "300.00"), ("", "1600.00")])


def test_a_first_entry_without_a_balance_before_it_is_asked_about_at_its_cell():
    report = imported(BOOK, f"日期,摘要,金额,余额;{IN},6000,9000;{OUT},1600,7400")

    assert "C3:sheet-side-open" in stops(report)


def test_debit_and_credit_that_nothing_explains_are_asked_about_once():
    sheet = f"日期,摘要,方向,金额;{IN},借,6000;{OUT},贷,1600"

    assert stops(imported(BOOK, sheet)) == ["2:mapping-proposed", "C2:sheet-debit-unknown"]
    assert sides(imported(BOOK, sheet, 借="收入")) == BOTH


def test_an_income_and_an_expense_under_one_date_are_not_made_one_record():
    report = imported(BOOK, f"日期,收入项目,收入金额,支出项目,支出金额;{IN},6000,付水泥款,1600")

    assert "3:sheet-two-entries" in stops(report)


@pytest.mark.parametrize(
    "sheet",
    [
        f"日期,摘要,凭证号,科目,借方,贷方;{IN},记-1,102 银行存款,6000,;{IN},记-1,501 经营收入,,6000;"
        f"{OUT},记-2,公益支出,1600,;{OUT},记-2,银行存款-基本户,,1600;,合计,,,7600,7600",
        f"日期,摘要,科目,借方,贷方;{IN},银行存款,6000,;,,经营收入,,5000;,,经营收入,,1000;"
        f"{OUT},在建工程,1600,;,,银行存款,,1600;2026-10-31,计提折旧,管理费用,90,;,,累计折旧,,90",
        f"日期,摘要,借方科目,贷方科目,金额;{IN},银行存款,经营收入,6000;{OUT},在建工程,银行存款,1600",
    ],
)
def test_a_list_of_vouchers_becomes_the_lines_of_the_bank_alone(sheet: str):
    report = imported("石桥村村集体2026年10月明细账", sheet)

    assert (stops(report), sides(report), column(report, "账户")) == ([], BOTH, ["银行", "银行"])
    assert column(report, "摘要") == ["堰塘承包费", "付水泥款"]


@pytest.mark.parametrize(
    ("sheet", "row"),
    [
        (f"日期,摘要,科目,金额;{IN},银行存款,6000;{IN},经营收入,6000", 3),
        (f"日期,摘要,科目,借方,贷方;{IN},基本户,6000,;{IN},经营收入,,6000;{OUT},在建工程,1600,", 3),
        (f"日期,摘要,借方,贷方;{IN},6000,;{IN},,6000;{OUT},1600,;{OUT},,1600", 3),
    ],
)
def test_vouchers_that_cannot_be_reduced_get_one_refusal(sheet: str, row: int):
    report = imported(BOOK, sheet)

    assert (stops(report), sides(report)) == ([f"{row}:sheet-vouchers"], [])


def test_kind_and_number_of_a_voucher_are_joined():
    sheet = "2026年,,凭证,,摘要,收入,支出;月,日,字,号,,,;10,9,记,1,堰塘承包费,6000,"
    report = imported(BOOK, sheet, ["A2:B2", "C2:D2", "E2:E3", "F2:F3", "G2:G3"])

    assert (stops(report), column(report, "凭证号")) == ([], ["记-1"])


DIGITS = "日期,摘要,收入金额,,,,,,支出金额,,,,,;,,千,百,十,元,角,分,千,百,十,元,角,分"


def test_an_amount_with_a_column_for_each_digit_is_one_amount():
    sheet = f"{DIGITS};{IN},6,0,0,0,0,0,,,,,,;{OUT},,,,,,,¥,1,6,0,5,0;,合计,6,0,0,0,0,0,,1,6,0,5,0"
    report = imported(BOOK, sheet, ["A2:A3", "B2:B3", "C2:H2", "I2:N2"])

    assert (stops(report), sides(report)) == ([], [("6000.00", ""), ("", "160.50")])


def test_digits_with_a_gap_are_no_amount():
    report = imported(BOOK, f"{DIGITS};{IN},6,,0,0,0,0,,,,,,", ["A2:A3", "B2:B3", "C2:H2", "I2:N2"])

    assert stops(report)[0] == "C4:sheet-amount"


def test_sums_by_category_are_a_statement_and_no_entries():
    sheet = "项目,金额;一、上月余额,100;二、本月总收入,90;1.补助,90;三、本月总支出,30;四、本月余额,160"

    report = imported("石桥村2026年10月财务收支情况公布表", sheet)

    assert (stops(report), [table.draft.item.name for table in report.placed]) == ([], ["finance_summary"])


def test_sums_under_a_ledger_s_heading_get_one_message_that_asks_for_the_entries():
    sheet = "摘要,金额;一、上月余额,100;二、本月总收入,90;1.补助,90;三、本月总支出,30;四、本月余额,160"

    assert stops(imported("石桥村2026年10月财务收支明细", sheet)) == ["4:sheet-category-sums"]


def test_amounts_without_any_side_are_asked_about_once():
    sheet = f"日期,摘要,金额;2026-10-08,电费,300;{OUT},1600"

    assert stops(imported(BOOK, sheet)) == ["2:mapping-proposed", "C2:sheet-side-unknown"]
    assert sides(imported(BOOK, sheet, 金额="支出")) == [("", "300.00"), ("", "1600.00")]

"""A voucher register gives the same classified entries whether it is committed or imported."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.read.tables.csv_file import read_as_shown
from generator.read.tables.table_reader import TableReader
from tests.support.importer.outcomes import put
from tests.support.readers.committing import committed, errors_of

HEADER = "日期,凭证号,摘要,科目名称,借方金额,贷方金额"
Entry = tuple[str, str, int]


def register(*lines: str, header: str = HEADER) -> str:
    """Return a register of one voucher. Its date, number and description are on the first line only."""
    first, *rest = lines
    rows = [f"2026-10-09,记-1,收租金,{first}", *(f",,,{line}" for line in rest)]
    return "\n".join(("石桥村村集体2026年10月凭证序时簿", header, *rows, ""))


def by_commit(text: str) -> list[Entry]:
    record = committed(text)
    # The month before has no cash book to continue, and no closing balance proves a minus sign.
    assert {code for _line, code in errors_of(record)} <= {"opening-missing", "reversal-untold"}
    table = record.table
    amounts = (came - went for came, went in zip(table.amounts("收入"), table.amounts("支出"), strict=True))
    return list(zip(table.texts["账户"], table.texts["类别"], map(int, amounts), strict=True))


def by_import(text: str) -> list[Entry]:
    (table,) = put(("凭证.csv", text.encode())).placed
    return [(record.cells["账户"], record.category, int(record.net_amount)) for record in table.draft.records]


WORKFLOWS = pytest.mark.parametrize("read", [by_commit, by_import])


@WORKFLOWS
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["银行存款,9600,", "应付款,,9600"], [("银行", "应付款", 9600)]),
        (["银行存款,-500,", "经营收入,,-500"], [("银行", "经营收入", -500)]),
        (["应付款-覃某庚,60,", "应付款-何秀英,40,", "银行存款,,100"], [("银行", "应付款", -100)]),
    ],
)
def test_the_other_side_of_a_voucher_classifies_its_entry(read, lines: list[str], expected: list[Entry]):
    assert read(register(*lines)) == expected


@WORKFLOWS
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (
            ["库存现金,700,", "其他支出,2,", "银行存款,,702"],
            [("现金", "内部转账", 700), ("银行", "其他支出", -2), ("银行", "内部转账", -700)],
        ),
        (
            ["管理费用,10,", "公益支出,20,", "银行存款,,20", "库存现金,,10"],
            [("银行", "公益支出", -20), ("现金", "管理费用", -10)],
        ),
    ],
)
def test_a_voucher_is_divided_where_its_amounts_prove_the_parts(read, lines: list[str], expected):
    assert read(register(*lines)) == expected


@WORKFLOWS
def test_a_voucher_whose_amounts_prove_no_division_stays_unclassified(read):
    text = register("银行存款,900,", "管理费用,100,", "经营收入,,600", "应付款,,400")

    assert read(text) == [("银行", "未分类", 900)]


@WORKFLOWS
@pytest.mark.parametrize(
    ("columns", "lines"),
    [
        ("科目,方向,金额", ["银行存款,借,900", "经营收入,贷,100", "应付款,贷,800"]),
        ("科目编码,科目名称,借方,贷方", ["10201,基本户,900,", "501,经营收入,,100", "211,应付款,,800"]),
    ],
)
def test_other_layouts_are_divided_alike(read, columns: str, lines: list[str]):
    text = register(*lines, header=f"日期,凭证号,摘要,{columns}")

    assert read(text) == [("银行", "经营收入", 100), ("银行", "应付款", 800)]


def test_a_register_may_begin_with_an_opening_balance():
    text = register("银行存款,900,", "经营收入,,900").replace(
        f"{HEADER}\n", f"{HEADER}\n2026-10-01,,上月结转,银行存款,130396.47,\n"
    )

    assert committed(text).table.column("结余")[-1] == Decimal("131296.47")


def test_a_voucher_that_does_not_balance_gets_the_same_finding_in_both_workflows():
    text = register("银行存款,900,", "经营收入,,800")
    (at_commit,) = committed(text).findings
    (at_import,) = (
        cell_finding.finding
        for _file, cell_finding in put(("凭证.csv", text.encode())).all_findings()
        if cell_finding.finding.is_error
    )

    assert (at_commit.code, at_commit.place.line) == ("sheet-vouchers", 3)
    assert "100.00" in at_commit.message
    assert (at_import.message, at_import.place.line) == (at_commit.message, 3)


def test_a_published_register_stays_online_with_a_note_if_a_voucher_does_not_balance():
    text = register("银行存款,900,", "经营收入,,800")
    record = committed(text)

    shown = read_as_shown(text.encode(), record.path, TableReader(record.item.schema), record.village)

    assert shown is not None
    assert (list(shown[0].amounts("收入")), [finding.code for finding in shown[1]]) == (
        [900],
        ["shown-error"],
    )


def test_a_journal_whose_entries_happen_to_cancel_is_not_a_register():
    text = "日期,摘要,科目,借方,贷方\n2026-10-09,收租金,银行存款,600,\n2026-10-09,付工钱,银行存款,,600\n"

    assert "内部转账" not in committed(text).table.column("类别")

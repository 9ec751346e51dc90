"""A trial balance opens and proves the ledger that is imported with it, and gives nothing else."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from generator.importer.reports.import_report import report_facts, report_lines
from tests.support.importer.outcomes import errors, put
from tests.support.readers.committing import committed, errors_of

# The sample's bank account closes September with 130396.47.
REGISTER = """石桥村村集体2026年10月凭证序时簿
日期,凭证号,摘要,科目名称,借方,贷方
2026-10-09,记-1,收堰塘承包费,银行存款,600,
,,,经营收入,,600
"""
TITLE = "石桥村2026年10月科目余额表\n"
HEADER = "科目编码,科目名称,期初余额,,本期发生额,,期末余额,\n,,借方,贷方,借方,贷方,借方,贷方\n"
BANK = "102,银行存款,130396.47,,600,,130996.47,\n"
DEBTOR = "11301,内部往来-覃某庚,7531,,,,7531,\n"


def imported(trial: str, ledger: str = REGISTER) -> ImportReport:
    return put(("余额.csv", (TITLE + trial).encode()), ("凭证.csv", ledger.encode()))


def stated_balances(report: ImportReport) -> list[tuple[str, str]]:
    records = (record for table in report.placed for record in table.draft.records)
    return [(record.cells["账户"], record.cells["结余"]) for record in records if record.has_balance]


@pytest.mark.parametrize(
    "trial",
    [
        HEADER + BANK + "10201,基本户,130000,,600,,130600,\n10202,专户,396.47,,,,396.47,\n",
        HEADER + "10201,银行存款-基本户,130000,,600,,130600,\n10202,银行存款-专户,396.47,,,,396.47,\n",
        "科目,方向,期初余额,借方,贷方,方向,期末余额\n银行存款,借,130396.47,600,,借,130996.47\n",
    ],
)
def test_a_trial_balance_gives_a_register_its_opening_and_its_closing(trial: str):
    report = imported(trial)

    assert errors(report) == []
    assert stated_balances(report) == [("银行", "130396.47"), ("银行", "130996.47")]


def test_cash_that_did_not_move_gets_its_opening():
    report = imported(HEADER + "101,库存现金,80,,,,80,\n" + BANK)

    assert ("现金", "80.00") in stated_balances(report)


def test_a_quarters_trial_balance_shows_that_a_month_without_vouchers_was_idle():
    december = "2026-12-09,记-1,付电费,管理费用,100,\n,,,银行存款,,100\n"
    files = {"余额.csv": TITLE + HEADER + BANK.replace("130996", "130896"), "凭证.csv": REGISTER + december}

    report = put(*((name, text.replace("年10月", "年第四季度").encode()) for name, text in files.items()))

    assert errors(report) == []
    assert [table.draft.records[-1].cells["结余"] for table in report.placed] == [
        "130996.47",
        "130996.47",
        "130896.47",
    ]


def test_a_closing_that_the_entries_do_not_reach_stops_the_ledger_at_its_cell():
    report = imported(HEADER + BANK.replace("130996.47", "130896.47"))

    assert [
        (file, cell_finding.cell)
        for file, cell_finding in report.all_findings()
        if cell_finding.finding.is_error
    ] == [("余额.csv", "G4")]
    assert not report.placed[0].is_sound


def test_a_journal_with_its_own_opening_is_compared_with_the_trial_balance():
    journal = (
        "石桥村村集体2026年10月银行存款日记账\n日期,摘要,收入,支出,结余\n2026-10-09,收承包费,600,,130996.47\n"
    )

    assert errors(imported(HEADER + BANK, journal)) == []
    assert errors(imported(HEADER + BANK.replace("130396", "130300"), journal)) == [
        "C4:sheet-opening-differs"
    ]


def test_a_balance_that_is_not_a_number_stops_the_ledger():
    assert errors(imported(HEADER + BANK.replace("130396.47", "见附表"))) == ["C4:sheet-amount"]


def test_nothing_else_in_a_trial_balance_is_stored_or_printed():
    report = imported(HEADER + BANK + DEBTOR)
    output = [
        report_facts(report),
        list(report_lines(report, is_dry=True)),
        report.placed[0].file_content().decode(),
    ]

    assert "覃某庚" not in str(output)
    assert "7531" not in str(output)


def test_a_trial_balance_alone_gets_one_error():
    assert errors(put(("余额.csv", (TITLE + HEADER + BANK).encode()))) == [":trial-balance-unused"]


@pytest.mark.parametrize("folder", ["finance", "finance_summary"])
def test_a_committed_trial_balance_gets_one_error(folder: str):
    record = committed(TITLE + HEADER + BANK, f"content/dong/xi/{folder}/2026-10.csv")

    assert errors_of(record) == [(2, "trial-balance-unused")]


def warning_codes(report: ImportReport) -> list[str]:
    findings = (cell_finding.finding for _file, cell_finding in report.all_findings())
    return [finding.code for finding in findings if not finding.is_error]


def test_idle_money_that_has_no_journal_is_only_a_warning():
    journal = (
        "石桥村村集体2026年10月银行存款日记账\n日期,摘要,收入,支出,结余\n2026-10-09,收承包费,600,,130996.47\n"
    )

    report = imported(HEADER + "102,银行存款,135396.47,,600,,135996.47,\n", journal)

    assert errors(report) == []
    assert "sheet-opening-differs" in warning_codes(report)


def test_one_balance_is_not_divided_between_two_owners():
    journal = (
        "石桥村2026年10月收支明细\n日期,摘要,主体,账户,收入,支出\n"
        "2026-10-09,收承包费,村委会,银行,400,\n2026-10-12,收租金,股份经济合作社,银行,200,\n"
    )

    report = imported(HEADER + BANK, journal)

    assert "trial-balance-unused" in warning_codes(report)
    assert stated_balances(report) == []

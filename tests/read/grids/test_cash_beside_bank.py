"""Cash and bank in one table are read without a column for the account, whether committed or imported."""

from __future__ import annotations

from datetime import date

import pytest

from generator.check.arithmetic.balances import flows_of
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.resource import Resource
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from tests.support.git.first_records import NewCounty
from tests.support.readers.committing import committed, errors_of

COLUMNS = "日期,摘要,现金收入,现金支出,现金余额,银行收入,银行支出,银行余额\n"
ROWS = """\
2026/8/1,上月结转,,,2150,,,96000
2026/8/3,收水库承包费,,,2150,20000,,116000
2026/8/6,提现,3000,,5150,,3000,113000
2026/8/19,路灯维修,,,5150,,11500,101500
2026/8/19,购办公用品,,930,4220,,,101500
"""
NO_BALANCES = """\
日期,摘要,收入,,支出,
,,现金,银行,现金,银行
2026/8/1,上月结转,2150,96000,,
2026/8/3,收水库承包费,,20000,,
2026/8/6,提现,3000,,,3000
2026/8/19,路灯维修,,,,11500
2026/8/19,购办公用品,,,930,
"""
SHARED = """\
日期,摘要,收入,支出,现金余额,银行余额
2026/8/1,上月结转,,,2150,96000
2026/8/3,收水库承包费,20000,,2150,116000
2026/8/6,提现,3000,3000,5150,113000
2026/8/19,路灯维修,,11500,5150,101500
2026/8/19,购办公用品,,930,4220,
"""
PLAIN = "日期,摘要,收入,支出,余额\n"
CASH = "2026/8/1,上月结转（现金）,,,2150\n"
BANK = "2026/8/1,上月结转（银行）,,,96000\n"
CASH_ROWS = "2026/8/6,提现,3000,,5150\n2026/8/19,购办公用品,,930,4220\n"
BANK_ROWS = (
    "2026/8/3,收水库承包费,20000,,116000\n2026/8/6,提现,,3000,113000\n2026/8/19,路灯维修,,11500,101500\n"
)
ENTRIES = "2026/8/3,收水库承包费,20000,,\n2026/8/19,路灯维修,,11500,\n2026/8/19,购办公用品,,930,\n"
CLOSINGS = "2026/8/31,本月结余（现金）,,,4220\n2026/8/31,本月结余（银行）,,,101500\n"


def read(text: str) -> Resource:
    return committed(text, "content/dong/xi/finance/2026-08.csv")


def figures_of(ledger: Resource) -> dict[object, tuple[object, ...]]:
    return {
        flow.series[1]: (flow.opening, flow.income, flow.expense, flow.closing) for flow in flows_of(ledger)
    }


def with_totals(*totals: int) -> str:
    lines = zip((COLUMNS + ROWS).split(), ("合计余额", *totals), strict=True)
    return "".join(f"{line},{total}\n" for line, total in lines)


DIVIDED = {
    "columns": COLUMNS + ROWS,
    "two header rows": (
        "现金银行日记账\n日期,摘要,库存现金,,,银行存款,,\n,,收入,支出,余额,收入,支出,余额\n" + ROWS
    ),
    "no balances but a closing row": NO_BALANCES + "2026/8/31,本月结余,4220,101500,,\n",
    "zeros": COLUMNS + ROWS.replace(",,", ",0,").replace(",,", ",0,"),
    "a column for both": with_totals(98150, 118150, 118150, 106650, 105720),
    "shared amounts, total with balances": SHARED + ",合计,23000,15430,4220,101500\n",
    "sections and closings": PLAIN + CASH + CASH_ROWS + BANK + BANK_ROWS + CLOSINGS,
    "two running balances and a total": (
        PLAIN + CASH + BANK + BANK_ROWS + CASH_ROWS + ",合计,23000,15430,105720\n"
    ),
}
UNDIVIDED = {
    "no balances": PLAIN + CASH + BANK + ENTRIES,
    "only the accounts' names": PLAIN + "2026/8/1,现金,,,2150\n2026/8/1,信用社,,,96000\n" + ENTRIES,
    "two closings": PLAIN + CASH + BANK + ENTRIES + CLOSINGS,
    "one balance for both": PLAIN + CASH + BANK + ENTRIES.replace("930,", "930,105720"),
    "openings as income": PLAIN
    + "2026/8/1,现金上月结余,2150,,\n2026/8/1,银行存款上月结余,96000,,\n"
    + ENTRIES,
    "a withdrawal": PLAIN + CASH + BANK + ENTRIES + "2026/8/20,提现,,3000,\n2026/8/20,提现,3000,,\n",
    "a withdrawal in other words": PLAIN
    + CASH
    + BANK
    + ENTRIES
    + "2026/8/20,银行取款,,3000,\n2026/8/20,取款入库,3000,,\n",
}
MISTAKES = {
    "a resting balance changes": (
        COLUMNS + ROWS.replace("4220,,,101500", "4220,,,101000"),
        (6, "running-balance"),
    ),
    "a wrong sum of both": (with_totals(98150, 118150, 118150, 106650, 105000), (6, "accounts-total")),
    "wrong closing rows": (
        PLAIN + CASH + BANK + ENTRIES + CLOSINGS.replace("4220", "4200"),
        (7, "total-wrong"),
    ),
    "hundreds in the other account": (NO_BALANCES.replace("930,", "1,930"), (7, "amount-split")),
    "a shared amount is unreadable": (SHARED + "2026/8/20,买纸,,若干,,\n", (1, "accounts-mixed")),
    "amounts of no account": (
        "日期,摘要,收入,支出,现金余额,银行余额\n2026/8/3,收租金,20,,30,40\n",
        (1, "accounts-mixed"),
    ),
}


@pytest.mark.parametrize("text", DIVIDED.values(), ids=DIVIDED)
def test_each_account_keeps_its_own_entries_and_balance(text: str):
    ledger = read(text)

    assert [finding.message for finding in ledger.findings] == []
    assert figures_of(ledger) == {"现金": (2150, 0, 930, 4220), "银行": (96000, 20000, 11500, 101500)}
    assert len(ledger.table) == 7


@pytest.mark.parametrize("text", UNDIVIDED.values(), ids=UNDIVIDED)
def test_two_openings_are_added_up_if_the_entries_show_no_account(text: str):
    ledger = read(text)

    assert errors_of(ledger) == []
    assert figures_of(ledger) == {"未分账户": (98150, 20000, 12430, 105720)}


@pytest.mark.parametrize(("text", "error"), MISTAKES.values(), ids=MISTAKES)
def test_a_mistake_is_reported_at_its_line(text: str, error: tuple[int, str]):
    assert errors_of(read(text)) == [error]


def test_a_stray_balance_does_not_make_a_correct_closing_wrong():
    text = PLAIN + "2026/8/1,上月结转,,,98150\n" + ENTRIES + ",合计,20000,12430,105720\n,年初余额,,,12345\n"

    assert errors_of(read(text)) == [(7, "running-balance")]


@pytest.mark.parametrize("cell", ["", "〃"])
def test_a_date_is_repeated_from_the_other_accounts_row_above(cell: str):
    ledger = read(COLUMNS + ROWS.replace("2026/8/19,购", f"{cell},购"))

    assert ledger.table.texts["日期"][ledger.table.lines.index(6)] == "2026-08-19"


@pytest.fixture(scope="module")
def config(tmp_path_factory: pytest.TempPathFactory) -> CountyConfig:
    return load_config(NewCounty(tmp_path_factory.mktemp("accounts")).root)


def imported(config: CountyConfig, text: str, name: str = "柳树村2026年8月财务收支.csv") -> ImportReport:
    return import_tables([(name, text.encode())], config, ImportOptions(writes=False), date(2026, 9, 5))


def import_errors(report: ImportReport) -> list[tuple[str, str]]:
    return [
        (cell_finding.cell, cell_finding.finding.code)
        for _file, cell_finding in report.all_findings()
        if cell_finding.finding.is_error
    ]


IMPORTED = {
    "zeros": DIVIDED["zeros"],
    "undivided": UNDIVIDED["a withdrawal"],
    "undivided, with a title that names one account": "现金日记账\n" + UNDIVIDED["no balances"],
    "all cash is deposited": NO_BALANCES + "2026/8/31,存现,,4220,4220,\n",
    "an unused account": COLUMNS + "2026/8/1,上月结转,,,,,,96000\n2026/8/3,路灯维修,,,,,500,95500\n",
    "a withdrawal in other words": COLUMNS + ROWS.replace("提现", "取款"),
}


@pytest.mark.parametrize("text", IMPORTED.values(), ids=IMPORTED)
def test_an_import_has_the_figures_of_the_committed_file(config: CountyConfig, text: str):
    report = imported(config, text)

    assert import_errors(report) == []
    (table,) = report.placed
    assert figures_of(read(table.target.content.decode())) == figures_of(read(text))
    filled = [cell for line in text.splitlines() for cell in line.split(",") if cell]
    assert sum(span.count for _file, span in report.dispositions) == len(filled)


@pytest.mark.parametrize(("text", "error"), MISTAKES.values(), ids=MISTAKES)
def test_an_import_reports_a_mistake_at_its_line(config: CountyConfig, text: str, error: tuple[int, str]):
    errors = import_errors(imported(config, text))

    assert {cell.lstrip("ABCDEFGH") for cell, _code in errors} == {str(error[0])}, errors


def test_columns_for_cash_and_bank_identify_a_ledger(config: CountyConfig):
    (table,) = imported(config, COLUMNS + ROWS, "柳树村.csv").placed

    assert (table.draft.item.name, table.is_proved) == ("finance", True)

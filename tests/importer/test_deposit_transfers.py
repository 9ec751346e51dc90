"""A fixed deposit that moves between books is never counted as spending and income, in either workflow."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.finding import Finding
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from tests.support.pages.drawing import SmallCounty

TODAY = date(2026, 10, 20)
Workflow = Callable[[SmallCounty, Path, list[str]], list[Finding]]


def sheet(account: str, opening: int, *rows: tuple[int, str, int]) -> str:
    """Return a book's September. A row has a day, a description and an amount, negative for a payment."""
    lines = ["柳河村2026年9月收支明细", "日期,摘要,主体,账户,收入,支出,结余"]
    lines.append(f"2026-09-01,上月结转,村委会,{account},,,{opening}")
    balance = opening
    for day, description, amount in rows:
        balance += amount
        sides = f"{amount}," if amount > 0 else f",{-amount}"
        lines.append(f"2026-09-{day:02},{description},村委会,{account},{sides},{balance}")
    return "\n".join(lines) + "\n"


def commit(county: SmallCounty, _root: Path, sheets: list[str]) -> list[Finding]:
    for suffix, text in zip(("", "--2"), sheets, strict=True):
        county.put(f"finance/2026-09{suffix}.csv", text)
    return [error for table in county.book(TODAY).items["finance"] for error in table.errors]


def bring_in(_county: SmallCounty, root: Path, sheets: list[str]) -> list[Finding]:
    files = [(f"账{number}.csv", text.encode()) for number, text in enumerate(sheets)]
    report = import_tables(files, load_config(root), ImportOptions(), TODAY)
    return [
        cell_finding.finding for _file, cell_finding in report.all_findings() if cell_finding.finding.is_error
    ]


both_workflows = pytest.mark.parametrize("workflow", [commit, bring_in])


@both_workflows
def test_savings_that_arrive_with_interest_get_a_question(tmp_path: Path, workflow: Workflow):
    bank = sheet("基本户", 5000, (10, "定期到期本息转入", 121950))

    errors = workflow(SmallCounty(tmp_path), tmp_path, [bank, sheet("专户", 120000, (10, "销户", -120000))])

    assert {error.code for error in errors} in ({"transfer-doubt"}, {"sheet-transfer-open"})
    assert "本金 120,000.00 一行，利息 1,950.00 一行" in errors[0].hint


@both_workflows
def test_no_question_is_asked_where_the_books_settle_it(
    tmp_path: Path,
    workflow: Workflow,
):
    bank_rows = [(10, "定期到期本金转入", 120000), (10, "定期利息", 1950)]
    other = sheet("定期存款", 120000, (10, "到期销户转活期", -120000))
    county = SmallCounty(tmp_path)

    assert workflow(county, tmp_path, [sheet("基本户", 5000, *bank_rows), other]) == []

    books = [book for summary in county.book(TODAY).summaries.values() for book in summary.file.books]
    assert (sum(book.money_in for book in books), sum(book.money_out for book in books)) == (1950, 0)

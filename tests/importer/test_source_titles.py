"""An import reads each row together with the titles of its source, and prints no name that they expose."""

from __future__ import annotations

import json
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from tests.support.cli import cunwu
from tests.support.desk.clerks import EXPENSE, HEADING, INCOME, OPENING, TARGET, TITLE, one_village
from tests.support.importer.making import xlsx

FUND = "残疾人补贴专户"
PAID = "付杨秀芝"
PLACE = ("--village", "qingshi", "--item", "finance")


@pytest.fixture
def county(tmp_path: Path) -> Path:
    return one_village(tmp_path / "county")


def ledger(description: str = PAID, title: str = TITLE) -> list[list[str]]:
    lines = (title, HEADING, OPENING, INCOME, EXPENSE.replace("修水渠", description))
    return [line.split(",") for line in lines]


def imported(county: Path, content: bytes, *options: str, name: str = "x") -> CompletedProcess[str]:
    file = county.parent / f"{name}.xlsx"
    file.write_bytes(content)
    return cunwu("import", file, "--root", county, *PLACE, *options)


def stored(county: Path) -> str:
    return (county / TARGET).read_text("utf-8")


@pytest.mark.parametrize("carrier", ["file", "title"])
@pytest.mark.parametrize(
    ("fund", "description", "person", "masked"),
    [
        (FUND, PAID, "杨秀芝", "付某某"),
        ("Disability fund", "Paid to Harold Pemberton", "Pemberton", "Paid to (name withheld)"),
    ],
)
def test_a_payee_of_a_sensitive_fund_is_refused_until_masked(
    county: Path, carrier: str, fund: str, description: str, person: str, masked: str
):
    texts = {"file": "x", "sheet": "Sheet1", "title": TITLE} | {carrier: fund}
    content = xlsx(ledger(description, texts["title"]), sheet=texts["sheet"])

    refused = imported(county, content, "--format", "json", name=texts["file"])
    assert (refused.returncode, (county / TARGET).exists()) == (1, False)
    assert "private-health" in refused.stdout
    assert person not in refused.stdout

    assert imported(county, content, "--mask-names", name=texts["file"]).returncode == 0
    assert masked in stored(county)


def test_a_row_gets_only_the_titles_of_its_own_sheet(county: Path):
    cash = [
        [TITLE],
        HEADING.split(","),
        ["004", "2026-10-11", "记-003", "收租金", "村集体", "现金", "租赁收入", "500.00", "", "", ""],
    ]
    content = xlsx(ledger(), more={"残疾人补贴": cash})

    result = imported(county, content, "--mask-names", "--format", "json")

    assert [row["摘要"] for row in json.loads(result.stdout)["rows"]][-2:] == [PAID, "收租金"]


def test_a_stored_row_is_refused_only_when_it_changes(county: Path):
    assert imported(county, xlsx(ledger())).returncode == 0
    assert imported(county, xlsx(ledger(), sheet=FUND)).returncode == 0

    rows = ledger()
    rows[3][3] = "收果园承包费"
    assert imported(county, xlsx(rows, sheet=FUND), "--replace").returncode == 0

    rows[4][3] = "付吴春梅"
    refused = imported(county, xlsx(rows, sheet=FUND), "--replace")
    assert refused.returncode == 1
    assert "private-health" in refused.stdout


@pytest.mark.parametrize("form", ["text", "json", "html", "markdown"])
def test_a_report_hides_the_person_in_a_sheets_name(county: Path, form: str):
    sheet = "Mabel O'Connor cancer"
    result = imported(county, xlsx(ledger(), sheet=sheet), "--sheet", sheet, "--format", form)

    assert "private-" in result.stdout
    assert "Connor" not in result.stdout


def test_the_report_on_a_folder_hides_the_person_in_a_title(county: Path):
    folder = county.parent / "in"
    folder.mkdir()
    rows = [["Mabel Thistlewood cancer"], ["户主", "金额"], ["陈丙", "900"], ["孙丁", "950"]]
    (folder / "2026Q3.xlsx").write_bytes(xlsx(rows))

    result = cunwu("import", folder, "--root", county, "--village", "qingshi", "--item", "subsidy")

    assert "sheet-words-unknown" in result.stdout
    assert "Mabel" not in result.stdout

"""What an import prints, and the state in which it leaves the private repository."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.first_records import VILLAGE, NewCounty
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

LEDGER = ("--village", "liushu", "--item", "finance")


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    return NewCounty(tmp_path)


def bank_exports(county: NewCounty, months: int) -> list[Path]:
    """Write one export for each month of 2026, from January on. Each month gains 300."""
    files = []
    for month in range(1, months + 1):
        opening = 1000 + 300 * (month - 1)
        first_row = "2026-01-01,Opening balance,,,,1000\n" if month == 1 else ""
        text = (
            f"Date,Description,Counterparty,Money in,Money out,Balance\n{first_row}"
            f"2026-0{month}-13,Pond rent,Alice Marsh,500,,{opening + 500}\n"
            f"2026-0{month}-20,Road repair,Acme Paving Ltd,,200,{opening + 300}\n"
        )
        files.append(county.root / county.write(f"../bank/2026-0{month}.csv", text))
    return files


@pytest.mark.parametrize("is_folder", [False, True])
def test_payees_are_committed_so_that_the_next_push_can_carry_them(county: NewCounty, is_folder: bool):
    (file,) = bank_exports(county, 1)
    private = Repo(county.root.with_name("county-private"))

    county.run("import", file.parent if is_folder else file, *LEDGER)

    assert "finance/2026-01.parties.csv" in private.git("ls-files")
    assert private.git("status", "--porcelain") == ""


def test_a_successful_import_prints_two_lines_a_file_and_each_reason_once(county: NewCounty):
    report = county.run("import", *bank_exports(county, 6), *LEDGER)

    lines = report.splitlines()
    outcomes, remarks = lines[:12], lines[12:]
    assert all("新写" in line for line in outcomes[::2])
    assert all("已核对" in line for line in outcomes[1::2])
    assert "1,000 + 进账 500 − 出账 200 = 1,300" in outcomes[1]
    (payees,) = (line for line in remarks if "2026-06.csv" in line)
    assert payees.startswith("未收 2026-01.csv、2026-02.csv")
    (guesses,) = (line for line in remarks if "租赁收入" in line)
    assert "3,000.00" in guesses
    assert "1,200.00" in guesses
    assert len(remarks) <= 4
    assert remarks[-1] == "没有发现问题"


@pytest.mark.parametrize(("folder", "code"), [(VILLAGE, 0), ("content", 1)])
def test_a_file_in_a_village_s_folder_needs_no_village_option(county: NewCounty, folder: str, code: int):
    text = "日期,摘要,收入,支出\n2026-08-01,上月结转,52000,\n2026-08-05,电费,,300\n"

    report = county.run("import", county.write(f"{folder}/账.csv", text), code=code)

    assert ("[sheet-village-absent]" in report) == bool(code)
    assert (county.root / VILLAGE / "finance/2026-08.csv").exists() == (not code)

"""What an import prints, and the state in which it leaves the private repository."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.first_records import NewCounty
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
        text = (
            "Date,Description,Counterparty,Money in,Money out,Balance\n"
            f"2026-0{month}-13,Zorb,Alice Marsh,500,,{opening + 500}\n"
            f"2026-0{month}-20,Quux,Acme Paving Ltd,,200,{opening + 300}\n"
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

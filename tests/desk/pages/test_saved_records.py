"""The importer and the desk work on records that are stored as their clerk saved them."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.clerks import git

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出\n"
JANUARY = (
    f"青石村2026年1月收支\n{HEAD},上月结转,5000,\n1月9日,收承包费,800,\n1月12日,电费,,100\n合计,,800,100\n"
)
FEBRUARY = f"{HEAD}2月3日,修水渠,,300\n".encode("gb18030")


@pytest.fixture
def folder(county: Path) -> Path:
    ledgers = county / "content/qingxi/qingshi/finance"
    shutil.rmtree(ledgers)
    ledgers.mkdir()
    (ledgers / "2026-01.CSV").write_bytes(JANUARY.encode("gb18030"))
    (ledgers / "2026-02.csv").write_bytes(FEBRUARY)
    save_again(county, ledgers.with_name("publications.csv"))
    return ledgers


def save_again(county: Path, register: Path) -> None:
    register.write_bytes(f"公开登记簿\n{register.read_text('utf-8-sig')}".encode("gb18030"))
    git(county, "add", "--all")
    git(county, "commit", "-m", "另存")


def imported(county: Path, text: str, *options: str) -> str:
    sheet = county.with_name("账.csv")
    sheet.write_text(text, "utf-8")
    done = cunwu("import", sheet, "--item", "finance", *options, cwd=county)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_a_first_ledger_need_not_name_its_book(county: Path, folder: Path):
    shutil.rmtree(folder)

    imported(county, JANUARY)

    assert ",收承包费,,," in (folder / "2026-01.csv").read_text("utf-8")


def test_the_next_month_continues_the_unnamed_book(county: Path, folder: Path):
    imported(county, f"青石村2026年3月收支\n{HEAD}3月3日,电费,,200\n")

    assert ",电费,,," in (folder / "2026-03.csv").read_text("utf-8")


def test_a_statement_is_not_held_against_a_book_that_mixes_cash_and_bank(county: Path, folder: Path):
    statement = county.with_name("对账单.csv")
    statement.write_text(
        "交易日期,摘要,收入,支出,余额\n2026-01-09,承包费,800,,4800\n2026-01-12,电费,,100,4700\n", "utf-8"
    )

    done = cunwu("bank", "import", statement, "--village", "青石村", "--new-account", cwd=county)

    assert "请在账里加一列「账户」" in done.stderr

"""Replacing a table keeps the wording of hand-written files, and the balances that they state."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.counties import county_at, written

pytestmark = pytest.mark.slow

VILLAGE = "content/dong/xi"
JANUARY_CSV = """\
Date,Description,Income,Expense
2026-01-01,Opening balance,1000,
2026-01-15,Gravel,,300
2026-01-31,Closing balance,700,
"""


def county(tmp_path: Path, language: str, ledgers: dict[str, str]) -> Path:
    """Return a county whose only ledgers are ``ledgers``, which are given by file name."""
    root = county_at(tmp_path / "county")
    settings = root / "site_config/county.yaml"
    settings.write_text(settings.read_text("utf-8") + f"language: {language}\n", "utf-8")
    for path in (root / VILLAGE / "finance").iterdir():
        path.unlink()
    for name, text in ledgers.items():
        written(root, f"{VILLAGE}/finance/{name}", text)
    return root


def replace_january(root: Path) -> str:
    """Import a January in which gravel cost 20 more, and return what the command printed."""
    written(root.parent, "new.csv", JANUARY_CSV.replace("300", "320").replace("700", "680"))
    where = ("--village", "xi", "--item", "finance", "--period", "2026-01")
    done = cunwu("import", root.parent / "new.csv", *where, "--replace", "--root", root)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def ledger(root: Path, name: str) -> str:
    return (root / VILLAGE / "finance" / name).read_text("utf-8")


def test_a_sheet_without_a_closing_balance_does_not_overwrite_the_stated_one(tmp_path: Path):
    root = county(tmp_path, "en", {"2026-01.csv": JANUARY_CSV})
    written(tmp_path, "new.csv", JANUARY_CSV.replace("300", "320").rpartition("2026-01-31")[0])
    where = ("--village", "xi", "--item", "finance", "--period", "2026-01")

    done = cunwu("import", tmp_path / "new.csv", *where, "--replace", "--root", root)

    assert done.returncode == 1
    assert "a closing balance of 700.00, but the new rows give 680.00" in done.stdout
    assert ledger(root, "2026-01.csv") == JANUARY_CSV


def test_a_sheet_without_a_title_stays_in_the_book_that_the_stored_title_names(tmp_path: Path):
    title = "村委会2026年1月收支\n"
    root = county(tmp_path, "en", {"2026-01.csv": title + JANUARY_CSV})

    replace_january(root)

    assert ledger(root, "2026-01.csv") == title + JANUARY_CSV.replace("300", "320").replace("700", "680")
    where = ("--village", "xi", "--item", "finance", "--period", "2026-01")
    assert cunwu("import", tmp_path / "new.csv", *where, "--root", root).returncode == 0


OPENING_AS_ROW = """\
date,description,income,expense
2026-02-01,Opening balance,700,
2026-02-08,Fish pond rent,8000,
2026-02-20,Canal repair,,3200
"""
OPENING_IN_TITLE = "Opening balance: 700\n" + OPENING_AS_ROW.replace("2026-02-01,Opening balance,700,\n", "")


@pytest.mark.parametrize(
    ("earlier", "old", "new"),
    [({}, "3200", "2300"), ({}, "700", "900"), ({"2026-01.csv": JANUARY_CSV}, "3200", "2300")],
    ids=["expense", "opening", "second-month"],
)
@pytest.mark.parametrize(
    ("stored", "sheet"),
    [(OPENING_IN_TITLE, OPENING_AS_ROW), (OPENING_AS_ROW, OPENING_IN_TITLE)],
    ids=["in-title", "in-row"],
)
def test_an_opening_balance_stays_where_the_file_has_it(
    tmp_path: Path, stored: str, sheet: str, earlier: dict[str, str], old: str, new: str
):
    root = county(tmp_path, "en", {**earlier, "2026-02.csv": stored})
    written(tmp_path, "new.csv", sheet.replace(old, new))
    where = ("--village", "xi", "--item", "finance", "--period", "2026-02")

    done = cunwu("import", tmp_path / "new.csv", *where, "--replace", "--root", root)

    assert done.returncode == 0, done.stdout + done.stderr
    assert ledger(root, "2026-02.csv") == stored.replace(old, new)
    assert "[opening-undeclared]" not in done.stdout


def test_each_book_keeps_its_opening_row_if_its_sheet_has_the_balance_in_the_title(tmp_path: Path):
    stored = (
        "日期,摘要,账户,收入,支出\n2026-02-01,上月结转,银行,700,\n2026-02-01,上月结转,现金,50,\n"
        "2026-02-08,收鱼塘租金,银行,8000,\n2026-02-20,付修渠款,银行,,3200\n2026-02-21,买墨粉,现金,,20\n"
    )
    root = county(tmp_path, "zh-Hans", {"2026-02.csv": stored})
    heading = "日期,摘要,收入,支出\n"
    bank = f"银行存款日记账\n期初余额：700\n{heading}2026-02-08,收鱼塘租金,8000,\n2026-02-20,付修渠款,,2300\n"
    written(tmp_path, "bank.csv", bank)
    written(tmp_path, "cash.csv", f"现金日记账\n期初余额：50\n{heading}2026-02-21,买墨粉,,20\n")
    where = ("--village", "xi", "--item", "finance", "--period", "2026-02")

    done = cunwu("import", tmp_path / "bank.csv", tmp_path / "cash.csv", *where, "--replace", "--root", root)

    assert done.returncode == 0, done.stdout + done.stderr
    assert ledger(root, "2026-02.csv") == stored.replace("3200", "2300")


def test_an_opening_row_that_is_read_as_a_stated_balance_is_not_repeated(tmp_path: Path):
    stored = OPENING_AS_ROW.replace(",", ";").replace("700", "52000,00") + ";Total;8000;3200\n"
    root = county(tmp_path, "en", {"2026-02.csv": stored})
    written(tmp_path, "new.csv", OPENING_AS_ROW.replace("700", "52000").replace("3200", "2300"))
    where = ("--village", "xi", "--item", "finance", "--period", "2026-02")

    cunwu("import", tmp_path / "new.csv", *where, "--replace", "--root", root)

    assert ledger(root, "2026-02.csv") == stored.replace("3200", "2300")


def test_an_english_county_describes_an_added_opening_row_in_english(tmp_path: Path):
    root = county(tmp_path, "en", {})
    written(tmp_path, "new.csv", OPENING_IN_TITLE.replace("2026-02-20,Canal repair,,3200\n", ""))
    where = ("--village", "xi", "--item", "finance", "--period", "2026-02")

    cunwu("import", tmp_path / "new.csv", *where, "--root", root)

    assert "2026-02-01,,Balance brought forward," in ledger(root, "2026-02.csv")


def test_the_standard_column_of_a_yearly_rent_needs_no_answer(tmp_path: Path):
    root = county(tmp_path, "en", {})
    header = "contract_number,entity,what_is_leased,contractor,yearly_rent,start_date,expiry_date\n"
    row = "12,Village collective,Fish pond,Bluewater Fishery Co.,8000,2026-01-01,2028-12-31\n"
    written(tmp_path, "leases.csv", header + row)
    where = ("--village", "xi", "--item", "contracts", "--period", "2026")

    done = cunwu("import", tmp_path / "leases.csv", *where, "--root", root)

    assert done.returncode == 0, done.stdout + done.stderr

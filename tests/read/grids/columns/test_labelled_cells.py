"""A line or a key such as "Account: Cash" fills its column, in a commit and in an import."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.readers.two_months import committed, imported, published

OCTOBER = "date,account,description,income,expense\n2026-10-01,Bank,Opening balance,52000,\n"
HEADER = "date,description,income,expense\n"
ROWS = HEADER + "2026-11-05,Hall hire,400,\n"
CASH_OCTOBER = "Account: Cash\n" + HEADER + "2026-10-01,Opening balance,52000,\n"
ENTRIES = "entries:\n  - {date: 2026-11-05, description: Hall hire, income: 400}\n"
# A new book needs an opening balance.
ASKS_FOR_OPENING = (["opening-missing"], ["opening-missing"])


@pytest.mark.parametrize("read", [committed, imported])
@pytest.mark.parametrize(
    ("november", "column", "name"),
    [("Account: Cash\n" + ROWS, "账户", "现金"), ("account: Road fund\n" + ENTRIES, "账户", "Road fund")],
)
def test_a_label_names_the_book(tmp_path: Path, read, november, column, name):
    earlier = OCTOBER.replace("date,", "entity,date,").replace("2026-10", "Committee,2026-10")

    rows, errors = read(tmp_path, earlier, november)

    assert rows[column] == [name]
    assert errors in ASKS_FOR_OPENING


@pytest.mark.parametrize("read", [committed, imported])
def test_a_second_label_names_the_book_of_the_rows_below_it(tmp_path: Path, read):
    repeated_header = HEADER
    november = f"Account: Cash\n{ROWS}Account: Bank\n{repeated_header}2026-11-16,Paper,,130\n"

    rows, errors = read(tmp_path, OCTOBER, november)

    assert rows["账户"] == ["现金", "银行"]
    assert errors in ASKS_FOR_OPENING


def test_a_column_outranks_a_label(tmp_path: Path):
    november = "Account: Cash\ndate,account,description,income\n2026-11-05,Bank,Hall hire,400\n"

    assert committed(tmp_path, OCTOBER, november)[0]["账户"] == ["银行"]


@pytest.mark.parametrize("read", [committed, imported])
@pytest.mark.parametrize(
    ("november", "codes"),
    [
        ("date,account,description,income\n2026-11-05,Bank 5678,Road grant,400\n", ["book-numbered"]),
        ("Account: Bank 5678\n" + HEADER + "2026-11-01,Opening balance,52000,\n2026-11-05,Hire,400,\n", []),
    ],
)
def test_a_numbered_account_continues_a_book_only_with_its_balance(tmp_path: Path, read, november, codes):
    rows, errors = read(tmp_path, OCTOBER, november)

    assert errors == codes
    assert "5678" not in str(rows)


@pytest.mark.parametrize(
    "november",
    [
        "Account: Cash\n" + ROWS,
        "Account: Bank 5678\n" + ROWS,
        "date,account,description,income\n2026-11-05,Road fund,Road grant,400\n",
        "date,account,description,income\n2026-11-05,Bank 5678,Road grant,400\n",
    ],
)
def test_a_ledger_that_version_0_8_published_keeps_its_book_with_a_doubt(tmp_path: Path, november):
    rows, codes = published(tmp_path, OCTOBER, november)

    assert (len(codes), rows["账户"], rows["结余"]) == (1, ["银行"], [52400])
    assert codes[0] in ("shown-error", "shown-doubt")


@pytest.mark.parametrize(
    ("october", "november"),
    [
        (OCTOBER, "Account: Bank\n" + ROWS),
        (CASH_OCTOBER, "Account: Cash\n" + ROWS),
        (
            OCTOBER,
            f"Account: Savings\n{HEADER}2026-11-01,Opening balance,52000,\n2026-11-05,Hire,400,\n",
        ),
    ],
)
def test_a_published_label_of_the_same_book_is_no_doubt(tmp_path: Path, october, november):
    rows, codes = published(tmp_path, october, november)

    assert (codes, rows["结余"][-1]) == ([], 52400)

"""Accounts and owners that differ only by a number are never matched by their order in a file."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from tests.support.pages.drawing import SmallCounty

TODAY = date(2027, 1, 15)
# The column, two names that differ only by a number, and what pages call the second.
BOOKS = [
    ("account", "Bank 1234", "Bank 5678", "Bank(2)"),
    ("account", "农商行（尾号7351）", "农商行（尾号8462）", "农商行(2)"),
    ("entity", "Group 101", "Group 102", "Group(2)"),
]


def ledger(column: str, *rows: str) -> str:
    return "\n".join((f"date,{column},description,income,expense,balance", *rows, ""))


def september(column: str, first: str, second: str) -> str:
    return ledger(
        column, f"2026-09-01,{first},Opening balance,,,52000", f"2026-09-01,{second},Opening balance,,,10000"
    )


def october_of(root: Path, earlier: str, later: str):
    county = SmallCounty(root)
    county.put("finance/2026-09.csv", earlier)
    county.put("finance/2026-10.csv", later)
    return county.book(TODAY).checked_village.package.of_item("finance")[-1]


@pytest.mark.parametrize(("column", "first", "second", "shown"), BOOKS)
@pytest.mark.parametrize(("is_earlier_numbered", "balance"), [(True, ""), (False, "9930")])
def test_the_second_book_alone_is_asked_about(
    tmp_path, column, first, second, shown, is_earlier_numbered, balance
):
    names = (first, second) if is_earlier_numbered else (shown.removesuffix("(2)"), shown)
    later = ledger(column, f"2026-10-20,{second},Stamps,,70,{balance}")

    [error] = october_of(tmp_path, september(column, *names), later).errors

    assert (error.code, error.place.line) == ("book-numbered", 2)
    assert shown in error.message
    assert "".join(filter(str.isdigit, second)) not in error.message + error.hint


@pytest.mark.parametrize(("column", "first", "second", "shown"), BOOKS)
def test_books_that_keep_their_names_are_not_asked_about(tmp_path: Path, column, first, second, shown):
    cases = [((second, first), [9930, 51930]), ((first,), [51930]), ((shown,), [9930])]
    for number, (names, balances) in enumerate(cases):
        later = ledger(column, *(f"2026-10-20,{name},Stamps,,70," for name in names))

        october = october_of(tmp_path / str(number), september(column, first, second), later)

        assert (october.errors, list(october.table.column("结余"))) == ([], balances)


@pytest.mark.parametrize(("balance", "codes"), [("", ["book-numbered"]), ("51930", [])])
def test_a_new_number_continues_an_account_only_with_its_balance(tmp_path: Path, balance, codes):
    earlier = ledger("account", "2026-09-01,Bank 1234,Opening balance,,,52000")
    later = ledger("account", f"2026-10-20,Bank 5678,Stamps,,70,{balance}")

    assert [error.code for error in october_of(tmp_path, earlier, later).errors] == codes


def test_the_second_account_alone_is_asked_about_in_an_import(tmp_path: Path):
    county = SmallCounty(tmp_path)
    county.put("finance/2026-09.csv", september("account", "Bank", "Bank(2)"))
    village = county.book(TODAY).village
    sheet = "date,account,description,income,expense\n2026-10-20,Bank 5678,Stamps,,70\n"
    options = ImportOptions(asked=GivenIdentity(village=village, item="finance"))

    report = import_tables([("october.csv", sheet.encode())], load_config(county.root), options, TODAY)

    findings = (located.finding for _file, located in report.all_findings())
    assert [finding.code for finding in findings if finding.is_error] == ["book-numbered"]

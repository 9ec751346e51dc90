"""An English table is read by its title, its file's name and the English names of its columns."""

from __future__ import annotations

import pytest

from generator.importer.import_results import ImportReport
from generator.importer.recognise.table_identity import GivenIdentity
from tests.support.importer.outcomes import errors, put, sample_item, sample_village

LIST = """\
Name,Group,Area (mu),Amount
Alice Warren,Group 1,5,500
B** Carter,Group 1,8,800
José Ruiz,Group 2,3,300
"""
DEBTS = (
    "Entity,Kind,Other party,Cause,CLOSING BALANCE,Agreed date\n"
    "村集体,Accounts payable,Ash Builders,Road,2600,2027-03-01\n"
)


def imported(file: str, text: str, item: str = "") -> ImportReport:
    return put((file, text.encode()), asked=GivenIdentity(item=item, village=sample_village("shiqiao")))


@pytest.mark.parametrize(
    ("file", "title", "scheme"),
    [
        ("a.csv", "Farmland subsidy recipients 2026", "Farmland subsidy"),
        ("a.csv", '"Shiqiao Village: list of the tea garden grant payments, 2026"', "Tea garden grant"),
        ("a.csv", "2026 Subsidy for orchard renewal", "Subsidy for orchard renewal"),
        ("a.csv", "Rice subsidy disbursements 2026", "稻谷补贴"),
        ("maize_subsidy_2026.csv", "", "Maize subsidy"),
    ],
)
def test_a_list_takes_its_scheme_and_year_from_its_title(file: str, title: str, scheme: str):
    report = imported(file, f"{title}\n{LIST}".lstrip(), "subsidy")

    (table,) = report.placed
    assert errors(report) == []
    assert (sample_item("subsidy").scheme_title(table.draft.slug), table.draft.period.text) == (
        scheme,
        "2026",
    )


@pytest.mark.parametrize(
    ("file", "title"),
    [
        ("a.csv", "Subsidy recipients 2026Q3"),
        ("a.csv", "Tea subsidy and maize subsidy 2026Q3"),
        ("my new list.csv", "2026Q3"),
    ],
)
def test_a_list_that_names_no_single_scheme_gets_none(file: str, title: str):
    (table,) = imported(file, f"{title}\n{LIST}", "subsidy").placed

    assert table.draft.slug == ""


def test_a_year_beside_a_month_is_not_the_period():
    report = imported("a.csv", f"Tea subsidy October 2026\n{LIST}", "subsidy")

    assert [error.partition(":")[2] for error in errors(report)] == ["sheet-period-absent"]


def test_the_english_names_of_columns_are_headings():
    report = imported("a.csv", f"Debts at 2026-11-30\n{DEBTS}", "debts")

    (record,) = report.placed[0].draft.records
    assert errors(report) == []
    assert (record.cells["对方"], record.cells["期末余额"]) == ("Ash Builders", "2600.00")


def test_a_table_that_is_named_after_another_item_is_not_offered_as_a_ledger():
    text = "Type,Counterparty,Amount,Due date\nPayable,Ash Ltd,2600,2026-11-01\nPayable,Bank,90,2026-11-09\n"

    (finding,) = (
        cell_finding.finding for _file, cell_finding in imported("Debts 2026-11.csv", text).all_findings()
    )

    assert finding.code == "sheet-item-unknown"
    assert "--item debts" in finding.hint

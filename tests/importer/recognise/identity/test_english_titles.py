"""An English table is read by its title, its file's name and the English names of its columns."""

from __future__ import annotations

from generator.importer.import_results import ImportReport
from generator.importer.recognise.table_identity import GivenIdentity
from tests.support.importer.outcomes import errors, put, sample_item, sample_village

LIST = """\
Name,Group,Area (mu),Amount
Alice Warren,Group 1,5,500
B** Carter,Group 1,8,800
José Ruiz,Group 2,3,300
"""


def imported(file: str, text: str, item: str = "") -> ImportReport:
    return put((file, text.encode()), asked=GivenIdentity(item=item, village=sample_village("shiqiao")))


def test_a_list_takes_its_scheme_and_year_from_its_title():
    title = "2026 Subsidy for orchard renewal"
    report = imported("a.csv", f"{title}\n{LIST}".lstrip(), "subsidy")

    (table,) = report.placed
    assert errors(report) == []
    assert (sample_item("subsidy").scheme_title(table.draft.slug), table.draft.period.text) == (
        "Subsidy for orchard renewal",
        "2026",
    )


def test_a_list_of_people_whose_title_says_what_is_paid_needs_no_item():
    report = imported("a.csv", f"Rice subsidy list 2026 Q4\n{LIST}")

    assert errors(report) == []
    assert [table.draft.item.name for table in report.placed] == ["subsidy"]


def test_a_year_beside_a_month_is_not_the_period():
    report = imported("a.csv", f"Tea subsidy October 2026\n{LIST}", "subsidy")

    assert [error.partition(":")[2] for error in errors(report)] == ["sheet-period-absent"]


def test_a_table_that_is_named_after_another_item_is_not_offered_as_a_ledger():
    text = "Type,Counterparty,Amount,Due date\nPayable,Ash Ltd,2600,2026-11-01\nPayable,Bank,90,2026-11-09\n"

    (finding,) = (
        cell_finding.finding for _file, cell_finding in imported("Debts 2026-11.csv", text).all_findings()
    )

    assert finding.code == "sheet-item-unknown"
    assert "--item debts" in finding.hint

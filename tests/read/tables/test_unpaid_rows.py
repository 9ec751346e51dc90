"""A committed row that says it is void or unpaid is not counted, whatever the form of its file."""

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.read import package_reader
from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from generator.read.tables.unpaid_rows import unanswered_rows
from tests.support.counties import sample_config
from tests.support.publish.shown_county import HEAD, LIST, PERSONS, REGISTER, VILLAGE, ShownCounty

PLAIN = "date,description,income,expense,remarks\n2026-10-05,Hall hire,400,,\n2026-10-07,Paint,,35,\n"
LISTED = "补贴发放,2026Q2--elderly,1,公开,报账员,村务监督委员会,2026-09-18,2026-09-20,2026-10-05,公开栏,\n"
HOUSEHOLDS = "name,amount,remarks\nZhang Jia,500,\nWang Bing,420,\n"


def asked(text, item="finance"):
    schema = sample_config().catalogue.versions[item][-1].schema
    table, findings = read_csv(text.encode(), f"{item}/2026-10.csv", TableReader(schema))
    assert [finding.code for finding in findings if finding.is_error] == []
    return [(table.lines[unpaid.row], unpaid.column) for unpaid in unanswered_rows(table)]


@pytest.mark.parametrize(
    ("text", "column"),
    [
        (PLAIN + "2026-10-09,Roof repair (VOID),,1850,\n", "摘要"),
        (HEAD + "001,2026-10-03,记-001,维修水渠,村委会,银行,维修养护,,1000.00,,未付\n", "备注"),
    ],
)
def test_a_marked_entry_is_found_in_any_form_of_file(text, column):
    assert [name for _line, name in asked(text)] == [column]


@pytest.mark.parametrize(
    "rows",
    ["2026-10-09,Roof repair (VOID),,0,\n", "2026-10-09,Paint (void),,-35,\n"],
)
def test_a_row_that_is_confirmed_empty_or_a_reversal_is_not_asked_about(rows):
    assert asked(PLAIN + rows) == []


@pytest.mark.parametrize(
    ("description", "ending", "is_asked"),
    [
        ("Accrued wages", "", True),
        ("Accrued wages", ",Closing balance,1265,,\n", False),
        ("Wages (void)", ",Total,400,135,\n", True),
    ],
)
def test_a_total_or_balance_outweighs_only_a_suspicion(description, ending, is_asked):
    opened = PLAIN.replace("2026-10-05", "2026-10-01,Opening balance,1000,,\n2026-10-05")

    assert bool(asked(f"{opened}2026-10-09,{description},,100,\n{ending}")) is is_asked


@pytest.mark.parametrize(
    ("row", "column"), [("Li Yi,350,not paid: account closed", "备注"), ("Li Yi (deceased),350,", "户主")]
)
def test_a_household_that_was_not_paid_is_found(row, column):
    assert asked(f"{HOUSEHOLDS}{row}\n", "subsidy") == [(4, column)]


def test_a_published_ledger_stays_readable_if_a_further_column_now_shows_a_status():
    content = PLAIN.replace("remarks", "flag").replace("35,", "35,cheque bounced").encode()
    reader = TableReader(sample_config().catalogue.versions["finance"][-1].schema)
    assert [finding.code for finding in read_csv(content, "2026-10.csv", reader)[1]] == ["header-unknown"]

    table, findings = read_as_shown(content, "2026-10.csv", reader, None)

    assert (len(table), [finding.code for finding in findings]) == (2, ["shown-doubt"])


@pytest.mark.parametrize(("memo", "codes"), [("VOID", ["row-unpaid"]), ("VOID [separate entry]", [])])
def test_a_column_that_a_saved_mapping_leaves_out_can_still_mark_a_row(memo, codes):
    content = f"date,description,income,expense,flag\n2026-10-07,Paint,,35,{memo}\n".encode()
    headings = ("date", "description", "income", "expense", "flag")
    mapping = ColumnMapping(columns={"flag": ""}, headings=headings)
    reader = TableReader(sample_config().catalogue.versions["finance"][-1].schema, mappings=[mapping])

    assert [finding.code for finding in read_csv(content, "2026-10.csv", reader)[1]] == codes


@pytest.mark.slow
def test_published_records_keep_their_figures_and_show_a_doubt(tmp_path):
    county = ShownCounty(tmp_path)
    county.begin()
    ledger = f"{VILLAGE}/finance/2026-09.csv"
    county.write(ledger, "date,description,income,expense\n2026-09-09,Roof repair (VOID),,1850\n")
    county.write(LIST, PERSONS.replace("100.00,", "100.00,not paid"))
    county.append(REGISTER, LISTED)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(package_reader, "with_unpaid_questions", lambda resource, _shown: resource)
        county.run("privacy", "seal")
        county.publish()

    county.publish()

    for path, amount in (("finance/2026-09", "1,850"), ("subsidy/2026Q2--elderly", "250")):
        page = county.served(f"{path}/index.html")
        assert amount in page, path
        assert "写着作废或没有收付" in page, path
    assert county.correction_summaries() == []

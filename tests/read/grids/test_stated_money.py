"""A unit or a currency that a table states is applied, refused or asked about. A mere mention is not."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.read.tables.canonical_form import plain_columns
from generator.read.tables.csv_file import canonical_csv, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config
from tests.support.importer.reading import asked_for, read
from tests.support.readers.committing import LEDGER, LIST, committed, errors_of, flows_of

HEAD = "date,description,income,expense\n"
ENTRIES = "2026-10-07,Lease,8,\n2026-10-15,Paint,,3\n"
PEOPLE = "Zhang Jia,600\nLi Yi,350\n"
TABLES = {"finance": HEAD + ENTRIES}


def reader_of(item: str) -> TableReader:
    return TableReader(sample_config().catalogue.versions[item][-1].schema)


def farmland():
    return asked_for(item="subsidy", village="qingshi", period="2026Q3", slug="farmland")


def codes_of(text: str, path: str = LEDGER) -> list[str]:
    return [code for _line, code in errors_of(committed(text, path))]


@pytest.mark.parametrize(
    ("text", "factor"),
    [
        (f"{HEAD}{ENTRIES}Note: all amounts are in units of 10000 yuan\n", 10_000),
        (f"Unit: 10,000 yuan\n{HEAD}{ENTRIES}", 10_000),
        (f"日期,摘要,收入（十万元）,支出（十万元）\n{ENTRIES}", 100_000),
    ],
)
def test_a_stated_unit_is_applied(text: str, factor: int | str):
    assert flows_of(committed(text)) == [8 * Decimal(factor), -3 * Decimal(factor)]


def test_a_quoted_key_above_a_yaml_list_states_the_unit():
    text = '"Unit: 10,000 yuan":\n  - {date: 2026-10-20, description: Canal repair, expense: 0.32}\n'

    assert flows_of(committed(text, LEDGER.replace(".csv", ".yaml"))) == [-3200]


@pytest.mark.parametrize(
    "text",
    [
        f"{HEAD}{ENTRIES}Amounts in thousands except for the lease\n",
        f"{HEAD}{ENTRIES}Income is in thousands of yuan\n",
    ],
)
def test_a_unit_that_may_not_hold_for_all_amounts_is_asked_about(text: str):
    assert codes_of(text) == ["sheet-units-differ"]


@pytest.mark.parametrize("item", TABLES)
def test_no_table_of_money_is_published_under_another_currency(item: str):
    def errors(text: str) -> list[str]:
        findings = read_csv(text.encode(), "2026Q4.csv", reader_of(item))[1]
        return [finding.code for finding in findings if finding.is_error]

    assert errors(TABLES[item]) == []
    assert errors(f"All amounts in US dollars\n{TABLES[item]}") == ["currency-other"]


@pytest.mark.parametrize(
    ("text", "path"),
    [
        (f"{HEAD}{ENTRIES}注：收入和支出都是美元\n", LEDGER),
        (f"{HEAD}2026-10-07,Gift of US$500,500,\n", LEDGER),
        (f"{HEAD.strip()},note\n2026-10-07,Gift,500,,美元\n", LEDGER),
        (f"name,amount (USD)\n{PEOPLE}", LIST),
        ("name,amount,currency\nZhang Jia,600,DKK\nLi Yi,350,DKK\n", LIST),
    ],
)
def test_a_currency_in_a_heading_or_a_cell_is_one_error(text: str, path: str):
    assert codes_of(text, path) == ["currency-other"]


@pytest.mark.parametrize(("remark", "codes"), [("美元", ["currency-other"]), ("兑换美元所得", [])])
def test_a_remark_in_the_canonical_form_is_read_too(remark: str, codes: list[str]):
    text = f"{HEAD.strip()},category,note\n2026-10-07,Gift,500,,其他收入,REMARK\n"
    reader = reader_of("finance")
    canonical = canonical_csv(text.encode(), reader.schema, "2026-10.csv")
    assert plain_columns(canonical.decode(), reader)

    findings = read_csv(canonical.replace(b"REMARK", remark.encode()), "2026-10.csv", reader)[1]

    assert [finding.code for finding in findings] == codes


@pytest.mark.parametrize(
    ("heading", "amounts"),
    [
        ("Paid (in fen)", ["6.00", "3.50"]),
        ("Paid (hundreds of yuan)", ["60000.00", "35000.00"]),
        ("Paid (1,000 yuan)", []),
    ],
)
def test_the_unit_of_a_mapped_heading_is_applied_or_asked_about(heading: str, amounts: list[str]):
    text = f'Beneficiary,"{heading}"\n{PEOPLE}'

    result = read(text.encode(), "list.csv", farmland(), ColumnMapping({heading: "金额"}))

    cells = [cell for lines in result.tables.values() for line in lines for cell in line.split(",")]
    assert [cell for cell in cells if "." in cell] == amounts
    assert ("B1:sheet-units-differ" in result.findings) == (not amounts)


@pytest.mark.parametrize(
    "mention",
    ["Gift of US$1", "Paid in 100 yuan notes"],
)
def test_a_mention_of_money_changes_nothing(mention: str):
    record = committed(f"{HEAD}{ENTRIES.replace('Lease', mention)}Note: {mention}\n")

    # Without a closing balance, a sum in a note may be an entry that the table lacks.
    states_a_sum = mention in ("A grant of 5 万元 is expected", "按1000元发放")
    assert errors_of(record) == [(4, "line-unread")] * states_a_sum
    assert flows_of(record) == [8, -3]

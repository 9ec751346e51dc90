"""A table is reused only while its file, its schema and its village's answers are the same."""

from __future__ import annotations

from copy import deepcopy
from dataclasses import replace

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import TableSchema
from generator.read.tables.csv_file import read_csv, saved_table
from generator.read.tables.recent_tables import remembering_tables, sharing_tables
from generator.read.tables.table_reader import TableReader
from tests.support.checks.small import VILLAGE

FILE = "content/qingxi/qingshi/finance/2026-10.csv"
LEDGER = "日期,摘要,收入,支出,甲\n2026-10-01,上月结转,52000,,\n2026-10-08,收鱼塘租金,8000,,一号塘\n".encode()


def finance() -> TableSchema:
    """Return the schema as a new object, as each build of the preview has it."""
    return deepcopy(shipped_catalogue(("finance",)).versions["finance"][-1].schema)


def test_a_table_is_reused_only_within_the_block():
    with remembering_tables():
        first = saved_table(LEDGER, finance(), FILE)
    with remembering_tables():
        second = saved_table(LEDGER, finance(), FILE)

    assert first is not None
    assert second is first
    assert saved_table(LEDGER, finance(), FILE) is not first


def test_an_edited_file_is_read_again():
    with remembering_tables():
        saved_table(LEDGER, finance(), FILE)
        edited = saved_table(LEDGER.replace(b"8000", b"9000"), finance(), FILE)

    assert edited.columns["收入"][-1] == "9000.00"


def test_a_file_is_read_again_with_a_new_mapping():
    ledger = b"date,description,income,expense\n08/10/2026,Fish pond rent,8000,\n"
    headings = ("date", "description", "income", "expense")
    with remembering_tables():
        before = saved_table(ledger, finance(), FILE, [ColumnMapping(headings=headings, dates="day-first")])
        after = saved_table(ledger, finance(), FILE, [ColumnMapping(headings=headings, dates="month-first")])

    assert before.columns["日期"] == ["2026-10-08"]
    assert after.columns["日期"] == ["2026-08-10"]


def test_a_file_is_read_again_with_an_edited_schema():
    schema = finance()
    with remembering_tables():
        before = saved_table(LEDGER, schema, FILE)
        after = saved_table(LEDGER, replace(schema, unshown=("甲",)), FILE)

    assert [finding.code for finding in before.findings] == ["extra-unshown"]
    assert list(after.findings) == []


def test_the_comparison_shares_the_reading_of_the_site():
    ledger = b"date,description,income,expense\n2026-10-08,Fish pond rent,8000,\n"
    with sharing_tables():
        table, _findings = read_csv(ledger, FILE, TableReader(finance()), VILLAGE)
        saved = saved_table(ledger, finance(), FILE)

    assert saved.columns["摘要"] is table.texts["摘要"]


@pytest.mark.parametrize(
    "ledger",
    [
        "溪口村二组收支明细\n日期,摘要,收入,支出\n2026-10-08,收鱼塘租金,8000,\n",
        "村名,日期,摘要,收入,支出\n青山村,2026-10-08,收鱼塘租金,8000,\n",
    ],
)
def test_a_reading_that_used_the_name_of_the_village_is_not_shared(ledger: str):
    with sharing_tables():
        table, _findings = read_csv(ledger.encode(), FILE, TableReader(finance()), VILLAGE)
        shared = saved_table(ledger.encode(), finance(), FILE)

    assert shared.columns["摘要"] is not table.texts["摘要"]
    alone = saved_table(ledger.encode(), finance(), FILE)
    assert (shared.columns, shared.findings, shared.titles) == (alone.columns, alone.findings, alone.titles)


def test_shared_tables_are_freed_unless_the_preview_remembers_them():
    with sharing_tables():
        first = saved_table(LEDGER, finance(), FILE)
    with remembering_tables():
        with sharing_tables():
            second = saved_table(LEDGER, finance(), FILE)
        third = saved_table(LEDGER, finance(), FILE)

    assert second is not first
    assert third is second

"""A whole table is written in a language, and reads back as its canonical form does."""

from __future__ import annotations

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.core.values.item import Field, TableSchema
from generator.editing.edit_table import edited_table
from generator.editing.new_table import new_table
from generator.editing.next_version import EditError, NextVersion
from generator.read.tables.canonical_rows import rows_by_column
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

LEDGER = """\
序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注
001,2026-07-01,,Start,,,期初,,,500.00,
002,2026-07-02,,Toner,,,办公费,,30.00,470.00,
""".encode()
ENGLISH_LEDGER = b"""\
number,date,voucher_number,description,entity,account,category,income,expense,balance,remarks
001,2026-07-01,,Start,,,First balance,,,500.00,
002,2026-07-02,,Toner,,,Office costs,,30.00,470.00,
"""
STATEMENT = """\
行次,主体,类别,项目,金额,说明
1,,上期结余,合计,10.00,
2,,收入,Rent,5.00,
3,,收入,合计,5.00,
4,,本期结余,合计,15.00,
""".encode()


def reader(item):
    return TableReader(shipped_catalogue().versions[item][-1].schema)


def edited(stored, canonical):
    return edited_table(stored, NextVersion(*rows_by_column(canonical)), "2026-07.csv", reader("finance"))


def test_an_english_ledger_has_english_headings_and_choices():
    assert new_table(LEDGER, "en", "2026-07.csv", reader("finance")) == ENGLISH_LEDGER


def test_the_totals_of_an_english_statement_are_still_totals():
    content = new_table(STATEMENT, "en", "2026Q3.csv", reader("finance_summary"))

    table, findings = read_csv(content, "2026Q3.csv", reader("finance_summary"))

    assert content.isascii()
    assert findings == []
    assert list(table.texts["项目"]) == ["合计", "Rent", "合计", "合计"]


def test_a_table_that_would_be_read_differently_is_refused():
    # The schema leaves a column with this heading off the site, so the English file would lose its cells.
    fields = tuple(Field(name, "string", {"name": name, "type": "string"}) for name in ("名称", "地点"))
    schema = TableSchema(fields, unshown=("place",))

    with pytest.raises(EditError):
        new_table("名称,地点\nPump,Shed\n".encode(), "en", "2026.csv", TableReader(schema))


def test_a_new_choice_in_an_english_file_is_english():
    assert edited(
        ENGLISH_LEDGER, LEDGER.replace("办公费".encode(), "税费".encode())
    ) == ENGLISH_LEDGER.replace(b"Office costs", b"Taxes")

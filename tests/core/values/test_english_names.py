"""English names of columns, lists and choices: in forms, in words.csv and in the API's rows."""

from __future__ import annotations

import pickle
import re
from collections.abc import Callable
from decimal import Decimal

import pytest

from generator.commands.clerk.new import blank_form, short_form
from generator.core.config.county_language import county_language
from generator.core.values.english_names import english_columns, english_names, english_word
from generator.core.values.item import DisclosureItem, Field
from generator.read.documents.document_file import read_document
from generator.read.formats.csv_text import format_csv
from generator.read.registers.village_words import resolved_words, word_findings
from generator.read.tables.csv_file import read_csv
from generator.read.tables.named_rows import named_rows
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config
from tests.support.sample import ROOT

CATALOGUE = sample_config().catalogue
# The reader adds missing totals to a statement, so one row of examples does not make a comparable record.
FORMS = [item for item in CATALOGUE.latest() if not item.schema.rows.statement]


def in_english(form, item):
    with county_language(ROOT, "en"):
        return form(item)


def english_example(field: Field) -> str:
    is_choice = "enum" in field.constraints and not field.words
    return english_word(field.example) if is_choice else field.example


def read_filled(item: DisclosureItem, form: str, example: Callable[[Field], str]) -> object:
    """Fill in a full form, and return its rows and findings. Comments stay beside the unquoted numbers."""
    head = TableReader(item.schema)
    if not item.is_document:
        text = form + format_csv([list(map(example, item.schema.columns_of(())))])
        table, findings = read_csv(text.encode(), "form.csv", head)
        return list(table.records()), list(findings)
    values = (example(field) if field.is_numeric else f'"{example(field)}"' for field in item.all_fields)
    text = re.sub('""', lambda _blank: next(values), form)
    readers = {name: TableReader(schema) for name, schema in item.parts.items()}
    table, parts, findings = read_document(text.encode(), "form.yaml", head, readers)
    return [list(parsed.records()) for parsed in (table, *parts.values())], list(findings)


@pytest.mark.slow
def test_an_english_form_gives_the_same_record_as_the_chinese_one():
    for item in FORMS:
        chinese = read_filled(item, blank_form(item), lambda field: field.example)

        assert read_filled(item, in_english(blank_form, item), english_example) == chinese, item.name


def test_a_whole_statement_reads_the_same_below_the_english_heading():
    item = CATALOGUE.versions["finance_summary"][-1]
    chinese = (ROOT / "content/yunling/tongzi/finance_summary/2026Q3.csv").read_bytes()
    english = in_english(short_form, item).encode() + chinese.partition(b"\n")[2]
    expected, _findings = read_csv(chinese, "2026Q3.csv", TableReader(item.schema))

    table, findings = read_csv(english, "2026Q3.csv", TableReader(item.schema))

    assert findings == []
    assert list(table.records()) == list(expected.records())


def test_every_shipped_column_list_and_choice_has_an_english_name():
    names: list[str] = []
    for item in CATALOGUE.latest():
        names += english_names(item.parts).values()
        for schema in (item.schema, *item.parts.values()):
            names += english_columns(schema).values()
        for field in item.all_fields:
            names += map(english_word, field.constraints.get("enum", ()))

    assert [name for name in names if not name.isascii()] == [], "add them to core/values/english_names.tsv"


def test_the_short_ledger_has_the_tutorial_s_heading():
    assert in_english(short_form, CATALOGUE.versions["finance"][-1]) == "date,description,income,expense\n"


def test_columns_that_would_share_an_english_name_keep_their_own():
    assert english_names(["金额", "amount", "日期"]) == {"金额": "金额", "amount": "amount", "日期": "date"}


@pytest.mark.parametrize("header", ["item,column,word,standard", "项目,列,写法,算作"])
def test_words_csv_takes_english_names_and_reports_an_unknown_one(header: str):
    content = f"{header}\nfinance,category,Bank loan,borrowed\nfinance,category,Tea,Drinks\n".encode()

    assert resolved_words(content, CATALOGUE)[0] == ("finance", "类别", "Bank loan", "借入款")
    assert [finding.place.line for finding in word_findings(content, "words.csv", CATALOGUE)] == [3]


def test_english_names_look_up_a_row_s_cells_without_being_its_keys():
    ledger = b"date,description,income,expense\n2026-10-20,Canal repair,,3200\n"
    table, _findings = read_csv(ledger, "2026-10.csv", TableReader(CATALOGUE.versions["finance"][-1].schema))

    (row,) = named_rows(table)

    assert row["expense"] == row.get("expense") == row.copy()["expense"] == Decimal(3200)
    assert pickle.loads(pickle.dumps(row))["description"] == "Canal repair"
    assert row == next(table.records())
    assert "expense" not in list(row)
    with pytest.raises(KeyError, match="cost"):
        row["cost"]

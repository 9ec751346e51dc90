"""The one function that names columns and choices in a language."""

from __future__ import annotations

import pytest

from generator.admin.county.template_files import shipped_catalogue
from generator.core.values.item import Field, TableSchema
from generator.core.values.names import language_of_headings, names_in, standard_choice

CATALOGUE = shipped_catalogue()
LEDGER = CATALOGUE.versions["finance"][-1].schema


@pytest.mark.parametrize("language", ["", "zh-Hans", "zh-Hant", "bo"])
def test_every_language_but_english_uses_the_schema_s_names(language):
    names = names_in(language, LEDGER)

    assert names.columns(["日期", "支出"]) == ["日期", "支出"]
    assert names.cell("类别", "办公费") == "办公费"


def test_english_names_a_column_and_a_choice():
    names = names_in("en", LEDGER)

    assert names.column("支出") == "expense"
    assert names.cell("类别", "办公费") == "Office costs"


def test_typed_text_is_unchanged_even_if_it_is_another_column_s_choice():
    names = names_in("en", LEDGER)

    assert names.cells(["摘要", "类别"], ["办公费", "茶叶钱"]) == ["办公费", "茶叶钱"]


def test_the_program_s_own_columns_need_no_schema():
    assert names_in("en").columns(["日期", "没有英文的列"]) == ["date", "没有英文的列"]


def test_columns_that_would_share_a_name_keep_their_own():
    assert names_in("en").columns(["金额", "amount", "日期"]) == ["金额", "amount", "date"]


def test_choices_that_would_share_a_name_keep_their_own():
    field = Field("类别", "string", {}, constraints={"enum": ["办公费", "office costs", "是"]})
    names = names_in("en", TableSchema((field,)))

    assert [names.cell("类别", word) for word in ("办公费", "是")] == ["办公费", "Yes"]


def test_a_list_s_persons_have_the_heading_that_the_english_schema_requires():
    assert names_in("en", CATALOGUE.versions["subsidy"][-1].schema).column("户主") == "name"


@pytest.mark.parametrize(
    ("headings", "language"),
    [
        ({"日期": "Day", "支出": "Money out"}, "en"),
        ({"日期": "date", "没有英文的列": "没有英文的列"}, "en"),
        ({"序号": "No.", "日期": "日期"}, ""),
        ({"id": "id", "没有英文的列": "没有英文的列"}, ""),
    ],
)
def test_a_file_is_english_if_no_heading_that_could_be_english_is_chinese(headings, language):
    assert language_of_headings(headings) == language


def test_an_english_choice_stands_for_the_schema_s_word_only_in_its_own_column():
    assert standard_choice(LEDGER.field_named("类别"), "office costs") == "办公费"
    assert standard_choice(LEDGER.field_named("摘要"), "Office costs") == "Office costs"


def test_every_shipped_choice_has_an_english_name():
    items = (*CATALOGUE.latest(), CATALOGUE.register)
    schemas = [schema for item in items for schema in (item.schema, *item.parts.values())]
    named = [
        names_in("en", schema).cell(field.name, word)
        for schema in schemas
        for field in schema.fields
        for word in field.constraints.get("enum", ())
    ]

    assert [word for word in named if not word.isascii()] == []

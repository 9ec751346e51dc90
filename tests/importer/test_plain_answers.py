"""What single cells, headings and files mean to an import, in tables of small cases."""

from __future__ import annotations

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import Field, TableSchema
from generator.importer.recognise.value_aliases import spellings_for
from generator.importer.staging.table_csv import csv_content
from generator.importer.workbooks.open_file import kind_of_text, kind_of_zip
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import formatted_cell, text_cell
from generator.read.formats.cells.text_file import TextProblem, new_text
from generator.read.grids.cell_findings import HIDDEN, FindingFactory


def speaker(*personal: str, hides_all: bool = False) -> FindingFactory:
    return FindingFactory("表.xlsx", "Sheet1", personal.__contains__, hides_all)


@pytest.mark.parametrize(
    ("text", "unit"),
    [("1.2万", "万元"), ("1.2万元", "万元"), ("5元", "元"), ("5块", "元"), ("5", ""), ("-5", "")],
)
def test_a_unit_beside_a_number_is_known_as_its_own(text: str, unit: str):
    amount = read_amount(text)

    assert amount is not None
    assert (amount.unit, amount.has_unit) == (unit, bool(unit))


@pytest.mark.parametrize(
    ("content", "kind"),
    [
        (b"%PDF-1.7 <html", "PDF 文件"),
        (b"\xff\xd8\xff\xe0", "图片"),
        (b"{\\rtf1", "Word 文档"),
        (b"<HTML><body>", "网页（HTML）"),
        (b"\xef\xbb\xbf\r\n<?xml version='1.0'?><a/>", "XML 文件"),
        ("日期,金额\n".encode(), ""),
    ],
)
def test_a_file_that_is_no_table_is_called_what_it_is(content: bytes, kind: str):
    assert kind_of_text(content) == kind


def test_a_zip_is_known_by_its_parts():
    assert kind_of_zip(["a.txt", "word/document.xml"]) == "Word 文档"
    assert kind_of_zip(["a.txt"]) == "压缩包"


def test_above_a_list_of_persons_only_the_words_of_its_form_are_repeated():
    schema = TableSchema((Field("户主", "string", {}), Field("金额", "number", {})))

    assert speaker(hides_all=True).heading("户主", schema) == "户主"
    assert speaker(hides_all=True).heading("张三丰", schema) == HIDDEN
    assert speaker().heading("张三丰", schema) == "张三丰"
    assert speaker("张三丰").heading("张三丰", schema) == HIDDEN


def test_a_word_of_the_list_is_never_taken_for_another_of_it():
    both = Field("类别", "string", {}, constraints={"enum": ["其他", "其它"]})
    single_choice = Field("类别", "string", {}, constraints={"enum": ["其他"]})

    assert ("类别", "其它") not in spellings_for(TableSchema((both,)), ColumnMapping(), {})
    assert spellings_for(TableSchema((single_choice,)), ColumnMapping(), {})["类别", "其它"] == "其他"


def test_the_former_name_of_an_account_means_today_s_unless_it_is_one_itself():
    renamed = {"老账户": "新账户"}
    today = Field("账户", "string", {}, constraints={"enum": ["新账户"]})
    both = Field("账户", "string", {}, constraints={"enum": ["新账户", "老账户"]})

    assert spellings_for(TableSchema((today,)), ColumnMapping(), renamed) == {("账户", "老账户"): "新账户"}
    assert spellings_for(TableSchema((both,)), ColumnMapping(), renamed) == {}


def test_an_optional_column_is_written_when_it_was_there_or_holds_something():
    schema = TableSchema((Field("日期", "date", {}), Field("票据", "string", {}, is_optional=True)))

    assert csv_content(schema, [("2026-03-01", "")]) == "日期\n2026-03-01\n".encode()
    assert csv_content(schema, [("2026-03-01", "")], ["票据"]) == "日期,票据\n2026-03-01,\n".encode()
    assert csv_content(schema, [("2026-03-01", "甲")]) == "日期,票据\n2026-03-01,甲\n".encode()


def test_two_encodings_in_one_file_are_reported_at_the_line_where_the_second_begins():
    content = "摘要,金额\n".encode() + b"a,1\n" + "水费,2\n".encode("gb18030")

    with pytest.raises(TextProblem) as caught:
        new_text(content)
    assert (caught.value.code, caught.value.line) == ("file-encoding", 3)


def test_a_format_s_own_words_are_part_of_a_text():
    cell = text_cell("张三")

    assert formatted_cell(cell, '"户主"@').text == "户主张三"
    assert formatted_cell(cell, "@") is cell
    assert formatted_cell(cell, "0.00") is cell

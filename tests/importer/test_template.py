"""Templates: what is written for an item is read back, whatever the item, and is made for a clerk."""

from __future__ import annotations

import io
from datetime import date
from decimal import Decimal
from functools import cache
from typing import Any

import openpyxl
import pytest

from generator.core.config.county_language import county_language
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.importer.excel_output.workbook_template import FIRST_ROW, form_period, template_bytes
from generator.importer.staging.table_csv import difference
from generator.render.portal.example_rows import example_rows
from tests.support.cli import chinese_in
from tests.support.importer.reading import county, read

TABLES = [
    version
    for versions in county()[0].catalogue.versions.values()
    for version in versions
    if not version.is_document
]
BY_NAME = {item.name: item for item in TABLES}
VARIED = [BY_NAME[name] for name in ("finance", "homesteads", "points", "standards", "subsidy_totals")]
DAY = date(2026, 9, 30)


def location_for(item: DisclosureItem) -> tuple[str, str, Period]:
    """Return the slug and the name of somebody who discloses ``item``, and a period of it."""
    day = DAY if item.is_valid_on(DAY) else item.valid_to or item.valid_from or DAY
    village = next(v for v in county()[1].villages if v.kind in item.applies_to)
    return village.slug, village.name, Period.holding(day, item.period_kind or "month")


def typed(text: str, kind: str) -> Any:
    """Return a cell as a clerk's spreadsheet holds it."""
    if not text:
        return None
    if kind in ("number", "integer"):
        return float(Decimal(text))
    return date.fromisoformat(text) if kind == "date" else text


def filled(content: bytes, item: DisclosureItem, rows: list[dict[str, str]]) -> bytes:
    """Return a template after a clerk has typed rows into it."""
    workbook = openpyxl.load_workbook(io.BytesIO(content))
    sheet: Any = workbook.active
    for number, row in enumerate(rows, start=FIRST_ROW):
        for place, column in enumerate(item.schema.fields, start=1):
            sheet.cell(number, place).value = typed(row[column.name], column.type)
    buffer = io.BytesIO()
    workbook.save(buffer)
    return buffer.getvalue()


@cache
def blank(number: int) -> bytes:
    """Return the template of one of ``TABLES``, for somebody who discloses it."""
    _slug, name, period = location_for(TABLES[number])
    return template_bytes(TABLES[number], village=name, period=period.title)


@pytest.mark.parametrize("item", VARIED, ids=lambda item: item.name)
def test_a_value_typed_into_a_template_comes_in_as_it_is(item: DisclosureItem):
    slug, name, period = location_for(item)
    rows = list(example_rows(item))
    content = filled(blank(TABLES.index(item)), item, rows)

    reading = read(content, f"{name}{period.title}{item.title}.xlsx")

    assert reading.findings == []
    (draft,) = reading.understanding.drafts
    assert (draft.village.slug, draft.item.name, draft.period) == (slug, item.name, period)
    expected = [tuple(row[column.name] for column in item.schema.fields) for row in rows]
    assert not difference(item.schema, expected, draft.rows)
    assert "4:示例行" in reading.skipped


@pytest.mark.parametrize("item", VARIED, ids=lambda item: item.name)
def test_a_template_that_nobody_filled_in_gives_no_row(item: DisclosureItem):
    reading = read(blank(TABLES.index(item)), "表.xlsx")

    assert [remark.rpartition(":")[2] for remark in reading.findings] == ["rows-missing"]
    assert all(not draft.records for draft in reading.understanding.drafts)


@pytest.mark.parametrize("item", VARIED, ids=lambda item: item.name)
def test_a_template_shows_every_column_with_a_note_and_lets_only_cells_be_written(item: DisclosureItem):
    workbook = openpyxl.load_workbook(io.BytesIO(blank(TABLES.index(item))))
    sheet: Any = workbook.active
    # Receipts are attached, never typed.
    columns = [column for column in item.schema.fields if column.role != "receipts"]

    assert [cell.value for cell in sheet[3]] == [column.name for column in columns]
    assert all(cell.comment is not None and cell.protection.locked for cell in sheet[3])
    assert sheet["A4"].value.startswith("示例：")
    assert sheet.protection.sheet
    assert not sheet.protection.password
    assert not any(sheet.column_dimensions[cell.column_letter].protection.locked for cell in sheet[3])
    lists = {str(v.sqref).split("5:")[0] for v in sheet.data_validations.dataValidation if v.type == "list"}
    enums = {
        cell.column_letter
        for cell, column in zip(sheet[3], columns, strict=True)
        if "enum" in column.constraints or column.type == "boolean"
    }
    assert lists == enums
    assert (sheet.page_setup.orientation, sheet.page_setup.paperSize) == ("landscape", 9)
    assert sheet.freeze_panes == "A4"


@pytest.mark.parametrize("key", ["finance", "subsidy", "contracts"])
def test_an_english_template_is_english_and_is_imported_as_it_is(key: str):
    item = BY_NAME[key]
    slug, name, period = location_for(item)
    rows = list(example_rows(item))
    with county_language(county()[0].root, "en"):
        content = template_bytes(item, village=name, period=form_period(period))
    sheet: Any = openpyxl.load_workbook(io.BytesIO(content)).active
    cells = [cell for row in sheet.iter_rows() for cell in row]
    shown = [sheet.title, *(cell.value for cell in cells), *(cell.comment.text for cell in sheet[3])]
    shown += [(rule.formula1, rule.errorTitle, rule.error) for rule in sheet.data_validations.dataValidation]

    reading = read(filled(content, item, rows), "form.xlsx")

    assert chinese_in(str(shown).replace(name, "")) == []
    assert reading.findings == []
    (draft,) = reading.understanding.drafts
    assert (draft.village.slug, draft.item.name, draft.period) == (slug, item.name, period)
    expected = [tuple(row[column.name] for column in item.schema.fields) for row in rows]
    assert not difference(item.schema, expected, draft.rows)


def test_the_same_template_is_the_same_bytes():
    item = next(item for item in TABLES if item.name == "finance")

    first = template_bytes(item, village="青石村", period="2026年9月")

    assert first == template_bytes(item, village="青石村", period="2026年9月")


def test_a_ledger_s_second_example_is_a_payment_whose_balance_comes_out():
    item = next(item for item in TABLES if item.name == "finance")
    first, second = example_rows(item)

    assert Decimal(second["结余"]) == Decimal(first["结余"]) - Decimal(second["支出"])
    assert (first["序号"], second["序号"], second["收入"]) == ("001", "002", "")


def test_a_code_of_an_organisation_has_its_check_mark_in_both_examples():
    item = next(item for item in TABLES if item.name == "org_code")
    rows = example_rows(item)

    assert rows[0]["统一社会信用代码"] != rows[1]["统一社会信用代码"]
    assert all(is_valid_code(row["统一社会信用代码"]) for row in rows)


def is_valid_code(code: str) -> bool:
    """Return whether the last mark is that of GB 32100-2015."""
    marks = "0123456789ABCDEFGHJKLMNPQRTUWXY"
    total = sum(marks.index(mark) * 3**place for place, mark in enumerate(code[:17]))
    return (31 - total % 31) % 31 == marks.index(code[17])

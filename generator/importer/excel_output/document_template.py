"""Writes the blank workbook of a document: one sheet for its fields, and one for each of its lists."""

from __future__ import annotations

from typing import Any

from generator.core.config.catalogue.describe_field import kind_of, rules_of
from generator.core.language import _, join_statements, translate_term
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.importer.excel_output.workbook import (
    Alignment,
    Cell,
    Font,
    PatternFill,
    Workbook,
    sheet_name,
    to_reproducible_bytes,
    write_text,
)
from generator.importer.excel_output.workbook_template import form_title
from generator.render.parts.page_language import is_english_page, page_names
from generator.render.portal.shown_columns import shown_example

_REQUIRED = PatternFill("solid", fgColor="FFFCE8B2")
_PLAIN = PatternFill("solid", fgColor="FFDCE9F5")
_TOP = Alignment(vertical="top", wrap_text=True)


def document_template_bytes(item: DisclosureItem, village: str) -> bytes:
    """Return the blank workbook for a document of ``village``, which is a name or "".

    It is in the current language.
    """
    workbook = Workbook()
    sheet: Any = workbook.active
    sheet.title = sheet_name(form_title(item, ""))
    write_text(sheet.cell(1, 1), form_title(item, village))
    sheet.cell(1, 1).font = Font(size=16, bold=True)
    for row, field in enumerate(item.schema.fields, start=2):
        _name(sheet.cell(row, 1), field, item.schema)
        sheet.cell(row, 2).alignment = _TOP
        sheet.cell(row, 2).number_format = "@"
        write_text(sheet.cell(row, 3), _guide(field, item.schema))
        sheet.cell(row, 3).alignment = _TOP
    for letters, width in (("A", 20), ("B", 60), ("C", 44)):
        sheet.column_dimensions[letters].width = width
    for part, schema in item.parts.items():
        title = page_names().column(part) if is_english_page() else schema.title or part
        page: Any = workbook.create_sheet(sheet_name(title))
        for index, field in enumerate(schema.fields, start=1):
            cell = page.cell(1, index)
            _name(cell, field, schema)
            page.column_dimensions[cell.column_letter].width = 16
    return to_reproducible_bytes(workbook)


def _name(cell: Cell, field: Field, schema: TableSchema) -> None:
    write_text(cell, page_names(schema).column(field.name))
    cell.font = Font(bold=True)
    cell.fill = _REQUIRED if field.is_required else _PLAIN
    cell.alignment = _TOP


def _guide(field: Field, schema: TableSchema) -> str:
    parts = [kind_of(field), *rules_of(field, schema), translate_term(field.description)]
    if example := shown_example(field, schema, field.example):
        parts.append(_("For example {example}").format(example=example))
    return join_statements(filter(None, parts))

"""Writes the blank workbook of a document: one sheet for its fields, and one for each of its lists."""

from __future__ import annotations

from typing import Any

from generator.core.config.catalogue.describe_field import kind_of, rules_of
from generator.core.language import _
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

_REQUIRED = PatternFill("solid", fgColor="FFFCE8B2")
_PLAIN = PatternFill("solid", fgColor="FFDCE9F5")
_TOP = Alignment(vertical="top", wrap_text=True)


def document_template_bytes(item: DisclosureItem, village: str) -> bytes:
    """Return the blank workbook for a document of ``village``, which is a name or ""."""
    workbook = Workbook()
    sheet: Any = workbook.active
    sheet.title = sheet_name(item.title)
    write_text(sheet.cell(1, 1), f"{village}{item.title}")
    sheet.cell(1, 1).font = Font(size=16, bold=True)
    for row, field in enumerate(item.schema.fields, start=2):
        _name(sheet.cell(row, 1), field)
        sheet.cell(row, 2).alignment = _TOP
        sheet.cell(row, 2).number_format = "@"
        write_text(sheet.cell(row, 3), _guide(field, item.schema))
        sheet.cell(row, 3).alignment = _TOP
    for letters, width in (("A", 20), ("B", 60), ("C", 44)):
        sheet.column_dimensions[letters].width = width
    for part, schema in item.parts.items():
        page: Any = workbook.create_sheet(sheet_name(schema.title or part))
        for index, field in enumerate(schema.fields, start=1):
            cell = page.cell(1, index)
            _name(cell, field)
            page.column_dimensions[cell.column_letter].width = 16
    return to_reproducible_bytes(workbook)


def _name(cell: Cell, field: Field) -> None:
    write_text(cell, field.name)
    cell.font = Font(bold=True)
    cell.fill = _REQUIRED if field.is_required else _PLAIN
    cell.alignment = _TOP


def _guide(field: Field, schema: TableSchema) -> str:
    parts = [kind_of(field), *rules_of(field, schema), field.description]
    parts += [_("For example {example}").format(example=field.example)] if field.example else []
    return "；".join(filter(None, parts))

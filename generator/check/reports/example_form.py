"""Writes the few lines that show how a record of an item is laid out, from the examples in its schema."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from generator.core.config.translations import in_english
from generator.core.language.translate import lazy_term
from generator.core.values.english_examples import english_examples
from generator.core.values.item import DisclosureItem, Field, TableSchema
from generator.core.values.manual_names import manual_columns, manual_names
from generator.core.values.names import names_in
from generator.read.documents.document_keys import main_list
from generator.read.formats.csv_text import format_csv

_LEDGER_ROLES = ("date", "lead", "income", "expense")
# A schema's examples describe one receipt. The form of accounts also needs an opening balance and a payment.
_OPENING = {"lead": "期初余额", "kind": "上期结余", "income": "52000.00", "amount": "52000.00"}
_PAYMENT = {"lead": "付打印纸款", "kind": "支出", "income": "", "expense": "120.00", "amount": "120.00"}


class ExampleForm:
    """The form of an ``item`` in a ``language``. Its dates are ``day``, if that is given.

    A table has the columns that every file needs, and the ``further`` ones.
    """

    def __init__(
        self, item: DisclosureItem, language: str, day: date | None = None, further: Sequence[str] = ()
    ) -> None:
        self._item = item
        self._language = language
        self._day = day
        self._further = further

    def lines(self, suffix: str) -> list[str]:
        """Return the form as the lines of a "csv" or a "yaml" file."""
        if suffix == "csv":
            return format_csv(self._csv_rows()).splitlines()
        return list(self._yaml_lines())

    def _csv_rows(self) -> list[Sequence[str]]:
        labels = list(self._head().items())
        rows = self._rows()
        if not rows:
            return [*labels]
        return [*labels, list(rows[0]), *(list(row.values()) for row in rows)]

    def _yaml_lines(self) -> Iterator[str]:
        for key, value in self._head().items():
            yield f"{key}: {_yaml_text(value)}"
        indent = ""
        if self._item.parts:
            yield names_in(self._language).column(main_list(self._item.parts)) + ":"
            indent = "  "
        for row in self._rows():
            if len(row) == 1:
                # An article needs only its text.
                yield f"{indent}- {_yaml_text(*row.values())}"
            else:
                cells = (f"{key}: {_yaml_text(value)}" for key, value in row.items() if value)
                yield f"{indent}- {{{', '.join(cells)}}}"

    def _head(self) -> dict[str, str]:
        """Return the required fields above a document's list."""
        if not self._item.is_document:
            return {}
        schema = self._item.schema
        return self._cells(schema, [field for field in schema.fields if field.is_required], {})

    def _rows(self) -> list[dict[str, str]]:
        """Return the rows of a table, or of a document's main list."""
        item = self._item
        if item.parts:
            part = item.parts[main_list(item.parts)]
            asked = [part.field_named(name) for name in part.short.ask]
            return [self._cells(part, asked or _needed(part.fields, part), {})]
        if item.is_document:
            return []
        schema = item.schema
        if item.is_ledger:
            fields = [field for field in schema.fields if field.role in _LEDGER_ROLES]
        elif item.is_private:
            fields = _needed(schema.fields, schema)
        else:
            fields = _needed(schema.fields, schema, manual_columns(item))
        fields += (field for field in schema.fields if field.name in self._further and field not in fields)
        if item.is_ledger or schema.rows.statement:
            return [self._cells(schema, fields, by_role) for by_role in (_OPENING, {}, _PAYMENT)]
        return [self._cells(schema, fields, {})]

    def _cells(
        self, schema: TableSchema, fields: Sequence[Field], by_role: Mapping[str, str]
    ) -> dict[str, str]:
        """Return the example of each field by its heading. ``by_role`` replaces some of the examples."""
        names = names_in(self._language, schema)
        cells = {}
        for heading, field in zip(manual_names(fields, schema, self._item, names), fields, strict=True):
            example = names.cell(field.name, by_role.get(field.role, field.example))
            if field.type == "date" and self._day:
                example = self._day.isoformat()
            elif names.is_english and not example.isascii():
                example = english_examples().get(example) or in_english(lazy_term(example))
            cells[heading] = example
        return cells


def _needed(fields: Sequence[Field], schema: TableSchema, usual: Sequence[str] = ()) -> list[Field]:
    """Return the fields that a writer must fill in, and the ``usual`` ones. The reader numbers the rows."""
    needed = []
    for field in fields:
        is_number = field.name in schema.primary_key and field.example.isdecimal()
        is_supplied = is_number or field.default or (field.is_derived and field.role != "amount")
        if field.name in usual or (field.is_required and not is_supplied):
            needed.append(field)
    return needed


def _yaml_text(text: str) -> str:
    needs_quotes = any(mark in text for mark in ",:#{}[]")
    return json.dumps(text, ensure_ascii=False) if needs_quotes else text

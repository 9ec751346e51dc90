"""Forms: what a clerk starts from is read without complaint once it is filled in."""

from __future__ import annotations

import csv
import io
import re

import pytest

from generator.commands.clerk.new import blank_form, short_form
from generator.core.values.item import DisclosureItem
from generator.read.documents.document_file import read_document
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config

CATALOGUE = sample_config().catalogue
ITEMS = [
    *(
        (f"{item.name} {item.valid_from or ''}".strip(), item)
        for versions in CATALOGUE.versions.values()
        for item in versions
    ),
    (CATALOGUE.register.name, CATALOGUE.register),
]
_BLANK = re.compile(r'^(?P<indent>\s*(?:- )?)(?P<name>[^:\s]+): ""')


def filled_table(item: DisclosureItem, form: str) -> str:
    """Return the form with one row of the examples below its header."""
    header = next(csv.reader(io.StringIO(form)))
    examples = {alias: field.example for field in item.schema.fields for alias in field.aliases}
    examples |= {field.name: field.example for field in item.schema.fields}
    buffer = io.StringIO(newline="")
    csv.writer(buffer, lineterminator="\n").writerow([examples[name] for name in header])
    return form + buffer.getvalue()


def filled_outline(item: DisclosureItem) -> str:
    """Return the form with the examples between its quotation marks."""
    lines, fields = [], {field.name: field for field in item.schema.fields}
    for line in blank_form(item).splitlines():
        if line.endswith(":") and line[:-1] in item.parts:
            fields = {field.name: field for field in item.parts[line[:-1]].fields}
        match = _BLANK.match(line)
        example = fields[match["name"]].example if match else ""
        lines.append(f'{match["indent"]}{match["name"]}: "{example}"' if match else line)
    return "\n".join(lines) + "\n"


@pytest.mark.parametrize(("name", "item"), ITEMS, ids=[name for name, _item in ITEMS])
def test_a_form_filled_with_the_examples_of_its_schema_is_read_without_findings(
    name: str, item: DisclosureItem
):
    head, parts = TableReader(item.schema), {part: TableReader(schema) for part, schema in item.parts.items()}
    if item.is_document:
        table, tables, findings = read_document(filled_outline(item).encode(), "form.yaml", head, parts)
        assert [len(table) for table in tables.values()] == [1] * len(parts)
    else:
        table, findings = read_csv(filled_table(item, blank_form(item)).encode(), "form.csv", head)

    assert [(finding.code, finding.place.column, finding.message) for finding in findings] == []
    assert len(table) == 1


def test_the_short_form_of_every_table_is_read_without_findings():
    findings = [
        (name, finding.code)
        for name, item in ITEMS
        if not item.is_document
        for finding in read_csv(
            filled_table(item, short_form(item)).encode(), "form.csv", TableReader(item.schema)
        )[1]
    ]

    assert findings == []


def test_no_public_form_gains_a_heading_for_names():
    for _name, item in ITEMS:
        if not (item.is_document or item.is_private):
            assert set(short_form(item).strip().split(",")) <= {field.name for field in item.schema.fields}


@pytest.mark.parametrize(("name", "item"), ITEMS, ids=[name for name, _item in ITEMS])
def test_a_form_has_every_field_that_a_file_must_have_once_and_in_order(name: str, item: DisclosureItem):
    form = blank_form(item)
    if item.is_document:
        names = [match["name"] for line in form.splitlines() if (match := _BLANK.match(line))]
    else:
        names = form.strip("\n").split(",")

    schemas = (item.schema, *item.parts.values())
    fields = [field for schema in schemas for field in schema.fields]
    assert names == [field.name for field in fields if item.is_document or not field.is_optional]

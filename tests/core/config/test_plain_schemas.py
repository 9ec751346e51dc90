"""A plain Table Schema defines an item."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from generator.core.config.catalogue.schemas import load_item
from generator.core.config.rule_files import RuleFiles
from generator.core.config.schema_files import schema_names
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from generator.privacy.county_context import SETTINGS
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from generator.render.data.list_masks import masked
from tests.support.admission import admission_of
from tests.support.counties import verdict_on, written

FILE = "schemas/water.yaml"


def item_of(root: Path, text: str) -> DisclosureItem:
    return load_item(written(root, FILE, text) / FILE, root, {"finance": "Money", "other": "Other"})


def test_fields_alone_make_an_item_that_is_never_overdue(tmp_path: Path):
    item = item_of(tmp_path, "fields: [{name: group}]")

    assert (item.name, item.title, item.category, item.layout) == ("water", "water", "other", "register")
    assert item.period_kind is None


def test_a_table_is_checked_against_a_json_schema(county: Path):
    schema = {"fields": [{"name": "group"}, {"name": "fee", "type": "number"}], "missingValues": [""]}
    written(county, "schemas/water.schema.json", json.dumps(schema, indent="\t"))
    written(county, "content/dong/xi/water/2026-02.csv", "group,fee\nA,1\nB,much\n")

    errors = [finding.place for finding in verdict_on(county).findings if finding.is_error]

    assert [(place.line, place.column) for place in errors] == [(3, "fee")]


def test_exported_copies_and_unrelated_files_are_not_schemas(tmp_path: Path):
    for name, text in {"a.yaml": "", "a.json": '{"fields": []}', "notes.json": "{}"}.items():
        written(tmp_path, f"schemas/{name}", text)

    assert schema_names(RuleFiles(tmp_path)) == ["schemas/a.yaml"]


@pytest.mark.parametrize("column", ["姓名", "户主", "name", "Full Name", "owner_name", "lastName"])
@pytest.mark.parametrize("rest", ["", "disclosure: {cadence: monthly}", "disclosure: {private: }"])
def test_a_column_that_may_name_persons_requires_a_choice(tmp_path: Path, column: str, rest: str):
    with pytest.raises(SetupError, match=column) as caught:
        item_of(tmp_path, f"fields: [{{name: {column}}}]\n{rest}")

    assert (caught.value.file, caught.value.key) == (FILE, "disclosure.private")


@pytest.mark.parametrize(
    "text",
    ["fields: [{name: name}]\ndisclosure: {private: false}", "fields: [{name: households, type: integer}]"],
)
def test_a_stated_choice_or_a_count_of_persons_is_public(tmp_path: Path, text: str):
    assert not item_of(tmp_path, text).is_private


def test_a_private_item_can_mask_its_names_without_further_keys(tmp_path: Path):
    item = item_of(tmp_path, "fields: [{name: name}]\ndisclosure: {private: true, names: {after: mask}}")
    table, _findings = read_csv(b"name\nZhou Jia\n", "a.csv", TableReader(item.schema))

    assert masked(table).texts["name"] == ["**"]


def test_the_commit_hook_knows_a_private_item_by_its_file_name():
    schema = b"fields: [{name: name}]\ndisclosure: {private: true}"
    admission = admission_of({SETTINGS: b"", "schemas/water.json": b'{"fields": []}', FILE: schema})

    assert admission.objections("content/dong/xi/water/2026.csv", b"name\nZhou Jia\n")


@pytest.mark.parametrize(
    ("keys", "valid", "invalid"),
    [
        ("type: year, constraints: {minimum: 2000}", "2019", "1999"),
        ("type: time", "08:00:00", "soon"),
        ("type: date, format: '%d/%m/%Y'", "03/04/2026", "04/30/2026"),
        ("type: boolean, trueValues: [Y], falseValues: [N]", "Y", "maybe"),
        ("format: uri", "https://example.invalid/", "nowhere"),
    ],
)
def test_other_notations_are_validated_and_kept_as_text(tmp_path: Path, keys: str, valid: str, invalid: str):
    item = item_of(tmp_path, f"fields: [{{name: well}}, {{name: cell, {keys}}}]")
    content = f"well,cell\nA,{valid}\nB,{invalid}\n".encode()

    table, findings = read_csv(content, "a.csv", TableReader(item.schema))

    assert table.column("cell")[0] == valid
    assert [(finding.place.line, finding.place.column) for finding in findings] == [(3, "cell")]


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("fields: [{name: a}]\nuniqueKeys: [[a]]", "uniqueKeys"),
        ("fields: [{name: a}]\nforeignKeys: [{fields: a}]", "foreignKeys"),
        ("fields: [{name: a, type: number, groupChar: .}]", "fields.0.groupChar"),
        ("fields: [{name: a, type: number, unit: 万元, bareNumber: false}]", "fields.0.bareNumber"),
        ("fields: [{name: a, type: number, role: amount, decimalChar: ','}]", "fields.0.role"),
        (
            "fields: [{name: a, type: object, constraints: {jsonSchema: {}}}]",
            "fields.0.constraints.jsonSchema",
        ),
    ],
)
def test_a_standard_key_that_cannot_be_honoured_is_an_error(tmp_path: Path, text: str, key: str):
    with pytest.raises(SetupError) as caught:
        item_of(tmp_path, text)

    assert caught.value.key == key


def test_yes_and_no_are_read_in_any_letter_case(county: Path):
    written(county, FILE, "fields: [{name: group}, {name: paid, type: boolean}]")
    content = "group,paid\nA,yes\nB,Yes\nC,nO\nD,maybe\n"
    written(county, "content/dong/xi/water/2026-02.csv", content)

    errors = [finding.place for finding in verdict_on(county).findings if finding.is_error]

    assert [(place.line, place.column) for place in errors] == [(5, "paid")]

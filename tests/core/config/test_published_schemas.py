"""A Table Schema that was written for other tools works unedited, and its mistakes are reported together."""

from __future__ import annotations

import re
from decimal import Decimal
from pathlib import Path

import pytest

from generator.check.registry import require_valid_checks
from generator.core.config.catalogue.schemas import Catalogue, load_item
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from generator.read.formats.cells.cell_parser import ParseOptions, read_cell
from generator.read.formats.cells.grid import number_cell
from generator.read.formats.csv_text import format_csv
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.counties import written

FILE = "schemas/wells.yaml"
CONTINENTAL = "type: number, decimalChar: ',', groupChar: ."


def item_of(root: Path, text: str) -> DisclosureItem:
    return load_item(written(root, FILE, text) / FILE, root, {"other": "Other"})


def with_column(root: Path, keys: str) -> DisclosureItem:
    return item_of(root, f"fields: [{{name: well}}, {{name: cell, {keys}}}]")


def reported_keys(root: Path, text: str) -> list[str]:
    with pytest.raises(SetupError) as caught:
        item = item_of(root, text)
        require_valid_checks(Catalogue({item.name: (item,)}, item))
    return sorted(re.findall(r"^[^：]*，([^，：]+)：", str(caught.value), re.MULTILINE))


def test_descriptive_keys_change_nothing(tmp_path: Path):
    described = """name: Village wells
version: 1.2.0
keywords: [water]
licenses: [{name: CC0-1.0}]
fields: [{name: site, "dc:source": survey, title_fr: lieu, example: [a], rdfType: place}]
"""
    assert item_of(tmp_path, described) == item_of(tmp_path, "fields: [{name: site}]")


@pytest.mark.parametrize("key", ["disclosur", "primary_key", "private", "cadence"])
def test_a_misspelt_or_misplaced_key_of_a_schema_is_an_error(tmp_path: Path, key: str):
    assert reported_keys(tmp_path, f"fields: [{{name: a}}]\n{key}: true") == [key]


@pytest.mark.parametrize("key", ["tpye", "contraints", "alias", "required", "max", "privacy", "必填"])
def test_a_misspelt_or_misplaced_key_of_a_column_is_an_error(tmp_path: Path, key: str):
    assert reported_keys(tmp_path, f"fields: [{{name: a, {key}: true}}]") == [f"fields.0.{key}"]


def test_all_mistakes_are_reported_without_their_consequences(tmp_path: Path):
    text = """fields:
  - {name: a, type: numbr, constraints: {minimum: 0}}
  - {name: b, optional: perhaps, constraints: {pattern: "(", requird: true}}
primaryKey: [a]
uniqueKeys: [[a, b]]
disclosure: {cadence: weekly, layuot: list, things: {key: b, final: a}}
"""
    assert reported_keys(tmp_path, text) == [
        "disclosure.cadence",
        "disclosure.layuot",
        "fields.0.type",
        "fields.1.constraints.pattern",
        "fields.1.constraints.requird",
        "fields.1.optional",
        "uniqueKeys",
    ]


def test_unreadable_bounds_and_unknown_checks_are_reported_together(tmp_path: Path):
    text = "fields: [{name: a, type: time, constraints: {minimum: dawn}}]\ndisclosure: {laws: {x: , y: }}"

    assert reported_keys(tmp_path, text) == [
        "disclosure.laws.x",
        "disclosure.laws.y",
        "fields.a.constraints.minimum",
    ]


@pytest.mark.parametrize(
    ("keys", "valid", "value", "invalid"),
    [
        ("type: number", "29.41736205518342", Decimal("29.41736205518342"), "north"),
        ("type: number", "0." + "123" * 12, Decimal("0." + "123" * 12), "NaN"),
        ("type: number", "0.000000001", Decimal("1e-9"), "1.2.3"),
        ("type: number", "210.19999999999993", Decimal("210.2"), "x"),
        ("type: number", "0.10000000000002274", Decimal("0.1"), "x"),
        ("type: number, unit: 元", "29.41", Decimal("29.41"), "29.41736205518342"),
        ("type: number, example: deep", "1", 1, "deep"),
        (CONTINENTAL, "1.234,50", "1234.50", "12.5"),
        (CONTINENTAL + ", constraints: {minimum: 0.5}", "1,234", "1.234", "0,4"),
        ("type: number, bareNumber: false", "3万", "3万", "many"),
        ("type: number, missingValues: ['-99'], constraints: {minimum: 0}", "-99", None, "-98"),
        ("missingValues: [{value: NA}], constraints: {required: true}", "x", "x", "NA"),
        ("type: number, constraints: {enum: [0.1, 0.2]}", "0.1", Decimal("0.1"), "0"),
        ("type: integer, categories: [{value: 1, label: dry}]", "1", 1, "2"),
        ("categories: [dry, wet]", "dry", "dry", "damp"),
        ("pattern: '[a-z]+'", "dry", "dry", "7"),
        (
            "type: date, format: '%Y/%m/%d', constraints: {minimum: 2026/01/01}",
            "2026/3/5",
            "2026/3/5",
            "2025/3/5",
        ),
        ("type: array, arrayItem: {type: integer, constraints: {maximum: 3}}", "[1, 2]", "[1, 2]", "[4]"),
        ("type: list, itemType: integer, constraints: {maxLength: 2}", "10,20", "10,20", "1,2,3"),
        ("type: object", '{"a": 1}', '{"a": 1}', "[]"),
    ],
)
def test_a_column_is_read_as_declared(tmp_path: Path, keys: str, valid: str, value: object, invalid: str):
    content = format_csv([("well", "cell"), ("A", valid), ("B", invalid)]).encode()

    table, findings = read_csv(content, "a.csv", TableReader(with_column(tmp_path, keys).schema))

    assert table.column("cell")[0] == value
    assert [(finding.place.line, finding.place.column) for finding in findings] == [(3, "cell")]


def test_the_missing_values_of_a_schema_apply_unless_a_column_has_its_own(tmp_path: Path):
    item = item_of(tmp_path, "fields: [{name: a}, {name: b, missingValues: []}]\nmissingValues: [NA]")

    table, _findings = read_csv(b"a,b\nNA,NA\n", "a.csv", TableReader(item.schema))

    assert list(table.records()) == [{"a": None, "b": "NA"}]


@pytest.mark.parametrize(("maximum", "value"), [(90, Decimal("49.802")), (90_000, None)])
def test_bounds_settle_the_point_in_a_file_with_semicolons(
    tmp_path: Path, maximum: int, value: Decimal | None
):
    item = with_column(tmp_path, f"type: number, constraints: {{maximum: {maximum}}}")

    table, findings = read_csv(b"well;cell\nA;49.802\n", "a.csv", TableReader(item.schema))

    assert (None if findings else table.column("cell")[0]) == value


def test_a_constraint_that_cannot_be_enforced_is_not_called_a_typo(tmp_path: Path):
    with pytest.raises(SetupError, match="exclusiveMinimum：不支持"):
        with_column(tmp_path, "type: number, constraints: {exclusiveMinimum: 0}")


def test_a_number_from_a_workbook_is_written_in_the_notation_of_its_column(tmp_path: Path):
    column = with_column(tmp_path, CONTINENTAL).schema.field_named("cell")

    assert read_cell(number_cell(1.234), column, ParseOptions()) == "1,234"

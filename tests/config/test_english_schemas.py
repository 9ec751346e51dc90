"""The shipped schemas can be read in English, and stock Frictionless validates English records."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml
from frictionless import Resource, Schema

from generator._internal.model.english_names import english_word
from generator._internal.scaffold.template_files import shipped_catalogue
from tests.generated_schemas import generated_files
from tests.support.counties import ROOT


def errors_in(table: str, item: str) -> list[list[str]]:
    schema = Schema.from_descriptor(yaml.safe_load((ROOT / f"schemas/en/{item}.yaml").read_bytes()))
    return Resource(table.encode(), format="csv", schema=schema).validate().flatten(["type", "fieldName"])


def test_the_generated_files_are_current():
    for name, text in generated_files().items():
        assert (ROOT / name).read_text("utf-8") == text, "run make catalogue"


def test_every_file_opens_with_an_english_comment():
    paths = Path(ROOT, "schemas").rglob("*.yaml")

    assert [path.name for path in paths if not re.match(rb"# [A-Z]", path.read_bytes())] == []


def test_every_field_has_its_english_title():
    catalogue = shipped_catalogue()

    for item in (*catalogue.latest(), catalogue.register):
        for field in item.all_fields:
            assert field.descriptor.get("title") == english_word(field.name), item.name


def test_the_readme_s_ledger_passes_until_a_date_is_wrong():
    (ledger,) = re.findall(r"(?ms)^date,description.*?(?=^END$)", (ROOT / "README.md").read_text("utf-8"))

    assert errors_in(ledger, "finance") == []
    assert errors_in(ledger.replace("2026-10-08", "2026-10-32"), "finance") == [["type-error", "date"]]


@pytest.mark.parametrize(
    ("item", "table"),
    [
        ("subsidy", "name,quantity,unit,rate,amount\nZhang Jia,5,mu,100,500\n"),
        ("subsidy_totals", "subsidy,households,amount\nRice subsidy,12,500\n"),
    ],
)
def test_a_subsidy_table_passes_until_a_figure_is_negative(item: str, table: str):
    assert errors_in(table, item) == []
    assert errors_in(table.replace("500", "-500"), item) == [["constraint-error", "amount"]]

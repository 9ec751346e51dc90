"""What is told at once: plainly right cells, two villages with one code, a successor that is not there."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.item import Field
from generator.read.folders.find_files import walk_county
from generator.read.folders.village_file import neighbour_findings
from generator.read.tables.column_parsers import ColumnParser
from tests.support.counties import changed, county_at, verdict_on

DAY = date(2026, 3, 1)
CENT = Decimal("0.01")


@pytest.mark.parametrize(
    ("field", "right", "wrong"),
    [
        (Field("列", "string", {}, constraints={"pattern": "[0-9]+"}), {"12": "12"}, ["1a", "a1"]),
        (
            Field("列", "string", {}, constraints={"minLength": 2, "maxLength": 3}),
            {"甲乙": "甲乙"},
            ["甲", "甲乙丙丁"],
        ),
        (Field("列", "string", {}, constraints={"enum": ["是", "否"]}), {"是": "是"}, ["不是"]),
        (Field("列", "string", {}), {"甲": "甲"}, ["=1+1", "甲\u200b"]),
        (Field("列", "date", {}), {"2026-03-01": DAY}, ["2026-3-1", "20260301", "2026-02-30"]),
        (Field("列", "date", {}, constraints={"minimum": DAY}), {"2026-03-01": DAY}, ["2026-02-28"]),
        (Field("列", "number", {}, step=CENT), {"1.50": Decimal("1.50")}, ["1.505", "1,000", "1e3", "NaN"]),
        (Field("列", "integer", {}, constraints={"maximum": 5}), {"5": 5, "-1": -1}, ["6", "1.0"]),
        (Field("列", "boolean", {}), {"true": True, "0": False}, ["是", "yes"]),
    ],
    ids=lambda value: value.type if isinstance(value, Field) else "",
)
def test_a_cell_is_taken_at_once_only_where_nothing_is_left_to_ask(
    field: Field, right: dict[str, Any], wrong: list[str]
):
    assert ColumnParser(field).plain([*right, *wrong]) == {"": None} | right


SIDE_BY_SIDE = [({}, ["code-duplicate"]), ({"valid_from": date(2026, 7, 1)}, [])]


@pytest.fixture(scope="module")
def root(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return county_at(tmp_path_factory.mktemp("county"))


@pytest.mark.parametrize(("facts", "codes"), SIDE_BY_SIDE)
def test_a_code_belongs_to_one_village_at_a_time(root: Path, facts: dict[str, Any], codes: list[str]):
    config = load_config(root)
    (first,) = (village for village in walk_county(config).villages if village.slug == "xi")
    first = replace(first, valid_to=date(2026, 6, 30))
    other = replace(first, slug="he", folder="dong/he", valid_to=None, **facts)

    assert [finding.code for finding in neighbour_findings([first, other], config)] == codes


def test_the_name_of_a_village_begins_with_no_sign_and_holds_nothing_unseen(tmp_path: Path):
    name = "溪\u200b口村"
    root = changed(county_at(tmp_path), "content/dong/xi/village.yaml", ("name: 溪口村", f'name: "{name}"'))

    assert "village-file" in {finding.code for finding in verdict_on(root).findings}

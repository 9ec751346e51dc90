"""The English pages of a plain Table Schema refer only to what the table has."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed

SCHEMA = """\
title: Water tests
fields:
  - {name: Nitrate (mg/L), type: number, unit: mg/L}
  - {name: Passed, type: boolean}
disclosure:
  answers:
    results: {say: "Passed: {Passed:tally}."}
"""


@pytest.fixture
def text(county: SmallCounty) -> str:
    county.write("schemas/water_tests.yaml", SCHEMA)
    county.put("water_tests/2026.csv", "Nitrate (mg/L),Passed\n8,yes\n21,no\n9,yes\n")
    with use_language(load_language(county.root, "en")):
        return Parsed(page_at(county.site(), "water_tests/2026/").content).text


def test_a_boolean_column_can_be_tallied(text: str):
    assert "Passed: Yes (2) and No (1)." in text

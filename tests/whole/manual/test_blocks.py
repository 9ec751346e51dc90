"""The examples of the reference pages give what the manual says."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.read.registers.mapping_file import read_mappings
from tests.support.build.light import build
from tests.support.counties import sample_config
from tests.support.english_county import VILLAGE, EnglishCounty
from tests.support.manual.blocks import Block, blocks_of
from tests.support.manual.pages import in_both_languages, text_of
from tests.support.pages.parsing import Parsed
from tests.support.sample import lean_sample


def runnable(page: str) -> list[Block]:
    """Return the blocks of a page that somebody would type or write."""
    return [block for block in blocks_of(page) if block.language in ("sh", "yaml") and not block.is_excused]


@pytest.mark.slow
def test_every_example_of_a_yaml_ledger_is_read(tmp_path: Path):
    examples = runnable("reference/files")
    county = EnglishCounty(tmp_path)

    assert examples
    for example in examples:
        county.git("add", county.write(f"{VILLAGE}/finance/2026-10.yaml", example.text))
        assert "= 48,800" in county.run("check", "--staged"), example.text


@pytest.mark.parametrize("page", in_both_languages("guides/importing"))
def test_the_example_of_a_mapping_is_valid(page: str):
    (example,) = (block for block in blocks_of(page) if block.language != "text")

    mappings = read_mappings(example.text.encode(), "mappings.yaml", sample_config().catalogue.versions)

    assert len(mappings["finance"]) == 1


def test_the_example_of_an_answer_says_what_the_page_tells(tmp_path: Path):
    example = next(block for block in blocks_of("zh/reference/schemas") if block.first == "  answers:")
    county = lean_sample(tmp_path / "county", "debts")
    schema = county / "schemas/debts.yaml"
    text, count = re.subn(r"(?m)^  answers:\n(?:    .*\n)+", example.text, schema.read_text("utf-8"))
    schema.write_text(text, encoding="utf-8")
    build(county)

    sentence = "2026年第三季度，一共欠别人 137,800 元。"
    assert count == 1
    assert f"得到「{sentence}」" in text_of("zh/reference/schemas")
    assert sentence in Parsed((county / "site/qingshi/debts/2026Q3/index.html").read_text("utf-8")).texts("p")


def test_both_installation_pages_give_the_same_commands():
    chinese = [block.text for block in blocks_of("zh/start/installation")]

    assert chinese == [block.text for block in blocks_of("start/installation")]

"""A schema takes words, and only words, from the vocabulary file that it names."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.catalogue.schemas import load_item
from generator.core.values.finding import SetupError
from generator.core.values.item import DisclosureItem
from tests.support.counties import written

SCHEMA = "schemas/wells.yaml"
WORDS = "schemas/vocabulary/wells.yaml"
NAMED = "vocabulary: vocabulary/wells.yaml\n"
DEPTH = "fields: [{name: depth}]\n"
ALIASES = "fields:\n  depth: {aliases: [deep], fillers: [total]}\n"


def item_of(root: Path, schema: str, words: str) -> DisclosureItem:
    written(root, SCHEMA, schema)
    written(root, WORDS, words)
    return load_item(root / SCHEMA, root, {"affairs": "Affairs"})


@pytest.mark.parametrize(
    ("schema", "aliases", "fillers"),
    [
        (NAMED + DEPTH, ("deep",), ("total",)),
        (DEPTH, (), ()),
        (NAMED + "fields: [{name: depth, aliases: [drop]}]", ("drop",), ("total",)),
        (NAMED + "fields: [{name: depth, aliases: []}]", (), ("total",)),
    ],
)
def test_a_named_vocabulary_supplies_the_keys_that_the_schema_lacks(tmp_path: Path, schema, aliases, fillers):
    (field,) = item_of(tmp_path, schema, ALIASES).schema.fields

    assert (field.aliases, field.fillers) == (aliases, fillers)


def test_an_edit_to_the_vocabulary_alone_is_noticed(tmp_path: Path):
    item_of(tmp_path, NAMED + DEPTH, ALIASES)

    item = item_of(tmp_path, NAMED + DEPTH, ALIASES.replace("deep", "drop"))

    assert item.schema.fields[0].aliases == ("drop",)


def test_words_for_what_the_schema_lacks_are_ignored(tmp_path: Path):
    words = """
fields: {width: {aliases: [wide]}}
parts: {pumps: {unshown: [make]}}
short: {keys: {width: [wide]}}
disclosure:
  suggested: {income: {Rent: [lease]}}
  proposed: {Rent: [lease]}
  open_schemes: {harmless: [tea]}
  answers: {widest: {asked: [Which is widest]}}
"""

    assert item_of(tmp_path, NAMED + DEPTH, words) == item_of(tmp_path, DEPTH, words)


@pytest.mark.parametrize(
    ("words", "key"),
    [
        ("fields:\n  depth: {aliases: deep}", "fields.depth.aliases"),
        ("fields:\n  depth: {constraints: {required: true}}", "fields.depth.constraints"),
        ("disclosure:\n  private: false", "disclosure.private"),
        ("glossary:\n  total: sum", "glossary.total"),
    ],
)
def test_a_mistake_is_reported_in_the_vocabulary_file(tmp_path: Path, words: str, key: str):
    with pytest.raises(SetupError) as caught:
        item_of(tmp_path, NAMED + DEPTH, words)

    assert (caught.value.file, caught.value.line, caught.value.key) == (WORDS, 2, key)


@pytest.mark.parametrize(
    ("name", "file"), [("../wells.yaml", SCHEMA), ("vocabulary/well.yaml", "schemas/vocabulary/well.yaml")]
)
def test_a_vocabulary_that_is_missing_or_outside_its_folder_is_an_error(tmp_path: Path, name: str, file: str):
    with pytest.raises(SetupError) as caught:
        item_of(tmp_path, f"vocabulary: {name}\n{DEPTH}", ALIASES)

    assert caught.value.file == file

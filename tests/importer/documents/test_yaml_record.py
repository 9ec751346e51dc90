"""Which kind of document an imported YAML file is taken for."""

from __future__ import annotations

from pathlib import Path

from generator.core.config.county_config import load_config
from generator.importer.documents.reading.yaml_record import likely_items, read_record
from tests.support.counties import county_at

LISTS = """income:
  - {date: 2026-03-05, description: Rent, amount: 100}
expenses:
  - {date: 2026-03-06, description: Pump, amount: 30}
"""


def item_of(folder: Path, text: str, named: str = "") -> str | None:
    items = load_config(county_at(folder)).catalogue.latest()
    record = read_record("new.yaml", text.encode(), likely_items(text.encode(), items, named), named, None)
    return record.item.name if record else None


def test_lists_under_unknown_keys_are_not_taken_for_village_rules(tmp_path: Path):
    assert item_of(tmp_path, "" + LISTS) is None


def test_a_ledger_that_mentions_the_rules_is_not_taken_for_them(tmp_path: Path):
    text = LISTS.replace("Rent", "Fine under the village rules")

    assert item_of(tmp_path, text, "village_rules") is None


def test_a_list_of_articles_is_taken_for_village_rules(tmp_path: Path):
    text = "title: Our pledge\nadopted: 2026-03-01\narticles:\n  - Keep dogs on a lead.\n"

    assert item_of(tmp_path, text) == "village_rules"

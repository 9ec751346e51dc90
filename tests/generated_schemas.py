"""Writes schemas/README.md and schemas/en/ from the schemas (``make catalogue``)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path

from babel.messages.pofile import read_po

from generator import PACKAGE_FOLDER, SHIPPED_FOLDER
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.item import DisclosureItem
from tests.english_schemas import json_schema, table_schema

SUBJECTS = ("finance", "subsidy", "election", "village_rules")
ENGLISH_TABLES = (*SUBJECTS, "subsidy_totals", "subsidy_standard")
_README = Path(__file__).with_suffix(".md")


def generated_files() -> dict[str, str]:
    """Return the text of each generated file, by its path in the checkout."""
    config = load_config(SHIPPED_FOLDER)
    with (PACKAGE_FOLDER / "locale/en/schemas.po").open("rb") as file:
        english = {str(message.id): str(message.string) for message in read_po(file)}
    files = {"schemas/README.md": _readme(config, english)}
    for name in ENGLISH_TABLES:
        item = config.catalogue.versions[name][-1]
        files[f"schemas/en/{name}.yaml"] = table_schema(item, english)
        if item.is_document:
            files[f"schemas/en/{name}.schema.yaml"] = json_schema(item, english)
    return files


def _readme(config: CountyConfig, english: Mapping[str, str]) -> str:
    items = {item.name: item for item in (*config.catalogue.latest(), config.catalogue.register)}
    subjects = _table([items.pop(name) for name in SUBJECTS], english)
    topics = []
    for category, title in config.settings.categories.items():
        if members := [item for item in items.values() if item.category == category]:
            topics.append(f"### {english[title]}\n\n{_table(members, english)}")
    return _README.read_text("utf-8").replace("@subjects@", subjects).replace("@topics@", "\n\n".join(topics))


def _table(items: Iterable[DisclosureItem], english: Mapping[str, str]) -> str:
    rows = ["| schema | title | what it records |", "|---|---|---|"]
    for item in items:
        # A new county has this README, but only the subjects' schemas beside it.
        link = f"[{item.name}]({item.name}.yaml)" if item.name in SUBJECTS else f"`{item.name}`"
        rows.append(f"| {link} | {english[item.title]} | {english[item.description]} |")
    return "\n".join(rows)


def write_generated_files() -> None:
    """Write the generated files into the checkout."""
    for name, text in generated_files().items():
        (SHIPPED_FOLDER / name).write_text(text, "utf-8", newline="\n")

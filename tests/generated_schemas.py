"""Writes schemas/README.md and schemas/en/ from the schemas (``make catalogue``)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import yaml
from babel.messages.pofile import read_po

from generator import PACKAGE_FOLDER, SHIPPED_FOLDER
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.english_names import english_columns, english_word, offered_choice
from generator.core.values.item import DisclosureItem, Field

SUBJECTS = ("finance", "subsidy", "election", "village_rules")
ENGLISH_TABLES = ("finance", "subsidy", "subsidy_totals", "subsidy_standard")
# Table Schema has no aliases. These are the headings of the manual and the sample where they differ from a
# column's English name. Each becomes a field, so a required column can have only one.
HEADINGS = {
    ("subsidy", "head_of_household"): ["name"],
    ("subsidy", "quantity"): ["quantity", "area_mu"],
    ("subsidy", "standard"): ["rate", "standard"],
    ("subsidy_totals", "number_of_households"): ["households", "number_of_households"],
    ("subsidy_totals", "number_of_people"): ["people", "number_of_people"],
    ("subsidy_totals", "standard"): ["rate", "standard"],
}
_README = Path(__file__).with_suffix(".md")


def generated_files() -> dict[str, str]:
    """Return the text of each generated file, by its path in the checkout."""
    config = load_config(SHIPPED_FOLDER)
    with (PACKAGE_FOLDER / "locale/en/schemas.po").open("rb") as file:
        english = {str(message.id): str(message.string) for message in read_po(file)}
    files = {"schemas/README.md": _readme(config, english)}
    for name in ENGLISH_TABLES:
        files[f"schemas/en/{name}.yaml"] = _plain_schema(config.catalogue.versions[name][-1], english)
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


def _plain_schema(item: DisclosureItem, english: Mapping[str, str]) -> str:
    fields = [
        _plain_field(item.schema.field_named(column), heading, item)
        for column, name in english_columns(item.schema).items()
        for heading in HEADINGS.get((item.name, name), [name])
    ]
    descriptor = {
        "name": item.name,
        "title": english[item.title],
        "fieldsMatch": "superset",
        "fields": fields,
    }
    return (
        f"# {english[item.description]}.\n"
        f"# A plain Table Schema, generated from the shipped ../{item.name}.yaml. cunwu does not read it.\n"
    ) + yaml.safe_dump(descriptor, allow_unicode=True, sort_keys=False, default_flow_style=None, width=100)


def _plain_field(field: Field, name: str, item: DisclosureItem) -> dict[str, Any]:
    plain: dict[str, Any] = {"name": name, "title": english_word(field.name), "type": field.type}
    constraints = dict(field.descriptor.get("constraints", {}))
    is_row_number = item.schema.primary_key == (field.name,) and "pattern" in constraints
    if field.default or field.is_derived or is_row_number:
        # cunwu fills in these cells, so a file need not have them.
        constraints.pop("required", None)
    if "enum" in constraints:
        choices = constraints["enum"]
        words = [
            *map(offered_choice, choices),
            *map(english_word, choices),
            *(text for text, _word in field.spellings),
        ]
        cases = (text for word in words if word.isascii() for text in (word.capitalize(), word, word.lower()))
        constraints["enum"] = list(dict.fromkeys(cases))
    if constraints:
        plain["constraints"] = constraints
    return plain


def write_generated_files() -> None:
    """Write the generated files into the checkout."""
    for name, text in generated_files().items():
        (SHIPPED_FOLDER / name).write_text(text, "utf-8", newline="\n")

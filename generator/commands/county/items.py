"""cunwu items: lists every disclosure item with its checks and institutions.

An item is one thing that a village must disclose. An institution is a numbered rule of village governance
that items serve. The register is publications.csv, whose schema is listed with the items.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import click

from generator.commands.common_options import root_option
from generator.commands.terminal import say
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _, for_user, join_list, ngettext, pgettext, translate_term, with_note
from generator.core.values.item import DisclosureItem
from generator.core.values.names import names_in
from generator.publish.builder.config_cache import current_config


@click.command()
@root_option
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "json"]),
    default="text",
    help=N_("The format of the report"),
)
def items(root: Path, form: str) -> None:
    """List the catalogue, newest version of each item."""
    config = current_config(root)
    all_items = (*config.catalogue.latest(), config.catalogue.register)
    entries = [item_facts(item, config) for item in sorted(all_items, key=lambda item: item.name)]
    if form == "json":
        named = [_named(entry, config.settings.language) for entry in entries]
        say(json.dumps(named, ensure_ascii=False, indent=1))
        return
    for entry in entries:
        rows = join_list(map(str, entry["institutions"]))
        extra = _(", covers governance practice no. {rows}").format(rows=rows) if rows else ""
        if entry["name"] == config.catalogue.register.name:
            extra += _("; the register, not counted as an item")
        words = entry["category"] + pgettext("clauses", ", ") + entry["cadence"] + extra
        say(entry["name"] + "  " + with_note(translate_term(entry["title"]), words))
    say(
        ngettext("{count} item in total", "{count} items in total", len(config.catalogue.latest())).format(
            count=len(config.catalogue.latest())
        )
    )


def _named(entry: dict[str, Any], county_language: str) -> dict[str, Any]:
    """Return an item's description with its title and its columns as the county names them."""
    names = names_in(county_language)
    if not names.is_english:
        return entry
    privacy = dict(zip(names.columns(entry["privacy"]), entry["privacy"].values(), strict=True))
    return entry | {"title": for_user(translate_term(entry["title"])), "privacy": privacy}


def item_facts(item: DisclosureItem, config: CountyConfig) -> dict[str, Any]:
    """Return an item's description as plain values; ``due`` is the profile's rule, or ""."""
    rule = config.profile.rule_for(item.name, item.cadence)
    due = f"+{rule.days_after_end}d ({rule.basis})" if rule is not None else ""
    basis = {kind: list(keys) for kind, keys in item.basis.items() if keys}
    privacy = {field.name: field.privacy for field in item.schema.fields if field.privacy}
    return {
        "name": item.name,
        "title": item.title,
        "category": item.category,
        "layout": item.layout,
        "cadence": item.cadence,
        "due": due,
        "basis": basis,
        "privacy": privacy,
        "checks": list(item.check_names),
        "institutions": [entry.row for entry in config.institutions if item.name in entry.items],
    }

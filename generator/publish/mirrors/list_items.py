"""Finds the items of a release that are lists of persons, also while the county's settings are broken."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.values.finding import SetupError
from generator.privacy.scan.admission.built_in_schemas import private_item_names
from generator.publish.serving_rules import languages_below, temporary_lists, temporary_pages_pattern
from generator.publish.storage.village_trees import trees_of

_ANY_LANGUAGE = "[^/]+"


@dataclass(frozen=True, slots=True)
class ListItems:
    """The ``names`` of the items, and a ``pattern`` for the addresses of their pages and downloads."""

    names: tuple[str, ...]
    pattern: str


def list_items(root: Path, release: Path) -> ListItems:
    """Return the items that list persons in ``release`` of the county at ``root``."""
    try:
        config = load_config(root)
    except SetupError:
        # Expired lists must leave the mirrors even when the newest commit is refused.
        displayed = {entry.item for tree in trees_of(release).values() for entry in tree.metadata.lists}
        names = tuple(sorted(displayed | private_item_names()))
        return ListItems(names, temporary_pages_pattern(names, [_ANY_LANGUAGE]))
    return configured_lists(config)


def configured_lists(config: CountyConfig) -> ListItems:
    """Return the items that list persons according to the county's settings."""
    names = temporary_lists(config)
    return ListItems(names, temporary_pages_pattern(names, languages_below(config)))

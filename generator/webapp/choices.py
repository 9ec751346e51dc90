"""The drop-down lists of villages and items."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from generator.model.item import DisclosureItem
from generator.webapp.county_cache import CountySnapshot
from generator.webapp.table_location import document_items


@dataclass(frozen=True, slots=True)
class Choice:
    """One line of a drop-down list."""

    value: str
    title: str


@dataclass(frozen=True, slots=True)
class ChoiceGroup:
    """Lines of a drop-down list under a heading."""

    title: str
    choices: tuple[Choice, ...]


def village_choices(known: CountySnapshot) -> list[ChoiceGroup]:
    """Return the villages and offices to choose from, by township."""
    names = {township.folder: township.name for township in known.county.townships}
    groups: dict[str, list[Choice]] = {}
    for village in known.county.villages:
        title = names.get(village.township, known.config.settings.county_name)
        groups.setdefault(title, []).append(Choice(village.slug, village.name))
    return [ChoiceGroup(title, tuple(choices)) for title, choices in groups.items()]


def item_choices(known: CountySnapshot) -> list[ChoiceGroup]:
    """Return the items that are tables, by category."""
    return _by_category(known, table_items(known))


def document_choices(known: CountySnapshot) -> list[ChoiceGroup]:
    """Return the items that are documents, by category."""
    return _by_category(known, document_items(known))


def _by_category(snapshot: CountySnapshot, items: Iterable[DisclosureItem]) -> list[ChoiceGroup]:
    categories = snapshot.config.settings.categories
    groups: dict[str, list[Choice]] = {name: [] for name in categories}
    for item in items:
        groups[item.category].append(Choice(item.name, item.title))
    return [ChoiceGroup(categories[name], tuple(choices)) for name, choices in groups.items() if choices]


def table_items(known: CountySnapshot) -> Iterator[DisclosureItem]:
    """Yield the items that are tables, each in its latest version."""
    versions = known.config.catalogue.versions
    register = known.config.catalogue.register.name
    yield from (
        found[-1] for name, found in versions.items() if not found[-1].is_document and name != register
    )

"""The drop-down lists of villages and items."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from generator.core.config.people import EVERYWHERE
from generator.core.language import _, join_list, translate_term
from generator.core.values.item import DisclosureItem
from generator.core.values.village import distinct_names
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.table_location import document_items


@dataclass(frozen=True, slots=True)
class Choice:
    """One line of a drop-down list."""

    value: str
    title: str


@dataclass(frozen=True, slots=True)
class ChoiceGroup:
    """Lines of a drop-down list under a heading. A group that ``is_folded`` appears on request."""

    title: str
    choices: tuple[Choice, ...]
    is_folded: bool = False


def village_choices(snapshot: CountySnapshot) -> list[ChoiceGroup]:
    """Return the villages and offices to choose from, by township."""
    names = {township.folder: township.name for township in snapshot.county.townships}
    groups: dict[str, list[Choice]] = {}
    for village in snapshot.county.villages:
        title = names.get(village.township, snapshot.config.settings.county_name)
        ended = _(" (until {day})").format(day=village.valid_to) if village.valid_to else ""
        groups.setdefault(title, []).append(Choice(village.slug, village.name + ended))
    return [ChoiceGroup(title, tuple(choices)) for title, choices in groups.items()]


def place_choices(snapshot: CountySnapshot) -> list[ChoiceGroup]:
    """Return what a person may be responsible for: everything, a township, a village."""
    villages = snapshot.county.villages
    offices = tuple(Choice(village.folder, village.name) for village in villages if not village.township)
    groups = [ChoiceGroup(_("Whole county"), (Choice(EVERYWHERE, _("All villages")), *offices))]
    for township in snapshot.county.townships:
        members = [
            Choice(village.folder, village.name)
            for village in villages
            if village.township == township.folder
        ]
        every = Choice(township.folder, _("All villages of {name}").format(name=township.name))
        groups.append(ChoiceGroup(township.name, (every, *members)))
    return groups


def place_titles(places: Iterable[str], snapshot: CountySnapshot) -> str:
    """Return the names of the county, townships or villages that ``places`` mean."""
    titles = distinct_names(snapshot.county.villages, snapshot.county.townships)
    titles |= {entry.folder: entry.name for entry in snapshot.county.townships}
    titles[EVERYWHERE] = _("Whole county")
    return join_list(titles.get(place, place) for place in places)


def item_choices(snapshot: CountySnapshot) -> list[ChoiceGroup]:
    """Return the items that are tables, by category."""
    return _by_category(snapshot, table_items(snapshot))


def document_choices(snapshot: CountySnapshot) -> list[ChoiceGroup]:
    """Return the items that are documents, by category."""
    return _by_category(snapshot, document_items(snapshot))


def _by_category(snapshot: CountySnapshot, items: Iterable[DisclosureItem]) -> list[ChoiceGroup]:
    """Return the county's own items, and the others folded; a county that chose none gets all unfolded."""
    groups = dict(snapshot.config.item_groups(items))
    choice_groups = []
    for title, members in groups.items():
        heading = translate_term(title) or _("What this county publishes")
        choices = tuple(Choice(item.name, translate_term(item.title)) for item in members)
        # The group without a title has the items that the county chose.
        choice_groups.append(ChoiceGroup(heading, choices, is_folded=bool(title) and "" in groups))
    return choice_groups


def table_items(snapshot: CountySnapshot) -> Iterator[DisclosureItem]:
    """Yield the items that are tables, each in its latest version."""
    versions = snapshot.config.catalogue.versions
    register = snapshot.config.catalogue.register.name
    yield from (
        item_versions[-1]
        for name, item_versions in versions.items()
        if not item_versions[-1].is_document and name != register
    )


def worded_cell(text: str, item: DisclosureItem | None, column: str) -> str:
    """Return the text of a cell as a term if it is one of its column's choices. Typed text is unchanged."""
    for field in item.all_fields if item and text else ():
        if field.name == column and text in (*field.constraints.get("enum", ()), *field.words, field.default):
            return translate_term(text)
    return text

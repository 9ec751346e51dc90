"""Finds the places that a village's pages link to: the offices above it, and related villages."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import TYPE_CHECKING, NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.language import N_
from generator.core.values.village import Superiors, Village
from generator.read.folders.find_files import County
from generator.read.stems.village_files import list_files

if TYPE_CHECKING:
    from generator.render.parts.links import ListLink

_KINDS = ("village", "community")
# Translated later, when the page is rendered.
_SUCCESSOR = N_("This village's successor, where later disclosures are published")
_PREDECESSOR = N_("Earlier disclosures are here")
_CLOSED = N_("Dissolved")


class VillageLink(NamedTuple):
    """One village or office that a home page leads to; ``note`` says why."""

    title: str
    note: str
    url: str

    def line(self) -> ListLink:
        """Return this link as a line of a list."""
        from generator.render.parts.links import ListLink

        return ListLink(self.title, self.note, None, self.url)


class VillageRelations:
    """An index of the relations between a county's villages; built once for all of them."""

    def __init__(self, county: County, as_of: date = date.max) -> None:
        self._by_township: dict[str, list[VillageLink]] = {}
        self._by_slug: dict[str, Village] = {}
        self._positions: dict[str, int] = {}
        self._predecessors: dict[str, list[Village]] = {}
        for position, village in enumerate(county.villages):
            self._by_slug[village.slug], self._positions[village.slug] = village, position
            if village.kind in _KINDS:
                note = _CLOSED if village.is_closed_on(as_of) else ""
                link = VillageLink(village.name, note, f"{village.slug}/")
                self._by_township.setdefault(village.township, []).append(link)
            for slug in dict.fromkeys(village.successors):
                self._predecessors.setdefault(slug, []).append(village)

    def of(self, office: Village) -> tuple[VillageLink, ...]:
        """Return the links on the home page of ``office``.

        A township lists its villages; a merged, split or moved village its successors and predecessors.
        """
        if office.kind == "township":
            return tuple(self._by_township.get(office.township, ()))
        return tuple(self._related(office)) if office.kind in _KINDS else ()

    def _related(self, village: Village) -> Iterator[VillageLink]:
        successors = {slug for slug in village.successors if slug in self._by_slug}
        related = {*successors, *(other.slug for other in self._predecessors.get(village.slug, ()))}
        for slug in sorted(related, key=self._positions.__getitem__):
            note = _SUCCESSOR if slug in successors else _PREDECESSOR
            yield VillageLink(self._by_slug[slug].name, note, f"{slug}/")


def relatives_of(county: County, office: Village, as_of: date = date.max) -> tuple[ListLink, ...]:
    """Return what the home page of one ``office`` lists on the day ``as_of``."""
    return tuple(link.line() for link in VillageRelations(county, as_of).of(office))


class SuperiorOffices:
    """An index of the offices above a county's villages; built once for all of them."""

    def __init__(self, county: County, config: CountyConfig) -> None:
        self._townships = {township.folder: township for township in county.townships}
        self._county = Superiors()
        for office in county.villages:
            if office.kind == "county":
                rates_url = f"{office.slug}/entitlement/" if _has_rates(office, config) else ""
                self._county = Superiors(county_url=f"{office.slug}/", rates_url=rates_url)

    def of(self, office: Village) -> Superiors:
        """Return who is above ``office``."""
        if office.kind == "county":
            return Superiors()
        township = self._townships.get(office.township) if office.kind in _KINDS else None
        if township is None:
            return self._county
        return self._county._replace(township=township.contacts, township_name=township.name)


def _has_rates(office: Village, config: CountyConfig) -> bool:
    """Return whether an office has a file of an item that states rates. No file is read."""
    with_rates = {item.name for item in config.catalogue.latest() if item.entitlement is not None}
    return any(file.item in with_rates for file in list_files(office, config).files)

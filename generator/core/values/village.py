"""Villages, townships and their contacts."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

KINDS = ("village", "community", "township", "county")


class Contact(NamedTuple):
    """Whom a villager may ask: an office, never a person."""

    title: str
    phone: str
    hours: str = ""


@dataclass(frozen=True, slots=True)
class Village:
    """One discloser: a village, a community (社区), or a township or county office."""

    slug: str  # the permanent address
    name: str
    code: str  # the 12-digit division code
    kind: str
    township: str  # the folder of its township; "" for the county
    folder: str  # the path of its records below a content root
    contacts: tuple[Contact, ...] = ()
    bodies: tuple[str, ...] = ()
    former_codes: tuple[str, ...] = ()
    valid_from: date | None = None
    valid_to: date | None = None
    successors: tuple[str, ...] = ()
    households: int | None = None  # None if the number is not stated
    former_names: tuple[str, ...] = ()
    added_on: date | None = None  # when the village joined a county that had begun earlier

    def is_open_on(self, day: date) -> bool:
        """Return whether the village exists on ``day``; a closed village owes nothing more."""
        if self.valid_from is not None and day < self.valid_from:
            return False
        return self.valid_to is None or day <= self.valid_to

    def exists_during(self, start: date, end: date) -> bool:
        """Return whether the village exists on some day from ``start`` to ``end``."""
        return not self.is_closed_on(start) and (self.valid_from is None or self.valid_from <= end)

    def is_closed_on(self, day: date) -> bool:
        """Return whether the village's last day is before ``day``."""
        return self.valid_to is not None and self.valid_to < day


class Township(NamedTuple):
    """A township: its folder in the content roots, which is also its address, and its names."""

    folder: str
    name: str
    code: str
    contacts: tuple[Contact, ...] = ()


class Superiors(NamedTuple):
    """Who is above a village: its township's offices and name, and the address of the county's own site.

    ``rates_url`` is the county's page of subsidy rates, or "" if the county has no table of rates.
    """

    township: tuple[Contact, ...] = ()
    county_url: str = ""
    township_name: str = ""
    rates_url: str = ""


NO_SUPERIORS = Superiors()


def distinct_names(villages: Sequence[Village], townships: Iterable[Township]) -> dict[str, str]:
    """Return the villages' names by folder; a name that several share follows its township's."""
    counts = Counter(village.name for village in villages)
    above = {township.folder: township.name for township in townships}
    names = {}
    for village in villages:
        prefix = above.get(village.township, "") if counts[village.name] > 1 else ""
        names[village.folder] = prefix + village.name
    return names

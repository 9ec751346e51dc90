"""The link types that view models share."""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from generator.core.values.village import Village
from generator.render.parts.status_badges import Badge


class ListLink(NamedTuple):
    """One link in a list, with a note below it and a status badge (``chip``) beside it.

    A link about a ``day`` shows it as a tile, and a script takes the link away after its ``last`` day.
    """

    title: str
    note: str
    chip: Badge | None
    url: str
    day: date | None = None
    last: date | None = None


class MenuEntry(NamedTuple):
    """A large link on a home page; ``icon`` is the name of its icon."""

    title: str
    note: str
    url: str
    icon: str = "paper"


# The part of a township's page that says which villages were late, and which made corrections.
PUNCTUALITY = "late"


def punctuality_url(village: Village) -> str:
    """Return where a village's township lists late and corrected records; "" for an office."""
    is_listed = village.township and village.kind in ("village", "community")
    return township_punctuality_url(village.township) if is_listed else ""


def township_punctuality_url(folder: str) -> str:
    """Return where the township in ``folder`` lists its villages' late records."""
    return f"{township_figures_url(folder)}#{PUNCTUALITY}"


def township_figures_url(folder: str) -> str:
    """Return the address of the portal's page on the villages of the township in ``folder``."""
    return f"households/{folder}/"

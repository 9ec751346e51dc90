"""The link types that view models share."""

from __future__ import annotations

from dataclasses import dataclass

from generator._internal.site.parts.status_badges import Badge


@dataclass(frozen=True, slots=True)
class ListLink:
    """One link in a list, with a note below it and a status badge (``chip``) beside it."""

    title: str
    note: str
    chip: Badge | None
    url: str


@dataclass(frozen=True, slots=True)
class MenuEntry:
    """A large link on a home page."""

    title: str
    note: str
    url: str

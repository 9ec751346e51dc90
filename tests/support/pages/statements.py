"""Reads the short forms of the subjects' statements, as a home page prints them."""

from __future__ import annotations

from generator.render.data.village_data import VillageData
from generator.render.village.home_subjects import home_subjects


def election_fact(village: VillageData) -> tuple[str, str, str] | None:
    """Return the headline, the second line with the remarks, and the address; None without a record."""
    return _fact(village, "vote")


def subsidy_fact(village: VillageData) -> tuple[str, str, str] | None:
    """Return the same for subsidies."""
    return _fact(village, "care")


def rules_fact(village: VillageData) -> tuple[str, str, str] | None:
    """Return the same for the village rules."""
    return _fact(village, "rules")


def _fact(village: VillageData, subject: str) -> tuple[str, str, str] | None:
    for card in home_subjects(village, None):
        if card.icon == subject:
            return card.fact.title, card.fact.note, card.fact.url
    return None

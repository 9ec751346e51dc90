"""Leaves the Chinese ways of asking out of an English county's English answers."""

from __future__ import annotations

from typing import Any

from generator.render.parts.page_language import is_english_throughout


def in_readers_words(entries: list[dict[str, Any]], county_language: str) -> list[dict[str, Any]]:
    """Return the entries of a file of answers, with the ways of asking that its readers may type."""
    return list(map(_asked_in_english, entries)) if is_english_throughout(county_language) else entries


def _asked_in_english(entry: dict[str, Any]) -> dict[str, Any]:
    """Return an entry with its own question alone. All further ways of asking it are Chinese."""
    english = entry | {"asked": entry["asked"][:1]}
    if "neutral" in entry:
        english["neutral"] = list(map(_asked_in_english, entry["neutral"]))
    return english

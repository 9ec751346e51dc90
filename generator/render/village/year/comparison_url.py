"""The address of the comparison per household."""

from __future__ import annotations

from generator.core.values.village import Village

HOUSEHOLDS = "households/"


def comparison_url(village: Village) -> str:
    """Return the address at which the comparison marks ``village``."""
    return f"{HOUSEHOLDS}#{village.slug}"

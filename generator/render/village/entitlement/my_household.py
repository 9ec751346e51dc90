"""What a page needs to remember a household on the reader's phone; my_household.js does the rest."""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from generator.core.values.site import File
from generator.render.data.village_data import VillageData
from generator.render.parts.pagination import VILLAGE_KINDS
from generator.render.village.entitlement.calculator import calculator_script, content_asset


class MyHousehold(NamedTuple):
    """The village's ``key`` in the browser's storage, and the addresses of the scripts and styles."""

    key: str
    calculator_script: str
    script: str
    styles: str


@cache
def household_script() -> File:
    """Return the script that stores a household's shares, ages and land area, and shows its payments."""
    return content_asset("assets/my_household.js")


@cache
def household_styles() -> File:
    """Return the style sheet of the home page's card."""
    return content_asset("assets/my_household.css")


def my_household(village_data: VillageData) -> MyHousehold | None:
    """Return the view for a village or community; an office has no households."""
    village = village_data.village
    if village.kind not in VILLAGE_KINDS:
        return None
    return MyHousehold(
        f"cunwuHousehold {village.slug}",
        calculator_script().path,
        household_script().path,
        household_styles().path,
    )

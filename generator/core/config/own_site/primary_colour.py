"""Derives the pages' colours from a county's primary colour."""

from __future__ import annotations

import re

# Material's names of colours.
_NAMED = dict(
    re.findall(
        r"(\S+) (\S+)",
        "red #ef5552 pink #e92063 purple #ab47bd deep-purple #7e56c2 indigo #4051b5 blue #2094f3 "
        "light-blue #02a6f2 cyan #00bdd6 teal #009485 green #4cae4f light-green #8bc34b lime #cbdc38 "
        "yellow #ffec3d amber #ffc105 orange #ffa724 deep-orange #ff6e42 brown #795649 grey #757575 "
        "blue-grey #546d78 white #ffffff black #14151a",
    )
)
_CUSTOM = re.compile(r"--md-primary-fg-color\s*:\s*([^;}\s]+)")
# A colour with less contrast with white could not be darkened without becoming another colour.
_PALEST = 2.5
# The contrast that a background needs for white text.
_GROUND = 4.5
# The contrast with white that links need to keep 7:1 on a tinted background.
_LINKS = 8.5


def colour_of(written: str, styles: str) -> str | None:
    """Return a colour as #rrggbb, None if it is unknown; Material's "custom" is looked up in ``styles``."""
    if written == "custom" and (custom := _CUSTOM.search(styles)):
        written = custom[1]
    colour = _NAMED.get(written.replace(" ", "-"), written).lower()
    if re.fullmatch("#[0-9a-f]{3}", colour):
        return re.sub(r"(\w)", r"\1\1", colour)
    return colour if re.fullmatch("#[0-9a-f]{6}", colour) else None


def is_too_pale(colour: str) -> bool:
    """Return whether white text cannot be read on ``colour``, nor on a shade that still looks like it."""
    return _contrast(colour) < _PALEST


def readable(colour: str, contrast: float = _GROUND) -> str:
    """Return ``colour``, darkened as far as it takes to reach ``contrast`` with white."""
    shades = (_mixed(colour, 0, percent / 100) for percent in range(101))
    return next(shade for shade in shades if _contrast(shade) >= contrast)


def colour_rules(colour: str) -> str:
    """Return the style rules that put ``colour`` in the place of the theme's green; print stays black."""
    dark = readable(colour, _LINKS)
    tint = _mixed(dark, 255, 0.92)
    return (
        f"@media screen{{:root{{--deep:{colour};--on2:#fff;--hill:#fff;--veil:#0002;"
        f"--brand:{dark};--tint:{tint}}}}}"
        f"@media screen and (prefers-color-scheme:dark){{:root{{--deep:{dark};--on-brand:#000;"
        f"--brand:{_mixed(colour, 255, 0.7)};--tint:{_mixed(dark, 0, 0.4)}}}}}"
    )


def _mixed(colour: str, grey: int, share: float) -> str:
    return "#" + bytes(round(part + (grey - part) * share) for part in bytes.fromhex(colour[1:])).hex()


def _contrast(colour: str) -> float:
    """Return the contrast of ``colour`` with white, as WCAG defines it."""
    parts = (part / 255 for part in bytes.fromhex(colour[1:]))
    red, green, blue = (
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts
    )
    return float(1.05 / (0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05))

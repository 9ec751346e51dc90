"""Recognises the labels and headings that introduce a scheme, such as 补贴项目 (name of the subsidy)."""

from __future__ import annotations

from generator.core.values.item import DisclosureItem
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.titles.sheet_texts import SCHEME_LABEL


def heads_schemes(label: str, item: DisclosureItem) -> bool:
    """Return whether the column below a normalised heading names what is paid."""
    headings = item.open_schemes.headings if item.open_schemes else ()
    return bool(SCHEME_LABEL.search(label)) or label.lower().replace("_", "") in map(
        normalise_label, headings
    )

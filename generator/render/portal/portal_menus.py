"""The portal's menus: the navigation bar, and the links on the home page."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.core.language import _
from generator.core.values.site import NavEntry, Page
from generator.core.values.village import Township
from generator.render.parts.links import MenuEntry
from generator.render.parts.pagination import is_paged
from generator.render.parts.place_names import place_name
from generator.render.portal.dictionary_pages import (
    DICTIONARY,
    READING,
)
from generator.render.portal.downloads_page import DOWNLOADS, Downloads
from generator.render.search.village_search import search_entry, search_url
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village_summaries import VillageSummary


def portal_nav(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> tuple[NavEntry, ...]:
    """Return the links in the navigation bar of every portal page."""
    entries = [NavEntry(_("Home"), "")]
    if not is_paged(summaries):
        entries += [NavEntry(place_name(township), f"{township.folder}/") for township in townships]
    if any(summary.kind == "county" for summary in summaries):
        entries.append(NavEntry(_("Published by the county"), "county/"))
    entries.append(NavEntry(_("Data dictionary"), DICTIONARY))
    entries.append(search_entry(""))
    return tuple(entries)


def home_entries(
    summaries: Sequence[VillageSummary],
    guide_by_language: Mapping[str, Page],
    downloads: Downloads,
    *,
    has_comparison: bool,
) -> list[MenuEntry]:
    """Return the home page's links other than those to villages."""
    entries = [
        MenuEntry(_("Search"), _("Search for a village or a record title"), search_url(""), "find"),
        MenuEntry(_("Data dictionary"), _("What each column of each table means"), DICTIONARY, "rules"),
    ]
    # Looking the page up for its address would convert the whole chapter from Markdown.
    if guide_by_language:
        entries.insert(
            1,
            MenuEntry(
                _("How to read this site"),
                _("Accounts, colours, questions, large text and reading aloud"),
                READING,
                "ask",
            ),
        )
    if has_comparison:
        entries.append(
            MenuEntry(
                _("How much per household"),
                _("Compare with villages of similar size (not ranked)"),
                HOUSEHOLDS,
                "chart",
            )
        )
    if downloads.files:
        entries.append(
            MenuEntry(
                _("Download data"),
                _("Data published by all villages of the county, for statistics and analysis"),
                DOWNLOADS,
            )
        )
    if any(summary.kind == "county" for summary in summaries):
        entries.insert(
            0, MenuEntry(_("Published by the county"), _("Subsidy rates and notices"), "county/", "gov")
        )
    return entries

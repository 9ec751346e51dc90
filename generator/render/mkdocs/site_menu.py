"""A site's navigation without the village's address, so that villages with the same items share it.

A "frame" is the HTML around a page's content; see ``page_renderer``. The "portal" is the county's own site.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from generator.core.values.site import NavEntry, Page, Site, SiteEdition

NOT_FOUND_PAGE = "404.html"
FEED = "feed.xml"
# The robots directive of a page that shows persons for a limited time.
PASSING_ROBOTS = "noindex, noarchive, nosnippet"
# Unicode noncharacters occur in no text, so a name is never mistaken for a placeholder.
_OPEN = "\ufdd0"
_CLOSE = "\ufdd1"
PLACEHOLDER = re.compile(f"{_OPEN}([a-z]+){_CLOSE}")
_SEARCH = "search/"
# The topics that partials/tabs.html shows between a village's home page and its search page.
TAB_TOPICS = ("finance", "welfare", "election", "rules")
_TABS = (*(f"topics/{topic}/" for topic in TAB_TOPICS), _SEARCH)


def placeholder(gap: str) -> str:
    """Return the placeholder that stands for ``gap`` in a rendered template."""
    return f"{_OPEN}{gap}{_CLOSE}"


class Menu(NamedTuple):
    """Navigation entries whose addresses begin with a placeholder instead of the site's address."""

    entries: tuple[NavEntry, ...]
    is_portal: bool
    is_public: bool = True
    edition: SiteEdition | None = None
    editions: tuple[SiteEdition, ...] = ()

    @classmethod
    def of(cls, site: Site) -> Menu:
        """Return the menu of ``site``."""
        entries = tuple(
            _entry_with_placeholder(entry, site.url) if site.url != site.top else entry for entry in site.nav
        )
        is_portal = site.url == site.top
        return cls(entries, is_portal, site.is_public, site.edition, site.editions)

    @property
    def home(self) -> str:
        """Return the address of the site's home page as it appears in a page frame."""
        return self.top if self.is_portal else placeholder("home")

    @property
    def top(self) -> str:
        """Return the portal's address in the language of this menu."""
        return self.edition.prefix if self.edition is not None else ""

    def addresses(self) -> frozenset[str]:
        """Return every address that the menu leads to."""
        return frozenset(_addresses(self.entries))

    def items(self) -> list[MenuItem]:
        """Return each top-level entry as a menu of its own, which villages with different items can share."""
        items = []
        for entry in self.entries:
            whole = self._replace(entries=(entry,))
            closed = self._replace(entries=(NavEntry(entry.title, entry.url),))
            items.append(MenuItem(whole, closed, whole.addresses()))
        return items

    def tabs(self, section: str | None) -> Menu:
        """Return as much of the menu as the built-in theme reads outside the side menu, in ``section``."""
        home = self.home
        entries = list(self.entries)
        # A site without a search page shows all its entries as tabs.
        if any(entry.url == home + _SEARCH for entry in entries):
            entries[1:] = [entry for entry in entries[1:] if entry.url.removeprefix(home) in _TABS]
        for place, entry in enumerate(entries):
            if entry.children:
                # A tab reads its children only to see whether it has the section.
                is_current = section is not None and section in _addresses(entry.children)
                children = (NavEntry("", str(section)),) if is_current else ()
                entries[place] = NavEntry(entry.title, entry.url, children)
        return self._replace(entries=tuple(entries))


class MenuItem(NamedTuple):
    """A top-level entry with its children, which only its own pages show, and without them."""

    whole: Menu
    closed: Menu
    addresses: frozenset[str]

    def has_page(self, key: FrameKey) -> bool:
        """Return whether the entry leads to the page with this ``key``, or to its section."""
        return key.section in self.addresses or (key.is_home and self.whole.home in self.addresses)


class FrameKey(NamedTuple):
    """Everything that makes one page's frame differ from other frames with the same menu.

    ``is_lost`` marks the 404 page, ``is_passing`` a page that names persons for a limited time,
    ``has_bill`` one that lists a ledger's entries, and ``has_filter`` one with a box that narrows a list.
    """

    section: str | None
    is_section: bool
    is_home: bool
    is_lost: bool
    repeats_heading: bool
    is_passing: bool = False
    feeds: tuple[str, ...] = ()
    has_bill: bool = False
    has_filter: bool = False

    def of_side_menu(self) -> FrameKey:
        """Return this key with only the fields that the side menu depends on."""
        return FrameKey(self.section, self.is_section, self.is_home, self.is_lost, repeats_heading=False)


# The key of a side menu's entry on a page that belongs to another entry.
ELSEWHERE = FrameKey(section=None, is_section=False, is_home=False, is_lost=False, repeats_heading=False)


def frame_key(
    page: Page, site: Site, *, addresses: frozenset[str], heading: str, feeds: frozenset[str] = frozenset()
) -> FrameKey:
    """Return the key of the frame of ``page``; a section that is not in the menu counts as none.

    ``feeds`` are the addresses of all feeds of the site; a page links to the site's and its section's.
    """
    home = site.url if site.url != site.top else ""
    section: str | None = with_home_placeholder(page.section, home)
    if section not in addresses or (home and not page.section):
        section = None
    return FrameKey(
        section=section,
        is_section=section is not None and page.section == page.url,
        is_home=page.url == site.url,
        is_lost=page.url == NOT_FOUND_PAGE,
        repeats_heading=page.title == heading,
        is_passing=page.is_passing,
        feeds=tuple(with_home_placeholder(feed, home) for feed in feeds_of(page, site, feeds)),
        has_bill='id="bill"' in page.content,
        has_filter=" data-filter=" in page.content,
    )


def feeds_of(page: Page, site: Site, feeds: frozenset[str]) -> tuple[str, ...]:
    """Return those of ``feeds`` that ``page`` links to: the site's, and that of the page's section."""
    wanted = dict.fromkeys((f"{site.url}{FEED}", f"{page.section}{FEED}"))
    return tuple(feed for feed in wanted if feed in feeds)


def with_home_placeholder(url: str, home: str) -> str:
    """Return ``url`` with a placeholder instead of ``home`` at its beginning."""
    return placeholder("home") + url[len(home) :] if home and url.startswith(home) else url


def _entry_with_placeholder(entry: NavEntry, home: str) -> NavEntry:
    return NavEntry(
        entry.title,
        with_home_placeholder(entry.url, home),
        tuple(_entry_with_placeholder(child, home) for child in entry.children),
    )


def _addresses(entries: tuple[NavEntry, ...]) -> Iterator[str]:
    for entry in entries:
        yield entry.url
        yield from _addresses(entry.children)

"""A site: its finished pages and files, and its menu."""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

# The files of computed answers and of titles in a site's folder "search".
ANSWERS = "answers.json"
TITLES = "titles.json"
# Ends the name of a file that takes the place of the one without it when a list's display is over.
AFTER = ".after"
# How the download of a list of persons begins: it holds totals and no rows.
TOTALS_HEADER = "\ufeff内容,范围,数值\n".encode()
ENGLISH_TOTALS_HEADER = "\ufeffmeasure,scope,value\n".encode()
# What the name of a download's English copy has before its suffix.
ENGLISH_COPY = ".en"


class NavEntry(NamedTuple):
    """One line of a site's menu: ``url`` is below the output folder and ends in "/" ("" is the portal)."""

    title: str
    url: str
    children: tuple[NavEntry, ...] = ()


@dataclass(frozen=True, slots=True)
class Page:
    """One page: ``url`` below the output folder, ending in "/" (or "" or "404.html"), finished ``content``.

    ``title``, ``description`` and headings are plain text; ``content`` is safe HTML. ``section`` is the
    url of the menu entry to be marked as current. A page that ``is_passing`` names persons during a limited
    display period: no search engine, cache, feed, index or export may keep it. A page that ``is_copy``
    repeats another at an address of an earlier release, so that old links work. Search leaves it out.
    """

    url: str
    title: str
    description: str
    content: str
    section: str = ""
    is_passing: bool = False
    is_copy: bool = False

    @property
    def path(self) -> str:
        """Return the output file of this page."""
        return page_path(self.url)


def page_path(url: str) -> str:
    """Return the output file of the page at ``url``."""
    return url if url.endswith(".html") else f"{url}index.html"


class File(NamedTuple):
    """A file that is published as it is; ``sha256`` is its hex digest, or "" if not yet computed."""

    path: str
    content: bytes
    sha256: str = ""


class SiteEdition(NamedTuple):
    """One language of a site: its BCP 47 tag, its native name, and its URL prefix.

    ``prefix`` is below the output folder: "" for the county's main language, "en/" for another.
    """

    code: str
    name: str
    prefix: str = ""
    is_rtl: bool = False


class Site(NamedTuple):
    """A village's site or the portal: the pages below ``url``, which share one menu.

    A site that is not public (the audit site) has no address on the web. Where a county has several
    languages each of them is a site of its own: ``edition`` is this one, ``editions`` are all of them.
    """

    name: str
    url: str
    nav: tuple[NavEntry, ...]
    pages: tuple[Page, ...]
    files: tuple[File, ...] = ()
    is_public: bool = True
    edition: SiteEdition | None = None
    editions: tuple[SiteEdition, ...] = ()

    @property
    def top(self) -> str:
        """Return the portal's URL in the language of this site."""
        return self.edition.prefix if self.edition is not None else ""


def file_name(item: str, file_stem: str) -> str:
    """Return the name under which a record's file is published, without its suffix."""
    return f"{item}-{file_stem}".lower().replace("--", "-").replace("_", "-")

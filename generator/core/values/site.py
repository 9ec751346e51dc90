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
    """One finished page."""

    # The address below the output folder. It ends in "/", or is "" or "404.html".
    url: str
    # The title and the description are plain text, and the content is safe HTML.
    title: str
    description: str
    content: str
    # The url of the menu entry to be marked as current.
    section: str = ""
    # Whether the page names persons for a limited time. No search engine, cache, feed, index or export may
    # keep such a page.
    is_passing: bool = False
    # Whether the page repeats another at an earlier release's address, so that old links work. Search leaves
    # it out.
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

"""Builds a site in each language of the county, from one check and one set of downloads.

An "edition" is the site in one language. The main language is the first in the county's list, and its pages
are at the top of the site; any other has a prefix such as "en/". ``SOURCE`` is simplified Chinese.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from generator.core.language import _, translate_message, use_language
from generator.core.language.languages import SOURCE, Language
from generator.core.values.site import File, NavEntry, Page, Site, SiteEdition
from generator.render.cached_parts import CachedPageGroup, LazyPage

# The 404 page is served at any address, so it exists in the main language only.
UNTRANSLATED_PAGES = ("404.html",)


def editions_of(languages: Sequence[Language]) -> tuple[SiteEdition, ...]:
    """Return the edition of each language; the main language has no address prefix."""
    # Simplified Chinese is named by its script only if the site has another.
    has_one_script = sum(language.code.partition("-")[0] == "zh" for language in languages) == 1
    editions = []
    for position, language in enumerate(languages):
        is_only_chinese = language.code == SOURCE and has_one_script
        name = _("中文") if is_only_chinese else translate_message(language.name)
        prefix = f"{language.code}/" if position else ""
        editions.append(SiteEdition(language.code, name, prefix, language.is_rtl))
    return tuple(editions)


def language_argument(language: Language) -> Language | None:
    """Return the argument of ``use_language`` for a language: None for simplified Chinese."""
    return None if language.code == SOURCE else language


def main_language(languages: Sequence[Language]) -> Language | None:
    """Return the argument of ``use_language`` for the main one of a site's ``languages``."""
    return language_argument(languages[0]) if languages else None


def build_per_language(
    languages: Sequence[Language], make: Callable[[str], Site]
) -> tuple[tuple[Language | None, Site], ...]:
    """Return the site in each of ``languages`` paired with its language; the first has the downloads.

    ``make`` is called in each language with that language's address prefix. Outside the main language
    it returns only the files that contain translated text. A county with one language has one site,
    without a prefix.
    """
    if not languages:
        with use_language(None):
            return ((None, make("")),)
    editions = editions_of(languages)
    sites = []
    for language, edition in zip(languages, editions, strict=True):
        active_language = language_argument(language)
        with use_language(active_language):
            sites.append((active_language, with_url_prefix(make(edition.prefix), edition, editions)))
    return tuple(sites)


def with_url_prefix(site: Site, edition: SiteEdition, editions: tuple[SiteEdition, ...]) -> Site:
    """Return ``site`` as the edition in one language, its pages and its menu below the edition's folder."""
    prefix = edition.prefix
    if not prefix:
        return site._replace(edition=edition, editions=editions)
    pages = tuple(
        with_language_prefix(page, site.url, prefix)
        for page in site.pages
        if page.url not in UNTRANSLATED_PAGES
    )
    return site._replace(
        url=prefix + site.url,
        nav=tuple(_prefixed_entry(entry, prefix) for entry in site.nav),
        pages=pages,
        files=tuple(file._replace(path=f"{prefix}{file.path}") for file in site.files),
        edition=edition,
        editions=editions,
    )


def with_language_prefix(page: Page, home: str, prefix: str) -> Page:
    """Return a page of the site at ``home`` with a language's ``prefix`` before its addresses."""
    section = prefix + page.section if page.section or not home else ""
    return replace(page, url=prefix + page.url, section=section)


def prefixed_group(page_group: CachedPageGroup, prefix: str) -> CachedPageGroup:
    """Return ``page_group`` with a language's ``prefix`` before its name and all its paths."""

    def make() -> Iterator[LazyPage | File]:
        for output in page_group.make():
            if isinstance(output, File):
                yield output._replace(path=f"{prefix}{output.path}")
            # A ``LazyPage`` is a pair: the page's address, and the function that renders it.
            elif output[0] not in UNTRANSLATED_PAGES:
                yield f"{prefix}{output[0]}", partial(_prefixed_page, output[1], prefix)

    return page_group._replace(name=f"{prefix}{page_group.name}", make=make)


def _prefixed_page(make: Callable[[], Page], prefix: str) -> Page:
    return with_language_prefix(make(), "", prefix)


def _prefixed_entry(entry: NavEntry, prefix: str) -> NavEntry:
    children = tuple(_prefixed_entry(child, prefix) for child in entry.children)
    return NavEntry(entry.title, prefix + entry.url, children)

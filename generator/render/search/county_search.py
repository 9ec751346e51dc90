"""The portal's search: villages by name and pinyin, and their page titles by township.

A "shard" is the file with one township's page titles. ``titles`` looks up a village's titles in the current
language. ``main`` looks them up in the site's main language, and is None while that language itself is built.
A page in such a list begins with its address and its title.
"""

from __future__ import annotations

import gzip
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any, TypeAlias

from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.names.pinyin import order_of, spelling
from generator.core.values.site import File, Page
from generator.core.values.village import Township
from generator.render.cached_parts import CachedPageGroup, Remember, by_township, without_cache
from generator.render.parts.links import PUNCTUALITY, ListLink, township_figures_url
from generator.render.parts.page_language import is_english_page
from generator.render.parts.pagination import is_paged, local_titles, township_titles
from generator.render.parts.place_names import latin_name, place_name
from generator.render.renderer import Renderer
from generator.render.search.village_names import (
    NamesPart,
    kinds_of_place,
    names_digest,
    names_files,
    names_index,
)
from generator.render.search.village_search import by_letter, compact, search_url, search_words
from generator.render.village_summaries import VillageSummary

# Takes a village's slug and returns its list of page titles (``titles_file``), or None.
TitlesOf: TypeAlias = Callable[[str], Mapping[str, Any] | None]
VILLAGES = "villages.json"


def county_search_page(
    config: CountyConfig,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
    names: Sequence[NamesPart] = (),
) -> Page:
    """Return the county's search page; without scripts it is a list of all villages from A to Z.

    Where there are too many for one page it leads to ``names``, the pages of them.
    """
    url = search_url("")
    titles = (
        township_titles(townships)
        if names
        else {township.folder: place_name(township) for township in townships}
    )
    by_name = [] if names else sorted(summaries, key=lambda summary: order_of(place_name(summary)))
    lines = (
        ListLink(place_name(summary), titles.get(summary.township, ""), None, f"{summary.slug}/")
        for summary in by_name
    )
    with_villages = {summary.township for summary in summaries}
    description = _("Search what {village} has published").format(
        village=latin_name(config.settings.county_name)
    )
    content = renderer.content(
        "search.html.j2",
        url,
        label=description,
        how=_(
            "Type a village name in Chinese characters, pinyin or pinyin initials (such as qsc). "
            "You can also search for a topic, such as “election”."
        ),
        words=search_words() | _county_messages() | (_paged_messages() if names else {}),
        townships=[
            (township.folder, titles[township.folder])
            for township in townships
            if township.folder in with_villages
        ],
        heading=_("All villages and units, from A to Z"),
        letters=by_letter(lines),
        names=names,
        doors=(ListLink(_("Reading offline"), "", None, "offline/"),),
    )
    return Page(url, _("Search"), description, content, section=url)


def _county_messages() -> dict[str, str]:
    """Return the messages of county.js, and the words that lead to the townships' pages on late records."""
    return {
        "none": _(
            "“{query}” was not found. This page searches the names of villages and the titles of records. "
            "To search a village's entries, add the village's name."
        ),
        "askThere": _("Ask this in {other}"),
        "colon": _(": "),
        "county": _("Search record titles in all {count} townships (about {size} kB)"),
        "lateWords": _("on time, overdue, late, behind, corrected, correction, corrections"),
        "late": _("Which villages were late, and which made corrections?"),
        "lateUrl": f"../{township_figures_url('{folder}')}#{PUNCTUALITY}",
    }


def _paged_messages() -> dict[str, str]:
    """Return the script's additional messages for a county whose index is loaded in parts."""
    return {
        "common": _("Many village names contain “{query}”. Please type one more character."),
        "choose": _("To search the titles of village records, choose a township first."),
    }


def search_parts(
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    titles: TitlesOf,
    main: TitlesOf | None = None,
    remember: Remember = without_cache,
) -> Iterator[CachedPageGroup]:
    """Yield the search files as cached groups: all villages, and per township its villages' ``titles``.

    The list gives each township file's compressed size in kB, so that a phone can show it before loading.
    With many villages the names are in files by letter instead. In another language each title is paired with
    the ``main`` language's, so that both are found. Village names are the same in every language, and are
    listed in the main language only.
    """
    grouped = by_township(summaries)
    shards: list[tuple[str, str, int]] = []
    for township in ("", *(township.folder for township in townships)):
        villages = grouped.get(township, ())
        size = remember(f"titles {township}", villages, partial(_shard_size, titles, main))
        if size:
            shards.append((township, _shard_name(township), size))
            yield CachedPageGroup(
                f"titles {township}", "", partial(_shard_file, township, villages, titles, main), villages
            )
    names_key = (names_digest(summaries), townships)
    if main is not None:
        yield CachedPageGroup(
            VILLAGES,
            (names_key, shards),
            lambda: (_villages_file(_latin_names(townships, summaries), shards),),
        )
        return
    if not is_paged(summaries):
        yield CachedPageGroup(
            VILLAGES,
            (names_key, shards),
            lambda: (
                _villages_file(_rows(townships, summaries) | _latin_names(townships, summaries), shards),
            ),
        )
        return
    yield CachedPageGroup("letters", names_key, partial(names_files, townships, summaries))
    yield CachedPageGroup(
        VILLAGES,
        (names_key, shards),
        lambda: (
            _villages_file(names_index(townships, summaries) | _latin_names(townships, summaries), shards),
        ),
    )


def retitled(main: TitlesOf, titles: TitlesOf) -> TitlesOf:
    """Return the ``main`` language's pages under their ``titles``, for readers who search only for those."""

    def listing_of(slug: str) -> Mapping[str, Any]:
        main_pages = (main(slug) or {}).get("pages", ())
        addresses = {page[0] for page in main_pages}
        pages = (titles(slug) or {}).get("pages", ())
        return {"pages": [page for page in pages if page[0] in addresses]}

    return listing_of


def _rows(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> dict[str, Any]:
    named = {township.folder: township.name for township in townships}
    rows = [
        [summary.slug, summary.name, spelling(summary.name), named.get(summary.township, "")]
        for summary in summaries
    ]
    return {"villages": rows, "kinds": kinds_of_place(summaries)}


def _latin_names(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> dict[str, Any]:
    """Return what an English page prints for each name in the index; in a large county, townships only."""
    if not is_english_page():
        return {}
    if is_paged(summaries):
        latin = township_titles(townships)
        return {"latin": {title: latin[folder] for folder, title in local_titles(townships).items()}}
    places: list[Township | VillageSummary] = [*summaries, *townships]
    return {"latin": {place.name: place_name(place) for place in places}}


def _villages_file(villages: Mapping[str, Any], shards: Sequence[tuple[str, str, int]]) -> File:
    return File(f"{search_url('')}{VILLAGES}", compact({**villages, "shards": shards}))


def _shard_size(titles: TitlesOf, main: TitlesOf | None, villages: Sequence[VillageSummary]) -> int:
    """Return the compressed size in kB of the file of the villages' titles; 0 if it would be empty."""
    content = _shard(villages, titles, main)
    # Negating before and after the floor division rounds up.
    return -(-len(gzip.compress(content, 1, mtime=0)) // 1000) if content else 0


def _shard_file(
    township: str, villages: Sequence[VillageSummary], titles: TitlesOf, main: TitlesOf | None
) -> Iterator[File]:
    yield File(f"{search_url('')}{_shard_name(township)}", _shard(villages, titles, main))


def _shard(villages: Sequence[VillageSummary], titles: TitlesOf, main: TitlesOf | None) -> bytes:
    """Return the titles of ``villages``, b"" where there are none."""
    entries = []
    for village in villages:
        if entry := _titles_of(village.slug, titles, main):
            # A Latin name follows the titles: it is printed, while both names can be searched for.
            name = place_name(village)
            entries.append([*entry] if name == village.name else [*entry, name])
    return compact(entries) if entries else b""


def _titles_of(slug: str, titles: TitlesOf, main: TitlesOf | None) -> list[Any] | None:
    """Return a village's address, name and titles, each with the ``main`` language's where that is another.

    Pages without a title in the main language are left out; None if the village has no list of titles.
    """
    listing = titles(slug)
    if listing is None:
        return None
    main_listing = listing if main is None else main(slug) or {"pages": []}
    main_titles = {page[0]: page[1] for page in main_listing["pages"]}
    pages = [page[:2] for page in listing["pages"] if page[0] in main_titles]
    return [
        slug,
        listing["name"],
        [page if page[1] == main_titles[page[0]] else [*page, main_titles[page[0]]] for page in pages],
    ]


def _shard_name(township: str) -> str:
    return f"in-{township or 'county'}.json"

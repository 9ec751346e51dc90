"""Splits the names of many villages into search files by letter, and into pages from A to Z.

A character's "readings" are its pronunciations in pinyin. It is "common" if too many names contain it, as
most do 村 (village).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from generator.core.language import _, pgettext
from generator.core.names.pinyin import letter_of, order_of, spelling
from generator.core.system.file_stats import digest
from generator.core.values.site import File, Page
from generator.core.values.village import Township
from generator.read.grids.village_names import without_kind
from generator.render.parts.links import ListLink
from generator.render.parts.pagination import local_titles, part_url, parts_of, township_titles
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.search.village_search import compact, search_url
from generator.render.village_summaries import VillageSummary

# Lines of one page of names.
MOST = 200
# A character is too common to search by if more than one name in this many contains it.
_COMMON = 8
# The file and folder for names that begin with no letter.
_OTHER = "other"


class NamesPart(NamedTuple):
    """One page of the village names that begin with one letter."""

    title: str
    url: str
    lines: tuple[ListLink, ...]


def names_digest(summaries: Sequence[VillageSummary]) -> str:
    """Return a digest of the names, kinds and townships of all villages and offices."""
    return digest(
        [
            (summary.slug, summary.name, summary.kind, summary.township, summary.is_closed)
            for summary in summaries
        ]
    )


def names_parts(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> tuple[NamesPart, ...]:
    """Return all villages and offices in pinyin order, split into pages of at most ``MOST`` names."""
    titles = township_titles(townships)
    by_name = sorted(summaries, key=lambda summary: order_of(summary.name))
    parts = []
    for letter, group in groupby(by_name, key=lambda summary: letter_of(summary.name)):
        pages = list(parts_of(((summary, 1) for summary in group), MOST))
        folder = letter.lower() if letter.isalpha() else _OTHER
        base = f"{search_url('')}{folder}/"
        for number, villages in enumerate(pages, start=1):
            title = letter if len(pages) == 1 else f"{letter} {number}"
            lines = tuple(
                ListLink(place_name(summary), titles.get(summary.township, ""), None, f"{summary.slug}/")
                for summary in villages
            )
            parts.append(NamesPart(title, part_url(base, number), lines))
    return tuple(parts)


def names_pages(parts: Sequence[NamesPart], renderer: Renderer) -> Iterator[Page]:
    """Yield a page for each of ``parts``, with links to the previous and the next."""
    for position, name_list in enumerate(parts):
        neighbours = []
        if position > 0:
            neighbours.append((pgettext("list of villages", "Previous page"), parts[position - 1]))
        if position + 1 < len(parts):
            neighbours.append((pgettext("list of villages", "Next page"), parts[position + 1]))
        links = tuple(ListLink(word, other.title, None, other.url) for word, other in neighbours)
        title = _("Villages and offices: {letter}").format(letter=name_list.title)
        content = renderer.content(
            "search_names.html.j2", name_list.url, title=title, part=name_list, doors=links
        )
        yield Page(name_list.url, title, title, content, section=search_url(""))


def names_files(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> tuple[File, ...]:
    """Return one file per letter, with the names that have a distinctive character under that letter.

    A phone loads the one file whose letter begins what was typed, or the spelling of its first character
    that is not ``common``.
    """
    positions = {township.folder: position for position, township in enumerate(townships)}
    common = frozenset(common_characters(summaries))
    entries: dict[str, list[tuple[str, str, int]]] = {}
    for summary in summaries:
        entry = (summary.slug, summary.name, positions.get(summary.township, -1))
        for letter in _letters(summary.name, common):
            entries.setdefault(letter, []).append(entry)
    return tuple(
        File(f"{search_url('')}names-{letter}.json", compact(names))
        for letter, names in sorted(entries.items())
    )


def names_index(townships: Sequence[Township], summaries: Sequence[VillageSummary]) -> dict[str, object]:
    """Return what the script must know beforehand: letters, how characters are spelled, the common ones."""
    titles = local_titles(townships)
    common = frozenset(common_characters(summaries))
    characters = {character for summary in summaries for character in summary.name if not character.isspace()}
    return {
        "letters": sorted({letter for summary in summaries for letter in _letters(summary.name, common)}),
        "readings": {character: spelling(character) for character in sorted(characters)},
        "common": "".join(sorted(common)),
        "kinds": kinds_of_place(summaries),
        "townships": [[township.folder, titles[township.folder]] for township in townships],
    }


def kinds_of_place(summaries: Sequence[VillageSummary]) -> list[str]:
    """Return the endings such as 村 that the names have and that people leave out, the longest first."""
    kinds = {summary.name.removeprefix(without_kind(summary.name)) for summary in summaries}
    return sorted(kinds - {""}, key=lambda kind: (-len(kind), kind))


def common_characters(summaries: Sequence[VillageSummary]) -> list[str]:
    """Return the characters that so many names have that a file of them would be nearly all names."""
    counts = Counter(character for summary in summaries for character in set(summary.name))
    return sorted(character for character, count in counts.items() if count * _COMMON > len(summaries))


def _letters(name: str, common: frozenset[str]) -> set[str]:
    """Return the letters under which a name is filed: those of all readings of its uncommon characters."""
    distinctive = [character for character in name if character not in common and not character.isspace()]
    letters = {_letter(reading) for character in distinctive for reading in spelling(character).split("/")}
    return letters or {_OTHER}


def _letter(reading: str) -> str:
    return reading[0] if "a" <= reading[0] <= "z" else _OTHER

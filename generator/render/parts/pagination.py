"""Splits the lists of the portal and the audit site into pages when there are many villages."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import TypeVar

from generator.core.language import use_language
from generator.core.values.village import Township
from generator.render.parts.place_names import place_name
from generator.render.village_summaries import VillageSummary

# A longer list is too long to scroll through on a phone.
MAX_VILLAGES_ON_ONE_PAGE = 100
VILLAGE_KINDS = ("village", "community")
_COUNTY_DIGITS = 6

T = TypeVar("T")


def villages_of(summaries: Sequence[VillageSummary]) -> list[VillageSummary]:
    """Return the summaries of villages and communities, without offices."""
    return [summary for summary in summaries if summary.kind in VILLAGE_KINDS]


def is_paged(summaries: Sequence[VillageSummary]) -> bool:
    """Return whether there are too many villages for one page."""
    return len(villages_of(summaries)) > MAX_VILLAGES_ON_ONE_PAGE


def parts_of(entries: Iterable[tuple[T, int]], most: int) -> Iterator[list[T]]:
    """Yield (entry, weight) pairs as chunks that weigh at most ``most``; a heavier entry stands alone."""
    chunk: list[T] = []
    size = 0
    for entry, weight in entries:
        if chunk and size + weight > most:
            yield chunk
            chunk = []
            size = 0
        chunk.append(entry)
        size += weight
    if chunk:
        yield chunk


def part_url(base: str, number: int) -> str:
    """Return the URL of page ``number`` of a paginated list; page 1 is at ``base`` itself."""
    return base if number == 1 else f"{base}{number}/"


def township_titles(townships: Sequence[Township]) -> dict[str, str]:
    """Return the title of each township by folder; equal names get their county's code added."""
    counts = Counter(township.name for township in townships)
    return {
        township.folder: f"{place_name(township)}（{township.code[:_COUNTY_DIGITS]}）"
        if counts[township.name] > 1
        else place_name(township)
        for township in townships
    }


def local_titles(townships: Sequence[Township]) -> dict[str, str]:
    """Return ``township_titles`` with the names as the county writes them, for use in every language."""
    with use_language(None):
        return township_titles(townships)

"""Lists townships by letter on the portal's home page when there are many villages."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from generator.model.village import Township
from generator.pages.page_views import ListLink
from generator.pages.pagination import township_titles, villages_of
from generator.pages.pinyin import letter_of, order_of, typed


@dataclass(frozen=True, slots=True)
class TownshipLink:
    """One township: how many villages it has and what is typed for its name.

    ``villages`` are listed here only where the township has no page that lists them.
    """

    title: str
    url: str
    count: int
    typed: str
    villages: Sequence[ListLink] = ()


def township_doors(
    townships: Sequence[Township],
    summaries: Sequence[Mapping[str, Any]],
    lines_of: Mapping[str, Sequence[ListLink]],
) -> tuple[tuple[str, tuple[TownshipLink, ...]], ...]:
    """Return the townships below the letters that their names begin with.

    ``lines_of`` are the villages of each township, by folder, as lines of a list.
    """
    slugs = {summary["slug"] for summary in summaries}
    counts = Counter(summary["township"] for summary in villages_of(summaries))
    titles = township_titles(townships)
    links = []
    for township in sorted(townships, key=lambda entry: order_of(entry.name)):
        has_page = township.folder in slugs
        links.append(
            TownshipLink(
                titles[township.folder],
                f"{township.folder}/",
                counts[township.folder],
                typed(township.name),
                () if has_page else lines_of.get(township.folder, ()),
            )
        )
    return tuple(
        (letter, tuple(group)) for letter, group in groupby(links, key=lambda link: letter_of(link.title))
    )

"""Plans the county's Atom feeds from the newest entries of each township."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from heapq import nlargest
from itertools import chain
from typing import Any

from generator.core.config.county_config import CountyConfig
from generator.render.cached_parts import (
    CachedPageGroup,
    Remember,
)
from generator.render.feeds.atom_feeds import (
    NEWEST_OF_COUNTY,
    Posted,
    county_feed,
    feed_url,
    newest_posted,
)
from generator.render.search.county_search import TitlesOf
from generator.render.village.correction_feeds import (
    CORRECTIONS,
    county_correction_feed,
    newest_corrections,
)
from generator.render.village_summaries import VillageSummary


def feed_groups(
    config: CountyConfig,
    summaries_by_township: Mapping[str, Sequence[VillageSummary]],
    titles: TitlesOf,
    remember: Remember,
) -> tuple[CachedPageGroup, CachedPageGroup]:
    """Return the page groups of the feed of new records, and of the feed of corrections."""

    def posted_of(villages: Sequence[VillageSummary]) -> list[Posted]:
        entries = (
            (summary.slug, listing) for summary in villages if (listing := titles(summary.slug)) is not None
        )
        return newest_posted(entries)

    def newest(cache_name: str, make: Callable[[Sequence[VillageSummary]], Any]) -> list[Any]:
        entries = (
            remember(f"{cache_name} {folder}", villages, make)
            for folder, villages in summaries_by_township.items()
        )
        return nlargest(NEWEST_OF_COUNTY, chain.from_iterable(entries))

    posted = newest("posted", posted_of)
    corrected = newest("corrected", partial(newest_corrections, config))
    return (
        CachedPageGroup(feed_url(""), posted, lambda: (county_feed(config, posted),)),
        CachedPageGroup(
            feed_url(CORRECTIONS), corrected, lambda: (county_correction_feed(config, corrected),)
        ),
    )

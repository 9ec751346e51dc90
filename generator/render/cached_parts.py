"""Groups of pages that are rebuilt together, with the inputs that decide when."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any, NamedTuple, TypeAlias

from generator.core.values.site import File, Page
from generator.render.village_summaries import VillageSummary

# A page that is not rendered yet: its address, and the function that renders it.
LazyPage: TypeAlias = tuple[str, Callable[[], Page]]
# Takes a name, villages and a function, and returns the function's result for these villages. The result must
# be JSON; it may come from a cache under that name while the villages' summaries are unchanged.
Remember: TypeAlias = Callable[
    [str, Sequence[VillageSummary], Callable[[Sequence[VillageSummary]], Any]], Any
]


class CachedPageGroup(NamedTuple):
    """Pages and files that are rebuilt only when their inputs change.

    They depend on the configuration, the summaries in ``villages``, and the ``repr`` of ``inputs``. Within a
    site, each ``name`` and each output path belongs to one group only.
    """

    name: str
    inputs: object
    make: Callable[[], Iterable[LazyPage | File]]
    villages: Sequence[VillageSummary] = ()


def without_cache(
    _name: str, villages: Sequence[VillageSummary], make: Callable[[Sequence[VillageSummary]], Any]
) -> Any:
    """Return ``make(villages)``: a ``Remember`` that caches nothing."""
    return make(villages)


def made_of(pages: Iterable[Page]) -> Iterator[LazyPage]:
    """Yield finished pages as lazy pages."""
    for page in pages:
        yield page.url, partial(_identity, page)


def _identity(page: Page) -> Page:
    return page


def by_township(summaries: Iterable[VillageSummary]) -> dict[str, list[VillageSummary]]:
    """Return villages and offices by the folder of their township, in their order; "" is the county's."""
    grouped: dict[str, list[VillageSummary]] = {}
    for summary in summaries:
        grouped.setdefault(summary.township, []).append(summary)
    return grouped

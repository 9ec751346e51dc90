"""Audit pages for large counties: an overview, and separate pages for each township."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from heapq import nsmallest
from typing import TypedDict, TypeVar

from generator.audit.pages.audit_boards import (
    BOARD,
    AuditScope,
    items_board,
    late_cells,
    timeliness_board,
)
from generator.audit.pages.correction_flags import (
    CORRECTIONS,
    by_quarter,
    corrections_board,
    count_flags,
    flag_lines,
)
from generator.compare.corrections.site_change_phrases import auditor_rows
from generator.core.language import _, pgettext
from generator.core.names.pinyin import typed
from generator.core.values.site import Page
from generator.core.values.site_change import ChangeOfSite
from generator.core.values.village import Township
from generator.render.cached_parts import CachedPageGroup, LazyPage, Remember, by_township
from generator.render.parts.pagination import part_url, parts_of, township_titles
from generator.render.parts.place_names import place_name
from generator.render.parts.status_badges import state_titles
from generator.render.renderer import Renderer
from generator.render.village.households.household_comparison import households_digest
from generator.render.village.households.households_page import household_pages
from generator.render.village.year.comparison_url import HOUSEHOLDS
from generator.render.village_summaries import VillageSummary

TIMELINESS = "townships/"
# The number of longest overdue disclosures listed on the front page.
FIRST = 50
# The size limit of a page, and the estimated size of each kind of row, in bytes; for phones, every cell
# repeats its heading.
_MAX_PAGE_BYTES = 120_000
_ROW_BYTES = 1_000
_LATE_BYTES = 450
_CELL_BYTES = 90
_CORRECTION_BYTES = 1_100
_SUMS_BYTES = 450
_Row = TypeVar("_Row")


class TownshipSums(TypedDict):
    """The sums of the SummaryDetails of ``count`` villages; a dict, because it is cached as JSON."""

    short: int
    held: int
    corrected: int
    count: int
    counts: Mapping[str, int]
    newest: Mapping[str, Mapping[str, int]]
    # Per overdue disclosure: its due date, its village's index, and its index in the village's ``late``.
    overdue: Sequence[tuple[str, int, int]]
    flags: Mapping[str, int]
    flagged: int


# A township's folder, and its sums.
Sums = tuple[str, TownshipSums]


def township_boards(
    townships: Sequence[Township],
    villages: Sequence[VillageSummary],
    as_of: date,
    renderer: Renderer,
    titles: Mapping[str, str],
    remember: Remember,
    site_changes: Sequence[ChangeOfSite],
) -> Iterator[CachedPageGroup]:
    """Yield the groups of audit pages: the county's overviews, then the pages of each township."""
    names = township_titles(townships)
    grouped = by_township(villages)
    present = [
        (township.folder, grouped[township.folder]) for township in townships if township.folder in grouped
    ]
    sums = [(folder, remember(f"sums {folder}", members, township_sums)) for folder, members in present]
    late = _longest_overdue(
        [totals for _folder, totals in sums], [members for _folder, members in present], names
    )
    inputs = (as_of.isoformat(), names, sums)
    yield CachedPageGroup(
        TIMELINESS, (inputs, late), partial(_timeliness_overviews, sums, late, names, as_of, renderer)
    )
    yield CachedPageGroup(BOARD, inputs, partial(_items_overview, sums, names, titles, renderer))
    overview = partial(_corrections_overview, sums, names, renderer, site_changes)
    yield CachedPageGroup(CORRECTIONS, (inputs, site_changes), overview)
    for folder, members in present:
        make = partial(
            _township_pages,
            folder=folder,
            villages=members,
            names=names,
            as_of=as_of,
            renderer=renderer,
            titles=titles,
        )
        yield CachedPageGroup(f"{TIMELINESS}{folder}/", (inputs[0], names[folder]), make, members)
    digests = [remember(f"households {folder}", members, households_digest) for folder, members in present]
    yield CachedPageGroup(HOUSEHOLDS, digests, partial(household_pages, villages, renderer))


def township_sums(villages: Sequence[VillageSummary]) -> TownshipSums:
    """Return a township's totals for the overviews, and the indexes of its longest overdue disclosures."""
    counts: Counter[str] = Counter()
    newest: dict[str, Counter[str]] = {}
    all_details = [village.details for village in villages]
    overdue = []
    for position, details in enumerate(all_details):
        counts.update(details.counts)
        for item, (_period, state) in details.newest.items():
            newest.setdefault(item, Counter())[state] += 1
        late = enumerate(details.late)
        overdue += [(entry.due, position, number) for number, entry in late if not entry.posted]
    return {
        "short": sum(details.short for details in all_details),
        "held": sum(details.held for details in all_details),
        "corrected": sum(details.corrected for details in all_details),
        "count": len(villages),
        "counts": counts,
        "newest": newest,
        "overdue": nsmallest(FIRST, overdue),
        "flags": count_flags(villages),
        "flagged": sum(bool(entry.flags) for details in all_details for entry in details.flagged),
    }


def _longest_overdue(
    sums: Sequence[TownshipSums], villages: Sequence[Sequence[VillageSummary]], names: Mapping[str, str]
) -> list[dict[str, str]]:
    """Return the county's longest overdue disclosures; ``villages`` are grouped by township."""
    overdue = (
        (day, township, position, number)
        for township, totals in enumerate(sums)
        for day, position, number in totals["overdue"]
    )
    records = []
    for _day, township, position, number in nsmallest(FIRST, overdue):
        village = villages[township][position]
        entry = village.details.translated().late[number]
        records.append(
            {"name": place_name(village), "township": names[village.township], **late_cells(entry)}
        )
    return records


def _township_pages(
    folder: str,
    villages: Sequence[VillageSummary],
    names: Mapping[str, str],
    as_of: date,
    renderer: Renderer,
    titles: Mapping[str, str],
) -> Iterator[LazyPage]:
    items = len({item for village in villages for item in village.details.newest})
    township_name = {folder: names[folder]}

    def boards(
        base: str, rows: Sequence[_Row], weight: Callable[[_Row], int]
    ) -> Iterator[tuple[list[_Row], AuditScope]]:
        chunks = list(parts_of(((row, weight(row)) for row in rows), _MAX_PAGE_BYTES)) or [[]]
        urls = [part_url(f"{base}{folder}/", number) for number in range(1, len(chunks) + 1)]
        for chunk, url in zip(chunks, urls, strict=True):
            links = [*_related_links(folder, base)]
            if len(urls) > 1:
                links += [(str(number), other, other == url) for number, other in enumerate(urls, 1)]
            section = "" if base == TIMELINESS else base
            title = _("{township}: ").format(township=names[folder])
            yield chunk, AuditScope(url, section, title, tuple(links), f"{CORRECTIONS}{folder}/")

    for chunk, scope in boards(
        TIMELINESS, villages, lambda village: _ROW_BYTES + _LATE_BYTES * len(village.details.late)
    ):
        yield scope.url, partial(timeliness_board, chunk, township_name, as_of, renderer, scope)
    for chunk, scope in boards(BOARD, villages, lambda village: _CELL_BYTES * (items + 1)):
        yield scope.url, partial(items_board, chunk, titles, renderer, scope)
    whole = by_quarter(villages)
    for listed, scope in boards(CORRECTIONS, whole, lambda _row: _CORRECTION_BYTES):
        yield scope.url, partial(corrections_board, listed, township_name, renderer, scope, whole=whole)


def _related_links(folder: str, here: str) -> Iterator[tuple[str, str, bool]]:
    boards = {
        TIMELINESS: _("Timeliness"),
        BOARD: _("Status of each item"),
        CORRECTIONS: pgettext("overview", "Corrections"),
    }
    yield from ((title, f"{base}{folder}/", base == here) for base, title in boards.items())


def _timeliness_overviews(
    sums: Sequence[Sums],
    late: Sequence[Mapping[str, str]],
    names: Mapping[str, str],
    as_of: date,
    renderer: Renderer,
) -> Iterator[LazyPage]:
    """Yield the county's overview pages, with one row per township; the first lists the longest overdue."""
    chunks = list(parts_of(((township, _SUMS_BYTES) for township in sums), _MAX_PAGE_BYTES))
    urls = ["", *(part_url(TIMELINESS, number) for number in range(2, len(chunks) + 1))]
    links = [(_range_title(chunk, names), url) for chunk, url in zip(chunks, urls, strict=True)]
    county_totals = {
        "as_of": as_of,
        "count": sum(totals["count"] for _folder, totals in sums),
        "overdue": sum(totals["counts"]["overdue"] for _folder, totals in sums),
    }
    for chunk, url in zip(chunks, urls, strict=True):
        context = county_totals | {
            "late": () if url else late,
            "rows": [_row(folder, totals, names) for folder, totals in chunk],
            "doors": [(title, other, other == url) for title, other in links],
        }
        yield url, partial(_timeliness_overview, url, context, renderer)


def _range_title(chunk: Sequence[Sums], names: Mapping[str, str]) -> str:
    return pgettext("informal", "{first} to {last}").format(
        first=names[chunk[0][0]], last=names[chunk[-1][0]]
    )


def _timeliness_overview(url: str, context: Mapping[str, object], renderer: Renderer) -> Page:
    content = renderer.content("audit_townships.html.j2", url, **context)
    title = _("Timeliness (internal)")
    return Page(url, title, title, content, section="")


def _row(folder: str, totals: TownshipSums, names: Mapping[str, str]) -> dict[str, object]:
    counts = totals["counts"]
    return {
        "short": totals["short"],
        "held": totals["held"],
        "corrected": totals["corrected"],
        "count": totals["count"],
        "title": names[folder],
        "typed": typed(names[folder]),
        "url": f"{TIMELINESS}{folder}/",
        "on_time": counts["on-time"],
        "late": counts["late"],
        "overdue": counts["overdue"],
    }


def _items_overview(
    sums: Sequence[Sums], names: Mapping[str, str], titles: Mapping[str, str], renderer: Renderer
) -> Iterator[LazyPage]:
    """Yield the page that counts, per item, the villages in each status, and links to the townships."""
    states = state_titles()
    counts_by_item: dict[str, Counter[str]] = {}
    for _folder, totals in sums:
        for item, counts in totals["newest"].items():
            counts_by_item.setdefault(item, Counter()).update(counts)

    def make() -> Page:
        rows = [
            (titles.get(item, item), [counts.get(state, 0) for state in states])
            for item, counts in sorted(counts_by_item.items())
        ]
        links = [(names[folder], f"{BOARD}{folder}/", totals["count"]) for folder, totals in sums]
        content = renderer.content(
            "audit_items.html.j2", BOARD, states=list(states.values()), rows=rows, townships=links
        )
        return Page(BOARD, _("Status of each item"), _("Status of each item"), content, section=BOARD)

    yield BOARD, make


def _corrections_overview(
    sums: Sequence[Sums], names: Mapping[str, str], renderer: Renderer, site_changes: Sequence[ChangeOfSite]
) -> Iterator[LazyPage]:
    """Yield the page that counts each flag in the county, and links to the townships with flags."""
    counts: Counter[str] = Counter()
    for _folder, totals in sums:
        counts.update(totals["flags"])

    def make() -> Page:
        content = renderer.content(
            "audit_questions.html.j2",
            CORRECTIONS,
            rules=flag_lines(counts),
            site_changes=auditor_rows(site_changes),
            townships=[
                (names[folder], f"{CORRECTIONS}{folder}/", totals["flagged"])
                for folder, totals in sums
                if totals["flagged"]
            ],
        )
        title = pgettext("overview", "Corrections")
        return Page(CORRECTIONS, title, title, content, section=CORRECTIONS)

    yield CORRECTIONS, make

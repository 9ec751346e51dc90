"""The county's front page: its spending, the villages with their balances, the rates, and what is new.

``doors`` are the large links to the portal's other pages, such as search. ``marks`` say that a village was
late (see ``late_marks``). The "tour" is the demonstration's links for a first visitor (see
``starting_points``). ``remember`` caches a result while the given villages are unchanged.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from itertools import groupby
from typing import Any

from generator.compare.corrections.site_change_phrases import public_lines
from generator.core.config.settings import Settings
from generator.core.language import _, translate_term
from generator.core.names.pinyin import letter_of, order_of, typed
from generator.core.values.site import Page
from generator.core.values.site_change import ChangeOfSite
from generator.core.values.village import Township
from generator.render.cached_parts import LazyPage, Remember, by_township, made_of
from generator.render.parts.links import ListLink, MenuEntry
from generator.render.parts.number_text import day
from generator.render.parts.page_language import is_in_page_language
from generator.render.parts.pagination import is_paged, township_titles, villages_of
from generator.render.parts.place_names import county_title, place_name
from generator.render.parts.status_badges import Badge
from generator.render.portal.county_spending import spending_of
from generator.render.portal.dictionary_pages import DICTIONARY, READING
from generator.render.portal.late_marks import LateMark, gravest_mark, late_marks
from generator.render.portal.spending_chart import spending_chart
from generator.render.portal.village_news import latest_news, newest_lines, progress_note
from generator.render.portal.village_table import AccountCells, account_cells, village_table
from generator.render.renderer import Renderer
from generator.render.search.county_search import TitlesOf
from generator.render.search.village_search import search_url
from generator.render.village.entitlement.headline_rates import leading_rates
from generator.render.village_summaries import VillageSummary

# Every page's header or footer links to these, so the front page does not repeat them.
_IN_FRAME = (search_url(""), DICTIONARY, READING)
# The report and the audit site list all of them.
_MOST_SITE_CHANGES = 20


def front_news(
    summaries: Sequence[VillageSummary], titles: TitlesOf, remember: Remember, *, has_table: bool = True
) -> dict[str, Any]:
    """Return the template variables that depend on the records. An unchanged township comes from the cache.

    A large county's page has no table of villages, so a new balance alone does not rebuild it.
    """
    name = "news and accounts" if has_table else "news"
    townships_news = [
        remember(f"{name} {folder}", villages, partial(_township_news, titles, has_table=has_table))
        for folder, villages in by_township(villages_of(summaries)).items()
    ]
    # The tour leads to the village in the page's language that has the most to show.
    tours = [tour for news in townships_news for tour in news["tours"]]
    _rank, starts = max(tours, key=lambda tour: tour[0], default=((), {}))
    rates = [rate for summary in summaries if summary.kind == "county" for rate in summary.details.rates]
    posted = []
    corrected = []
    progress = {}
    accounts = {}
    marks = {}
    for news in townships_news:
        posted += news["posted"]
        corrected += news["corrected"]
        progress.update(news["progress"])
        # The cache is JSON, which has turned the named tuples into lists.
        for slug, cells in news["accounts"].items():
            accounts[slug] = AccountCells(*cells)
        for slug, village_marks in news["marks"].items():
            marks[slug] = list(map(LateMark._make, village_marks))
    return {
        "rates": leading_rates(rates),
        "posted": newest_lines(posted),
        "corrected": newest_lines(corrected),
        "progress": progress,
        "starts": starts,
        "spending": spending_of(summaries, remember),
        "accounts": accounts,
        "marks": marks,
    }


def _township_news(
    titles: TitlesOf, villages: Sequence[VillageSummary], *, has_table: bool
) -> dict[str, object]:
    posted, corrected = latest_news(titles, villages)
    progress = {f"{village.slug}/": progress_note(village.details) for village in villages}
    tours = []
    for village in villages:
        if village.details.starts and not village.is_closed:
            rank = (is_in_page_language(village.name), sum(village.details.counts.values()))
            tours.append((rank, {**village.details.starts, "name": place_name(village)}))
    accounts = {village.slug: account_cells(village) for village in villages} if has_table else {}
    return {
        "posted": posted,
        "corrected": corrected,
        "progress": progress,
        "tours": tours,
        "accounts": accounts,
        "marks": {village.slug: late_marks(village.details.late) for village in villages},
    }


def front_page(
    settings: Settings,
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    renderer: Renderer,
    doors: Callable[[], Sequence[MenuEntry]],
    news: Mapping[str, Any],
    site_changes: Sequence[ChangeOfSite],
) -> Iterator[LazyPage]:
    """Yield the front page with its ``front_news``. A large county's page lists only the townships."""
    title = county_title(settings.title, settings.county_name)
    lines = village_lines(summaries, news["marks"])
    links = doors()
    contacts = [
        (translate_term(office.title), office.phone, translate_term(office.hours))
        for office in settings.contacts
    ]
    dated_changes = [
        (day(date.fromisoformat(change.day)), list(public_lines(change)))
        for change in site_changes[:_MOST_SITE_CHANGES]
    ]
    common = {
        "title": title,
        "count": len(villages_of(summaries)),
        "doors": links,
        "county_links": [entry for entry in links if entry.url not in _IN_FRAME],
        "chart": spending_chart(news["spending"], villages_of(summaries)),
        "contacts": contacts,
        "site_changes": dated_changes,
        **news,
    }
    if is_paged(summaries):
        letters = township_links(townships, summaries, lines, news["marks"])
        content = renderer.content("portal_townships.html.j2", "", letters=letters, **common)
    else:
        content = renderer.content(
            "portal.html.j2",
            "",
            table=village_table(townships, villages_of(summaries), news["accounts"], news["marks"]),
            **common,
        )
    return made_of([Page("", title, title, content, section="")])


def village_lines(
    summaries: Sequence[VillageSummary], marks: Mapping[str, Sequence[LateMark]]
) -> dict[str, list[ListLink]]:
    """Return the villages of each township, by its folder, as lines of a list; ``marks`` are by slug."""
    lines: dict[str, list[ListLink]] = {}
    for summary in villages_of(summaries):
        note = _("Dissolved") if summary.is_closed else ""
        mark = gravest_mark(marks.get(summary.slug, ()))
        badge = Badge(mark.label, mark.tone) if mark else None
        line = ListLink(place_name(summary), note, badge, f"{summary.slug}/")
        lines.setdefault(summary.township, []).append(line)
    return lines


@dataclass(frozen=True, slots=True)
class TownshipLink:
    """A link to a township on a large county's front page."""

    title: str
    url: str
    # The number of its villages.
    count: int
    # The pinyin keys that the search box matches.
    typed: str
    # Filled only if the township has no page that lists its villages.
    villages: Sequence[ListLink] = ()
    # Set if one of its villages missed a deadline.
    mark: LateMark | None = None


def township_links(
    townships: Sequence[Township],
    summaries: Sequence[VillageSummary],
    lines_of: Mapping[str, Sequence[ListLink]],
    marks: Mapping[str, Sequence[LateMark]],
) -> tuple[tuple[str, tuple[TownshipLink, ...]], ...]:
    """Return the townships below the letters that their names begin with.

    ``lines_of`` are the villages of each township, by folder, as lines of a list. ``marks`` are by slug.
    """
    slugs = {summary.slug for summary in summaries}
    grouped = by_township(villages_of(summaries))
    titles = township_titles(townships)
    links = []
    for township in sorted(townships, key=lambda entry: order_of(place_name(entry))):
        has_page = township.folder in slugs
        villages = grouped.get(township.folder, ())
        links.append(
            TownshipLink(
                titles[township.folder],
                f"{township.folder}/",
                len(villages),
                typed(township.name),
                () if has_page else lines_of.get(township.folder, ()),
                gravest_mark(mark for village in villages for mark in marks.get(village.slug, ())),
            )
        )
    return tuple(
        (letter, tuple(group)) for letter, group in groupby(links, key=lambda link: letter_of(link.title))
    )

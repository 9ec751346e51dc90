"""What is new in the villages: how far each has published, and the latest postings and corrections."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from heapq import nlargest
from typing import NamedTuple

from generator.core.language import _, translate_term
from generator.core.values.period import Period
from generator.render.parts.number_text import day_beside, money_text, month_of
from generator.render.parts.place_names import place_name
from generator.render.search.county_search import TitlesOf
from generator.render.village_summaries import SummaryDetails, VillageSummary

_MOST_NEWS = 3


class NewsLine(NamedTuple):
    """A posting or correction. ``turn`` counts down within a village, so that villages alternate in a day."""

    day: str
    turn: int
    url: str
    title: str
    note: str
    # If only one amount changed: its row's description, the village and the date, the old and the new amount.
    amount: Sequence[str] = ()


class _Event(NamedTuple):
    """A posting or correction; ``url`` is relative to its village."""

    day: str
    url: str
    title: str
    change: str = ""
    amount: Sequence[str] = ()


def latest_news(
    titles: TitlesOf, villages: Sequence[VillageSummary], most_corrections: int = _MOST_NEWS
) -> list[list[NewsLine]]:
    """Return the latest postings and the latest corrections of ``villages``.

    They come from the titles on each village's own site, which have no list of persons and no digest of a
    held-back record. A withdrawn record links to the village's corrections.
    """
    postings: list[NewsLine] = []
    corrections: list[NewsLine] = []
    for village in villages:
        # A page is [address, title, date of posting, digest]; see ``titles_file``.
        pages = {page[0]: page for page in (titles(village.slug) or {}).get("pages", ()) if page[3]}
        posted = (_Event(page[2], url, page[1]) for url, page in pages.items() if page[2])
        postings += _village_lines(village, posted)
        corrections += _village_lines(village, _corrections(village, pages))
    return [newest_lines(postings), nlargest(most_corrections, corrections)]


def _corrections(village: VillageSummary, pages: Mapping[str, Sequence[str]]) -> Iterator[_Event]:
    """Yield each withdrawal, and the newest correction of each of the ``pages``."""
    mistakes = [news for news in village.details.news if not news.is_repeat]
    for news in mistakes:
        language = news.language_key
        if language in news.withdrawn_titles:
            yield _Event(news.day, "corrections/", news.withdrawn_titles[language], news.briefs[language])
    listed = set()
    for news in mistakes:
        if news.url in pages and news.url not in listed:
            listed.add(news.url)
            brief = news.briefs.get(news.language_key, "")
            yield _Event(news.day, news.url + news.fragment, pages[news.url][1], brief, news.amount)


def _village_lines(village: VillageSummary, events: Iterable[_Event]) -> Iterator[NewsLine]:
    for turn, event in enumerate(nlargest(_MOST_NEWS, events, key=lambda event: event.day)):
        source = f"{place_name(village)} · {_day(event.day, village.details)}"
        note = " · ".join(filter(None, (source, event.change)))
        amount = []
        if event.amount:
            description, *values, unit = event.amount
            amount = [
                translate_term(description),
                source,
                *(money_text(Decimal(value), unit) for value in values),
            ]
        yield NewsLine(event.day, -turn, f"{village.slug}/{event.url}", event.title, note, amount)


def newest_lines(lines: Iterable[Iterable[object]]) -> list[NewsLine]:
    """Return the few newest of ``lines``, which may have been through JSON."""
    return nlargest(_MOST_NEWS, map(NewsLine._make, lines))


def progress_note(details: SummaryDetails) -> str:
    """Return how far a village's books go and when it last published, for custom templates."""
    if not details.books:
        return updated_note(details)
    period = Period.parse(details.books[0].period)
    until = details.books[0].until
    reach = period.title
    if until and until != period.end.isoformat():
        reach = _day(until, details)
    elif until and period.end.year == details.year:
        reach = month_of(period.end)
    return " · ".join(
        filter(None, (_("Accounts up to {period}").format(period=reach), updated_note(details)))
    )


def updated_note(details: SummaryDetails) -> str:
    """Return when a village last posted or corrected something; "" if that is unknown."""
    return details.updated and _("updated {day}").format(day=_day(details.updated, details))


def _day(text: str, details: SummaryDetails) -> str:
    return day_beside(date.fromisoformat(text), details.year)

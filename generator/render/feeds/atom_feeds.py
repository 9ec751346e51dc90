"""Atom feeds (RFC 4287) of the newest disclosures of a village, of each item, and of the county."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from heapq import nlargest
from html import escape
from itertools import islice
from typing import Any, NamedTuple, TypeAlias

from generator.core.config.county_config import CountyConfig
from generator.core.config.settings import Settings
from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.values.resource import Resource, publishable
from generator.core.values.site import File, Page
from generator.render.data.village_data import VillageData, searchable
from generator.render.feeds.correction_reasons import is_newest_an_update, newest_reason
from generator.render.parts.page_language import is_english_page
from generator.render.templating.escaping import needs_escaping

NEWEST = 30  # entries of a village's feed or an item's
NEWEST_OF_COUNTY = 50
# Characters that XML forbids, even when escaped.
_INVALID_IN_XML = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f]|[\ud800-\udfff\ufffe\uffff]")
# Atom needs a time, but the records have only dates. The offset is China's.
_MIDNIGHT = "T00:00:00+08:00"
# The day of posting, the address, and the title with the village's name in front.
Posted: TypeAlias = tuple[str, str, str]
# A reserved domain (RFC 2606), so that a county keeps its ids when it moves to another address.
_AUTHORITY = "tag:cunwu.invalid,2025"


class FeedHeader(NamedTuple):
    """The metadata of a feed; addresses are relative to ``base``, the address of the site."""

    title: str
    author: str
    id: str
    base: str
    page: str
    feed: str


def feed_url(home: str) -> str:
    """Return the address of the feed of the site, or of the item's page, at ``home``."""
    return f"{home}feed.xml"


def feed_files(village_data: VillageData, pages: Sequence[Page]) -> Iterator[File]:
    """Yield the village's feed and one for each item of which something was disclosed.

    Feeds leave out lists of persons and held-back records. Dates come from publications.csv and
    corrections, so that the same records give the same bytes on every day.
    """
    page_by_url = {page.url: page for page in pages}
    entries: list[tuple[str, str, str]] = []
    for resource in _announced(village_data):
        if (page := page_by_url.get(village_data.resource_url(resource))) is not None:
            updated, text = _entry_of(village_data, resource, page)
            entries.append((updated, page.url, text))
    entries.sort(reverse=True)
    settings, village = village_data.config.settings, village_data.village
    absolute = f"{settings.site_url.rstrip('/')}/{village_data.url}" if settings.site_url else ""
    since = settings.disclosure_start.isoformat()
    header = FeedHeader(
        feed_title(village.name, _("Disclosure")),
        village.name,
        feed_id(settings, village_data.url),
        absolute or "./",
        "",
        "",
    )
    yield feed_file(feed_url(village_data.url), header, entries, since)
    for item in village_data.shown_items():
        url = village_data.item_url(item.name)
        item_entries = [entry for entry in entries if entry[1].startswith(url)]
        if item_entries:
            relative_url = f"{item.name}/"
            title = feed_title(village.name, item.shown_title)
            header = FeedHeader(
                title, village.name, feed_id(settings, url), absolute or "../", relative_url, relative_url
            )
            yield feed_file(feed_url(url), header, item_entries, since)


def feed_urls(village_data: VillageData) -> list[str]:
    """Return the addresses of the ``feed_files`` of a village's whole site."""
    items = dict.fromkeys(resource.item.name for resource in _announced(village_data))
    return [feed_url(url) for url in (village_data.url, *map(village_data.item_url, items))]


def _announced(village_data: VillageData) -> list[Resource]:
    return publishable(searchable(village_data))


def newest_posted(titles: Iterable[tuple[str, Mapping[str, Any]]]) -> list[Posted]:
    """Return the newest postings; ``titles`` are pairs of a village's slug and its list of titles."""
    return nlargest(NEWEST_OF_COUNTY, _posted(titles))


def county_feed(config: CountyConfig, posted: Iterable[Posted]) -> File:
    """Return the county's feed of what was ``posted`` last."""
    settings = config.settings
    entries = []
    for day, address, name in nlargest(NEWEST_OF_COUNTY, posted):
        text = feed_entry(feed_id(settings, address), name, address, day, day, "")
        entries.append((day, address, text))
    base = f"{settings.site_url.rstrip('/')}/" if settings.site_url else "./"
    header = FeedHeader(settings.title, settings.county_name, feed_id(settings, ""), base, "", "")
    return feed_file(feed_url(""), header, entries, settings.disclosure_start.isoformat(), NEWEST_OF_COUNTY)


def _posted(titles: Iterable[tuple[str, Mapping[str, Any]]]) -> Iterator[Posted]:
    for slug, village in titles:
        for url, title, posted, _digest in village["pages"]:
            if posted:
                yield posted, f"{slug}/{url}", f"{village['name']} {title}"


def feed_title(village: str, what: str) -> str:
    """Return the title of a village's feed about ``what``."""
    return _("{village}: {what}").format(village=village, what=what)


def feed_id(settings: Settings, address: str) -> str:
    """Return the id of what appears at ``address``; it stays when a county moves to another server."""
    # The first six digits of an administrative code identify the county.
    return f"{_AUTHORITY}:{settings.county_code[:6]}/{address.rstrip('/')}"


def _entry_of(village_data: VillageData, resource: Resource, page: Page) -> tuple[str, str]:
    """Return when a resource was last posted, and its entry."""
    obligation = village_data.obligations.get(resource.path)
    as_of = village_data.checked_village.as_of
    publications = obligation.lines if obligation is not None else ()
    corrected = village_data.corrections.of(resource.path)
    days = [publication.posted_from for publication in publications if publication.posted_from is not None]
    posted = [day for day in days if day <= as_of]
    if not posted and (committed := village_data.committed_on(resource)):
        posted = [committed]
    # An unregistered record is dated to the first day of its period, which is never in the future.
    published = (posted[0] if posted else resource.period.start).isoformat()
    changed = [*posted, *(correction.since for correction in corrected if correction.since <= as_of)]
    updated = max(changed).isoformat() if changed else published
    reason = next((why for _day, why in newest_reason(village_data, resource.path)), "")
    description = "" if page.description.endswith(page.title) else page.description
    wording = (
        _("Update: {reason}")
        if is_newest_an_update(village_data, resource.path)
        else _("Correction: {reason}")
    )
    summary = wording.format(reason=reason) if reason else description
    address = page.url.removeprefix(village_data.url)
    entry_id = feed_id(village_data.config.settings, page.url)
    return updated, feed_entry(entry_id, page.title, address, published, updated, summary)


def feed_entry(entry_id: str, title: str, address: str, published: str, updated: str, summary: str) -> str:
    """Return one entry: days are ISO dates, ``address`` is below the feed's base."""
    summary_xml = f"<summary>{_escape_xml(summary)}</summary>" if summary else ""
    return (
        f"<entry><id>{_escape_xml(entry_id)}</id><title>{_escape_xml(title)}</title>"
        f'<link rel="alternate" type="text/html" href="{_escape_xml(address)}"/>'
        f"<published>{published}{_MIDNIGHT}</published><updated>{updated}{_MIDNIGHT}</updated>{summary_xml}</entry>\n"
    )


def feed_file(
    path: str,
    head: FeedHeader,
    entries: Iterable[tuple[str, str, str]],
    since: str,
    most: int = NEWEST,
    *,
    subtitle: str = "",
) -> File:
    """Return the feed of the first ``most`` of ``entries``: day of change, key and text, newest first."""
    newest = list(islice(entries, most))
    updated = max((entry[0] for entry in newest), default=since)
    subtitle = subtitle or _(
        "The latest publications and corrections (up to {count}), excluding lists of names"
    ).format(count=most)
    language = ENGLISH if is_english_page() else "zh-CN"
    text = (
        '<?xml version="1.0" encoding="utf-8"?>\n'
        f'<feed xmlns="http://www.w3.org/2005/Atom" xml:lang="{language}" '
        f'xml:base="{_escape_xml(head.base)}">\n'
        f"<id>{_escape_xml(head.id)}</id><title>{_escape_xml(head.title)}</title><subtitle>{_escape_xml(subtitle)}</subtitle>\n"
        f"<updated>{updated}{_MIDNIGHT}</updated><author><name>{_escape_xml(head.author)}</name></author>\n"
        f'<link rel="self" type="application/atom+xml" href="{_escape_xml(feed_url(head.feed))}"/>'
        f'<link rel="alternate" type="text/html" href="{_escape_xml(head.page) or "./"}"/>\n'
        f"{''.join(entry[2] for entry in newest)}</feed>\n"
    )
    return File(path, text.encode("utf-8"))


def _escape_xml(text: str) -> str:
    if text.isprintable() and not needs_escaping(text):
        return text
    return escape(_INVALID_IN_XML.sub("", text), quote=False).replace('"', "&quot;")

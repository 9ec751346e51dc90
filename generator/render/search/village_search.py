"""A village's search page, and its index in files small enough for a phone."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import Any

from generator.core.language import _, pgettext, translate_term
from generator.core.names.pinyin import letter_of, order_of
from generator.core.values.resource import Resource
from generator.core.values.site import TITLES, File, NavEntry, Page
from generator.read.grids.village_names import without_kind
from generator.render.answers.documents import lapse_of, title_notes
from generator.render.answers.editions import edition_name, edition_note, edition_of, may_be_quoted
from generator.render.answers.later_votes import vote_kind
from generator.render.data.village_data import VillageData, searchable
from generator.render.guides.whom_to_ask import whom_to_ask_url
from generator.render.parts.links import PUNCTUALITY, ListLink, punctuality_url
from generator.render.parts.number_text import capitalised
from generator.render.parts.page_language import is_english_page
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.search.search_text import (
    AS_WRITTEN,
    PLAIN,
    TRANSLATED,
    Group,
    IndexWording,
    document_texts,
    published_rows,
)
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.entitlement.entitlement_page import entitlement_entry, has_rates
from generator.render.village.entitlement.latest_lists import latest_lists
from generator.render.village.period.statute_view import articles_for_search
from generator.render.village.year.comparison_url import comparison_url

# The size of one file before compression. With the answers and shared words, it stays below 100 kB gzipped.
LIMIT = 104_000
_ENTRY_OVERHEAD = 100  # bytes that a page's entry takes beside its lines
_BATCH_LINES = 400  # lines that are kept together
_QUESTIONS = re.compile(r"^.*[?？]")
# A page in the index: its address, its title, the note below the title, and its lines.
_Entry = tuple[str, str, str, list[Group]]


def search_url(home: str) -> str:
    """Return the address of the search page of the site at ``home``."""
    return f"{home}search/"


def search_entry(home: str) -> NavEntry:
    """Return the menu entry for the search page of the site at ``home``."""
    return NavEntry(_("Search"), search_url(home))


def search_page(village_data: VillageData, renderer: Renderer) -> Page:
    """Return the village's search page; without scripts it is a list of all items from A to Z."""
    url = search_url(village_data.url)
    items = sorted(village_data.shown_items(), key=lambda item: order_of(item.shown_title))
    lines = (ListLink(item.shown_title, "", None, village_data.item_url(item.name)) for item in items)
    place = place_name(village_data.village)
    description = _("Search what {village} has published").format(village=place)
    contact = next(iter(village_data.village.contacts or village_data.config.settings.contacts), None)
    content = renderer.content(
        "search.html.j2",
        url,
        label=description,
        how=_("Ask in your own words; pinyin works too. Your question stays on your phone."),
        words=search_words() | _answer_words() | {"place": place, "names": _names_of(village_data)},
        contact=(translate_term(contact.title), contact.phone, translate_term(contact.hours))
        if contact
        else None,
        lists=village_data.once(latest_lists),
        whom_url=whom_to_ask_url(village_data),
        heading=_("All disclosure items, from A to Z"),
        letters=by_letter(lines),
        doors=(
            ListLink(_("Search the whole county"), _("Find a village or a record"), None, search_url("")),
        ),
    )
    return Page(url, _("Ask"), description, content, section=url)


def _names_of(village_data: VillageData) -> list[str]:
    """Return the names of a village, which say nothing in a query on its own page."""
    name = village_data.village.name
    return [name, without_kind(name), place_name(village_data.village)]


def _answer_words() -> dict[str, str]:
    """Return the messages that only a village's search needs."""
    return {
        "listen": pgettext("to an answer", "Listen"),
        "open": _("Open the page"),
        "call": _("Call"),
        "also": _("Also found"),
        "related": _("Related information"),
        "unanswered": _("No answer was found."),
        "inexact": _("No exact answer was found."),
        "months": _("{first_name}–{last_name}"),
        "noNames": _("Names on lists are not searched here. To find a name, open its list."),
        "comma": pgettext("clauses", ", "),
        "whom": _("Who you can ask"),
    }


def search_words() -> dict[str, str]:
    """Return the search script's messages; the script fills in the braces."""
    return {
        "count": _("{count} found"),
        "reading": _("Loading…"),
        "going": _(", still searching…"),
        "failed": _("Some records could not be loaded because there is no connection. Try again later."),
        "more": _("Show {count} more"),
    }


def by_letter(lines: Iterable[ListLink]) -> tuple[tuple[str, tuple[ListLink, ...]], ...]:
    """Return sorted ``lines`` below the letters that their titles begin with."""
    return tuple(
        (letter, tuple(group)) for letter, group in groupby(lines, key=lambda line: letter_of(line.title))
    )


def index_files(village_data: VillageData, pages: Sequence[Page]) -> Iterator[File]:
    """Yield the index in the current language: all text outside tables first, then rows, the newest first."""
    wording = TRANSLATED if is_english_page() else AS_WRITTEN
    chunks = list(_chunks(_page_entries(village_data, pages, wording), _rows(village_data, pages, wording)))
    for number, entries in enumerate(chunks):
        index: dict[str, Any] = {"pages": entries, "more": len(chunks) - 1 - number}
        if not number:
            index["name"] = place_name(village_data.village)
            index["offices"] = _offices(village_data)
            index["outdated"] = list(_outdated_editions(village_data))
        yield File(f"{search_url(village_data.url)}{number}.json", compact(index))


def _outdated_editions(village_data: VillageData) -> Iterator[str]:
    """Yield the addresses of the editions whose articles may not apply, and therefore rank lower."""
    for resource in searchable(village_data):
        edition = edition_of(village_data, resource)
        if edition and not may_be_quoted(village_data, edition):
            yield _relative_url(village_data, village_data.resource_url(resource))


def _offices(village_data: VillageData) -> list[str]:
    """Return the addresses of the township's and the county's own sites, which a village searches too."""
    township = village_data.village.township
    above = (f"{township}/" if township else "", village_data.superiors.county_url)
    return [url for url in above if url and url != village_data.url]


def township_path(village_data: VillageData) -> str:
    """Return the relative path from a village's home to its township's page of villages; "" if none."""
    url = punctuality_url(village_data.village).partition("#")[0]
    return url and f"../{url}"


def _comparisons(village_data: VillageData) -> Iterator[tuple[str, str, str]]:
    """Yield address, title and note of the pages outside the village that compare it with others."""
    if path := township_path(village_data):
        yield (
            f"{path}#{PUNCTUALITY}",
            _("Which villages were late, and which made corrections?"),
            _("The villages of this township, not ranked"),
        )
    if village_data.village.households:
        url = f"../{comparison_url(village_data.village)}"
        yield (
            url,
            _("Compare with villages of similar size"),
            _("Income and spending per household in villages of similar size"),
        )


def titles_file(village_data: VillageData, digests: Mapping[str, str]) -> File:
    """Return the village's list of titles, read by the county's search and feed and by readers' phones.

    Each entry has the page's address below the village, its title, the day it was posted or "", and the
    beginning of the SHA-256 of its download or "" (``digests`` by path).
    """
    pages = [[f"{item.name}/", item.shown_title, "", ""] for item in village_data.shown_items()]
    for resource in searchable(village_data):
        posted = posted_on(village_data, resource)
        url = _relative_url(village_data, village_data.resource_url(resource))
        pages.append([url, resource_title(resource), posted, digests[resource.path][:8]])
    titles = {"name": village_data.village.name, "pages": pages}
    return File(f"{search_url(village_data.url)}{TITLES}", compact(titles))


def _searchable_pages(village_data: VillageData, pages: Sequence[Page]) -> list[Page]:
    """Return the pages of a village that may be found, in their order."""
    resources = village_data.checked_village.package.resources
    private = {village_data.resource_url(resource) for resource in resources if resource.item.is_private}
    excluded = {*private, search_url(village_data.url)}
    if not has_rates(village_data):
        excluded.add(entitlement_entry(village_data).url)
    return [page for page in pages if not (page.is_passing or page.is_copy or page.url in excluded)]


def posted_on(village_data: VillageData, resource: Resource) -> str:
    """Return the day on which a resource was last posted, "" if that is unknown or it is held back."""
    if resource.is_held_back:
        return ""
    obligation = village_data.obligations.get(resource.path)
    lines = [*obligation.corrections, obligation.publication] if obligation is not None else []
    days = [line.first_day for line in lines if line is not None and line.first_day is not None]
    posted = max((day for day in days if day <= village_data.checked_village.as_of), default=None)
    posted = posted or village_data.committed_on(resource)
    return posted.isoformat() if posted is not None else ""


def compact(value: object) -> bytes:
    """Return ``value`` as JSON without blanks."""
    return json.dumps(value, ensure_ascii=False, check_circular=False, separators=(",", ":")).encode("utf-8")


def _page_entries(
    village_data: VillageData, pages: Sequence[Page], wording: IndexWording
) -> Iterator[_Entry]:
    page_by_url = {page.url: page for page in _searchable_pages(village_data, pages)}
    items = {village_data.item_url(name): name for name in village_data.items}
    resources = {village_data.resource_url(resource): resource for resource in searchable(village_data)}
    for url, page in page_by_url.items():
        if url in items:
            yield _item_entry(village_data, items[url], page)
        elif url not in resources:
            yield _relative_url(village_data, url), page.title, _description(page), []
    yield from ((*caption, []) for caption in _comparisons(village_data))
    for url, resource in resources.items():
        if url in page_by_url:
            groups: list[Group] = []
            if resource.path in village_data.tables:
                groups += document_texts(resource, wording, articles_for_search(village_data, resource))
            note = _note(village_data, resource)
            yield _relative_url(village_data, url), page_by_url[url].title, note, groups


def _description(page: Page) -> str:
    """Return a page's description. Of one with a figure, whose scope it may lack, only the questions."""
    if any(map(str.isdigit, page.description)):
        return "".join(_QUESTIONS.findall(page.description))
    return page.description


def _item_entry(village_data: VillageData, name: str, page: Page) -> _Entry:
    """Return an item's page with the question that it answers, and the subjects of its lists of persons."""
    subjects = dict.fromkeys(record.subject for record in village_data.items[name] if record.item.is_private)
    question = translate_term(village_data.latest_item(name).question)
    return _relative_url(village_data, page.url), page.title, question, [(PLAIN, 0, list(subjects))]


def _rows(
    village_data: VillageData, pages: Sequence[Page], wording: IndexWording
) -> Iterator[tuple[str, Group]]:
    urls = {page.url for page in pages if not page.is_passing}
    for resource in searchable(village_data):
        url = village_data.resource_url(resource)
        table = village_data.tables.get(resource.path)
        if table is not None and url in urls:
            for group in published_rows(resource, table, village_data.summaries.get(resource.path), wording):
                yield _relative_url(village_data, url), group


def _chunks(page_entries: Iterable[_Entry], rows: Iterable[tuple[str, Group]]) -> Iterator[list[_Entry]]:
    """Yield entries in chunks below the size limit; a long page continues in the next chunk."""
    chunk = list(page_entries)
    entry_by_url = {entry[0]: entry for entry in chunk}
    size = sum(_ENTRY_OVERHEAD + _size(group) for entry in chunk for group in entry[3])
    for url, (kind, first, lines) in rows:
        for start, batch in _batches(lines):
            # A Chinese character takes three bytes in UTF-8.
            batch_size = _ENTRY_OVERHEAD + sum(map(len, batch)) * 3
            if size + batch_size > LIMIT and size:
                yield chunk
                chunk = []
                entry_by_url = {}
                size = 0
            if url not in entry_by_url:
                entry_by_url[url] = (url, "", "", [])
                chunk.append(entry_by_url[url])
            entry_by_url[url][3].append((kind, first + start, batch))
            size += batch_size
    yield chunk


def _batches(lines: list[str]) -> Iterator[tuple[int, list[str]]]:
    """Yield ``lines`` in batches well below the size limit, each with the index of its first line."""
    for start in range(0, len(lines), _BATCH_LINES):
        yield start, lines[start : start + _BATCH_LINES]


def _size(group: Group) -> int:
    return 3 * sum(map(len, group[2]))


def _relative_url(village_data: VillageData, url: str) -> str:
    return url.removeprefix(village_data.url)


def _note(village_data: VillageData, resource: Resource) -> str:
    """Return the note below a search result's title: its edition, its period, or its category."""
    if resource.is_held_back:
        return _("Awaiting correction")
    note = edition_note(village_data, resource)
    if edition := edition_of(village_data, resource):
        former = _("Previous edition") if edition.replaced_by else ""
        return " · ".join(filter(None, (capitalised(edition_name(village_data, resource)), former, note)))
    if note:
        return note
    if resource_title(resource) != resource.title:
        doubts = (*lapse_of(village_data, resource), *title_notes(village_data, resource))
        return " · ".join(
            (resource.stated_period.title, *doubts, vote_kind(resource) or resource.item.shown_title)
        )
    return village_data.category_title(resource.item.category)

"""Tells a reader whose link names an entry that the entry was deleted, or where it is now.

A "reference" is the permanent key of a row, which links use, as in "#n003". It stays the same when rows are
renumbered. An "inquiry number" is what a reader quotes to ask about a row, and ends in that reference.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from markupsafe import Markup

from generator.core.language import _
from generator.core.values.resource import Resource
from generator.core.values.row_references import PageName, ReferredRow
from generator.core.values.spoken_references import reference_of, row_keys, row_references
from generator.core.values.table import Table
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day
from generator.render.renderer import relative_link_function

# The styles show a notice while the address names it.
_NOTICE = Markup('<p class="fix former-entry" role="status" id="{}" hidden>{} <a href="{}">{}</a></p>\n')
# cunwu.js follows the link at once.
_MOVED_NOTICE = Markup(
    '<p class="fix former-entry" role="status" id="{}" hidden>{} <a href="{}" data-forward>{}</a></p>\n'
)
_SIGNPOST = Markup('<h1>{title}</h1>\n{notices}<p><a id="moved-to" href="{address}">{title}</a></p>\n')
# A row of the page has this notice's anchor, so cunwu.js moves the notice into that row.
_ROW_NOTICE = Markup(
    '<p class="fix former-entry" role="status" data-row="{}" hidden>{} <a href="{}">{}</a></p>\n'
)
_INQUIRY = Markup('<small class="inquiry" data-number="{}">{}</small>')


def former_entries(village_data: VillageData, resource: Resource, url: str, keys: Sequence[str]) -> Markup:
    """Return the hidden notices for the page at ``url``, on which the rows of ``resource`` have ``keys``."""
    pages = village_data.corrections.references
    if not pages:
        return Markup()
    record = (resource.item.name, resource.stem)
    # The address may be that of a file which was renamed, split or joined.
    # The last folder of a page's address is its file's name without the suffix.
    page = pages.get((resource.item.name, url.split("/")[-2])) or pages.get(record)
    if page is None:
        return Markup()
    link = relative_link_function(url, village_data.prefix)
    anchored = set(keys)
    notices = []
    for reference, meant in page.given.items():
        row = page.earlier.get(reference) if _is_on_page(meant, record, reference) else meant
        if row is None:
            continue
        if reference in anchored:
            address, label = _way_to(village_data, row)
            text = _("The entries were renumbered. An older link to this number meant another entry.")
            notices.append(_ROW_NOTICE.format(row_anchor(reference), text, link(address), label))
        else:
            notices.append(_notice(village_data, url, reference, row))
    return Markup("").join(notices)


def signpost(village_data: VillageData, resource: Resource, url: str, title: str) -> Markup:
    """Return content for the former address ``url`` that leads each old link to its entry.

    The result is empty if a copy of the page of ``resource`` does that, because the rows kept their anchors.
    """
    record = (resource.item.name, resource.stem)
    page = village_data.corrections.references.get((resource.item.name, url.split("/")[-2]))
    if page is None or all(_is_on_page(row, record, reference) for reference, row in page.given.items()):
        return Markup()
    notices = (_notice(village_data, url, reference, row) for reference, row in page.given.items())
    address = relative_link_function(url, village_data.prefix)(village_data.resource_url(resource))
    return _SIGNPOST.format(title=title, notices=Markup("").join(notices), address=address)


def _is_on_page(row: ReferredRow, page: PageName, reference: str) -> bool:
    return (row.page, row.reference) == (page, reference) and not row.deleted


def _notice(village_data: VillageData, url: str, reference: str, row: ReferredRow) -> Markup:
    """Return the notice that the page at ``url`` shows for a reference whose row is not there."""
    address, label = _way_to(village_data, row)
    target = relative_link_function(url, village_data.prefix)(address)
    if row.deleted:
        text = _("The entry in this link was deleted on {day}.").format(day=day(row.deleted))
        return _NOTICE.format(row_anchor(reference), text, target, label)
    return _MOVED_NOTICE.format(row_anchor(reference), _("The entry in this link has moved."), target, label)


def _way_to(village_data: VillageData, row: ReferredRow) -> tuple[str, str]:
    """Return the address and the text of the link to a row, or to the correction that deleted it."""
    if row.deleted:
        return f"{village_data.url}corrections/", _("See the corrections log")
    item, stem = row.page
    return f"{village_data.item_url(item)}{stem}/#{row_anchor(row.reference)}", _("Open that entry")


def inquiry_notes(resource: Resource, table: Table) -> Iterator[tuple[int, str]]:
    """Yield each row whose inquiry number does not end in its own number, with a note that gives it."""
    if not table.references:
        return
    pairs = zip(row_keys(table, table.schema), row_references(table), strict=True)
    for index, (number, reference) in enumerate(pairs):
        if number != reference:
            text = _("Inquiry number: {reference}").format(reference=f"{reference_of(resource)}-{reference}")
            yield index, _INQUIRY.format(number, text)

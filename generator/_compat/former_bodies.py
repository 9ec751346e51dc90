"""Released functions that the program no longer needs, with their bodies."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, datetime
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from generator._internal.model.publication_log import (
    START,
    LogEntry,
    LogKind,
    read_log,
    record_changes,
    state_after,
)
from generator._internal.model.site import Page, Site
from generator._internal.reports.report_html import printable_text
from generator._internal.site.mkdocs.mkdocs_config import short_name, with_names
from generator._internal.site.mkdocs.page_renderer import PageRenderer, feed_addresses, main_language_url
from generator._internal.site.mkdocs.site_menu import Menu, feeds_of, frame_key
from generator._internal.site.mkdocs.theme_template import base_of, context_of, home_of
from generator._internal.system.file_stats import RACY_NS


def begin_page(title: str, summary: Iterable[str], style: str) -> tuple[Element, Element]:
    """Return a page that loads nothing, and its body, which has a heading and the lines of ``summary``."""
    page = Element("html", lang="zh-CN")
    head = SubElement(page, "head")
    SubElement(head, "meta", charset="utf-8")
    SubElement(head, "meta", name="viewport", content="width=device-width, initial-scale=1")
    SubElement(head, "meta", name="robots", content="noindex")
    say(head, title, "title")
    SubElement(head, "style").text = style
    body = SubElement(page, "body")
    say(body, title, "h1")
    for line in summary:
        say(body, line)
    return page, body


def say(parent: Element, text: str, tag: str = "p") -> Element:
    """Append an element that holds ``text``."""
    element = SubElement(parent, tag)
    element.text = printable_text(text)
    return element


def page_text(page: Element) -> str:
    """Return a finished page as HTML."""
    indent(page, "")
    return "<!doctype html>\n" + tostring(page, encoding="unicode", method="html") + "\n"


def next_entry(
    content: bytes,
    records: Mapping[str, str],
    *,
    moment: datetime,
    as_of: date,
    engine: str,
    site: str,
    kind: LogKind = LogKind.PUBLICATION,
    record: str = "",
) -> LogEntry:
    """Return the entry that follows a sound log; raises ValueError where the log is not sound."""
    entries, faults = read_log(content)
    if faults:
        raise ValueError(faults[0].code)
    return LogEntry(
        number=len(entries) + 1,
        before=entries[-1].digest if entries else START,
        kind=kind,
        moment=moment,
        as_of=as_of,
        engine=engine,
        site=site,
        changes=record_changes(state_after(entries), records),
        record=record,
    )


def render_uncached(self: PageRenderer, site: Site, page: Page) -> str:
    """Return the same as ``render`` without page frames: slow, and the reference for tests."""
    key = frame_key(page, site, addresses=Menu.of(site).addresses(), heading=site.name)
    languages = self._language_variables(site.edition, site.editions, main_language_url(page, site.edition))
    return self._template.render(
        context_of(
            page,
            section=None if key.section is None else page.section,
            nav=site.nav,
            base=base_of(page.url, self._site_url),
            home_url=home_of(page, site, self._site_url),
            address=self._site_url + page.url if self._site_url and site.is_public else None,
            feeds=feeds_of(page, site, feed_addresses(site)),
            config=with_names(
                self.config,
                site.name,
                name=short_name(site),
                home=site.url,
                more={"is_public": site.is_public, "has_bill": key.has_bill, **languages},
            ),
        )
    )


def racy_threshold(now: int) -> int:
    """Return the time after which a change is too recent at ``now`` (both ns) for stats to be trusted."""
    return now - RACY_NS

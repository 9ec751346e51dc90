"""Converts a chapter of the manual from Markdown to HTML."""

from __future__ import annotations

from collections.abc import Mapping
from xml.etree.ElementTree import Element

from markdown import Markdown
from markdown.extensions.toc import slugify_unicode
from markdown.treeprocessors import Treeprocessor


def chapter_html(text: str, url: str, chapter_urls: Mapping[str, str]) -> str:
    """Return ``text`` as HTML for the page at ``url``; ``chapter_urls`` are all addresses by chapter."""
    converter = Markdown(
        extensions=["tables", "fenced_code", "sane_lists", "toc"],
        extension_configs={"toc": {"slugify": slugify_unicode, "permalink": False}},
        output_format="html",
    )
    converter.treeprocessors.register(_Links(converter, url, chapter_urls), "manual-links", 1)
    converter.treeprocessors.register(_Tables(converter), "manual-tables", 0)
    # A long command scrolls sideways; the keyboard can scroll only what takes the focus.
    return converter.convert(text).replace("<pre>", '<pre tabindex="0">')


class _Links(Treeprocessor):
    """Points links to chapters at their pages, and pictures at the manual's folder."""

    def __init__(self, md: Markdown, url: str, chapter_urls: Mapping[str, str]) -> None:
        super().__init__(md)
        self._base, self._chapter_urls = "../" * url.count("/"), chapter_urls

    def run(self, root: Element) -> None:
        for link in root.iter("a"):
            name, suffix, fragment = link.get("href", "").partition(".md")
            if suffix and name in self._chapter_urls:
                link.set("href", (self._base + self._chapter_urls[name] or "./") + fragment)
        for paragraph in root.iter("p"):
            for picture in paragraph.iter("img"):
                picture.set("src", self._base + picture.get("src", "").rpartition("/")[2])
                paragraph.set("tabindex", "0")


class _Tables(Treeprocessor):
    """Labels the cells of tables, so that a phone shows each row as a card."""

    def run(self, root: Element) -> None:
        for table in root.iter("table"):
            table.set("class", "rows")
            headings = ["".join(cell.itertext()) for cell in table.iter("th")]
            for row in table.iterfind("tbody/tr"):
                for column, cell in enumerate(row):
                    if column == 0:
                        cell.set("class", "lead")
                    else:
                        cell.set("data-label", headings[column])

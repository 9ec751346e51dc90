"""Converts the villagers' guide, which every county's site includes, into a page.

The guide is called "reading" because it explains how to read the site.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path

from generator import PACKAGE_FOLDER
from generator.core.values.site import Page
from generator.render.portal.dictionary_pages import READING

# The guide has one Markdown file for each language, named for the language's code.
GUIDE_FOLDER = PACKAGE_FOLDER / "render" / "portal" / "villagers_guide"
# A page's description is one line of plain text.
_PLAIN = str.maketrans("\n", " ", "`*")


def reading_pages() -> Mapping[str, Page]:
    """Return the villagers' guide as a page of a portal, by the language in which it is written."""
    return _ReadingPages({path.stem: path for path in sorted(GUIDE_FOLDER.glob("*.md"))})


class _ReadingPages(Mapping[str, Page]):
    """Converts a language's guide when it is looked up; ``sources`` are the files by language."""

    def __init__(self, sources: Mapping[str, Path]) -> None:
        self._sources = sources

    def __getitem__(self, code: str) -> Page:
        text = self._sources[code].read_text(encoding="utf-8")
        # Loading Markdown is slow, and most builds do not convert the guide.
        from generator.render.mkdocs.markdown_html import page_html

        heading, summary, _rest = text.split("\n\n", 2)
        body = page_html(text, address=lambda link: link, picture=lambda link: link)
        # The page states its language, because a portal without a translation shows the Chinese guide.
        content = f'<div lang="{code}">\n{body}\n</div>'
        return Page(READING, heading.removeprefix("# "), summary.translate(_PLAIN), content)

    def __iter__(self) -> Iterator[str]:
        return iter(self._sources)

    def __len__(self) -> int:
        return len(self._sources)

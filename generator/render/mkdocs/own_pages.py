"""Turns a county's own Markdown files into pages of the portal."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from html import escape
from urllib.parse import quote, urlsplit

from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.own_site.own_files import linked_name, page_url
from generator.core.values.site import Page
from generator.privacy.redact.mask_pages import PageMasker
from generator.render.cached_parts import LazyPage

# The styles of all Markdown extensions. A page that cannot use any does not load them.
NOTES_STYLE = "assets/admonitions.css"


def own_pages(mkdocs_file: MkDocsFile, prefix: str, masker: PageMasker) -> Iterator[LazyPage]:
    """Yield the pages below a language's ``prefix``; their text is the same in every language."""
    for name in mkdocs_file.pages:
        yield prefix + page_url(name), partial(_page, mkdocs_file, name, prefix, masker)


def _page(mkdocs_file: MkDocsFile, name: str, prefix: str, masker: PageMasker) -> Page:
    # Loading Markdown is slow, and most builds convert no page.
    from generator.render.mkdocs.markdown_html import page_html

    url = prefix + page_url(name)

    def address(link: str) -> str:
        if (target := linked_name(name, link)) is None:
            return link
        path = prefix + page_url(target) if target.endswith(".md") else target
        fragment = urlsplit(link).fragment
        return "../" * url.count("/") + quote(path) + (f"#{fragment}" if fragment else "")

    title, text = mkdocs_file.read_page(name)
    title = masker.masked(mkdocs_file.files[name], title)
    text = masker.masked(mkdocs_file.files[name], text)
    html = page_html(text, address, address, mkdocs_file.extensions)
    if "<h1" not in html:
        html = f"<h1>{escape(title)}</h1>\n{html}"
    if mkdocs_file.extensions or 'class="admonition' in html or 'class="footnote' in html:
        html = f'{html}\n<link rel="stylesheet" href="{"../" * url.count("/")}{NOTES_STYLE}">'
    return Page(url, title, "", f'<div class="cw-own">\n{html}\n</div>', url)

"""Finds the HTML elements that make a browser contact another site without a click."""

from __future__ import annotations

import re

_LOADING_ELEMENT = re.compile(
    r"<(script|iframe)\b[^>]*>(?:\s*</\1>)?|<(?:link|img|embed|source)\b[^>]*>", re.IGNORECASE
)
# In a template, the address may be the start of an expression: src="{{ 'https://…' | url }}".
_ADDRESS = re.compile(r"""\s(?:src|href)\s*=[\s"'{]*((?:https?:)?//[^\s"'>]+)""", re.IGNORECASE)
# "pre" matches preload, prefetch and preconnect, but not the ordinary link "prev".
_LOADING_LINK = re.compile(
    r"""\srel\s*=\s*["']?[\w -]*(?:stylesheet|icon|manifest|pre(?!v))""", re.IGNORECASE
)


def outside_requests(html: str, site_url: str) -> list[re.Match[str]]:
    """Return the elements of a page or template that load an address outside ``site_url``."""
    matches = []
    for element in _LOADING_ELEMENT.finditer(html):
        if element[0].lower().startswith("<link") and not _LOADING_LINK.search(element[0]):
            continue
        address = _ADDRESS.search(element[0])
        if address and not (site_url and address[1].startswith(f"{site_url.rstrip('/')}/")):
            matches.append(element)
    return matches


def without_outside_requests(html: str, site_url: str) -> str:
    """Return a page without those elements. A content security policy alone would not stop a preconnect."""
    for element in reversed(outside_requests(html, site_url)):
        html = html[: element.start()] + html[element.end() :]
    return html

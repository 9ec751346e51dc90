"""Where a link on a page leads."""

from __future__ import annotations

from posixpath import dirname, join, normpath
from urllib.parse import unquote, urlsplit


def target_of(page: str, link: str) -> str:
    """Return the file that ``link`` on ``page`` leads to; "" when it leaves the site."""
    wanted = unquote(urlsplit(link).path)
    path = normpath(join(dirname(page), wanted))
    if path.startswith(".."):
        return ""
    return normpath(join(path, "index.html")) if wanted.endswith("/") else path

"""The style sheets that only one kind of page links to, so that other pages do not load them."""

from __future__ import annotations

from functools import cache

from generator.core.values.site import File
from generator.render.templating.own_assets import PACKAGE_THEME, compact, with_digest

PAGE_STYLES = (
    "charts",
    "corrections",
    "elections",
    "kinds",
    "payments",
    "portal",
    "rules",
    "search",
    "story",
    "subsidies",
    "township",
)

# These sheets begin with the rules that their pages share.
SUMS_STYLE = "styles/sums.css"
_WITH_SUMS = ("charts", "kinds", "payments", "story")


@cache
def page_style(name: str) -> File:
    """Return the sheet called ``name``, which is one of PAGE_STYLES."""
    if name not in PAGE_STYLES:
        raise KeyError(name)
    path = f"assets/{name}.css"
    sources = (SUMS_STYLE, path) if name in _WITH_SUMS else (path,)
    content = compact(b"".join((PACKAGE_THEME / source).read_bytes() for source in sources), ".css")
    return File(with_digest(path, content), content)

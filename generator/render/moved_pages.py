"""Keeps the addresses below en/ working when English is the main language, because QR codes have them.

The page at such an address only leads to the real one. It has none of that page's content, so it cannot show
a list of persons after the list has expired.
"""

from __future__ import annotations

from html import escape
from urllib.parse import quote

from generator.core.config.county_config import CountyConfig
from generator.core.language.languages import ENGLISH
from generator.core.values.site import File, page_path

_FOLDER = f"{ENGLISH}/"
# A refresh drops the fragment, which points to a row or an article, so it is only a fallback.
# The script has a file of its own, because the servers' security policy forbids inline scripts.
MOVED_SCRIPT = File(
    f"{_FOLDER}moved.js",
    b'var target = document.querySelector("link[rel=canonical]").href;\n'
    b"location.replace(target + location.search + location.hash);\n",
)
_PAGE = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>This page has moved</title>
<link rel="canonical" href="{target}">
<noscript><meta http-equiv="refresh" content="0; url={target}"></noscript>
<p><a href="{target}">This page has moved. Go to its new address.</a></p>
<script src="{script}"></script>
</html>
"""


def has_moved_pages(config: CountyConfig) -> bool:
    """Return whether English is the site's main language, whose pages have no folder of their own."""
    return config.settings.languages[:1] == (ENGLISH,)


def is_moved_page(config: CountyConfig, url: str) -> bool:
    """Return whether the page at ``url`` only leads to another."""
    return has_moved_pages(config) and url.startswith(_FOLDER)


def moved_page(url: str) -> File:
    """Return the file below en/ that leads to the page at ``url``."""
    former_url = _FOLDER + url
    top = "../" * former_url.count("/")
    content = _PAGE.format(target=escape(top + quote(url)), script=top + MOVED_SCRIPT.path)
    return File(page_path(former_url), content.encode())

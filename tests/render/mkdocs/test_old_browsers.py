"""Old browsers: phones of 2018 ask for plain selectors and plain lengths."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.render.templating.own_assets import PACKAGE_THEME, compact
from tests.support.pages.oldest_browser import NEWER_SCRIPT, NEWER_STYLE, without_supports

ASSETS = PACKAGE_THEME / "assets"


@pytest.mark.parametrize("path", sorted(ASSETS.glob("*.js")), ids=lambda path: path.name)
def test_no_script_needs_a_newer_browser(path: Path):
    assert NEWER_SCRIPT.findall(compact(path.read_bytes(), ".js").decode()) == []


@pytest.mark.parametrize("path", sorted(PACKAGE_THEME.rglob("*.css")), ids=lambda path: path.name)
def test_a_style_for_newer_browsers_stands_within_supports(path: Path):
    rules = without_supports(compact(path.read_bytes(), ".css").decode()).split("}")

    assert list(filter(NEWER_STYLE.search, rules)) == []


@pytest.mark.parametrize(
    ("written", "published"),
    [
        (b"margin-inline: var(--pad)", b"margin-inline-start:var(--pad);margin-inline-end:var(--pad)"),
        (b"padding-block: 0 6px", b"padding-block-start:0;padding-block-end:6px"),
        (b"position: sticky", b"position:-webkit-sticky;position:sticky"),
    ],
)
def test_a_style_is_published_in_its_older_spelling(written: bytes, published: bytes):
    assert compact(b"p { %s; }" % written, ".css") == b"p{%s}" % published


def test_no_width_that_others_build_on_needs_chromium_79():
    style = (PACKAGE_THEME / "styles/tokens.css").read_text(encoding="utf-8")

    assert re.findall(r"--[a-z-]+: (?:min|max|clamp)\([^;]*", style) == []

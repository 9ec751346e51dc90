"""Old browsers: phones of 2018 ask for plain selectors and plain lengths."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

import generator._internal.site.mkdocs

ASSETS = Path(generator._internal.site.mkdocs.__file__).parent / "theme" / "assets"


@pytest.mark.parametrize("path", sorted(ASSETS.glob("*.js")), ids=lambda path: path.name)
def test_no_script_looks_for_what_chromium_below_88_cannot_read(path: Path):
    assert re.findall(r"[\"'][^\"'\n]*:(?:is|where)\(", path.read_text(encoding="utf-8")) == []


def test_no_width_that_others_build_on_needs_chromium_79():
    style = (ASSETS / "cunwu.css").read_text(encoding="utf-8")

    assert re.findall(r"--[a-z-]+: (?:min|max|clamp)\([^;]*", style) == []

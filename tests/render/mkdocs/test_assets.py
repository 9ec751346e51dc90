"""Assets: few, small, and all that a page asks for."""

from __future__ import annotations

import gzip
import re
from pathlib import Path

import pytest

from generator.core.config.settings import Settings
from generator.core.values.site import Site
from generator.render.mkdocs.assets import theme_files
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.templating.own_assets import compact


def test_a_first_visit_stays_small(root: Path, settings: Settings, shell: PageRenderer, village: Site):
    page = shell.render(village, village.pages[0]).encode()
    files = [file for file in theme_files(root, settings) if file.path.encode() in page]

    assert (
        sum(len(gzip.compress(content, 9)) for content in (page, *(file.content for file in files))) < 25_000
    )
    scripts = {file.path: len(gzip.compress(file.content, 9)) for file in files if file.path.endswith(".js")}
    assert [path for path, size in scripts.items() if size > 3_700] == []


def test_no_style_sheet_or_script_names_another_site(root: Path, settings: Settings):
    for file in theme_files(root, settings):
        text = re.sub(r"http://www\.w3\.org/\d+/svg", "", file.content.decode())
        assert not re.search("https?://|//fonts|@import", text), file.path


@pytest.mark.parametrize(
    ("written", "published"),
    [
        (b"if (a && b) { f(a, b); }", b"if(a&&b){f(a,b);}"),
        (rb'f("a, \" (b)", c)', rb'f("a, \" (b)",c)'),
        (b"f('[a=\"b, c\"]', d)", b"f('[a=\"b, c\"]',d)"),
        (b'a = /[", ]/.test(b);\nc = ", ";', b'a=/[", ]/.test(b);\nc=", ";'),
        (b"a = b ? .5 : c - -1", b"a=b ? .5:c - -1"),
    ],
)
def test_a_script_loses_its_spacing_but_not_that_of_its_strings(written: bytes, published: bytes):
    assert compact(written, ".js") == published

"""Assets: few, small, and all that a page asks for."""

from __future__ import annotations

import gzip
import re
import shutil
from pathlib import Path

import pytest

from generator.core.config.settings import Settings
from generator.core.values.site import Site
from generator.render.mkdocs.assets import theme_files
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.mkdocs.theme_folder import content_of
from generator.render.templating.own_assets import compact


def test_every_asset_of_a_page_is_among_the_theme_files(
    root: Path, settings: Settings, shell: PageRenderer, village: Site
):
    files = {file.path for file in theme_files(root, settings)}
    loaders = b"".join(content_of(shell.config.theme, name) for name in ("assets/cunwu.js", "assets/bill.js"))
    on_tap = set(re.findall(r'"(assets/[^"]+)"', loaders.decode()))

    for page in village.pages:
        asked = re.findall(r'"(?:\.\./)+(assets/[^"]+)"', shell.render(village, page))
        assert set(asked) | on_tap == files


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


def test_a_file_of_the_county_takes_the_place_of_ours(root: Path, settings: Settings, tmp_path: Path):
    shutil.copy(root / "mkdocs.yml", tmp_path)
    custom_sheet = tmp_path / "site_config/theme/assets/cunwu.css"
    custom_sheet.parent.mkdir(parents=True)
    custom_sheet.write_bytes(b"body{}")

    styles = [
        file for file in theme_files(tmp_path, settings) if "cunwu" in file.path and file.path.endswith("css")
    ]

    assert [file.content for file in styles] == [b"body{}"]
    assert styles[0] not in theme_files(root, settings)


def test_a_credit_is_published_and_a_remark_for_developers_is_not(root: Path, settings: Settings):
    theme = PageRenderer(root, settings).config.theme

    assert b"OpenCC (Apache-2.0)" in content_of(theme, "assets/traditional.js")[:150]
    for name in ("assets/cunwu.js", "assets/cunwu.css"):
        assert not re.search(rb"^\s*(//|/\*)", content_of(theme, name), re.MULTILINE), name


def test_the_built_in_styles_come_before_a_replaced_sheet(root: Path, settings: Settings, tmp_path: Path):
    shutil.copy(root / "mkdocs.yml", tmp_path)
    custom_sheet = tmp_path / "site_config/theme/assets/cunwu.css"
    custom_sheet.parent.mkdir(parents=True)
    custom_sheet.write_bytes(b"body{}")

    *_others, base, custom = (file for file in theme_files(tmp_path, settings) if file.path.endswith(".css"))

    assert b".cw-head" in base.content
    assert custom.content == b"body{}"


@pytest.mark.parametrize(("name", "is_loaded"), [("README.md", False), ("home.html.j2", True)])
def test_only_custom_templates_load_the_styles_for_added_footer_lines(
    root: Path, settings: Settings, tmp_path: Path, name: str, is_loaded: bool
):
    shutil.copy(root / "mkdocs.yml", tmp_path)
    (tmp_path / "site_config/theme").mkdir(parents=True)
    (tmp_path / "site_config/theme" / name).write_bytes(b"Our village")

    theme = PageRenderer(tmp_path, settings).config.theme

    assert (b".cw-foot>*" in content_of(theme, "assets/cunwu.css")) == is_loaded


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

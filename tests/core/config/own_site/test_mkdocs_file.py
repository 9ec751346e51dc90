"""What a county's mkdocs.yml gets, and the one sentence for what it does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.county.template_files import template_text
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.site_address import SERVED_AT, find_address
from generator.core.values.finding import SetupError
from generator.core.values.site import NavEntry
from tests.support.counties import ROOT, written


def read(root: Path, text: str, files: dict[str, str] | None = None) -> MkDocsFile:
    for name, content in {"mkdocs.yml": f"site_name: 村务\n{text}\n", **(files or {})}.items():
        written(root, name, content)
    return MkDocsFile(root)


def test_the_files_that_we_ship_draw_no_warning(tmp_path: Path):
    assert MkDocsFile(written(tmp_path, "mkdocs.yml", template_text("mkdocs.yml"))).warnings == []
    assert MkDocsFile(ROOT).warnings == []


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("site_url: a.invalid", "site_url：应当是网站的地址"),
        ("markdown_extensions: [admonition, abbr, smarty]", "markdown_extensions: smarty：本程序不采用"),
        ("markdown_extensions: [{pymdownx.snippets: {base_path: /}}]", "pymdownx.snippets：本程序不采用"),
        ("markdown_extensions: [{toc: {slugify: os.system}}]", "toc.slugify：本程序不采用"),
        ("repo_url: x", "repo_url：本程序不采用"),
        ("use_directory_urls: false", "use_directory_urls：本程序不采用"),
        ("hooks: [own.py]", "hooks: own.py：本程序不采用"),
        ("theme: {features: [navigation.tabs]}", "theme.features：本程序不采用"),
        ("theme: {palette: [{scheme: default}, {scheme: slate}]}", "theme.palette.scheme：本程序不采用"),
        ("theme: {logo: logo.png}", "theme.logo：找不到 docs/logo.png"),
        ("theme: {logo: ../mkdocs.yml}", "theme.logo：找不到"),
        ("theme: {palette: {primary: yellow}}", "yellow 太浅"),
        ("theme: {palette: {primary: '#fdd'}}", "#fdd 太浅"),
        ("theme: {palette: {primary: 大红}}", "请写颜色的英文名"),
        ("theme:\n  palette:\n    primary: #a61b1b", "带引号的色值"),
        ("nav: [about.md]", "nav：找不到 docs/about.md"),
        ("nav: [index.md]", "index.md 没有登出"),
        ("docs_dir: pages", "docs_dir：只能是 docs"),
    ],
)
def test_what_is_not_honoured_gets_one_warning(tmp_path: Path, text: str, expected: str):
    site_settings = read(tmp_path, f"plugins: [cunwu]\n{text}", {"docs/index.md": "", "pages/about.md": ""})

    assert [expected in warning for warning in site_settings.warnings] == [True]
    assert (site_settings.files, site_settings.menu, site_settings.logo, site_settings.colour) == (
        {},
        (),
        "",
        "",
    )


@pytest.mark.parametrize(
    "plugins", ["[search, cunwu]", "[{search: {lang: zh}}, cunwu]", "{search: , cunwu: }"]
)
def test_another_plugin_gets_one_warning(tmp_path: Path, plugins: str):
    site_settings = read(tmp_path, f"plugins: {plugins}\ncopyright: 县")

    assert ["plugins: search" in warning for warning in site_settings.warnings] == [True]
    assert site_settings.copyright == "县"


@pytest.mark.parametrize(
    "listed",
    [
        "[toc, markdown.extensions.attr_list, {pymdownx.tabbed: {alternate_style: true}}]",
        "{pymdownx.tabbed: {}, attr_list: }",
    ],
)
def test_supported_markdown_extensions_are_enabled_without_a_warning(tmp_path: Path, listed: str):
    site_settings = read(tmp_path, f"plugins: [cunwu]\nmarkdown_extensions: {listed}")

    assert (site_settings.extensions, site_settings.warnings) == (("attr_list", "pymdownx.tabbed"), [])


def test_an_extension_s_option_cannot_name_a_python_object(tmp_path: Path):
    with pytest.raises(SetupError, match=r"mkdocs\.yml"):
        read(tmp_path, "markdown_extensions:\n  - toc:\n      slugify: !!python/name:os.system")


def test_the_menu_leaves_out_the_attribute_list_of_a_heading(tmp_path: Path):
    text = "plugins: [cunwu]\nnav: [a.md]\nmarkdown_extensions: [attr_list]"

    assert read(tmp_path, text, {"docs/a.md": "# About { #top }"}).menu == (NavEntry("About", "a/"),)


def test_a_file_without_the_plugin_publishes_nothing_new_and_says_how_to(tmp_path: Path):
    text = "plugins: []\nnav: [about.md]\ncopyright: 县\ntheme: {logo: a.svg, palette: {primary: red}}"
    site_settings = read(tmp_path, text, {"docs/about.md": "", "docs/a.svg": ""})

    assert (
        site_settings.files,
        site_settings.menu,
        site_settings.logo,
        site_settings.colour,
        site_settings.copyright,
    ) == ({}, (), "", "", "")
    assert ["plugins: [cunwu]" in warning for warning in site_settings.warnings] == [True] * 4


@pytest.mark.parametrize(
    ("primary", "colour"),
    [("indigo", "#4051b5"), ("deep purple", "#7e56c2"), ("'#A11'", "#aa1111"), ("custom", "#123456")],
)
def test_a_colour_is_taken_as_material_takes_it(tmp_path: Path, primary: str, colour: str):
    text = f"plugins: [cunwu]\nextra_css: [a.css]\ntheme: {{palette: [{{primary: {primary}}}]}}"

    assert read(tmp_path, text, {"docs/a.css": ":root { --md-primary-fg-color: #123456; }"}).colour == colour


def test_a_lightish_colour_is_darkened_until_white_text_is_readable(tmp_path: Path):
    # #767676 is the lightest grey that has a contrast of 4.5 with white.
    site_settings = read(tmp_path, "plugins: [cunwu]\ntheme: {palette: {primary: '#999'}}")

    assert site_settings.colour in ("#767676", "#757575", "#747474")


def test_a_page_is_called_by_nav_or_front_matter_or_heading_or_name(tmp_path: Path):
    files = {
        "docs/a.md": "# 标题",
        "docs/b.md": '---\nhide: [toc]\ntitle: "乙"\n---\n# 标题',
        "docs/c/index.md": "\ufeff# 丙\r\n",
        "docs/丁.md": "正文",
    }
    nav = "nav: [{首页: index.md}, {甲: a.md}, {更多: [b.md, c/index.md, 丁.md]}, {县: 'https://a.invalid/a.md'}]"
    more = (NavEntry("乙", "b/"), NavEntry("丙", "c/"), NavEntry("丁", "丁/"))

    site_settings = read(tmp_path, f"plugins: [cunwu]\n{nav}", files)

    assert site_settings.menu == (
        NavEntry("甲", "a/"),
        NavEntry("更多", "b/", more),
        NavEntry("县", "https://a.invalid/a.md"),
    )
    assert site_settings.warnings == []


def test_only_what_is_named_or_linked_is_published(tmp_path: Path):
    page = '[乙](b/b.md#x) ![](<图 1.png> "题") [表][1] <img src="../raw.png">'
    page += " [无](gone.pdf)\n\n[1]: 表(1).txt\n"
    linked = ("图 1.png", "表(1).txt", "raw.png", "b/图.png")
    files = {f"docs/{name}": "" for name in (*linked, "bg.png", "notes.md", "other.png")}
    files |= {"docs/a.md": page, "docs/b/b.md": "[甲](../a.md) ![](%E5%9B%BE.png '题') [县](/qingshi/)"}
    files |= {"docs/css/a.css": "@import 'b.css';", "docs/css/b.css": "a{background:url( ../bg.png?v=1 )}"}

    site_settings = read(tmp_path, "plugins: [cunwu]\nnav: [a.md]\nextra_css: [css/a.css]", files)

    assert (site_settings.pages, site_settings.styled) == (["a.md", "b/b.md"], ["css/b.css", "bg.png"])
    assert set(site_settings.linked) == set(linked)
    assert site_settings.warnings == ["提醒：mkdocs.yml，a.md：找不到 docs/gone.pdf"]


def test_the_files_of_the_domain_need_no_link_and_the_rest_is_named(tmp_path: Path):
    asked = [".well-known/a/b", "CNAME", "MP_verify_Ab1.txt", "baidu_verify_codeva-x.html", "robots.txt"]
    left = {
        "docs/a/b.txt": "x",
        "docs/draft.txt": "草稿",
        "docs/index.html": "x",
        "docs/long.txt": "x" * 2000,
    }
    files = {f"docs/{name}": "x" for name in (*asked, ".gitkeep", ".well-known/.DS_Store")}

    site_settings = read(tmp_path, "plugins: [cunwu]", files | left)

    assert (list(site_settings.files), site_settings.left_out, site_settings.warnings) == (
        asked,
        list(left),
        [],
    )


def test_the_address_is_the_county_s_then_that_of_mkdocs_then_the_served_one(tmp_path: Path):
    for number, file in enumerate((SERVED_AT, "mkdocs.yml", "site_config/county.yaml")):
        written(tmp_path, file, f"site_url: https://{number}.invalid/\n")

        assert find_address(tmp_path) == (f"https://{number}.invalid/", file)
        assert bool(MkDocsFile(tmp_path).warnings) == (number == 2)

"""Exports a site as a folder of documents that stock MkDocs builds without this package."""

from __future__ import annotations

import shutil
from collections.abc import Container
from pathlib import Path
from typing import Any

import yaml
from mkdocs.config.defaults import MkDocsConfig

from generator.core.config.own_site.mkdocs_file import STYLE, MkDocsFile
from generator.core.config.settings import Settings
from generator.core.language import _
from generator.core.language.embedded_messages import file_with_chinese_messages
from generator.core.values.site import NavEntry, Page, Site
from generator.render.mkdocs.assets import content_styles, linked_files
from generator.render.mkdocs.material_base import MATERIAL_BASE, material_base
from generator.render.mkdocs.mkdocs_config import (
    CODE_SCRIPT,
    MARK,
    load_configuration,
    short_name,
    theme_folder,
)
from generator.render.mkdocs.site_menu import NOT_FOUND_PAGE, PASSING_ROBOTS
from generator.render.mkdocs.theme_folder import SPEAKING_SCRIPTS, base_styles
from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.own_assets import PACKAGE_THEME

# Python-Markdown looks for code fences before HTML, so these characters must not begin a line.
_FENCES = str.maketrans({"`": "&#96;", "~": "&#126;"})


def write_docs_tree(site: Site, settings: Settings, target: Path, *, root: Path) -> None:
    """Write ``site`` below ``target`` as docs/, overrides/ and mkdocs.yml, with the county's theme."""
    mkdocs_file = MkDocsFile(root)
    config = load_configuration(root, settings, mkdocs_file)
    for page in document_pages(site):
        write_bytes(target / "docs" / document_path(page.url), document_of(site, page).encode())
    if site.url:
        write_bytes(target / "docs" / "index.md", index_document(site).encode())
    assets = [
        name
        for name in mkdocs_file.files
        if name not in (*mkdocs_file.pages, *mkdocs_file.linked) or name in mkdocs_file.styled
    ]
    names = filter(None, (*assets, *base_styles(config.theme), STYLE, config.extra["own_logo"]))
    for file in (*site.files, *content_styles(), *linked_files(config.theme, names)):
        write_bytes(target / "docs" / file.path, file.content)
    copy_theme(config, target / "overrides")
    text = yaml.safe_dump(stock_configuration(site, config, mkdocs_file), allow_unicode=True, sort_keys=False)
    write_bytes(target / "mkdocs.yml", text.encode())


def document_of(site: Site, page: Page) -> str:
    """Return the page's Markdown file: its front matter, and its content as one block of HTML."""
    return f"{front_matter(site, page)}\n<div>\n{page.content.translate(_FENCES)}\n</div>\n"


def index_document(site: Site) -> str:
    """Return the first page of an exported village, which itself is in a folder of its own."""
    title = site.name
    index = Page(
        "",
        title,
        title,
        f'<h1>{_("Village affairs disclosure")}</h1><p><a href="{site.url}">{_("Enter")}</a></p>',
    )
    return document_of(site, index)


def stock_configuration(site: Site, config: MkDocsConfig, mkdocs_file: MkDocsFile) -> dict[str, Any]:
    """Return the mkdocs.yml of the exported site: the root's own, without the keys for this package."""
    stock = mkdocs_file.for_mkdocs()
    stock["plugins"] = []
    stock["theme"]["custom_dir"] = "overrides"
    for key in ("docs_dir", "site_dir", "hooks", "markdown_extensions"):
        stock.pop(key, None)
    stock["extra_css"] = [*base_styles(config.theme), *stock.get("extra_css", ())]
    stock["site_name"] = site.name
    if config.site_url:
        stock["site_url"] = config.site_url
    # The exported theme has its files under their plain names.
    site_extra = {"name": short_name(site), "home": site.url, "code_script": CODE_SCRIPT, "own_menu": []}
    stock["extra"] = {**config.extra, **site_extra, "mark": MARK, "has_portal": False}
    stock["nav"] = document_nav(site)
    return stock


def copy_theme(config: MkDocsConfig, target: Path) -> None:
    """Write our templates, style and script, the county's own on top."""
    # The style sheets are exported with their source files already joined.
    sources = shutil.ignore_patterns("styles", "base.css")
    shutil.copytree(PACKAGE_THEME, target, dirs_exist_ok=True, ignore=sources)
    custom = CountyTheme(theme_folder(config, Path(config.config_file_path).parent))
    write_bytes(target / MATERIAL_BASE, material_base(config.theme, custom)[0].encode())
    if config.theme.custom_dir is not None:
        # Item layouts are already rendered, and MkDocs would publish them as plain files.
        for name in sorted(custom.used):
            if not name.endswith((".j2", ".md")):
                write_bytes(target / name, (custom.folder / name).read_bytes())
    # Stock MkDocs has no catalogue of ours, and shows each message as it is written.
    for path in (*target.rglob("*.html"), *(target / name for name in SPEAKING_SCRIPTS)):
        path.write_bytes(file_with_chinese_messages(path.read_bytes(), path.suffix))


def write_bytes(path: Path, content: bytes) -> None:
    """Write ``content`` to ``path``, making its folder."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)


def document_pages(site: Site) -> tuple[Page, ...]:
    """Return the pages that MkDocs can build; the theme provides the 404 page."""
    return tuple(page for page in site.pages if page.url != NOT_FOUND_PAGE)


def document_path(url: str) -> str:
    """Return the Markdown file below docs/ that MkDocs turns into ``url``."""
    return f"{url}index.md"


def front_matter(site: Site, page: Page) -> str:
    """Return the YAML front matter of a page's Markdown file."""
    metadata = {"title": page.title, "description": page.description or page.title}
    if page.section or not site.url:
        metadata["section"] = page.section
    if page.is_passing:
        metadata["robots"] = PASSING_ROBOTS
    return f"---\n{yaml.safe_dump(metadata, allow_unicode=True, sort_keys=False, width=10**6)}---\n"


def document_nav(site: Site) -> list[object]:
    """Return the menu as MkDocs' ``nav``; a section's first page is its own."""
    urls = {page.url for page in document_pages(site)}
    return [_nav_item(entry, urls) for entry in site.nav]


def _nav_item(entry: NavEntry, urls: Container[str]) -> dict[str, object]:
    target = document_path(entry.url) if entry.url in urls else entry.url
    if not entry.children:
        return {entry.title: target}
    return {entry.title: [{entry.title: target}, *(_nav_item(child, urls) for child in entry.children)]}

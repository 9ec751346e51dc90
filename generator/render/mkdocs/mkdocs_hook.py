"""MkDocs hooks that build a single village, rendered page by page by MkDocs itself."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from html import escape
from pathlib import Path
from urllib.parse import urljoin

import jinja2
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File as MkDocsFile
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page as MkDocsPage
from mkdocs.theme import Theme

from generator.core.config.settings import load_settings
from generator.core.language import _, translate_message
from generator.core.system.template_messages import EnglishMessages
from generator.core.values.site import Page, Site
from generator.render.mkdocs.assets import content_styles, linked_files
from generator.render.mkdocs.material_base import frame_loader
from generator.render.mkdocs.mkdocs_config import load_configuration, short_name, theme_folder
from generator.render.mkdocs.mkdocs_export import (
    document_nav,
    document_pages,
    document_path,
    front_matter,
)
from generator.render.templating.county_theme import CountyTheme

_PAGE_LINK = re.compile(r'href="([^"#?:]+/)["#?]')


class OneVillage:
    """The MkDocs event handlers for one village, whose site is built once in ``on_config``."""

    site: Site
    theme: Theme
    custom_theme: CountyTheme
    contents: dict[str, str]

    def on_config(self, config: MkDocsConfig) -> None:
        """Read the village and name the site after it."""
        from generator.render.mkdocs.load_site import load_site

        root = Path(config.config_file_path).parent
        self.site = load_site(root, os.environ.get("CUNWU_VILLAGE"))
        self.contents = {document_path(page.url): page.content for page in document_pages(self.site)}
        # The same theme, styles and scripts as ``cunwu build`` takes.
        ours = load_configuration(root, load_settings(root))
        for key in ("theme", "site_url", "repo_url", "repo_name", "extra", "extra_css", "extra_javascript"):
            config[key] = ours[key]
        self.theme = ours.theme
        self.custom_theme = CountyTheme(theme_folder(ours, root))
        config.site_name = self.site.name
        config.extra.update(name=short_name(self.site), home=self.site.url)
        config.nav = document_nav(self.site)

    def on_env(self, env: jinja2.Environment, **_others: object) -> None:
        """Give the templates the translation function and Material's base template."""
        env.loader = frame_loader(self.theme, self.custom_theme)
        env.add_extension(EnglishMessages)
        env.globals["_"] = translate_message

    def on_files(self, files: Files, config: MkDocsConfig) -> None:
        """Add the village's pages, its downloads and our own assets; take out item layouts and documents."""
        for file in list(files):
            if file.src_uri.endswith(".j2") or file.src_dir == config.docs_dir:
                files.remove(file)
        for page in document_pages(self.site):
            header = front_matter(self.site, page)
            files.append(MkDocsFile.generated(config, document_path(page.url), content=header))
        names = [*config.extra_css, *map(str, config.extra_javascript), config.theme["favicon"]]
        names += [config.extra["code_script"], config.extra["mark"]]
        for site_file in (
            *self.site.files,
            *content_styles(),
            *linked_files(config.theme, dict.fromkeys(names)),
        ):
            files.append(MkDocsFile.generated(config, site_file.path, content=site_file.content))

    def add_placeholders(self, slugs: Iterable[str], front: str, files: Files, config: MkDocsConfig) -> None:
        """Put a note in place of ``slugs`` and of their pages that the village or ``front`` links to."""
        title = _("Only {village} was built this time").format(village=self.site.name)
        homes = tuple(f"{slug}/" for slug in slugs)
        linked = {
            urljoin(f"/{page.url}", link)[1:]
            for page in document_pages(self.site)
            for link in _PAGE_LINK.findall(page.content)
        } | {urljoin("/", link)[1:] for link in _PAGE_LINK.findall(front)}
        for url in sorted({*homes, *(url for url in linked if url.startswith(homes))}):
            back = "../" * url.count("/") + self.site.url
            page = Page(
                url, title, title, f'<h1>{escape(title)}</h1><p><a href="{back}">{_("Enter")}</a></p>'
            )
            self.contents[document_path(url)] = page.content
            header = front_matter(self.site, page)
            files.append(MkDocsFile.generated(config, document_path(page.url), content=header))

    def on_page_content(self, html: str, page: MkDocsPage, **_others: object) -> str:
        """Return the finished content, whatever Markdown made of the empty document."""
        return self.contents.get(page.file.src_uri, html)

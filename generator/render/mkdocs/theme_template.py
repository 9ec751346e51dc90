"""Loads Material's template with a county's configuration, and trims its style sheets."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

import jinja2
from jinja2.ext import Extension

from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.own_site.outside_requests import without_outside_requests
from generator.core.config.settings import Settings
from generator.core.language import translate_message
from generator.core.system.template_messages import EnglishMessages
from generator.core.values.site import File, NavEntry, Page, Site
from generator.render.mkdocs.material_base import frame_loader
from generator.render.mkdocs.mkdocs_config import (
    load_configuration,
    short_name,
    site_address,
    theme_folder,
    with_names,
)
from generator.render.mkdocs.site_menu import NOT_FOUND_PAGE, PASSING_ROBOTS
from generator.render.mkdocs.theme_folder import (
    BILL_SCRIPT,
    SEARCH_SCRIPT,
    VILLAGES_SCRIPT,
    content_of,
    published_name,
)
from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.own_assets import compact, with_digest
from generator.render.templating.template_cache import TemplateCache
from generator.render.templating.template_sandbox import sandboxed

if TYPE_CHECKING:
    from mkdocs.config.defaults import MkDocsConfig

_INDENT = re.compile(r"^[ \t]+", re.MULTILINE)


class StripIndent(Extension):
    """Removes the indentation of a template, which a browser collapses anyway.

    Indentation is a seventh of the frame of every page. No template of Material's or ours
    has preformatted text.
    """

    def preprocess(self, source: str, name: str | None, filename: str | None = None) -> str:
        """Return the text of a template as it is to be compiled."""
        return _INDENT.sub("", source)


# Styles for the language switch and for right-to-left scripts.
TONGUES = "assets/tongues.css"
_MATERIAL_STYLE = re.compile(r'href="\./(assets/stylesheets/[^"]+)"')
# Our styles replace all of Material's rules for these parts. Only a custom template may need those rules.
_RESTYLED = re.compile(r"md-(?:header|footer|sidebar|overlay|dialog|grid)[\w-]*")
# Only Material's script, which our pages do not load, reads these attributes and elements.
_SCRIPT_ELEMENT = re.compile(
    r'<input [^>]*id="__search"[^>]*>\s*'
    r'|<div class="md-dialog".*?</div>\s*</div>\s*'
    r'|<div data-md-component="\w+">\s*</div>\s*',
    re.DOTALL,
)
_SCRIPT_ATTRIBUTE = re.compile(r' data-md-component="\w+"')
_MAIN = "main.html"
_MENU = "partials/menu.html"


@dataclass(slots=True)
class ThemeTemplate:
    """Material's template with the county's configuration and the trimmed style sheets.

    ``custom_theme`` has the county's own templates, and ``tongues`` the published name of the style
    sheet for sites in several languages.
    """

    config: MkDocsConfig
    environment: jinja2.Environment
    custom_theme: CountyTheme
    tongues: str
    styles: tuple[File, ...] = ()

    @classmethod
    def of(cls, root: Path, settings: Settings, mkdocs_file: MkDocsFile | None = None) -> ThemeTemplate:
        """Return the template of the county at ``root``; raises SetupError if its theme is broken."""
        config = load_configuration(root, settings, mkdocs_file)
        custom_theme = CountyTheme(theme_folder(config, root))
        environment = config.theme.get_env()
        if custom_theme.used:
            environment = sandboxed(environment)
        environment.loader = frame_loader(config.theme, custom_theme)
        environment.filters["url"] = url_from_base
        environment.globals["_"] = translate_message
        # Jinja's optimiser takes longer than the few pages that the theme renders could save.
        environment.optimized = False
        environment.bytecode_cache = TemplateCache(environment)
        environment.add_extension(EnglishMessages)
        environment.add_extension(StripIndent)
        environment.trim_blocks = environment.lstrip_blocks = True  # a page is a third smaller without
        theme_template = cls(config, environment, custom_theme, published_name(config.theme, TONGUES))
        theme_template.styles = tuple(theme_template._trimmed_styles(settings))
        config.extra["styles"] = [file.path for file in theme_template.styles]
        # A county's copy of an earlier template takes up to twelve addresses from this list.
        config.extra["search"] = [published_name(config.theme, SEARCH_SCRIPT)] * 12
        config.extra["bill_script"] = published_name(config.theme, BILL_SCRIPT)
        config.extra["villages_script"] = published_name(config.theme, VILLAGES_SCRIPT)
        return theme_template

    def render(self, context: Mapping[str, object]) -> str:
        """Return the rendered template; raises SetupError for an error in a county's template."""
        html = self._render_main(self.environment, self.custom_theme, context)
        if self.config.extra["has_custom_main"]:
            return without_outside_requests(html, self.config.site_url or "")
        if self.config.theme["has_templates"]:
            return html
        return without_script_markup(html)

    def render_menu_item(self, entry: NavEntry, section: str | None, context: dict[str, object]) -> str:
        """Return one entry of the side menu, as ``render`` has it if the county has no templates."""
        macros = self.environment.get_template(_MENU).make_module(context)
        return str(macros.item(entry, section))  # type: ignore[attr-defined]

    def _render_main(
        self, environment: jinja2.Environment, custom: CountyTheme, context: Mapping[str, object]
    ) -> str:
        try:
            return environment.get_template(_MAIN).render(context)
        except Exception as error:
            remaining = custom.recover(error, _MAIN)
        stand_in = environment.overlay(loader=frame_loader(self.config.theme, remaining))
        return self._render_main(stand_in, remaining, context)

    def _trimmed_styles(self, settings: Settings) -> Iterator[File]:
        """Yield Material's style sheets, trimmed to the rules that our pages use."""
        from generator.render.mkdocs.css_trimmer import trim

        site = sample_site(settings)
        (probe,) = site.pages
        context = context_of(
            probe,
            section=probe.section,
            nav=site.nav,
            base=base_of(probe.url, site_address(settings)),
            home_url=home_of(probe, site, site_address(settings)),
            address=site_address(settings) or None,
            feeds=(),
            config=with_names(self.config, site.name, name=short_name(site), home=site.url),
        )
        # The article's content is styled by cunwu.css alone.
        page = self.render(context).replace("md-typeset", "")
        theme = self.config.theme
        if not theme["has_templates"]:
            page = _RESTYLED.sub("", page)
        extra_css = "".join(content_of(theme, name).decode() for name in self.config.extra_css)
        for name in dict.fromkeys(_MATERIAL_STYLE.findall(page)):
            content = compact(trim(content_of(theme, name).decode(), page, extra_css).encode(), ".css")
            yield File(with_digest(name, content), content)


def without_script_markup(html: str) -> str:
    """Return a page without the elements and attributes that only Material's script reads."""
    # Two patterns that each begin with a fixed character are searched faster than their union.
    return _SCRIPT_ATTRIBUTE.sub("", _SCRIPT_ELEMENT.sub("", html))


def context_of(
    page: Page,
    *,
    section: str | None,
    nav: Sequence[NavEntry],
    base: str,
    home_url: str,
    address: str | None,
    feeds: Sequence[str],
    config: MkDocsConfig,
) -> dict[str, object]:
    """Return the variables of Material's templates, under the names that MkDocs uses."""
    meta: dict[str, object] = {"description": page.description or page.title, "feeds": feeds}
    if section is not None:
        meta["section"] = section
    if page.is_passing:
        meta["robots"] = PASSING_ROBOTS
    page_stub = SimpleNamespace(
        url=page.url,
        title=page.title,
        content=page.content,
        meta=meta,
        canonical_url=address,
        toc=(),
        is_homepage=page.url == config.extra["home"],
    )
    nav_items = SimpleNamespace(items=nav, homepage=SimpleNamespace(url=config.extra["home"]))
    return {"config": config, "nav": nav_items, "page": page_stub, "base_url": base, "home_url": home_url}


def sample_site(settings: Settings) -> Site:
    """Return a site of one empty page, to see what the templates put around any page."""
    return Site(settings.title, "", (NavEntry(settings.title, ""),), (Page("", settings.title, "", ""),))


def base_of(url: str, site_url: str) -> str:
    """Return the relative path from the page at ``url`` to the output folder, ending in "/"."""
    # The 404 page is served at any address, so only an absolute path finds its style sheet.
    if url == NOT_FOUND_PAGE and site_url:
        return urlsplit(site_url).path or "/"
    return "../" * url.count("/") or "./"


def home_of(page: Page, site: Site, site_url: str) -> str:
    """Return the relative path from ``page`` to the home of its site, ending in "/"."""
    if page.url.startswith(site.url):
        return base_of(page.url[len(site.url) :], site_url)
    return f"{base_of(page.url, site_url)}{site.url}"


@jinja2.pass_context
def url_from_base(context: jinja2.runtime.Context, url: str) -> str:
    """Return ``url`` relative to the page; unlike MkDocs' filter this one preserves placeholders.

    Addresses below the site's home start from there, because most links stay within the village.
    """
    home = context["config"]["extra"]["home"]
    if home and url.startswith(home):
        return f"{context['home_url']}{url[len(home) :]}"
    if urlsplit(url).scheme or url.startswith(("/", "#")):
        return url
    return f"{context['base_url']}{url}"

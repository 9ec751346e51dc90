"""Collects the few theme files that pages link to."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.config.settings import Settings
from generator.core.language import use_language
from generator.core.language.languages import SOURCE, Language
from generator.core.values.site import File
from generator.render.localised_sites import editions_of
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.mkdocs.theme_folder import (
    PICTURE_SCRIPTS,
    SEARCH_SCRIPTS,
    SHARE_PICTURE,
    TAP_SCRIPTS,
    WORKER,
    content_of,
    published_name,
    source_of,
    words_file,
)
from generator.render.mkdocs.theme_template import TONGUES, sample_site
from generator.render.templating.page_styles import PAGE_STYLES, page_style
from generator.render.village.entitlement.calculator import calculator_script
from generator.render.village.entitlement.my_household import household_script, household_styles
from generator.render.village.payment_lists import name_box_script

if TYPE_CHECKING:
    from mkdocs.theme import Theme

# A link to a file of the site that is not a page, such as href="./assets/cunwu.css".
_LINK = re.compile(r'(?:href|src)="\./([^"#?]+\.(?!html")\w+)"')


def theme_files(
    root: Path, settings: Settings, page_renderer: PageRenderer | None = None
) -> tuple[File, ...]:
    """Return the files that every page links to or loads, without the theme's 14,500 icons.

    ``page_renderer`` is the county's page renderer, if the caller already has one.
    """
    page_renderer = page_renderer or PageRenderer(root, settings)
    site = sample_site(settings)
    files = {file.path: file for file in page_renderer.styles}
    theme = page_renderer.config.theme
    # No page links to these scripts; the first script loads them when they are needed.
    on_tap = [published_name(theme, name) for name in TAP_SCRIPTS]
    links = _LINK.findall(page_renderer.render(site, site.pages[0]))
    # A county's template may also link to what the portal has, such as a feed.
    linked = [name for name in links if name.startswith("assets/") or source_of(theme, name)]
    names = tuple(dict.fromkeys([*linked, *page_renderer.own_site.styled, *on_tap]))
    others = linked_files(theme, [name for name in names if name not in files])
    files.update((file.path, file) for file in others)
    return tuple(files[name] for name in names)


def content_styles() -> tuple[File, ...]:
    """Return the style sheets that only some pages link to. Previews and exports need them too."""
    return tuple(map(page_style, PAGE_STYLES))


def subsidy_files() -> tuple[File, ...]:
    """Return the scripts and styles that the pages of subsidies link to. Previews need them too."""
    return (calculator_script(), name_box_script(), household_script(), household_styles())


def public_files(
    page_renderer: PageRenderer, assets: Sequence[File], languages: Sequence[Language] = ()
) -> tuple[File, ...]:
    """Return the files that only the public site has: search scripts and the service worker.

    The worker is at the root, so that it may cache every page, and at a fixed address, so that browsers find
    its next version. It lists ``assets`` by name, and the scripts' translations for each of ``languages``.
    """
    theme = page_renderer.config.theme
    search = linked_files(theme, [published_name(theme, name) for name in SEARCH_SCRIPTS])
    of_languages = language_files(page_renderer, languages)
    # Sending a picture needs a network anyway, so its scripts are cached only when they are first used.
    later = {published_name(theme, name) for name in PICTURE_SCRIPTS}
    first = [file.path for file in (*assets, *of_languages) if file.path not in later]
    head = f"self.cunwuAssets = {json.dumps(first)};\n"
    if languages:
        folders = [edition.prefix for edition in editions_of(languages) if edition.prefix]
        head += f"self.cunwuLanguages = {json.dumps(folders)};\n"
    worker = head.encode() + content_of(theme, "assets/worker.js")
    return (
        *search,
        *of_languages,
        *content_styles(),
        *linked_files(theme, [SHARE_PICTURE]),
        *subsidy_files(),
        File(WORKER, worker),
    )


def language_files(page_renderer: PageRenderer, languages: Sequence[Language]) -> tuple[File, ...]:
    """Return the scripts' translations, and the style sheet of a site that has ``languages``."""
    theme = page_renderer.config.theme
    words = tuple(
        _script_translations(page_renderer, language) for language in languages if language.code != SOURCE
    )
    language_styles = linked_files(theme, [published_name(theme, TONGUES)] if languages else [])
    return (*words, *language_styles)


def _script_translations(page_renderer: PageRenderer, language: Language) -> File:
    with use_language(language):
        return words_file(page_renderer.config.theme, language.code)


def linked_files(theme: Theme, names: Iterable[str]) -> tuple[File, ...]:
    """Return the theme's files behind published ``names``."""
    return tuple(File(name, content_of(theme, name)) for name in names)

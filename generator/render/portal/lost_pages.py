"""The page that a web server shows for an unknown address, and its translations."""

from __future__ import annotations

from collections.abc import Iterator
from urllib.parse import urlsplit

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, use_language
from generator.core.values.site import Page
from generator.render.localised_sites import editions_of, language_argument
from generator.render.renderer import Renderer

# A host has one error page, which sends the readers of other languages to this address in their language.
TRANSLATED_404 = "404/"


def lost_pages(config: CountyConfig, renderer: Renderer) -> Iterator[Page]:
    """Yield 404.html and, on a site with several languages, its copy at an ordinary address."""
    title = _("Page not found")
    # The error page is served at any address, so its links start from the site's root.
    site_url = config.settings.site_url
    root = f"{urlsplit(site_url).path.rstrip('/')}/" if site_url else "/"
    translations = _translations(config, root)
    content = renderer.content("lost.html.j2", "", home=root, translations=translations)
    yield Page("404.html", title, "", content)
    if translations:
        content = renderer.content("lost.html.j2", TRANSLATED_404, home="../", translations=())
        yield Page(TRANSLATED_404, title, "", content)


def _translations(config: CountyConfig, root: str) -> list[tuple[str, str, str, str]]:
    """Return the code, folder, error page and its title for each language but the main one."""
    translations = []
    for language, edition in zip(config.languages, editions_of(config.languages), strict=True):
        if edition.prefix:
            folder = root + edition.prefix
            with use_language(language_argument(language)):
                translations.append((edition.code, folder, folder + TRANSLATED_404, _("Page not found")))
    return translations

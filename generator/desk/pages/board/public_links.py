"""Links from the desk to the public site."""

from __future__ import annotations

from generator.core.config.settings import Settings
from generator.core.language.languages import SOURCE
from generator.core.language.translate import user_language


def villagers_link(settings: Settings, page: str) -> str:
    """Return the address of a ``page`` in the site's main language; "" if the county has no site."""
    site_url = settings.site_url.rstrip("/")
    return f"{site_url}/{page}" if site_url else ""


def readers_link(settings: Settings, page: str) -> str:
    """Return the address of a ``page`` in the reader's language, if the site has that language."""
    language = user_language()
    code = language.code if language else SOURCE
    is_translation = code in settings.languages[1:]
    return villagers_link(settings, f"{code}/{page}" if is_translation else page)

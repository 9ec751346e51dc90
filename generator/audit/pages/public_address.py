"""Links from the audit site to the public site."""

from __future__ import annotations

from generator.core.config.county_config import CountyConfig
from generator.core.language.languages import SOURCE
from generator.core.language.translate import current_language
from generator.render.localised_sites import editions_of


def public_address(page: str, config: CountyConfig) -> str:
    """Return the address of a public page, in the current language if the public site has that language."""
    language = current_language()
    code = language.code if language else SOURCE
    prefixes = {edition.code: edition.prefix for edition in editions_of(config.languages)}
    path = prefixes.get(code, "") + page
    site_url = config.settings.site_url.rstrip("/")
    return f"{site_url}/{path}" if site_url else path

"""The languages of the audit site: Chinese at its top, and English below en/ if the county uses English.

A county that uses English alone has English at the top, and its addresses below en/ lead there.

An "edition" here is the whole site in one language, and not a version of village rules.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.config.translations import load_language, source_language, with_usual_title
from generator.core.language.languages import ENGLISH, Language
from generator.core.values.site import File, Site, SiteEdition, page_path
from generator.render.localised_sites import editions_of, with_url_prefix
from generator.render.moved_pages import moved_page
from generator.render.parts.page_language import is_english_only


class AuditEdition(NamedTuple):
    """The audit site in one ``language``. The defaults describe a site that is in Chinese alone."""

    language: Language | None = None
    edition: SiteEdition | None = None
    editions: tuple[SiteEdition, ...] = ()

    @property
    def prefix(self) -> str:
        """Return the edition's folder: "" or "en/"."""
        return self.edition.prefix if self.edition else ""

    @property
    def has_moved_pages(self) -> bool:
        """Return whether this is the English edition at the top, to which the addresses below en/ lead."""
        return self.language is not None and not self.prefix

    def moved_pages(self, urls: Iterable[str]) -> list[File]:
        """Return the files below en/ that lead to the edition's pages at ``urls``, if it needs them."""
        # Each target names a file, because the audit site is also opened from a disk.
        return [moved_page(page_path(url)) for url in urls] if self.has_moved_pages else []

    def localised(self, site: Site) -> Site:
        """Return ``site`` below the edition's folder, with a switch to the other language."""
        return with_url_prefix(site, self.edition, self.editions) if self.edition else site


def audit_english(config: CountyConfig) -> Language | None:
    """Return English if the county's staff or its public pages use it."""
    settings = config.settings
    for language in config.languages:
        if language.code == ENGLISH:
            return language
    if settings.language != ENGLISH:
        return None
    return with_usual_title(load_language(config.root, ENGLISH), settings.county_name)


def audit_editions(config: CountyConfig) -> tuple[AuditEdition, ...]:
    """Return the editions of the county's audit site, the one at its top first."""
    english = audit_english(config)
    if english is None:
        return (AuditEdition(),)
    if is_english_only(config.settings):
        editions = editions_of((english,))
        return (AuditEdition(english, editions[0], editions),)
    editions = editions_of((source_language(), english))
    return AuditEdition(None, editions[0], editions), AuditEdition(english, editions[1], editions)

"""Decides in which languages a site offers its downloads, and which of them a page links to."""

from __future__ import annotations

from contextlib import AbstractContextManager
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.language import use_language
from generator.core.language.languages import ENGLISH, SOURCE
from generator.core.values.site import ENGLISH_COPY
from generator.render.localised_sites import language_argument
from generator.render.parts.page_language import is_english_page


class DownloadSet(NamedTuple):
    """A site's downloads in one ``language``. Their names have ``mark`` before the suffix."""

    language: str
    mark: str = ""

    def name_of(self, name: str) -> str:
        """Return what the file ``name`` is called in this set, such as "county.en.zip"."""
        stem, dot, suffix = name.rpartition(".")
        return f"{stem}{self.mark}{dot}{suffix}"

    def worded(self, config: CountyConfig) -> AbstractContextManager[None]:
        """Within the block, titles and notes are in this set's language."""
        languages = {language.code: language_argument(language) for language in config.languages}
        return use_language(languages.get(self.language))


ENGLISH_COPIES = DownloadSet(ENGLISH, ENGLISH_COPY)


def download_sets(config: CountyConfig) -> tuple[DownloadSet, ...]:
    """Return the set in the site's main language, and the English copies if the site has English pages.

    The copies are there even if the main language is English, so that their addresses never change.
    """
    languages = config.settings.languages or (SOURCE,)
    main = DownloadSet(languages[0])
    return (main, ENGLISH_COPIES) if ENGLISH in languages else (main,)


def linked_downloads(config: CountyConfig) -> DownloadSet:
    """Return the set that a page in the current language links to."""
    main, *copies = download_sets(config)
    if copies and main.language != ENGLISH and is_english_page():
        return ENGLISH_COPIES
    return main

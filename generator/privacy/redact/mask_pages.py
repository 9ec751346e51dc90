"""Masks stored personal text in a county's custom pages, as it is masked in records."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.privacy.allowlist import AllowlistEntry, load_allowances
from generator.privacy.county_context import offices_at
from generator.privacy.detectors.masking import masked_cells, may_need_mask
from generator.privacy.redact.mask_files import masked_document


class PageMasker:
    """Masks Markdown, except what the county allows on ``day``."""

    def __init__(self, config: CountyConfig, day: date) -> None:
        self._config = config
        self._day = day
        self._allowlist = load_allowances(config.root)

    @property
    def exceptions(self) -> list[AllowlistEntry]:
        """Return the entries of the allowlist that are in force, on which a cached page depends."""
        return self._allowlist.in_force(self._day)

    def masked(self, path: Path, text: str) -> str:
        """Return a text of the page at ``path``, masked."""
        if not may_need_mask(text):
            return text
        is_allowed = self._allowlist.of_file(self._config.display_path(path), self._day)
        offices = offices_at(self._config.root)
        masked = masked_document(path.name, text, is_allowed, offices)
        if masked is not None:
            return masked
        # A name that is broken over two lines can be masked only in the text as a whole.
        return masked_cells([("", text)], is_allowed, offices)[0]

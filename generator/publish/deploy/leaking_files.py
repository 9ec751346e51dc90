"""Finds the custom files and receipts that a takedown must leave out, because they hold personal data.

A leak in a village's records needs no such step, because the build withholds that village.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from pathlib import Path

from generator.core.config.county_config import load_config
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.deploy.last_publication import LastPublication
from generator.read.folders.find_files import walk_county
from generator.read.registers.receipt_store import digest_of


class LeakingFiles:
    """Scans the files of the ``last`` publication by the rules of ``today``."""

    def __init__(self, last: LastPublication, today: date, progress: Callable[[int, int], None]) -> None:
        self._last = last
        self._progress = progress
        self._config = load_config(last.root)
        self._county = walk_county(self._config)
        self._gate = PrivacyGate(self._config, self._county.townships, today)

    def served_villages(self) -> tuple[str, ...]:
        """Return the slugs of the villages whose live pages may not be kept, because a receipt leaks."""
        served = self._last.served
        if served is None:
            return ()
        receipts = self._leaking_receipts(sorted(served.glob("*/receipts/*/*")))
        return tuple(receipt.relative_to(served).parts[0] for receipt in receipts)

    def remove(self) -> bool:
        """Delete the leaking files from the temporary clone, and return whether there were any."""
        names = {leak.file for leak in self._gate.leaks_of_setup() if leak.is_error}
        custom_files = set(MkDocsFile(self._last.root).files.values())
        files = [file for file in custom_files if self._config.display_path(file) in names]
        store = self._config.settings.receipts
        # A store with an absolute path is outside the temporary clone, and may hold a receipt's only copy.
        if store and store.resolve().is_relative_to(self._last.scratch):
            files += self._leaking_receipts(sorted(store.glob("*/*")))
        for file in files:
            file.unlink()
        return bool(files)

    def _leaking_receipts(self, receipts: Sequence[Path]) -> list[Path]:
        leaks = self._gate.leaks_of_receipts(self._county.villages, self._progress, receipts)
        digests = {digest_of(leak.file) for leak in leaks if leak.is_error}
        return [receipt for receipt in receipts if receipt.stem in digests]

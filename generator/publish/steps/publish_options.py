"""Gathers the options of a publication or a rollback: its privacy scan, its date and its signer."""

from __future__ import annotations

import os
from collections.abc import Container
from dataclasses import dataclass
from datetime import date
from functools import lru_cache, partial
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.git.proved_authors import known_pushes
from generator.core.git.ssh_signatures import find_signer
from generator.core.language import _
from generator.core.system.console import Console
from generator.core.values.clock import Clock
from generator.core.values.log_signatures import NAMESPACE
from generator.privacy.allowed_in_pages import PageAllowances, page_allowances
from generator.privacy.allowlist import Allowlist, load_allowances, ruleset_hash
from generator.privacy.leaks import Leak
from generator.privacy.purge.purge_record import ALLOWED
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.releases.publish_site import PublishOptions
from generator.publish.releases.stricter_rules import stricter_digest
from generator.publish.steps.remove_names import day_of_lists
from generator.publish.storage.release_folders import KEEP
from generator.read.folders.find_files import County, office_phones, walk_county


def publish_options(
    config: CountyConfig,
    key: Path | str | None,
    signs: bool,
    *,
    clock: Clock,
    console: Console,
    tsa_url: str = "",
    keep: int = KEEP,
    is_whole: bool = False,
    only_changes: bool = False,
    county: County | None = None,
) -> PublishOptions:
    """Return the options for publishing today; ``county`` saves reading the villages again."""
    county = county or walk_county(config)
    allowlist = load_allowances(config.root)
    phones = office_phones(config, county)
    today = clock.today()
    must_sign = signs or key is not None
    return PublishOptions(
        scan=_Scanner(
            tuple(phones), allowlist, today, page_allowances(allowlist, config, county.villages, today)
        ),
        day=day_of_lists(config.settings, today),
        rules_digest=ruleset_hash(phones, allowlist, today),
        stricter_digest=stricter_digest(BuildPaths.below(config.root).phones, phones, allowlist, today),
        signer=find_signer(config.root, key, config.root / ALLOWED, NAMESPACE) if must_sign else None,
        tsa_url=tsa_url,
        keep=keep,
        is_whole=is_whole,
        only_changes=only_changes,
        waiting=lambda: console.warn(_("another publication is under way; waiting for it")),
        county=county,
        pushes=known_pushes(config.root, os.environ),
    )


@dataclass(frozen=True, slots=True)
class _Scanner:
    """Scans files for the personal data that stops a publication; can be sent to worker processes."""

    phones: tuple[str, ...]
    allowlist: Allowlist
    day: date
    in_pages: PageAllowances

    def __call__(self, folder: Path, only: Container[str]) -> list[Leak]:
        # A release without new files needs no scan, and the detectors are slow to import.
        from generator.privacy.scan.scan_folder import scan_output

        offices = _offices(self.phones)
        leaks = scan_output(folder, offices=offices, only=only, only_errors=True)
        errors = [leak for leak in self.allowlist.keep(leaks, self.day) if leak.is_error]
        return self.in_pages.keep(errors, partial(_read, folder), offices)


def _read(folder: Path, name: str) -> bytes:
    # A leak's path is redacted if it contains an identifier, and then it names no file.
    path = folder / name
    return path.read_bytes() if path.is_file() else b""


@lru_cache(maxsize=1)  # every village asks, and a city has thousands of offices
def _offices(phones: tuple[str, ...]) -> frozenset[str]:
    from generator.privacy.detectors.detect_personal_data import office_lines

    return office_lines(phones)

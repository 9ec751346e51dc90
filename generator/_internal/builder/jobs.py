"""The jobs that a build hands to its workers, and their results."""

from __future__ import annotations

from dataclasses import field
from datetime import date
from pathlib import Path

from generator._internal.builder.audit_step import AuditStep
from generator._internal.builder.built_sites import NEVER_BUILT, BuiltSite
from generator._internal.config.county_config import CountyConfig
from generator._internal.history.history_cache import PackedHistory
from generator._internal.model.finding import Finding
from generator._internal.model.frozen import frozen
from generator._internal.model.manifest import NAME as MANIFEST
from generator._internal.model.shown_records import UNREACHED
from generator._internal.model.village import NO_SUPERIORS, Superiors, Township, Village
from generator._internal.site.village.related_villages import VillageLink


@frozen
class BuildContext:
    """Everything that all villages of one build have in common; ``setup`` is the configuration's digest.

    ``writer`` names this process among others that might write the same files, "" where there are none.
    ``today`` is the real day where it differs from ``as_of``: no list is shown beyond it.
    Unless it ``has_audit_site``, red flags are left to a later build.
    """

    config: CountyConfig
    setup: str
    as_of: date
    output: Path
    states: Path
    townships: tuple[Township, ...] = ()
    writer: str = ""
    today: date | None = None
    has_audit_site: bool = True
    # Whether each village that has its manifest was just found to match it.
    are_pages_hashed: bool = field(default=False, kw_only=True)
    audit_step: AuditStep = field(kw_only=True)

    @property
    def inputs_digest(self) -> str:
        """Return what every village's pages depend on besides its own files and ``as_of``."""
        setup = f"{self.setup} {UNREACHED}" if self.config.are_lists_unreached else self.setup
        return f"{setup} {self.today}" if self.today else setup

    @property
    def templates(self) -> Path:
        """Return the folder of compiled templates."""
        return self.states / "templates"


@frozen
class VillageJob:
    """One village to build; ``villages`` are listed on a township office's home page.

    ``former`` is the cached state of its site, ``inputs`` the digest to cache next, ``past`` its history.
    If its site ``is_current``, only its flags are wanted.
    """

    village: Village
    inputs: str
    villages: tuple[VillageLink, ...]
    past: PackedHistory
    former: BuiltSite = NEVER_BUILT
    superiors: Superiors = NO_SUPERIORS
    is_current: bool = False


@frozen
class BuildResult:
    """A village whose site is valid: pages made, files changed and removed, objects uploaded to a bucket.

    No pages were made where the site on disk proved to be unchanged. ``flags`` are packed.
    """

    slug: str
    pages: int
    changed: int
    removed: int
    staged: int = 0
    site: BuiltSite = NEVER_BUILT
    flags: bytes = field(default=b"", repr=False)


@frozen
class BlockedByPrivacy:
    """A village that holds personal data: its pages are left as they were, those that show it removed."""

    slug: str
    name: str
    errors: list[Finding]
    removed: int


@frozen
class BuildFailure:
    """A village whose site could not be made; its former pages stand untouched."""

    slug: str
    name: str
    reason: str


Result = BuildResult | BlockedByPrivacy | BuildFailure


def manifest_path(slug: str) -> str:
    """Return where the manifest of a village's own files stands."""
    return f"{slug}/{MANIFEST}"

"""The jobs that a build hands to its workers, and their results."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

from generator.compare.versions.history_cache import PackedHistory
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.shown_records import UNREACHED
from generator.core.values.village import NO_SUPERIORS, Superiors, Township, Village
from generator.publish.builder.audit_step import AuditStep
from generator.publish.builder.built_sites import NEVER_BUILT, BuiltSite
from generator.publish.builder.flag_cache import PackedFlags
from generator.read.registers.held_displays import noted_decisions
from generator.render.village.related_villages import VillageLink


@dataclass(frozen=True, slots=True)
class BuildContext:
    """Everything that all villages of one build have in common."""

    config: CountyConfig
    # The digest of the configuration.
    setup: str
    as_of: date
    output: Path
    states: Path
    townships: tuple[Township, ...] = ()
    # A unique name for this process if others might write the same files, and otherwise "".
    writer: str = ""
    # The real date if it differs from ``as_of``. A list of persons that has expired by then is not published.
    today: date | None = None
    # If False, red flags are left to a later build.
    has_audit_site: bool = True
    # Whether such a build follows the publication, and can use flags that were computed in advance.
    is_audit_next: bool = field(default=False, kw_only=True)
    # True if the pages on disk were just verified against their manifests, and need no second hashing.
    are_pages_hashed: bool = field(default=False, kw_only=True)
    # Whether each list of persons gets the page that replaces it in a release that is kept past its display.
    has_closed_pages: bool = field(default=True, kw_only=True)
    audit_step: AuditStep = field(kw_only=True)
    # If this is given, a village's home page and the page of the record that was saved last are written
    # before its other pages, and their paths are passed to this function.
    first_pages: Callable[[Iterable[str]], None] | None = field(default=None, kw_only=True)

    @property
    def inputs_digest(self) -> str:
        """Return what every village's pages depend on besides its own files and ``as_of``."""
        setup = f"{self.setup} {UNREACHED}" if self.config.are_lists_unreached else self.setup
        if decisions := noted_decisions(self.config.root):
            setup = f"{setup} {decisions}"
        if not self.has_closed_pages:
            setup = f"{setup} without closed pages"
        return f"{setup} {self.today}" if self.today else setup

    @property
    def templates(self) -> Path:
        """Return the folder of cached page frames."""
        return self.states / "templates"


@dataclass(frozen=True, slots=True)
class VillageJob:
    """One village to build."""

    village: Village
    inputs: str  # the input digest to cache after the build
    villages: tuple[VillageLink, ...]  # those that a township office lists on its home page
    # The village's git history and its entries in the publication log.
    past: PackedHistory
    former: BuiltSite = NEVER_BUILT  # the site's cache entry
    superiors: Superiors = NO_SUPERIORS
    is_current: bool = False  # whether the pages are up to date, so that only the red flags are needed


@dataclass(frozen=True, slots=True)
class BuildResult:
    """A successful job, with counts of pages made, files changed and removed, and objects sent to a bucket.

    ``pages`` is 0 if the site on disk was reused. ``flags`` is None if they are left to a later build.
    """

    slug: str
    pages: int
    changed: int
    removed: int
    staged: int = 0
    site: BuiltSite = NEVER_BUILT
    flags: PackedFlags | None = field(default=None, repr=False)


@dataclass(frozen=True, slots=True)
class BlockedByPrivacy:
    """A village that was not built because personal data was found.

    Its earlier pages stay on disk, except those that contain personal data.
    """

    slug: str
    name: str
    errors: list[Finding]
    removed: int


@dataclass(frozen=True, slots=True)
class BuildFailure:
    """A village whose build failed. Its earlier pages stay on disk."""

    slug: str
    name: str
    reason: str


Result = BuildResult | BlockedByPrivacy | BuildFailure


def manifest_path(slug: str) -> str:
    """Return the path of a village's manifest, relative to the output folder."""
    return f"{slug}/{MANIFEST}"

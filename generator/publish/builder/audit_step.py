"""The interface through which a build calls the audit, so that the core need not import ``audit/``."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from generator.check.check_village import CheckedVillage
    from generator.compare.corrections.correction_kinds import CorrectionHistory
    from generator.compare.versions.timeline import Timeline
    from generator.core.config.county_config import CountyConfig
    from generator.core.values.site import Site
    from generator.core.values.village import Township
    from generator.render.cached_parts import CachedPageGroup, Remember
    from generator.render.data.village_data import VillageData
    from generator.render.renderer import Renderer
    from generator.render.village_summaries import FlaggedCorrection, VillageSummary


class AuditStep(Protocol):
    """Finds each village's red flags, and plans the audit site.

    Workers receive a pickled copy, which must compare equal to the original.
    """

    def preload(self) -> None:
        """Import the audit's modules, so that worker processes forked afterwards share them."""

    def flags(
        self, checked: tuple[CheckedVillage, CorrectionHistory], timeline: Timeline, config: CountyConfig
    ) -> tuple[object, object, object]:
        """Return a village's red flags, their summary for the county's pages, and the index of its records.

        All three are plain values that can be cached.
        """

    def corrections(self, village_data: VillageData) -> list[FlaggedCorrection]:
        """Return a village's corrections as the audit site lists them."""

    def plan(
        self,
        config: CountyConfig,
        townships: Sequence[Township],
        summaries: Sequence[VillageSummary],
        as_of: date,
        renderer: Renderer,
        remember: Remember,
        worklist: str,
    ) -> tuple[Site, Sequence[CachedPageGroup]]:
        """Return the audit site and its pages; the front page begins with the content ``worklist``."""

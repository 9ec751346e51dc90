"""The audit step that the commands and the API pass to a build."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from importlib import import_module
from typing import TYPE_CHECKING

from generator.audit.build_step.build_worklist import write_worklist
from generator.core.language import translate_term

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


@dataclass(frozen=True, slots=True)
class CountyAudit:
    """An ``AuditWithWorklist``. Its imports are lazy, so a build without changes loads no red flag."""

    write_worklist = staticmethod(write_worklist)

    def preload(self) -> None:
        for module in ("flags.read_flags", "flags.record_index", "pages.worklist", "pages.correction_flags"):
            import_module(f"generator.audit.{module}")

    def flags(
        self, checked: tuple[CheckedVillage, CorrectionHistory], timeline: Timeline, config: CountyConfig
    ) -> tuple[object, object, object]:
        from generator.audit.flags.examined_village import examine
        from generator.audit.flags.read_flags import corrected_books
        from generator.audit.flags.record_index import index_records

        books = corrected_books(*checked, timeline, config)
        index = index_records(books)
        examined = examine(books)
        return examined, examined.summary(), index

    def corrections(self, village_data: VillageData) -> list[FlaggedCorrection]:
        from generator.audit.pages.correction_flags import correction_facts

        return correction_facts(village_data, is_complete=True)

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
        from generator.audit.pages.audit_site import audit_plan
        from generator.privacy.allowlist import load_allowances
        from generator.render.portal.county_site_changes import county_site_changes

        titles = {item.name: translate_term(item.title) for item in config.catalogue.latest()}
        allowed = load_allowances(config.root).entries
        site_changes = county_site_changes(config.root, summaries, remember)
        plan = audit_plan(
            townships=townships,
            summaries=summaries,
            as_of=as_of,
            renderer=renderer,
            titles=titles,
            allowances=allowed,
            remember=remember,
            worklist=worklist,
            site_changes=site_changes,
        )
        return plan.site, plan.parts


AUDIT_STEP = CountyAudit()

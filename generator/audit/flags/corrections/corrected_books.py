"""A village's books together with what was changed in them after publication."""

from __future__ import annotations

from collections.abc import Iterable

from generator.audit.flags.corrections.correction_cases import correction_cases
from generator.check.calendar.obligations import obligations_of
from generator.check.check_village import CheckedVillage
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.compare.changes.rows.file_diff import FileChanges
from generator.compare.changes.rows.redaction import without_names
from generator.compare.corrections.correction_kinds import Correction, CorrectionHistory
from generator.compare.corrections.masked_corrections import without_named_facts
from generator.compare.row_history.committed_changes import committed_changes
from generator.compare.versions.timeline import NO_TIMELINE, Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.values.resource import Resource
from generator.read.formats.money.currencies import is_foreign_currency
from generator.read.record_path import parse_record_path
from generator.subjects.finance.balances import unit_of


class CorrectedBooks(Books):
    """Books that know their ``corrections``, those of the register among them."""

    def __init__(
        self,
        checked_village: CheckedVillage,
        config: CountyConfig,
        corrections: CorrectionHistory,
        timeline: Timeline = NO_TIMELINE,
    ) -> None:
        super().__init__(checked_village.package, config, checked_village.as_of)
        # Red flags compare amounts in yuan, and the county's schema may give the ledger another currency.
        if any(is_foreign_currency(unit_of(resource)) for resource in self.resources(LEDGER)[-1:]):
            self._unusable.setdefault(LEDGER, []).extend(self._usable.pop(LEDGER))
        self.checked_village = checked_village
        self.timeline = timeline
        self.corrections = corrections
        owed = obligations_of(self.package, config, self.as_of) if corrections.entries else ()
        online = {} if config.settings.requires_register else corrections.logged
        self.cases = tuple(correction_cases(corrections.entries, owed, online))

    def commits(self, resources: Iterable[Resource]) -> dict[str, list[Correction]]:
        """Return what each commit did to ``resources``, by path and oldest first; a list has none."""
        kept = (
            resource
            for resource in resources
            if self.timeline.of(resource.path) and not resource.item.is_private
        )
        subjects = [
            parse_record_path(resource.path, self.config).holding(resource.committed) for resource in kept
        ]
        # Each file is followed alone, because the ids of picked rows depend on a row's first version there.
        by_path: dict[str, list[Correction]] = {subject.path: [] for subject in subjects}
        if subjects:
            for change in committed_changes(subjects, self.checked_village, self.timeline, self.config):
                by_path[change.path].append(change)
        return by_path

    def masked(self, correction: Correction) -> FileChanges:
        """Return the changes of ``correction`` as the page of corrections shows them."""
        masked_corrections = without_named_facts([correction, *self.corrections.of(correction.path)])
        return without_names(masked_corrections[0].changes)

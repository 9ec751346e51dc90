"""Finds the questions whose flags are gone only because the county changed a threshold.

The cause is proved, not guessed: the village's present records raise the same flag, on the same rows, under
thresholds that the publication log records.
"""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from generator.audit.flags.corrections.corrected_books import CorrectedBooks
from generator.audit.flags.find_flags import VillageFlags, village_flags
from generator.audit.flags.flag_log import FlagLog
from generator.check.cross_checks.village_books import Books
from generator.compare.corrections.site_change_phrases import setting_line
from generator.compare.versions.logged_lines import logged_lines
from generator.core.config.logged_settings import (
    THRESHOLDS,
    SettingValues,
    changes_between,
    read_values,
    rule_values,
)
from generator.core.language import _, join_statements
from generator.core.values.shown_records import VALUES, VILLAGE, read_aspects


def with_causes(found: VillageFlags, books: Books, log: FlagLog) -> VillageFlags:
    """Return ``found`` with its ``causes``. The village's ``log`` of questions says which flags are gone."""
    if not log.steps or not isinstance(books, CorrectedBooks):
        return found
    raised = log.named((*found.flags, *found.gaps))
    unexplained = {gone.id for gone in log.gone(raised) if not gone.is_closed}
    if not unexplained:
        return found
    present = _thresholds(rule_values(books.config.settings))
    causes: dict[str, str] = {}
    for former in _logged_thresholds(books.timeline.logged):
        changes = changes_between(former, present)
        if not changes:
            continue
        cause = _(
            "The county changed a threshold ({changes}). The rows are unchanged, "
            "and would still be flagged under the former threshold."
        ).format(changes=join_statements(map(setting_line, changes)))
        before = _flags_under(former, books)
        for flag in log.named((*before.flags, *before.gaps)):
            if flag.id in unexplained and any(step.digest in flag.digests for step in log.steps[flag.id]):
                causes.setdefault(flag.id, cause)
    return replace(found, causes=causes)


def _thresholds(values: SettingValues) -> SettingValues:
    return {key: amount for key, amount in values.items() if key.startswith(THRESHOLDS)}


def _logged_thresholds(logged: str) -> list[SettingValues]:
    """Return each set of thresholds with which a village was published, the latest first."""
    sets = []
    for line in reversed(logged_lines(logged)):
        values = read_values(read_aspects(line.shown.get(VILLAGE, "")).get(VALUES, ""))
        if values and _thresholds(values) not in sets:
            sets.append(_thresholds(values))
    return sets


def _flags_under(thresholds: SettingValues, books: Books) -> VillageFlags:
    amounts = {key.removeprefix(THRESHOLDS): Decimal(amount) for key, amount in thresholds.items()}
    config = replace(books.config, settings=replace(books.config.settings, thresholds=amounts))
    return village_flags(Books(books.package, config, books.as_of), with_spot_check=False)

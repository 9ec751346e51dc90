"""The result of a build: counts, failures and findings."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, fields, replace
from typing import Any

from generator.check.reports.finding_json import FindingDict
from generator.core.values.finding import Finding
from generator.publish.builder.jobs import BlockedByPrivacy, BuildFailure, Result


@dataclass(slots=True)
class BuildReport:
    """The outcome of a build: counts of villages, pages and files, with the failures and findings."""

    built: int = 0  # villages
    unchanged: int = 0  # villages
    pages: int = 0
    changed: int = 0  # files
    removed: int = 0  # files
    failures: list[BuildFailure] = field(default_factory=list)
    # The villages that were not built because of personal data.
    withheld: list[BlockedByPrivacy] = field(default_factory=list)
    # The errors of the whole county, with personal data masked.
    errors: list[Finding] = field(default_factory=list)
    # Warnings are only counted, so that memory does not grow with the county.
    warnings: int = 0
    # The number of objects that were uploaded to a bucket but not yet published.
    staged: int = 0
    # The few warnings that a build prints.
    reminders: list[Finding] = field(default_factory=list)
    # Explanations of what the site lacks. A later build does not repeat them.
    notes: list[str] = field(default_factory=list)

    @property
    def unbuilt(self) -> set[str]:
        """Return the slugs of the villages that failed or were withheld, so their pages are out of date."""
        return {result.slug for results in (self.failures, self.withheld) for result in results}

    def add(self, result: Result) -> None:
        """Count the result of one job."""
        if isinstance(result, BuildFailure):
            self.failures.append(result)
            return
        self.removed += result.removed
        if isinstance(result, BlockedByPrivacy):
            self.withheld.append(result)
        elif not result.pages:
            self.unchanged += 1
        else:
            self.built += 1
            self.pages += result.pages
            self.staged += result.staged
            self.changed += result.changed


@dataclass(slots=True)
class BuildReportOfDicts(BuildReport):
    """A report as ``generator.api`` returns it: each finding is a FindingDict, in ``withheld`` too."""

    errors: list[Any] = field(default_factory=list)
    reminders: list[Any] = field(default_factory=list)

    @classmethod
    def of(cls, report: BuildReport, as_dict: Callable[[Finding], FindingDict]) -> BuildReportOfDicts:
        """Return a copy of ``report`` with its findings converted by ``as_dict``."""

        def dicts(findings: list[Finding]) -> list[Any]:
            return list(map(as_dict, findings))

        copy = cls(**{member.name: getattr(report, member.name) for member in fields(report)})
        copy.errors = dicts(report.errors)
        copy.reminders = dicts(report.reminders)
        copy.withheld = [replace(village, errors=dicts(village.errors)) for village in report.withheld]
        return copy

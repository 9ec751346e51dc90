"""Builds the sites that changed, and prints what the build did."""

from __future__ import annotations

import time
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.language import _, ngettext
from generator.core.language.counts import finding_counts
from generator.core.system.console import Console
from generator.core.values.clock import Clock
from generator.publish.builder.build_lock import LOCK_TIMEOUT
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.steps.remove_names import clear_expired_posters

if TYPE_CHECKING:
    from generator.core.config.settings import Settings
    from generator.publish.builder.build_county import AuditWithWorklist
    from generator.publish.builder.build_report import BuildReport
    from generator.publish.builder.workers.executors import BuildExecutor


def build_and_report(
    root: Path,
    executor: BuildExecutor,
    *,
    audit_step: AuditWithWorklist,
    clock: Clock,
    console: Console,
    as_of: date | None = None,
    wait: float = LOCK_TIMEOUT,
    is_whole: bool = False,
    has_audit_site: bool = True,
    is_audit_next: bool = False,
    has_closed_pages: bool = True,
) -> BuildReport:
    """Build what changed, and print and return the report."""
    started = time.monotonic()
    from generator.publish.builder.build_county import run_build

    def build_date(settings: Settings) -> date:
        if as_of is None and settings.check_as_of != settings.as_of:
            console.warn(
                _(
                    "Note: as_of in county.yaml has no effect on the site, which is built for today; "
                    "delete that line unless this is a demo"
                )
            )
        return as_of or settings.as_of or clock.today()

    report = run_build(
        root,
        BuildPaths.below(root),
        as_of=build_date,
        audit_step=audit_step,
        executor=executor,
        is_whole=is_whole,
        progress=console.progress,
        lock_timeout=wait,
        notify=console.warn,
        today=clock.today(),
        has_audit_site=has_audit_site,
        is_audit_next=is_audit_next,
        has_closed_pages=has_closed_pages,
    )
    clear_expired_posters(root, clock, console)
    print_report(report, time.monotonic() - started, root, console)
    # A county's ci/publish.sh from an earlier version uses this file to tell a crash from invalid records.
    crash_marker = BuildPaths.below(root).states / "crashed"
    if report.failures:
        crash_marker.touch()
    else:
        crash_marker.unlink(missing_ok=True)
    return report


def build_quietly(
    root: Path, executor: BuildExecutor, *, audit_step: AuditWithWorklist, clock: Clock
) -> BuildReport:
    """Build again what ``build_and_report`` has just reported on."""
    from generator.publish.builder.build_county import run_build

    return run_build(
        root,
        BuildPaths.below(root),
        as_of=lambda settings: settings.as_of or clock.today(),
        audit_step=audit_step,
        executor=executor,
        today=clock.today(),
    )


def print_report(report: BuildReport, seconds: float, root: Path, console: Console) -> None:
    """Print what a build did, and what it left undone; errors quote the records below ``root``."""
    sites = ngettext(
        "Built {built} site ({pages} pages), {unchanged} unchanged",
        "Built {built} sites ({pages} pages), {unchanged} unchanged",
        report.built,
    ).format(built=report.built, pages=report.pages, unchanged=report.unchanged)
    files = ngettext(
        "wrote {changed} file and deleted {removed} in {seconds:.1f} s",
        "wrote {changed} files and deleted {removed} in {seconds:.1f} s",
        report.changed,
    ).format(changed=report.changed, removed=report.removed, seconds=seconds)
    console.highlight(sites + _("; ") + files, "green")
    for note in report.notes:
        console.say(note)
    if report.staged:
        console.say(
            ngettext(
                "{staged} object is staged in the bucket; run cunwu publish --bucket to publish",
                "{staged} objects are staged in the bucket; run cunwu publish --bucket to publish",
                report.staged,
            ).format(staged=report.staged)
        )
    for failure in report.failures:
        console.warn(
            _("{name} ({slug}) was not built; its earlier pages stay as they were:").format(
                name=failure.name, slug=failure.slug
            )
        )
        console.warn(failure.reason.rstrip())
    for withheld in report.withheld:
        console.warn(
            _(
                "{name} ({slug}) contains personal information that must not be disclosed; "
                "its pages were not updated:"
            ).format(name=withheld.name, slug=withheld.slug)
        )
    if not report.errors and not report.warnings:
        console.detail(_("No errors or warnings in the records"))
        return
    if report.errors or report.reminders:
        _print_findings(report, root, console)
    summary = finding_counts(len(report.errors), report.warnings)
    if report.warnings:
        summary += _("; run cunwu check for details")
    console.say(summary)


def _print_findings(report: BuildReport, root: Path, console: Console) -> None:
    """Print a build's errors and reminders. If there are errors, the records' lines are quoted."""
    # Quoting a record needs the privacy scan, which is slow to import.
    from generator.check.reports.finding_text import by_file, line_with_file
    from generator.check.reports.source_lines import SourceLines
    from generator.publish.builder.config_cache import load_county

    sources = SourceLines(load_county(root)[0])
    for file, file_findings in by_file((*report.errors, *report.reminders)):
        findings = sources.in_own_words(file, file_findings)
        quoted = sources.of(file, findings) if report.errors else {}
        for finding in findings:
            for line in ("  " + line_with_file(finding), *quoted.get(finding.place, ())):
                console.warn(line)

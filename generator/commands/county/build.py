"""cunwu build: check the records and build every site that changed."""

from __future__ import annotations

import os
import time
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

import click

from generator.commands.clerk.poster import clear_expired_posters
from generator.commands.common_options import (
    as_of_option,
    effective_date,
    report_pinned_day,
    root_option,
    show_progress,
    workers_option,
)
from generator.commands.terminal import TERMINAL, detail, is_watched, say, warn
from generator.core.language import N_, _, ngettext
from generator.core.language.counts import finding_counts
from generator.publish.builder.build_lock import LOCK_TIMEOUT
from generator.publish.builder.build_paths import BuildPaths

if TYPE_CHECKING:
    from generator.core.config.settings import Settings
    from generator.core.system.console import Console
    from generator.publish.builder.build_report import BuildReport
    from generator.publish.builder.workers.executors import BuildExecutor
    from generator.publish.mirrors.upload_staging import StagingUploader


@click.command()
@root_option
@as_of_option
@workers_option
@click.option(
    "--scheduler",
    default="",
    help=N_("Build on the Dask cluster whose scheduler is at this address, such as tcp://10.0.0.1:8786"),
)
@click.option(
    "--content-from",
    default="",
    help=N_("Have the workers fetch records from this git repository instead of a shared directory"),
)
@click.option(
    "--bucket",
    "address",
    default="",
    metavar="s3://NAME/PREFIX",
    help=N_("Have each worker stage its built villages in this bucket, ready for cunwu publish --bucket"),
)
@click.option(
    "--endpoint",
    default="",
    metavar="URL",
    help=N_("The storage service's endpoint URL; not needed for Amazon S3"),
)
@click.option(
    "--patience",
    type=click.IntRange(1),
    default=600,
    show_default=True,
    help=N_("Restart the cluster's workers after this many seconds without progress"),
)
@click.option(
    "--wait",
    type=click.FloatRange(0),
    default=LOCK_TIMEOUT,
    show_default=True,
    help=N_("The maximum number of seconds to wait for another build that is writing to this folder"),
)
@click.option(
    "--whole",
    "is_whole",
    is_flag=True,
    help=N_("Recheck every record and page (use this if built pages were changed or removed)"),
)
@click.option(
    "--preview",
    metavar="A...B",
    help=N_(
        "Build only the villages that these commits change; exit with code 0 even if records have errors"
    ),
)
def build(
    root: Path,
    as_of: date | None,
    workers: int | None,
    scheduler: str,
    content_from: str,
    address: str,
    endpoint: str,
    patience: int,
    wait: float,
    is_whole: bool,
    preview: str | None = None,
) -> None:
    """Build what changed and say what was done."""
    if content_from and not scheduler:
        raise click.UsageError(_("--content-from requires --scheduler"))
    if address and not scheduler:
        raise click.UsageError(
            _("--bucket requires --scheduler; for a single-machine build, use cunwu publish --bucket")
        )
    from generator.publish.builder.workers.executors import ProcessPool, SomeVillages

    executor: BuildExecutor = ProcessPool(workers or os.cpu_count() or 1)
    if scheduler:
        from generator.publish.builder.workers.dask_executor import DaskExecutor

        executor = DaskExecutor(
            scheduler,
            content_from,
            patience,
            notify=warn,
            deliver=_staging(root, address, endpoint) if address else None,
        )
    if preview:
        from generator.check.reports.brought_findings import affected_paths, changed_paths

        if paths := affected_paths(root, changed_paths(root, preview)):
            executor = SomeVillages(executor, paths)
    report = build_and_report(
        root, executor, as_of=as_of, wait=wait, is_whole=is_whole, has_audit_site=not preview
    )
    if is_watched() and (front := BuildPaths.below(root).site / "index.html").is_file():
        say(_("See {address}").format(address=front))
    if report.failures or (report.errors and not preview):
        raise SystemExit(1)


def build_and_report(
    root: Path,
    executor: BuildExecutor,
    *,
    as_of: date | None = None,
    wait: float = LOCK_TIMEOUT,
    is_whole: bool = False,
    has_audit_site: bool = True,
    is_audit_next: bool = False,
) -> BuildReport:
    """Build what changed, and print and return the report."""
    started = time.monotonic()
    from generator.audit.build_step.county_audit import AUDIT_STEP
    from generator.publish.builder.build_county import run_build

    def build_date(settings: Settings) -> date:
        report_pinned_day(as_of, settings)
        return effective_date(as_of, settings.as_of)

    report = run_build(
        root,
        BuildPaths.below(root),
        as_of=build_date,
        audit_step=AUDIT_STEP,
        executor=executor,
        is_whole=is_whole,
        progress=show_progress,
        lock_timeout=wait,
        notify=warn,
        today=effective_date(None, None),
        has_audit_site=has_audit_site,
        is_audit_next=is_audit_next,
    )
    clear_expired_posters(root)
    print_report(report, time.monotonic() - started, root)
    # By this file a county's own ci/publish.sh of an earlier version tells a crash from bad records.
    crash_marker = BuildPaths.below(root).states / "crashed"
    if report.failures:
        crash_marker.touch()
    else:
        crash_marker.unlink(missing_ok=True)
    return report


def build_quietly(root: Path, executor: BuildExecutor) -> BuildReport:
    """Build again what ``build_and_report`` has just reported on."""
    from generator.audit.build_step.county_audit import AUDIT_STEP
    from generator.publish.builder.build_county import run_build

    return run_build(
        root,
        BuildPaths.below(root),
        as_of=lambda settings: effective_date(None, settings.as_of),
        audit_step=AUDIT_STEP,
        executor=executor,
        today=effective_date(None, None),
    )


def _staging(root: Path, address: str, endpoint: str) -> StagingUploader:
    """Return the uploader that stages built villages in a bucket; raises SetupError if it is unusable."""
    from generator.core.config.county_config import load_config
    from generator.publish.mirrors.bucket_client import Bucket
    from generator.publish.mirrors.bucket_ownership import require_usable
    from generator.publish.mirrors.upload_staging import StagingUploader
    from generator.publish.serving_rules import languages_below, temporary_lists, temporary_pages_pattern

    require_usable(Bucket(address, endpoint))
    config = load_config(root)
    return StagingUploader(
        address, endpoint, temporary_pages_pattern(temporary_lists(config), languages_below(config))
    )


def print_report(
    report: BuildReport, seconds: float, root: Path | None = None, *, console: Console = TERMINAL
) -> None:
    """Say what a build did, and what it left undone; errors quote the records below ``root``."""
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
    say(
        sites + _("; ") + files,
        "green",
    )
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
        detail(_("No errors or warnings in the records"))
        return
    from generator.check.reports.finding_text import by_file, line_with_file
    from generator.check.reports.source_lines import SourceLines
    from generator.publish.builder.config_cache import load_county

    sources = SourceLines(load_county(root)[0]) if root and (report.errors or report.reminders) else None
    for file, found in by_file((*report.errors, *report.reminders)):
        findings = sources.in_own_words(file, found) if sources else found
        quoted = sources.of(file, findings) if sources and report.errors else {}
        for finding in findings:
            for line in ("  " + line_with_file(finding), *quoted.get(finding.place, ())):
                console.warn(line)
    summary = finding_counts(len(report.errors), report.warnings)
    if report.warnings:
        summary += _("; run cunwu check for details")
    console.say(summary)

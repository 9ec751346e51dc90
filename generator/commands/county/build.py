"""cunwu build: check the records and build every site that changed."""

from __future__ import annotations

import os
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

import click

from generator.commands.common_options import (
    CLOCK,
    as_of_option,
    root_option,
    workers_option,
)
from generator.commands.terminal import TERMINAL, is_watched, say, warn
from generator.core.language import N_, _
from generator.publish.builder.build_lock import LOCK_TIMEOUT
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.steps.build_step import build_and_report

if TYPE_CHECKING:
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
    from generator.audit.build_step.county_audit import AUDIT_STEP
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
        root,
        executor,
        audit_step=AUDIT_STEP,
        clock=CLOCK,
        console=TERMINAL,
        as_of=as_of,
        wait=wait,
        is_whole=is_whole,
        has_audit_site=not preview,
    )
    if is_watched() and (front := BuildPaths.below(root).site / "index.html").is_file():
        say(_("See {address}").format(address=front))
    if report.failures or (report.errors and not preview):
        raise SystemExit(1)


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

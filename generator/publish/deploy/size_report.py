"""Notes a site's size in a pipeline's commit and summary."""

from __future__ import annotations

from generator.core.language import N_, for_user, join_texts
from generator.core.system.console import Console
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.site_size import HostUsage

HOST_TRAILER = "Pages-Host"
BYTES_TRAILER = "Site-Bytes"
ENTRIES_TRAILER = "Site-Entries"


def size_trailers(job: DeployJob, usage: HostUsage | None) -> dict[str, str]:
    """Return the trailers in which a pipeline notes where the site is, and how large."""
    if not job.is_pipeline:
        return {}
    trailers = {HOST_TRAILER: job.pages_host or "none"}
    if usage:
        trailers[BYTES_TRAILER] = f"{usage.size.total} (receipts {usage.size.receipts})"
    if usage and usage.limit.entries:
        trailers[ENTRIES_TRAILER] = str(usage.size.entries)
    return trailers


def report_usage(job: DeployJob, usage: HostUsage, console: Console) -> None:
    """Print when the host will be full, and add that to the summary of the pipeline's run."""
    line = for_user(join_texts(N_(". "), filter(None, (usage.message, usage.advice))))
    is_annotated = usage.advice and job.check_format == "github"
    console.say(f"::warning::{line}" if is_annotated else line)
    job.add_to_summary(line)

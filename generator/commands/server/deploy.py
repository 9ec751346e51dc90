"""cunwu deploy: scans, builds and publishes the committed records, for hooks, nightly runs and pipelines."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path

import click

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import (
    CLOCK,
    effective_date,
    root_option,
)
from generator.commands.terminal import QUIET, TERMINAL, draw_progress, is_watched, say
from generator.publish.deploy.deploy_county import deploy_county
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.deploy.host_schedule import host_run
from generator.publish.mirrors.known_mirrors import KnownMirror

_PAUSES = "0 5 10 20 40 60 180"


@click.command()
@click.argument("target", type=click.Path(readable=False, path_type=Path))
@root_option
def deploy(target: Path, root: Path) -> None:
    """Publish the committed records below TARGET, and in a pipe end with a status line."""
    given = {name: value for name, value in os.environ.items() if value}
    pauses = given.get("CUNWU_PAUSES", _PAUSES).split()
    job = DeployJob(
        root=root,
        target=target,
        day=effective_date(None, None),
        branch=given.get("CUNWU_BRANCH", ""),
        lists_address=given.get("CUNWU_PRIVATE", ""),
        key=Path(given["CUNWU_KEY"]) if "CUNWU_KEY" in given else None,
        tsa_url=given.get("CUNWU_TIMESTAMP", ""),
        site_url=given.get("CUNWU_SITE_URL", ""),
        pages_host="" if "CUNWU_BUCKET" in given else given.get("CUNWU_PAGES", ""),
        summary=Path(given["GITHUB_STEP_SUMMARY"]) if "GITHUB_STEP_SUMMARY" in given else None,
        check_format=given.get("CUNWU_FORMAT", "text"),
        is_server="CUNWU_RECEIVED" in given,
        is_night=given.get("CUNWU_NIGHT", "0") != "0",
        is_pipeline="CI" in given,
        is_staged="CUNWU_STAGED" in given,
        is_scheduled="schedule" in (given.get("GITHUB_EVENT_NAME"), given.get("CI_PIPELINE_SOURCE")),
        host=host_run(given),
        needs_audit_site=given.get("CUNWU_AUDIT_SITE", "1") != "0",
        bucket=_bucket_in(given),
        pauses=tuple(int(word) for word in pauses if word.isdecimal()),
    )
    if is_watched():
        os.environ[QUIET] = "1"
    result = deploy_county(job, audit_step=AUDIT_STEP, clock=CLOCK, console=TERMINAL)
    if is_watched():
        draw_progress(0, 0)
    else:
        say(result.outcome.line)
    raise SystemExit(result.exit_code)


def _bucket_in(variables: Mapping[str, str]) -> KnownMirror | None:
    address = variables.get("CUNWU_BUCKET", "").strip()
    endpoint = variables.get("CUNWU_ENDPOINT", "").strip()
    return KnownMirror(bucket=address, endpoint=endpoint) if address else None

"""cunwu deploy: everything between a commit and the served page, for hooks, the night and pipelines."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path

import click

from generator.commands.common_options import (
    effective_date,
    root_option,
    write_report_parts,
)
from generator.commands.county.build import build_and_report, build_quietly
from generator.commands.server.publish import publish_and_report
from generator.commands.server.publish_common import publish_options
from generator.commands.terminal import QUIET, TERMINAL, draw_progress, is_watched, say
from generator.core.system.verbose import is_verbose
from generator.core.values.finding import HaltError
from generator.publish.builder.build_report import BuildReport
from generator.publish.builder.config_cache import load_county
from generator.publish.builder.workers.executors import ProcessPool
from generator.publish.deploy.deploy_county import deploy_county
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.deploy.host_schedule import host_run
from generator.publish.mirrors.known_mirrors import KnownMirror
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.publish_site import PublishResult, UnchangedSite
from generator.read.formats.ocr.reader import use_models

# Output, and the program's own folders.
NOT_SCANNED = (".git", "site", "site-audit", "build", "public", ".venv", ".cache")
_PAUSES = "0 5 10 20 40 60 180"


@click.command()
@click.argument("target", type=click.Path(readable=False, path_type=Path))
@root_option
def deploy(target: Path, root: Path) -> None:
    """Publish the committed records below TARGET, and in a pipe end with a status line."""
    given = {name: value for name, value in os.environ.items() if value}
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
        pauses=tuple(int(word) for word in given.get("CUNWU_PAUSES", _PAUSES).split() if word.isdecimal()),
    )
    if is_watched():
        os.environ[QUIET] = "1"
    result = deploy_county(job, JobVerbs(job), TERMINAL)
    if is_watched():
        draw_progress(0, 0)
    else:
        say(result.outcome.line)
    raise SystemExit(result.exit_code)


def _bucket_in(variables: Mapping[str, str]) -> KnownMirror | None:
    address = variables.get("CUNWU_BUCKET", "").strip()
    endpoint = variables.get("CUNWU_ENDPOINT", "").strip()
    return KnownMirror(bucket=address, endpoint=endpoint) if address else None


@dataclass(frozen=True, slots=True)
class JobVerbs:
    """Runs the verbs of ``job`` in this process; those that most pushes do not need are imported late."""

    job: DeployJob

    def of(self, job: DeployJob) -> JobVerbs:
        return JobVerbs(job)

    def fetch_receipts(self) -> None:
        from generator.publish.sync.sync_clone import fetch_receipts

        fetch_receipts(self.job.root, self.job.lists_address, TERMINAL, repairs=self.job.is_night)

    def scan(self, since: str) -> bool:
        from generator.commands.privacy.privacy import scan

        scope = [f"--range={since}..HEAD"] if since else [f"--exclude={name}" for name in NOT_SCANNED]
        return _passes(scan, self.job.root, "--before-build", *scope)

    def build(self, *, is_whole: bool) -> BuildReport:
        job = self.job
        pool = ProcessPool(os.cpu_count() or 1)
        report = build_and_report(
            job.root,
            pool,
            is_whole=is_whole,
            has_audit_site=job.builds_audit_site_at_once,
            is_audit_next=job.builds_audit_site_later,
        )
        if job.check_format != "text":
            from generator.commands.county.check import report_parts

            write_report_parts(
                report_parts(job.root, job.check_format, report.errors, "", shows_all=True), None
            )
        return report

    def finish_build(self) -> BuildReport:
        return build_quietly(self.job.root, ProcessPool(os.cpu_count() or 1))

    def verify(self, site: str | None, *, skips_lists: bool = False) -> set[str]:
        from generator.commands.auditor.verify import print_verification
        from generator.publish.verify.verify_county import VerifyOptions, verify_county

        options = VerifyOptions(
            site,
            skips_lists=skips_lists,
            notes_head=is_verbose(),
            read_config=lambda root: load_county(root)[0],
        )
        result = verify_county(self.job.root, options, effective_date(None, None))
        print_verification(result)
        return {finding.code for finding in result.findings if finding.is_error}

    def publish(
        self, *, is_whole: bool, passed: frozenset[str] | None, movable: frozenset[str]
    ) -> PublishResult | UnchangedSite | ReleaseProblems:
        job = self.job
        use_models(None)  # the build has read the pictures
        config, county = load_county(job.root, needs_private=True)
        options = publish_options(
            config,
            job.key,
            False,
            tsa_url=job.tsa_url,
            is_whole=is_whole,
            only_changes=not is_whole,
            county=county,
        )
        options = replace(
            options,
            pages_host=job.pages_host,
            is_takedown=job.is_takedown,
            has_compressed_copies=job.serves_compressed_copies,
        )
        return publish_and_report(
            config, job.target, replace(options, passed=passed, movable=movable), is_staged=job.is_staged
        )

    def withhold(self, site: Path) -> bool:
        from generator.commands.privacy.privacy_seal import withhold

        return _passes(withhold, site, "--root", self.job.root)


def _passes(command: click.Command, *words: str | Path) -> bool:
    """Run a command in this process, and return whether it ends with 0."""
    try:
        with command.make_context(command.name, list(map(str, words))) as context:
            command.invoke(context)
    except SystemExit as end:
        return not end.code
    except click.UsageError as error:
        raise HaltError(error.format_message()) from None
    return True

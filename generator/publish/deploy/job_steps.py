"""Runs the steps that a deployment shares with the commands, with the options that its job implies.

The steps that most pushes do not need are imported late.
"""

from __future__ import annotations

import os
from typing import NamedTuple

from generator.core.language import for_user, in_user_language
from generator.core.system.console import Console
from generator.core.system.verbose import is_verbose
from generator.core.values.clock import Clock
from generator.ocr.reader import use_models
from generator.privacy.leaks import has_errors
from generator.privacy.printed_paths import without_personal_paths
from generator.publish.builder.build_county import AuditWithWorklist
from generator.publish.builder.build_report import BuildReport
from generator.publish.builder.config_cache import load_county
from generator.publish.builder.workers.executors import ProcessPool
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.pipeline_site import PipelineSite
from generator.publish.releases.publish_site import PublishResult, UnchangedSite
from generator.publish.steps.build_step import build_and_report, build_quietly
from generator.publish.steps.publish_options import publish_options
from generator.publish.steps.publish_step import publish_and_report

# Output, and the program's own folders.
NOT_SCANNED = (".git", "site", "site-audit", "build", "public", ".venv", ".cache")


class JobSteps(NamedTuple):
    """The steps of ``job``. Each prints its report on ``console``."""

    job: DeployJob
    audit_step: AuditWithWorklist
    clock: Clock
    console: Console

    def fetch_receipts(self) -> None:
        """Fetch the receipts that the records name."""
        from generator.publish.sync.sync_clone import fetch_receipts

        fetch_receipts(self.job.root, self.job.lists_address, self.console, repairs=self.job.is_night)

    def scan(self, since: str) -> bool:
        """Return whether the commits after ``since``, or for "" all files, are free of personal data."""
        from generator.check.reports.leak_report import ErasedPushError, find_leaks, print_leaks

        try:
            leaks, tally = find_leaks(
                self.job.root,
                self.clock.today(),
                pushed=f"{since}..HEAD" if since else None,
                exclude=NOT_SCANNED,
                before_build=True,
                progress=self.console.pictures_read,
            )
        except ErasedPushError as error:
            self.console.warn(str(error))
            return False
        print_leaks(leaks, tally, self.console)
        return not has_errors(leaks)

    def build(self, *, is_whole: bool) -> BuildReport:
        """Build the site."""
        job = self.job
        report = build_and_report(
            job.root,
            ProcessPool(os.cpu_count() or 1),
            audit_step=self.audit_step,
            clock=self.clock,
            console=self.console,
            is_whole=is_whole,
            has_audit_site=job.builds_audit_site_at_once,
            is_audit_next=job.builds_audit_site_later,
            # A staged job keeps no release, and renders an expired list's page when its display has ended.
            has_closed_pages=not job.is_staged,
        )
        if job.check_format != "text":
            self._annotate(report)
        return report

    def _annotate(self, report: BuildReport) -> None:
        """Print the build's errors again, in the format that the code host shows beside the files."""
        from generator.check.reports.report_parts import report_parts

        parts = report_parts(self.job.root, self.job.check_format, report.errors, "", shows_all=True)
        with in_user_language():
            for part in parts:
                self.console.write(without_personal_paths(for_user(part)))

    def finish_build(self) -> BuildReport:
        """Build the audit site, and the villages that a new log entry concerns. This prints nothing."""
        pool = ProcessPool(os.cpu_count() or 1)
        return build_quietly(self.job.root, pool, audit_step=self.audit_step, clock=self.clock)

    def verify(self, site: str | None, *, skips_lists: bool = False, is_hashed: bool = False) -> set[str]:
        """Return the codes of the mismatches between ``site``, the log and the history."""
        from generator.publish.steps.verify_step import print_verification
        from generator.publish.verify.verify_county import VerifyOptions, verify_county

        options = VerifyOptions(
            site,
            skips_lists=skips_lists,
            is_hashed=is_hashed,
            notes_head=is_verbose(),
            read_config=lambda root: load_county(root)[0],
        )
        result = verify_county(self.job.root, options, self.clock.today())
        print_verification(result, self.console)
        return {finding.code for finding in result.findings if finding.is_error}

    def publish(
        self, *, is_whole: bool, pipeline: PipelineSite | None
    ) -> PublishResult | UnchangedSite | ReleaseProblems:
        """Serve the built site; ``PublishOptions`` explains the arguments."""
        job = self.job
        use_models(None)  # the build has read the pictures
        config, county = load_county(job.root, needs_private=True)
        options = publish_options(
            config,
            key=job.key,
            signs=False,
            clock=self.clock,
            console=self.console,
            tsa_url=job.tsa_url,
            is_whole=is_whole,
            only_changes=not is_whole,
            county=county,
        )
        options = options._replace(
            branch=job.branch,
            pages_host=job.pages_host,
            is_takedown=job.is_takedown,
            dropped=job.dropped,
            has_compressed_copies=job.serves_compressed_copies,
            pipeline=pipeline,
        )
        return publish_and_report(
            config, job.target, options, clock=self.clock, console=self.console, is_staged=job.is_staged
        )

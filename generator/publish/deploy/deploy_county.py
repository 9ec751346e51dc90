"""The steps from a commit to the served page: fetch, scan, build, verify, switch, log, mirror, sweep.

A server's first publication of a day and a pipeline's scheduled run examine everything, the others only what
is new.

A job is "staged" if the code host serves the target later, once the job has ended with exit code 0. A
"refusal" is a run that publishes nothing new. The "takedown" that follows it removes expired lists, and
personal data that today's rules forbid. The "sweep" removes data that was purged.
"""

from __future__ import annotations

import hashlib
import shutil
import sys
from collections.abc import Mapping
from contextlib import nullcontext, redirect_stdout, suppress
from pathlib import Path

from generator.check.reports.finding_text import line_with_file
from generator.core.config.county_config import CountyConfig
from generator.core.config.settings import load_settings
from generator.core.git.remote.passwords import own_token_options
from generator.core.git.remote.push_outcome import Outcome
from generator.core.git.remote.receipt_refs import RECEIPTS
from generator.core.git.remote.remote_sync import with_prompts
from generator.core.git.repository_health import head_commit
from generator.core.git.run_git import try_git
from generator.core.language import N_, _, for_user, translate_message
from generator.core.system.cache_file import remove_file
from generator.core.system.console import Console
from generator.core.system.crash import CRASHED
from generator.core.system.file_lock import file_lock
from generator.core.values.clock import Clock
from generator.core.values.finding import HaltError, SetupError
from generator.core.values.manifest import HELD, KEPT, Manifest
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import PURGES, LogKind, read_log
from generator.core.values.shown_records import UNREACHED_NOTE
from generator.publish.builder.build_county import AuditWithWorklist
from generator.publish.builder.build_report import BuildReport
from generator.publish.builder.write_output import require_own_output
from generator.publish.deploy.compressed_pages import compress_pages
from generator.publish.deploy.deploy_job import PROBLEMS_NOTE, DeployJob, DeployResult, JobRun, StepError
from generator.publish.deploy.fetched_folders import claimed_folder
from generator.publish.deploy.host_schedule import push_trailers
from generator.publish.deploy.job_steps import JobSteps
from generator.publish.deploy.last_publication import (
    REFUSED,
    LastPublication,
    built_commits,
    last_publication,
    may_need_takedown,
)
from generator.publish.deploy.lists_clone import fetch_lists, named_lists_folder
from generator.publish.deploy.main_checkout import (
    advance_main,
    checked_out,
    move_to_newest,
    published_tip,
)
from generator.publish.deploy.sealed_cache import SealedCache, sealed_in_place
from generator.publish.deploy.served_address import commit_address
from generator.publish.deploy.size_report import report_usage, size_trailers
from generator.publish.deploy.work_clone import WorkClone, require_own
from generator.publish.log.log_file import (
    commit_lines,
    log_files_in,
    push_lines,
    require_own_commits,
    skip_mark,
)
from generator.publish.log.main_branch import find_main_branch, is_on_main, off_main_problem
from generator.publish.mirrors.known_mirrors import has_mirrors
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.pipeline_site import PipelineSite
from generator.publish.releases.publish_site import PublishResult
from generator.publish.releases.stage_release import manifest_in
from generator.publish.site_size import HostUsage
from generator.publish.steps.remove_names import withhold_lists
from generator.publish.storage.release_folders import (
    CURRENT,
    RELEASES,
    current_release,
    log_line_number,
    require_links,
)
from generator.publish.storage.village_trees import TREES
from generator.read.registers.receipt_store import ERASED

# Findings that a new copy of the pages repairs.
_DAMAGE = frozenset({"site-file-changed", "site-file-missing", "site-file-extra"})
_UNNAMED = N_(
    "The private repository cannot be read: "
    "the site needs its lists or receipts, but CUNWU_PRIVATE is not set. Set it and run again"
)
_UNREACHED = N_(
    "the private repository cannot be fetched: the token in CUNWU_PRIVATE may have expired, "
    "so replace it and run again; or the host is down, or the history has diverged"
)


def deploy_county(
    job: DeployJob, *, audit_step: AuditWithWorklist, clock: Clock, console: Console
) -> DeployResult:
    """Publish the county's commits and print the progress. Every failure, even a crash, is in the result."""
    run = _Deployment(JobSteps(job, audit_step, clock, console))
    with run.noting(Outcome.NOT_PUBLISHED), run.step(_("preparation failed; see above")):
        clone = _open_clone(job)
        job = job._replace(branch=job.branch or find_main_branch(job.root))
        run.job = job
        with (
            file_lock(
                clone.store / "cunwu.lock",
                lambda: console.warn(_("another publication is under way; waiting for it")),
            ),
            sealed_in_place(clone) if job.is_server else nullcontext(),
        ):
            _update_clone(job, clone)
            (job.root / PROBLEMS_NOTE).unlink(missing_ok=True)
            job.target.mkdir(parents=True, exist_ok=True)
            require_links(job.target)
            run.require_bucket()
            try:
                with run.noting(Outcome.NOT_PUBLISHED), run.step(_("preparation failed; see above")):
                    run.publish(clone)
                if not run.outcome.is_served:
                    run.discard_built_site()
                    run.take_down(clone)
                run.update_mirrors()
            finally:
                run.finish_build()
                # Erased data must be removed, whether or not anything was published.
                run.sweep(clone)
                run.discard_partial_release()
    # The site without its expired lists must be deployed, and the code host deploys only after exit code 0.
    if job.is_staged and run.has_republished:
        return DeployResult(run.outcome, 0)
    if job.is_staged and not job.bucket and run.exit_code and run.outcome.is_served:
        run.note(Outcome.NOT_PUBLISHED, _("the pipeline stops here; see above"))
    return DeployResult(run.outcome, run.exit_code)


def take_down_after_refusal(steps: JobSteps, *, pushes: bool) -> None:
    """Run the takedown for a site that ``cunwu publish`` has refused to replace.

    The log entry of the removal is committed to the main branch, and with ``pushes`` also pushed.
    """
    job = steps.job
    run = _Deployment(steps)
    with suppress(StepError), run.step(""):
        served = current_release(job.target)
        if served is None or not head_commit(job.root) or not may_need_takedown(job.root, served):
            return
        clone = WorkClone.at(job.root)
        run.job = job._replace(branch=job.branch or find_main_branch(job.root))
        with file_lock(clone.store / "cunwu.lock", lambda: None):
            run.take_down(clone if pushes else clone._replace(origin=""))
            if run.has_republished:
                run.update_mirrors()


def _open_clone(job: DeployJob) -> WorkClone:
    # A pipeline's machine is discarded after the job, so it does not matter who owns its files.
    if not job.is_pipeline:
        for folder in (job.root, job.target):
            require_own(folder)
    return WorkClone.at(job.root)


def _update_clone(job: DeployJob, clone: WorkClone) -> None:
    clone.fetch_history()
    is_empty = current_release(job.target) is None
    move_to_newest(
        clone, job.branch, is_pipeline=job.is_pipeline, is_target_empty=is_empty and not job.is_server
    )
    if job.is_pipeline:
        clone.refresh_index()
    if is_empty and job.is_server:
        clone.require_restored()


class _Deployment(JobRun):
    """The steps of one run."""

    def __init__(self, steps: JobSteps) -> None:
        super().__init__(steps.job, steps.console)
        self.steps = steps
        self.has_republished = False
        self._has_committed = False
        self._owes_audit_site = False
        self._usage: HostUsage | None = None
        self._lists_problem = ""
        self._cache: SealedCache | None = None
        self._pipeline: PipelineSite | None = None

    def publish(self, clone: WorkClone) -> None:
        """Run the steps in order. StepError is raised only as long as the live site is unchanged."""
        job = self.job
        # The publication's guard would refuse a draft too, but only after the address was pushed from it.
        if not is_on_main(job.root, job.branch):
            raise StepError(off_main_problem(job.root, job.branch))
        has_cut_log = _has_cut_log(self.job.target)
        self._commit_address()
        self._fetch_lists()
        for name in clone.restore_log(job.target):
            self.console.warn(
                _(
                    "{file} in the repository differed from the copy on the live site, "
                    "and was restored from that copy"
                ).format(file=name)
            )
        if has_cut_log:
            self.console.warn(
                _("The log on the live site has been truncated; the administrator must find the cause")
            )
        examined = self._open_cache(clone) if job.is_pipeline else clone.examined_commit(job.day)
        if has_cut_log:
            examined = ""
        with self.step(_("the settings are wrong; see above")):
            self._report(_hold_lists(job, "HEAD"))
        self._fetch_receipts(clone, examined)
        # Receipts are not in any commit, and on a code host no hook has scanned them, so scan everything.
        has_new_receipts = job.is_pipeline and examined and clone.names_new_receipts(examined)
        self._scan("" if has_new_receipts else examined)
        self._build()
        if job.is_pipeline:
            self._name_unenforced_rules()
        if not examined:
            self._verify_history()
        # The switch hashes every file of a target's first release. A scheduled run reads them all again.
        is_hashed = job.is_staged and not job.is_scheduled and not (job.target / TREES).exists()
        self._switch()
        self._check_release(clone, examined, is_hashed=is_hashed)
        if self._lists_problem and job.is_staged:
            self.fail_after_deploying(self._lists_problem)
        elif self._lists_problem:
            self._fail()
        self._compress_pages()
        seal = self._close_cache(self._cache) if self._cache else ""
        if job.is_staged and self.exit_code:
            # The host will not deploy this, so the log must not say that its lists are closed.
            raise StepError(_("the pipeline stops here; see above"))
        with self.noting(Outcome.NOT_PUBLISHED if job.is_staged else Outcome.UNLOGGED):
            self._commit_log(clone, seal, built_commits(job.root) if job.is_staged else {})

    def _check_release(self, clone: WorkClone, examined: str, *, is_hashed: bool) -> None:
        """Verify the served site unless a commit is ``examined`` already, and report pages that stay old."""
        job = self.job
        advice = _(
            "verification failed: the administrator must investigate. "
            "If files on the server are damaged, run cunwu publish --whole"
        )
        with self.noting(Outcome.UNVERIFIED), self.step(advice):
            if examined or self._verify_served(advice, is_hashed=is_hashed):
                clone.note_examined(job.day)
            if self._lists_problem:
                self.note(Outcome.KEPT, self._lists_problem)
            elif manifest_in(current_release(job.target)).named(KEPT):
                self.note(
                    Outcome.KEPT, _("some pages were not updated (see above); fix the problem and push again")
                )

    def discard_built_site(self) -> None:
        """Remove site/ after a pipeline's refusal: its lists are readable, and the service may cache it."""
        if not self.job.is_pipeline:
            return
        site = self.job.root / "site"
        # If the folder is not the program's own, that was reported earlier and nothing was built in it.
        with suppress(StepError), self.step(""), suppress(SetupError):
            require_own_output(self.job.root, (site,))
            remove_file(site)

    def take_down(self, clone: WorkClone) -> None:
        """After a refusal, republish the last published commit if part of it must go, or warn about that."""
        job = self.job
        served = None if job.is_staged else current_release(job.target)
        if served is None and not job.is_staged:
            return
        if job.is_staged and clone.origin:
            tip = f"refs/remotes/origin/{job.branch}"
        else:
            tip = published_tip(clone, job.branch, served)
        news = _(
            "Cannot tell whether an expired list or other personal data is still online: "
            "fix the problem above at once, and publish again"
        )
        with suppress(StepError), self.step(""), last_publication(job.root, tip, served) as last:
            if last is None:
                return
            notices = _hold_lists(job._replace(root=last.root), last.tip)
            has_expired_list = last.has_expired_list(job.day)
            has_ended_allowance = last.end_allowances(job.day)
            is_due = has_expired_list or has_ended_allowance or self._may_be_undelivered(last)
            if not (is_due or last.is_of_other_version()):
                return
            if has_expired_list:
                news = _(
                    "An expired list is still online and could not be taken down: "
                    "fix the problem above at once, and publish again"
                )
            if not self._has_committed:  # else it is the log that cannot be pushed
                again, has_leaks = self._rebuild(last)
                if not (is_due or has_leaks):
                    return
                self._republish(clone, last, again)
                self._report(notices)
        if self.has_republished and job.is_staged and job.bucket:
            # The upload is still to come, and may fail.
            news = _(
                "No new changes were published; only the last version is uploaded again, "
                "without expired lists. Fix the problems that the publication reported, then push"
            )
        elif self.has_republished:
            news = _(
                "No new change was published; only expired lists or personal data were taken down. "
                "Fix what the publication reported, and push again"
            )
        self.console.warn(news)
        if self.has_republished and job.is_staged:
            self.fail_after_deploying(news)

    def _may_be_undelivered(self, last: LastPublication) -> bool:
        """Return whether the site may still show a list that the log records as removed."""
        if not self.job.is_staged:
            return False
        if self.job.bucket:
            from generator.publish.deploy.deploy_mirrors import has_whole_release, require_bucket

            return not has_whole_release(require_bucket(self, self.job.bucket), last.log.log)
        # A code host may have ignored the deployment that took a list down.
        return REFUSED in last.trailers

    def _rebuild(self, last: LastPublication) -> tuple[_Deployment, bool]:
        """Build the last published commit as of today; return its run, and whether leaks were left out."""
        # Imported late, because the detectors are slow to import.
        from generator.publish.deploy.leaking_files import LeakingFiles

        self.console.say("== " + _("Checking the last published commit for expired lists and personal data"))
        leaking = LeakingFiles(last, self.job.day, self.console.pictures_read)
        dropped = leaking.served_villages()
        job = self.job._replace(
            root=last.root, check_format="text", summary=None, is_takedown=True, dropped=dropped
        )
        again = _Deployment(self.steps._replace(job=job))
        copy = WorkClone.at(job.root)
        if last.restore_lists(job.lists_address, job.branch):
            again._fetch_receipts(copy, "")
        has_removed_files = leaking.remove()
        report = again._build()
        return again, bool(dropped or has_removed_files or report.withheld)

    def _republish(self, clone: WorkClone, last: LastPublication, again: _Deployment) -> None:
        job = again.job
        if job.is_staged:
            (job.target / CURRENT).unlink(missing_ok=True)
        if again.exit_code and job.is_staged:
            return
        again._verify_history()
        again._switch()
        again._compress_pages()
        self._usage = again._usage
        self.has_republished = not job.is_staged
        is_main = is_on_main(clone.root, job.branch)
        with nullcontext(clone) if is_main else checked_out(clone, last.tip) as main:
            log_files_in(job.root).write(main.root)
            self._commit_log(main, "", built_commits(job.root) | {REFUSED: last.tip})
        self.has_republished = True

    def _commit_address(self) -> None:
        if not self.job.site_url:
            return
        try:
            with self.step(_("The site's address was not committed; see above")):
                commit_address(self.job.root, self.job.site_url, self.job.branch)
        except StepError as error:
            self.console.warn(str(error))

    def _fetch_lists(self) -> None:
        job = self.job
        lists = named_lists_folder(self.job.root)
        (job.root / UNREACHED_NOTE).unlink(missing_ok=True)
        if lists is None:
            return
        try:
            with self.step("", title=_("List") if job.lists_address else ""):
                notices = fetch_lists(
                    job.root,
                    lists,
                    address=job.lists_address,
                    branch=job.branch,
                    is_server=job.is_server,
                    is_pipeline=job.is_pipeline,
                )
                for notice in notices:
                    self.console.warn(notice)
        except StepError:
            self._go_on_without_lists(translate_message(_UNREACHED))
        if job.is_pipeline and not job.lists_address:
            from generator.publish.deploy.shown_private import lacks_what_is_due, lacks_what_was_shown

            with suppress(SetupError):  # the build reports it
                if lacks_what_was_shown(job.root, lists) or lacks_what_is_due(job.root, lists, job.day):
                    self._go_on_without_lists(translate_message(_UNNAMED))

    def _go_on_without_lists(self, problem: str) -> None:
        """Note that the private repository cannot be read; expired lists must be removed all the same."""
        self._lists_problem = problem
        self.console.warn(problem)
        note = self.job.root / UNREACHED_NOTE
        note.parent.mkdir(exist_ok=True)
        note.touch()

    def _report(self, notices: list[str]) -> None:
        for notice in notices:
            self.console.warn(notice)
            self.job.add_to_summary(for_user(notice))

    def _open_cache(self, clone: WorkClone) -> str:
        """Return the last commit that a pipeline's earlier runs examined under today's rules, or ""."""
        job = self.job
        with self.step(_("the settings are wrong; see above")):
            self._cache = cache = SealedCache(job.root)
            last = None if job.is_night or job.is_scheduled else cache.passed_on(job.day)
            if last is None or not clone.continues(last.facts["commit"]):
                last = Manifest({})
            cache.restore(uploaded=self._uploaded_villages(cache.config, last))
        self._pipeline = PipelineSite(
            passed=last,
            is_disposable=job.is_staged,
            restored=frozenset(cache.restored),
            uploaded=frozenset(cache.still_packed),
        )
        return last.facts.get("commit", "")

    def _uploaded_villages(self, config: CountyConfig, last: Manifest) -> set[str]:
        """Return the root hashes of the villages of the release ``last`` whose pages no step will read."""
        job = self.job
        if not (job.bucket and job.is_staged and last.parts):
            return set()
        # Measuring the site, and copying it to another mirror, need every file.
        if config.settings.size_limit_mb or has_mirrors(job.target):
            return set()
        from generator.publish.deploy.deploy_mirrors import require_bucket, villages_in_bucket

        return villages_in_bucket(require_bucket(self, job.bucket), config, last)

    def discard_partial_release(self) -> None:
        """Remove a release that lacks the pages of uploaded villages, so that no later run reuses it."""
        if self._pipeline and self._pipeline.uploaded:
            for name in (CURRENT, RELEASES, TREES):
                remove_file(self.job.target / name)

    def _fetch_receipts(self, clone: WorkClone, examined: str) -> None:
        job = self.job
        # Fetch again: a runner may keep only .git, and commits made during an outage may cite new receipts.
        if job.is_pipeline or self._lists_problem:
            clone.write_note("cunwu-receipts", "")
        if not job.lists_address or self._lists_problem:
            return
        with self.step(_("the receipts were not fetched; see above")):
            options = own_token_options(job.root, job.lists_address)
            refs = try_git(
                job.root, *options, "ls-remote", "--", job.lists_address, f"{RECEIPTS}*", extra=with_prompts()
            )
            if refs.returncode and job.is_pipeline:
                self._go_on_without_lists(translate_message(_UNREACHED))
                return
            state = hashlib.sha256(refs.stdout).hexdigest()
            is_known = examined and not job.is_night and state == clone.note("cunwu-receipts")
            if not is_known or clone.names_new_receipts(examined):
                receipts = load_settings(job.root).receipts if job.is_pipeline else None
                with claimed_folder(job.root, receipts) if receipts else nullcontext():
                    self.steps.fetch_receipts()
                clone.write_note("cunwu-receipts", state)

    def _scan(self, examined: str) -> None:
        if examined and self.job.is_server:
            return
        with (
            self.step(_("the scan for personal data did not finish; see above"), title=_("Personal data")),
            redirect_stdout(sys.stderr),
        ):
            is_clean = self.steps.scan(examined)
            if not is_clean and examined and self.job.is_pipeline:
                # Judge by the current files, as without a cache: a later commit may have removed the value.
                is_clean = self.steps.scan("")
            if not is_clean:
                raise StepError(_("there is personal data that must not be published; see above"))

    def _build(self, *, is_whole: bool = False) -> BuildReport:
        with self.step(_("the build failed; see above"), title=_("Build")):
            report = self.steps.build(is_whole=is_whole)
            if self.job.is_staged and self._cache and self._cache.forget(report.unbuilt):
                # A code host has no earlier pages of such a village, so the county's must not quote them.
                report = self.steps.build(is_whole=False)
        self._owes_audit_site = self.job.builds_audit_site_later
        if report.failures:
            self.console.warn(
                _("cunwu crashed while building some villages (see above); the others were published")
            )
            self.exit_code = CRASHED
        elif report.errors:
            self.console.warn(
                _(
                    "New tables and changes with errors were withheld (see above); "
                    "everything else was published"
                )
            )
        return report

    def _name_unenforced_rules(self) -> None:
        from generator.publish.push.push_rules import unenforced_rules

        with suppress(StepError), self.step(""):  # a broken list of people stops no publication
            for finding in unenforced_rules(self.job.root, is_proposed=False):
                self.console.warn(line_with_file(finding))

    def _verify_history(self) -> None:
        if not (self.job.root / LOG).is_file():
            return
        with (
            self.step(_("verification did not finish; see above"), title=_("Verify")),
            redirect_stdout(sys.stderr),
        ):
            # Skip the lists: one that breaks its commitment is already withheld, and must not block a purge.
            if self.steps.verify(None, skips_lists=True):
                raise StepError(_("the publication log does not match the history; see above"))

    def _switch(self) -> None:
        """Serve the built site unless it is served already. After an error, the symlink shows if it is."""
        before = current_release(self.job.target)
        try:
            with self.step(_("the publishing step stopped; see above"), title=_("Publishing")):
                problems = self._release()
                if any(finding.code in _DAMAGE for finding in problems.findings):
                    self._build(is_whole=True)
                    problems = self._release()
                if problems:
                    raise StepError(_("the check before publishing failed; see above"))
        except StepError:
            if current_release(self.job.target) == before:
                raise
            self.note(
                Outcome.UNVERIFIED,
                _(
                    "an error occurred after the new site went live (see above); "
                    "the administrator should investigate"
                ),
            )
            self._fail()

    def _release(self, *, is_whole: bool = False) -> ReleaseProblems:
        result = self.steps.publish(is_whole=is_whole, pipeline=self._pipeline)
        self._usage = result.usage
        if result.usage:
            report_usage(self.job, result.usage, self.console)
        if isinstance(result, ReleaseProblems):
            return result
        for notice in result.notice.late:
            self.job.add_to_summary(for_user(notice))
        self.outcome = Outcome.PUBLISHED if isinstance(result, PublishResult) else Outcome.UNCHANGED
        return ReleaseProblems()

    def _verify_served(self, advice: str, *, is_hashed: bool) -> bool:
        """Return whether every served file was intact, and publish again if some were damaged."""
        site = str(self.job.target / CURRENT)
        mismatches = self.steps.verify(site, is_hashed=is_hashed)
        if not mismatches:
            return True
        # Do not repair a site that was rolled back, because publishing again would end the rollback.
        if (mismatches & _DAMAGE or _has_cut_log(self.job.target)) and not _is_rolled_back(self.job):
            self._build(is_whole=True)
            if not self._release(is_whole=True) and not self.steps.verify(site):
                self.console.warn(
                    _(
                        "Files on the server were changed or damaged (see above) "
                        "and have been published again: the administrator must find the cause"
                    )
                )
                if self.job.is_night:
                    self._fail()
                return False
        self.note(Outcome.UNVERIFIED, advice)
        return False

    def _compress_pages(self) -> None:
        release = current_release(self.job.target)
        if release is None or not self.job.needs_compressed_pages:
            return
        with self.step(_("the publishing step stopped; see above")):
            finished = self._cache.restore_copies(release) if self._cache else ()
            compress_pages(release, finished)

    def _close_cache(self, cache: SealedCache) -> str:
        """Remove the lists from the cache, and return its seal. Others can read a cache, at any time."""
        job = self.job
        site = job.root / "site"
        with suppress(StepError), self.step(""):
            withhold_lists(site, cache.config, self.console)
            return cache.seal(job.target / CURRENT, is_staged=job.is_staged, has_bucket=bool(job.bucket))
        shutil.rmtree(site, ignore_errors=True)
        return ""

    def _commit_log(self, clone: WorkClone, seal: str, trailers: Mapping[str, str]) -> None:
        job = self.job
        self._has_committed = True
        with self.step(_("the publication log was not committed"), title=_("Register")):
            number = (clone.root / LOG).read_bytes().count(b"\n")
            # After a person publishes to a folder, the code host's pipeline must still run for the commit.
            mark = skip_mark(clone.root) if job.is_pipeline or job.is_server else ""
            trailers = {**trailers, **size_trailers(job, self._usage), **push_trailers(job.host, job.day)}
            commit_lines(clone.root, number, seal, trailers, mark=mark)
            advance_main(clone, job.branch)
        if job.is_staged:
            failure = _(
                "the publication log was not pushed to the main branch. Replace an expired token; if the "
                "branch is protected, allow the push as the manual's guide to hosting says. Then run it again"
            )
        else:
            failure = _("the publication log was not pushed; the administrator must push in {folder}").format(
                folder=job.root
            )
        if clone.origin:
            main = f"refs/heads/{job.branch}"
            with self.step(_("the publication log was not pushed; see above")):
                require_own_commits(clone.root, "origin", main)
            with self.step(failure):
                pushed = push_lines(clone.root, "origin", main)
            if not job.is_server:
                self.console.say(pushed)

    def require_bucket(self) -> None:
        """Raise StepError if the only site is a bucket that cannot be used, so that nothing is logged."""
        if self.job.bucket and self.job.is_staged:
            from generator.publish.deploy.deploy_mirrors import require_bucket

            require_bucket(self, self.job.bucket)

    def update_mirrors(self) -> None:
        """Copy the served release to every mirror, also after a refusal: a list may have expired."""
        job = self.job
        if job.is_staged and not (self.outcome.is_served or self.has_republished):
            # The staged release is not in the log.
            return
        if current_release(job.target) and (job.bucket or has_mirrors(job.target)):
            from generator.publish.deploy.deploy_mirrors import deploy_mirrors

            deploy_mirrors(self)

    def finish_build(self) -> None:
        """Build the audit site and fill the cache, which was postponed so that the pages go live first."""
        try:
            with self.step(_("The audit pages were not updated; see above")):
                failures = self.steps.finish_build().failures if self._owes_audit_site else []
                if failures and self.exit_code != CRASHED:
                    self.exit_code = CRASHED
                    raise HaltError("\n".join(f"{failure.name}\n{failure.reason}" for failure in failures))
        except StepError as error:
            self.console.warn(str(error))
            self._fail()

    def sweep(self, clone: WorkClone) -> None:
        """Remove old commits, releases and copies after a new erasure, and again each night."""
        job = self.job
        is_clean = False
        with suppress(StepError), self.step(""):
            state = _erasures_digest(job.root)
            if not state or (state == clone.note("cunwu-purges") and not job.is_night):
                return
            from generator.publish.erasure.sweep import sweep_county

            if is_clean := sweep_county(job.root, job.target.resolve(), self.console):
                clone.write_note("cunwu-purges", state)
        if not is_clean:
            self._fail()


def _hold_lists(job: DeployJob, tip: str) -> list[str]:
    if job.host is None:
        return []
    # Imported late, because most publications on a server read no table in this process.
    from generator.publish.deploy.hold_lists import hold_lists

    return hold_lists(job, tip)


def _erasures_digest(root: Path) -> str:
    """Return a digest of the files that record purges and erased receipts; "" if there are none."""
    lists = named_lists_folder(root)
    folders = (root, lists, lists.parent) if lists else (root,)
    files = [
        root / ERASED,
        *(file for folder in folders for file in sorted((folder / PURGES).glob("*.json"))),
    ]
    content = b"".join(file.read_bytes() for file in files if file.is_file())
    return hashlib.sha256(content).hexdigest() if content else ""


def _has_cut_log(target: Path) -> bool:
    """Return whether the served log ends before the entry of its own release."""
    served = current_release(target)
    if served is None:
        return False
    return not (served / LOG).is_file() or (served / LOG).read_bytes().count(b"\n") < log_line_number(served)


def _is_rolled_back(job: DeployJob) -> bool:
    last = read_log((job.root / LOG).read_bytes())[0][-1]
    return last.kind == LogKind.ROLLBACK or bool(manifest_in(current_release(job.target)).named(HELD))

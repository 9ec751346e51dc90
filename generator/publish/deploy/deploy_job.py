"""The options of a deployment, and how its failures become an outcome, a message and an exit code."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from generator.core.git.remote.push_outcome import Outcome
from generator.core.language import WordedError, _
from generator.core.system.console import Console
from generator.core.system.crash import CRASHED, print_crash
from generator.core.system.disk_errors import problem_text
from generator.publish.deploy.host_schedule import HostRun
from generator.publish.mirrors.known_mirrors import KnownMirror

if TYPE_CHECKING:
    from generator.publish.mirrors.bucket_client import Bucket

# A file below the county's root. If it exists, the pipeline's last step fails after the site is deployed.
PROBLEMS_NOTE = "build/problems"


class DeployJob(NamedTuple):
    """What to publish where, on which ``day`` in China; ``root`` is a resolved path."""

    root: Path
    target: Path
    day: date
    branch: str = ""  # the main branch; if empty, ``deploy_county`` finds its name
    lists_address: str = ""
    key: Path | str | None = None  # a key's file, or a public key whose private half is in ssh-agent
    tsa_url: str = ""
    site_url: str = ""  # where ``target`` is served, if the server or code host knows
    pages_host: str = ""  # the code host whose Pages serve the site, and limit its size
    summary: Path | None = None  # the file that a code host shows as the summary of the run
    is_takedown: bool = False  # the last publication is repeated without its expired lists
    dropped: tuple[str, ...] = ()  # the slugs of the villages whose live pages a takedown may not keep
    check_format: str = "text"
    is_server: bool = False  # on the county's server, whose hook has scanned each commit
    is_night: bool = False  # nobody watches the output, so any problem that needs a person fails the run
    is_pipeline: bool = False
    is_staged: bool = False  # a code host serves ``target`` later, and only after exit code 0
    is_scheduled: bool = False
    host: HostRun | None = None  # on a code host whose nightly run may stop, or never start
    needs_audit_site: bool = True  # False in a pipeline that only deletes it
    bucket: KnownMirror | None = None  # in a staged job, it takes the place of the code host's Pages
    pauses: tuple[int, ...] = ()  # the seconds to wait before each recheck of a bucket that serves old files

    @property
    def builds_audit_site_at_once(self) -> bool:
        """Return whether the audit site is built with the pages. A code host would throw it away."""
        return self.is_pipeline and self.needs_audit_site and not self.is_staged and not self.is_takedown

    @property
    def builds_audit_site_later(self) -> bool:
        """Return whether the audit site is built after the publication, so that no reader waits for it."""
        return not self.is_pipeline

    @property
    def serves_compressed_copies(self) -> bool:
        """Return whether .gz and .br files are used. GitHub Pages and a bucket's upload ignore them."""
        return not (self.is_staged and (self.bucket or self.pages_host == "github"))

    @property
    def needs_compressed_pages(self) -> bool:
        """Return whether pages need .gz files too. Unlike a web server, GitLab Pages compresses nothing."""
        return self.is_staged and self.pages_host == "gitlab"

    def add_to_summary(self, line: str) -> None:
        """Repeat a line of the run's output in the summary that a code host shows."""
        if self.summary:
            # A failure to write the summary must not fail the publication.
            with suppress(OSError), self.summary.open("a", encoding="utf-8") as summary:
                summary.write(f"{line}\n\n")


@dataclass(frozen=True, slots=True)
class DeployResult:
    """The outcome of a deployment, and its exit code, which is not 0 if a person must investigate."""

    outcome: Outcome
    exit_code: int


class StepError(WordedError):
    """A step has failed and printed the details; the message sums them up."""


class JobRun:
    """One run of a job, and its outcome so far."""

    def __init__(self, job: DeployJob, console: Console) -> None:
        self.job = job
        self.console = console
        self.outcome = Outcome.STARTED
        self.exit_code = 0
        # The job's bucket, once a step has opened it.
        self.bucket: Bucket | None = None

    @contextmanager
    def step(self, failure: str, *, title: str = "") -> Iterator[None]:
        """Print any error of the block, and raise StepError with ``failure`` in its place."""
        if title:
            self.console.begin("== " + title)
        try:
            yield
        except (StepError, BrokenPipeError):
            raise
        except Exception as error:
            problem = problem_text(error)
            if problem is None:
                print_crash()
                self.exit_code = CRASHED
                raise StepError(_("the program crashed; see above")) from None
            self.console.warn(problem)
            raise StepError(failure) from None

    @contextmanager
    def noting(self, outcome: Outcome) -> Iterator[None]:
        """Record ``outcome`` and continue if a step in the block fails."""
        try:
            yield
        except StepError as error:
            self.note(outcome, str(error))

    def note(self, outcome: Outcome, reason: str) -> None:
        """Set a bad outcome, and the message and exit code that agree with it."""
        self.outcome = outcome
        if outcome.is_served:
            message = _("Published, but {reason}")
        else:
            message = _("Not published; the site is unchanged: {reason}")
        self.console.warn(message.format(reason=reason))
        if self.job.is_night or outcome in (Outcome.NOT_PUBLISHED, Outcome.UNLOGGED):
            self._fail()
        elif self.job.is_scheduled and outcome is Outcome.UNVERIFIED:
            self.fail_after_deploying(message.format(reason=reason))

    def fail_after_deploying(self, problem: str) -> None:
        """Leave ``problem`` to the pipeline's last step: a code host deploys only after exit code 0."""
        note = self.job.root / PROBLEMS_NOTE
        note.parent.mkdir(exist_ok=True)
        with note.open("a", encoding="utf-8") as file:
            file.write(f"{problem}\n")

    def _fail(self) -> None:
        self.exit_code = self.exit_code or 1

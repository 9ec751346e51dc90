"""The two roads from a clerk's commit to the page: a server's hooks, and a code host's pipeline.

A road prepares each step and returns its command. The caller times that, alone or against another commit.
"""

from __future__ import annotations

import gzip
import os
import re
import secrets
import shlex
import shutil
import subprocess
import sys
import time
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from generator.core.system.file_stats import RACY_NS
from tests.bench.county import commit_history, refresh_index
from tests.bench.host_jobs import CACHED, host_job
from tests.bench.ledgers import MONTHS, with_marked_row
from tests.bench.measure import RunFailed
from tests.bench.ours import CHANGED, WRITTEN
from tests.bench.tables import language_folders, village_files
from tests.support.publish.buckets import Store
from tests.support.publish.fronts import start_website
from tests.support.web_answers import answering

# The villages, counted once for each language, that are sure to fit into GitHub Pages.
_MOST_ON_GITHUB = 300
_MADE_UP = "made-up"
_NEWEST = f"finance/{MONTHS[-1]}.csv"
_REGISTER = "publications.csv"
_LISTS = "private/content_private"
_IGNORED = "/site/\n/site-audit/\n/build/\n/content_private/\n/.bench-county.json\n"
_GIT_SETTINGS = (
    *(f"GIT_{role}_NAME=bench" for role in ("AUTHOR", "COMMITTER")),
    *(f"GIT_{role}_EMAIL=bench@example.invalid" for role in ("AUTHOR", "COMMITTER")),
    f"GIT_CONFIG_GLOBAL={os.devnull}",
    "GIT_CONFIG_NOSYSTEM=1",
)


class Road(ABC):
    """A clerk's clone of ``county`` in ``folder``; ``late`` villages have yet to hand in their last month.

    ``marks`` has, for each page that a commit changed, words that the page must now show.
    """

    def __init__(self, county: Path, folder: Path, *, late: int = 1, python: str = sys.executable) -> None:
        self.county, self.folder, self.program = county, folder, (python, "-P", "-m", "generator.cli")
        self.clone, self.origin, self.target = folder / "clone", folder / "county.git", folder / "www"
        self.log, self._trace = folder / "step.log", folder / "git.trace"
        self.marks = {"/": "</html>"}
        self._villages = [file.parent.relative_to(county) for file in village_files(county)]
        self._late, self._commits = self._villages[-late:], 0
        shutil.rmtree(folder, ignore_errors=True)
        self._write_clone()
        self._install()

    @abstractmethod
    def _install(self) -> None:
        """Make the repository that the clerk pushes to, and put the lists where this road finds them."""

    @abstractmethod
    def prepare(self) -> list[str]:
        """Return the command that publishes the clerk's commits."""

    def correct(self) -> None:
        """Commit other words for one row of a published ledger."""
        self._commit_ledgers(self._villages[-1:], CHANGED)

    def hand_in(self, count: int = 1) -> None:
        """Commit the last month's ledger, with its line in the register, for ``count`` late villages."""
        villages = [self._late.pop() for _ in range(count)]
        for village in villages:
            for name in (_NEWEST, _REGISTER):
                shutil.copyfile(self.county / village / name, self.clone / village / name)
        self._commit_ledgers(villages, _NEWEST)

    def require_published(self) -> None:
        """Raise RunFailed unless the pages show the last commit: a push succeeds even where they do not."""
        for address, mark in self.marks.items():
            if mark not in self._page(address):
                raise RunFailed(
                    f"{address} is not published:\n{self.log.read_text(encoding='utf-8')[-2000:]}"
                )

    def _page(self, address: str) -> str:
        page = self.target / f"current{address}index.html"
        return page.read_text(encoding="utf-8") if page.is_file() else ""

    def git_processes(self) -> int:
        """Return how many git processes the last command ran."""
        return self._trace.read_bytes().count(b"trace: built-in: git ")

    def _traced(self, *words: str | Path) -> list[str]:
        self._trace.write_bytes(b"")
        return isolated(f"GIT_TRACE={self._trace}", *words)

    def _write_clone(self) -> None:
        shutil.copytree(
            self.county, self.clone, ignore=shutil.ignore_patterns(".git", "content_private", *WRITTEN)
        )
        _replace_line(
            self.clone / "site_config/county.yaml", '"private_content":', f"private_content: ../{_LISTS}\n"
        )
        for village in self._late:
            (self.clone / village / _NEWEST).unlink()
            _replace_line(self.clone / village / _REGISTER, f"财务收支,{MONTHS[-1]},", "")
        (self.clone / ".gitignore").write_text(_IGNORED, encoding="utf-8")
        commit_history(self.clone)

    def _commit_ledgers(self, villages: list[Path], name: str) -> None:
        run("git", "-C", self.clone, "pull", "--ff-only", self.origin, "main")
        self._commits += 1
        mark = f"（推送{self._commits}）"
        for village in villages:
            _mark_row(self.clone / village / name, mark)
        self.marks = {f"/{village.name}/{name.removesuffix('.csv')}/": mark for village in villages}
        _commit(self.clone)


class Server(Road):
    """A server that ``cunwu install-server`` set up, without a desk; the command is the clerk's push."""

    @property
    def work(self) -> Path:
        """Return the clone in which the server builds."""
        return self.folder / "county-work" / "county"

    def _install(self) -> None:
        lists = self.work.parent / _LISTS
        shutil.copytree(self.county / "content_private", lists)
        refresh_index(lists)
        run(*self.program, "install-server", self.origin, self.target, "--no-rules", "--no-night")

    def prepare(self) -> list[str]:
        return self._traced("git", "-C", self.clone, "push", self.origin, "main")


class Pipeline(Road):
    """The publishing job on ``host``: a fresh clone, the last run's cache, no lists yet, and an empty target.

    The workflow and its scripts are those of the program that ``python`` runs. A job on GitLab asks ``api``
    for its schedule; see ``gitlab_api``.
    """

    def __init__(
        self, county: Path, folder: Path, host: str, *, api: str = "", python: str = sys.executable
    ) -> None:
        self._templates = _templates_of(python)
        self._job = host_job(host, self._templates)
        self._api = api
        super().__init__(county, folder, python=python)
        self.target = (self.work / self._job.target).resolve()
        self._variables = dict(self._job.variables)
        if host == "github" and len(self._villages) * len(language_folders(county)) > _MOST_ON_GITHUB:
            # The program would refuse this site, because GitHub's limit cannot be raised.
            del self._variables["CUNWU_PAGES"]

    @property
    def work(self) -> Path:
        """Return the clone in which the job runs."""
        return self.folder / "runner" / "county"

    def _install(self) -> None:
        lists = self.folder / _LISTS
        shutil.copytree(self.county / "content_private", lists, ignore=shutil.ignore_patterns(".git"))
        commit_history(lists.parent)
        (self.clone / "ci").mkdir(exist_ok=True)
        for name in ("publish.sh", "clean.sh"):
            shutil.copyfile(self._templates / name, self.clone / "ci" / name)
        if self._job.variables["CUNWU_PAGES"] == "gitlab":
            # A large county needs a GitLab whose default limit was raised.
            with (self.clone / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
                settings.write("size_limit_mb: 100000\n")
        _commit(self.clone)
        run("git", "init", "--bare", "--initial-branch=main", self.origin)

    def prepare(self) -> list[str]:
        runner, former = self.folder / "runner", self.folder / "former-runner"
        run("git", "-C", self.clone, "push", self.origin, "main")
        if runner.exists():
            runner.rename(former)
        run("git", "clone", self.origin, self.work)
        # Copied, not moved: a restored file has its old time, but another inode.
        for cached in CACHED if former.exists() else ():
            shutil.copytree(former / "county" / cached, self.work / cached)
        shutil.rmtree(former, ignore_errors=True)
        # A real job installs the program meanwhile, and a build caches nothing about brand-new files.
        time.sleep(RACY_NS / 1e9)
        job = (
            f"--chdir={self.work}",
            "CI=true",
            f"CUNWU={shlex.join(self.program)}",
            f"CUNWU_PRIVATE={self.folder / 'private'}",
            f"CI_API_V4_URL={self._api}",
            f"CUNWU_COMMENT={_MADE_UP}",
            *(f"{name}={text}" for name, text in self._variables.items()),
        )
        return self._traced("env", *job, "sh", "ci/publish.sh", self.target)

    def prepare_delivery(self) -> list[str]:
        """Return the command for the rest of the job that has just published. It removes the target."""
        script = f"cd {shlex.quote(str(self.work))}\n{self._job.delivery}"
        return isolated(f"RUNNER_TEMP={self.work.parent}", "bash", "-eo", "pipefail", "-c", script)


class BucketPipeline(Pipeline):
    """GitHub's job with a bucket, on the S3 service at ``endpoint``."""

    def __init__(self, county: Path, folder: Path, *, endpoint: str, python: str) -> None:
        import boto3

        client = boto3.client(
            "s3", endpoint_url=endpoint, aws_access_key_id=_MADE_UP, aws_secret_access_key=_MADE_UP
        )
        self._store = Store(endpoint, f"county-{secrets.token_hex(6)}", client)
        client.create_bucket(Bucket=self._store.name)
        self._store.make_public()
        super().__init__(county, folder, "github", python=python)
        self._variables |= {
            "CUNWU_BUCKET": f"s3://{self._store.name}",
            "CUNWU_ENDPOINT": self._store.service,
            "AWS_ACCESS_KEY_ID": _MADE_UP,
            "AWS_SECRET_ACCESS_KEY": _MADE_UP,
            "AWS_EC2_METADATA_DISABLED": "true",
        }

    def _install(self) -> None:
        super()._install()
        # The job reads its upload back from the site's address.
        address = f"{start_website(self._store.service).address}/{self._store.name}/"
        _replace_line(self.clone / "site_config/county.yaml", '"site_url":', f"site_url: {address}\n")
        _commit(self.clone)

    def require_published(self) -> None:
        super().require_published()
        output = self.log.read_text(encoding="utf-8")
        if "cunwu-status: published" not in output:
            raise RunFailed(f"the upload was not verified:\n{output[-2000:]}")

    def _page(self, address: str) -> str:
        stored = self._store.client.get_object(Bucket=self._store.name, Key=f"{address[1:]}index.html")
        return gzip.decompress(stored["Body"].read()).decode()


@contextmanager
def gitlab_api() -> Iterator[str]:
    """Yield the address of an API that reports a nightly schedule, without which no list goes online."""

    def answer(request: BaseHTTPRequestHandler) -> None:
        request.send_response(200)
        request.end_headers()
        request.wfile.write(b'[{"ref": "main", "cron": "17 4 * * *", "active": true}]')

    with answering(answer) as address:
        yield address.rstrip("/")


def _templates_of(python: str) -> Path:
    """Return the folder that has the workflows of the program that ``python`` runs."""
    command = isolated(python, "-P", "-c", "import generator; print(generator.__path__[0])")
    package = Path(subprocess.check_output(command, text=True).strip())
    (workflow,) = package.rglob("gitlab.yml")
    return workflow.parent


def run(*command: str | Path) -> None:
    """Run a command that is not measured; raises RunFailed."""
    done = subprocess.run(isolated(*command), capture_output=True, text=True, check=False)
    if done.returncode:
        raise RunFailed((done.stdout + done.stderr)[-2000:])


def isolated(*words: str | Path) -> list[str]:
    """Return a command that no setting of the caller's git, Python or CI reaches."""
    unset = (f"-u{name}" for name in os.environ if name.startswith(("GIT", "CUNWU", "CI", "PYTHON")))
    return ["env", *unset, *_GIT_SETTINGS, *map(str, words)]


def _commit(folder: Path) -> None:
    run("git", "-C", folder, "add", "--all")
    run("git", "-C", folder, "commit", "--message", "bench county")


def _replace_line(path: Path, start: str, line: str) -> None:
    text = re.sub(rf"(?m)^{re.escape(start)}.*\n", line, path.read_text(encoding="utf-8"))
    path.write_text(text, encoding="utf-8")


def _mark_row(path: Path, mark: str) -> None:
    path.write_bytes(with_marked_row(path.read_text(encoding="utf-8"), mark).encode())

"""The executor that runs a build's jobs on the workers of a Dask cluster."""

from __future__ import annotations

import os
import secrets
import socket
import threading
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import CancelledError
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import groupby
from pathlib import Path
from typing import Any, Protocol, cast

from generator.core.config.county_config import load_config
from generator.core.git.checkouts import clone_at
from generator.core.git.run_git import git_output
from generator.core.language import _, join_list
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import SET_UP_PATHS
from generator.core.values.village import Township
from generator.publish.builder.audit_step import AuditStep
from generator.publish.builder.digests import config_digest
from generator.publish.builder.jobs import BuildContext, BuildFailure, BuildResult, Result, VillageJob
from generator.publish.builder.village_builder import VillageBuilder

_FAILURE_LIMIT = 3
# Dask fails every task queued on a worker that dies, so only a repeated death is the village's own fault.
_KILLED_WORKER_PENALTY = 2
_RESTART_TIMEOUT = 30
# The largest number of villages in one batch.
LARGEST = 24

_lock = threading.Lock()
_builders: dict[WorkerConfig, VillageBuilder] = {}


@dataclass(slots=True)
class _Batch:
    """A running batch: its name at the scheduler, its jobs, and its failure score (``strikes``)."""

    name: str
    tasks: tuple[VillageJob, ...]
    strikes: int = 0


@dataclass(slots=True)
class DaskExecutor:
    """Runs jobs on the workers of ``scheduler`` ("tcp://host:port", "tls://…").

    Workers read the county at the same path as this machine or, with ``remote``, from that git repository at
    this machine's HEAD. When no batch finishes for ``timeout`` seconds, busy workers are restarted and their
    villages submitted one by one. ``portion`` is the batch size, ``arrival`` the seconds to wait for
    scheduler and workers. ``notify`` receives warnings; a worker calls ``deliver`` with each village that it
    built.
    """

    scheduler: str
    remote: str = ""
    timeout: float = 600
    portion: int = LARGEST
    arrival: float = 30
    notify: Callable[[str], None] = field(default=lambda text: None)
    deliver: UploadHook | None = None

    def run_jobs(self, tasks: Sequence[VillageJob], context: BuildContext) -> Iterator[Result]:
        """Yield the result of each job; raises SetupError where the cluster cannot be used, or is lost.

        Villages that were finished until then need not be built again.
        """
        if not tasks:
            return
        worker_config = self._worker_config(context)
        with self._client() as client, client.as_current():
            run = _DaskRun(client, worker_config, self.timeout, self.notify)
            try:
                yield from run.run_jobs(shards_of(tasks, self.portion))
            except Exception as error:
                from distributed.comm.core import CommClosedError

                # Dask raises different errors for a lost scheduler, depending on the call that notices it, so
                # check the client's status too.
                if not isinstance(error, CancelledError | CommClosedError) and client.status == "running":
                    raise
                raise SetupError(
                    _(
                        "The connection to the scheduler was lost. Finished work is kept; "
                        "run the command again to resume"
                    )
                ) from error

    def _client(self) -> Any:
        try:
            from distributed import Client
        except ImportError as error:
            raise SetupError(
                _("To use several machines, install: pip install 'cunwu-….whl[cluster]'")
            ) from error
        try:
            client: Any = cast(Any, Client)(self.scheduler, timeout=self.arrival, set_as_default=False)
        except (OSError, ValueError) as error:
            raise SetupError(
                _(
                    "Cannot reach the scheduler {scheduler}: "
                    "check that it is running and that the address is right"
                ).format(scheduler=self.scheduler)
            ) from error
        try:
            client.wait_for_workers(1, timeout=self.arrival)
        except TimeoutError as error:
            client.close()
            raise SetupError(
                _("The scheduler {scheduler} has no workers").format(scheduler=self.scheduler)
            ) from error
        return client

    def _worker_config(self, context: BuildContext) -> WorkerConfig:
        if not self.remote:
            return brief_of(context, deliver=self.deliver)
        root, settings = context.config.root, context.config.settings
        repo_root = git_output(root, "rev-parse", "--show-toplevel")
        commit = git_output(root, "rev-parse", "--verify", "--quiet", "HEAD")
        if (
            not repo_root
            or not commit
            or git_output(settings.content, "rev-parse", "--show-toplevel") != repo_root
        ):
            raise SetupError(
                _("With --content-from, the county's whole folder must be in one git repository")
            )
        private = settings.private_content
        if private is not None and private.is_relative_to(root) and private.parent != root:
            raise SetupError(
                _(
                    "With --content-from, the private folder must be directly in the county's folder, "
                    "or outside it"
                )
            )
        read = [str(settings.content), *(str(root / name) for name in SET_UP_PATHS)]
        if git_output(root, "status", "--porcelain", "--untracked-files=all", "--", *read):
            raise SetupError(
                _(
                    "There are uncommitted changes. "
                    "Workers build from the repository, so commit before you build"
                )
            )
        location = str(root.relative_to(repo_root))
        return brief_of(context, remote=self.remote, commit=commit, location=location, deliver=self.deliver)


@dataclass(slots=True)
class _DaskRun:
    """One build on a cluster, with the batches that are still running."""

    client: Any
    worker_config: WorkerConfig
    timeout: float
    notify: Callable[[str], None]
    running: dict[Any, _Batch] = field(default_factory=dict)

    def run_jobs(self, shards: Iterable[tuple[VillageJob, ...]]) -> Iterator[Result]:
        import distributed

        wait = cast(Any, distributed.wait)
        build = secrets.token_hex(4)
        for number, batch in enumerate(shards):
            self._submit(_Batch(f"cunwu-{build}-{number}", batch))
        try:
            while self.running:
                try:
                    done = wait(list(self.running), timeout=self.timeout, return_when="FIRST_COMPLETED").done
                except TimeoutError:
                    yield from self._restart_stuck_workers()
                    continue
                for future in sorted(done, key=lambda future: future.key):
                    yield from self._collect(future)
        finally:
            if self.client.status == "running":
                self.client.cancel(list(self.running), force=True)

    def _submit(self, batch: _Batch) -> None:
        future = self.client.submit(
            run_batch_on_worker,
            self.worker_config,
            batch.tasks,
            key=f"{batch.name}-{batch.strikes}",
            pure=False,
        )
        self.running[future] = batch

    def _collect(self, future: Any) -> Iterator[Result]:
        from distributed.scheduler import KilledWorker

        batch = self.running.pop(future)
        try:
            yield from future.result()
        except KilledWorker:
            reason = _("The worker for this village crashed repeatedly; there may be too little memory")
            yield from self._retry(batch, reason, batch.strikes + _KILLED_WORKER_PENALTY)

    def _retry(self, batch: _Batch, reason: str, failures: int) -> Iterator[Result]:
        """Resubmit a failed batch village by village, and give up on a village that has failed too often."""
        if len(batch.tasks) > 1:
            for number, job in enumerate(batch.tasks):
                self._submit(_Batch(f"{batch.name}-{number}", (job,)))
        elif failures >= _FAILURE_LIMIT:
            village = batch.tasks[0].village
            yield BuildFailure(village.slug, village.name, reason)
        else:
            self._submit(_Batch(batch.name, batch.tasks, failures))

    def _restart_stuck_workers(self) -> Iterator[Result]:
        """Restart the busy workers and resubmit their batches."""
        worker_of = {str(key): worker for worker, keys in self.client.processing().items() for key in keys}
        stuck = [(future, worker_of[future.key]) for future in self.running if future.key in worker_of]
        if not stuck:
            self._require_workers()
            return
        hosts = sorted({worker for _future, worker in stuck})
        self.notify(
            _("Nothing happened for {seconds:.0f} seconds; restarting: {workers}").format(
                seconds=self.timeout, workers=join_list(hosts)
            )
        )
        again = [self.running.pop(future) for future, _worker in stuck]
        self.client.cancel([future for future, _worker in stuck], force=True)
        self.client.restart_workers(hosts, timeout=_RESTART_TIMEOUT, raise_for_error=False)
        reason = _("Not finished after {seconds:.0f} seconds").format(seconds=self.timeout)
        for batch in again:
            yield from self._retry(batch, reason, batch.strikes + 1)

    def _require_workers(self) -> None:
        if self.client.scheduler_info()["workers"]:
            return
        raise SetupError(
            _(
                "All workers have disconnected. Finished work is kept; "
                "connect workers and run the command again to resume"
            )
        )


def run_batch_on_worker(worker_config: WorkerConfig, tasks: Sequence[VillageJob]) -> list[Result]:
    """Run a batch on the current Dask worker, which clones into its own local folder."""
    from distributed import get_worker

    return run_batch(worker_config, tasks, str(Path(get_worker().local_directory) / "cunwu"))


class UploadHook(Protocol):
    """Uploads a finished village; it must be picklable and hashable, as part of a WorkerConfig."""

    def __call__(self, site: Path, slug: str) -> int:
        """Return how many objects of the village below ``site`` were uploaded; raises SetupError."""
        ...


@dataclass(frozen=True, slots=True)
class WorkerConfig:
    """What a remote worker needs to make its own VillageBuilder."""

    root: str  # a shared folder, or the county's path in the repository ``remote``
    remote: str  # a git repository, or "" for a shared folder
    commit: str
    private_content: str  # "" for none; never in the repository
    private_place: str  # the private content folder, relative to the county
    receipts: str  # "" for none; never in the repository
    needed: tuple[str, ...]  # the folders that the worker must be able to see
    setup: str  # the digest that the worker's own configuration must have
    as_of: date
    output: str
    states: str
    townships: tuple[Township, ...]
    deliver: UploadHook | None = None  # called with each village that was built
    today: date | None = None
    audit_step: AuditStep = field(kw_only=True)


def brief_of(
    context: BuildContext,
    *,
    remote: str = "",
    commit: str = "",
    location: str = "",
    deliver: UploadHook | None = None,
) -> WorkerConfig:
    """Return the settings that remote workers need; ``location`` is the county's path in the repository."""
    settings = context.config.settings
    shared = (settings.private_content, settings.receipts)
    needed = tuple(str(folder) for folder in shared if folder is not None and folder.is_dir())
    return WorkerConfig(
        root=location if remote else str(context.config.root),
        remote=remote,
        commit=commit,
        private_content=str(settings.private_content or ""),
        private_place=os.path.relpath(settings.private_content or "", context.config.root),
        receipts=str(settings.receipts or ""),
        needed=needed,
        setup=context.setup,
        as_of=context.as_of,
        today=context.today,
        audit_step=context.audit_step,
        output=str(context.output),
        states=str(context.states),
        townships=context.townships,
        deliver=deliver,
    )


def shards_of(tasks: Sequence[VillageJob], largest: int = LARGEST) -> Iterator[tuple[VillageJob, ...]]:
    """Yield the jobs township by township, in batches of at most ``largest`` villages."""
    ordered = sorted(tasks, key=lambda job: job.village.folder)
    for _township, group in groupby(ordered, key=lambda job: job.village.folder.partition("/")[0]):
        jobs = tuple(group)
        for start in range(0, len(jobs), largest):
            yield jobs[start : start + largest]


def run_batch(worker_config: WorkerConfig, tasks: Sequence[VillageJob], scratch: str) -> list[Result]:
    """Build the villages of one batch in this process; ``scratch`` is the process's own folder.

    A batch may run twice when its first worker was lost: the output is the same, and unfinished files are
    removed. Raises SetupError where this machine cannot see the county.
    """
    with _lock:
        builder = _builders.get(worker_config)
        if builder is None:
            builder = _open(worker_config, Path(scratch))
            _builders.clear()
            _builders[worker_config] = builder
        return [_uploaded(builder.attempt(job), worker_config) for job in tasks]


def _uploaded(result: Result, worker_config: WorkerConfig) -> Result:
    """Upload a newly built village where the build asks for that, and count the objects in the result."""
    if worker_config.deliver is None or not isinstance(result, BuildResult) or not result.pages:
        return result
    return replace(result, staged=worker_config.deliver(Path(worker_config.output), result.slug))


def _open(worker_config: WorkerConfig, scratch: Path) -> VillageBuilder:
    root = _root(worker_config, scratch)
    _require(root / "site_config")
    for folder in worker_config.needed:
        _require(Path(folder))
    config = load_config(root)
    setup_digest = config_digest(root)
    if setup_digest != worker_config.setup:
        raise SetupError(
            _(
                "The program or the settings on worker {host} differ from those here: "
                "install the same version on both and run it again"
            ).format(host=socket.gethostname())
        )
    settings = replace(
        config.settings,
        private_content=Path(worker_config.private_content) if worker_config.private_content else None,
        receipts=Path(worker_config.receipts) if worker_config.receipts else None,
    )
    return VillageBuilder(
        BuildContext(
            replace(config, settings=settings),
            setup_digest,
            worker_config.as_of,
            Path(worker_config.output),
            Path(worker_config.states),
            worker_config.townships,
            writer=f"{socket.gethostname()}-{os.getpid()}",
            today=worker_config.today,
            audit_step=worker_config.audit_step,
        )
    )


def _root(worker_config: WorkerConfig, scratch: Path) -> Path:
    if not worker_config.remote:
        return Path(worker_config.root)
    root = clone_at(worker_config.remote, worker_config.commit, scratch) / worker_config.root
    if worker_config.private_content and not (root / worker_config.private_place).exists():
        # The settings give the private folder relative to the county, so link that path in the worker's clone
        # to the shared folder.
        path = Path(os.path.normpath(root / worker_config.private_place))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.symlink_to(worker_config.private_content)
    return root


def _require(folder: Path) -> None:
    if not folder.is_dir():
        raise SetupError(
            _(
                "Worker {host} cannot access the folder {folder}; "
                "put it in a shared directory that has the same path on every machine"
            ).format(host=socket.gethostname(), folder=folder)
        )

"""Splits a build's jobs into batches by township, and runs a batch on another machine."""

from __future__ import annotations

import os
import socket
import threading
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import groupby
from pathlib import Path
from typing import Protocol

from generator.builder.digests import config_digest
from generator.builder.jobs import BuildContext, BuildResult, Result, VillageJob
from generator.builder.village_builder import VillageBuilder
from generator.config.county_config import load_config
from generator.git.checkouts import clone_at
from generator.messages import _
from generator.model.finding import SetupError
from generator.model.village import Township

LARGEST = 24

_lock = threading.Lock()
_builders: dict[WorkerConfig, VillageBuilder] = {}


class UploadHook(Protocol):
    """Uploads a finished village; it must be picklable and hashable, as part of a WorkerConfig."""

    def __call__(self, site: Path, slug: str) -> int:
        """Return how many objects of the village below ``site`` were brought; raises SetupError."""
        ...


@dataclass(frozen=True, slots=True)
class WorkerConfig:
    """What a remote worker needs to make its own VillageBuilder.

    ``root`` is a shared folder or, where ``remote`` names a git repository, the county's path in it at
    ``commit``. ``private_content`` and ``receipts`` ("" for none) are never in that repository; the worker
    must see the folders in ``needed``. ``private_place`` is the private root relative to the county. The
    worker's own configuration must have the digest ``setup``. It calls ``deliver`` with each village built.
    """

    root: str
    remote: str
    commit: str
    private_content: str
    private_place: str
    receipts: str
    needed: tuple[str, ...]
    setup: str
    as_of: date
    output: str
    states: str
    townships: tuple[Township, ...]
    deliver: UploadHook | None = None
    today: date | None = None


def brief_of(
    order: BuildContext,
    *,
    remote: str = "",
    commit: str = "",
    place: str = "",
    deliver: UploadHook | None = None,
) -> WorkerConfig:
    """Return ``order`` for remote workers; ``place`` is the county's path in the repository."""
    settings = order.config.settings
    shared = (settings.private_content, settings.receipts)
    return WorkerConfig(
        root=place if remote else str(order.config.root),
        remote=remote,
        commit=commit,
        private_content=str(settings.private_content or ""),
        private_place=os.path.relpath(settings.private_content or "", order.config.root),
        receipts=str(settings.receipts or ""),
        needed=tuple(str(folder) for folder in shared if folder is not None and folder.is_dir()),
        setup=order.setup,
        as_of=order.as_of,
        today=order.today,
        output=str(order.output),
        states=str(order.states),
        townships=order.townships,
        deliver=deliver,
    )


def shards_of(tasks: Sequence[VillageJob], largest: int = LARGEST) -> Iterator[tuple[VillageJob, ...]]:
    """Yield the jobs township by township, in batches of at most ``largest`` villages."""
    ordered = sorted(tasks, key=lambda job: job.village.folder)
    for _township, group in groupby(ordered, key=lambda job: job.village.folder.partition("/")[0]):
        jobs = tuple(group)
        for start in range(0, len(jobs), largest):
            yield jobs[start : start + largest]


def run_batch(brief: WorkerConfig, tasks: Sequence[VillageJob], scratch: str) -> list[Result]:
    """Build the villages of one batch in this process; ``scratch`` is the process's own folder.

    A batch may run twice when its first worker was lost: the output is the same, and unfinished files are
    removed. Raises SetupError where this machine cannot see the county.
    """
    with _lock:
        builder = _builders.get(brief)
        if builder is None:
            builder = _open(brief, Path(scratch))
            _builders.clear()
            _builders[brief] = builder
        return [_delivered(builder.attempt(job), brief) for job in tasks]


def _delivered(result: Result, worker_config: WorkerConfig) -> Result:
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
    setup = config_digest(root)
    if setup != worker_config.setup:
        raise SetupError(
            _("工作机 {host} 上的程序或者设置，和发出任务的机器不一样：两边装同一个版本，再运行一次").format(
                host=socket.gethostname()
            )
        )
    settings = replace(
        config.settings,
        private_content=Path(worker_config.private_content) if worker_config.private_content else None,
        receipts=Path(worker_config.receipts) if worker_config.receipts else None,
    )
    return VillageBuilder(
        BuildContext(
            replace(config, settings=settings),
            setup,
            worker_config.as_of,
            Path(worker_config.output),
            Path(worker_config.states),
            worker_config.townships,
            writer=f"{socket.gethostname()}-{os.getpid()}",
            today=worker_config.today,
        )
    )


def _root(worker_config: WorkerConfig, scratch: Path) -> Path:
    if not worker_config.remote:
        return Path(worker_config.root)
    root = clone_at(worker_config.remote, worker_config.commit, scratch) / worker_config.root
    if worker_config.private_content and not (root / worker_config.private_place).exists():
        # The settings name a place relative to the county's folder: there it must lead to the lists.
        place = Path(os.path.normpath(root / worker_config.private_place))
        place.parent.mkdir(parents=True, exist_ok=True)
        place.symlink_to(worker_config.private_content)
    return root


def _require(folder: Path) -> None:
    if not folder.is_dir():
        raise SetupError(
            _("工作机 {host} 上看不到文件夹 {folder}：把它放在每台机器都能用同一路径打开的共享目录里").format(
                host=socket.gethostname(), folder=folder
            )
        )

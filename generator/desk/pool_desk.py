"""Starts the web application's pool of worker processes, and runs the application inside each of them.

The "request process" is the main one, which receives the HTTP requests. A pool process runs the same routes,
with caches of its own. It reads records and git itself. Drafts, deletions and all writes to git stay with the
request process, so killing a pool process leaves none of them half done.

A route does not know where it runs. A pool process reaches the request process's objects through a pipe, so
it can call their methods but not read their attributes. Mark a method of ``SubmissionService`` that writes
with ``@by_writer``. After personal data is erased, or the display period of a list of persons ends, the
processes are replaced, so that no list stays in their memory.
"""

from __future__ import annotations

import gc
import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import cast

from flask import Flask

from generator.core.values.village import Village
from generator.desk.app import BODY_LIMIT, create_app
from generator.desk.forwarding.forwarded_request import ForwardedRequest, ForwardedResponse
from generator.desk.pool.channel import RemoteObject
from generator.desk.pool.process_pool import RequestPool
from generator.desk.stores.record_status import VillageStatus
from generator.desk.web.app_context import AppContext
from generator.desk.web.county_desk import CountyDesk
from generator.ocr.reader import use_models

# A hundred clerks and their reviewers can each wait for one request.
MOST_JOBS = 200
# A job may keep a request thread waiting, so there are threads to spare for the pages that need no pool.
REQUEST_THREADS = MOST_JOBS + 50
# A busy process needs up to 250 MB, and the whole desk should fit in 1 GB.
_MOST_PROCESSES = 3
# As in the request process, whose command line sets it.
_GC_THRESHOLD = 50_000


@contextmanager
def running_pool(context: AppContext) -> Iterator[None]:
    """Within the block, a pool of processes does the desk's heavy work, and one thread does its writes."""
    context.office.workspace.writer.start()
    pool = context.pool = RequestPool(
        _DeskPlan.of(context).open,
        context,
        size=_pool_size(context),
        most_jobs=MOST_JOBS,
        most_bytes=BODY_LIMIT,
    )
    try:
        yield
    finally:
        pool.close()


def _pool_size(context: AppContext) -> int:
    if context.county_desk is None:
        return 1
    # One more than there are cores, because a process is idle while it waits for the writer or for git.
    return min((os.cpu_count() or 1) + 1, _MOST_PROCESSES)


@dataclass(frozen=True, slots=True)
class _DeskPlan:
    """What a new process needs to open the same desk. The desk of one PC has no ``address``."""

    root: Path
    home: Path
    address: str = ""
    site: Path | None = None
    server_gate: tuple[str, ...] = ()

    @classmethod
    def of(cls, context: AppContext) -> _DeskPlan:
        desk = context.county_desk
        if desk is None:
            return cls(context.root, context.home)
        return cls(context.root, context.home, desk.address, desk.site, desk.server_gate)

    def open(self, owner: RemoteObject) -> PoolDesk:
        return PoolDesk(self, cast(AppContext, owner))


class PoolDesk:
    """The methods that jobs call in a pool process. ``owner`` is the request process's context."""

    def __init__(self, plan: _DeskPlan, owner: AppContext) -> None:
        self._plan = plan
        self._owner = owner

    def prepare(self) -> None:
        """Load the county and the application before the first job."""
        gc.set_threshold(_GC_THRESHOLD)
        self._app.jinja_env.get_template("base.html.j2")
        # Everything loaded so far lives until the end, so the garbage collector may skip it.
        gc.freeze()

    def answer(self, request: ForwardedRequest) -> ForwardedResponse:
        """Return the response to a request."""
        context = self._context
        context.office.workspace.look_for_changes()
        use_models(context.counties.last().config.settings.ocr_models)
        return request.answered_by(self._app)

    def village_status(self, village: Village, day: date) -> VillageStatus:
        """Return the status of a village's records on ``day``; raises SetupError."""
        context = self._context
        context.office.workspace.look_for_changes()
        return context.statuses.status(village, context.whole_county(), day)

    @cached_property
    def _context(self) -> AppContext:
        """Return this process's context. While the settings are broken, each job raises SetupError."""
        plan = self._plan
        county_desk = None
        if plan.address:
            county_desk = CountyDesk.open(plan.address, plan.home, plan.site, plan.server_gate)
        return AppContext.in_pool(plan.root, plan.home, self._owner, county_desk)

    @cached_property
    def _app(self) -> Flask:
        return create_app(self._context)

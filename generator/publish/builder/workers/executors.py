"""The interface of an executor, and the executor that uses this machine's cores."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import TYPE_CHECKING, NamedTuple, Protocol

from generator.core.language import _
from generator.publish.builder.jobs import BuildContext, BuildFailure, Result, VillageJob

if TYPE_CHECKING:
    from generator.publish.builder.village_builder import VillageBuilder


class BuildExecutor(Protocol):
    """Runs the jobs of a build, on this machine or on others."""

    def run_jobs(self, tasks: Sequence[VillageJob], context: BuildContext) -> Iterator[Result]:
        """Yield the result of each job, in any order; raises SetupError."""
        ...


class ProcessPool(NamedTuple):
    """Runs jobs in ``workers`` local processes, or in the calling process if there are only a few jobs."""

    workers: int

    def run_jobs(self, tasks: Sequence[VillageJob], context: BuildContext) -> Iterator[Result]:
        """Yield the result of each job; a job whose process dies is a failure of its village."""
        if not tasks:
            return
        # Imported here so that a build without jobs does not load the readers and templates.
        from generator.core.system.gc_pause import skip_loaded_objects
        from generator.core.system.parallel_map import parallel_map
        from generator.publish.builder.village_builder import VillageBuilder
        from generator.render.mkdocs.page_renderer import PageRenderer

        # Load shared modules once, before the workers fork.
        # A village that was never built has no root hash in its cache entry.
        has_new_village = not all(job.former.root for job in tasks)
        if has_new_village:
            config = context.config
            PageRenderer(config.root, config.settings, context.templates, context.setup).preload()
        if context.has_audit_site or (context.is_audit_next and has_new_village):
            context.audit_step.preload()
        skip_loaded_objects()
        yield from parallel_map(
            _attempt,
            tasks,
            workers=self.workers,
            make_state=partial(VillageBuilder, context),
            lost=_interrupted,
        )


class SomeVillages(NamedTuple):
    """Has ``executor`` build the villages whose folders are among ``paths``, and leaves the others out."""

    executor: BuildExecutor
    paths: Sequence[str]

    def run_jobs(self, tasks: Sequence[VillageJob], context: BuildContext) -> Iterator[Result]:
        """Yield the results of the jobs whose village folders are among ``paths``; skip the other jobs."""
        content = context.config.display_path(context.config.settings.content)
        wanted = [job for job in tasks if f"{content}/{job.village.folder}" in self.paths]
        return self.executor.run_jobs(wanted, context)


def _attempt(builder: VillageBuilder, job: VillageJob) -> Result:
    return builder.attempt(job)


def _interrupted(job: VillageJob) -> BuildFailure:
    return BuildFailure(
        job.village.slug,
        job.village.name,
        _("A worker process stopped, possibly because it ran out of memory"),
    )

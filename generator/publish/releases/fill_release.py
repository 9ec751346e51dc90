"""Copies and checks each new village of a release in one go, while its bytes are in memory.

A village's files go into a "tree", a folder that releases link to. "Lists" are lists of persons, which are
public for a limited time.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from functools import partial
from pathlib import Path
from typing import NamedTuple

from generator.core.config.county_config import CountyConfig
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import Finding, Place
from generator.publish.display_periods import PublicationRegisters, lists_on_display
from generator.publish.releases.check_release import (
    ReleaseProblems,
    Scan,
    TreeTask,
    check_tree,
    portal_problems,
    tree_tasks,
    unlisted_files,
)
from generator.publish.releases.pipeline_site import PipelineSite
from generator.publish.releases.stage_release import StagedRelease, fill_tree, move_tree
from generator.publish.serving_rules import temporary_lists
from generator.publish.storage.village_trees import VillageTree
from generator.read.folders.find_files import County


class ReleaseRules(NamedTuple):
    """The inputs for checking a site that was built for the date ``as_of``.

    ``digest`` identifies the privacy rules that ``scan`` applies. Outside a pipeline, ``pipeline`` is empty.
    """

    config: CountyConfig
    county: County
    scan: Scan
    digest: str
    as_of: date
    pipeline: PipelineSite


def fill_release(staged: StagedRelease, site: Path, rules: ReleaseRules, today: date) -> ReleaseProblems:
    """Put the new villages of ``site`` into ``staged``, in parallel; return the release's problems.

    For each village that passes, the metadata records its lists of persons and the privacy rules used.
    """
    # The portal comes first, so that forked workers inherit a scanner that has read the shared layout.
    of_portal = portal_problems(staged, rules.scan, rules.digest, passed=rules.pipeline.passed.files)
    tasks = tree_tasks(staged)
    # The rules are large, because they include every office's phone number. Send them to each process once,
    # not with every village.
    results = list(parallel_map(_TreeFiller.fill, tasks, make_state=partial(_TreeFiller, site, rules)))
    of_villages = sum((problems for _tree, problems in results), ReleaseProblems())
    if problems := of_villages + of_portal:
        return problems
    return ReleaseProblems(
        tuple(_expired_pages([*(tree for tree, _problems in results), *staged.known], today))
    )


class _TreeFiller:
    def __init__(self, site: Path, rules: ReleaseRules) -> None:
        self._site = site
        self._rules = rules
        self._items = temporary_lists(rules.config)
        self._registers = PublicationRegisters(rules.config, county=rules.county)

    def fill(self, task: TreeTask) -> tuple[VillageTree, ReleaseProblems]:
        tree, _root, _former = task
        rules = self._rules
        if problems := self._place_and_check(task):
            return tree, problems
        lists = lists_on_display(tree, self._items, rules.as_of, self._registers)
        register = self._registers.digest(tree.metadata.part.rpartition("/")[0])
        tree = tree.update_metadata(rules_digest=rules.digest, lists=lists, register=register)
        return tree, ReleaseProblems()

    def _place_and_check(self, task: TreeTask) -> ReleaseProblems:
        tree, root, former = task
        rules = self._rules
        pipeline = rules.pipeline
        part = tree.metadata.part
        scan: Scan = (lambda _folder, _only: []) if pipeline.has_passed(part, root) else rules.scan
        if not pipeline.is_disposable:
            return check_tree(scan, rules.digest, task, fill_tree(self._site, tree, former))
        move_tree(self._site, tree)
        if pipeline.is_checked(part, root):
            return ReleaseProblems()
        return unlisted_files(tree) or check_tree(scan, rules.digest, task)


def _expired_pages(trees: Iterable[VillageTree], today: date) -> Iterator[Finding]:
    """Yield a finding for each page whose list of persons has expired since the page was built."""
    for tree in trees:
        for displayed in tree.metadata.lists:
            if displayed.is_over(today, None):
                pages = (path for path in displayed.paths if path.endswith(".html"))
                yield from (Finding.of("list-over", Place(page), day=displayed.end) for page in pages)

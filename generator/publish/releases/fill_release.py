"""Copies and checks each new village of a release in one go, while its bytes are in memory.

A village's files go into a "tree", a folder that releases link to. "Lists" are lists of persons, which are
public for a limited time.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import Finding, Place
from generator.publish.display_periods import PublicationRegisters, lists_on_display
from generator.publish.releases.check_release import (
    ReleaseProblems,
    Scan,
    TreeTask,
    check_tree,
    release_problems,
    tree_tasks,
)
from generator.publish.releases.stage_release import StagedRelease, fill_tree, move_tree
from generator.publish.serving_rules import temporary_lists
from generator.publish.storage.village_trees import VillageTree
from generator.read.folders.find_files import County


@dataclass(frozen=True, slots=True)
class ReleaseRules:
    """The inputs for checking a site that was built for the date ``as_of``.

    ``digest`` identifies the privacy rules that ``scan`` applies. ``passed`` are the root hashes of the
    villages that were already published under those rules, and need no scan. The ``movable`` ones among them
    are already hashed too, and are moved out of the built site.
    """

    config: CountyConfig
    county: County
    scan: Scan
    digest: str
    as_of: date
    passed: frozenset[str] = frozenset()
    movable: frozenset[str] = frozenset()


def fill_release(staged: StagedRelease, site: Path, rules: ReleaseRules, today: date) -> ReleaseProblems:
    """Copy the new villages from ``site`` into ``staged``, in parallel; return the release's problems.

    For each village that passes, the metadata records its lists of persons and the privacy rules used.
    """
    # The rules are large, because they include every office's phone number. Send them to each process once,
    # not with every village.
    results = [
        *parallel_map(_TreeFiller.fill, tree_tasks(staged), make_state=partial(_TreeFiller, site, rules))
    ]
    if problems := release_problems(
        staged, [problems for _tree, problems in results], rules.scan, rules.digest
    ):
        return problems
    return ReleaseProblems(
        tuple(_expired_pages([*(tree for tree, _problems in results), *staged.known], today))
    )


class _TreeFiller:
    def __init__(self, site: Path, rules: ReleaseRules) -> None:
        self._site, self._rules = site, rules
        self._items = temporary_lists(rules.config)
        self._registers = PublicationRegisters(rules.config, county=rules.county)

    def fill(self, task: TreeTask) -> tuple[VillageTree, ReleaseProblems]:
        tree, root, _former = task
        rules = self._rules
        if root in rules.movable:
            move_tree(self._site, tree)
        elif problems := self._copy_and_check(task):
            return tree, problems
        lists = lists_on_display(tree, self._items, rules.as_of, self._registers)
        register = self._registers.digest(tree.metadata.part.rpartition("/")[0])
        tree = tree.update_metadata(rules_digest=rules.digest, lists=lists, register=register)
        return tree, ReleaseProblems()

    def _copy_and_check(self, task: TreeTask) -> ReleaseProblems:
        tree, root, former = task
        rules = self._rules
        contents = fill_tree(self._site, tree, former)
        scan: Scan = (lambda _folder, _only: []) if root in rules.passed else rules.scan
        return check_tree(scan, rules.digest, task, contents)


def _expired_pages(trees: Iterable[VillageTree], today: date) -> Iterator[Finding]:
    """Yield a finding for each page whose list of persons has expired since the page was built."""
    for tree in trees:
        for displayed in tree.metadata.lists:
            if displayed.is_over(today, None):
                pages = (path for path in displayed.paths if path.endswith(".html"))
                yield from (Finding.of("list-over", Place(page), day=displayed.end) for page in pages)

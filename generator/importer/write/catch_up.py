"""Carries balances into the tables that a correction made by hand has left behind."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import cache

from generator.check.arithmetic.continuity import Continuity, skips_a_period
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.check_village import check_village
from generator.check.derived_cells import complete_package
from generator.compare.changes.snapshots import state_at_commit
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_lines
from generator.core.values.finding import Finding
from generator.core.values.resource import Package, Resource
from generator.importer.staging.preview_checks import with_staged
from generator.importer.write.carry_forward import Known, caught_up_contents, sources_of
from generator.importer.write.later_tables import CarriedTable, carried_table, staged_table
from generator.read.editing.next_version import EditError

# How many of a village's commits are searched for the figures that a table was written from.
_COMMITS = 50


@dataclass(frozen=True, slots=True)
class CaughtUp:
    """A table before and after it followed, with its derived cells, and the bytes to write."""

    old: Resource
    new: Resource
    content: bytes


def catch_up(package: Package, config: CountyConfig, as_of: date) -> tuple[list[CaughtUp], list[Finding]]:
    """Return the tables that follow, and the errors that remain in those that keep or quote balances.

    A table changes only if that rids it of all its errors, and takes no figure from a period that has one.
    """
    tables = [r for r in package.resources if r.item.has_check(Continuity) and not r.item.is_private]
    names = {r.item.name for r in tables}
    # A balance sheet or an audit quotes a balance, but only its author knows what else changes with it.
    quoting = [r for r in package.resources if any(rule.item in names for rule in r.item.rules(CrossTotal))]
    names |= {r.item.name for r in quoting} | {rule.item for r in tables for rule in r.item.rules(CrossTotal)}
    package = start = replace(package, resources=tuple(r for r in package.resources if r.item.name in names))
    history = cache(lambda: [sources_of(state) for state in _earlier_states(start, config)])

    def formers(path: str) -> Iterator[Known]:
        yield from (sources[path] for sources in history() if path in sources)

    done = []
    refusals = {}
    errors = _errors(package, config, as_of)
    for table in sorted(tables, key=lambda table: table.item.has_check(CrossTotal)):
        if not errors[table.path] or table.is_held_back:
            continue
        if any(map(skips_a_period, errors[table.path])):
            continue
        known = _sound_sources(table, package, errors)
        tried = set()
        for content in caught_up_contents(table, known, formers(table.path)):
            if content is None or content in tried:
                continue
            tried.add(content)
            try:
                carried = carried_table(table, content)
            except EditError as error:
                refusals[table.path] = [error.finding]
                continue
            after = with_staged(package, [staged_table(carried)], ())
            if not (left := _errors(after, config, as_of))[table.path]:
                old, new = (_completed(state, table.path) for state in (package, after))
                done.append(CaughtUp(old, new, carried.content))
                package, errors = after, left
                refusals.pop(table.path, None)
                break
    paths = dict.fromkeys(table.path for table in (*tables, *quoting) if not table.item.is_private)
    return done, [finding for path in paths for finding in (*errors[path], *refusals.get(path, ()))]


def _errors(package: Package, config: CountyConfig, as_of: date) -> dict[str, list[Finding]]:
    found = [finding for finding in check_village(package, config, as_of).findings if finding.is_error]
    return {r.path: [one for one in found if one.place.file == r.path] for r in package.resources}


def _sound_sources(table: Resource, package: Package, errors: dict[str, list[Finding]]) -> Known:
    wrong = {(r.item.name, r.period) for r in package.resources if errors[r.path]}
    sound = (r for r in package.resources if r.path == table.path or (r.item.name, r.period) not in wrong)
    return sources_of(replace(package, resources=tuple(sound)))[table.path]


def _completed(package: Package, path: str) -> Resource:
    return next(table for table in complete_package(package).resources if table.path == path)


def _earlier_states(package: Package, config: CountyConfig) -> Iterator[Package]:
    """Yield ``package``, then the same tables as each earlier commit had them, newest first."""
    yield package
    folder = config.settings.content / package.village.folder
    items = sorted({table.item.name for table in package.resources})
    with BlobReader(folder) as reader:
        for commit in git_lines(folder, "rev-list", f"--max-count={_COMMITS}", "HEAD", "--", *items):
            state = state_at_commit(folder, config.display_path(folder), commit, "", reader)
            versions = ((r, state.read(r.path)) for r in package.resources if r.path in state.content_ids)
            changed = (CarriedTable(r, old) for r, old in versions if old and old != r.committed)
            package = with_staged(package, map(staged_table, changed), ())
            yield package

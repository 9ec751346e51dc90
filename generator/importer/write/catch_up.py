"""Carries balances into the tables that a correction made by hand has left behind.

For example, someone corrects an amount in January's file, and February's file still opens with the old
balance.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from itertools import groupby, islice

from generator.check.arithmetic.continuity import (
    Continuity,
    awaits_later_part,
    may_start_another_book,
    skips_a_period,
)
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.check_village import CheckedVillage, check_village
from generator.check.cross_checks.stated_balances import disagreement
from generator.compare.changes.later_changes import LaterChange, later_changes
from generator.compare.changes.snapshots import state_at_commit
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_lines
from generator.core.values.finding import Finding
from generator.core.values.resource import Package, Resource, in_order_of_parts
from generator.editing.next_version import EditError
from generator.importer.staging.preview_checks import with_staged
from generator.importer.write.carry_forward import Known, caught_up_contents, sources_of
from generator.importer.write.later_tables import CarriedTable, carried_table, staged_table

# How many of a village's commits are searched for the figures that a table was written from.
_COMMITS = 50


@dataclass(frozen=True, slots=True)
class CaughtUp:
    """The result of carrying in one village. Nothing is written yet.

    ``changes`` are the tables in ``carried``, and those whose computed figures change. ``errors`` remain in
    the tables that keep or quote balances. ``disagreements`` are of statements that cannot follow.
    """

    carried: list[CarriedTable]
    changes: list[LaterChange]
    errors: list[Finding]
    disagreements: list[Finding]


def catch_up(package: Package, config: CountyConfig, as_of: date) -> CaughtUp:
    """Return the tables that follow, with the errors that remain.

    A table changes only if that rids it of all its errors, and takes no figure from a table that has one.
    """
    tables = [
        resource
        for resource in package.resources
        if resource.item.has_check(Continuity) and not resource.item.is_private
    ]
    names = {resource.item.name for resource in tables}
    # A balance sheet or an audit quotes a balance, but only its author knows what else changes with it.
    quoting = [
        resource
        for resource in package.resources
        if any(rule.item in names for rule in resource.item.rules(CrossTotal))
    ]
    names |= {resource.item.name for resource in quoting} | {
        rule.item for resource in tables for rule in resource.item.rules(CrossTotal)
    }
    package = start = replace(
        package, resources=tuple(resource for resource in package.resources if resource.item.name in names)
    )
    history = cache(lambda: [sources_of(state) for state in _earlier_states(start, config)])

    def formers(path: str) -> Iterator[Known]:
        yield from (sources[path] for sources in history() if path in sources)

    done = []
    refusals = {}
    checked = check_village(package, config, as_of)
    errors = _errors(checked)
    for table in _in_order(tables):
        if all(map(awaits_later_part, errors[table.path])) or table.is_held_back:
            continue
        if any(map(skips_a_period, errors[table.path])):
            continue
        doubted = {path for path, findings in errors.items() if not all(map(awaits_later_part, findings))}
        known = sources_of(package, doubted)[table.path]
        is_same_book = not any(map(may_start_another_book, errors[table.path]))
        tried = set()
        for content in caught_up_contents(table, known, formers(table.path), is_same_book=is_same_book):
            if content is None or content in tried:
                continue
            tried.add(content)
            try:
                carried = carried_table(table, content)
            except EditError as error:
                refusals[table.path] = [error.finding]
                continue
            after = with_staged(package, [staged_table(carried)], ())
            checked_after = check_village(after, config, as_of)
            left = _errors(checked_after)
            if all(map(awaits_later_part, left[table.path])):
                done.append(carried)
                package = after
                checked = checked_after
                errors = left
                refusals.pop(table.path, None)
                break
    paths = dict.fromkeys(table.path for table in (*tables, *quoting) if not table.item.is_private)
    remaining = [finding for path in paths for finding in (*errors[path], *refusals.get(path, ()))]
    disagreements = [finding for finding in map(disagreement, checked.package.resources) if finding]
    return CaughtUp(done, _changes(start, package, config), remaining, disagreements)


def _in_order(tables: Sequence[Resource]) -> Iterator[Resource]:
    """Yield each table after those from which it takes a figure."""
    ledgers_first = sorted(tables, key=lambda table: table.item.has_check(CrossTotal))
    for _name, files in groupby(ledgers_first, key=lambda table: table.item.name):
        yield from in_order_of_parts(list(files))


def _changes(start: Package, carried: Package, config: CountyConfig) -> list[LaterChange]:
    """Return what differs in the ``carried`` village, apart from the files that were edited by hand.

    A correction that is not committed yet has already changed the computed balances of ``start``, so those
    are taken from the last commit.
    """
    committed = next(islice(_earlier_states(start, config), 1, None), start)
    contents = {table.path: table.committed for table in start.resources}
    edited = {table.path for table in committed.resources if table.committed != contents[table.path]}
    changes = {change.resource.path: change for change in later_changes(start, carried)}
    for change in later_changes(committed, carried, edited) if edited else ():
        if not change.is_rewritten:
            changes[change.resource.path] = change
    return [changes[table.path] for table in _in_order(carried.resources) if table.path in changes]


def _errors(checked: CheckedVillage) -> dict[str, list[Finding]]:
    errors = [finding for finding in checked.findings if finding.is_error]
    paths = (table.path for table in checked.package.resources)
    return {path: [error for error in errors if error.place.file == path] for path in paths}


def _earlier_states(package: Package, config: CountyConfig) -> Iterator[Package]:
    """Yield ``package``, then the same tables as each earlier commit had them, newest first."""
    yield package
    folder = config.settings.content / package.village.folder
    items = sorted({table.item.name for table in package.resources})
    with BlobReader(folder) as reader:
        for commit in git_lines(folder, "rev-list", f"--max-count={_COMMITS}", "HEAD", "--", *items):
            state = state_at_commit(folder, config.display_path(folder), commit, "", reader)
            versions = (
                (resource, state.read(resource.path))
                for resource in package.resources
                if resource.path in state.content_ids
            )
            changed = (
                CarriedTable(resource, old) for resource, old in versions if old and old != resource.committed
            )
            package = with_staged(package, map(staged_table, changed), ())
            yield package

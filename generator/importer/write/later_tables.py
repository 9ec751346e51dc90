"""Computes how changes to some tables affect the village's other tables.

A table *follows* a change, or is *carried*, when its balances and totals are recomputed from it.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from generator.check.arithmetic.continuity import Continuity
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.check_village import check_village
from generator.check.cross_checks.stated_balances import disagreement
from generator.compare.changes.later_changes import LaterChange, later_changes
from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Package, Publication, Resource
from generator.editing.edit_table import edited_table
from generator.editing.next_version import EditError, NextVersion
from generator.importer.staging.preview_checks import StagedTable, with_staged
from generator.importer.write.carry_forward import carried_contents
from generator.read.tables.canonical_rows import rows_by_column
from generator.read.tables.table_reader import TableReader


@dataclass(frozen=True, slots=True)
class CarriedTable:
    """An existing table, and its bytes once its balances and sums have followed."""

    resource: Resource
    content: bytes


def carried_table(table: Resource, recomputed: bytes) -> CarriedTable:
    """Return a table whose file has the figures of the canonical table ``recomputed``. Raises EditError."""
    version = NextVersion(*rows_by_column(recomputed))
    reader = TableReader(table.item.schema, mappings=table.mappings)
    return CarriedTable(table, edited_table(table.committed or b"", version, table.path, reader))


@dataclass(frozen=True, slots=True)
class BrokenTable:
    """A table that would be held back or disagree, with the reason; ``is_same_item`` as a changed table."""

    resource: Resource
    finding: Finding
    is_same_item: bool


@dataclass(frozen=True, slots=True)
class Consequences:
    """The tables that follow a change, and those that are wrong after it all the same.

    ``carried`` are the files to write. ``later`` has those, and the tables whose computed figures change.
    """

    carried: tuple[CarriedTable, ...] = ()
    broken: tuple[BrokenTable, ...] = ()
    later: tuple[LaterChange, ...] = ()


def consequences_of(
    package: Package, changes: Sequence[StagedTable], config: CountyConfig, as_of: date
) -> Consequences:
    """Return what follows when ``changes`` are put into ``package``; a change without bytes is a removal."""
    changes = [change for change in changes if _is_table(change.item)]
    paths = {change.display_path for change in changes}
    if not any(resource.path not in paths and rests_on(resource, changes) for resource in package.resources):
        return Consequences()
    before = _only_affected_items(package, changes)
    valid = {resource.path: resource for resource in before.resources if resource.path not in paths}
    checked_before = _checked(before, config, as_of)
    for path in _first_errors(checked_before):
        valid.pop(path, None)
    items = {change.item.name for change in changes}
    after = _with_changes(before, changes)
    contents = carried_contents(before, after, valid, items)
    carried = []
    refusals = {}
    for path, content in contents.items():
        try:
            carried.append(carried_table(valid[path], content))
        except EditError as error:
            refusals[path] = error.finding
    while True:
        followed = _with_changes(after, map(staged_table, carried))
        checked = _checked(followed, config, as_of)
        errors = _first_errors(checked)
        broken = []
        for path, (resource, finding) in errors.items():
            is_changed_and_inconsistent = path in paths and finding.code in ("continuity", "cross-total")
            if path in valid or is_changed_and_inconsistent:
                broken.append(BrokenTable(resource, refusals.get(path, finding), resource.item.name in items))
        # A summary that is wrong even so stays as its author wrote it, and so do those after it.
        carried_paths = {table.resource.path for table in carried}
        summaries = [table.resource for table in broken if not table.is_same_item]
        not_updated = [summary for summary in summaries if summary.path in carried_paths]
        if not not_updated:
            broken += _new_disagreements(checked_before, checked, {*paths, *errors})
            return Consequences(tuple(carried), tuple(broken), tuple(later_changes(before, followed, paths)))
        first = not_updated[0]
        carried = [
            table
            for table in carried
            if table.resource.item.name != first.item.name or table.resource.period < first.period
        ]


def broken_by(
    package: Package,
    changes: Sequence[StagedTable],
    config: CountyConfig,
    as_of: date,
    lines: Sequence[Publication] = (),
    checked: Package | None = None,
) -> list[BrokenTable]:
    """Return the records that ``changes`` and new register ``lines`` would break, with nothing following.

    The whole village is checked with and without them, so no kind of change or of rule is left out.
    ``checked`` is the village with them, where the caller has checked it already.
    """
    paths = {change.display_path for change in changes}
    items = {change.item.name for change in changes} | {line.item for line in lines}
    checked = checked or _checked(with_staged(package, changes, lines), config, as_of)
    after = _first_errors(checked)
    disagreeing = {resource.path for resource in checked.resources if disagreement(resource)}
    # Without a fault in any other table, there is no need to check the village as it was.
    checked_before = _checked(package, config, as_of) if (after.keys() | disagreeing) - paths else checked
    before = _first_errors(checked_before)
    broken = []
    for path, (resource, finding) in after.items():
        is_caused = finding.code == "continuity" if path in paths else path not in before
        if is_caused:
            is_same_item = _is_table(resource.item) and resource.item.name in items
            broken.append(BrokenTable(resource, finding, is_same_item))
    return broken + _new_disagreements(checked_before, checked, {*paths, *after})


def _new_disagreements(before: Package, after: Package, skipped: Container[str]) -> list[BrokenTable]:
    """Return the statements that agree with the ledgers only ``before``. Both packages are checked."""
    known = {resource.path for resource in before.resources if disagreement(resource)}
    broken = []
    for resource in after.resources:
        finding = disagreement(resource)
        if finding is not None and resource.path not in known and resource.path not in skipped:
            broken.append(BrokenTable(resource, finding, is_same_item=False))
    return broken


def rests_on(table: Resource, changes: Iterable[StagedTable]) -> bool:
    """Return whether a table takes a figure from one of ``changes``, be it through other periods."""
    return any(
        change.item.name in _sources(table.item)
        and change.display_path != table.path
        and change.period.start <= table.period.end
        for change in changes
    )


def staged_table(table: CarriedTable) -> StagedTable:
    """Return a table that follows as one more change."""
    resource = table.resource
    return StagedTable(resource.item, resource.period, resource.slug, resource.path, table.content)


def _is_table(item: DisclosureItem) -> bool:
    return not item.is_document and not item.is_private


def _sources(item: DisclosureItem) -> set[str]:
    """Return the items with whose figures those of ``item`` must agree."""
    names = {rule.item for rule in item.rules(CrossTotal)}
    return names | {item.name} if item.has_check(Continuity) else names


def _with_changes(package: Package, changes: Iterable[StagedTable]) -> Package:
    by_path = {change.display_path: change for change in changes}
    others = replace(
        package, resources=tuple(resource for resource in package.resources if resource.path not in by_path)
    )
    return with_staged(others, (change for change in by_path.values() if change.content), ())


def _only_affected_items(package: Package, changes: Sequence[StagedTable]) -> Package:
    """Return the village without the items that the changes cannot touch: checking takes time."""
    items = [change.item for change in changes]
    items += [resource.item for resource in package.resources if rests_on(resource, changes)]
    names = {name for item in items for name in (item.name, *_sources(item))}
    return replace(
        package, resources=tuple(resource for resource in package.resources if resource.item.name in names)
    )


def _checked(package: Package, config: CountyConfig, as_of: date) -> Package:
    return check_village(package, config, as_of).package


def _first_errors(checked: Package) -> Mapping[str, tuple[Resource, Finding]]:
    """Return by path each table that is held back or loses the balance, with its first error."""
    errors = {}
    for resource in checked.resources:
        for finding in resource.findings:
            if finding.is_error or finding.code == "balance-gap":
                errors[resource.path] = (resource, finding)
                break
    return errors

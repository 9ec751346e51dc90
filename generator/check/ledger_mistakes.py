"""Runs the registry's ``LEDGER_CHECKS``, which find mistakes that make all of a ledger's sums false."""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import replace
from itertools import groupby

from generator.check.arithmetic.balances import RunningBalance
from generator.check.derived_cells import complete_package
from generator.check.registry import LEDGER_CHECKS, LEDGER_FILES_CHECKS, findings_of
from generator.core.values.finding import Finding
from generator.core.values.resource import Package, Resource
from generator.read.tables.row_doubts import as_note, with_mistakes


def check_ledgers(package: Package) -> tuple[Package, Package]:
    """Return ``package`` with the findings of ``LEDGER_CHECKS``, without and with its derived cells.

    The checks need derived balances, but no balance may be derived from a mistaken ledger. So the cells are
    derived again whenever a mistake is found.
    """
    completed = complete_package(package)
    reported: set[str] = set()
    while mistakes := _mistakes_by_path(completed, reported):
        reported.update(mistakes)
        resources = tuple(
            _marked(resource, mistakes[resource.path], package.shown)
            if resource.path in mistakes
            else resource
            for resource in package.resources
        )
        package = replace(package, resources=resources)
        completed = complete_package(package)
    return package, completed


def _mistakes_by_path(completed: Package, reported: Container[str]) -> dict[str, list[Finding]]:
    """Return the findings of each ledger whose path is not in ``reported``."""
    mistakes: dict[str, list[Finding]] = {}
    money_ledgers = filter(_is_money_ledger, completed.resources)
    for _name, group in groupby(money_ledgers, key=lambda resource: resource.item.name):
        ledgers = list(group)
        for ledger in ledgers:
            if ledger.path not in reported and (findings := findings_of(LEDGER_CHECKS, ledger, ledgers)):
                mistakes[ledger.path] = findings
        for finding in findings_of(LEDGER_FILES_CHECKS, ledgers, completed.shown):
            if finding.place.file not in reported:
                mistakes.setdefault(finding.place.file, [finding])
    return mistakes


def _is_money_ledger(resource: Resource) -> bool:
    item = resource.item
    if item.is_private or not item.has_check(RunningBalance):
        return False
    if item.schema.currency:
        return True
    return any(field.role == "income" and field.unit.endswith("元") for field in item.schema.fields)


def _marked(ledger: Resource, mistakes: Sequence[Finding], shown: Container[Resource]) -> Resource:
    """Return a ledger with its ``mistakes``, which are only notes if the same file is already published."""
    if ledger in shown:
        notes = (as_note(mistake) if mistake.is_error else mistake for mistake in mistakes)
        return replace(ledger, findings=(*ledger.findings, *notes))
    return replace(ledger, findings=tuple(with_mistakes(ledger.findings, mistakes)))

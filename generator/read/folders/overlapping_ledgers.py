"""Rejects ledgers whose periods overlap, such as a quarter and its months, which count entries twice."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence

from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.folders.stored_files import precedence


def overlap_finding(ledger: Resource, others: Iterable[Resource]) -> Finding | None:
    """Return an error if the ledger's period overlaps a different period of its item among ``others``.

    Returns None otherwise, and always for an item that is not a ledger or allows only one length of period.
    """
    if not (ledger.item.accepts.also_covers and ledger.item.is_ledger):
        return None
    for other in others:
        is_other = other.item.name == ledger.item.name and other.period != ledger.period
        if is_other and other.period.overlaps(ledger.period):
            periods = {"period": ledger.period.title, "other": other.period.title}
            return Finding.of("period-overlap", Place(ledger.path), **periods, **_advice(ledger, other))
    return None


def owners_of(ledger: Resource) -> set[str]:
    """Return the owners of a ledger's books."""
    return set(ledger.table.texts.get(ledger.table.schema.name_of("entity") or "", ()))


def _advice(ledger: Resource, other: Resource) -> dict[str, str]:
    """Return a hint for a longer ledger that overlaps another owner's month, and so cannot be merged."""
    is_beside_month = other.period.kind == "month"
    owners = owners_of(ledger)
    if is_beside_month and owners and owners.isdisjoint(owners_of(other)):
        hint = _(
            "To publish another owner's ledger beside the monthly ones, move this file out of the repository "
            "and give it to cunwu import, which divides it into months"
        )
        return {"first_hint": hint}
    return {}


def without_overlaps(
    resources: Sequence[Resource], online: Callable[[str], object]
) -> tuple[list[Resource], list[Finding]]:
    """Return the records to keep, and an error for each ledger that is dropped for overlapping.

    Among files of equal ``precedence``, the one with the shorter period is kept.
    """
    longer = [resource for resource in resources if resource.period.kind in resource.item.accepts.also_covers]
    if not any(overlap_finding(resource, resources) for resource in longer):
        return list(resources), []
    kept: list[Resource] = []
    findings = []

    def rank(resource: Resource) -> tuple[bool, bool, int]:
        is_online = bool(online(resource.unique_path))
        return *precedence(resource.path, is_online=is_online), len(resource.period.months)

    for resource in sorted(resources, key=rank):
        if finding := overlap_finding(resource, kept):
            findings.append(finding)
        else:
            kept.append(resource)
    return kept, findings

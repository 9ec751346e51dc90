"""Finds entries that a clerk forgot to delete after copying one ledger file to start another."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator.check.arithmetic.derived_amounts import DerivedTable
from generator.check.arithmetic.repeated_files import repeated_files
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource

_ROLES = ("date", "lead", "income", "expense")
_OF_BOOK = ("entity", "account", "voucher")


def copied_entries(derived: DerivedTable) -> Iterator[Finding]:
    """Yield an error for each entry whose date, description and amounts are also in another ledger file.

    The previous period's file counts only for entries dated before this period. Of two files of the same
    period, only the one that is taken for the copy gets the error. A copy of a whole book gets one error.
    """
    resource = derived.resource
    shown = derived.shown
    table, start = resource.table, resource.period.start
    names = [table.schema.name_of(role) or "" for role in _ROLES]
    if not all(names):
        return
    days = filter(None, table.column(names[0]))
    if derived.earlier and any(day < start for day in days):
        yield from _shared(resource, derived.earlier, names)
    # A position of 0 means that the period has no other file.
    if not resource.position:
        return
    repeated = derived.siblings.once(repeated_files, shown).get(resource.path)
    # A published file keeps the warnings about single rows that the publication log has.
    rows = [] if repeated and resource not in shown else list(_copied_within_period(derived, names))
    yield from rows or filter(None, [repeated])


def _copied_within_period(derived: DerivedTable, names: list[str]) -> Iterator[Finding]:
    resource = derived.resource
    shown = derived.shown
    table = resource.table
    others = derived.siblings.once(_without_own_slug) if _has_own_slug(resource) else derived.siblings.files
    for other in others:
        # Files that are named after different books may have an equal entry, such as a bank's fee.
        is_other_book = len({other.filing.book_label, resource.filing.book_label} - {()}) > 1
        if other is resource or is_other_book:
            continue
        unstated = {None, *table.unstated, *other.table.unstated}
        book = [name or "" for name in map(table.schema.name_of, _OF_BOOK) if name not in unstated]
        doubts = list(_shared(resource, other, names + book))
        # Report only the copy: the file that is not yet published, or else the one whose slug sorts later.
        if doubts and (other not in shown, other.slug) < (resource not in shown, resource.slug):
            yield from doubts


def _has_own_slug(ledger: Resource) -> bool:
    """Return whether a slug describes a whole book. Two such ledgers may have equal entries."""
    return bool(ledger.slug) and not ledger.slug.isdecimal() and not ledger.filing.split


def _without_own_slug(files: Sequence[Resource]) -> list[Resource]:
    return [file for file in files if not _has_own_slug(file)]


def _shared(resource: Resource, other: Resource, names: list[str]) -> Iterator[Finding]:
    # Yield an error for each entry of ``resource`` that ``other`` has too, comparing the columns ``names``.
    if other.table.schema is not resource.table.schema:
        return
    lines = dict(zip(other.table.keys(names), other.table.lines, strict=True))
    for entry, line in zip(resource.table.keys(names), resource.table.lines, strict=True):
        day, _summary, income, expense, *_book = entry
        is_suspect = day and (day < resource.period.start or other.period == resource.period)
        if entry in lines and (income or expense) and is_suspect:
            period = other.as_part(other.period.title)
            yield Finding.of("row-copied", Place(resource.path, line), period=period, line=lines[entry])

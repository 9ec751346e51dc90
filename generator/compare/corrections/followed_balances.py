"""Finds the published periods whose balance changed because an earlier period was corrected or withdrawn.

For example, an expense in March was corrected after April had been published, so April's page now shows
another balance.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from generator.compare.changes.rows.file_diff import effects_in
from generator.compare.corrections.correction_kinds import Correction
from generator.compare.corrections.followers import line_of
from generator.compare.versions.logged_lines import served_versions
from generator.compare.versions.public_versions import record_of
from generator.core.values.period import Period
from generator.core.values.resource import Package, Resource


class BalanceCause(NamedTuple):
    """A ``period`` whose correction changed a later balance. ``record`` is None if it was withdrawn."""

    period: Period
    record: Resource | None


def followed_balances(
    package: Package, corrections: Sequence[Correction], logged: str
) -> dict[str, list[BalanceCause]]:
    """Map each record's path to the records whose corrections changed its published balance, by period."""
    causes = []
    for correction in corrections:
        if correction.chain.follows or any(effect.closing for effect in effects_in(correction.changes)):
            causes.append(correction)
    withdrawals = [
        correction
        for correction in corrections
        if correction.is_plain_withdrawal and _had_entries(correction)
    ]
    if not causes and not withdrawals:
        return {}
    first_lines = {record: versions[0].line for record, versions in served_versions(logged).items()}
    by_path = {resource.path: resource for resource in package.resources}
    followed: dict[str, dict[Period, Resource]] = {}
    for cause in causes:
        if cause.chain.follows:
            ledgers = (by_path[path] for path in cause.chain.follows if path in by_path)
            followed.setdefault(cause.path, {}).update({ledger.period: ledger for ledger in ledgers})
            continue
        if (source := by_path.get(cause.path)) is None:
            continue
        line = line_of(cause)
        # The later files whose written opening balance was edited to match, each with the log entry that
        # published the edit.
        written = dict(cause.chain.followers)
        for later in package.of_item(source.item.name):
            if not _continues_book(later, source) or later.period <= source.period:
                continue
            if later.path in written:
                line = written[later.path]
            elif not later.chain.continues:
                # This file does not take its opening balance from the period before, so the effect ends.
                break
            if later.path in written or first_lines.get(record_of(later.unique_path), line) < line:
                followed.setdefault(later.path, {})[source.period] = source
    causes_by_path = {
        path: [BalanceCause(period, sources[period]) for period in sorted(sources)]
        for path, sources in followed.items()
    }
    for withdrawal in withdrawals:
        cause_of_later = BalanceCause(withdrawal.subject.period, None)
        line = line_of(withdrawal)
        for later in _computed_without(withdrawal, package):
            was_published = first_lines.get(record_of(later.unique_path), line) < line
            if was_published and cause_of_later not in causes_by_path.get(later.path, ()):
                causes_by_path.setdefault(later.path, []).append(cause_of_later)
    return causes_by_path


def _continues_book(later: Resource, source: Resource) -> bool:
    if not (later.filing.split or source.filing.split):
        return later.slug == source.slug
    columns = source.table.schema.ledger_columns.book
    if later.book_set != source.book_set:
        return False
    return not set(later.table.keys(columns)).isdisjoint(source.table.keys(columns))


def _had_entries(withdrawal: Correction) -> bool:
    item = withdrawal.subject.item
    return (
        item is not None and item.is_ledger and any(table.entered.removed for table in withdrawal.gone.tables)
    )


def _computed_without(withdrawal: Correction, package: Package) -> Iterator[Resource]:
    """Yield the later files of a withdrawn ledger's book whose balances are now computed without it."""
    subject = withdrawal.subject
    for later in package.of_item(subject.name):
        if later.slug == subject.slug and later.period > subject.period:
            if not later.chain.continues:
                return
            yield later

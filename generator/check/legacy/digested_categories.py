"""Keeps the categories that version 0.5 read, since stored answers and reconciliations hold their digests.

That version did not know the statutory chart. It kept codes and sub-accounts, and ignored 对方科目.

The "chart" is the statutory chart of accounts; see ``core.config.catalogue.chart``. 对方科目 is a ledger's
column for the counter account of each entry.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator.check.arithmetic.ledger_transfers import with_transfers
from generator.check.arithmetic.own_words import row_sides
from generator.core.config.catalogue.chart import read_title
from generator.core.values.resource import Package, Resource, WordLine
from generator.read.tables.standard_words import word_without_chart


def with_digested_categories(package: Package) -> Package:
    """Return ``package`` with ``digested_categories`` in each ledger that names statutory accounts."""
    charted = list(filter(_names_accounts, package.resources))
    if not charted:
        return package
    former = {resource.path: _without_chart(resource, package.words) for resource in charted}
    # Transfers were found only by pairing their halves, which may be in any file of the period.
    periods = {(resource.item.name, resource.period) for resource in charted}
    files = (
        former.get(resource.path, resource)
        for resource in package.resources
        if (resource.item.name, resource.period) in periods
    )
    for paired in with_transfers(replace(package, resources=tuple(files))).resources:
        if paired.path in former:
            former[paired.path] = paired
    resources = list(package.resources)
    for index, resource in enumerate(resources):
        if resource.path in former:
            reading = resource.table.former._replace(digested_categories=_categories(former[resource.path]))
            resources[index] = replace(resource, table=replace(resource.table, former=reading))
    return replace(package, resources=tuple(resources))


def _names_accounts(ledger: Resource) -> bool:
    table = ledger.table
    field = table.schema.chart_field
    if field is None:
        return False
    own_words = set(table.texts.get(field.name, ())).difference(field.words)
    return bool(table.written_accounts) or any(map(read_title, own_words))


def _categories(ledger: Resource) -> Sequence[str]:
    return ledger.table.column(ledger.table.schema.name_of("category") or "")


def _without_chart(ledger: Resource, lines: Sequence[WordLine]) -> Resource:
    table = ledger.table
    field = table.schema.chart_field
    assert field is not None
    texts = list(table.texts[field.name])
    for row, account in table.written_accounts.items():
        texts[row] = field.default if account.is_beside else account.text
    cells = list(zip(texts, row_sides(table), strict=True))
    meant = {cell: word_without_chart(ledger.item, field, *cell, lines) for cell in set(cells)}
    table = replace(
        table,
        texts={**table.texts, field.name: texts},
        values={**table.values, field.name: [meant[cell] for cell in cells]},
        unstated=table.unstated | {field.name} if field.default in texts else table.unstated,
    )
    return replace(ledger, table=table)


def lines_read_by_chart(ledger: Resource) -> set[int]:
    """Return the line numbers of the rows to which only the statutory chart gives their category."""
    table = ledger.table
    if not table.former.digested_categories:
        return set()
    rows = zip(table.lines, table.former.digested_categories, _categories(ledger), strict=True)
    return {line for line, former, category in rows if former != category}

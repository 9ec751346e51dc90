"""Fills in the entity and account (the "book") of a ledger that omits them, from the previous ledger."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from generator._internal.messages import _
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Resource


def with_books(resources: Sequence[Resource]) -> list[Resource]:
    """Return ``resources`` with the omitted entities and accounts of ledgers filled in.

    ``resources`` must be sorted by item and period. Only the previous ledger is consulted, so that adding a
    later file never changes a published one.

    If the previous ledger leaves several choices, the ledger gets a finding instead.
    """
    named = []
    last: dict[tuple[str, str], Resource] = {}
    for resource in resources:
        ledger = resource
        key = (resource.item.name, resource.slug)
        if resource.table.unstated and key in last:
            ledger = _continued(resource, last[key])
        if resource.item.schema.rows.accounts and ledger.table.lines and not ledger.is_held_back:
            last[key] = ledger
        named.append(ledger)
    return named


def _continued(ledger: Resource, before: Resource) -> Resource:
    # Drop the finding of an earlier run. This runs again when the previous ledger is replaced by another
    # version.
    ledger = replace(ledger, findings=tuple(one for one in ledger.findings if one.code != "book-unnamed"))
    table = ledger.table
    by = ledger.item.schema.rows.accounts or ()
    unnamed = [name for name in by if name in table.unstated]
    if not unnamed or not set(by) <= before.table.values.keys():
        return ledger
    stated = [name for name in by if name not in unnamed]
    known = dict.fromkeys(zip(before.table.keys(stated), before.table.keys(unnamed), strict=True))
    books = {
        key: {rest for own, rest in known if own == key} or {rest for _own, rest in known}
        for key in set(table.keys(stated))
    }
    if any(len(fitting) != 1 for fitting in books.values()):
        names = _(", ").join(" ".join(map(str, book)) for book in dict.fromkeys(before.table.keys(by)))
        finding = Finding.of("book-unnamed", Place(ledger.path), columns=_(", ").join(unnamed), books=names)
        return replace(ledger, findings=(*ledger.findings, finding))
    rows = [next(iter(books[key])) for key in table.keys(stated)]
    filled = dict(zip(unnamed, map(list, zip(*rows, strict=True)), strict=True))
    table = replace(table, values={**table.values, **filled}, texts={**table.texts, **filled})
    return replace(ledger, table=table)

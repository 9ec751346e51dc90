"""Finds an entry that was typed a second time under another date."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.contradictions import unexplained
from generator.core.language import join_list, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource

_ROLES = ("voucher", "lead", "income", "expense", "entity", "account")


def repeated_vouchers(ledger: Resource) -> Iterator[Finding]:
    """Yield a doubt for a row with the voucher, description and amount of a row of another date.

    A ledger that states its closing balance is proved by that.
    """
    table = ledger.table
    names = [table.schema.name_of(role) or "" for role in _ROLES]
    if not all(names) or ledger.is_held_back or table.balances.states_closing is not False:
        return
    if not any(table.column(names[0])):
        return
    days = table.column(table.schema.name_of("date") or "")
    first_rows: dict[tuple[object, ...], int] = {}
    for row, entry in enumerate(table.keys(names)):
        voucher, *_rest = entry
        first = first_rows.setdefault(entry, row)
        if voucher and days[first] != days[row]:
            place = Place(ledger.path, table.lines[row], names[0])
            facts = {"columns": join_list(map(translate_term, names[:2])), "line": table.lines[first]}
            yield from unexplained(Finding.of("repeated", place, **facts, is_newer=True), ledger)

"""Reminds the clerk where a table and the ledger's entries that cite its rows differ."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.checks.books.linking.linker import links_of
from generator._internal.checks.books.linking.links import Link, together
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.stated_sums import READERS, bypasses_ledger, said_to_bypass
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.checks.figures import money
from generator._internal.messages import translate_term
from generator._internal.model.finding import Finding, Place


def ledger_reminders(books: Books) -> Iterator[Finding]:
    """Yield a warning at each row that differs, and one at the last entry that cites it.

    Whichever of the two tables the clerk hands in, the difference is shown. Nothing rests on a likely link:
    entries without a key only keep a reminder away.
    """
    items = [item for item in books.cited_as if item in READERS and books.resources(item)]
    if not items or not books.resources(LEDGER):
        return
    # The search without keys takes longer, and in most villages nothing calls for it.
    if not any(_differs(books, link) for link in together(links_of(books, items, by_key_only=True))):
        return
    for link in together(links_of(books, items)):
        stated = link.stated
        if stated.key is None or not _differs(books, link):
            continue
        facts = {
            "thing": f"{stated.key[0]} "
            + "、".join(dict.fromkeys(one.key[1] for one in link.sums if one.key)),
            "item": translate_term(stated.row.resource.item.title),
            "column": stated.column,
            "stated": money(stated.amount),
            "booked": money(link.total),
        }
        for row in link.rows:
            yield Finding.of("ledger-differs", _place(row, stated.column), **facts)
        for entry in link.all_entries[-1:]:
            column = entry.row.table.schema.name_of("income" if entry.is_income else "expense")
            yield Finding.of("ledger-differs", _place(entry.row, column), **facts)


def _differs(books: Books, link: Link) -> bool:
    if link.is_likely or not link.has_keys or link.stated.row.number(link.stated.column) is None:
        return False
    if link.missing:
        return link.is_comparable(books) and not any(
            bypasses_ledger(books, one) or said_to_bypass(books, one, link.missing) for one in link.sums
        )
    return not link.is_outdated


def _place(row: Row, column: str | None) -> Place:
    return Place(row.resource.path, row.line, column)

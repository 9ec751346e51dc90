"""Adds private facts about a flag's rows to its digest: parties, invoices and officials' posts."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator

from generator.audit.flags.evidence.attached_invoices import read_invoices
from generator.audit.flags.officers.changed_parties import PartyChanged
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.officers import ROSTER, officers_named
from generator.check.cross_checks.parties import party_files
from generator.check.cross_checks.village_books import Books
from generator.core.system.shown_names import mask_digits
from generator.core.values.flag import Flag, FlaggedRow, short_digest


def with_private_facts(flag: Flag, red_flag: RedFlag, books: Books) -> Flag:
    """Return ``flag`` so that its digest changes with these facts too."""
    rows = []
    for row in flag.rows:
        facts = list(_facts(row, red_flag, books)) if row.digest else []
        rows.append(row._replace(beside=short_digest(*facts)) if facts else row)
    return flag._replace(rows=tuple(rows))


def _facts(row: FlaggedRow, red_flag: RedFlag, books: Books) -> Iterator[str]:
    resource = next(
        (candidate for candidate in books.resources(row.item) if candidate.stem == row.stem), None
    )
    if resource is None or mask_digits(resource.path) != row.file:
        return
    # A whole table, or a row that is no longer in it, has no parties.
    if not (row.line or resource.item.is_document):
        return
    index = 0 if resource.item.is_document else bisect_left(resource.table.lines, row.line)
    fitted = books.once(party_files).get(resource.path)
    parties = fitted.by_row.get(index, ()) if fitted else ()
    if any(parties):
        yield from parties
    if red_flag.name == PartyChanged.name and fitted:
        yield from fitted.former.get(index, ())
    for receipt in row.receipts:
        for invoice in books.once(read_invoices).get(receipt, ()):
            amounts = (f"{amount or 0:.2f}" for amount in (invoice.total, invoice.net))
            yield from (
                invoice.number,
                str(invoice.day),
                *amounts,
                invoice.buyer,
                invoice.seller,
                *invoice.doubts,
            )
    if ROSTER in red_flag.also_reads:
        texts = [cells[index] for cells in resource.table.values.values() if isinstance(cells[index], str)]
        named = officers_named(books, "，".join((*texts, *parties)), None)
        # Leave out the names themselves: a list's row already has them in its salted digest.
        yield from sorted({f"{officer.body} {officer.post}" for officer in named})

"""Checks that each new account in a ledger has an opening balance.

A village that has never stated any balance gets no error for that: its ledger is published without balances.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from generator.check.arithmetic.derived_amounts import Key, series_columns
from generator.check.arithmetic.ledger_chain import LedgerChain
from generator.check.arithmetic.repeated_balances import possible_openings
from generator.core.language import N_, _, join_texts, translate_term
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.tables.row_doubts import BESIDE_THE_ROWS


def unknown_openings(ledger: Resource, chain: LedgerChain) -> Iterator[Finding]:
    """Yield an error where an opening balance is missing, or may have been entered as income."""
    table = ledger.table
    balance = table.schema.name_of("balance") or ""
    keys = table.keys(series_columns(ledger.item))
    cells = table.texts.get(balance, ())
    # For each account, the first row that has no balance.
    rows = sorted({keys[row]: row for row in reversed(range(len(cells))) if not cells[row]}.values())
    new = {table.lines[row]: keys[row] for row in rows if keys[row] not in chain.accounts}
    # The first ledger of its books states no balance at all.
    has_no_balance = ledger.item.is_ledger and not chain.accounts and bool(cells) and not any(cells)
    if chain.is_lost or has_no_balance or (chain.accounts and not new):
        yield from _openings_as_income(ledger, rows, chain)
    elif any(cells) or (cells and not table.unstated):
        if table.schema.field_named(balance).is_required:
            for line, book in new.items():
                yield _missing_opening(Place(ledger.path, line, balance), ledger, book, chain)
    # The file may have no balance column to point at. Report nothing if it has errors in its rows,
    # because those may be why the opening balance is unknown.
    elif all(error.code in BESIDE_THE_ROWS for error in ledger.errors):
        line = min(new, default=1)
        yield _missing_opening(Place(ledger.path, line), ledger, new.get(line, ()), chain)


def _missing_opening(place: Place, ledger: Resource, book: Key, chain: LedgerChain) -> Finding:
    """Return the error for a new book. Its hint lists the known books, because the name may have a typo."""
    finding = Finding.of("opening-missing", place)
    schema = ledger.table.schema

    def name(key: Key) -> str:
        return join_texts(
            " ", (translate_term(cell) for cell in key if cell and cell not in schema.unnamed_book)
        )

    # In other tables, such as a time bank, the accounts may be persons.
    if not schema.book_fields or not name(book):
        return finding
    of_owner = [key for key in chain.accounts if key[:1] == book[:1]]
    known = sorted(filter(None, map(name, of_owner or chain.accounts)))
    if not known:
        return finding
    hint = _(
        "“{book}” is not among the earlier books ({known}). If it is one of them, use the same name. If it "
        "is new, add an “Opening balance” row with the amount (0 if there is none)"
    )
    return replace(finding, hint=hint.format(book=name(book), known=join_texts(N_(", "), known)))


def _openings_as_income(ledger: Resource, rows: list[int], chain: LedgerChain) -> Iterator[Finding]:
    """Yield a finding for each of ``rows`` whose income may really be its account's opening balance."""
    table = ledger.table
    if chain.gap is None and (day := table.schema.name_of("date")):
        # An opening balance is normally dated no later than the period's first day. A ledger that was
        # started later has it on a later date, so the largest income is a candidate too.
        incomes = table.column(table.schema.name_of("income") or "")
        largest = max(filter(None, incomes), default=None)
        first = ledger.period.start.isoformat()
        rows = [row for row in rows if table.texts[day][row] <= first or incomes[row] == largest]
    doubts = list(possible_openings(ledger, rows))
    # A row that was published as an entry does not become doubtful because another file was deleted.
    if doubts and not ledger.was_shown and ledger not in chain.shown:
        yield from doubts

"""Matches the private files of parties (payee, handler and approver) with the rows of their ledgers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from generator.core.values.resource import Package
from generator.read.registers.party_file import (
    Parties,
    entry_keys,
    fit_lines,
    former_lines,
    read_party_lines,
)


class FittedParties(NamedTuple):
    """The file of parties at ``path``, matched with the ledger file ``ledger`` ("" if there is none).

    ``unfit`` lists the line numbers that match no ledger row and are ignored; it is None if the file cannot
    be read. ``unread`` maps a line number to the column whose date or amount cannot be read. ``former`` maps
    a row to the names that were later replaced.
    """

    path: str
    ledger: str
    by_row: Mapping[int, Parties]
    unfit: list[int] | None
    unread: Mapping[int, str]
    former: Mapping[int, Parties]


def fitted_parties(package: Package) -> Iterator[FittedParties]:
    """Match each private file of payees, handlers and approvers to the rows of its ledger.

    A file is skipped if its ledger has an error. If the ledger is missing, none of its lines match.
    """
    ledgers = {(r.item.name, r.stem): r for r in package.resources} if package.parties else {}
    for file in package.parties:
        ledger = ledgers.get((file.item, file.stem))
        if ledger is None or not (ledger.is_held_back or ledger.waiting):
            lines = read_party_lines(file.content, ledger.period.start.year if ledger else 1)
            keys = entry_keys(ledger.table) if ledger else ()
            replaced = former_lines(lines or ())
            by_row, unfit = fit_lines(lines or (), keys)
            unread = {party_line.line: party_line.unread for party_line in lines or () if party_line.unread}
            yield FittedParties(
                file.path,
                ledger.path if ledger else "",
                by_row,
                None if lines is None else unfit,
                unread,
                fit_lines(replaced, keys)[0] if replaced else {},
            )

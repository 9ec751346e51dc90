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
    """The file of parties at ``path``, matched with the ledger file ``ledger`` ("" if there is none)."""

    path: str
    ledger: str
    by_row: Mapping[int, Parties]
    # The numbers of the lines that match no ledger row and are ignored; None if the file cannot be read.
    unfit: list[int] | None
    # By line number, the column whose date or amount cannot be read.
    unread: Mapping[int, str]
    # By row, the names that were later replaced.
    former: Mapping[int, Parties]


def fitted_parties(package: Package) -> Iterator[FittedParties]:
    """Match each private file of payees, handlers and approvers to the rows of its ledger.

    A file is skipped if its ledger has an error. If the ledger is missing, none of its lines match.
    """
    if not package.parties:
        return
    ledgers = {(resource.item.name, resource.stem): resource for resource in package.resources}
    for file in package.parties:
        ledger = ledgers.get((file.item, file.stem))
        if ledger and (ledger.is_held_back or ledger.waiting):
            continue
        lines = read_party_lines(file.content, ledger.period.start.year if ledger else 1)
        ledger_path = ledger.path if ledger else ""
        if lines is None:
            yield FittedParties(file.path, ledger_path, by_row={}, unfit=None, unread={}, former={})
            continue
        keys = entry_keys(ledger.table) if ledger else ()
        by_row, unfit = fit_lines(lines, keys)
        unread = {party_line.line: party_line.unread for party_line in lines if party_line.unread}
        replaced = former_lines(lines)
        former = fit_lines(replaced, keys)[0] if replaced else {}
        yield FittedParties(file.path, ledger_path, by_row, unfit, unread, former)

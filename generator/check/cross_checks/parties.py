"""Looks up the payee, handler and approver of ledger entries in the private files of parties."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from generator.check.cross_checks.officers import Officer, officer_in
from generator.check.cross_checks.own_bodies import (
    is_of_other_kind,
    is_own_body,
    lies_elsewhere,
    lies_here,
    may_be_own_body,
)
from generator.check.cross_checks.village_books import Books
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Package
from generator.core.values.village import Township
from generator.read.folders.village_file import read_township
from generator.read.registers.party_file import (
    NOBODY,
    Parties,
    entry_keys,
    fit_lines,
    former_lines,
    read_party_lines,
)
from generator.subjects.finance.rows import LedgerEntry


class FittedParties(NamedTuple):
    """The file of parties at ``path``, matched with the ledger file ``ledger`` ("" if there is none)."""

    path: str
    ledger: str
    by_row: Mapping[int, Parties]
    # The numbers of the lines that match no ledger row and are ignored; None if the file cannot be read.
    unfit: list[int] | None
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
            yield FittedParties(file.path, ledger_path, by_row={}, unfit=None, former={})
            continue
        keys = entry_keys(ledger.table) if ledger else ()
        by_row, unfit = fit_lines(lines, keys)
        replaced = former_lines(lines)
        former = fit_lines(replaced, keys)[0] if replaced else {}
        yield FittedParties(file.path, ledger_path, by_row, unfit, former)


def party_findings(package: Package) -> Iterator[Finding]:
    """Yield a warning for each line in a file of parties that is unreadable or matches no ledger row.

    These warnings are printed by ``cunwu check``, and appear on no page.
    """
    for fitted in fitted_parties(package):
        if fitted.unfit is None:
            yield Finding.of("parties-unreadable", Place(fitted.path))
        for line in fitted.unfit or ():
            yield Finding.of("parties-unfit", Place(fitted.path, line))


def party_files(books: Books) -> dict[str, FittedParties]:
    """Return the village's files of parties by the path of their ledger. Call it through ``books.once``."""
    return {fitted.ledger or fitted.path: fitted for fitted in fitted_parties(books.package)}


def parties_of(books: Books, entry: LedgerEntry) -> Parties:
    """Return the entry's payee, handler and approver. They are personal data: never print them."""
    fitted = books.once(party_files).get(entry.row.resource.path) if books.package.parties else None
    return fitted.by_row.get(entry.row.index, NOBODY) if fitted else NOBODY


def officer_behind(books: Books, entry: LedgerEntry) -> Officer | None:
    """Return the officer who is the entry's payee or, if none is recorded, is named in its description."""
    return officer_in(books, parties_of(books, entry).payee or entry.summary, entry.day)


def is_ours(books: Books, name: str) -> bool:
    """Return whether ``name`` is a body of this village, and not of another village with the same name."""
    village, county = books.village.name, books.config.settings.county_name
    if not is_own_body(name, village) or is_of_other_kind(name, village):
        return False
    return lies_here(name, village, books.once(_township), county)


def may_be_ours(books: Books, name: str) -> bool:
    """Return whether ``name`` could be a body of this village. This is a looser test than ``is_ours``."""
    village, county = books.village.name, books.config.settings.county_name
    return may_be_own_body(name, village) and not lies_elsewhere(name, village, books.once(_township), county)


def _township(books: Books) -> str:
    township_or_error = read_township(books.config.settings.content / books.village.township, books.config)
    return township_or_error.name if isinstance(township_or_error, Township) else ""

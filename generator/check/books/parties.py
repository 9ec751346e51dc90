"""Looks up the payee, handler and approver of ledger entries in the private files of parties."""

from __future__ import annotations

from collections.abc import Iterator

from generator.check.books.fitted_parties import FittedParties, fitted_parties
from generator.check.books.officers import Officer, officer_in
from generator.check.books.own_bodies import (
    is_of_other_kind,
    is_own_body,
    lies_elsewhere,
    lies_here,
    may_be_own_body,
)
from generator.check.books.village_books import Books
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Package
from generator.core.values.village import Township
from generator.read.folders.village_file import read_township
from generator.read.registers.party_file import NOBODY, Parties
from generator.subjects.finance.rows import LedgerEntry


def party_findings(package: Package) -> Iterator[Finding]:
    """Yield a warning for each line in a file of parties that is unreadable or matches no ledger row.

    These warnings are printed by ``cunwu check``, and appear on no page.
    """
    for fitted in fitted_parties(package):
        if fitted.unfit is None:
            yield Finding.of("parties-unreadable", Place(fitted.path))
        for line in fitted.unfit or ():
            if column := fitted.unread.get(line):
                yield Finding.of("parties-cell", Place(fitted.path, line, column))
            else:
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

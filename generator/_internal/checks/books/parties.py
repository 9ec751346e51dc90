"""Says who received, handled and approved a ledger's entries, as far as the private content folder knows."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from generator._internal.checks.books.named_party import is_own_body, lies_elsewhere
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Package
from generator._internal.model.village import Township
from generator._internal.records.party_file import Parties, entry_keys, fit_lines, read_party_lines
from generator._internal.records.village_file import read_township

_NOBODY = Parties()


class FittedParties(NamedTuple):
    """The file of parties at ``path``, held against the ledger at ``ledger``, which is "" if there is none.

    ``unfit`` are the lines that fit no row, and are not used; None if the file cannot be read.
    """

    path: str
    ledger: str
    by_row: Mapping[int, Parties]
    unfit: list[int] | None


def fitted_parties(package: Package) -> Iterator[FittedParties]:
    """Yield each file of parties, but for those whose ledger is held back."""
    ledgers = {(r.item.name, r.stem): r for r in package.resources} if package.parties else {}
    for file in package.parties:
        ledger = ledgers.get((file.item, file.stem))
        if ledger is None or not ledger.is_held_back:
            lines = read_party_lines(file.content, ledger.period.start.year if ledger else 1)
            by_row, unfit = fit_lines(lines or (), entry_keys(ledger.table) if ledger else ())
            yield FittedParties(
                file.path, ledger.path if ledger else "", by_row, None if lines is None else unfit
            )


def party_findings(package: Package) -> Iterator[Finding]:
    """Yield a reminder for each line that is not used. They are for ``check``, and for no page."""
    for fitted in fitted_parties(package):
        if fitted.unfit is None:
            yield Finding.of("parties-unreadable", Place(fitted.path))
        yield from (Finding.of("parties-unfit", Place(fitted.path, line)) for line in fitted.unfit or ())


def party_files(books: Books) -> dict[str, FittedParties]:
    """Return the village's files of parties by the path of their ledger; ask through ``books.once``."""
    return {fitted.ledger or fitted.path: fitted for fitted in fitted_parties(books.package)}


def parties_of(books: Books, entry: LedgerEntry) -> Parties:
    """Return who is named beside ``entry``. These are personal values: no message may print them."""
    fitted = books.once(party_files).get(entry.row.resource.path) if books.package.parties else None
    return fitted.by_row.get(entry.row.index, _NOBODY) if fitted else _NOBODY


def is_ours(books: Books, name: str) -> bool:
    """Return whether ``name`` is a body of this village, and not of a namesake."""
    village, county = books.village.name, books.config.settings.county_name
    return is_own_body(name, village) and not lies_elsewhere(name, village, books.once(_township), county)


def _township(books: Books) -> str:
    found = read_township(books.config.settings.content / books.village.township, books.config)
    return found.name if isinstance(found, Township) else ""

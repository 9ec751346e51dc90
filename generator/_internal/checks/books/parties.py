"""Says who received, handled and approved a ledger's entries, as far as the private content folder knows."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.checks.books.fitted_parties import FittedParties, fitted_parties
from generator._internal.checks.books.officers import officers_named
from generator._internal.checks.books.phrases.own_bodies import (
    is_of_other_kind,
    is_own_body,
    lies_elsewhere,
    lies_here,
    may_be_own_body,
)
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.model.finding import Finding, Place
from generator._internal.model.resource import Package
from generator._internal.model.surnames import SURNAMES
from generator._internal.model.village import Township
from generator._internal.records.party_file import NOBODY, Parties
from generator._internal.records.village_file import read_township
from generator._internal.system.lazy_regex import lazy_regex

_HANDLES, _APPROVES = "经[手办]", "(?:审批|批准|签批)"
# 经手人：甲青松, 经手人、审批人：甲青松, or 甲青松经办.
_HANDLER, _APPROVER = (
    lazy_regex(
        rf"{verb}(?:人?[、及和兼]?{_APPROVES})?(?:人?\s*[:：]|人)\s*((?:(?!{_HANDLES}|{_APPROVES})[\w、])+)"
        rf"|(?<![\w:：])[由经]?(\w{{2,4}}?)(?:{_HANDLES}[并兼、]?)?{verb}(?![人:：])"
    )
    for verb in (_HANDLES, _APPROVES)
)


def party_findings(package: Package) -> Iterator[Finding]:
    """Yield a reminder for each line that is not used. They are for ``check``, and for no page."""
    for fitted in fitted_parties(package):
        if fitted.unfit is None:
            yield Finding.of("parties-unreadable", Place(fitted.path))
        for line in fitted.unfit or ():
            if column := fitted.unread.get(line):
                yield Finding.of("parties-cell", Place(fitted.path, line, column))
            else:
                yield Finding.of("parties-unfit", Place(fitted.path, line))


def party_files(books: Books) -> dict[str, FittedParties]:
    """Return the village's files of parties by the path of their ledger; ask through ``books.once``."""
    return {fitted.ledger or fitted.path: fitted for fitted in fitted_parties(books.package)}


def parties_of(books: Books, entry: LedgerEntry) -> Parties:
    """Return who is named beside ``entry``. These are personal values: no message may print them."""
    fitted = books.once(party_files).get(entry.row.resource.path) if books.package.parties else None
    return fitted.by_row.get(entry.row.index, NOBODY) if fitted else NOBODY


def signers_of(books: Books, entry: LedgerEntry) -> tuple[str, str]:
    """Return handler and approver; where one is not kept beside the row, as its remark names him."""
    _payee, handler, approver = parties_of(books, entry)
    if entry.remark:
        handler = handler or _names(books, _HANDLER.findall(entry.remark))
        approver = approver or _names(books, _APPROVER.findall(entry.remark))
    return handler, approver


def _names(books: Books, found: list[tuple[str, str]]) -> str:
    """Return the words after a label, and those before a verb that may be a person's name or post."""
    return "、".join(
        after or before
        for after, before in found
        if after
        or before[0] in SURNAMES
        or before.endswith(("主任", "书记"))
        or officers_named(books, before, None)
    )


def is_ours(books: Books, name: str) -> bool:
    """Return whether ``name`` is a body of this village, and not of a namesake."""
    village, county = books.village.name, books.config.settings.county_name
    if not is_own_body(name, village) or is_of_other_kind(name, village):
        return False
    return lies_here(name, village, books.once(_township), county)


def may_be_ours(books: Books, name: str) -> bool:
    """Return whether ``name`` is not plainly another's than a body of this village."""
    village, county = books.village.name, books.config.settings.county_name
    return may_be_own_body(name, village) and not lies_elsewhere(name, village, books.once(_township), county)


def _township(books: Books) -> str:
    found = read_township(books.config.settings.content / books.village.township, books.config)
    return found.name if isinstance(found, Township) else ""

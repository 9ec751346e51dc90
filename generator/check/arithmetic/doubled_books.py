"""Finds two files that count as separate books although their names allow that they are one.

For example, a period has one file for 村集体 银行 (the collective's bank account) and one that names no
account, and both open with 5,000. ``core.values.resource`` explains "book set".
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from itertools import groupby, permutations, product

from generator.check.arithmetic.balances import known_flows
from generator.core.values.book_kinds import OwnerKind
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.tables.row_doubts import as_note
from generator.subjects.finance.balances import Flow
from generator.subjects.finance.books import Book
from generator.subjects.finance.ledger_file import ledger_file


def doubled_books(ledgers: Sequence[Resource], shown: Container[Resource]) -> Iterator[Finding]:
    """Yield a finding for each file whose opening balance may be money that another file has too."""
    counted = [ledger for ledger in ledgers if not ledger.is_held_back and ledger.table.schema.book_fields]
    for ledger in counted:
        if ledger.filing.is_kept_apart and (other := _nearest_namesake(ledger, counted)):
            # The second book was published before this check existed, so its later files are not refused.
            yield as_note(_finding(ledger, other))
    for _period, group in groupby(counted, key=lambda ledger: ledger.period):
        files = [ledger for ledger in group if not ledger.filing.is_kept_apart]
        for ledger, other in permutations(files, 2):
            is_newer = (ledger not in shown, ledger.slug) > (other not in shown, other.slug)
            if is_newer and _repeats_balance(ledger, other, counted):
                yield _finding(ledger, other)


def _finding(ledger: Resource, other: Resource) -> Finding:
    return Finding.of("period-split", Place(ledger.path), name=ledger.stem, other=other.stem)


def _nearest_namesake(ledger: Resource, ledgers: Sequence[Resource]) -> Resource | None:
    """Return the file nearest in time that has another book with the name of one in ``ledger``."""
    books = set(ledger_file(ledger).row_books)
    others = [other for other in ledgers if other.book_set != ledger.book_set]
    nearest = min(others, key=lambda other: abs(other.period.start - ledger.period.start), default=None)
    if nearest is None:
        return None
    files = (other for other in others if other.period == nearest.period)
    return next((other for other in files if books.intersection(ledger_file(other).row_books)), None)


def _repeats_balance(ledger: Resource, other: Resource, ledgers: Sequence[Resource]) -> bool:
    """Return whether two books of a period have a balance in common, and no name tells them apart."""
    for flow, other_flow in product(known_flows(ledger), known_flows(other)):
        if flow.series == other_flow.series:
            # Files of one book are in different sets only if one looks like a copy of the other.
            if ledger.book_set != other.book_set:
                return True
        elif _opens_with_balance(flow, other_flow) or _opens_with_balance(other_flow, flow):
            book = ledger_file(ledger).book_of(flow.series)
            other_book = ledger_file(other).book_of(other_flow.series)
            is_open = _differ_by_omission(book, other_book)
            if is_open and not _have_own_pasts((flow, other_flow), ledger, ledgers):
                return True
    return False


def _opens_with_balance(flow: Flow, other: Flow) -> bool:
    return bool(flow.opening) and flow.opening in (other.opening, other.closing)


def _differ_by_omission(book: Book, other: Book) -> bool:
    """Return whether two books differ only in a name that one of them omits. A group is always named."""
    if book.owner != other.owner:
        is_of_group = OwnerKind.GROUP in (book.owner.kind, other.owner.kind)
        if is_of_group or (book.owner.name and other.owner.name):
            return False
    return book.account == other.account or not (book.account.name and other.account.name)


def _have_own_pasts(flows: Sequence[Flow], ledger: Resource, ledgers: Sequence[Resource]) -> bool:
    """Return whether the periods before ``ledger`` have each book of ``flows``."""
    earlier = (other for other in ledgers if other.period < ledger.period)
    known = {flow.series for other in earlier for flow in known_flows(other)}
    return all(flow.series in known for flow in flows)

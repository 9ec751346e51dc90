"""Finds the payments on a debt that the table of debts does not account for, or that went to others."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.income.linked import all_links
from generator._internal.audit.flags.income.other_hands import receiver_of
from generator._internal.audit.flags.officers.mentions import mention_in
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.linking.links import Link
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.parties import is_ours, parties_of
from generator._internal.checks.books.phrases.entry_parts import interest_in
from generator._internal.checks.books.phrases.other_names import is_plainly_other, other_party
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.sameness import same_party
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, party_of, plain
from generator._internal.system.lazy_regex import lazy_regex

_ON_A_DEBT = lazy_regex("欠|[尾余]款|质保金|付清|垫[资款]|^[归偿]?还")
_OWED = ("借款", "应付款", "其他债务")


def paid_beyond_debts(books: Books) -> Iterator[tuple[LedgerEntry, Row, Decimal]]:
    """Yield each such payment with the debt's row of that time, and what no table has of the payment."""
    debts: dict[tuple[str, str], list[Row]] = defaultdict(list)
    for row in books.rows("debts"):
        if row.text("种类") in _OWED:
            debts[party_of(row.text("对方")), row.role("lead")].append(row)
    takers: dict[LedgerEntry, list[Link]] = defaultdict(list)
    for link in books.once(all_links) if debts else ():
        for entry in link.all_entries:
            takers[entry].append(link)
    left: dict[Row, Decimal] = {}
    for entry in books.payments if debts else ():
        if "利息" in entry.summary and not interest_in(entry):
            continue
        if entry in takers:
            yield from _rest_of(entry, takers[entry])
            continue
        if not _ON_A_DEBT.search(entry.summary):
            continue
        current = (_row_at(own, entry) for own in debts.values())
        rows = [row for row in current if row and _names(books, entry, row)]
        excess = entry.amount - interest_in(entry)
        # A debt that is still open in its last table may be paid afterwards.
        for row in (row for row in rows if row.resource.period.end < entry.day):
            rest = left.get(row, row.number("期末余额") or kinds.ZERO)
            left[row], excess = max(kinds.ZERO, rest - excess), max(kinds.ZERO, excess - rest)
        if rows and excess:
            yield entry, rows[0], excess


def paid_to_others(books: Books, link: Link) -> Iterator[tuple[LedgerEntry, bool]]:
    """Yield each payment on a debt that is not shown to have gone to its party, and if it plainly did not."""
    for entry in () if link.stated.is_income else link.entries:
        payee = receiver_of(books, entry, link.sums)
        if _names_other_officer(books, link, entry, payee):
            yield entry, True
        elif all(others := [other_party(one, entry.summary, payee) for one in link.sums]):
            is_plain = all(is_plainly_other(one, others[0]) for one in link.sums)
            # Two characters of a summary are too few to be sure of a name.
            yield (
                entry,
                is_plain
                and bool(parties_of(books, entry).payee == others[0] or len(others[0]) > 2)
                and not is_ours(books, others[0]),
            )


def _names_other_officer(books: Books, link: Link, entry: LedgerEntry, payee: str) -> bool:
    """Return whether the payee, or else the summary, names an officer and not the debt's party."""
    text = payee or entry.summary
    if any(party_of(one.party) in plain(text) for one in link.sums):
        return False
    mention = mention_in(books, text, entry.day)
    if mention is None or not (payee or mention.person):
        return False
    owed = filter(None, (mention_in(books, f"{one.party}，{one.name}", entry.day) for one in link.sums))
    # A post without a name may be any officer's.
    return all(one.person and mention.person not in ("", one.person) for one in owed)


def _rest_of(entry: LedgerEntry, links: list[Link]) -> Iterator[tuple[LedgerEntry, Row, Decimal]]:
    """Yield what is left of the last payment that one payable took, if no other row has a part of it."""
    link = links[0]
    if len(links) == 1 and link.stated.kind is kinds.PAYABLE and link.entries[-1:] == [entry]:
        yield entry, link.stated.row, sum(one.amount - interest_in(one) for one in link.entries) - link.booked


def _row_at(rows: list[Row], entry: LedgerEntry) -> Row | None:
    """Return the debt's latest row up to the payment's period, unless the debt only arose in that period."""
    begun = [row for row in rows if row.resource.period.start <= entry.day]
    row = max(begun, key=lambda row: row.resource.period.start, default=None)
    is_new = row and len(begun) == 1 and entry.day <= row.resource.period.end and not row.number("期初余额")
    return None if is_new else row


def _names(books: Books, entry: LedgerEntry, row: Row) -> bool:
    """Return whether a payment names the debt's creditor or, if it names no other payee, its matter."""
    if row.text("种类") == "借款" and "欠" not in entry.summary and is_other_nature(kinds.LOAN, entry):
        return False
    creditor, payee = row.text("对方"), parties_of(books, entry).payee
    if party_of(creditor) in plain(entry.summary) or (payee and same_party(creditor, payee)):
        return True
    return not payee and names_matter(_ON_A_DEBT.sub("", entry.summary), _ON_A_DEBT.sub("", row.role("lead")))

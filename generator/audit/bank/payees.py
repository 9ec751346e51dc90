"""Asks whether the bank and the ledger name the same party.

Each pair of names is asked about once. The answer does not affect whether the balances agree.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cache
from itertools import product
from typing import NamedTuple

from generator.audit.bank.bank_files import Explanation
from generator.audit.bank.pair_lines import grouped
from generator.audit.bank.references import name_of, names_of, reference_of
from generator.check.bank_marks.lines import CHARGES, LineKind, Match, MoneyLine, total
from generator.check.books.named_party import (
    is_another,
    is_go_between,
    is_office,
    payees_named,
    stands_in,
)
from generator.check.books.parties import is_ours, party_files
from generator.check.books.sameness import same_party
from generator.check.books.village_books import Books
from generator.check.phrases.wording import firm_of
from generator.core.language import join_list
from generator.read.registers.invoice_file import village_invoices

ASKED_FROM = Decimal(2_000)
_TRANSFER_FEE = 200
_TRANSFER = "内部转账"
_COMPANY = "公司"
_LIMITED = "有限"
_AND_OTHERS = "等"
_OTHER = "其他"


class PayeeQuestion(NamedTuple):
    """A pair of names that differ between the bank and the ledger."""

    lines: Match  # all lines with this pair: the bank's first, each side by date
    first: Match  # the earliest match
    amount: Decimal
    is_contrary: bool  # whether the names are clearly of different parties
    reference: str
    answer: Explanation | None


def name_parties(books: Books, lines: Iterable[MoneyLine]) -> None:
    """Set the payee and the invoices' sellers of each row, and the outside party of every line."""
    files = books.once(party_files)
    invoices = village_invoices(books.config, books.village.folder)
    is_outsider = cache(lambda name: not (is_go_between(name) or is_ours(books, name)))
    for line in lines:
        if row := line.row:
            if (fitted := files.get(row.resource.path)) and row.index in fitted.by_row:
                line.party = fitted.by_row[row.index].payee
            if invoices and line.amount < 0:
                bills = (bill for receipt in row.receipts for bill in invoices.get(receipt.sha256, ()))
                line.sellers = tuple(
                    bill.seller for bill in bills if bill.seller and is_outsider(bill.seller)
                )
        line.outsider = line.party if line.party and is_outsider(line.party) else ""
        # Any payer can write 利息 or 手续费, so a large sum with an outside party is not a bank charge.
        if line.outsider and line.kind in CHARGES and abs(line.amount) > _TRANSFER_FEE:
            line.kind = LineKind.PLAIN


def payee_questions(
    entity: str, matches: Iterable[Match], explanations: Mapping[str, Explanation]
) -> Iterator[PayeeQuestion]:
    """Yield a question for each pair of names; an answer about one of its matches applies to all."""
    pairs: dict[tuple[str, bool, str, bool], list[Match]] = {}
    for match in matches:
        rows = [line for line in match if line.row and abs(line.amount) >= ASKED_FROM]
        if not rows:
            continue
        bank_lines = (line for line in match if not line.row and line.kind not in CHARGES)
        by_party = grouped(bank_lines, lambda line: line.party)
        for row, payments in product(rows, by_party.values()):
            is_share = len(by_party) > 1 and _AND_OTHERS in row.party
            if abs(total(payments)) < ASKED_FROM or is_share:
                continue
            if difference := _differing(row, payments[0]):
                key = (payments[0].party, row.amount > 0, *difference)
                pairs.setdefault(key, []).append((*payments, row))
    for (*_names, is_contrary), cases in pairs.items():
        cases.sort(key=lambda case: case[0].day)
        names = [reference_of("N", *names_of(entity, case)) for case in cases]
        # Both sides may have been explained while they were not matched.
        names += (
            name_of(entity, case[0]) for case in cases if explanations.keys() >= {*names_of(entity, case)}
        )
        distinct = dict.fromkeys(line for case in cases for line in case)
        lines = sorted(distinct, key=lambda line: (bool(line.row), line.day))
        amount = sum((min(abs(total(case[:-1])), abs(case[-1].amount)) for case in cases), Decimal(0))
        answer = next((explanations[name] for name in names if name in explanations), None)
        yield PayeeQuestion(tuple(lines), cases[0], amount, is_contrary, names[0], answer)


def _is_called(paid: str, name: str) -> bool:
    """Return whether ``name`` is the party ``paid``, or an abbreviation of it such as 城建二公司."""
    is_short = is_office(paid) and (len(name) > 3 or is_office(name)) and set(name) < set(paid)
    return (is_short and _LIMITED not in name) or same_party(name, paid)


def _differing(row: MoneyLine, line: MoneyLine) -> tuple[str, bool] | None:
    """Compare the party of a ledger ``row`` with that of the bank's ``line``.

    Return None if there is nothing to ask. Otherwise return what the ledger says, and whether the bank
    plainly contradicts it.
    """
    names = payees_named(row.party) or row.sellers
    paid = line.outsider
    is_to_company = not names and row.amount < 0 and _COMPANY in row.text
    is_own_cash = row.kind is LineKind.CASH and not (row.outsider or is_to_company)
    written = join_list(names) or row.text
    if row.cell("category") == _TRANSFER or is_own_cash:
        # According to the ledger, the money stayed within the village's own accounts.
        return (written, True) if paid and not line.is_cash else None
    if line.is_cash:
        firms = (name for name in names if is_office(name) and not is_go_between(name))
        is_to_firm = is_to_company or any(firms)
        return (written, is_to_firm) if _is_spending(row, is_to_firm=is_to_firm) else None
    if not paid:
        return None
    if is_to_company:
        return None if stands_in(paid, row.text) else (written, not is_office(paid))
    return _differing_names(row, line, names, written) if names else None


def _is_spending(row: MoneyLine, *, is_to_firm: bool) -> bool:
    """Return whether a ledger row is a payment with an outside payee or a specific category."""
    category = row.cell("category") or _OTHER
    return row.amount < 0 and (is_to_firm or bool(row.outsider) or not category.startswith(_OTHER))


def _differing_names(
    row: MoneyLine, line: MoneyLine, names: Sequence[str], written: str
) -> tuple[str, bool] | None:
    """Return the result of ``_differing`` where both the ledger and the bank name a party."""
    paid = line.outsider
    if row.party == paid:
        return None
    if any(_is_called(paid, name) for name in names):
        # Ask only if one person received the whole of a payment that the ledger gives to several.
        is_all = row.amount == line.amount < 0 and (len(names) > 1 or _AND_OTHERS in row.party)
        return (row.party, False) if is_all and not is_office(paid) else None
    is_akin = is_office(paid) and any(firm_of(name)[1][:2] in paid for name in names)
    return written, bool(row.party) and not is_akin and all(is_another(name, paid) for name in names)

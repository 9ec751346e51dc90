"""Asks whether the bank and the ledger name the same party.

Each pair of names is asked about once. The answer does not affect whether the balances agree.

A match is a group of lines of the bank statement and the ledger that record the same money. A line has a
``row`` only if it is from the ledger. Its ``outsider`` is its party, unless that is the village itself or a
go-between such as a bank. ``is_office`` is true of any organisation, including a company.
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
from generator.check.cross_checks.named_party import (
    is_another,
    is_go_between,
    is_office,
    payees_named,
    stands_in,
)
from generator.check.cross_checks.parties import is_ours, party_files
from generator.check.cross_checks.sameness import same_party
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.wording import firm_of
from generator.core.language import join_list
from generator.read.registers.invoice_file import village_invoices

# Smaller amounts, in yuan, raise no question.
ASKED_FROM = Decimal(2_000)
_LARGEST_BANK_CHARGE = 200
_TRANSFER = "内部转账"  # the category of transfers between the village's own accounts
_COMPANY = "公司"  # company
_LIMITED = "有限"  # limited, as in a company's full name
_AND_OTHERS = "等"  # and others, as in 张三等
_OTHER = "其他"  # other, which begins the catch-all categories
# A name of up to this many characters may be a person's.
_LONGEST_PERSONAL_NAME = 3
# The first letter of the reference under which a question about names is answered.
_REFERENCE_LETTER = "N"


class _Difference(NamedTuple):
    """What the ledger says about a party, and whether the bank plainly contradicts it."""

    ledger_text: str
    is_contrary: bool


class _NamePair(NamedTuple):
    """What the cases of one question have in common."""

    bank_party: str
    is_income: bool
    difference: _Difference


class _Case(NamedTuple):
    """A ledger row, and the bank's lines with one party that were matched with it."""

    bank_lines: Match
    row: MoneyLine

    @property
    def lines(self) -> Match:
        """Return the bank's lines, followed by the row."""
        return (*self.bank_lines, self.row)

    @property
    def amount(self) -> Decimal:
        """Return the amount that both the bank and the ledger record."""
        return min(abs(total(self.bank_lines)), abs(self.row.amount))


class PayeeQuestion(NamedTuple):
    """A pair of names that differ between the bank and the ledger."""

    lines: Match  # all lines with this pair: the bank's first, each side by date
    first: Match  # the earliest match
    amount: Decimal
    is_contrary: bool  # whether the names are clearly of different parties
    reference: str
    answer: Explanation | None


def name_parties(books: Books, lines: Iterable[MoneyLine]) -> None:
    """Set the payee and the invoices' sellers of each row, and the outside party of every line.

    A supposed bank charge that turns out to be a large payment with an outside party becomes a plain line.
    """
    files = books.once(party_files)
    invoices = village_invoices(books.config, books.village.folder)
    is_outsider = cache(lambda name: not (is_go_between(name) or is_ours(books, name)))
    for line in lines:
        if row := line.row:
            party_file = files.get(row.resource.path)
            if party_file and row.index in party_file.by_row:
                line.party = party_file.by_row[row.index].payee
            if invoices and line.amount < 0:
                bills = (bill for receipt in row.receipts for bill in invoices.get(receipt.sha256, ()))
                line.sellers = tuple(
                    bill.seller for bill in bills if bill.seller and is_outsider(bill.seller)
                )
        line.outsider = line.party if line.party and is_outsider(line.party) else ""
        # Any payer can write "interest" or "fee", so a large sum with an outsider is not a bank charge.
        if line.outsider and line.kind in CHARGES and abs(line.amount) > _LARGEST_BANK_CHARGE:
            line.kind = LineKind.PLAIN


def payee_questions(
    entity: str, matches: Iterable[Match], explanations: Mapping[str, Explanation]
) -> Iterator[PayeeQuestion]:
    """Yield a question for each pair of names; an answer about one of its matches applies to all."""
    for pair, cases in _cases_by_pair(matches).items():
        cases.sort(key=lambda case: case.bank_lines[0].day)
        references = _answer_references(entity, cases, explanations)
        answers = (explanations[reference] for reference in references if reference in explanations)
        distinct_lines = dict.fromkeys(line for case in cases for line in case.lines)
        yield PayeeQuestion(
            lines=tuple(sorted(distinct_lines, key=lambda line: (bool(line.row), line.day))),
            first=cases[0].lines,
            amount=sum((case.amount for case in cases), Decimal(0)),
            is_contrary=pair.difference.is_contrary,
            reference=references[0],
            answer=next(answers, None),
        )


def _cases_by_pair(matches: Iterable[Match]) -> dict[_NamePair, list[_Case]]:
    """Return the cases in which the bank and the ledger differ, grouped by their pair of names."""
    cases: dict[_NamePair, list[_Case]] = {}
    for match in matches:
        rows = [line for line in match if line.row and abs(line.amount) >= ASKED_FROM]
        if not rows:
            continue
        bank_lines = (line for line in match if not line.row and line.kind not in CHARGES)
        by_party = grouped(bank_lines, lambda line: line.party)
        for row, payments in product(rows, by_party.values()):
            is_one_of_several_payees = len(by_party) > 1 and _AND_OTHERS in row.party
            if abs(total(payments)) < ASKED_FROM or is_one_of_several_payees:
                continue
            if difference := _differing(row, payments[0]):
                pair = _NamePair(payments[0].party, row.amount > 0, difference)
                cases.setdefault(pair, []).append(_Case(tuple(payments), row))
    return cases


def _answer_references(
    entity: str, cases: Sequence[_Case], explanations: Mapping[str, Explanation]
) -> list[str]:
    """Return the references under which an answer may be stored, the preferred one first."""
    question_references = []
    line_references = []
    for case in cases:
        references_of_lines = names_of(entity, case.lines)
        question_references.append(reference_of(_REFERENCE_LETTER, *references_of_lines))
        # Before the lines were matched, somebody may have explained each of them separately. The
        # explanation of the bank's line then answers this question too.
        if all(reference in explanations for reference in references_of_lines):
            line_references.append(name_of(entity, case.bank_lines[0]))
    return question_references + line_references


def _is_same_party(bank_party: str, name: str) -> bool:
    """Return whether the ledger's ``name`` is the bank's party, in full or abbreviated."""
    return _is_abbreviation(bank_party, name) or same_party(name, bank_party)


def _is_abbreviation(full_name: str, name: str) -> bool:
    """Return whether ``name`` abbreviates an organisation, as 城建二公司 does 城市建设第二工程有限公司.

    An abbreviation uses only some of the full name's characters. A name with 有限 is a full name itself.
    """
    if not is_office(full_name) or _LIMITED in name:
        return False
    may_be_person = len(name) <= _LONGEST_PERSONAL_NAME and not is_office(name)
    return not may_be_person and set(name) < set(full_name)


def _differing(row: MoneyLine, line: MoneyLine) -> _Difference | None:
    """Compare the party of a ledger ``row`` with that of the bank's ``line``; None if nothing is to ask."""
    names = payees_named(row.party) or row.sellers
    bank_party = line.outsider
    # The row has no payee, but its description mentions a company.
    is_to_company = not names and row.amount < 0 and _COMPANY in row.text
    is_own_cash = row.kind is LineKind.CASH and not (row.outsider or is_to_company)
    ledger_text = join_list(names) or row.text
    if row.cell("category") == _TRANSFER or is_own_cash:
        # According to the ledger, the money stayed within the village's own accounts.
        if bank_party and not line.is_cash:
            return _Difference(ledger_text, is_contrary=True)
        return None
    if line.is_cash:
        firms = (name for name in names if is_office(name) and not is_go_between(name))
        is_to_firm = is_to_company or any(firms)
        if _is_spending(row, is_to_firm=is_to_firm):
            return _Difference(ledger_text, is_contrary=is_to_firm)
        return None
    if not bank_party:
        return None
    if is_to_company:
        is_mentioned = stands_in(bank_party, row.text)
        return None if is_mentioned else _Difference(ledger_text, is_contrary=not is_office(bank_party))
    if not names:
        return None
    return _differing_names(row, line, names, ledger_text)


def _is_spending(row: MoneyLine, *, is_to_firm: bool) -> bool:
    """Return whether a ledger row is a payment with an outside payee or a specific category."""
    category = row.cell("category") or _OTHER
    return row.amount < 0 and (is_to_firm or bool(row.outsider) or not category.startswith(_OTHER))


def _differing_names(
    row: MoneyLine, line: MoneyLine, names: Sequence[str], ledger_text: str
) -> _Difference | None:
    """Return the result of ``_differing`` where both the ledger and the bank name a party."""
    bank_party = line.outsider
    if row.party == bank_party:
        return None
    if any(_is_same_party(bank_party, name) for name in names):
        # Ask only if one person received the whole of a payment that the ledger gives to several.
        is_whole_payment = row.amount < 0 and row.amount == line.amount
        is_to_several = len(names) > 1 or _AND_OTHERS in row.party
        if is_whole_payment and is_to_several and not is_office(bank_party):
            return _Difference(row.party, is_contrary=False)
        return None
    if not row.party or any(_may_be_related_firm(bank_party, name) for name in names):
        return _Difference(ledger_text, is_contrary=False)
    return _Difference(ledger_text, is_contrary=all(is_another(name, bank_party) for name in names))


def _may_be_related_firm(bank_party: str, name: str) -> bool:
    """Return whether the bank's party is a firm with the same brand as ``name``, such as 顺发 in 顺发建材."""
    _place, distinctive_part, _trade = firm_of(name)
    brand = distinctive_part[:2]
    return is_office(bank_party) and brand in bank_party

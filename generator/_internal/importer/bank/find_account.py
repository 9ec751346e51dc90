"""Finds the bank account that an export belongs to, and the *entity* (committee or collective) owning it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from itertools import accumulate

from generator._internal.audit.bank.bank_files import (
    BankFiles,
)
from generator._internal.checks.bank_marks.bank_ledger import (
    LedgerMonth,
    bank_ledger,
)
from generator._internal.checks.bank_marks.lines import (
    BankAccount,
    BankError,
    Override,
)
from generator._internal.checks.books.parties import is_ours
from generator._internal.checks.books.village_books import Books
from generator._internal.importer.bank.clean_export import CleanExport
from generator._internal.messages import _
from generator._internal.model.period import Period

_HOLDERS = (
    ("组级集体", "组$|小组|组集体|组股份|组经济"),
    ("村委会", "村民?委"),
    ("居委会", "居民?委"),
    ("村集体", "合作社|联合?社|集体"),
)
_Ledger = Mapping[Period, LedgerMonth]


def find_account(
    books: Books,
    files: BankFiles,
    export: CleanExport,
    *,
    given_entity: str,
    is_vouched: bool,
) -> BankAccount:
    """Return an account on file or a new one; raises BankError.

    The export ``is_vouched`` if the person who brought it confirms that it is from a new account.
    """
    ledgers = books.once(bank_ledger)
    village = books.village
    if given_entity and given_entity not in ledgers:
        problem = _("The ledger of {village} has no bank deposits of this entity; it has: {known}")
        raise BankError(problem.format(village=village.name, known=_(", ").join(ledgers) or _("(none)")))
    tail, digest = export.tail, export.digest
    if known := _account_by_number(files, tail, digest):
        if given_entity not in ("", known.entity):
            raise BankError(
                _("This account was imported for {entity} before; check the entity").format(
                    entity=known.entity
                )
            )
        return known
    if export.holder and not is_ours(books, export.holder) and not is_vouched:
        problem = _(
            "The account holder on the statement is not the committee, "
            "the collective or a group of {village}; it appears to be for another account"
        )
        raise BankError(problem.format(village=village.name), Override.NEW_ACCOUNT)

    fits = {entity: _fit(export, ledger) for entity, ledger in ledgers.items()}
    entity = given_entity or _likeliest_entity(fits, export.holder)
    if not is_vouched:
        if same := _account_by_balance(files, export, entity, tail, fits):
            return same._replace(tail=same.tail or tail, digest=same.digest or digest)
        if not fits.get(entity):
            problem = _(
                "Neither the balances nor the transactions on the statement match the ledger of {village}; "
                "it appears to be for another account"
            )
            raise BankError(problem.format(village=village.name + entity), Override.NEW_ACCOUNT)
    if not entity:
        raise BankError(
            _("It is not clear whose account this is; name one of: {known}").format(
                known=_(", ").join(ledgers)
            )
        )
    if not is_vouched and any(account.entity == entity for account in files.accounts.values()):
        raise BankError(
            _("This is not the account that was imported for {entity} before").format(entity=entity),
            Override.NEW_ACCOUNT,
        )
    return BankAccount(max(files.accounts, default=0) + 1, entity, tail, digest)


def _account_by_number(files: BankFiles, tail: str, digest: str) -> BankAccount | None:
    """Return the account on file with the same last digits; digests are compared if both are known."""
    if not tail:
        return None
    for account in files.accounts.values():
        if account.tail == tail and digest in ("", account.digest or digest):
            return account
    return None


def _likeliest_entity(fits: Mapping[str, int], holder: str) -> str:
    """Return the entity whose ledger fits best, else the one named as holder, else the only one, or ""."""
    best = [entity for entity, fit in fits.items() if fit == max(fits.values()) > 0]
    if len(best) == 1:
        return best[0]
    for entity, words in _HOLDERS:
        if entity in fits and re.search(words, holder):
            return entity
    return min(fits) if len(fits) == 1 else ""


def _account_by_balance(
    files: BankFiles, export: CleanExport, entity: str, tail: str, fits: Mapping[str, int]
) -> BankAccount | None:
    """Recognise an account by its figures, where either the account or the export has no number."""
    own = [account for account in files.accounts.values() if account.entity == entity]
    unnumbered = [account for account in own if not tail or not account.tail]
    joined = {s.account for s in files.statements if export.opening in (s.opening, s.closing)}
    same = [account for account in unnumbered if account in joined] or unnumbered
    if len(same) == 1 and (fits[entity] or same[0] in joined):
        return same[0]
    return None


def _fit(export: CleanExport, ledger: _Ledger) -> int:
    """Return how much speaks for this ledger: a balance that it has too, and half of the amounts or more."""
    months = [ledger[month] for month in export.months]
    booked = [x.amount for month in months for x in month.lines]
    amounts = [x.amount for x in export.lines]
    balances = set(accumulate(booked, initial=months[0].opening))
    shared = (Counter(booked) & Counter(amounts)).total()
    is_same = bool({export.opening, export.opening + sum(amounts)} & balances - {0})
    return is_same + (shared if is_same or 2 * shared >= len(amounts) else 0)

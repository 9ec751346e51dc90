"""Finds the bank account of an export, and the ledger's book (its *entity*) for that account.

An account's ``tail`` is the last four digits of its number. ``fits`` scores each book by how well it
matches the export; 0 means not at all. A ledger is *undivided* if it does not separate cash from bank
deposits.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.audit.bank.bank_files import (
    BankFiles,
)
from generator.audit.bank.statement_books import best_fits, fit_of, with_current_books
from generator.check.bank_marks.bank_ledger import (
    LedgerMonth,
    bank_ledger,
    undivided_months,
)
from generator.check.bank_marks.lines import (
    BankAccount,
    BankError,
    Override,
    UndividedError,
    WhichBookError,
)
from generator.check.cross_checks.parties import is_ours
from generator.check.cross_checks.village_books import Books
from generator.core.language import _, join_list
from generator.core.language.languages import ENGLISH
from generator.core.values.book_kinds import OwnerKind, owner_kind
from generator.core.values.names import names_in
from generator.importer.bank.clean_export import CleanExport

# The months of an export in each book, by the book's key.
_Candidates = Mapping[str, Sequence[LedgerMonth]]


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
    village = books.village
    candidates = {}
    for book_key, ledger in books.once(bank_ledger).items():
        if all(month in ledger for month in export.months):
            candidates[book_key] = [ledger[month] for month in export.months]
    amounts = [line.amount for line in export.lines]
    fits = {key: fit_of(export.opening, amounts, months) for key, months in candidates.items()}
    given = _given_key(books, candidates, given_entity)
    if known := _account_by_number(files, export.tail, export.digest):
        is_open = any(month.book for month in candidates.get(known.entity, ()))
        if is_open and given not in ("", known.entity):
            problem = _("This account was imported for {entity} before; check the entity")
            raise BankError(problem.format(entity=known.entity))
        key = known.entity if is_open else _likeliest_key(candidates, fits, export.holder)
        if not given:
            _require_bank_book(books, files, export, key, fits)
        return known
    if export.holder and not is_ours(books, export.holder) and not is_vouched:
        problem = _(
            "The account holder on the statement is not the committee, "
            "the collective or a group of {village}; it appears to be for another account"
        )
        raise BankError(problem.format(village=village.name), Override.NEW_ACCOUNT)

    key = given or _likeliest_key(candidates, fits, export.holder)
    if not key and best_fits(fits):
        raise _which_book(candidates, best_fits(fits))
    if not given:
        _require_bank_book(books, files, export, key, fits)
    if not is_vouched:
        if same := _account_by_balance(files, export, key, export.tail, fits):
            return same._replace(tail=same.tail or export.tail, digest=same.digest or export.digest)
        _require_first_account(books, files, key, fits)
    if not key:
        raise _which_book(candidates, list(candidates))
    return BankAccount(max(files.accounts, default=0) + 1, key, export.tail, export.digest)


def _given_key(books: Books, candidates: _Candidates, given: str) -> str:
    """Return the key of the book that the user named by its key, name, owner or account; "" for no name."""
    if not given or given in candidates:
        return given
    named = []
    for key, (*_earlier, month) in candidates.items():
        if not month.book:
            continue
        owner = month.book.owner
        names = (key, month.name, owner.name, owner.kind.value, month.book.account.name)
        if any(_is_called(name, given) for name in names):
            named.append(key)
    if len(named) > 1:
        raise _which_book(candidates, named)
    if not named:
        problem = _("The ledger of {village} has no bank deposits of this entity; it has: {known}")
        known = join_list(candidates) or _("(none)")
        raise BankError(problem.format(village=books.village.name, known=known))
    return named[0]


def _is_called(name: str, given: str) -> bool:
    """Return whether ``given`` is a book's name, or that name with its standard words in English."""
    in_english = " ".join(map(names_in(ENGLISH).choice, name.split(" ")))
    return given == name or given.casefold() == in_english.casefold()


def _which_book(candidates: _Candidates, keys: Sequence[str]) -> WhichBookError:
    names = [candidates[key][-1].name or key for key in keys]
    problem = _("It is not clear whose account this is; name one of: {known}")
    return WhichBookError(problem.format(known=join_list(names)), names)


def _require_bank_book(
    books: Books, files: BankFiles, export: CleanExport, key: str, fits: Mapping[str, int]
) -> None:
    """Raise BankError if the book ``key`` names no account, and nobody has said that it is the bank's.

    A statement on file for any such month of the book is that answer, so the question is asked once.
    """
    ledgers = books.once(bank_ledger)
    undivided = books.once(undivided_months)
    if key:
        undivided = frozenset(period for period, month in ledgers[key].items() if month.is_undivided)
    month = min(undivided.intersection(export.months), default=None)
    filed = with_current_books(files.statements, ledgers)
    if month is None:
        return
    if any(statement.account.entity == key and statement.month in undivided for statement in filed):
        return
    if fits.get(key):
        problem = _(
            "The ledger names no account, but has the same balance as this statement. "
            "If it is the book of this bank account, choose “{book}”"
        )
        raise WhichBookError(problem.format(book=key), [key])
    problem = _(
        "The ledger for {month} does not separate cash from bank, so it cannot be reconciled. Add a "
        "column “account” with “Cash” or “Bank” in every row, then submit the statement again"
    )
    raise UndividedError(problem.format(month=month.title))


def _require_first_account(books: Books, files: BankFiles, key: str, fits: Mapping[str, int]) -> None:
    """Raise BankError unless the export fits the book ``key``, which has no other account on file."""
    if not fits.get(key):
        problem = _(
            "Neither the balances nor the transactions on the statement match the ledger of {village}; "
            "it appears to be for another account"
        )
        raise BankError(problem.format(village=books.village.name + key), Override.NEW_ACCOUNT)
    if any(account.entity == key for account in files.accounts.values()):
        problem = _("This is not the account that was imported for {entity} before")
        raise BankError(problem.format(entity=key), Override.NEW_ACCOUNT)


def _account_by_number(files: BankFiles, tail: str, digest: str) -> BankAccount | None:
    """Return the account on file with the same last digits; digests are compared if both are known."""
    if not tail:
        return None
    for account in files.accounts.values():
        if account.tail == tail and digest in ("", account.digest or digest):
            return account
    return None


def _likeliest_key(candidates: _Candidates, fits: Mapping[str, int], holder: str) -> str:
    """Return the book that fits best or is the only one, else the only one of the holder's kind, or ""."""
    keys = best_fits(fits) or list(candidates)
    kind = owner_kind(holder)
    if len(keys) > 1 and kind is not OwnerKind.UNKNOWN:
        books = {key: candidates[key][-1].book for key in keys}
        keys = [key for key, book in books.items() if book and book.owner.kind is kind]
    return keys[0] if len(keys) == 1 else ""


def _account_by_balance(
    files: BankFiles, export: CleanExport, entity: str, tail: str, fits: Mapping[str, int]
) -> BankAccount | None:
    """Recognise an account by its figures, where either the account or the export has no number."""
    entity_accounts = [account for account in files.accounts.values() if account.entity == entity]
    unnumbered = [account for account in entity_accounts if not tail or not account.tail]
    joined = {
        statement.account
        for statement in files.statements
        if export.opening in (statement.opening, statement.closing)
    }
    same = [account for account in unnumbered if account in joined] or unnumbered
    if len(same) == 1 and (fits[entity] or same[0] in joined):
        return same[0]
    return None

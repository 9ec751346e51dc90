"""Matches accounts that vanished with the new accounts that replace them, for checks and for pages.

An account is named by several cells, such as (committee, cash). ``closed`` has the last balances of the
accounts that vanished, and ``opened`` the opening balances of the new ones.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal

from generator.core.values.book_kinds import AccountKind, account_kind, short_group_name, standard_name
from generator.core.values.table import known_sum
from generator.subjects.finance.balances import Series

# A ledger's ``book_set`` and one of its accounts: two sets of one month may have accounts of the same name.
Account = tuple[str, Series]
_Balances = Mapping[Account, Decimal | None]
_Match = tuple[list[Account], list[Account]]


def continued_books(closed: _Balances, opened: _Balances, unnamed: Sequence[str] = ()) -> Iterator[_Match]:
    """Yield pairs of lists: accounts that vanished, and the new accounts that took over their money.

    Each account appears at most once. The closing and opening totals must be equal, unless a ledger starts or
    stops naming its accounts. ``unnamed`` are the placeholder names used when a ledger gives none.
    """
    if not closed or not opened:
        return
    # The accounts with a placeholder in their name, each of which may stand for several named accounts.
    wholes = [key for key in (*closed, *opened) if set(key[1]).intersection(unnamed)]
    fitting = [(_parts(whole, closed, unnamed), _parts(whole, opened, unnamed)) for whole in wholes]
    # An unnamed account may have been split into all the new accounts, or only into those of one accounting
    # entity, because a second entity's ledger may start in the same period.
    groups = [list(opened)]
    if wholes:
        for _book_set, series in opened:
            groups.append([sibling for sibling in opened if sibling[1][:1] == series[:1]])
    matches = fitting + [([whole], group) for whole in wholes if whole in closed for group in groups]
    for account, opening in opened.items():
        same = [key for key in closed if opening and closed[key] == opening]
        matches += [([key], [account]) for key in sorted(same, key=lambda key: key[1] != account[1])]
    if unnamed:
        matches += [([old], [new for new in opened if is_narrowed(old[1], new[1])]) for old in closed]
    balanced = []
    for old, new in matches:
        total = known_sum(map(closed.get, old))
        if total and total == known_sum(map(opened.get, new)):
            balanced.append((old, new))
    # If one set of books starts or stops naming its accounts, they match whatever their balances are.
    renamed = []
    for old, new in fitting:
        old_sets = {book_set for book_set, _series in old}
        if any(book_set in old_sets for book_set, _series in new):
            renamed.append((old, new))
    taken: set[Account] = set()
    for old, new in (*balanced, *renamed):
        if taken.isdisjoint(old + new):
            taken.update(old + new)
            yield old, new


def is_narrowed(old: Series, new: Series) -> bool:
    """Return whether ``new`` has a village's own names where ``old`` has the standard words for them."""
    return old != new and all(word in _wider_words(str(name)) for word, name in zip(old, new, strict=False))


def _wider_words(name: str) -> tuple[str, ...]:
    account = account_kind(name)
    # A fixed deposit may have been counted as money in the bank.
    account = AccountKind.BANK if account is AccountKind.DEPOSIT else account
    return name, short_group_name(name), standard_name("entity", name), account.value


def is_refiled(closings: _Balances, openings: _Balances, unnamed: Sequence[str]) -> bool:
    """Return whether a period opens with all of the last one's money, divided differently among its files.

    For example, a cash book and a bank book were joined into one file, or exchanged their file names. This
    concerns only files that do not name their accounts, because a named account is followed by its name.
    """
    accounts = (*closings, *openings)
    if closings == openings or len({slug for slug, _series in accounts}) == 1:
        return False
    if all(set(series).isdisjoint(unnamed) for _slug, series in accounts):
        return False
    total = known_sum(closings.values())
    if not total or total != known_sum(openings.values()):
        return False
    return closings.keys() != openings.keys() or set(closings.values()) == set(openings.values())


def _parts(whole: Account, accounts: _Balances, unnamed: Sequence[str]) -> list[Account]:
    """Return the accounts that the partly unnamed account ``whole`` may stand for.

    An account's name has several cells, and ``unnamed`` lists the placeholders for empty ones. The result is
    just ``whole`` if ``accounts`` has it. Otherwise it is every account that has all the real cells of
    ``whole``: (committee, unnamed) gives (committee, cash) and (committee, bank).
    """
    named = set(whole[1]).difference(unnamed)
    return [whole] if whole in accounts else [account for account in accounts if named.issubset(account[1])]

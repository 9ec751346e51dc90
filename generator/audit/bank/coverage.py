"""Finds the months without a bank statement, and the items in transit when the statements resume."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import chain, combinations

from generator.audit.bank.match_lines import Matching
from generator.audit.bank.pair_lines import FAR_DAYS, NEAR_DAYS, by_amount, pairs_by
from generator.audit.bank.references import reference_of
from generator.check.bank_marks.lines import (
    BankAccount,
    Match,
    MoneyLine,
    Statement,
    days_apart,
    surplus,
)
from generator.core.values.period import Period

# Up to this many possible items in transit, every subset of them is tried.
_FEW = 12


def lacking_accounts(
    month: Period, entity_statements: Sequence[Statement], explained: Container[str]
) -> Iterator[tuple[BankAccount, str]]:
    """Yield the accounts without a statement of ``month``; ``entity_statements`` are oldest first.

    An account that may have been closed or not yet opened has a reference, so that a person can explain it.
    """
    for account in dict.fromkeys(statement.account for statement in entity_statements):
        statements = [statement for statement in entity_statements if statement.account == account]
        last = next((statement for statement in reversed(statements) if statement.month <= month), None)
        reference = reference_of("H", str(account.number), last.month.text if last else "")
        # The account still had money at its last statement, so it cannot have been closed.
        if last and last.month < month and last.closing:
            yield account, ""
        # Money may pass through an empty account, and an account that opens with a balance existed earlier.
        elif (last.month < month if last else statements[0].opening) and reference not in explained:
            yield account, reference


def match_opening(
    matching: Matching, start: date, gap: Decimal, unseen: Sequence[MoneyLine]
) -> set[MoneyLine]:
    """Match the items in transit on ``start``, and return the earlier lines that are no longer open.

    ``gap`` is the bank's opening less the ledger's, and ``unseen`` are the rows of months without statements.
    """
    crossing = (match for match in matching.matches if any(line.day >= start for line in match))
    gap -= surplus(line for match in crossing for line in match if line.day < start)
    since = (line for line in matching.bank if line.day >= start)
    unseen_before = (row for row in matching.free(unseen) if row.day < start)
    cleared = pairs_by(since, unseen_before, by_amount, FAR_DAYS)

    before = [line for line in (*matching.bank, *matching.book) if line.day < start]
    booked = {row.amount for row in unseen}
    # A bank line stays open, unless a missing month may contain its row or the other end of a transfer.
    earlier = []
    for line in before:
        may_be_transfer = not (line.outsider or line.is_cash)
        if line.row or line.amount in booked or may_be_transfer:
            earlier.append(line)
    gap -= surplus(before) - surplus(earlier)

    # A claim is a possible item in transit, with the part of the gap that it would explain.
    claims: dict[Match, Decimal] = {pair: -pair[0].amount for pair in cleared}
    claims |= {(line,): surplus([line]) for line in earlier}
    late = {(row,): row.amount for row in matching.book if 0 <= (row.day - start).days < NEAR_DAYS}
    likeliest: list[Match] = [pair for pair in cleared if days_apart(*pair) <= NEAR_DAYS]
    likeliest += [(line,) for line in earlier if not line.row]
    chosen = next(chain(_adding_up_to(claims, gap), _adding_up_to(claims | late, gap)), likeliest)
    matching.take(claim for claim in chosen if claim[0].day >= start)
    return set(earlier).difference(*chosen)


def _adding_up_to(claims: dict[Match, Decimal], wanted: Decimal) -> Iterator[Sequence[Match]]:
    """Yield the subsets of ``claims`` whose sum is ``wanted``, largest first.

    With many claims, only these subsets are tried: all, all but one, one, and none.
    """
    count = len(claims)
    sizes = range(count, -1, -1) if count <= _FEW else (count, count - 1, 1, 0)
    for size in sizes:
        for subset in combinations(claims, size):
            if sum(claims[claim] for claim in subset) == wanted:
                yield subset

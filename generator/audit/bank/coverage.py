"""Says which months lack a statement, and what was under way where the statements begin again."""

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

_FEW = 12


def lacking_accounts(
    month: Period, entity_statements: Sequence[Statement], explained: Container[str]
) -> Iterator[tuple[BankAccount, str]]:
    """Yield the accounts without a statement of ``month``; ``entity_statements`` are oldest first.

    One that may have been closed, or not yet open, has the reference by which a person says so.
    """
    for account in dict.fromkeys(statement.account for statement in entity_statements):
        statements = [statement for statement in entity_statements if statement.account == account]
        last = next((s for s in reversed(statements) if s.month <= month), None)
        reference = reference_of("H", str(account.number), last.month.text if last else "")
        if last and last.month < month and last.closing:
            yield account, ""
        # Money may pass through an empty account, and one that begins with money has a past.
        elif (last.month < month if last else statements[0].opening) and reference not in explained:
            yield account, reference


def match_opening(
    matching: Matching, start: date, gap: Decimal, unseen: Sequence[MoneyLine]
) -> set[MoneyLine]:
    """Match what was under way on ``start``, and return the earlier open lines that are no longer so.

    ``gap`` is the bank's opening less the ledger's, and ``unseen`` are the rows of months without statements.
    """
    crossing = (match for match in matching.matches if any(x.day >= start for x in match))
    gap -= surplus(x for match in crossing for x in match if x.day < start)
    since = (line for line in matching.bank if line.day >= start)
    cleared = pairs_by(since, (x for x in matching.free(unseen) if x.day < start), by_amount, FAR_DAYS)
    before = [x for x in (*matching.bank, *matching.book) if x.day < start]
    booked = {x.amount for x in unseen}
    # What the bank did stays open, unless a missing month may hold its row or the other end of a transfer.
    earlier = [x for x in before if x.row or x.amount in booked or not (x.outsider or x.is_cash)]
    gap -= surplus(before) - surplus(earlier)
    claims: dict[Match, Decimal] = {pair: -pair[0].amount for pair in cleared}
    claims |= {(x,): surplus([x]) for x in earlier}
    late = {(x,): x.amount for x in matching.book if 0 <= (x.day - start).days < NEAR_DAYS}
    likeliest = [*(x for x in cleared if days_apart(*x) <= NEAR_DAYS), *((x,) for x in earlier if not x.row)]
    chosen = next(chain(_making(claims, gap), _making(claims | late, gap)), likeliest)
    matching.take(claim for claim in chosen if claim[0].day >= start)
    return set(earlier).difference(*chosen)


def _making(claims: dict[Match, Decimal], wanted: Decimal) -> Iterator[Sequence[Match]]:
    """Yield the choices of claims that make ``wanted``, largest first; of many, nearly all or none."""
    count = len(claims)
    for size in range(count, -1, -1) if count <= _FEW else (count, count - 1, 1, 0):
        yield from (
            claimed for claimed in combinations(claims, size) if sum(claims[x] for x in claimed) == wanted
        )

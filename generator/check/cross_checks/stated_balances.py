"""Compares the balance in a statement or balance sheet with the ledger that ends on the same date.

``balance.listed`` are the accounts in the period's ledgers. ``balance.counted`` adds the idle books, which
only earlier ledgers list. A "waived" warning is shown to nobody; see ``Resource.waived``.
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.check.cross_checks.ledger_balances import village_balances
from generator.check.cross_checks.stated_money import ByEntity, differences, stated_in
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.check.figures import money
from generator.core.values.finding import Finding, Place
from generator.core.values.period import Period
from generator.core.values.resource import WAIVED, Resource
from generator.subjects.finance.village_balance import VillageBalance

# The codes of the warnings that a record's balance or totals differ from the ledger's.
DISAGREEMENTS = ("closing-differs", "statement-differs")


def stated_balances(books: Books) -> Iterator[Finding]:
    """Yield a warning where a record's closing balance differs from the ledger's balance on that date.

    The rule ``cross_total`` makes this an error, but only where both tables name the same accounts. Without
    those names, either table may cover only a part of the village's money.
    """
    ledgers = books.package.of_item(LEDGER)
    for record in books.package.resources:
        stated = stated_in(record)
        if not stated:
            continue
        day = record.period.end
        last = [ledger for ledger in ledgers if ledger.period.end == day]
        if not last or any(ledger.is_held_back for ledger in last):
            continue
        balances = books.once(village_balances)
        if last[0].period in balances:
            yield from _findings(record, stated, last[0].period, balances[last[0].period])


def _findings(
    record: Resource, stated: ByEntity, period: Period, balance: VillageBalance
) -> Iterator[Finding]:
    # An account without entries may be missing from the last ledger, and still be in the statement.
    is_explained = not differences(stated, balance.accounts)
    if is_explained and any(account.closing is None for account in balance.omitted):
        return
    code = "closing-includes" if is_explained else "closing-differs"
    reported = differences(stated, balance.counted)
    # The log has a warning for each difference from the listed accounts. Those that idle books settle stay
    # as waived warnings, so that the record's digest does not change.
    logged = differences(stated, balance.listed)
    for number, (amount, booked) in enumerate([*reported, *logged[len(reported) :]]):
        facts = {"stated": money(amount), "booked": money(booked), "period": period.title}
        if number >= len(reported):
            facts[WAIVED] = "yes"
        yield Finding.of(code, Place(record.path), difference=amount - booked, **facts)


def disagreement(record: Resource) -> Finding | None:
    """Return the warning that a checked record's balance or totals differ from the ledger's."""
    for code in DISAGREEMENTS:
        for finding in record.findings:
            if finding.code == code:
                return finding
    return None


def closing_difference(record: Resource) -> Decimal:
    """Return by how much a checked record's closing balance exceeds the ledger's; 0 if none differs."""
    differences = (
        finding.facts["difference"] for finding in record.findings if finding.code == "closing-differs"
    )
    return Decimal(str(next(differences, 0)))

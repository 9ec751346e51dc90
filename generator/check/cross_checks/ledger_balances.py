"""Gives a ledger's balance at the end of each period, in the light of the village's other records.

The "listed" books are those in a period's files. A "carried" book is only in earlier files, and its last
balance is counted too, unless a statement of that date shows that the money is gone.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from generator.check.calendar.obligations import nil_lines
from generator.check.cross_checks.stated_money import differences, stated_in
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import Package
from generator.subjects.finance.coverage import Coverage
from generator.subjects.finance.ledger import Ledger
from generator.subjects.finance.village_balance import VillageBalance


def village_balances(books: Books) -> Mapping[Period, VillageBalance]:
    """Return the balances of the village's main ledger. Call it through ``books.once``."""
    return ledger_balances(books.package, LEDGER, books.ledger)


def ledger_balances(package: Package, item: str, ledger: Ledger) -> Mapping[Period, VillageBalance]:
    """Return the balances of ``ledger``, which has the published files of ``item``."""
    published = [file.resource for file in ledger.files.values()]
    held = [table for table in package.of_item(item) if table.is_held_back]
    declared = {read_stem(line.stem) for line in nil_lines(package, item)}
    coverage = Coverage(published, held, declared)
    unread = [table.period for table in package.skipped if table.item == item and table.period]
    balances = ledger.balances(coverage, unread)
    if item == LEDGER and (contradicted := list(_contradicted(package, balances))):
        return ledger.balances(coverage, [*unread, *contradicted])
    return balances


def _contradicted(package: Package, balances: Mapping[Period, VillageBalance]) -> Iterator[Period]:
    """Yield the periods at whose end a statement or a balance sheet has only the listed books' money."""
    for period, balance in balances.items():
        if not balance.carried:
            continue
        for record in package.resources:
            stated = stated_in(record) if record.period.end == period.end else {}
            if stated and differences(stated, balance.counted) and not differences(stated, balance.listed):
                yield period

"""Finds what the registers do not call let, though its remark or the ledger's rent says that it is."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.negation import accomplished, affirmed
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, pairs_of, share_named
from generator._internal.flags.land.leases import Lease
from generator._internal.system.lazy_regex import lazy_regex

_LET = accomplished("(?<![可招退原曾出承发外])(?:[发承外]包|包给|[出承]?租|流转)")
_OF_FAMILIES = affirmed("家庭承包|到户")
_CLAUSE = lazy_regex("[，,；;。]")
_TO_COME = lazy_regex("^ *(?:拟|计划|准备)")
# How many entries or contracts that share two characters are compared, so that time stays linear.
_MOST_COMPARED = 40


def said_to_be_let(
    books: Books, rows: Sequence[Row], leases: Iterable[Lease]
) -> Iterator[tuple[Row, list[LedgerEntry]]]:
    """Yield each of a register's ``rows`` with such a sign, and the rent that fits no contract as well."""
    rents: dict[str, list[LedgerEntry]] = {}
    for entry in books.incomes:
        is_rent = entry.category in kinds.RENT.categories or kinds.RENT.words.search(entry.summary)
        if is_rent and entry.day >= rows[0].resource.period.start and not is_other_nature(kinds.RENT, entry):
            for pair in pairs_of(entry.summary):
                rents.setdefault(pair, []).append(entry)
    let: dict[str, list[str]] = {}
    for lease in leases if rents else ():
        for pair in pairs_of(lease.name):
            let.setdefault(pair, []).append(lease.name)
    for row in rows:
        name = row.text("名称")
        pairs = sorted(pairs_of(name))
        near = dict.fromkeys(one for pair in pairs for one in rents.get(pair, [])[:_MOST_COMPARED])
        rivals = {one for pair in pairs for one in let.get(pair, [])[:_MOST_COMPARED]}
        own = [
            entry
            for entry in near
            if (fit := _fit(name, entry)) and all(_fit(rival, entry) < fit for rival in rivals)
        ]
        if own or _says_let(row.text("备注")):
            yield row, own


def _fit(name: str, entry: LedgerEntry) -> float:
    return share_named(name, entry.summary) if names_matter(entry.summary, name) else 0


def _says_let(remark: str) -> bool:
    return any(
        _LET.search(clause) and not (_OF_FAMILIES.search(clause) or _TO_COME.search(clause))
        for clause in _CLAUSE.split(remark)
    )

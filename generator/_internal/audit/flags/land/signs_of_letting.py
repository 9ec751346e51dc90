"""Finds what the registers do not call let, though its remark or the ledger's rent says that it is."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from generator._internal.audit.flags.land.leases import Lease
from generator._internal.checks.books import stated_sums as kinds
from generator._internal.checks.books.negation import accomplished, affirmed
from generator._internal.checks.books.other_money import is_other_nature
from generator._internal.checks.books.rows import LedgerEntry, Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter, pairs_of, share_named
from generator._internal.system.lazy_regex import lazy_regex

_LET = accomplished(
    "(?<![可招退原曾出承发外])(?:[发承外]包|包给|[出承]?租|流转|(?:委托|交给|交由)[^，]{1,8}(?:经营|耕种|种植|养殖))"
)
_PAID_FOR = accomplished(r"口头|[年月季].{0,4}[交缴给付].{0,6}\d元")
# Work on land or in a house tells of a tenant only where the register calls it idle.
_USED = accomplished("(?:由|给)[^，]{1,8}[种养用住开]|在[种养用住]|耕种|种着|[占借使]用")
_UNUSED = lazy_regex("[无没]有?人|不[宜能适]|无法|[原曾]|以前|停")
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
        if own or _says_let(row):
            yield row, own


def _fit(name: str, entry: LedgerEntry) -> float:
    return share_named(name, entry.summary) if names_matter(entry.summary, name) else 0


def _says_let(row: Row) -> bool:
    is_idle = row.text("使用状况") == "闲置" or bool(row.number("闲置") and not row.number("自用"))
    return any(
        _LET.search(clause)
        or _PAID_FOR.search(clause.replace(" ", ""))
        or (is_idle and _USED.search(clause) and not _UNUSED.search(clause))
        for clause in _CLAUSE.split(row.text("备注"))
        if not (_OF_FAMILIES.search(clause) or _TO_COME.search(clause))
    )

"""Tracks a contract, project or debt across the tables that list it again in each period.

A "thing" is one such contract, project or debt. A key is "lasting" if it contains a year, as 2024-03 does.
The functions that compare a party, a start date or a price return None if it is unknown.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise

from generator.check.cross_checks.sameness import Sameness, sameness
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.wording import in_figures, is_lasting, party_of
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.flag import short_digest
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

# A cell that names no party: empty, "pending", "none", "built by ourselves" or the village itself.
NO_PARTY = lazy_regex("|待.{0,4}|.*未确?定|暂?无(?:施工单位)?|自建|村集体|村委会")
_NUMBER = lazy_regex(r"\d+|[一二三四五六七八九十]+")
# Generic words, such as "project" and "contract", which can be dropped without changing a name's meaning.
_FILLERS = lazy_regex(r"工程|项目|合同|资金|\W")
# Common words, such as "repair" and "lease". Sharing one of them does not make two names similar.
_COMMON_WORDS = lazy_regex(r"建设|改造|维修|安装|承包|租赁|出租|专项|补助|集体|\d+[组期年号]?")


def lasting_key(row: Row) -> str:
    """Return an identifier for a row's contract or project that stays the same across periods.

    A plain serial number may be reused for another one, so a digest of the name is added to it.
    """
    key = key_of(row)
    name = "" if is_lasting(key) else short_digest(plain(row.role("lead")))
    return "/".join(part for part in (row.resource.item.name, row.role("entity"), key, name) if part)


def newest_rows(books: Books, item: str) -> Sequence[Row]:
    """Return the newest row of each contract, project or the like that the item has ever listed."""
    return [rows[-1] for rows in rows_by_thing(books, item)]


def rows_by_thing(books: Books, item: str) -> Sequence[Sequence[Row]]:
    """Group the item's rows of all periods by the contract or project they describe, oldest first."""
    things: list[list[Row]] = []
    by_key: dict[tuple[str, str], list[list[Row]]] = {}
    for row in books.rows(item):
        thing_rows = by_key.setdefault((row.role("entity"), key_of(row)), [])
        # Never join rows of one period: two villagers' groups may each have a table with the same numbers.
        earlier = (rows for rows in thing_rows if rows[-1].resource.period != row.resource.period)
        if same := next((rows for rows in earlier if is_same_thing(rows[-1], row)), None):
            same.append(row)
        else:
            thing_rows.append([row])
            things.append(thing_rows[-1])
    return things


def current_rows(books: Books, item: str) -> Sequence[Row]:
    """Return the rows of the item's latest period. If that is held back, do not use an older table."""
    last = max(
        (resource.period.end for resource in (*books.resources(item), *books.unusable(item))), default=None
    )
    return [row for row in books.rows(item) if row.resource.period.end == last]


def is_same_thing(before: Row, after: Row) -> bool:
    """Return whether two rows describe the same contract, project or the like; False if in doubt.

    The names must be similar, and the party, start date and price must not conflict. The less alike the names
    are, the more of those facts must agree. The price may differ if all else is equal. An equal key that
    contains a year is enough, unless both the name and one of those three facts differ.
    """
    party = _same_party(before, after)
    start = _same_start(before, after)
    facts = party, start, _same_price(before, after)
    needed = _proofs_needed(before.role("lead"), after.role("lead"))
    if key_of(before) == key_of(after) and is_lasting(key_of(after)):
        return needed is not None or False not in facts
    if needed is None or before.role("entity") != after.role("entity"):
        return False
    # If the name, party and start date agree, ignore the price: rent may rise during a lease.
    if needed == 0 and party and start:
        return True
    return False not in facts and facts.count(True) >= needed


def key_of(row: Row) -> str:
    """Return the row's value in the first column of the primary key, such as a contract number."""
    return row.text(next(iter(row.table.schema.primary_key), None))


def _same_party(*rows: Row) -> bool | None:
    # The columns are the tenant and the builder.
    names = [row.text("承包方") or row.text("施工单位") for row in rows]
    if any(NO_PARTY.fullmatch(party_of(name)) for name in names):
        return None
    likeness = sameness(*names)
    return None if likeness == Sameness.NEAR else likeness > Sameness.NEAR


def _same_start(*rows: Row) -> bool | None:
    # If either row's progress is 未开工 ("not started"), its start date is only a plan and may change. The
    # result is then None (unknown), as it is when a date is missing.
    if any(row.text("进度") == "未开工" for row in rows):
        return None
    days = [row.day("开始日") or row.day("开工日") for row in rows]
    return days[0] == days[1] if all(days) else None


def _same_price(*rows: Row) -> bool | None:
    # The columns are the yearly rent and the contract price.
    prices = [row.number("年租金") or row.number("合同价") for row in rows]
    return prices[0] == prices[1] if all(prices) else None


@lru_cache(maxsize=8_192)
def _proofs_needed(*names: str) -> int | None:
    """Return how many other cells must agree for rows with these names to match; None if they never can."""
    bare = (_FILLERS.sub("", _NUMBER.sub(lambda run: in_figures(run[0]), plain(name))) for name in names)
    short, long = sorted(bare, key=len)
    if short == long:
        return 0
    short_numbers = _NUMBER.findall(short)
    long_numbers = _NUMBER.findall(long)
    if short_numbers and long_numbers and short_numbers != long_numbers:
        return None
    if short in long:
        return 1 if short_numbers == long_numbers else 2
    short, long = sorted((_COMMON_WORDS.sub("", name) for name in (short, long)), key=len)
    shares_word = short in long or any(left + right in long for left, right in pairwise(short))
    return 2 if shares_word else None

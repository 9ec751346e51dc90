"""The contracts, projects, funds and debts to which the ledger's money can belong.

Each of them is called a "thing". A ledger entry cites one by a ``Ref``, which is a word and a key, as in
合同 2024-03 (contract 2024-03).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import cached_property

from generator.check.cross_checks.newest_rows import key_of, rows_by_thing
from generator.check.cross_checks.village_books import Books
from generator.core.values.nature import Nature
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.citations import ITEM_OF, Ref
from generator.subjects.finance.rows import LedgerEntry, Row

# Categories that do not say what the money was for: none, "other income" and "other expense".
UNSPECIFIED = ("", "其他收入", "其他支出")
_RENT = ("发包收入", "租赁收入", "经营收入")
_WORKS = ("工程建设", "维修养护", "公益事业", "环境卫生")
# The ledger categories under which each item's money is booked. The key is (item, whether it is income).
_BOOKED_AS: dict[tuple[str, bool], tuple[str, ...]] = {
    ("contracts", True): (*_RENT, "投资收益"),
    ("receivables", True): (*_RENT, "投资收益", Nature.RECOVERED),
    ("projects", False): _WORKS,
    ("special_funds", True): ("财政补助", "社会捐赠", Nature.PASSED_ON),
    ("debts", True): (*_RENT, *Nature),
    ("debts", False): (*_WORKS, *Nature),
    ("land_compensation", True): ("财政补助", Nature.PASSED_ON),
    ("land_compensation", False): (Nature.PASSED_ON,),
    ("distribution", False): ("分红", "福利慰问"),
}
# The ledger category of the rent, by the type of contract: a lease, or farmland, grassland or forest.
_RENT_OF = {"租赁": "租赁收入", "耕地承包": "发包收入", "草地承包": "发包收入", "林地承包": "发包收入"}
# The columns that may name the other party, and those that may hold an amount of money.
_PARTIES = ("承包方", "施工单位", "对方")
_SUMS = ("年租金", "已收", "合同价", "结算价", "已付", "收到", "分配到户", "本期增加", "本期减少", "成员分配")


@dataclass(frozen=True, eq=False)
class CitedThing:
    """One contract, project, fund or debt, with its row of each period, oldest first."""

    ref: Ref
    item: str
    rows: tuple[Row, ...]

    @property
    def row(self) -> Row:
        """Return the row from the newest table that lists this contract, project, fund or debt."""
        return self.rows[-1]

    @cached_property
    def name(self) -> str:
        """Return the name given in the newest row."""
        return self.row.role("lead")

    @cached_property
    def party(self) -> str:
        """Return the other party: the tenant, builder, debtor or creditor; "" if there is none."""
        return next(filter(None, map(self.row.text, _PARTIES)), "")

    @cached_property
    def sums(self) -> frozenset[Decimal]:
        """Return the amounts in the rows, such as rent or price, that a single ledger entry might equal."""
        return frozenset(filter(None, (row.number(column) for row in self.rows for column in _SUMS)))

    @property
    def category(self) -> str:
        """Return the ledger category for a project's payments or a contract's rent; "" if it is unknown."""
        return _WORKS[0] if self.item == "projects" else _RENT_OF.get(self.row.text("合同类型"), "")

    def years_from(self, day: date) -> int:
        """Return how many years ``day`` is before the first row's year or after the last row's; else 0."""
        first, last = self.rows[0].resource.period.start, self.row.resource.period.end
        return max(first.year - day.year, day.year - last.year, 0)

    def has_side(self, entry: LedgerEntry) -> bool:
        """Return whether this item's table tracks money in the entry's direction.

        For example, the table of projects tracks payments, but not the grants that fund them.
        """
        return (self.item, entry.is_income) in _BOOKED_AS

    def is_booked_as(self, entry: LedgerEntry, category: str) -> bool:
        """Return whether ``category`` is usual for this item's income or payments, whichever ``entry`` is.

        An empty or "other" category always fits, provided that the item tracks money in that direction.
        """
        usual = _BOOKED_AS.get((self.item, entry.is_income))
        if self.item == "debts" and self.row.text("种类") == "借款":
            usual = (Nature.BORROWED, Nature.REPAID)
        return usual is not None and (category in usual or category in UNSPECIFIED)


class CitedThings:
    """An index of a village's contracts, projects, funds and debts, by item, row and reference."""

    def __init__(self, books: Books) -> None:
        self.all = tuple(_read_things(books))
        self._by_row = {row.place: thing for thing in self.all for row in thing.rows}
        self._fitting: dict[tuple[bool, int, str], list[CitedThing]] = {}
        self._by_key: dict[str, list[CitedThing]] = {}
        for thing in self.all:
            self._by_key.setdefault(plain(thing.ref.key), []).append(thing)

    def of_item(self, item: str) -> Sequence[CitedThing]:
        """Return every contract, project, fund or debt that the item's tables have ever listed."""
        return [thing for thing in self.all if thing.item == item]

    def of_row(self, row: Row) -> CitedThing:
        """Return the contract, project, fund or debt that ``row`` describes."""
        return self._by_row[row.place]

    def named(self, ref: Ref, day: date) -> Sequence[CitedThing]:
        """Return the matches for ``ref`` that are nearest to ``day``: a later period may reuse a number."""
        candidates = [
            cited_thing
            for cited_thing in self._by_key.get(plain(ref.key), ())
            if ref.word in ("", cited_thing.ref.word)
        ]
        if len(candidates) < 2:
            return candidates
        distances = [min(_days_from(row, day) for row in cited_thing.rows) for cited_thing in candidates]
        return [
            cited_thing
            for cited_thing, days in zip(candidates, distances, strict=True)
            if days == min(distances)
        ]

    def meant(self, refs: Sequence[Ref], day: date) -> tuple[CitedThing, ...]:
        """Resolve ``refs``, and skip each reference that matches nothing or is ambiguous."""
        named = (self.named(ref, day) for ref in refs)
        return tuple(dict.fromkeys(candidates[0] for candidates in named if len(candidates) == 1))

    def fitting(self, entry: LedgerEntry, category: str) -> Sequence[CitedThing]:
        """Return what ``entry`` may belong to, going by its direction, its year and ``category``.

        A contract, project, fund or debt must be listed in the entry's year or an adjacent one.
        """
        key = (entry.is_income, entry.day.year, category)
        if key not in self._fitting:
            self._fitting[key] = [
                thing
                for thing in self.all
                if thing.is_booked_as(entry, category) and thing.years_from(entry.day) <= 1
            ]
        return self._fitting[key]


def things_of(books: Books) -> CitedThings:
    """Return the index of the village's contracts, projects, funds and debts, cached on ``books``."""
    return books.once(CitedThings)


def _days_from(row: Row, day: date) -> int:
    period = row.resource.period
    return max((period.start - day).days, (day - period.end).days, 0)


def _read_things(books: Books) -> Iterator[CitedThing]:
    for word, item in ITEM_OF.items():
        if any(resource.item.is_document for resource in books.resources(item)):
            yield from (CitedThing(Ref(word, row.resource.stem), item, (row,)) for row in books.rows(item))
        else:
            for rows in rows_by_thing(books, item):
                yield CitedThing(Ref(word, key_of(rows[-1])), item, tuple(rows))

"""Reads the rows of private lists, and tells which are of one household and scheme."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache

from generator._internal.checks.books.phrases.household_names import head_of
from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import in_figures, plain
from generator._internal.model.resource import Resource
from generator._internal.model.table import ERASED, ZERO
from generator._internal.system.lazy_regex import lazy_regex

_COLUMNS = ("组", "户主", "数量", "单位", "标准", "金额", "备注")
_FIRM = lazy_regex(r"合作社|农场|公司")
_NUMBERED = lazy_regex(
    r"(?:\w{2,}(?:村(?!民)|社区))?(\D*?)第?(\d+|[一二三四五六七八九十]+)(?:[村居]民|生产)?小?[组社队]?"
)
Household = tuple[str, str]


@dataclass(slots=True, eq=False)
class ListEntry:
    """A row of a list. ``household`` is its group and name as they are compared.

    Neither that nor the name as ``written`` is ever printed.
    """

    resource: Resource
    position: int
    household: Household
    written: str
    quantity: Decimal
    unit: str
    rate: Decimal | None
    amount: Decimal
    remark: str

    @property
    def row(self) -> Row:
        """Return the row."""
        return Row(self.resource, self.resource.table, self.position)

    @property
    def is_firm(self) -> bool:
        """Return whether a cooperative or firm draws the money."""
        return bool(_FIRM.search(self.row.text("户主")))


def scheme_of(resource: Resource) -> str:
    """Return the slug of a list's scheme, which farmland-2 shares with farmland."""
    slug, schemes = resource.slug, resource.item.schemes
    known = (scheme for scheme in schemes if slug.startswith(scheme))
    return slug if slug in schemes else next(known, re.sub(r"-?\d+$", "", slug))


def entries_of(resource: Resource) -> list[ListEntry]:
    """Return the entries of a list."""
    table = resource.table
    empty, usual = [None] * len(table), "亩" if scheme_of(resource) == "farmland" else ""
    cells = zip(*(table.values.get(column, empty) for column in _COLUMNS), strict=True)
    return [
        ListEntry(
            resource,
            at,
            (_group(group or ""), head_of(name)),
            name,
            quantity or ZERO,
            unit or usual,
            rate,
            amount or ZERO,
            remark or "",
        )
        for at, (group, name, quantity, unit, rate, amount, remark) in enumerate(cells)
        if name and name != ERASED
    ]


def subsidy_lists(books: Books) -> Sequence[tuple[Resource, list[ListEntry]]]:
    """Return each list of subsidies with its entries, oldest first."""
    return [(resource, entries_of(resource)) for resource in books.resources("subsidy")]


def welfare_lists(books: Books) -> Sequence[tuple[Resource, list[ListEntry]]]:
    """Return each list of welfare with its entries, oldest first."""
    return [(resource, entries_of(resource)) for resource in books.resources("welfare_list")]


@lru_cache(maxsize=256)
def _group(text: str) -> str:
    """Return a group's name, so that 一组, 1 组 and 第一村民小组 are one."""
    if numbered := _NUMBERED.fullmatch(plain(text)):
        return numbered[1] + in_figures(numbered[2])
    return re.sub("(?<=.)(?:[村居]民)?小?组$", "", plain(text))

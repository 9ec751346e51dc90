"""Reads the rows of private lists, and identifies the household and scheme of each."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from generator.check.cross_checks.village_books import Books
from generator.check.phrases.household_names import group_of, head_of
from generator.core.values.batch_name import BatchKind
from generator.core.values.erased_marks import ENGLISH_ERASED, ERASED
from generator.core.values.per_village import per_village
from generator.core.values.resource import Resource
from generator.core.values.schemes import slug_of, spelt_name
from generator.core.values.table import ZERO
from generator.subjects.finance.rows import Row

# Group, head of household, quantity, unit, rate and amount.
_COLUMNS = ("组", "户主", "数量", "单位", "标准", "金额")
Household = tuple[str, str]


@dataclass(slots=True, eq=False)
class ListEntry:
    """A row of a list. ``household`` is its group and name as they are compared, and is never printed."""

    resource: Resource
    position: int
    household: Household
    quantity: Decimal
    unit: str
    rate: Decimal | None
    amount: Decimal

    @property
    def row(self) -> Row:
        """Return the row."""
        return Row(self.resource, self.resource.table, self.position)


@per_village
def scheme_of(resource: Resource) -> str:
    """Return the slug of a list's scheme, which farmland-2 shares with farmland."""
    scheme = resource.item.batch_of(resource.slug).scheme
    name = spelt_name(scheme)
    return slug_of(name, resource.item.schemes) if name else scheme


def is_back_payment(resource: Resource) -> bool:
    """Return whether a list is a supplementary batch, which may pay a difference or for earlier periods."""
    return resource.item.batch_of(resource.slug).kind is BatchKind.SUPPLEMENTARY


def is_recovery(resource: Resource) -> bool:
    """Return whether a list is of money that was taken back."""
    return resource.item.batch_of(resource.slug).kind is BatchKind.RECOVERED


def subsidy_lists(books: Books) -> Sequence[tuple[Resource, list[ListEntry]]]:
    """Return each list of subsidies paid with its entries, oldest first."""
    return _payments(books.resources("subsidy"))


def welfare_lists(books: Books) -> Sequence[tuple[Resource, list[ListEntry]]]:
    """Return each list of welfare paid with its entries, oldest first."""
    return _payments(books.resources("welfare_list"))


def _payments(resources: Sequence[Resource]) -> list[tuple[Resource, list[ListEntry]]]:
    return [(resource, list(_entries(resource))) for resource in resources if not is_recovery(resource)]


def _entries(resource: Resource) -> Iterator[ListEntry]:
    table = resource.table
    empty = [None] * len(table)
    usual = "亩" if scheme_of(resource) == "farmland" else ""
    cells = zip(*(table.values.get(column, empty) for column in _COLUMNS), strict=True)
    for position, (group, name, quantity, unit, rate, amount) in enumerate(cells):
        if name and name not in (ERASED, ENGLISH_ERASED):
            household = group_of(group or ""), head_of(name)
            yield ListEntry(
                resource=resource,
                position=position,
                household=household,
                quantity=quantity or ZERO,
                unit=unit or usual,
                rate=rate,
                amount=amount or ZERO,
            )

"""One payment of one scheme, read from a list of recipients or from a table of totals.

A batch has no names. Of a list it holds only what the list's public commitment holds, so it is the same after
the list has expired, and on a computer without the private repository.

A list's "commitment" is the public file with its totals and its hash. A "committed total" is something else:
one scheme's sum in a public table of totals. ``listed`` maps the slug of each known scheme to its name.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.core.values.batch_name import BatchKind
from generator.core.values.english_names import scheme_in_english
from generator.core.values.list_commitment import standard_of, usual_rates_of
from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.core.values.schemes import slug_of
from generator.core.values.table import OF_WHICH, ZERO
from generator.read.formats.cells.numerals import read_sum
from generator.read.grids.schema_roles import ROUND_COLUMN
from generator.read.tables.row_doubts import has_no_reliable_sum

LISTS = "subsidy"
TOTALS = "subsidy_totals"
# The mu, a unit of land area.
MU = "亩"
_YUAN = "元"
# The columns in which a table of totals says, as free text, when or for which period it paid.
_TIME_COLUMNS = ("发放时间", "所属期")


@dataclass(frozen=True, slots=True)
class Batch:
    """What one record says was paid, or recovered, under one scheme."""

    resource: Resource = field(repr=False)
    # The scheme's key and its name. Both are "" for a list that names no scheme.
    scheme: str
    name: str
    kind: BatchKind
    label: str
    # In yuan, and positive for a recovery too. None if the record gives no reliable sum.
    amount: Decimal | None
    rows: int
    # The rate that all rows of a list share, by unit.
    rates: Mapping[str, Decimal]
    # The keys that the record's names for the scheme would have, if they were not known as titles of another.
    name_keys: frozenset[str]
    # The cells in which a table of totals says when it paid.
    stated_times: frozenset[tuple[str, ...]] = frozenset()
    # The money of each numbered round or instalment in a table of totals.
    rounds: Mapping[int, Decimal] = field(default_factory=dict)

    @property
    def period(self) -> Period:
        """Return the period that the batch covers."""
        return self.resource.period

    @property
    def is_list(self) -> bool:
        """Return whether the batch is a list of recipients, and not a committed total."""
        return self.resource.item.is_private

    @property
    def is_recovery(self) -> bool:
        """Return whether the money was taken back."""
        return self.kind is BatchKind.RECOVERED

    @property
    def usual_rates(self) -> Mapping[str, tuple[Decimal, ...]]:
        """Return the rates that many households share, by unit, if the list has no single rate."""
        resource = self.resource
        if self.amount is None or not self.is_list or not _has_common_rate(resource):
            return {}
        commitment = resource.private_list.commitment
        return commitment.rates if commitment else usual_rates_of(resource.table)

    def is_within(self, period: Period) -> bool:
        """Return whether ``period`` includes all of the batch's period."""
        return period.start <= self.period.start and self.period.end <= period.end

    def may_repeat(self, other: Batch) -> bool:
        """Return whether two batches of a scheme may hold the same money, as a month and its quarter do."""
        if (self.kind, self.label) != (other.kind, other.label):
            return False
        if self.rounds and other.rounds:
            if self.rounds.keys().isdisjoint(other.rounds):
                return False
            # A later table may list the earlier rounds again, before its own.
            if self.rounds.items() < other.rounds.items() or other.rounds.items() < self.rounds.items():
                return True
        # A record that is filed under a single date does not say which months it covers.
        if "day" in (self.period.kind, other.period.kind):
            return True
        return self.period.overlaps(other.period) or bool(self.stated_times & other.stated_times)


def scheme_key(name: str, listed: Mapping[str, str]) -> str:
    """Return the key of the scheme called ``name``, whether its lists' slugs are encoded or readable."""
    if slug_of(name, listed) not in listed and (built_in := scheme_in_english(name, listed)):
        return built_in
    return _name_key(name, listed)


def _name_key(name: str, listed: Mapping[str, str]) -> str:
    """Return the key of a name as it is written, without translating it."""
    slug = slug_of(name, listed)
    if name.isascii() and (slug not in listed or slug == slug_of(listed[slug], {})):
        return "-".join(re.findall("[a-z0-9]+", name.lower()))
    return slug


def batches_of(resource: Resource, listed: Mapping[str, str]) -> list[Batch]:
    """Return the batch of a list, or a batch for each scheme in a table of totals; none for other records."""
    if resource.item.pays_in_batches:
        return [list_batch(resource)]
    if resource.item.name == TOTALS and not resource.item.is_private and not resource.is_held_back:
        return list(_committed_totals(resource, listed))
    return []


@per_village
def list_amount(resource: Resource) -> Decimal | None:
    """Return the total of a list of recipients; None unless it is reliable, public and in yuan."""
    money = _money_column(resource)
    if resource.private_list.is_forgotten and resource.private_list.commitment is not None:
        return resource.private_list.commitment.totals.get(money)
    return sum(resource.table.amounts(money), ZERO) if money else None


def list_rows(resource: Resource) -> int:
    """Return the number of rows that a list of recipients has, or had before it expired."""
    if resource.private_list.is_forgotten and resource.private_list.commitment is not None:
        return resource.private_list.commitment.rows
    return len(resource.table)


def list_batch(resource: Resource) -> Batch:
    """Return the batch of a list of recipients."""
    item = resource.item
    amount = list_amount(resource)
    rates: Mapping[str, Decimal] = {}
    if amount is not None and _has_common_rate(resource):
        # The oldest commitments have no rate, and pages must be reproducible without the list.
        commitment = resource.private_list.commitment
        rates = commitment.standard if commitment else standard_of(resource.table)
    rows = list_rows(resource)
    name = item.scheme_title(resource.slug)
    stored = item.batch_of(resource.slug)
    key = scheme_key(name, item.schemes)
    name_keys = frozenset({_name_key(name, item.schemes)})
    return Batch(
        resource=resource,
        scheme=key,
        name=name,
        kind=stored.kind,
        label=stored.label,
        amount=amount,
        rows=rows,
        rates=rates,
        name_keys=name_keys,
    )


def _has_common_rate(resource: Resource) -> bool:
    """Return whether a list's rates are a scheme's, in yuan. In a welfare list each household has its own."""
    units = {column.role: column.unit for column in resource.item.schema.fields}
    return units.get("standard") == _YUAN and "category" not in units


def _money_column(resource: Resource) -> str:
    """Return the column of amounts if its sum is reliable, public and in yuan; otherwise ""."""
    schema = resource.item.schema
    name = schema.name_of("amount")
    if name is None or resource.is_held_back or has_no_reliable_sum(resource):
        return ""
    column = schema.field_named(name)
    return name if column.is_numeric and column.unit == _YUAN and not column.privacy else ""


def _committed_totals(resource: Resource, listed: Mapping[str, str]) -> Iterator[Batch]:
    """Yield one batch for each scheme, which may have a row for each of the village's groups."""
    table = resource.table
    names = table.texts.get(table.schema.name_of("lead") or "", [""] * len(table))
    rows_by_scheme: dict[str, list[int]] = {}
    for row, name in enumerate(names):
        # A row that begins with 其中 ("of which") is part of another row's sum.
        if not name.startswith(OF_WHICH):
            rows_by_scheme.setdefault(scheme_key(name, listed), []).append(row)
    money = _money_column(resource)
    amounts = table.amounts(money) if money else []
    time_columns = [table.texts[column] for column in _TIME_COLUMNS if column in table.texts]
    for key, rows in rows_by_scheme.items():
        times = (tuple(column[row] for column in time_columns if column[row]) for row in rows)
        amount = sum((amounts[row] for row in rows), ZERO) if money else None
        yield Batch(
            resource,
            scheme=key,
            name=listed.get(key, names[rows[0]]),
            kind=BatchKind.REGULAR,
            label="",
            amount=amount,
            rows=len(rows),
            rates={},
            name_keys=frozenset(_name_key(names[row], listed) for row in rows),
            stated_times=frozenset(filter(None, times)),
            rounds=_rounds(table.texts.get(ROUND_COLUMN, ()), amounts, rows),
        )


def _rounds(labels: Sequence[str], amounts: Sequence[Decimal], rows: Sequence[int]) -> dict[int, Decimal]:
    """Return the money of ``rows`` by the number of their round; nothing unless every row has one."""
    if not labels or not amounts:
        return {}
    rounds: dict[int, Decimal] = {}
    for row in rows:
        number = _round_number(labels[row])
        if number is None:
            return {}
        rounds[number] = rounds.get(number, ZERO) + amounts[row]
    return rounds


def _round_number(label: str) -> int | None:
    """Return the only number in a label such as "Round 2" or 第二批, or None."""
    numbers = re.findall(r"\d+|[一二三四五六七八九十]+", label)
    if len(numbers) != 1:
        return None
    # ``read_sum`` reads amounts of money, so a Chinese numeral gets the unit 元.
    number = numbers[0] if numbers[0].isdigit() else read_sum(f"{numbers[0]}元")
    return None if number is None else int(number)

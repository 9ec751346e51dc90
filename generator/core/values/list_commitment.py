"""The totals and salted hash that remain of a list of persons after it expires.

To "seal" a list is to make this commitment. A commitment "binds" a list if it was made from exactly those
rows. A list's ``standard`` is the rate at which it pays, such as 110 yuan for each 亩 (mu) of land.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from hashlib import sha256
from itertools import groupby, product
from json.encoder import encode_basestring

from generator.core.values.merkle import leaf_of, root_over
from generator.core.values.table import ZERO, Table

_BLOCK = 64  # bytes of one block of SHA-256, to which HMAC fills up its key
_INNER_PAD = bytes(code ^ 0x36 for code in range(256))
_OUTER_PAD = bytes(code ^ 0x5C for code in range(256))
# People and households.
COUNTED_UNITS = ("人", "户")
# Takes the place of the unit of a rate whose list does not state one.
NO_UNIT = ""
# The total of fewer households would reveal what one of them was paid.
_FEWEST_HOUSEHOLDS = 5
# Each further column doubles the spellings to try.
_MOST_RESPELT = 5
# Cached roots, by the hash of their salt and rows: the desk checks a village at every step of a submission.
_roots: dict[bytes, str] = {}
_MOST_ROOTS = 5_000


@dataclass(frozen=True, slots=True)
class ListCommitment:
    """A list's number of rows, its column totals, and the salted hash of its rows."""

    rows: int
    totals: Mapping[str, Decimal]
    # The hex root of a Merkle tree with salted leaves. Alone, it reveals nothing about any row. With the list
    # and its salt, it proves which rows were displayed.
    root: str
    # The source file, which is published unchanged because the log records its digest.
    written: bytes = field(default=b"", compare=False, repr=False)
    # The rate that all rows share, by unit. Version 0.1 wrote neither this nor ``groups``.
    # Rates and warnings are not compared, so that a published commitment is never rewritten to add them.
    standard: Mapping[str, Decimal] = field(default_factory=dict, compare=False)
    # The total of each group.
    groups: Mapping[str, Decimal] = field(default_factory=dict)
    # The usual rates of a list that has several, by unit.
    rates: Mapping[str, tuple[Decimal, ...]] = field(default_factory=dict, compare=False)
    # The codes of the list's warnings that put its totals in doubt.
    warnings: tuple[str, ...] = field(default=(), compare=False)

    def binds(self, table: Table, salt: str) -> bool:
        """Return whether this commits to the values of ``table``, in the current format or an earlier one."""
        if table.inferred and self.binds(_without_inferred(table), salt):
            return True
        if self.rows > len(table) and (literal := _with_total_rows(table)) is not None:
            table = literal
        if (self.rows, self.totals) != (len(table), totals_of(table)):
            return False
        has_figures = bool(self.standard or self.groups)
        if has_figures and not _states(self.standard, standard_of(table)):
            return False
        if has_figures and self.groups != group_totals_of(table):
            return False
        if self.rates and not _states(self.rates, usual_rates_of(table)):
            return False
        key = bytes.fromhex(salt)
        return any(root_of(replace(table, texts=texts), key) == self.root for texts in _spellings(table))


def _states(committed: Mapping[str, object], rates: Mapping[str, object]) -> bool:
    """Return whether a commitment has a list's ``rates``. Version 0.6 left out those without a unit."""
    with_unit = {unit: rate for unit, rate in rates.items() if unit != NO_UNIT}
    return committed in (rates, with_unit)


def _without_inferred(table: Table) -> Table:
    """Return a list as 0.6 sealed it, without the groups and units that no column of its file names."""
    values = {**table.values, **{name: [None] * len(table) for name in table.inferred}}
    texts = {**table.texts, **{name: [""] * len(table) for name in table.inferred}}
    return replace(table, values=values, texts=texts, inferred=frozenset())


def _with_total_rows(table: Table) -> Table | None:
    """Return a list as 0.1 sealed it, its total rows among the persons; None if 0.1 could not read it."""
    if not table.written:
        return None
    lines = range(len(next(iter(table.written.values()))))
    values = {}
    for column in table.schema.fields:
        texts = table.written.get(column.name, [""] * len(lines))
        cells: list[Decimal | str | None] = []
        for text in texts:
            if not text:
                cells.append(None)
            elif not column.is_numeric:
                cells.append(text)
            else:
                try:
                    cells.append(Decimal(text))
                except ArithmeticError:
                    return None
        values[column.name] = cells
    return Table(table.schema, values=values, texts=table.written, lines=lines)


def _spellings(table: Table) -> Iterator[Mapping[str, Sequence[str]]]:
    """Yield the texts that a list may have had when it was sealed: a spreadsheet saves 5.20 as 5.2."""
    if table.written is None:
        yield table.texts
    numbers = [field for field in table.schema.fields if field.type == "number" and field.name in table.texts]
    choices = []
    for column in numbers[:_MOST_RESPELT]:
        cells = table.column(column.name)
        values = set(table.column(column.name)) - {None}
        places = max(0, -int(column.step.as_tuple().exponent)) if column.step else 2
        short = {value: f"{value.normalize():f}" for value in values}
        full = {value: f"{value:.{places}f}" for value in values if value == round(value, places)}
        choices.append(
            [(column.name, [form.get(cell, "") for cell in cells]) for form in (short | full, short)]
        )
    for chosen in product(*choices):
        yield {**table.texts, **dict(chosen)}
    if table.written is not None:
        yield from filter(None, (table.texts, table.written))


def commitment_of(table: Table, salt: str) -> ListCommitment:
    """Return the commitment to ``table`` under ``salt`` (64 hexadecimal digits)."""
    return ListCommitment(
        rows=len(table),
        totals=totals_of(table),
        root=root_of(table, bytes.fromhex(salt)),
        standard=standard_of(table),
        groups=group_totals_of(table),
        rates=usual_rates_of(table),
    )


def totals_of(table: Table) -> dict[str, Decimal]:
    """Return the sums of the columns that can be added up: amounts, and counts of people and households."""
    columns = [field for field in table.schema.fields if field.is_numeric]
    summed = [field for field in columns if field.role == "amount" or field.unit in COUNTED_UNITS]
    return {field.name: sum(table.amounts(field.name), ZERO) for field in summed}


def standard_of(table: Table) -> dict[str, Decimal]:
    """Return the rate that all rows share, by unit ({亩: 110.00}); empty if their rates differ."""
    standard = table.schema.name_of("standard")
    if standard is None:
        return {}
    units = set(_units(table))
    rates = table.column(standard)
    if len(units) != 1 or rates[0] is None or rates.count(rates[0]) < len(rates):
        return {}
    unit = units.pop()
    if unit == NO_UNIT and not _has_public_rates(table):
        return {}
    return {unit: rates[0]}


def _units(table: Table) -> list[str]:
    """Return the unit of each row's rate."""
    measure = table.schema.name_of("measure")
    if measure is None:
        return [NO_UNIT] * len(table)
    return [unit or NO_UNIT for unit in table.column(measure)]


def _has_public_rates(table: Table) -> bool:
    """Return whether a list has a scheme's rates. In a welfare list, each household has its own."""
    standard = table.schema.name_of("standard")
    if standard is None or table.schema.name_of("category"):
        return False
    column = table.schema.field_named(standard)
    return column.is_numeric and not column.privacy


def usual_rates_of(table: Table) -> dict[str, tuple[Decimal, ...]]:
    """Return the rates that many households share, by unit, unless the whole list has one rate.

    A rare rate would point to a person, such as the only centenarian.
    """
    person, standard = map(table.schema.name_of, ("person", "standard"))
    if person is None or standard is None or not _has_public_rates(table) or standard_of(table):
        return {}
    households: dict[tuple[str, Decimal], set[str]] = {}
    for head, unit, rate in zip(table.column(person), _units(table), table.column(standard), strict=True):
        if isinstance(rate, Decimal):
            households.setdefault((unit, rate), set()).add(head)
    usual = sorted(key for key, heads in households.items() if len(heads) >= _FEWEST_HOUSEHOLDS)
    rates: dict[str, tuple[Decimal, ...]] = {}
    for unit, rate in usual:
        rates[unit] = (*rates.get(unit, ()), rate)
    return rates


def group_totals_of(table: Table) -> dict[str, Decimal]:
    """Return the total of each group, or nothing if any group is small enough to expose a household.

    Omitting only the small group would not help: its total follows from the grand total.
    """
    group, person, money = map(table.schema.name_of, ("group", "person", "amount"))
    if group is None or person is None or money is None or table.schema.field_named(group).privacy:
        return {}
    totals: dict[str, Decimal] = {}
    households: dict[str, set[str]] = {}
    heads = table.column(person)
    amounts = table.amounts(money)
    end = 0
    for name, run in groupby(table.column(group)):
        start = end
        end = end + len(list(run))
        totals[name] = sum(amounts[start:end], totals.get(name, ZERO))
        households.setdefault(name, set()).update(heads[start:end])
    is_safe = None not in totals and all(len(heads) >= _FEWEST_HOUSEHOLDS for heads in households.values())
    return totals if is_safe else {}


def root_of(table: Table, salt: bytes) -> str:
    """Return the root over all rows in their order, each cell as written."""
    names = [field.name for field in table.schema.fields if field.name in table.texts]
    rows = list(zip(*(table.texts[name] for name in names), strict=True)) if names else []
    lines = _json_rows(rows)
    key = sha256(b"\n".join([salt.hex().encode(), *lines])).digest()
    if (root := _roots.get(key)) is None:
        if len(_roots) >= _MOST_ROOTS:
            _roots.clear()
        root = _roots[key] = root_over(_leaves(salt, lines), empty=salt)
    return root


def _leaves(salt: bytes, rows: Iterable[bytes]) -> Iterator[bytes]:
    """Yield the hash of each row under its own salt: HMAC-SHA-256 of its index, keyed with ``salt``."""
    # HMAC is written out for speed, as a county has 100,000 rows: hmac.digest sets up its key on every call,
    # while copying a started hash costs half as much as a new one.
    key = (salt if len(salt) <= _BLOCK else sha256(salt).digest()).ljust(_BLOCK, b"\0")
    new_inner = sha256(key.translate(_INNER_PAD)).copy
    new_outer = sha256(key.translate(_OUTER_PAD)).copy
    for index, row in enumerate(rows):
        inner = new_inner()
        row_salt = new_outer()
        inner.update(index.to_bytes(8, "big"))
        row_salt.update(inner.digest())
        yield leaf_of(row_salt.digest() + row)


def _json_rows(rows: Sequence[Sequence[str]]) -> list[bytes]:
    """Return each row as the compact JSON that json.dumps would write, but faster."""
    joined = list(map('","'.join, rows))
    all_text = "".join(joined)
    # Among printable characters, JSON escapes only the backslash and the quote.
    # The quotation marks that joining has added: two between each pair of cells.
    quotes = 2 * sum(map(len, rows)) - 2 * len(rows)
    if rows and all_text.isprintable() and "\\" not in all_text and all_text.count('"') == quotes:
        return ('["' + '"]\n["'.join(joined) + '"]').encode().split(b"\n")
    return [f"[{','.join(map(encode_basestring, row))}]".encode() for row in rows]

"""Fills in the cells that a file may leave empty because they can be computed, such as balances.

A period's balances are computed from the period before. So the registry's ``OPENING_CHECKS`` and
``ENTRY_CHECKS`` run here, on each table before the next one is computed from it.

To "complete" a table is to fill in those cells. A "doubt" is a finding that a row may not be a real entry,
such as a balance that was typed as income. ``core.values.resource`` explains "book set" and "strand", and
``continuity`` explains ``Nil``.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import groupby
from typing import Any, NamedTuple

from generator.check.arithmetic.balances import RunningBalance, unknown_series
from generator.check.arithmetic.book_balances import BookBalances
from generator.check.arithmetic.continuity import Nil
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.arithmetic.derived_amounts import (
    Amounts,
    DerivedTable,
    Key,
    Others,
    by_period,
    closing_amounts,
    derive_amounts,
    series_columns,
)
from generator.check.arithmetic.ledger_chain import LedgerChain
from generator.check.arithmetic.ledger_transfers import with_transfers
from generator.check.arithmetic.own_words import with_standard_words
from generator.check.arithmetic.repeated_balances import rows_like_balances
from generator.check.arithmetic.stray_totals import counts_money_twice
from generator.check.calendar.obligations import nil_lines
from generator.check.legacy.digested_categories import with_digested_categories
from generator.check.registry import BALANCE_UNAFFECTED, ENTRY_CHECKS, OPENING_CHECKS, findings_of
from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.period import read_stem
from generator.core.values.proof import affects_sums
from generator.core.values.resource import Package, Resource, in_order_of_parts
from generator.core.values.table import ZERO
from generator.read.tables.row_doubts import as_note, as_reminder

# By path, the errors of the tables that the checks have held back.
Held = Mapping[str, Sequence[Finding]]
_NONE_HELD: Held = {}


def complete_package(package: Package, held: Held = _NONE_HELD) -> Package:
    """Return ``package`` with custom categories mapped, transfers paired, and derived cells filled in.

    A cell that cannot be computed is an error of its table, unless it is a ledger's balance after a missing
    period.
    """
    package = with_digested_categories(with_standard_words(package))
    if not any(
        resource.table.unstated or resource.table.unknown_columns or _is_idle(resource)
        for resource in package.resources
    ):
        return replace(package, resources=tuple(_with_entry_doubts(package)))
    package = with_transfers(package)
    completed = {resource.path: resource for resource, _amounts in _complete_in_order(package, held)}
    return replace(package, resources=tuple(completed[resource.path] for resource in package.resources))


def _with_entry_doubts(package: Package) -> Iterator[Resource]:
    """Yield the tables of a village whose files state every cell, with the findings of ``ENTRY_CHECKS``."""
    for _name, group in groupby(package.resources, key=lambda resource: resource.item.name):
        tables = list(group)
        periods = by_period(tables)
        last: dict[tuple[str, str], Resource] = {}
        for table in tables:
            doubts = []
            is_ledger = table.item.has_check(RunningBalance) and _derived_fields(table.item)
            if is_ledger and not table.private_list.is_forgotten:
                book = table.strand, table.slug
                derived = DerivedTable(table, {}, last.get(book), periods[table.period], package.shown)
                entry_doubts = findings_of(ENTRY_CHECKS, derived)
                # Version 0.4 did not check such a village, so the log has none of these warnings.
                doubts = [as_note(finding) if table in package.shown else finding for finding in entry_doubts]
                last[book] = table
            yield replace(table, findings=(*table.findings, *doubts)) if doubts else table


def complete_as_shown(
    resources: Sequence[Resource], nil_of: Callable[[str], Nil]
) -> Iterator[tuple[Resource, Amounts]]:
    """Yield a filled-in copy of each table that was already published, with its derived amounts.

    Because the tables were published, a doubtful row does not count as an error.
    """
    return _complete_all(resources, nil_of, Everything())


class Everything:
    """Stands for the published tables, where all tables are known to be published."""

    def __contains__(self, _member: object) -> bool:
        return True


def shortened_items(package: Package) -> frozenset[str]:
    """Return the names of the items in which at least one table leaves derived cells empty."""
    return frozenset(resource.item.name for resource in package.resources if resource.table.unknown_columns)


class DerivableCells(NamedTuple):
    """The ``cells`` (column, row) that equal their derived value, and the rows that resemble a balance."""

    cells: frozenset[tuple[str, int]]
    rows_like_balances: frozenset[int]

    @property
    def redundant(self) -> frozenset[tuple[str, int]]:
        """Return the cells without the balances that prove a doubtful row to be an entry."""
        return frozenset(cell for cell in self.cells if cell[1] not in self.rows_like_balances)


def derivable_cells(package: Package) -> dict[str, DerivableCells]:
    """Return by path the cells that follow from others."""
    by_path = {}
    for resource, amounts in _complete_in_order(package):
        fields = {field.name: field for field in _derived_fields(resource.item)}
        cells = frozenset(
            (name, row)
            for (name, row), amount in amounts.items()
            if amount is not None and resource.table.texts[name][row] == str(_typed(amount, fields[name]))
        )
        by_path[resource.path] = DerivableCells(cells, frozenset(rows_like_balances(resource, amounts)))
    return by_path


def redundant_cells(package: Package) -> dict[str, frozenset[tuple[str, int]]]:
    """Return by path the cells (column, row) that equal their derived value and could be left empty."""
    return {path: derivable.redundant for path, derivable in derivable_cells(package).items()}


def _derived_fields(item: DisclosureItem) -> list[Field]:
    return [field for field in item.schema.fields if field.is_derived]


def _is_idle(resource: Resource) -> bool:
    # Return whether a ledger has no rows, so that it only keeps the balances of the period before.
    return not resource.table.lines and resource.item.has_check(RunningBalance)


def _complete_in_order(package: Package, held: Held = _NONE_HELD) -> Iterator[tuple[Resource, Amounts]]:
    """Yield each completed resource with its derived amounts, in order of dependency."""
    return _complete_all(
        package.resources,
        lambda name: frozenset(read_stem(line.stem) for line in nil_lines(package, name)),
        package.shown,
        held,
    )


def _complete_all(
    resources: Sequence[Resource],
    nil_of: Callable[[str], Nil],
    shown: Container[Resource],
    held: Held = _NONE_HELD,
) -> Iterator[tuple[Resource, Amounts]]:
    groups = [list(group) for _name, group in groupby(resources, key=lambda entry: entry.item.name)]
    others: dict[str, Sequence[Resource]] = {}
    # Ledgers come first: a statement sums them up, and they depend on no other item.
    for group in sorted(groups, key=lambda group: group[0].item.has_check(CrossTotal)):
        name = group[0].item.name
        by_strand = sorted(group, key=lambda resource: resource.strand)
        done: list[tuple[Resource, Amounts, bool]] = []
        for _strand, strand_tables in groupby(by_strand, key=lambda resource: resource.strand):
            done += _complete_item(list(strand_tables), nil_of(name), others, held, shown)
        yield from ((resource, amounts) for resource, amounts, _is_reliable in done)
        # If one of a period's tables is unreliable, the period's total is unknown, so omit the whole period.
        unknown = {resource.period for resource, _amounts, is_reliable in done if not is_reliable}
        others[name] = [resource for resource, *_rest in done if resource.period not in unknown]


def _complete_item(
    resources: Sequence[Resource], nil: Nil, others: Others, held: Held, shown: Container[Resource]
) -> Iterator[tuple[Resource, Amounts, bool]]:
    """Yield each completed table, its derived amounts, and whether other tables may be computed from it."""
    balances = BookBalances(nil)
    last: dict[str, Resource] = {}
    periods = by_period(resources)
    chains = {resource.book_set: LedgerChain(shown) for resource in resources}
    last_period_with_gaps = {
        resource.book_set: resource.period for resource in resources if resource.table.unknown_columns
    }
    # A book that moves to another set carries its balance there too.
    for resource in resources:
        if not resource.table.unknown_columns:
            continue
        for former_set in resource.filing.taken_over.values():
            last_period = last_period_with_gaps.get(former_set, resource.period)
            last_period_with_gaps[former_set] = max(last_period, resource.period)
    for resource in in_order_of_parts(resources):
        if not _derived_fields(resource.item) or resource.private_list.is_forgotten:
            yield resource, {}, _has_readable_numbers(resource)
            continue
        slug, period = resource.book_set, resource.period
        chain = chains[slug]
        if gap := balances.gap_before(resource):
            chain.lose(gap)
        openings = balances.openings(resource)
        chain.accounts.update(resource.filing.taken_over)

        amounts = _amounts_of_derived_columns(resource, openings, others)
        completed = _completed(resource, amounts)
        if resource.item.has_check(RunningBalance):
            completed = chain.add(completed, openings, OPENING_CHECKS, periods[period].files)
        doubts, is_balance_doubted = _entry_doubts(
            DerivedTable(resource, amounts, last.get(resource.slug), periods[period], shown)
        )
        if doubts:
            completed = replace(completed, findings=(*completed.findings, *doubts))
        last[resource.slug] = resource

        is_reliable = not is_balance_doubted and _has_reliable_amounts(resource, amounts, held)
        closings = closing_amounts(completed) if is_reliable else {}
        if is_reliable and period < last_period_with_gaps.get(slug, period):
            completed = _with_carries(completed, openings, closings)
        # An uncounted ledger keeps its ``carries``, which the log has, but passes on no balance.
        is_reliable = is_reliable and not resource.is_uncounted
        if is_reliable:
            balances.close(resource, openings, closings)
        else:
            chain.lose(period)
            balances.lose(resource, openings, periods[period].files)
        if openings and _is_first_cell_derived(resource, amounts):
            completed = replace(completed, chain=completed.chain._replace(continues=True))
        yield completed, amounts, is_reliable and _has_readable_numbers(completed)


def _amounts_of_derived_columns(
    resource: Resource, openings: Mapping[Key, Decimal], others: Others
) -> Amounts:
    """Return the computed amounts, but only for the columns that the schema marks as ``derived``."""
    amounts = derive_amounts(resource, openings, others)
    derived = {field.name for field in _derived_fields(resource.item)}
    return {cell_key: amount for cell_key, amount in amounts.items() if cell_key[0] in derived}


def _entry_doubts(derived: DerivedTable) -> tuple[list[Finding], bool]:
    """Return the findings of ``ENTRY_CHECKS``, and whether they put the closing balance in doubt.

    A table that is already published stays on the site, so its findings become warnings.
    """
    doubts = findings_of(ENTRY_CHECKS, derived)
    if doubts and derived.resource in derived.shown:
        # Only the warnings that version 0.4 gave are in the log. Adding one there would log a correction.
        warnings = [as_note(doubt) if doubt.facts.get("is_newer") else as_reminder(doubt) for doubt in doubts]
        return warnings, False
    return doubts, any(doubt.code not in BALANCE_UNAFFECTED for doubt in doubts)


def _has_reliable_amounts(resource: Resource, amounts: Amounts, held: Held) -> bool:
    """Return whether a table's amounts can be trusted, even if it is held back for another mistake.

    They cannot if a number is unreadable, or if the table is held back and its amounts are inconsistent
    or in doubt.
    """
    if any(map(affects_sums, held.get(resource.path, ()))):
        return False
    is_held = resource.is_held_back or resource.path in held
    return _has_readable_numbers(resource) and not (is_held and _is_contradicted(resource, amounts))


def _with_carries(
    completed: Resource, openings: Mapping[Key, Decimal], closings: Mapping[Key, Decimal]
) -> Resource:
    """Return a copy of ``completed`` whose ``carries`` hold what each account passes to later periods.

    That is closing minus opening balance if the table's cells were computed, and the whole closing balance if
    the file states them all. If any balance is unknown, ``completed`` is returned unchanged.
    """
    if completed.table.unknown_columns and unknown_series(completed):
        return completed
    start = openings if completed.table.is_completed else {}
    carries = {key: amount - start.get(key, ZERO) for key, amount in closings.items()}
    return replace(completed, chain=completed.chain._replace(carries=carries))


def _is_first_cell_derived(resource: Resource, amounts: Amounts) -> bool:
    """Return whether the file leaves its first derived cell empty, and that cell could be computed."""
    first = _derived_fields(resource.item)[0].name
    return amounts.get((first, 0)) is not None and resource.table.column(first)[0] is None


def _is_contradicted(resource: Resource, amounts: Amounts) -> bool:
    """Return whether a stated amount differs from the computed one, or a total row is among the entries."""
    if counts_money_twice(resource):
        return True
    columns = resource.table.values
    return any(
        amount is not None and columns[name][row] not in (None, amount)
        for (name, row), amount in amounts.items()
    )


def _has_readable_numbers(resource: Resource) -> bool:
    """Return whether a table's errors, if it has any, all point at columns that are not numeric."""
    numbers = {field.name for field in resource.item.schema.fields if field.is_numeric}
    return all(
        error.place.column is not None and error.place.column not in numbers for error in resource.errors
    )


def _completed(resource: Resource, amounts: Amounts) -> Resource:
    """Return a copy of ``resource`` with ``amounts`` in its empty derived cells.

    An amount below its column's minimum gets an error. So does a required amount that is unknown, except in a
    ledger, where ``LedgerChain`` explains it.
    """
    if not resource.table.unknown_columns:
        return resource
    table = resource.table
    values: dict[str, Sequence[Any]] = dict(table.values)
    texts: dict[str, Sequence[str]] = dict(table.texts)
    findings: list[Finding] = []
    for field in _derived_fields(resource.item):
        written = table.texts.get(field.name, ())
        computed = {row: amounts.get((field.name, row)) for row, text in enumerate(written) if not text}
        cells = {row: _typed(amount, field) for row, amount in computed.items() if amount is not None}
        values[field.name] = [cells.get(row, value) for row, value in enumerate(values[field.name])]
        texts[field.name] = [str(cells.get(row, text)) for row, text in enumerate(written)]
        if field.is_required and not resource.item.has_check(RunningBalance):
            findings += _underivable_findings(resource, field, [row for row in computed if row not in cells])
        findings += _below_minimum_findings(resource, field, cells)
    balance = table.schema.name_of("balance")
    unstated = table.unstated
    if unstated and balance and not table.texts[balance][-1]:
        unstated |= {balance}
    completed = replace(table, values=values, texts=texts, is_completed=True, unstated=unstated)
    if balance and table.balances.states_closing is None:
        last_balances = dict(
            zip(table.keys(series_columns(resource.item)), table.texts[balance], strict=True)
        )
        balances = table.balances._replace(states_closing=all(last_balances.values()))
        completed = replace(completed, balances=balances)
    return replace(resource, table=completed, findings=(*resource.findings, *findings))


def _typed(amount: Decimal, field: Field) -> Decimal | int:
    """Convert a computed amount to its column's type and number of decimal places."""
    if field.type == "integer":
        return int(amount)
    return amount if field.step is None or amount % field.step else amount.quantize(field.step)


def _underivable_findings(resource: Resource, field: Field, rows: Sequence[int]) -> Iterator[Finding]:
    """Yield an error for each account's first cell that cannot be computed; later cells depend on it."""
    keys = resource.table.keys(series_columns(resource.item))
    example = _(", such as {example}").format(example=field.example) if field.example else ""
    # The rows are reversed so that the dictionary keeps the first row of each account.
    for row in sorted({keys[row]: row for row in reversed(rows)}.values()):
        place = Place(resource.path, resource.table.lines[row], field.name)
        yield Finding.of("cell-derived", place, example=example)


def _below_minimum_findings(
    resource: Resource, field: Field, cells: Mapping[int, Decimal | int]
) -> Iterator[Finding]:
    """Yield an error for each derived amount below its column's minimum."""
    least = field.constraints.get("minimum")
    for row, amount in cells.items():
        if least is not None and amount < least:
            place = Place(resource.path, resource.table.lines[row], field.name)
            yield Finding.of("cell-minimum", place, value=amount, minimum=least, reversal="")

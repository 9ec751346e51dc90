"""Joins the tables that make up one period: cash book and bank book, or income and expense.

A draft (``ParsedTable``) is an imported table that is not saved yet. ``closings`` looks up the previous
period's closing balances by series, that is by entity and account. Claims are totals and balances that a
sheet states outside its records.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.importer.recognise.bank_statements import may_count_twice
from generator.importer.recognise.last_balances import (
    Closings,
    closings_of,
    series_columns,
)
from generator.importer.recognise.number_records import renumbered
from generator.importer.recognise.pair_transfers import with_paired_transfers
from generator.importer.recognise.parsed_table import ParsedTable, date_field
from generator.read.formats.cells.header_names import is_serial
from generator.read.formats.cells.row_words import Role
from generator.read.grids.answers import Series
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.layouts.ledger_order import lists_sides_apart
from generator.read.grids.row_data.book_balances import by_account, fill_balances
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.rows.shared_books import FlowRow, shared_books
from generator.read.grids.schema_roles import ledger_sides, opening_words


def joined_tables(
    drafts: Sequence[tuple[str, ParsedTable]],
    closings: Closings,
    carried: Callable[[Sequence[ParsedTable]], Closings] | None = None,
) -> list[tuple[str, ParsedTable]]:
    """Return the tables with their files, after joining those that are parts of one period.

    Balances that no sheet states are then computed from the balance brought forward. Given the tables
    of earlier periods, ``carried`` says which of the ``closings`` may be brought forward.
    """
    result: list[tuple[str, ParsedTable]] = []
    for file, unsorted in drafts:
        # Sort each sheet first, because another sheet's balances would keep the joined rows in place.
        draft = _sorted_by_date(unsorted)
        for index, (first_file, first) in enumerate(result):
            if _is_same_target(first, draft) and completes(first, draft):
                result[index] = (first_file, _join_drafts(first_file, first, file, draft))
                break
        else:
            result.append((file, draft))
    done: list[ParsedTable] = []
    for index in sorted(range(len(result)), key=lambda index: result[index][1].period.start):
        file, draft = result[index]
        latest = closings_of(done, closings)
        draft = with_paired_transfers(file, draft)
        done.append(_with_balances(file, draft, carried(done) if carried else latest, latest))
        result[index] = (file, done[-1])
    return result


def closings_before(drafts: Sequence[ParsedTable], closings: Closings) -> Closings:
    """Return a lookup like ``closings`` that knows the earlier periods among the unfinished ``drafts``."""

    def before(village: Village, item: DisclosureItem, period: Period) -> Mapping[Series, Decimal]:
        copies = []
        for draft in drafts:
            is_same_ledger = (draft.village, draft.item.name) == (village, item.name)
            if is_same_ledger and series_columns(item) and draft.period.end < period.start:
                # Joining fills in balances in place, so it works on copies of the records.
                records = tuple(replace(record, cells=dict(record.cells)) for record in draft.records)
                copies.append(("", replace(draft, records=records)))
        finished = [draft for _file, draft in joined_tables(copies, closings)]
        return closings_of(finished, closings)(village, item, period)

    return before


def _is_same_target(first: ParsedTable, second: ParsedTable) -> bool:
    places = [(draft.village.slug, draft.item.name, draft.stem) for draft in (first, second)]
    return places[0] == places[1]


def completes(first: ParsedTable, other: ParsedTable) -> bool:
    """Return whether two tables of one period are parts of it, and not two versions of the same."""
    item = first.item
    if not first.records or not other.records or _contents(first) & _contents(other):
        return False
    if item.schema.name_of("income") and item.schema.name_of("expense") and item.has_check(RunningBalance):
        accounts = [_cells(draft, series_columns(item)) for draft in (first, other)]
        if accounts[0].isdisjoint(accounts[1]):
            return not may_count_twice(first, other)
        sides = [filled_sides(draft) for draft in (first, other)]
        are_parts = sides[0].isdisjoint(sides[1]) or _are_consecutive(first, other)
        return are_parts and not differing_words(first, other)
    person = item.schema.name_of("person")
    group = item.schema.name_of("group")
    if person is None or group is None:
        return False
    people = [_cells(draft, (group, person)) for draft in (first, other)]
    return people[0].isdisjoint(people[1]) and not differing_words(first, other)


def differing_words(first: ParsedTable, other: ParsedTable) -> list[str]:
    """Return the words, other than a group or a page, by which the titles and names of two tables differ."""
    words = first.subject ^ other.subject
    group = first.item.schema.name_of("group")
    if group and _cells(first, (group,)).isdisjoint(_cells(other, (group,))):
        # The sheet of the next group is often a copy: Sheet1 (2).
        words = frozenset(word for word in words if not word.startswith("("))
    return sorted(words)


def _cells(draft: ParsedTable, names: Sequence[str]) -> set[tuple[str, ...]]:
    return {tuple(record.cells[name] for name in names) for record in draft.records}


def _contents(draft: ParsedTable) -> set[tuple[str, ...]]:
    """Return the cells of the records, without their running numbers."""
    names = [column.name for column in draft.item.schema.fields if not is_serial(column)]
    return _cells(draft, names)


def filled_sides(draft: ParsedTable) -> set[str]:
    """Return which of the income and expense columns have amounts."""
    schema = draft.item.schema
    names = [name for role in ("income", "expense") if (name := schema.name_of(role))]
    return {name for name in names for record in draft.records if record.amount(name)}


def _are_consecutive(first: ParsedTable, second: ParsedTable) -> bool:
    """Return whether all days of one table lie before those of the other."""
    column = date_field(first.item)
    if column is None:
        return False
    days = [sorted(record.cells[column.name] for record in draft.records) for draft in (first, second)]
    return days[0][-1] < days[1][0] or days[1][-1] < days[0][0]


def _join_drafts(first_file: str, first: ParsedTable, file: str, draft: ParsedTable) -> ParsedTable:
    shift = len(first.columns)
    records = [*first.records, *(replace(record, block=record.block + shift) for record in draft.records)]
    column = date_field(first.item)
    names = series_columns(first.item)
    if column is not None and names and not _cells(first, names).isdisjoint(_cells(draft, names)):
        # Income and expense of one account, each in the order of its days.
        kind = first.item.schema.name_of("category") or ""
        openings = opening_words(first.item.schema)
        records.sort(key=lambda record: (record.cells[column.name], record.cells.get(kind) not in openings))
    serial = next((column for column in first.item.schema.fields if is_serial(column)), None)
    if serial is not None:
        records = list(renumbered(records, serial))
    parts = first.parts or ((first_file, first.sheet),)
    findings = [*first.findings, *(finding._replace(file=finding.file or file) for finding in draft.findings)]
    # The accounts of one table share its header, and count as one part.
    headers = {(added.file, added.sheet, added.heading) for added in first.added}
    is_one_table = any((added.file, added.sheet, added.heading) in headers for added in draft.added)
    if not is_one_table:
        parts = (*parts, (file, draft.sheet))
    return replace(
        first,
        records=tuple(records),
        columns=(*first.columns, *draft.columns),
        footer=first.footer.over(draft.footer),
        findings=tuple(findings),
        added=(*first.added, *draft.added),
        opening=first.opening if draft.opening is None else draft.opening,
        parts=parts,
        headings={**first.headings, **draft.headings},
        mapping=first.mapping or draft.mapping,
        claims=(*first.claims, *draft.claims),
    )


def _continue_unnamed_books(draft: ParsedTable, last: Mapping[Series, Decimal]) -> None:
    """Put the rows of a new name without any balance into the earlier book that the name must mean."""
    fields = draft.item.schema.book_fields
    if not fields or not last or draft.opening is not None:
        return
    rows = [
        FlowRow(record.book, record.net_amount, record.balance, record.is_opening) for record in draft.records
    ]
    shared = shared_books(rows, fields, last)
    for record in draft.records:
        if book := shared.get(record.book):
            record.move_to_book(fields, book)


def _with_balances(file: str, draft: ParsedTable, closings: Closings, latest: Closings) -> ParsedTable:
    """Return ``draft`` with its missing balances computed."""
    item, schema = draft.item, draft.item.schema
    names = [schema.name_of(role) for role in ("income", "expense", "balance")]
    if not item.has_check(RunningBalance) or None in names or not draft.records:
        return draft
    balance = schema.field_named(str(names[-1]))
    has_finding = any(cell_finding.finding.place.column == balance.name for cell_finding in draft.findings)
    if has_finding or all(record.cells[balance.name] for record in draft.records):
        return draft
    draft = _sorted_by_date(draft)
    last = closings(draft.village, item, draft.period)
    _continue_unnamed_books(draft, last)
    accounts = by_account(draft.records)
    if any(not name for series in accounts for name in series):
        return draft  # the clerk is asked for the account, which may give the opening balance
    states_balance = draft.opening is not None or any(record.cells[balance.name] for record in draft.records)
    if item.is_ledger and not (
        states_balance or draft.claims or last or latest(draft.village, item, draft.period)
    ):
        return draft
    for series, records in accounts.items():
        opening = _opening_of(draft, records[0], last.get(series), is_only_account=len(accounts) == 1)
        if fill_balances(records, schema, opening):
            continue
        if item.is_ledger and not last and series in latest(draft.village, item, draft.period):
            # The checks warn about the missing period, as they do for a committed file.
            continue
        finding = Finding.of("opening-missing", Place(file, None, balance.name))
        heading = str(draft.added[0].heading + 1) if draft.added else ""
        return replace(draft, findings=(*draft.findings, CellFinding(finding, draft.sheet, heading)))
    return draft


def _opening_of(
    draft: ParsedTable, first: Record, last_closing: Decimal | None, *, is_only_account: bool
) -> Decimal | None:
    """Return the opening balance of the account whose first entry is ``first``, if it is known."""
    if is_only_account:
        return last_closing if draft.opening is None else draft.opening
    return stated_opening(draft, first) if last_closing is None else last_closing


def stated_opening(draft: ParsedTable, record: Record) -> Decimal | None:
    """Return the one opening that appears in the titles or notes of a record's own sheet."""
    claims = (claim for claim in draft.claims if (claim.file, claim.sheet) == (record.file, record.sheet))
    stated = {claim.amount for claim in claims if claim.role is Role.OPENING}
    return stated.pop() if len(stated) == 1 else None


def _sorted_by_date(draft: ParsedTable) -> ParsedTable:
    """Return ``draft`` sorted by date if its income and its expense are listed apart, without balances."""
    if not draft.item.has_check(RunningBalance) or not ledger_sides(draft.item.schema):
        return draft
    column = date_field(draft.item)
    entries = [record for record in draft.records if not record.is_opening]
    if column is None or any(record.balance is not None for record in entries):
        return draft
    days = [record.cells[column.name] for record in entries]
    # Two blocks of columns also list the sides apart.
    if days == sorted(days) or (len(draft.columns) < 2 and not lists_sides_apart(entries, draft.item.schema)):
        return draft
    records = sorted(draft.records, key=lambda record: (not record.is_opening, record.cells[column.name]))
    serial = next((column for column in draft.item.schema.fields if is_serial(column)), None)
    return replace(draft, records=tuple(renumbered(records, serial) if serial else records))

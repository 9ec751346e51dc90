"""Builds the private file with the payee, handler and approver of each row of an imported ledger."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from generator.check.cross_checks.named_party import persons_named
from generator.core.config.county_config import CountyConfig
from generator.core.language import join_list
from generator.core.values.receipt import ROLE
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.importer.import_results import ImportedTable
from generator.importer.receipts.receipt_changes import moved_finding
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.staging.import_target import ImportState, TargetFile, is_outside
from generator.privacy.detectors.detect_personal_data import detect, detect_row
from generator.read.formats.cells.plain_text import plain
from generator.read.grids.cell_findings import CellFinding
from generator.read.registers.party_file import (
    HEADER,
    NOBODY,
    EntryKey,
    Parties,
    PartyLine,
    entry_keys,
    fit_lines,
    former_lines,
    names_to_store,
    parties_path,
    party_content,
    read_party_lines,
)
from generator.read.registers.village_mappings import item_mappings
from generator.read.tables.csv_file import read_csv
from generator.read.tables.table_reader import TableReader

_MOST_NAMED = 20
_LONG_NUMBER = re.compile(r"(?:\d[ *-]*){7,}[Xx]?")
# The parties of the stored rows and of a sheet's, by index.
Names = tuple[dict[int, Parties], dict[int, Parties]]


@dataclass(frozen=True, slots=True)
class _StoredParties:
    """A ledger's stored parties (payee, handler, approver), keyed by the index of the imported row.

    ``carried`` are those whose row is certainly the same, and ``lost`` those whose row is gone or in doubt.
    ``last`` adds to ``carried`` the names that the sheet replaces under the same row number.
    """

    carried: Mapping[int, Parties]
    lost: Sequence[Parties]
    last: Mapping[int, Parties]


def names_beside(draft: ParsedTable, stored: bytes, config: CountyConfig) -> Names:
    """Return who is named in the columns that ``draft`` has; ``stored`` is the ledger that it replaces."""
    columns = _party_columns(draft)
    path = _path_of(draft, config)
    if not columns or path is None or not path.is_file():
        return {}, {}
    lines = read_party_lines(path.read_bytes(), draft.period.start.year) or ()
    mappings = item_mappings(config, draft.village.folder, draft.item.name)
    table = read_csv(stored, f"{draft.stem}.csv", TableReader(draft.item.schema, mappings=mappings))[0]
    old = fit_lines(lines, entry_keys(table))[0]
    places = range(len(NOBODY))
    stored_names = {index: _within(parties, columns) for index, parties in old.items()}
    sheet_names = {}
    for index, record in enumerate(draft.records):
        sheet_names[index] = Parties(*(_without_numbers(record.parties.get(place, "")) for place in places))
    return stored_names, sheet_names


def _path_of(draft: ParsedTable, config: CountyConfig) -> Path | None:
    if (private := config.settings.private_content) is None:
        return None
    path = parties_path(private, draft.village.folder, draft.item.name, draft.stem)
    return None if is_outside(path, private) else path


def keep_parties(
    table: ImportedTable,
    config: CountyConfig,
    read_package: Callable[[Village], Package],
    *,
    replaces: bool,
    is_own_file: bool,
) -> None:
    """Give a valid ledger its ``parties`` if they change; columns that the sheet lacks stay as they are."""
    draft = table.draft
    path = _path_of(draft, config)
    is_named = any(name for record in draft.records for name in record.parties.values())
    if path is None:
        if is_named:
            table.report("sheet-parties-unkept")
        return
    if not is_named and not path.is_file():
        return
    before = path.read_bytes() if path.is_file() else b""
    lines = read_party_lines(before, draft.period.start.year) if path.is_file() else []
    is_unreadable = lines is None
    lines = lines or []
    keys = entry_keys(read_csv(table.target.content, "", TableReader(draft.item.schema))[0])
    old_keys = _stored_keys(draft, read_package(draft.village))
    stored = _match_stored(lines, old_keys, keys, _party_columns(draft), is_own_file=is_own_file)

    named = _merge_names(table, keys, stored.carried)
    _warn_about_names(table, named, stored.carried)
    if (named, []) == fit_lines(lines, keys):
        return

    display_path = config.display_path(path)
    if not replaces and (_count_overwritten(stored, named) or stored.lost or is_unreadable):
        if is_named:
            table.report("sheet-parties-differ", path=display_path)
        return
    _report_changes(table, stored, named)

    former = _by_number(former_lines(lines), old_keys, keys)
    # Rows without names get a line too, so that a later import can tell when equal rows have moved.
    new_lines = (
        _line(
            key,
            named.get(index, NOBODY),
            stored.last.get(index, NOBODY),
            former.get(index, NOBODY),
            config.settings.language,
        )
        for index, key in enumerate(keys)
        if key.amount
    )
    content = party_content(new_lines, before, config.settings.language)
    state = ImportState.DIFFERENT if path.is_file() else ImportState.NEW
    table.parties = TargetFile(path, display_path, content, state)


def _party_columns(draft: ParsedTable) -> set[int]:
    """Return which parties the sheet has a column for, as positions in ``Parties``."""
    return {place for record in draft.records for place in record.parties}


def _stored_keys(draft: ParsedTable, package: Package) -> list[EntryKey]:
    """Return the keys of the rows in the stored ledger that ``draft`` replaces."""
    tables = (resource.table for resource in package.of_item(draft.item.name) if resource.stem == draft.stem)
    return [key for table in tables for key in entry_keys(table)]


def _match_stored(
    lines: Sequence[PartyLine],
    old: Sequence[EntryKey],
    new: Sequence[EntryKey],
    columns: Container[int],
    *,
    is_own_file: bool,
) -> _StoredParties:
    """Match the ``lines`` of the private file, which belong to the ``old`` rows, with the ``new`` rows."""
    # The payee is at position 0 of ``Parties``.
    carried, lost = _carried(lines, old, new, has_payees=0 in columns, is_own_file=is_own_file)
    # A name that the sheet replaces under a row's number is remembered, however much else of the row changed.
    numbered = {index: _within(parties, columns) for index, parties in _by_number(lines, old, new).items()}
    return _StoredParties(carried, lost, numbered | carried)


def _merge_names(
    table: ImportedTable, keys: Sequence[EntryKey], carried: Mapping[int, Parties]
) -> dict[int, Parties]:
    """Return each row's parties: from the sheet where it has the column, otherwise the stored ones.

    Account and phone numbers are removed from the names, and a finding reports in how many rows.
    """
    named = {}
    rows_with_numbers = 0
    for index, record in enumerate(table.draft.records):
        given = {place: _without_numbers(name) for place, name in record.parties.items()}
        if given != record.parties:
            rows_with_numbers += 1
        parties = Parties(*(given.get(place, old) for place, old in enumerate(carried.get(index, NOBODY))))
        if keys[index].amount and any(parties):
            named[index] = parties
    if rows_with_numbers:
        table.report("sheet-parties-number", count=rows_with_numbers)
    return named


def _warn_about_names(
    table: ImportedTable, named: Mapping[int, Parties], carried: Mapping[int, Parties]
) -> None:
    """Report private names that also appear in public cells, and stored columns that the sheet lacks."""
    if rows := _repeating(table.draft, named):
        table.report("sheet-parties-public", count=len(rows), rows=join_list(map(str, rows[:_MOST_NAMED])))
    columns = _party_columns(table.draft)
    stayed = {place for parties in carried.values() for place, name in enumerate(parties) if name} - columns
    if columns and stayed:
        # The parties' columns begin at position 4 of the header.
        table.report("sheet-parties-stayed", columns=join_list(HEADER[4 + place] for place in sorted(stayed)))


def _count_overwritten(stored: _StoredParties, named: Mapping[int, Parties]) -> int:
    """Return the number of rows in which a stored name is changed or removed."""
    return sum(
        any(old not in ("", new) for old, new in zip(before, named.get(index, NOBODY), strict=True))
        for index, before in stored.last.items()
    )


def _report_changes(table: ImportedTable, stored: _StoredParties, named: Mapping[int, Parties]) -> None:
    """Report in how many rows the names are replaced or lost."""
    draft = table.draft
    if count := _count_overwritten(stored, named):
        table.report("sheet-parties-replaced", count=count)
        table.findings += _receipts_of_others(draft, stored.last, named)
    columns = _party_columns(draft)
    remaining = {*named.values(), *stored.last.values()}
    vanished = [gone for gone in stored.lost if gone != _within(gone, columns) or gone not in remaining]
    if count := len(vanished):
        table.report("sheet-parties-lost", count=count)


def _repeating(draft: ParsedTable, named: Mapping[int, Parties]) -> list[int]:
    """Return the sheet's rows whose public cells contain a person who is a party of any row."""
    names = {name for parties in named.values() for cell in parties for name in persons_named(cell)}
    starts = {name[0] for name in names}
    lengths = set(map(len, names))
    texts = ((record.row + 1, plain("|".join(record.cells.values()))) for record in draft.records if names)
    return [
        row
        for row, text in texts
        if any(
            text[start : start + length] in names
            for start, letter in enumerate(text)
            if letter in starts
            for length in lengths
        )
    ]


def _within(parties: Parties, columns: Container[int]) -> Parties:
    return Parties(*(name if place in columns else "" for place, name in enumerate(parties)))


def _by_number(
    lines: Sequence[PartyLine], old: Sequence[EntryKey], new: Sequence[EntryKey]
) -> dict[int, Parties]:
    """Return the stored parties by the index of the new row that has their row's number."""
    stored = {old[index].number: parties for index, parties in fit_lines(lines, old)[0].items()}
    return {index: stored[key.number] for index, key in enumerate(new) if key.number in stored}


def _receipts_of_others(
    draft: ParsedTable, last: Mapping[int, Parties], named: Mapping[int, Parties]
) -> Iterator[CellFinding]:
    """Yield a finding for each row with receipts whose payee is replaced."""
    column = draft.item.schema.name_of(ROLE) or ""
    for index, before in last.items():
        is_replaced = before.payee not in ("", named.get(index, NOBODY).payee)
        if is_replaced and draft.records[index].cells.get(column):
            yield moved_finding(draft, draft.records[index], column, [HEADER[4]])


def _carried(
    lines: Sequence[PartyLine],
    old: Sequence[EntryKey],
    new: Sequence[EntryKey],
    *,
    has_payees: bool,
    is_own_file: bool,
) -> tuple[dict[int, Parties], list[Parties]]:
    """Return the stored parties by index of the new row, and those whose row is gone or in doubt.


    A row keeps its number through an import, and counts as the same row while two of its date, summary and
    amount are unchanged. A changed row is in doubt if another row now has its former values, or if rows
    with its date and summary (its *matter*) were added, removed or reordered. Unless the sheet
    ``has_payees``, such reordered rows may have exchanged their amounts. If the sheet ``is_own_file``, the
    row numbers leave no doubt.
    """
    fitted, unfit = fit_lines(lines, old)
    rest = [line for line in lines if line.line in unfit]
    carried, unfit = fit_lines(rest, new)
    lost = [line.parties for line in rest if line.line in unfit]
    numbered = {key.number: index for index, key in enumerate(new)}
    # A key without its row number is the date, the summary and the amount.
    before, after = (Counter(key[1:] for key in keys) for keys in (old, new))
    was = _numbers_by_matter(old)
    now = _numbers_by_matter(new)
    unsettled = {matter for matter, numbers in now.items() if was.get(matter, numbers) != numbers}
    places = {key.number: index for index, key in enumerate(old)}
    orders = (
        (matter, [places[number] for number in now[matter] if number in places]) for matter in unsettled
    )
    shuffled = set() if has_payees else {matter for matter, order in orders if order != sorted(order)}
    for index, parties in fitted.items():
        description = old[index][1:]
        new_index = numbered.get(old[index].number)
        new_description = description if new_index is None else new[new_index][1:]
        if new_description == description:
            is_certain = before[description] == after[description] and description[:2] not in shuffled
        else:
            is_certain = (before[description], after[description], before[new_description]) == (1, 0, 0)
            is_certain &= description[2] == new_description[2] or description[:2] not in unsettled
        is_certain &= (
            sum(old_cell == new_cell for old_cell, new_cell in zip(description, new_description, strict=True))
            > 1
        )
        if new_index is not None and (is_certain or is_own_file):
            carried[new_index] = parties
        else:
            lost.append(parties)
    return carried, lost


def _numbers_by_matter(keys: Sequence[EntryKey]) -> dict[object, list[str]]:
    by_matter: dict[object, list[str]] = {}
    for key in keys:
        by_matter.setdefault((key.day, key.summary), []).append(key.number)
    return by_matter


def _without_numbers(name: str) -> str:
    """Return a name without the account or telephone number that a clerk wrote beside it."""
    bare = _LONG_NUMBER.sub("", name)
    bare = name if bare == name else re.sub(r"[（(]\W*[）)]", "", bare).strip(" ,，:：")
    return "" if detect(bare) else bare


def _line(key: EntryKey, parties: Parties, last: Parties, earlier: Parties, language: str) -> PartyLine:
    """Return a row's line, without its summary if that would reveal a person's illness or welfare."""
    cells = [names_to_store(*names, language) for names in zip(parties, last, earlier, strict=True)]
    parties = Parties(*(name for name, _former in cells))
    former = Parties(*(names for _name, names in cells))
    is_telling = detect_row(
        [(HEADER[2], key.summary), *zip(HEADER[4:] * 2, (*parties, *former), strict=True)]
    )
    return PartyLine(key._replace(summary="") if is_telling else key, parties, former=former)

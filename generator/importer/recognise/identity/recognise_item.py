"""Recognises a sheet's item from its titles, the usual names of forms, or its headings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from generator.core.values.item import DisclosureItem
from generator.core.values.village import Village
from generator.importer.recognise.table_identity import (
    CountyIndex,
    UnidentifiedTableError,
    item_of,
)
from generator.privacy.scan.admission.named_totals import lists_persons
from generator.read.documents.document_keys import main_list, role_for
from generator.read.folders.find_files import LEDGER
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary, is_serial
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import longest_names
from generator.read.formats.csv_text import format_csv
from generator.read.grids.accounts.account_columns import heading_of_accounts
from generator.read.grids.columns.single_amount import mark_of
from generator.read.grids.heading.header_rows import Heading, best_heading

# Rows among which the heading of a form is looked for.
TITLE_ROWS = 12
# This many columns must match before headings alone identify an item.
_MIN_MATCHES = 4


def recognise_item(
    county_index: CountyIndex, texts: Sequence[str], grid: Grid, village: Village | None
) -> tuple[str, str]:
    """Return the item and slug of a sheet; raises UnidentifiedTableError where none or several fit."""
    try:
        titled = item_of(county_index, texts)
        name, slug = _overlapping(county_index, texts, titled[0]) or titled
        if county_index.items[name][-1].is_document or _fitting(county_index, grid, village, [name]):
            return name, slug
        # A title may name the wrong item: 集体资源发包台账 names resources, but is a list of contracts.
        fitting = _fitting(county_index, grid, village, county_index.items)
        return _by_headings(county_index, fitting) or (name, slug)
    except UnidentifiedTableError as error:
        named = _items_by_form_name(county_index, texts)
        if len(named) == 1 and county_index.items[named[0]][-1].is_document:
            return named[0], ""
        fitting = _fitting(county_index, grid, village, named or county_index.items)
        if len(fitting) == 1 and named:
            return fitting[0][2], ""
        if by_headings := _by_headings(county_index, fitting):
            return by_headings
        # The name of the form is enough to ask about its headings.
        if len(named) == 1 and error.code == "sheet-item-unknown":
            return named[0], ""
        top_rows = [[cell.text for cell in row] for row in grid.rows[:TITLE_ROWS]]
        if tally := item_of_tally(county_index, top_rows):
            return tally, ""
        if error.code == "sheet-item-unknown" and _has_ledger_shape(county_index, grid):
            return LEDGER, ""
        raise error


def _has_ledger_shape(county_index: CountyIndex, grid: Grid) -> bool:
    """Return whether a sheet has cash beside bank, or dated amounts whose sides its rows tell apart."""
    if LEDGER not in county_index.items:
        return False
    vocabulary = Vocabulary(county_index.items[LEDGER][-1].schema)
    if heading_of_accounts(grid, vocabulary) is not None:
        return True
    heading, _matches = best_heading(grid, vocabulary, within=TITLE_ROWS)
    if heading is None:
        return False
    fields = (vocabulary.field_of(label.upper, label.lower) for label in heading.labels)
    roles = {field.role for field in fields if field}
    amounts = [label.column for label in heading.labels if vocabulary.is_amount(label.lower)]
    if not {"date", "lead"} <= roles or len(amounts) != 1:
        return False
    rows = grid.rows[heading.row + heading.depth :]
    marks = {mark_of(vocabulary.glossary.label(cell.text)) for row in rows for cell in row}
    signs = {amount.number < 0 for row in rows if (amount := read_amount(row[amounts[0]].text))}
    return not marks.isdisjoint(("income", "expense")) or len(signs) > 1


def item_of_tally(county_index: CountyIndex, rows: Sequence[Sequence[str]]) -> str:
    """Return the item whose candidates and votes one of ``rows`` heads, or ""."""
    for *_earlier, item in county_index.items.values():
        if item.parts and "csv" in item.accepts.other_formats:
            for row in rows[:TITLE_ROWS]:
                roles = {role_for(text, item.parts[main_list(item.parts)]) for text in row}
                if {"candidate", "votes"} <= roles:
                    return item.name
    return ""


def headings_identify(county_index: CountyIndex, grid: Grid, village: Village, name: str) -> bool:
    """Return whether a sheet's headings alone show that it is of the item ``name``."""
    return _by_headings(county_index, _fitting(county_index, grid, village, county_index.items)) == (name, "")


def holds_totals(grid: Grid, item: DisclosureItem) -> bool:
    """Return whether a sheet would pass the guard as a table of ``item``, the totals of lists."""
    content = format_csv([cell.text for cell in row] for row in grid.rows).encode()
    return not lists_persons(content, item.schema)


def _by_headings(
    county_index: CountyIndex, fitting: Sequence[tuple[int, Heading, str]]
) -> tuple[str, str] | None:
    """Return the item that the headings alone identify, or None."""
    # One item matches more columns than any other.
    is_sole = bool(fitting) and (len(fitting) == 1 or fitting[0][0] > fitting[1][0])
    if is_sole and fitting[0][0] >= _MIN_MATCHES and _is_mostly_known(county_index, fitting[0]):
        return fitting[0][2], ""
    return None


def likely_items(county_index: CountyIndex, grid: Grid, village: Village | None) -> list[str]:
    """Return the titles of the items whose columns the sheet's headings fit best."""
    scored = []
    for matches, _heading, name in _fitting(county_index, grid, village, county_index.items):
        latest = county_index.items[name][-1]
        scored.append((matches / len(latest.schema.columns_of(())), latest.title))
    return [title for _score, title in sorted(scored, reverse=True)[:3]]


def _overlapping(county_index: CountyIndex, texts: Iterable[str], name: str) -> tuple[str, str] | None:
    """Return the item whose form name overlaps or extends a title: 误工补贴发放 is not 补贴发放."""
    title = county_index.items[name][-1].title
    for text in map(normalise_label, texts):
        start = text.find(title)
        if start < 0:
            continue
        for other, versions in county_index.items.items():
            if other == name:
                continue
            for called in versions[-1].called:
                index = text.find(called)
                if 0 <= index < start < index + len(called) or (index == start and title in called):
                    return other, ""
    return None


def _items_by_form_name(county_index: CountyIndex, texts: Iterable[str]) -> list[str]:
    """Return the items whose form names occur in the first text that holds any."""
    called: dict[str, set[str]] = {}
    for name, versions in county_index.items.items():
        for title in versions[-1].called:
            called.setdefault(title, set()).add(name)
    for text in texts:
        item_names = {name for title in longest_names(text, called) for name in called[title]}
        if item_names:
            return sorted(item_names)
    return []


def _fitting(
    county_index: CountyIndex, grid: Grid, village: Village | None, names: Iterable[str]
) -> list[tuple[int, Heading, str]]:
    """Return score, heading and name of each item whose columns match the sheet's, best first."""
    fitting = []
    totals = {
        versions[-1].accepts.also_holds for versions in county_index.items.values() if versions[-1].is_private
    }
    for name in names:
        latest = county_index.items[name][-1]
        if name in totals and not holds_totals(grid, latest):
            continue
        if latest.is_document or (village is not None and village.kind not in latest.applies_to):
            continue
        vocabulary = Vocabulary(latest.schema)
        heading, matches = best_heading(grid, vocabulary, within=TITLE_ROWS)
        if heading is not None and _has_series_column(heading, vocabulary):
            fitting.append((matches, heading, name))
    return sorted(fitting, key=lambda fit: -fit[0])


def _has_series_column(heading: Heading, vocabulary: Vocabulary) -> bool:
    """Return whether a heading has the item's series column (志愿者, 户号), if the item needs one."""
    name = vocabulary.schema.name_of("series")
    if name is None or is_serial(vocabulary.schema.field_named(name)):
        return True
    fields = (vocabulary.field_of(label.upper, label.lower) for label in heading.labels)
    return any(column is not None and column.name == name for column in fields)


def _is_mostly_known(county_index: CountyIndex, fit: tuple[int, Heading, str]) -> bool:
    """Return whether an item has fields for at least two thirds of a heading's labels."""
    _matches, heading, name = fit
    vocabulary = Vocabulary(county_index.items[name][-1].schema)
    labels = [label for label in heading.labels if not vocabulary.is_unshown(label.upper, label.lower)]
    matches = sum(
        vocabulary.field_of(label.upper, label.lower) is not None or vocabulary.is_amount(label.lower)
        for label in labels
    )
    return 3 * matches >= 2 * len(labels)

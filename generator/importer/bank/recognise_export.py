"""Distinguishes a bank's export from a ledger, among files that nobody has labelled."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from generator.core.values.item import DisclosureItem
from generator.importer.bank.export import Export
from generator.importer.bank.export_notes import beside_labels, read_note
from generator.importer.bank.read_export import head_of, headings_of
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.grids.columns.bank_exports import is_bank_export, is_cash_book


@dataclass(frozen=True, slots=True)
class RecognisedExport:
    """A file with a bank's export. ``names`` are the texts that may name its village, best first."""

    names: tuple[str, ...]
    has_other_tables: bool


def recognise_export(
    file_name: str, grids: Sequence[Grid], vocabulary: Vocabulary, ledger: DisclosureItem
) -> RecognisedExport | None:
    """Return what the top of a file says if one of its sheets is a bank's export, and None otherwise."""
    named_grids = [(grid, _export_names(file_name, grid, vocabulary, ledger)) for grid in grids]
    exports = [(grid, names) for grid, names in named_grids if names]
    if not exports:
        return None
    first, names = exports[0]
    # An export's later pages repeat its headings, or have none.
    continuing: list[list[str]] = [_headings(first), []]
    others = (grid for grid, own_names in named_grids if not own_names)
    return RecognisedExport(names, any(_headings(grid) not in continuing for grid in others))


def _headings(grid: Grid) -> list[str]:
    return [label.text for label in headings_of([grid])]


def _export_names(
    file_name: str, grid: Grid, vocabulary: Vocabulary, ledger: DisclosureItem
) -> tuple[str, ...]:
    """Return an export's account holder, titles and file name; () for any other sheet.

    An export has at least two of: an account number, a bank's terms, and a column of balances. Ledgers and
    payment lists often have one of these.
    """
    rows, columns = head_of(grid, vocabulary)
    notes = Export()
    for index, cells in enumerate(rows):
        read_note(notes, beside_labels(rows[index : index + 2]) or cells, index + 1, is_head=True)
    head = [cell.text.strip() for cells in rows for cell in cells if not cell.is_blank]
    texts = [*head, grid.name, file_name]
    has_account = bool(notes.numbers) or {"own", "balance"} <= columns.keys()
    has_bank_terms = is_bank_export(texts)
    is_like_ledger = (
        is_cash_book(texts)
        or ledger.schema.name_of("category") in head
        or any(ledger.title in text for text in texts)
    )
    signs = [has_account, has_bank_terms]
    if not is_like_ledger:
        signs.append("balance" in columns)
    if sum(signs) < 2:
        return ()
    if "holder" in columns:
        first_rows = grid.rows[len(rows) : len(rows) + 1]
        return (*(cells[columns["holder"][0]].text for cells in first_rows), *texts)
    return (notes.holder, *texts)

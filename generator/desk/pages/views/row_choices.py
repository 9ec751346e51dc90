"""The choices offered for an ambiguous row, and the clerk's answers so far."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language import N_, _, translate_message
from generator.desk.stores.uploads import Upload
from generator.importer.import_results import ImportedTable
from generator.read.formats.cells.grid import cell_name, column_name, parse_cell_name
from generator.read.formats.cells.row_words import ANSWERS, Role

_TITLES = {
    Role.ENTRY: N_("It is an entry"),
    Role.TOTAL: N_("Total"),
    Role.OPENING: N_("Opening balance"),
    Role.CLOSING: N_("Closing balance"),
    Role.PART: N_("Part of the entry above"),
    Role.OTHER: N_("Left out"),
}
# Both answers about a red amount make its row an entry. They differ in the amount's sign.
ORDINARY = N_("It is an ordinary amount")
REVERSAL = N_("It is a reversal")


@dataclass(frozen=True, slots=True)
class RowAnswer:
    """An answer that the clerk has given about a cell (C5) or a whole row (5)."""

    cell: str
    row: int
    title: str


def answer_titles(tables: Sequence[ImportedTable] = ()) -> dict[str, str]:
    """Return the title of each answer by its word; no balances where none of ``tables`` keeps one."""
    has_balance = not tables or any(table.draft.item.has_check(RunningBalance) for table in tables)
    excluded = () if has_balance else (Role.OPENING, Role.CLOSING)
    return {word: translate_message(_TITLES[role]) for word, role in ANSWERS.items() if role not in excluded}


def row_of(cell: str) -> int:
    """Return the number of the row that a cell (C5) or a row (5) names; 0 for anything else."""
    position = parse_cell_name(f"A{cell}" if cell.isdigit() else cell)
    return position[0] + 1 if position else 0


def choices_made(upload: Upload, file: str, sheet: str, tables: Iterable[ImportedTable]) -> list[RowAnswer]:
    """Return the answers about the rows of one sheet, from the top down."""
    roles = {key[2]: ANSWERS[word] for key, word in upload.rows.items() if key[:2] == (file, sheet)}
    titles = {cell: _TITLES[role] for cell, role in roles.items()}
    for cell, title in _sign_titles(upload, file, sheet, tables):
        if roles.get(cell) is Role.ENTRY:
            titles[cell] = title
    choices = [RowAnswer(cell, row_of(cell), translate_message(title)) for cell, title in titles.items()]
    return sorted(choices, key=lambda choice: (choice.row, choice.cell))


def _sign_titles(
    upload: Upload, file: str, sheet: str, tables: Iterable[ImportedTable]
) -> Iterator[tuple[str, str]]:
    """Yield the cell and a title for each amount that is red and positive, or was made negative."""
    for draft in (table.draft for table in tables):
        amounts = {draft.item.schema.name_of(role) for role in ("income", "expense", "amount")}
        for record in draft.records:
            if (record.file, record.sheet) != (file, sheet):
                continue
            for name, column in draft.columns[record.block].items():
                if name == record.red_column:
                    yield cell_name(record.row, column), ORDINARY
                elif name in amounts and record.cells[name].startswith("-"):
                    cell = cell_name(record.row, column)
                    if (file, sheet, cell) in upload.edits:
                        yield cell, REVERSAL


def row_parts(tables: Iterable[ImportedTable], row: int) -> list[tuple[str, str]]:
    """Return a prompt and a cell for each column range of a row: two tables may stand side by side."""
    column_ranges: set[tuple[int, int]] = set()
    for draft in (table.draft for table in tables):
        added = {column for lacking in draft.added for column in lacking.columns}
        block_columns = [set(block.values()) - added for block in draft.columns]
        # A column of dates may serve both blocks, and an answer in it would hold for both.
        exclusive = [
            columns.difference(*(other for other in block_columns if other is not columns))
            for columns in block_columns
        ]
        column_ranges |= {
            (min(columns), max(columns)) for columns in exclusive if columns and len(block_columns) > 1
        }
    if len(column_ranges) < 2:
        return [(_("Row {row} is:").format(row=row), str(row))]
    text = _("Columns {first} to {last} of row {row} are:")
    return [
        (text.format(row=row, first=column_name(first), last=column_name(last)), cell_name(row - 1, last))
        for first, last in sorted(column_ranges)
    ]

"""What the released versions offered for CSV files that were not in the canonical form."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from generator._internal.formats.cells.cell_parser import ParseOptions, read_cell
from generator._internal.formats.cells.grid import text_cell
from generator._internal.formats.cells.normalise_label import normalise_label
from generator._internal.formats.cells.text_file import TextProblem, read_text_grid
from generator._internal.formats.csv_text import format_csv
from generator._internal.model.finding import Finding
from generator._internal.model.item import Field, TableSchema
from generator._internal.records.committed_table import read_committed
from generator._internal.records.table_reader import TableReader

Cells = Sequence[str]


@dataclass(frozen=True, slots=True)
class SavedAgain:
    """A recovered table: its canonical bytes, the file's encoding, and the cells that had changed.

    ``has_canonical_form`` means that the file's header and commas are already canonical.
    """

    content: bytes
    encoding: str
    changed: tuple[tuple[int, str], ...]
    has_canonical_form: bool


def read_saved_again(
    content: bytes, schema: TableSchema, repair: Callable[[dict[str, str]], None] = lambda _cells: None
) -> SavedAgain | None:
    """Return the table recovered from ``content``; None when its columns are not the schema's.

    An unreadable cell stays unchanged. ``repair`` may repair cells that depend on the rest of their row.
    """
    try:
        encoding, grid = read_text_grid(content, "")
    except TextProblem:
        return None
    rows = [[cell.text for cell in row] for row in grid.rows]
    while len(rows) > 1 and not any(rows[-1]):
        rows.pop()
    header = list(map(normalise_label, rows[0])) if rows else []
    while header and not header[-1]:
        header.pop()
    names = [field.name for field in schema.columns_of(header)]
    if header != names or any(any(row[len(names) :]) for row in rows):
        return None
    fields = [schema.field_named(name) for name in names]
    changed: list[tuple[int, str]] = []
    recovered = [names]
    for line, row in enumerate(rows[1:], start=2):
        cells = {field.name: _canonical(text, field) for field, text in zip(fields, row, strict=False)}
        repair(cells)
        pairs = zip(cells.items(), row, strict=False)
        changed += [(line, name) for (name, cell), text in pairs if cell != text]
        recovered.append(list(cells.values()) if any(row) else [])
    has_canonical_form = encoding == "utf-8" and ",".join(names).encode() in content
    return SavedAgain(format_csv(recovered).encode(), encoding, tuple(changed), has_canonical_form)


def _canonical(text: str, field: Field) -> str:
    answer = read_cell(text_cell(text), field, ParseOptions(keeps_plain=True))
    return answer if isinstance(answer, str) else text


def header_findings(header: Sequence[str], reader: TableReader, file: str) -> Iterator[Finding]:
    """Yield what is wrong with a heading whose every column has content."""
    yield from read_committed(format_csv([header, ["2"] * len(header)]), file, reader).findings

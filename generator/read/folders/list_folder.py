"""Judges a file in the public folder of an item that lists people, other than totals and commitments.

Every such file is refused. It is called a list of people only if its rows were read, and name people.
"""

from __future__ import annotations

from typing import NamedTuple

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.language.findings.privacy_findings import (
    EMPTY_IN_LIST_FOLDER,
    IN_LIST_FOLDER,
    TOTALS_COLUMN,
    TOTALS_COUNT,
)
from generator.core.values.item import TableSchema
from generator.read.folders.stored_files import format_of
from generator.read.folders.totals_table import headed_rows, totals_rows, unknown_headings
from generator.read.formats.cells.find_names import find_names
from generator.read.formats.cells.party_headings import ANY_NAME, names_private_party
from generator.read.formats.cells.row_words import names_a_scheme
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import YamlTable, read_yaml_table


class FolderRefusal(NamedTuple):
    """What to do about a file that is not a table of totals, and the line or the column that is at fault."""

    advice: str = IN_LIST_FOLDER
    line: int | None = None
    column: str = ""


def is_known_list(name: str, content: bytes, totals: TableSchema | None) -> bool:
    """Return whether a file is a table of people. ``totals`` are the columns of the item's public totals."""
    if format_of(name) not in ("csv", "yaml") or _unread_line(name, content):
        return False
    # Beside a count of households, a column "name" may as well hold the names of subsidies.
    if totals is not None and totals_rows(content, totals, lead_heading=ANY_NAME) is not None:
        return False
    rows, start = headed_rows(content)
    for column, heading in enumerate(rows[start] if rows else ()):
        cells = [cell for row in rows[start + 1 :] for cell in row[column : column + 1] if cell.strip()]
        if _lists_people(heading.strip(), cells):
            return True
    return False


def _lists_people(heading: str, cells: list[str]) -> bool:
    """Return whether the ``cells`` below a heading are people, and not counts or subsidies."""
    words = [cell for cell in cells if not cell.strip()[:1].isdigit() and not names_a_scheme(cell)]
    if not words:
        return False
    is_announced = is_person_heading(heading) or names_private_party(heading) or heading.lower() == ANY_NAME
    return is_announced or all(map(find_names, words))


def refusal_of(name: str, content: bytes, totals: TableSchema | None) -> FolderRefusal:
    """Return the refusal of a file that is neither a table of totals nor known to be a list of people."""
    if not content.strip():
        return FolderRefusal(EMPTY_IN_LIST_FOLDER)
    line = _unread_line(name, content)
    if line or totals is None or format_of(name) not in ("csv", "yaml"):
        return FolderRefusal(line=line)
    rows, start = headed_rows(content)
    labels = [label.strip() for label in rows[start] if label.strip()] if rows else []
    unknown = unknown_headings(labels, totals)
    # Unless most of them are known, the labels may be the first row of a list, which must not be printed.
    if 2 * len(unknown) >= len(labels) or any(map(find_names, unknown)):
        return FolderRefusal()
    return FolderRefusal(TOTALS_COLUMN, column=unknown[0]) if unknown else FolderRefusal(TOTALS_COUNT)


def _unread_line(name: str, content: bytes) -> int | None:
    """Return the line at which a YAML file stops being a table; None for any other file."""
    if format_of(name) != "yaml":
        return None
    table = read_yaml_table(decode_or_none(content) or "")
    return None if isinstance(table, YamlTable) else table[0].line

"""Judges a file in the public folder of an item that lists people, other than totals and commitments.

Every such file is refused. It is called a list of people only if its rows were read, and are not totals.
"""

from __future__ import annotations

from generator.core.values.item import TableSchema
from generator.read.folders.stored_files import format_of
from generator.read.folders.totals_table import totals_rows
from generator.read.formats.cells.party_headings import ANY_NAME
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import YamlTable, read_yaml_table


def is_known_list(name: str, content: bytes, totals: TableSchema | None) -> bool:
    """Return whether a file is a table of people. ``totals`` are the columns of the item's public totals."""
    text = decode_or_none(content)
    if text is None:
        return False
    if format_of(name) == "yaml":
        table = read_yaml_table(text)
        if not (isinstance(table, YamlTable) and table.entries):
            return False
    elif format_of(name) != "csv":
        return False
    # Beside a count of households, a column "name" may as well hold the names of subsidies.
    return totals is None or totals_rows(content, totals, lead_heading=ANY_NAME) is None


def unread_line(name: str, content: bytes) -> int | None:
    """Return the line at which a YAML file stops being a table; None for any other file."""
    if format_of(name) != "yaml":
        return None
    table = read_yaml_table(decode_or_none(content) or "")
    return None if isinstance(table, YamlTable) else table[0].line

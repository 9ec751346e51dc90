"""Decides which item a table belongs to when two items share a folder.

The folder of one item (the host) may also hold the tables of another (the guest), named by ``also_holds`` in
the host's schema. For example, summaries by category may be stored among ledgers.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem

_HEAD_CHARACTERS = 20_000
# A column with one of these roles shows that each row is one payment or one person, not a sum.
_SINGLE_ROLES = ("date", "voucher", "person")
_DAY = lazy_regex(r"\d{1,4}[-/.年]\d\d?[-/.月]\d{1,4}日?|\d\d?[-/月]\d\d?[日号]?")


def is_guest(content: bytes, host: DisclosureItem, guest: DisclosureItem) -> bool:
    """Return whether a table in the folder of ``host`` is a table of ``guest``."""
    first = content[: content.find(b"\n")].split(b",")
    if any(field.role in _SINGLE_ROLES and field.name.encode() in first for field in host.schema.fields):
        return False
    if host.is_private:
        from generator.read.folders.totals_table import totals_rows

        return totals_rows(content, guest.schema) is not None
    # Imported late, so that a file with the host item's usual header does not pay for loading them.
    from generator.read.formats.csv_layout import SEPARATORS, early_rows
    from generator.read.formats.decode_text import decode_or_none
    from generator.read.formats.yaml_table import as_csv

    head = as_csv(decode_or_none(content) or "")[:_HEAD_CHARACTERS]
    tables = (
        [cells for _index, cells in early_rows(head, separator)]
        for separator in SEPARATORS
        if separator in head
    )
    return any(has_guest_shape(rows, host, guest) for rows in tables)


def has_guest_shape(rows: Sequence[Sequence[str]], host: DisclosureItem, guest: DisclosureItem) -> bool:
    """Return whether a table's first rows have the headings of ``guest``, and no dates or persons."""
    from generator.read.formats.cells.date_parser import is_written_as_day
    from generator.read.formats.cells.header_names import Vocabulary

    of_host = Vocabulary(host.schema)
    of_guest = Vocabulary(guest.schema)
    for index, cells in enumerate(rows):
        named = [of_host.field_called(cell) for cell in cells if not cell.endswith((":", "："))]
        if sum(map(bool, named)) > 1 and any(field.role in _SINGLE_ROLES for field in filter(None, named)):
            return False
        known = [field.name for field in map(of_guest.field_called, cells) if field]
        # This row is the header if it names several of the guest's columns, or one in a table of two columns.
        if len(set(known)) > 1 or len(known) > 2 or (known and max(map(len, rows)) == len(cells) == 2):
            # Look below this row too: the header may have a second row, and a date column may have an
            # unrecognised heading.
            named += (of_host.field_called(cell) for row in rows[index + 1 : index + 2] for cell in row)
            leading = (cell for row in rows[index:] if len(row) > 2 for cell in row[:2])
            # A number alone may be an amount, even if it looks like 20261008.
            days = (_DAY.fullmatch(word) or is_written_as_day(word) for word in leading if not word.isdigit())
            is_single = any(field and field.role in _SINGLE_ROLES for field in named)
            # A table with the host's description column but not the guest's lists single entries, even though
            # their dates are missing.
            if host.schema.name_of("lead") in cells and guest.schema.name_of("lead") not in known:
                return False
            return not is_single and not (host.is_ledger and any(days))
    return False

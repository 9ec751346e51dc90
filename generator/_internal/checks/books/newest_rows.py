"""Reads the registers that repeat their rows each period, such as projects and contracts."""

from __future__ import annotations

from collections.abc import Sequence

from generator._internal.checks.books.rows import Row
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import is_lasting, plain
from generator._internal.model.flag import short_digest


def lasting_key(row: Row) -> str:
    """Return what a row's thing is known by in each period. A mere running number may pass to another."""
    key = row.text(next(iter(row.table.schema.primary_key), None))
    name = "" if is_lasting(key) else short_digest(plain(row.role("lead")))
    return "/".join(part for part in (row.resource.item.name, row.role("entity"), key, name) if part)


def newest_rows(books: Books, item: str) -> Sequence[Row]:
    """Return the newest row of each thing that the register has ever had."""
    newest: dict[str, Row] = {}
    for row in books.rows(item):
        key = lasting_key(row)
        # Two groups may each have a table of the period, with the same numbers.
        if key in newest and newest[key].resource.period == row.resource.period:
            key += row.resource.slug
        newest[key] = row
    return list(newest.values())


def current_rows(books: Books, item: str) -> Sequence[Row]:
    """Return the rows of the register's last period; an older table does not stand in for one held back."""
    last = max((r.period.end for r in (*books.resources(item), *books.unusable(item))), default=None)
    return [row for row in books.rows(item) if row.resource.period.end == last]

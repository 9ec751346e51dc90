"""Books from a few entries with their parties, and what a red flag says of them."""

from __future__ import annotations

from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties


def booked(root, files, *entries):
    """Return books whose entries are each 日期,摘要,类别,收入,支出,对方."""
    cells = [entry.split(",") for entry in entries]
    private = parties(*(f"{c[0]},{c[1]},{c[3] or c[4]},{c[5]},," for c in cells))
    return books_of(root, files | ledger(*(",".join(c[:5]) for c in cells), start="2025-12"), private=private)


def said(red_flag, books):
    """Return each flag and note with its amount."""
    return [
        f"{'flag' if isinstance(one, Flag) else 'note'} {one.amount:.0f}" for one in red_flag.examine(books)
    ]

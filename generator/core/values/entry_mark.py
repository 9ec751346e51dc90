"""The remark by which a row states that it is an entry, and not a total, balance or duplicate.

The answer is in the row itself, so it survives sorting and editing, and needs no new column.
"""

from __future__ import annotations

from generator.core.values.table import Table

REMARKS = "备注"
_CHINESE = "[单独一笔]"
# The Traditional Chinese messages ask for the mark in their own script.
_TRADITIONAL = "[單獨一筆]"
_ENGLISH = "[separate entry]"


def has_mark(remark: str) -> bool:
    """Return whether a row's remark states that the row is an entry."""
    return _CHINESE in remark or _TRADITIONAL in remark or _ENGLISH in remark


def with_mark(remark: str, description: str) -> str:
    """Return ``remark`` with the mark, in the language of the row's description."""
    if has_mark(remark):
        return remark
    is_chinese = any("\u4e00" <= character <= "\u9fff" for character in description)
    return f"{remark} {_CHINESE if is_chinese else _ENGLISH}".lstrip()


def without_mark(remark: str) -> str:
    """Return the words of a remark without the mark, wherever the clerk has put it."""
    for mark in (_CHINESE, _TRADITIONAL, _ENGLISH):
        if mark in remark:
            remark = remark.replace(f" {mark}", "").replace(mark, "").strip()
    return remark


def is_marked(table: Table, row: int) -> bool:
    """Return whether a row of a table has the mark."""
    return REMARKS in table.texts and has_mark(table.texts[REMARKS][row])

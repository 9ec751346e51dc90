"""Holds an account that was only assumed against what the sheet itself says of cash and bank."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator.importer.recognise.columns.header_rows import TableBlock
from generator.importer.recognise.rows.row_records import Record, TableRows
from generator.importer.recognise.rows.row_words import Role
from generator.importer.recognise.title_dates import longest_names
from generator.model.item import DisclosureItem, Field
from generator.readers.grid import Grid
from generator.readers.normalise_label import normalise_label
from generator.system.lazy_regex import lazy_regex

_CASH = "现金"
_PAID_IN_CASH = lazy_regex(r"\(现金\)|现金(?:支付|付|购|发放)")


def account_words(column: Field, spellings: Mapping[tuple[str, str], str]) -> dict[str, str]:
    """Return each value of ``column`` by every way of writing it."""
    words = {normalise_label(str(word)): str(word) for word in column.constraints.get("enum", ())}
    return words | {spelling: word for (name, spelling), word in spellings.items() if name == column.name}


def is_one_book(reading: TableRows, item: DisclosureItem) -> bool:
    """Return whether balances tie all entries to one account, whatever the means of payment."""
    balance = item.schema.name_of("balance") or ""
    return any(record.cells.get(balance) for record in reading.records if not record.is_opening) or any(
        claim.role is Role.CLOSING for claim in reading.claims
    )


def accounts_in_rows(
    records: Sequence[Record], grid: Grid, blocks: Sequence[TableBlock], words: Mapping[str, str]
) -> list[str]:
    """Return the account that each record names in a note or in a column that is not taken; "" for none."""
    found = []
    for record in records:
        block = blocks[record.block]
        taken = {column.index: column.field.role for column in block.columns if column.field.role}
        named = set()
        for place, cell in enumerate(grid.rows[record.row][block.first : block.last + 1], block.first):
            text = normalise_label(cell.text)
            if place not in taken and text in words and not _is_other_side(grid, records[0].row, place):
                named.add(words[text])
            elif taken.get(place, "lead") == "lead" and _CASH in words and _PAID_IN_CASH.search(text):
                named.add(_CASH)
        found.append(named.pop() if len(named) == 1 else "")
    return found


def _is_other_side(grid: Grid, first: int, place: int) -> bool:
    """Return whether a column is headed 对方科目 or the like: it names where the money went."""
    return any(word in row[place].text for row in grid.rows[:first] for word in ("对方", "对应", "科目"))


def accounts_in_titles(texts: Sequence[str], words: Mapping[str, str]) -> set[str]:
    """Return every account that the titles mention."""
    known = {**words, "备用金": _CASH} if _CASH in words else words
    return {known[name] for text in texts for name in longest_names(text, known)}

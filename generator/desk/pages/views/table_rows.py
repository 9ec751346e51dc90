"""The rows of a submitted table, each as a few lines that fit a phone.

"Parties" are the payee, handler and approver of a ledger entry. They are stored privately, and not published.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from generator.compare.changes.rows.manual_changes import MONEY_ROLES
from generator.core.language import _, join_texts, translate_term
from generator.core.language.translate import ngettext
from generator.core.values.receipt import Receipt
from generator.core.values.table import Table
from generator.desk.submissions.submission_contents import SubmittedVersions
from generator.read.registers.party_file import NOBODY, Parties, entry_keys, fit_lines, read_party_lines
from generator.read.village_receipts import receipts_of
from generator.render.parts.html_tables import TableLayout, format_cell, heading, unfilled_columns


@dataclass(frozen=True, slots=True)
class RowCard:
    """One row, counted from 1: what it is about, its amounts, and its other cells as (heading, text).

    ``key`` names the row without revealing its contents, for example 序号 003.
    """

    number: int
    key: str
    title: str
    amounts: tuple[tuple[str, str], ...]
    cells: tuple[tuple[str, str], ...]
    receipts: tuple[Receipt, ...]


def row_cards(table: Table) -> tuple[RowCard, ...]:
    """Return every row of a table, with its cells written as on the public page."""
    schema = table.schema
    hidden = {*unfilled_columns(table), *table.silent_columns}
    # A document may have all of its facts in its lists.
    if not len(table) or all(field.name in hidden for field in schema.fields):
        return ()
    receipts = receipts_of(table)
    lead, *fields = TableLayout.of_filled(table).fields
    keys = [
        field
        for field in map(schema.field_named, schema.primary_key)
        if field.role != "person" and not field.privacy
    ]
    cards = []
    for index, record in enumerate(table.records()):
        filled = [(field, text) for field in fields if (text := format_cell(field, record[field.name]))]
        key = join_texts(
            " ", (translate_term(field.name) + " " + format_cell(field, record[field.name]) for field in keys)
        )
        amounts = tuple(
            (translate_term(field.name), text) for field, text in filled if field.role in MONEY_ROLES
        )
        cells = tuple((heading(field), text) for field, text in filled if field.role not in MONEY_ROLES)
        cards.append(
            RowCard(
                number=index + 1,
                key=key or _("Row {row}").format(row=index + 1),
                title=format_cell(lead, record[lead.name]),
                amounts=amounts,
                cells=cells,
                receipts=tuple(receipts.get(index, ())),
            )
        )
    return tuple(cards)


def rows_with_parties(
    rows: Sequence[RowCard], table: Table, parties: SubmittedVersions, year: int
) -> tuple[tuple[RowCard, ...], str]:
    """Return the cards of ``table`` with their parties, and a sentence that points the reviewer to them."""
    keys = entry_keys(table)
    named = fit_lines(read_party_lines(parties.ours, year) or (), keys)[0]
    stored_lines = read_party_lines(parties.before or b"", year) or ()
    stored = {line.key.number: line.parties for line in stored_lines}
    before: Mapping[int, Parties] = {
        index: stored.get(key.number, Parties()) for index, key in enumerate(keys)
    }
    text = ngettext(
        "{count} row names a payee, handler or approver. "
        "Please check them among the rows; they are not published.",
        "{count} rows name a payee, handler or approver. "
        "Please check them among the rows; they are not published.",
        len(named),
    ).format(count=len(named))
    count = sum(any(old) and old != named.get(index) for index, old in before.items())
    if count:
        text += ngettext(
            "{count} row differs from what is stored.", "{count} rows differ from what is stored.", count
        ).format(count=count)
    return with_parties(rows, named, before), text


def with_parties(
    rows: Sequence[RowCard], named: Mapping[int, Parties], before: Mapping[int, Parties]
) -> tuple[RowCard, ...]:
    """Return ``rows`` with who is ``named`` beside each, by index, and who was ``before``."""

    def cells(index: int) -> Iterator[tuple[str, str]]:
        headings = (_("Other party (private)"), _("Handler (private)"), _("Approver (private)"))
        for title, old, new in zip(
            headings, before.get(index, NOBODY), named.get(index, NOBODY), strict=True
        ):
            if old and old != new:
                yield title, _("{new} (was {old})").format(new=new or _("(empty)"), old=old)
            elif new:
                yield title, new

    return tuple(replace(row, cells=(*row.cells, *cells(row.number - 1))) for row in rows)

"""Describes rows and quotes text for a flag, leaving out personal data.

A *list* is a private list of persons. Names are replaced by 某某 ("so-and-so").
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.check.cross_checks.newest_rows import lasting_key
from generator.check.cross_checks.officers import officers_of
from generator.check.cross_checks.parties import parties_of
from generator.check.cross_checks.village_books import LEDGER, Books
from generator.compare.changes.rows.redaction import HIDDEN, needs_redaction, redact_text
from generator.compare.changes.rows.text_table import normalise_number
from generator.core.language import translate_message
from generator.core.language.masked_messages import masked_message
from generator.core.system.shown_names import mask_digits
from generator.core.values.flag import Flag, FlaggedRow, short_digest
from generator.core.values.item import Field
from generator.core.values.per_village import per_village
from generator.core.values.receipt import ROLE
from generator.core.values.spoken_references import row_keys
from generator.core.values.table import Table
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.masking import maskable_hits, masked_cells, without_any_name
from generator.read.formats.cells.simplified import forms_of
from generator.subjects.finance.rows import LedgerEntry, Row


class _TableKeys(NamedTuple):
    """What identifies the rows of a table."""

    keys: Sequence[str]
    serial: str  # the column of serial numbers, if any
    names: tuple[str, ...]  # the columns that describe what a row is about


@per_village
def _keys_of(table: Table) -> _TableKeys:
    schema = table.schema
    names = schema.primary_key
    serial = ""
    if len(names) == 1 and all(map(str.isdecimal, table.texts[names[0]])):
        serial = names[0]
    lead = schema.name_of("person") or schema.name_of("lead")
    if lead and (serial or not names):
        when = schema.name_of("date") or schema.name_of("entity")
        names = tuple(filter(None, (when, schema.name_of("group"), lead, "对方")))
    return _TableKeys(row_keys(table, schema), serial, names)


def is_figure(field: Field) -> bool:
    """Return whether a private list's column cannot identify a person."""
    return not field.privacy and (field.type != "string" or field.role == "measure")


@per_village
def _filled(row: Row) -> list[tuple[Field, str]]:
    return [(field, text) for field in row.table.schema.fields if (text := row.text(field.name))]


@per_village
def _shown(row: Row) -> list[tuple[Field, str]]:
    """Return the filled cells of a public table as its page shows them, and of a list its figures."""
    cells = _filled(row)
    if row.resource.item.is_private:
        return [(field, text) for field, text in cells if is_figure(field)]
    texts = masked_cells([(field.name, text) for field, text in cells])
    return [(field, text) for (field, _true), text in zip(cells, texts, strict=True)]


def _entered(row: Row, cells: Iterable[tuple[Field, str]]) -> Iterator[str]:
    """Yield the cells that are neither derived nor mere numbering, with their numbers normalised."""
    serial = _keys_of(row.table).serial
    for field, text in cells:
        if not field.is_derived and field.name != serial and field.role != "voucher":
            yield f"{field.name}={normalise_number(text) if field.is_numeric else row.digested(field, text)}"


def lasting_name(row: Row) -> str:
    """Return a name for a row that survives moves, even to a later table. Other rows may share the name.

    Ids are shown to the village and outlive the lists, so a list's row is named only by its list and group.
    """
    keys = _keys_of(row.table)
    item = row.resource.item
    stem = row.resource.stem
    if item.is_private:
        return f"{item.name}/{stem}/{row.role('group')}"
    if not (item.is_document or item.name == LEDGER or keys.serial):
        return lasting_key(row)
    name = short_digest(*(text for field, text in _shown(row) if field.name in keys.names))
    return f"{item.name}/{stem if item.is_document else ''}/{row.part}/{name}"


def variant_of(row: Row) -> str:
    """Return a digest that distinguishes ``row`` from others with its lasting name, without private names."""
    return short_digest(*_entered(row, _shown(row)))


def flagged_row(row: Row, *, hides_words: bool = False) -> FlaggedRow:
    """Return the location and cells of ``row``; for a list, or with ``hides_words``, only its figures."""
    resource = row.resource
    keys = _keys_of(row.table)
    entered = list(_entered(row, _filled(row)))
    if resource.item.is_private:
        # The same household on the next list is a different payment.
        entered.append(resource.stem)
    # The digest of a document's head includes its lists, such as the names in a roster.
    if not row.part:
        for table in resource.parts.values():
            entered += sorted(map(repr, zip(*table.texts.values(), strict=True)))
    cells = []
    for field, text in _shown(row):
        is_personal = field.privacy or field.role in ("person", ROLE)
        if not is_personal and (not hides_words or is_figure(field)):
            cells.append((field.name, _redacted(field, text)))
    return FlaggedRow(
        village=resource.village.slug,
        item=resource.item.name,
        stem=resource.stem,
        file=mask_digits(resource.path),
        line=row.line,
        key=keys.keys[row.index],
        title=resource.title,
        # The salt keeps a list's names from being guessed by their digest once the list is deleted.
        digest=short_digest(resource.private_list.salt, *entered),
        cells=tuple(cells),
        receipts=tuple(receipt.sha256 for receipt in row.receipts),
        unsealed=short_digest("", *entered) if resource.private_list.salt else "",
        lead_column=row.table.schema.name_of("lead") or "",
        is_in_table=row.table is resource.table,
    )


def _redacted(field: Field, text: str) -> str:
    """Return a cell's text, or a placeholder in the current language if the text may be personal."""
    if field.type != "string" or not needs_redaction(text, field.name):
        return text
    return redact_text(text, field.name)


def digest_with_parties(books: Books, row: Row, entry: LedgerEntry | None) -> str:
    """Return a digest of what was entered in and beside a row, for a flag raised without its books."""
    return short_digest(*_entered(row, _filled(row)), *(parties_of(books, entry) if entry else ()))


def payment_cells(day: str, paid: str) -> tuple[tuple[str, str], ...]:
    """Return the cells of a payment, for a flag that is raised without its books."""
    return ("日期", day), ("支出", f"{Decimal(paid):.2f}")


def flagged_entries(flag: Flag, books: Books) -> list[LedgerEntry]:
    """Return the net entries among the rows of ``flag``, in their order."""
    places = ((row.file, row.line) for row in flag.rows if row.item == LEDGER)
    return [entry for place in places if (entry := books.once(_entries_by_place).get(place))]


def _entries_by_place(books: Books) -> dict[tuple[str, int], LedgerEntry]:
    # Use the file as the key, because a bank statement has the same item and period as its ledger.
    files = {resource.path: mask_digits(resource.path) for resource in books.resources(LEDGER)}
    return {
        (files[net_entry.row.resource.path], net_entry.row.line): net_entry
        for net_entry in books.ledger.net_entries
    }


def without_names_of(rows: Iterable[Row], message: str) -> str:
    """Return ``message`` without the names that pages mask in these rows, and without the lists' persons."""
    if message:
        for row in rows:
            fields = row.table.schema.fields
            cells = [(field.name, row.text(field.name)) for field in fields if field.type == "string"]
            for index, hit in maskable_hits(cells):
                message = masked_message(message, cells[index][1][hit.start : hit.end], hit.mask)
            if row.resource.item.is_private and len(name := row.role("person")) > 1:
                message = masked_message(message, name, "某某")
    return message


def without_officers(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` without the names of the village's officers in the cells of its rows."""
    return flag._replace(rows=tuple(row_without_officers(row, books) for row in flag.rows))


def row_without_officers(row: FlaggedRow, books: Books) -> FlaggedRow:
    """Return ``row`` without the names of the village's officers in its cells."""
    names = books.once(_officers_names)
    if names is None:
        return row
    return row._replace(cells=tuple((column, names.sub("某某", text)) for column, text in row.cells))


def quoted(books: Books, text: str, rows: Sequence[Row]) -> str:
    """Return a record's words about ``rows`` without officers' names, and beside a list without any name."""
    text = without_names_of(rows, text)
    names = books.once(_officers_names)
    text = names.sub("某某", text) if names else text
    return without_any_name(text) if any(row.resource.item.is_private for row in rows) else text


def _officers_names(books: Books) -> re.Pattern[str] | None:
    names = sorted({officer.name for officer in officers_of(books)}, reverse=True)
    spelt = (r"\W*".join(f"[{re.escape(forms_of(character))}]" for character in name) for name in names)
    return re.compile("|".join(spelt)) if names else None


def without_leaks(text: str) -> str:
    """Return a sentence without identifiers, and without names that it ties to an illness or to welfare."""
    translatable = text
    for hit in reversed(detect(text)):
        if hit.mask or hit.is_error:
            mask = hit.mask or translate_message(HIDDEN)
            translatable = masked_message(translatable, text[hit.start : hit.end], mask)
            text = text[: hit.start] + mask + text[hit.end :]
    return translatable if translatable == text else text

"""Settles what one ledger file calls its books: its columns say, or else its name or its titles."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from generator.core.legacy.reading_options import reading_options
from generator.core.values.item import Field
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.stored_files import book_in_name, with_short_group
from generator.read.tables.table_reader import TableReader


def earlier_title_reader(ledger: Resource, shown: ShownFiles, reader: TableReader) -> TableReader | None:
    """Return a reader that finds a book in the titles as the version that published ``ledger`` did.

    Such a file keeps the book that it was published with, until it is edited. Returns None if that
    version read titles as today's does.
    """
    options = reading_options(shown.first_reader(ledger.unique_path, ledger.sha256))
    reads_any_title = options.reads_owner_in_any_title and ledger.table.titles.has_other_subjects
    if options.obeys_labels:
        return None
    return TableReader(
        reader.schema,
        hides_values=reader.hides_values,
        mappings=reader.mappings,
        reads_titled_books=options.reads_books_in_titles,
        reads_owner_in_any_title=reads_any_title,
        obeys_labels=False,
    )


def with_stated_books(ledger: Resource, shown: ShownFiles) -> Resource:
    """Return ``ledger`` with the names of its books as they are to be published.

    A file that version 0.5 published keeps the standard words that it was published with, until it is edited.
    A ledger that version 0.6 published keeps its group's short name even then, because later ones rely on it.
    """
    table = ledger.table
    fields = table.schema.book_fields
    if not fields:
        return ledger
    if not book_in_name(ledger.path) and not table.has_own_books:
        return ledger
    edition = shown.first_reader(ledger.unique_path, ledger.sha256)
    if reading_options(edition).joins_unknown_accounts:
        ledger = replace(ledger, filing=ledger.filing._replace(joins_unknown_accounts=True))
    if reading_options(edition).has_standard_books:
        standard = {}
        for field in fields:
            standard[field.name] = [field.standard_name(name) or name for name in table.texts[field.name]]
        return replace(ledger, table=table.with_words(standard))
    if any(reading_options(reader).shortens_groups for reader in shown.readers(ledger.unique_path)):
        return _with_book(ledger, with_short_group(book_in_name(ledger.path)))
    return with_book_in_name(ledger)


def with_book_in_name(ledger: Resource) -> Resource:
    """Return ``ledger`` with the owner and account in its file's name, where no column states them."""
    return _with_book(ledger, book_in_name(ledger.path, ledger.village.name))


def _with_book(ledger: Resource, in_name: Mapping[str, str]) -> Resource:
    table = ledger.table
    fields = table.schema.book_fields
    if not fields or not in_name:
        return ledger
    stated = {
        field.name: [in_name[field.role]] * len(table)
        for field in fields
        if field.role in in_name and _says_less(table, field, in_name[field.role])
    }
    # Version 0.5 ignored the file's name, so its digests have the cells as they were before this step.
    digested = {name: dict(zip(cells, table.texts[name], strict=True)) for name, cells in stated.items()}
    unstated = table.unstated.difference(stated)
    former = table.former._replace(digested_words=digested)
    table = replace(table.with_words(stated), unstated=unstated, former=former)
    if table.schema.name_of("entity") in stated:
        table = replace(table, titles=replace(table.titles, likely_owner=""))
    return replace(ledger, table=table, filing=ledger.filing._replace(book_label=tuple(in_name.values())))


def _says_less(table: Table, field: Field, name: str) -> bool:
    """Return whether a file's content says less about its book than the ``name`` in the file's name."""
    if titled := table.titles.book.get(field.name):
        # Titles are often copied from the file of another book. A title counts only if it is more specific.
        is_more_specific = name != titled and (name in titled or name == field.standard_name(titled))
        return not is_more_specific
    return field.name in table.unstated or set(table.texts[field.name]) == {field.standard_name(name)}

"""Decides which former texts a report may quote.

A text that a withdrawal, a mapping or a schema removes may be a name that no detector recognises. Auditors
may see such a text, and public pages may not. The same applies to a text from which an edit removed a private
person's name. Nobody sees a text that was masked or that the privacy scan refuses.

So there are two levels: a "withheld" text is hidden from public pages only, and a "masked" word from
everybody. A word was masked if an edit replaced it, as when the name 张三 became 张某. "Free text" is any
cell other than a figure, a date or a word that the schema supplies.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from generator.compare.changes.meanings import (
    AccountRenamed,
    BatchRefiled,
    EnteredOffice,
    LeftOffice,
    Meaning,
    OwnerChanged,
)
from generator.compare.changes.record_change import Cause, RecordChange
from generator.compare.changes.rows.file_diff import FileChanges, TableChange
from generator.compare.changes.rows.masked_words import words_masked_in
from generator.compare.changes.rows.plain_cells import CellFields, is_plain
from generator.compare.changes.rows.redaction import (
    HIDDEN,
    WITHHELD,
    redact_text,
    redacted,
    without_texts,
    without_words,
)
from generator.compare.changes.rows.text_table import Row, is_number
from generator.compare.changes.village_state import RecordVersion
from generator.core.language import translate_message
from generator.core.values.book_kinds import AccountKind, OwnerKind, owner_kind
from generator.core.values.english_names import choice_in_english
from generator.core.values.item import DisclosureItem
from generator.privacy.detectors.named_facts import names_and_facts
from generator.privacy.detectors.private_names import lists_officials, private_names

STANDARD_BOOKS = tuple(kind.value for kinds in (OwnerKind, AccountKind) for kind in kinds if kind.value)


def with_withheld_texts(changes: Sequence[RecordChange]) -> list[RecordChange]:
    """Return ``changes`` with the texts that public pages must not quote, and the words that were masked."""
    by_key = {change.key: change for change in changes}
    results = []
    for change in changes:
        related = [change, *(by_key[key] for key in change.sources)]
        withheld: set[str] = set()
        for related_change in related:
            if related_change.before is not None and _loses_text(related_change, change):
                withheld.update(_free_texts(related_change.before))
        withheld.update(_former_book_names(change, related))
        if withheld:
            for related_change in related:
                withheld.difference_update(_free_texts(related_change.after) if related_change.after else ())
        for related_change in related:
            for version in filter(None, (related_change.before, related_change.after)):
                withheld.update(_texts_dropped_since(version))
        masked = change.masked | words_masked_in(change.rows)
        results.append(replace(change, withheld=frozenset(withheld), masked=masked))
    return results


def _loses_text(source: RecordChange, change: RecordChange) -> bool:
    """Return whether ``change`` may quote text that left ``source`` other than by an edit of its cell."""
    if source.after is None:
        # The rows of a record that was only withdrawn are reduced by ``without_free_text``.
        return source is not change or bool(change.meanings)
    return not source.causes.isdisjoint((Cause.MAPPING, Cause.SCHEMA))


def _texts_dropped_since(version: RecordVersion) -> set[str]:
    """Return the texts that a version showed under its own schema, and would not show under today's."""
    item = version.subject.current_item
    if item is None:
        return set()
    subject = replace(version.subject, item=item, schema=item.schema)
    today = RecordVersion(subject, lambda: version.content)
    return _all_texts(version) - _all_texts(today)


def _all_texts(version: RecordVersion) -> set[str]:
    cells = {cell for table in version.readable_tables.values() for row in table.rows() for cell in row}
    return {cell for cell in cells if cell and not is_number(cell)}


def _former_book_names(change: RecordChange, related: Sequence[RecordChange]) -> Iterator[str]:
    """Yield the names of books that only a file's name had, and that may be named after a person."""
    if not change.is_by_book:
        return
    for record_change in related:
        old = set(record_change.before.named_book.values()) if record_change.before else set()
        new = set(record_change.after.named_book.values()) if record_change.after else set()
        yield from (name for name in old - new if not _is_standard_book(name))


def _is_standard_book(name: str) -> bool:
    is_standard = name in STANDARD_BOOKS or bool(choice_in_english(name, STANDARD_BOOKS))
    return is_standard or owner_kind(name) is OwnerKind.GROUP


def _free_texts(version: RecordVersion) -> Iterator[str]:
    item = version.subject.item
    if item is None or item.is_private:
        return
    for part, table in version.readable_tables.items():
        fields = CellFields(item, part, table.columns)
        for row in table.rows():
            for index, column in fields.of(row):
                text = row[index]
                if not is_plain(column, text) and not (column.names_books and _is_standard_book(text)):
                    yield text


def removed_names(item: DisclosureItem | None, rows: FileChanges, meanings: Iterable[Meaning]) -> set[str]:
    """Return the names of private people that a change took out of a row, or deleted with the row."""
    names: set[str] = set()
    for table in rows.tables:
        cells = _NameCells(item, table)
        for row in table.entered.removed:
            names.update(_lost_names(cells.texts(row.cells), ()))
        for edit in table.entered.changed:
            names.update(_lost_names(cells.texts(edit.before.cells), edit.after.cells))
    for meaning in meanings:
        if isinstance(meaning, AccountRenamed | OwnerChanged | BatchRefiled):
            # These meanings have the old name first, and then the new one.
            names.update(_lost_names(meaning.names[:1], meaning.names[1:]))
    return names


def _lost_names(before: Sequence[str], after: Sequence[str]) -> Iterator[str]:
    """Yield the private names that occur less often ``after`` an edit; letter case makes no difference."""
    old = "\n".join(before).casefold()
    new = "\n".join(after).casefold()
    for text in set(before).difference(after):
        for name in private_names(text):
            if new.count(name.casefold()) < old.count(name.casefold()):
                yield name


def texts_naming(
    names: Collection[str], item: DisclosureItem | None, rows: FileChanges, meanings: Iterable[Meaning]
) -> set[str]:
    """Return the texts that a change would quote, and that contain one of the removed ``names``."""
    texts: set[str] = set()
    for table in rows.tables:
        cells = _NameCells(item, table)
        difference = table.difference
        edited = (row for edit in difference.changed for row in (edit.before, edit.after))
        for row in (*difference.removed, *difference.added, *edited):
            texts.update(cells.texts(row.cells))
    for meaning in meanings:
        if not isinstance(meaning, LeftOffice | EnteredOffice):
            texts.update(meaning.names)
    folded = {name.casefold() for name in names}
    return {text for text in texts if any(name in text.casefold() for name in folded)}


class _NameCells:
    """Picks the cells of one table's rows in which a private person may be named."""

    def __init__(self, item: DisclosureItem | None, table: TableChange) -> None:
        self._table = table
        schema = item.schema if item and table.is_of_fields else table.schema
        self._fields = {field.name: field for field in schema.fields}

    def texts(self, row: Row) -> list[str]:
        if self._table.is_list_summary:
            return []
        if self._table.is_of_fields:
            cells = [(row[0], row[-1])]
        else:
            cells = list(zip(self._table.difference.columns.names, row, strict=True))
        return [text for column, text in cells if text and self._is_free_text(column, text)]

    def _is_free_text(self, column: str, text: str) -> bool:
        field = self._fields.get(column)
        return field is None or not (is_plain(field, text) or lists_officials(field))


def for_auditors(change: RecordChange, masked: Collection[str]) -> RecordChange:
    """Return a change without the ``masked`` words, and without what the privacy scan refuses."""
    rows = without_words(change.rows, masked) if masked else change.rows
    meanings = without_masked_names(change.meanings, masked)
    revealing = names_and_facts({("", name) for meaning in meanings for name in meaning.names})
    return replace(
        change,
        rows=redacted(rows),
        first_rows=redacted(change.first_rows),
        meanings=_with_names(without_masked_names(meanings, revealing), redact_text),
        kept_rows=FileChanges(),
        masked=frozenset(),
    )


def without_masked_names(meanings: Iterable[Meaning], words: Collection[str]) -> tuple[Meaning, ...]:
    """Return ``meanings`` with a placeholder for each name that contains any of ``words``."""

    def shown(name: str) -> str:
        return translate_message(HIDDEN) if any(word in name for word in words) else name

    return _with_names(meanings, shown)


def for_public(
    rows: FileChanges, meanings: Iterable[Meaning], withheld: Collection[str]
) -> tuple[FileChanges, tuple[Meaning, ...]]:
    """Return the rows and the meanings of a change without the ``withheld`` texts of its village."""

    def shown(name: str) -> str:
        lines = (line for text in withheld for line in text.splitlines())
        is_withheld = name in withheld or any(name == line.strip() for line in lines)
        return translate_message(WITHHELD) if name and is_withheld else name

    return without_texts(rows, withheld), _with_names(meanings, shown)


def _with_names(meanings: Iterable[Meaning], shown: Callable[[str], str]) -> tuple[Meaning, ...]:
    return tuple(replace(meaning, names=tuple(map(shown, meaning.names))) for meaning in meanings)

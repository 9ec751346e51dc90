"""Replays a village's publications, so that a row keeps the reference under which it was first published.

A row that is added later gets its number as its reference, or that number with a letter ("005b") if another
row has ever had it. Nothing is stored: git and the publication log always give the same result.

A "reference" identifies a row in links and inquiry numbers. If a row is inserted above row 005, the old row
is then numbered 006 but keeps the reference 005, so that a link which was shared still leads to it. A
publication is "counted" if an earlier release made it, and used the current numbers as references.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from itertools import count

from generator.compare.changes.record_change import RecordChange
from generator.compare.changes.row_origins import FiledRow, RowOrigins, origins_of
from generator.compare.changes.rows.text_table import EMPTY, CompareProblem
from generator.compare.changes.village_state import RecordVersion
from generator.compare.corrections.regroupings import Regrouping, regrouping_of
from generator.compare.legacy.counted_rows import CountedPublications
from generator.core.values.row_references import PageName, PageReferences, ReferredRow
from generator.core.values.spoken_references import comparable_key

# The letters l and o look like digits.
_LETTERS = "bcdefghijkmnpqrstuvwxyz"


@dataclass(slots=True, eq=False)
class _Entry:
    """One row through all of its versions; the fields describe the latest."""

    page: PageName
    reference: str
    row: FiledRow
    deleted: date | None = None

    def referred(self) -> ReferredRow:
        return ReferredRow(self.page, self.reference, self.row.number, self.deleted)


@dataclass(slots=True)
class _Page:
    """The ``entries`` of a page's latest table, and every reference that the page has ``given``."""

    entries: list[_Entry] = field(default_factory=list)
    numbers: tuple[str, ...] = ()
    given: dict[str, _Entry] = field(default_factory=dict)
    # The former row of each reference that a counted publication gave to another row.
    earlier: dict[str, _Entry] = field(default_factory=dict)


class ReferenceRegister:
    """Follows the rows of one village, whose part of the publication log is ``logged``."""

    def __init__(self, logged: str) -> None:
        self._logged = logged
        # A page is here only once its rows have moved.
        self._pages: dict[PageName, _Page] = {}
        self.regroupings: list[Regrouping] = []

    @cached_property
    def _counted(self) -> CountedPublications:
        return CountedPublications(self._logged)

    def follow(self, changes: Sequence[RecordChange], moment: int | str, day: date, position: int) -> None:
        """Apply the ``changes`` of one log entry or commit. Call this for the oldest one first."""
        of_tables = [change for change in changes if _is_of_public_table(change)]
        for change in of_tables:
            if change.before and isinstance(change.before.tables, CompareProblem):
                # Across a version that cannot be read, nobody knows which row was which.
                self._pages.pop(_page_name(change.before), None)
        if regrouping := regrouping_of(of_tables, position):
            self.regroupings.append(regrouping)
        moving = [change for change in of_tables if self._moves_rows(change, of_tables)]
        if not moving:
            return
        origins = RowOrigins(moving)
        entries: dict[FiledRow, _Entry] = {}
        for change in moving:
            entries |= self._take_rows(change, origins.old[change.key], day)
        for row in origins.former.values():
            entries[row].deleted = None
        for change in moving:
            rows = origins.new[change.key]
            continued = {row: entries[origins.former[row]] for row in rows if row in origins.former}
            self._put_rows(change, rows, continued, is_counted=self._counted.include(moment))

    def references(self) -> dict[PageName, PageReferences]:
        """Return the references of each page on which some number does not mean the row that has it now."""
        pages = {}
        for name, page in self._pages.items():
            references = tuple(entry.reference for entry in page.entries)
            is_settled = all(entry.page == name and not entry.deleted for entry in page.given.values())
            has_aliases = bool(page.earlier) or len(page.given) > len(references)
            if is_settled and references == page.numbers and not has_aliases:
                continue
            given = {reference: entry.referred() for reference, entry in page.given.items()}
            earlier = {reference: entry.referred() for reference, entry in page.earlier.items()}
            pages[name] = PageReferences(page.numbers, references, given, earlier)
        return pages

    def _moves_rows(self, change: RecordChange, changes: Sequence[RecordChange]) -> bool:
        """Return False if every row certainly keeps its page and its number, as after most corrections."""
        old = change.before
        new = change.after
        if new is None or change.successors or any(origins_of(change, changes)):
            return True
        if _page_name(new) in self._pages:
            return True
        if old is None:
            return False
        if change.is_by_book:
            return True
        edits = (table.entered for table in change.rows.tables)
        if any(edit.added or edit.removed or edit.renumbered for edit in edits):
            return True
        return _page_name(old) != _page_name(new) or _key_cells(old) != _key_cells(new)

    def _take_rows(self, change: RecordChange, rows: Sequence[FiledRow], day: date) -> dict[FiledRow, _Entry]:
        """Return the entries of the rows before a change. Each counts as deleted until it is put back."""
        if change.before is None:
            return {}
        name = _page_name(change.before)
        numbers = tuple(row.number for row in rows)
        page = self._pages.get(name)
        if page is None or page.numbers != numbers:
            entries = [_Entry(name, row.number, row) for row in rows]
            page = _Page(entries, numbers, {entry.reference: entry for entry in entries})
            self._pages[name] = page
        taken = {}
        for row, entry in zip(rows, page.entries, strict=True):
            # A table that returns is compared with its last version, whose rows may have moved on since.
            taken[row] = entry if entry.page == name else _Entry(name, row.number, row)
            taken[row].deleted = taken[row].deleted or day
        return taken

    def _put_rows(
        self,
        change: RecordChange,
        rows: Sequence[FiledRow],
        continued: dict[FiledRow, _Entry],
        *,
        is_counted: bool,
    ) -> None:
        """Give a reference to each row after a change; ``continued`` has the entries of the older rows."""
        if change.after is None:
            return
        name = _page_name(change.after)
        page = self._pages.setdefault(name, _Page())
        deleted = _deleted_by_content(page)
        page.entries = []
        page.numbers = tuple(row.number for row in rows)
        for row in rows:
            restored = deleted.get(row.content)
            if row not in continued and restored:
                continued[row] = restored.pop()
            page.entries.append(continued.get(row) or _Entry(name, "", row))
        if change.before is not None and not page.given:
            # A renamed file's former address shows a copy of the page, so the rows keep their references.
            former = _page_name(change.before)
            page.given = {entry.reference: entry for entry in continued.values() if entry.page == former}
        _assign_references(page, is_counted=is_counted)
        for entry, row in zip(page.entries, rows, strict=True):
            entry.page = name
            entry.row = row
            entry.deleted = None


def _assign_references(page: _Page, *, is_counted: bool) -> None:
    """Set the reference of each entry. With ``is_counted``, the site used the rows' numbers regardless."""
    known = {entry: reference for reference, entry in page.given.items()}
    used = set(map(comparable_key, page.given))
    for entry, number in zip(page.entries, page.numbers, strict=True):
        if is_counted:
            reference = number
        elif entry in known:
            is_held = page.given.get(entry.reference) is entry
            reference = entry.reference if is_held else known[entry]
        else:
            reference = next(free for free in _candidates(number) if comparable_key(free) not in used)
            used.add(comparable_key(reference))
        if (former := page.given.get(reference, entry)) is not entry:
            page.earlier[reference] = former
        entry.reference = reference
        page.given[reference] = entry


def _candidates(number: str) -> Iterator[str]:
    yield number
    for length in count(1):
        yield from (number + letter * length for letter in _LETTERS)


def _deleted_by_content(page: _Page) -> dict[Hashable, list[_Entry]]:
    deleted: dict[Hashable, list[_Entry]] = {}
    for entry in dict.fromkeys(page.given.values()):
        if entry.deleted:
            deleted.setdefault(entry.row.content, []).append(entry)
    return deleted


def _is_of_public_table(change: RecordChange) -> bool:
    item = change.subject.item
    if item is None or item.is_private or item.is_document:
        return False
    # A version that cannot be read is skipped: the next is compared with the last readable one.
    return change.after is None or not isinstance(change.after.tables, CompareProblem)


def _page_name(version: RecordVersion) -> PageName:
    return version.subject.name, version.stem


def _key_cells(version: RecordVersion) -> list[list[str]]:
    """Return the primary key of each row, or all of its cells if the table has no key."""
    table = version.readable_tables.get("", EMPTY)
    key = version.subject.schema.primary_key
    positions = [index for index, name in enumerate(table.columns) if name in key or not key]
    return [[row[index] for index in positions] for row in table.rows()]

"""Computes what the empty derived cells of a table showed at the time of a publication.

A derived cell, such as an opening balance, may be left empty and is then computed from other tables. A
"record" here is one data file, and ``line`` is the number of an entry in the publication log.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import cached_property, partial
from math import inf

from generator.check.arithmetic.balances import RunningBalance
from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.arithmetic.derived_amounts import Amounts
from generator.check.calendar.obligations import nil_lines
from generator.check.derived_cells import complete_as_shown
from generator.compare.changes.rows.file_diff import is_table
from generator.compare.changes.rows.text_table import CompareProblem, TextTable
from generator.compare.changes.village_state import RecordVersion
from generator.compare.versions.logged_lines import LoggedLine, is_held_back, logged_lines
from generator.compare.versions.public_versions import (
    PublicContents,
    PublicVersion,
    public_versions,
    record_of,
)
from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import BOOK_SLUG, Package, Resource
from generator.core.values.shown_records import NIL
from generator.core.values.table import Table
from generator.read.books.unnamed_books import with_books
from generator.read.mapping_versions import (
    as_published,
    mappings_of,
)
from generator.read.package_reader import PackageReader
from generator.read.record_path import shown_subject
from generator.read.tables.csv_file import read_csv
from generator.read.tables.row_doubts import PUNCTUATION
from generator.read.tables.table_reader import TableReader

_UNKNOWN = CompareProblem(
    N_(
        "A cell that was left empty and computed from other tables can no longer be computed, "
        "so it cannot be compared with the figure typed in"
    )
)
# The content of one version, and its place in the log.
Version = tuple[RecordVersion, PublicVersion]


class ShownAmounts:
    """Reconstructs a village's derived cells, such as balances, as each publication displayed them.

    An empty opening balance is computed from the previous period. If it is filled in while that period is
    deleted, or emptied while that period is added, the page can change although the two files seem to agree.
    The tables of earlier publications are read only when they are needed.
    """

    def __init__(
        self,
        package: Package,
        timeline: Timeline,
        config: CountyConfig,
        read: Callable[[str], bytes | None],
        erased: Mapping[str, str],
    ) -> None:
        self._package = package
        self._timeline = timeline
        self._config = config
        self._read = read
        self._erased = erased
        self._completed: dict[tuple[str, int], dict[str, tuple[Table, Amounts]]] = {}
        self._contents: dict[str, PublicContents] = {}

    def filled(
        self, before: Version, after: Version
    ) -> tuple[RecordVersion, RecordVersion, CompareProblem | None]:
        """Return two versions with empty derived cells filled in as published, and any problem with that."""
        old, earlier = before
        new, later = after
        item = new.subject.item
        derived = {field.name for field in new.subject.schema.fields if field.is_derived}
        if item is None or not derived or "" not in old.readable_tables or "" not in new.readable_tables:
            return old, new, None
        first = old.readable_tables[""]
        second = new.readable_tables[""]
        was_typed, had_empty = _filled_derived_cells(first, derived)
        is_typed, has_empty = _filled_derived_cells(second, derived)
        if was_typed == is_typed or not (had_empty or has_empty):
            return old, new, None
        # A ledger is published without balances while an earlier period is missing. So look for the latest
        # publication in which all its balances could be computed.
        for line in reversed(self._lines_showing(earlier, later) if had_empty else []):
            first = self._with_computed_cells(old.readable_tables[""], item, earlier, line)
            if not _filled_derived_cells(first, derived)[1]:
                break
        if has_empty:
            second = self._with_computed_cells(second, item, later, later.line)
        # True if only one of the two versions still has cells that could not be computed.
        is_uneven = _filled_derived_cells(first, derived)[1] != _filled_derived_cells(second, derived)[1]
        if is_uneven and item.has_check(RunningBalance):
            return old, new, None
        return old.with_tables({"": first}), new.with_tables({"": second}), _UNKNOWN if is_uneven else None

    def following_cells(self, item: DisclosureItem, version: PublicVersion) -> set[tuple[str, int]]:
        """Return (column, line number) of each cell that equalled its computed value when published."""
        table, amounts = self._as_published(item, version, version.line)
        agreeing = set()
        cells = set()
        for (name, row), amount in amounts.items():
            cell = name, table.lines[row]
            if amount is not None and table.column(name)[row] == amount:
                agreeing.add(cell)
            else:
                cells.add(cell)
        # A total that the reader added always agrees, and has the line number of the row above it.
        return agreeing - cells

    def _lines_showing(self, version: PublicVersion, following: PublicVersion) -> list[int]:
        """Return the numbers of the log entries under which ``version`` was public, until ``following``."""
        numbers = [version.line]
        record = self._name(version)
        is_shown = True
        for line in self._lines:
            if version.line < line.number < (following.line or inf):
                aspects = line.shown.get(record)
                if aspects is not None:
                    is_shown = bool(aspects) and not is_held_back(aspects)
                is_same = _digest_at(self._logged.get(record, ()), line.number) == version.digest
                if is_shown and is_same:
                    numbers.append(line.number)
        return numbers

    def _nil(self, owner: str, line: int, item: str) -> set[tuple[Period, str]]:
        """Return an item's periods declared as "nothing to report", now or as of log entry ``line``."""
        logged = {
            name: text
            for logged_line in self._lines
            if logged_line.number <= line
            for name, text in logged_line.shown.items()
        }
        stems = [declared.stem for declared in nil_lines(self._package, item)]
        start = f"{owner}{item}/"
        end = f".{NIL}"
        stems += (
            name[len(start) : -len(end)]
            for name, text in logged.items()
            if text and name.startswith(start) and name.endswith(end)
        )
        return set(map(read_stem, stems))

    def _with_computed_cells(
        self, table: TextTable, item: DisclosureItem, version: PublicVersion, line: int
    ) -> TextTable:
        """Return ``table`` with its empty derived cells filled in as they were at log entry ``line``.

        ``table`` is returned unchanged if that publication's rows cannot be reconstructed.
        """
        completed = self._as_published(item, version, line)[0]
        if len(completed) != len(table):
            return table
        derived = {field.name for field in item.schema.fields if field.is_derived}
        rows = []
        for index, row in enumerate(table.rows()):
            cells = []
            for name, text in zip(table.columns, row, strict=True):
                is_computed = not text and name in derived
                cells.append(completed.texts[name][index] if is_computed else text)
            rows.append(tuple(cells))
        return TextTable(table.columns, rows, table.lines, titles=table.titles)

    def _as_published(self, item: DisclosureItem, version: PublicVersion, line: int) -> tuple[Table, Amounts]:
        """Return a record's table as of log entry ``line``, and the computed values of its derived cells."""
        record = self._name(version)
        key = f"{record.rpartition('/')[0]}:{item.name}", line
        if key not in self._completed:
            owner = record.removesuffix(record_of(record))
            sources = {rule.item for rule in item.rules(CrossTotal)}
            resources = self._resources({f"{owner}{name}" for name in (item.name, *sources)}, line)
            ordered = sorted(
                resources, key=lambda resource: (resource.item.name, resource.period, resource.slug)
            )
            self._completed[key] = {
                resource.path: (resource.table, amounts)
                for resource, amounts in complete_as_shown(
                    self._with_books(ordered), partial(self._nil, owner, line)
                )
            }
        return self._completed[key].get(record, (Table.empty(item.schema), {}))

    def _name(self, version: PublicVersion) -> str:
        """Return a version's record name; for a deleted village it begins with that village's folder name."""
        longer = "/".join(version.path.split("/")[-3:])
        return longer if longer in self._logged else record_of(version.path)

    def _resources(self, items: set[str], line: int) -> Iterator[Resource]:
        """Yield the tables of ``items`` as of log entry ``line``, including those held back by an error."""
        readers: dict[int, TableReader] = {}
        folder = self._config.display_path(self._config.settings.content / self._package.village.folder)
        for record, content in self._files(items, line):
            subject = shown_subject(f"{folder}/{record}", self._config).holding(content)
            if subject.item is not None and is_table(subject):
                if id(subject.item) not in readers:
                    readers[id(subject.item)] = TableReader(subject.item.schema, allows_partial_matches=True)
                reader = readers[id(subject.item)]
                if mappings := mappings_of(as_published(subject, subject.path, line)):
                    reader = TableReader(subject.schema, mappings=mappings, allows_partial_matches=True)
                # A version that git lacks is read as a broken file, so the balances of later periods become
                # unknown.
                table, findings = read_csv(content or b"", record, reader)
                # A table that was published with a stray comma or quotation mark counts as it was read.
                findings = [finding for finding in findings if finding.code not in PUNCTUATION]
                yield Resource(
                    village=self._package.village,
                    item=subject.item,
                    period=subject.period,
                    slug=subject.slug,
                    path=record,
                    sha256=hashlib.sha256(content or b"").hexdigest(),
                    table=table,
                    findings=tuple(findings),
                )

    def _with_books(self, resources: list[Resource]) -> list[Resource]:
        """Return the sorted ``resources`` with their books followed from file to file."""
        if any(resource.slug and resource.item.schema.book_fields for resource in resources):
            folder = self._config.display_path(self._config.settings.content / self._package.village.folder)
            placed = [replace(resource, path=f"{folder}/{resource.path}") for resource in resources]
            marked = PackageReader(self._config).with_stored_books(placed)
            # The log keeps only the slug of a file that is named after its book, and not the book's name.
            resources = [
                resource.kept_apart(stored.filing.is_kept_apart or resource.slug.startswith(BOOK_SLUG))
                for resource, stored in zip(resources, marked, strict=True)
            ]
        return with_books(resources)

    def _files(self, items: set[str], line: int) -> Iterator[tuple[str, bytes | None]]:
        present = self._present
        for record in self._logged if line else present:
            if record.rpartition("/")[0] not in items:
                continue
            if not line:
                yield record, present[record]
            elif digest := _digest_at(self._logged[record], line):
                yield record, self._contents_of(record, present.get(record)).of(digest)

    def _contents_of(self, record: str, content: bytes | None) -> PublicContents:
        if record not in self._contents:
            chains = self._timeline.by_path.values()
            versions = [
                version
                for chain in chains
                for version in chain
                if record_of(version.path) == record_of(record)
            ]
            self._contents[record] = PublicContents(versions, content, self._read, self._erased)
        return self._contents[record]

    @cached_property
    def _present(self) -> dict[str, bytes | None]:
        return {record_of(resource.unique_path): resource.committed for resource in self._package.resources}

    @cached_property
    def _lines(self) -> list[LoggedLine]:
        return logged_lines(self._timeline.logged)

    @cached_property
    def _logged(self) -> dict[str, tuple[PublicVersion, ...]]:
        return public_versions(self._timeline.logged)


def _digest_at(versions: tuple[PublicVersion, ...], line: int) -> str:
    """Return the SHA-256 of a record as of log entry ``line``; "" if the record did not exist then."""
    return next((version.digest for version in reversed(versions) if version.line <= line), "")


def _filled_derived_cells(table: TextTable, derived: set[str]) -> tuple[list[tuple[int, int, str]], bool]:
    """Return row, column and text of each derived cell that is filled in, and whether any is empty."""
    indexes = [index for index, name in enumerate(table.columns) if name in derived]
    cells = [(number, index, row[index]) for number, row in enumerate(table.rows()) for index in indexes]
    typed = [cell for cell in cells if cell[2]]
    return typed, len(typed) < len(cells)

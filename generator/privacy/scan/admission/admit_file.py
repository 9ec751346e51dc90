"""Gives the reasons for which a file may not enter a county's public repository."""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial
from typing import NamedTuple

from generator.core.language.findings.privacy_findings import (
    IN_ITEM_FOLDER,
    IN_LIST_FOLDER,
    LEFT_BEHIND,
    NAME_AMONG_TOTALS,
    NAMED_ENTRIES,
    REMOVE_NAMES,
    STRAY_NAMES,
)
from generator.core.system.clutter import is_clutter
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import is_setting
from generator.core.values.resource import MAPPING_FILE
from generator.privacy.leaks import PARTY_COLUMN, PERSON_LIST, UNREAD_FILE
from generator.privacy.scan.admission.county_layout import (
    SHEET_FORMATS,
    CountyLayout,
    Placement,
    Use,
)
from generator.privacy.scan.admission.cut_names import cut_names
from generator.privacy.scan.admission.file_lines import file_lines
from generator.privacy.scan.admission.people_columns import people_columns
from generator.privacy.scan.admission.record_columns import RecordColumns, party_headings
from generator.privacy.scan.admission.schema_file import lenient_mapping
from generator.read.folders.stored_files import format_of

# Programs, styles and translations hold no tables, and their credits are lists of names.
_CODE_FORMATS = ("js", "css", "map", "po", "pot", "py", "sh", "svg", "whl", "lock")


class Objection(NamedTuple):
    """A reason to refuse a file."""

    # A kind of leak.
    kind: str
    line: int | None = None
    column: str = ""
    # The people whom the objection is about. Without any, it is about the file's location.
    names: frozenset[str] = frozenset()
    # Whether it stops even a file that is already in the history, because every release has refused it.
    is_absolute: bool = False
    # A message that replaces the usual advice for this kind of leak.
    advice: str = ""


class Admission:
    """Judges the files of one repository.

    ``read`` returns the bytes at a path, which are empty if there is no such file, and ``paths`` returns all
    paths. They are used only for mappings and custom pages.
    """

    def __init__(
        self, layout: CountyLayout, read: Callable[[str], bytes], paths: Callable[[], Iterable[str]]
    ) -> None:
        self._layout = layout
        self._read = read
        self._paths = paths
        self._published = cache(self._published_in)

    def use_of(self, path: str) -> Use:
        """Return what the county does with the file at ``path``."""
        return self._layout.placement(path).use

    def is_limited(self, path: str) -> bool:
        """Return whether the size limits of records apply to ``path``. A note or a page may be longer."""
        placement = self._layout.placement(path)
        return placement.use is Use.RECORD or (placement.is_content and format_of(path) == "csv")

    def must_be_unfiltered(self, path: str) -> bool:
        """Return whether ``path`` is among the records or is a setting, which git must store as it is."""
        placement = self._layout.placement(path)
        return placement.is_content or is_setting(path.removeprefix(placement.county))

    def objections(self, path: str, content: bytes) -> list[Objection]:
        """Return why a file with this path and content is refused; nothing if it is accepted."""
        placement = self._layout.placement(path)
        if placement.use is Use.EXEMPT:
            return []
        if objection := self._among_totals(path, content, placement):
            return [objection]
        return list(self._people(path, content, placement)) or list(self._misplaced(path, placement))

    def _among_totals(self, path: str, content: bytes, placement: Placement) -> Objection | None:
        """Return the objection to a file in a folder that may hold only totals, or None.

        The file is reported as a list of people only if names are found in it.
        """
        totals = self._layout.totals_schema(placement.item) if placement.item else None
        if placement.use is not Use.AMONG_LISTS and not (totals and placement.use is Use.RECORD):
            return None
        from generator.privacy.scan.admission.named_totals import named_row
        from generator.read.folders.totals_table import totals_rows

        name = posixpath.basename(path)
        if totals and format_of(name) in ("csv", "yaml"):
            if line := named_row(content, totals):
                return Objection(PERSON_LIST, line, is_absolute=True, advice=NAME_AMONG_TOTALS)
            if totals_rows(content, totals) is not None:
                return None
        for column in people_columns(file_lines(name, content), _excuses_nothing):
            if column.is_list or column.has_figures:
                return Objection(PERSON_LIST, column.line, column.heading, is_absolute=True)
        return Objection(UNREAD_FILE, is_absolute=True, advice=IN_LIST_FOLDER)

    def _people(self, path: str, content: bytes, placement: Placement) -> Iterator[Objection]:
        suffix = format_of(path)
        if suffix in _CODE_FORMATS or posixpath.basename(path) == LOG:
            return
        versions = self._layout.versions(placement.item)
        mapped = partial(self._mapped_headings, path, placement.item)
        if placement.use is Use.RECORD:
            record_columns = RecordColumns(versions, self._layout, mapped)
            lines = file_lines(path, content, record_columns.has_column if versions[-1].is_document else None)
            columns = list(record_columns.of_people(lines))
            columns += cut_names(lines, versions[-1])
            is_record = not columns or record_columns.is_of_item(lines)
            for column in record_columns.named_entries(lines):
                yield Objection(PERSON_LIST, column.line, column.heading, column.names, advice=NAMED_ENTRIES)
        else:
            lines = file_lines(path, content)
            columns = [column for column in people_columns(lines, _excuses_nothing) if column.is_list]
            # A ledger whose name has no period is still a ledger, and not a list of people.
            is_ledger = any(schema.is_ledger and suffix in schema.formats for schema in versions)
            is_record = is_ledger and RecordColumns(versions, self._layout, mapped).is_of_item(lines)
        is_table = suffix in SHEET_FORMATS or (suffix == "yaml" and placement.is_content)
        headings = party_headings(lines, versions) if placement.is_content and is_table else []
        kind = PARTY_COLUMN if is_record else PERSON_LIST
        # Only a table can be imported as a list.
        advice = "" if is_table else REMOVE_NAMES
        if is_table and placement.use is Use.RECORD and versions[-1].is_document:
            advice = STRAY_NAMES
        for heading in headings:
            yield Objection(kind, column=heading, is_absolute=True, advice=advice)
        for column in columns:
            if column.heading not in headings:
                yield Objection(kind, column.line, column.heading, column.names, advice=advice)

    def _misplaced(self, path: str, placement: Placement) -> Iterator[Objection]:
        if placement.use is Use.UNREAD and is_clutter(path):
            yield Objection(UNREAD_FILE, advice=LEFT_BEHIND)
        elif placement.use is Use.UNREAD:
            yield Objection(UNREAD_FILE, advice=IN_ITEM_FOLDER if placement.item else "")
        elif placement.use is Use.LOOSE_TABLE and path not in self._published(placement.county):
            yield Objection(UNREAD_FILE)

    def _mapped_headings(self, record: str, item: str) -> set[str]:
        """Return the headings that the village's saved mappings give to a column of the item."""
        village = posixpath.dirname(posixpath.dirname(record))
        mappings = lenient_mapping(self._read(f"{village}/{MAPPING_FILE}")).get(item)
        headings: set[str] = set()
        for mapping in mappings if isinstance(mappings, list) else ():
            columns = mapping.get("columns") if isinstance(mapping, dict) else None
            if isinstance(columns, dict):
                headings.update(heading for heading, column in columns.items() if column)
        return headings

    def _published_in(self, county: str) -> set[str]:
        from generator.privacy.scan.admission.published_files import published_files

        paths = [path.removeprefix(county) for path in self._paths() if path.startswith(county)]
        return {county + path for path in published_files(paths, lambda path: self._read(county + path))}


def _excuses_nothing(_heading: str) -> bool:
    return False

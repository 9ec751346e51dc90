"""A state of a village: one version of each record, and what is needed to read those versions.

A "record" is one data file. Its ``subject`` is the village, item and period that its path identifies. A
"stem" is the canonical file name without its suffix, such as 2026-03 or 2026-03--book-cash.
"""

from __future__ import annotations

import copy
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from typing import NamedTuple

from generator.compare.changes.rows.file_diff import NOT_IN_CLONE, Tables, tables_by_part
from generator.compare.changes.rows.text_table import CompareProblem
from generator.core.config.county_config import CountyConfig
from generator.core.language.translate import lazy_messages
from generator.core.values.period import Period, read_stem
from generator.core.values.resource import BOOK_SLUG, Package, Resource, WordLine
from generator.core.values.table import Table
from generator.core.values.village import Village
from generator.read.books.unnamed_books import with_books
from generator.read.folders.period_files import told_apart
from generator.read.folders.stored_files import book_in_name
from generator.read.mapping_versions import mappings_of
from generator.read.package_reader import PackageReader
from generator.read.record_path import RecordPath, record_title


class RecordVersion:
    """One version of one file. Its content is read and parsed only when it is needed.

    ``subject`` has the schema and the mappings of this version. ``path`` is the name that the file had, and
    ``stem`` its canonical stem; both default to those of ``subject``. ``read`` returns None if the content is
    not available, and ``lost`` then gives the reason.
    """

    def __init__(
        self,
        subject: RecordPath,
        read: Callable[[], bytes | None],
        *,
        path: str = "",
        stem: str = "",
        lost: CompareProblem | None = None,
    ) -> None:
        self.subject = subject
        self.path = path or subject.path
        self.stem = stem or subject.stem
        self._read = read
        self._lost = lost or NOT_IN_CLONE

    @cached_property
    def content(self) -> bytes | None:
        """Return the bytes of the file, or None if they are not available."""
        return self._read()

    @cached_property
    def tables(self) -> Tables | CompareProblem:
        """Return the file's tables, or the reason why it cannot be read."""
        if self.content is None:
            return self._lost
        return tables_by_part(self.content, self.subject)

    @property
    def readable_tables(self) -> Tables:
        """Return the file's tables; none if it cannot be read."""
        return {} if isinstance(self.tables, CompareProblem) else self.tables

    @property
    def is_refused(self) -> bool:
        """Return whether the content is available, but cannot be read."""
        return self.content is not None and isinstance(self.tables, CompareProblem)

    @property
    def period(self) -> Period:
        """Return the period under which this version was filed. The item must be known."""
        return read_stem(self.stem)[0]

    @property
    def filing(self) -> str:
        """Return the stem without the name of a book, which only keeps the files of a period apart."""
        return self.stem.partition(f"--{BOOK_SLUG}")[0]

    @property
    def title(self) -> str:
        """Return the title under which this version was published, for translation when it is printed."""
        item = self.subject.item
        with lazy_messages():
            return self.subject.title if item is None else record_title(item, self.stem)

    @property
    def named_book(self) -> Mapping[str, str]:
        """Return the owner and the account that the file's name states."""
        return book_in_name(self.path)

    @property
    def mapping(self) -> str:
        """Return the digest of the mapping with which the file is read, or ""."""
        mappings = mappings_of(self.subject)
        if not mappings or self.content is None:
            return ""
        # Imported late, because most villages have no mappings.
        from generator.read.registers.village_mappings import own_mappings

        return "".join(
            mapping.digest for mapping in own_mappings(self.content, mappings, self.subject.schema)
        )

    def with_tables(self, tables: Tables | CompareProblem) -> RecordVersion:
        """Return a copy that is compared by ``tables``."""
        version = copy.copy(self)
        version.tables = tables
        return version


class VersionReader:
    """Reads versions of one village's files with the reader of the site, for the subjects' models."""

    def __init__(self, config: CountyConfig, village: Village) -> None:
        self.village = village
        self._config = config
        self._readers: dict[str, PackageReader] = {}

    def _reader_of(self, subject: RecordPath) -> PackageReader:
        catalogue = subject.catalogue or self._config.catalogue
        if catalogue.digest not in self._readers:
            self._readers[catalogue.digest] = PackageReader(replace(self._config, catalogue=catalogue))
        return self._readers[catalogue.digest]

    def read(self, version: RecordVersion) -> Resource | None:
        """Return a public record; None if its content is lost, or has an error."""
        subject = version.subject
        item = subject.item
        if item is None or item.is_private or version.content is None:
            return None
        period, slug = read_stem(version.stem)
        path = f"{subject.path.rpartition('/')[0]}/{version.path.rpartition('/')[2]}"
        unread = Resource(
            village=self.village,
            item=item,
            period=period,
            slug=slug,
            path=path,
            sha256="",
            table=Table.empty(item.schema),
        )
        resource = self._reader_of(subject).try_version(unread, version.content, mappings_of(subject))
        if resource is None or resource.is_held_back:
            return None
        return resource

    def package(self, versions: Iterable[RecordVersion]) -> Package:
        """Return a village with the readable ``versions`` of one item, and with today's register."""
        resources = [resource for resource in map(self.read, versions) if resource is not None]
        resources.sort(key=lambda resource: (resource.period, resource.slug))
        register = PackageReader(self._config).read_publications(self.village)
        return Package(self.village, tuple(told_apart(with_books(resources))), tuple(register), ())

    def error_codes(self, version: RecordVersion, day: date) -> set[str]:
        """Return the errors that the checks find in a readable record, without those between files."""
        # Imported late, because only an edit of a schema needs the checks.
        from generator.check.check_village import check_tables
        from generator.check.derived_cells import Everything

        resource = self.read(version)
        if resource is None:
            return set()
        config = replace(self._config, catalogue=version.subject.catalogue or self._config.catalogue)
        alone = replace(resource, was_shown=True)
        package = Package(self.village, (alone,), (), (), shown=Everything())
        [checked] = check_tables(package, config, day).resources
        return {error.code for error in checked.errors}


def _no_others(_item: str) -> Iterable[RecordVersion]:
    return ()


class VillageState(NamedTuple):
    """A village at one moment, such as a commit, a publication or the files on disk."""

    # Only the records that may differ from the other state are needed. A record has the same key in both
    # states, even if its file was renamed.
    records: Mapping[str, RecordVersion]
    # Without a reader, files are only compared row by row.
    reader: VersionReader | None = None
    # The lines of words.csv, or None if that file is lost.
    words: Sequence[WordLine] | None = ()
    # Returns the remaining records of an item. It is called only if a change depends on them.
    others: Callable[[str], Iterable[RecordVersion]] = _no_others
    # The date that decides which rules are in force.
    day: date = date.max

    def resource(self, version: RecordVersion) -> Resource | None:
        """Return a version as the site reads it; None if that is impossible."""
        return self.reader.read(version) if self.reader else None

    def of_item(self, item: str) -> list[RecordVersion]:
        """Return all records of an item."""
        item_versions = (version for version in self.records.values() if version.subject.name == item)
        return [*item_versions, *self.others(item)]

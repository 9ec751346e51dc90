"""Works out village, item and period from the path of a record."""

from __future__ import annotations

import os
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path, PurePosixPath

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import in_own_folder, item_of_folder
from generator.core.config.permissions import BANK_MARKS
from generator.core.language import _, translate_term, with_period, with_term
from generator.core.values.batch_name import BatchName
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import TABLE_FORMATS, DisclosureItem, TableSchema
from generator.core.values.mapped_item import mapped_item
from generator.core.values.period import Period, read_stem
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.read.folders.find_files import COUNTY
from generator.read.folders.guest_tables import is_guest
from generator.read.folders.stored_files import (
    COMMITMENT_SUFFIX,
    canonical_path,
    format_of,
    is_named_freely,
    item_of_path,
    record_stem,
)
from generator.read.stems.standing_files import logged_file, logged_path

_NO_SCHEMA = TableSchema(())
_REGISTER = "publications.csv"


@dataclass(frozen=True, slots=True)
class RecordPath:
    """The village, item and period that a content file's path identifies.

    ``village`` is the village's folder, and ``name`` the item's folder ("" for files such as village.yaml).
    ``stem`` is the canonical file name without its suffix, such as 2026-05.
    """

    path: str
    village: str
    name: str
    stem: str
    item: DisclosureItem | None
    schema: TableSchema
    # A second item that shares this folder. The file belongs to that item if it has that item's columns.
    guest: DisclosureItem | None = None
    # The county in which a public table's mappings are looked up, unless those of one version are given.
    config: CountyConfig | None = field(default=None, compare=False, repr=False)
    mappings: Sequence[ColumnMapping] | None = field(default=None, compare=False, repr=False)
    # The county's publication log, which says how each published version of a document was read.
    log: Path | None = field(default=None, compare=False, repr=False)
    # The path of the version that is read, if that is not ``path``.
    stored_as: str = field(default="", compare=False, repr=False)
    # Set only if this version has other columns than today's schema gives it: its schemas, and today's item.
    catalogue: Catalogue | None = field(default=None, compare=False, repr=False)
    current_item: DisclosureItem | None = field(default=None, compare=False, repr=False)

    def holding(self, content: bytes | None) -> RecordPath:
        """Return a copy assigned to the ``guest`` item if ``content`` has its columns; else this path."""
        if content and self.item and self.guest and is_guest(content, self.item, self.guest):
            return replace(self, name=self.guest.name, item=self.guest, schema=self.guest.schema, guest=None)
        return self

    @property
    def has_village(self) -> bool:
        """Return whether ``village`` can hold records: it is "township/village" or the county's folder."""
        township, _slash, village_folder = self.village.partition("/")
        return self.village == COUNTY or (township != COUNTY and village_folder != "")

    @property
    def period(self) -> Period:
        """Return the period of a record whose item is known."""
        return read_stem(self.stem)[0]

    @property
    def slug(self) -> str:
        """Return the suffix that distinguishes records of one period, mostly ""; the item must be known."""
        return read_stem(self.stem)[1]

    @property
    def logged_path(self) -> str:
        """Return the path under which the record is published, without the words of its file's name."""
        if self.item is None or not is_named_freely(self.path):
            return canonical_path(self.path)
        return canonical_path(PurePosixPath(self.path).with_stem(self.stem).as_posix())

    @property
    def title(self) -> str:
        """Return the file's display title (its period and item), or its path if the item is unknown."""
        if self.item is None:
            return _("Disclosure register") if self.path.endswith(_REGISTER) else self.path
        return record_title(self.item, self.stem)

    def saved_as(self, path: str) -> RecordPath:
        """Return a copy with the name and format of ``path``, to read a version that was stored there.

        The path is returned unchanged if its item is unknown or private, or does not accept that format.
        """
        suffix = format_of(path)
        if self.item is None or self.item.is_private or suffix not in self.item.formats or path == self.path:
            return self
        if suffix == format_of(self.path):
            return replace(self, stored_as=path)
        return replace(self, path=f"{self.path.rpartition('.')[0]}.{suffix}", stored_as=path)


def has_other_schema(old: RecordPath, new: RecordPath) -> bool:
    """Return whether an edit of a schema gave two versions of a record other columns or checks."""
    if old.catalogue is new.catalogue or old.item is None or new.item is None:
        return False
    return definition_of(old.item) != definition_of(new.item)


def definition_of(item: DisclosureItem) -> tuple[object, ...]:
    """Return the parts of a schema that decide how a record is read, and whether it is valid."""
    return item.schema, item.parts, item.written_checks


def record_title(item: DisclosureItem, stem: str) -> str:
    """Return a record's display title, such as 2026年5月 财务收支 (May 2026 income and expenses)."""
    period, slug = read_stem(stem)
    if item.schemes:
        what = item.batch_title(slug)
    else:
        what = with_kind(translate_term(item.scheme_named(slug)) or item.shown_title, item, slug)
    return with_period(what, period.title)


def with_kind(title: str, item: DisclosureItem, slug: str) -> str:
    """Return ``title``, with a note if the slug calls the record a back payment or a recovery."""
    return BatchName("", item.batch_of(slug).kind).qualify(title) if slug else title


def numbered_subject(item: DisclosureItem, slug: str) -> str:
    """Return the title of a record's subsidy scheme or item, adding "no. 2" for a numeric slug such as 2."""
    if item.schemes:
        return item.batch_title(slug)
    if not slug.isdecimal():
        return item.scheme_named(slug) or item.title
    return with_term(item.title, _("no. {number}").format(number=slug))


def parse_record_path(path: str, config: CountyConfig) -> RecordPath:
    """Return the village, item and period of a file, given its ``path`` as findings display it."""
    *folders, name = path.split("/")
    file_stem = record_stem(logged_path(config.root, path)) or name.rpartition(".")[0] or name
    if name == _REGISTER:
        return RecordPath(path, _village_in(folders), "", file_stem, None, config.catalogue.register.schema)
    if name in ("village.yaml", BANK_MARKS, WORDS, MAPPING_FILE):
        return RecordPath(path, _village_in(folders), "", file_stem, None, _NO_SCHEMA)
    item_folder = item_of_folder(folders.pop()) if folders else ""
    item = None
    if item_folder in config.catalogue.versions:
        try:
            item = config.catalogue.governing(item_folder, read_stem(file_stem)[0])
        except ValueError:
            item = None
    if item is not None and item.is_ledger:
        item = _village_ledger(item, _village_in(folders), config)
    schema = item.schema if item is not None else _NO_SCHEMA
    may_be_mapped = item is not None and not item.is_private and not item.is_document
    county = config if may_be_mapped else None
    record_path = RecordPath(
        path,
        _village_in(folders),
        item_folder if item else "",
        file_stem,
        item,
        schema,
        config=county,
        log=config.root / LOG,
    )
    return _with_guest(record_path, config)


def _village_ledger(item: DisclosureItem, folder: str, config: CountyConfig) -> DisclosureItem:
    if not os.access(f"{config.settings.content}/{folder}/{MAPPING_FILE}", os.F_OK):
        return item
    # Imported late, because most villages have no mappings.
    from generator.read.registers.village_mappings import item_mappings

    return mapped_item(item, item_mappings(config, folder, item.name))


def _with_guest(subject: RecordPath, config: CountyConfig) -> RecordPath:
    item, path = subject.item, subject.path
    if item is None or not config.catalogue.guest_of(item.name):
        return subject
    if format_of(path) not in TABLE_FORMATS or path.endswith(COMMITMENT_SUFFIX):
        return subject
    # A file in the private folder is always a list of persons, whatever its headings are.
    if item.is_private and not path.startswith(f"{config.display_path(config.settings.content)}/"):
        return subject
    return replace(subject, guest=config.catalogue.governing(item.accepts.also_holds, subject.period))


def in_other_folder(path: str, config: CountyConfig) -> str:
    """Return the other path at which a summary table may be stored; "" if there is none.

    Such a table may be in its own item's folder, or in the folder of the item that ``also_holds`` it.
    """
    *above, folder, name = f"/{in_own_folder(path)}".split("/")
    versions = config.catalogue.versions
    guest = config.catalogue.guest_of(folder) if folder in versions else None
    hosts = (
        host for host, item_versions in versions.items() if item_versions[-1].accepts.also_holds == folder
    )
    other = guest.name if guest else next(hosts, "")
    return "/".join((*above, other, name))[1:] if other and folder in versions else ""


def stored_subject(path: str, config: CountyConfig) -> RecordPath:
    """Parse the path of a file in the work tree, opening the file only if two items share its folder."""
    subject = parse_record_path(path, config)
    file = logged_file(config.root, in_own_folder(path)) if subject.guest else None
    return subject.holding(file.read_bytes()) if file else subject


def shown_subject(path: str, config: CountyConfig) -> RecordPath:
    """Parse the path of a once published record, using the newest schema if none covers its period now."""
    subject = parse_record_path(path, config)
    versions = config.catalogue.versions.get(item_of_path(path))
    if subject.item is not None or not versions:
        return subject
    return replace(subject, name=versions[-1].name, item=versions[-1], schema=versions[-1].schema)


def _village_in(folders: list[str]) -> str:
    """Return the village's folder ("township/village"), given the folders above an item's folder."""
    # The last two folders, of which the content folder itself must not be one.
    return COUNTY if folders[-1:] == [COUNTY] else "/".join(folders[1:][-2:])

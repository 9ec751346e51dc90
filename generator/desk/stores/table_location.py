"""Maps paths to their village, item and period, and documents to their files.

A document is a disclosure stored as YAML and not as a table. ``TableHints`` hold a village, item, period and
slug.

A "standing" item, such as the village's rules, has an "edition" for a year, and amendments to it. An "event",
such as a meeting, is filed under its date.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path

from generator.core.config.folder_names import in_own_folder
from generator.core.language import _, join_texts, translate_term, with_term
from generator.core.values.book_kinds import group_number
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, read_stem, stem_of
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.uploads import TableHints, Upload
from generator.importer.documents.document_fields import day_of
from generator.importer.documents.document_period import filed_period, holds_amendment, is_interim
from generator.importer.staging.preview_checks import StagedTable
from generator.read.documents.document_yaml import fields_of
from generator.read.folders.stored_files import format_of
from generator.read.mapping_versions import mappings_of
from generator.read.record_path import numbered_subject, parse_record_path, stored_subject
from generator.read.stems.standing_files import stored_file, stored_records

_MAX_PER_DAY = 99


@dataclass(frozen=True, slots=True)
class PublishedDocument:
    """A published document: the stem of its file name, and its title."""

    stem: str
    title: str


@dataclass(frozen=True, slots=True)
class TablePath:
    """The village, item and period of the record file at the path ``display_path``."""

    display_path: str
    village: Village
    item: DisclosureItem
    period: Period
    slug: str
    mappings: Sequence[ColumnMapping] = field(default=(), compare=False)

    @property
    def title(self) -> str:
        """Return the title that a clerk sees."""
        scheme = self.item.scheme_named(self.slug) or self.slug
        if self.item.schemes or self.slug.isdecimal():
            scheme = numbered_subject(self.item, self.slug)
        subject = translate_term(scheme or self.item.title)
        if self.item.is_ledger and (group := group_number(self.slug)):
            owner = _("Group {number}").format(number=group)
            subject = with_term(translate_term(self.item.title), owner)
        parts = (self.village.name, self.period.title, subject)
        return join_texts(" ", filter(None, parts))

    @property
    def address(self) -> str:
        """Return the address of its page below the site."""
        return f"{self.village.slug}/{self.item.name}/{self.stem}/"

    @property
    def stem(self) -> str:
        """Return the name of its file without the suffix."""
        return stem_of(self.period, self.slug)

    def staged(self, content: bytes) -> StagedTable:
        """Return ``content`` as a file at this path that is not written yet."""
        return StagedTable(self.item, self.period, self.slug, self.display_path, content)


def parse_table_path(display_path: str, snapshot: CountySnapshot) -> TablePath | None:
    """Return where a table or document belongs; None for the register, or a village that is gone."""
    config = snapshot.config
    parsed = parse_record_path(display_path, config)
    village = next(
        (village for village in snapshot.county.villages if village.folder == parsed.village), None
    )
    if village is None or parsed.item is None or format_of(display_path) not in parsed.item.formats:
        return None
    content_roots = (config.settings.content, config.settings.private_content or config.settings.content)
    folders = [config.display_path(base / village.folder / parsed.name) for base in content_roots]
    if in_own_folder(display_path).rpartition("/")[0] not in folders:
        return None
    item = stored_subject(display_path, config).item or parsed.item
    return TablePath(display_path, village, item, parsed.period, parsed.slug, mappings_of(parsed))


def document_items(snapshot: CountySnapshot) -> Iterator[DisclosureItem]:
    """Yield the items that are documents, each in its latest version."""
    yield from (
        item_versions[-1]
        for item_versions in snapshot.config.catalogue.versions.values()
        if item_versions[-1].is_document
    )


def default_location(item: DisclosureItem, village: str, day: date) -> TableHints:
    """Return where a document that is still empty would be filed."""
    return TableHints(village, item.name, str(day.year) if _is_by_year(item) else day.isoformat())


def location_for(
    upload: Upload, item: DisclosureItem, snapshot: CountySnapshot, is_taken: Callable[[Path], bool]
) -> TableHints:
    """Return where a changed document is filed; a published one keeps its file, whatever its date.

    ``is_taken`` returns whether another document, published or submitted, uses a file.
    """
    day = day_of(item, upload.document or {})
    hints = upload.hints
    if item.period_kind is not None or day is None:
        return hints
    if is_interim(item):
        period = filed_period(item, upload.document or {}, read_stem(hints.period)[0])
        return replace(hints, period=period.text) if period else hints
    # An amendment is filed like an event, so that it replaces neither its edition nor another amendment.
    if item.cadence == "standing" and not holds_amendment(item, upload.document or {}):
        is_stored = hints.period.startswith(str(day.year)) and file_of(hints, snapshot).is_file()
        return hints if is_stored else replace(hints, period=str(day.year))
    file = file_of(hints, snapshot)
    if upload.seen.get(snapshot.config.display_path(file)) and not _holds_edition(item, file):
        return hints
    is_displaced = file.is_file() and not has_same_heading(item, upload.document or {}, file.read_bytes())
    if hints.period == day.isoformat() and not is_displaced:
        return hints
    return free_location(replace(hints, period=day.isoformat()), snapshot, is_taken)


def _holds_edition(item: DisclosureItem, file: Path) -> bool:
    if item.cadence != "standing" or not file.is_file():
        return False
    return not holds_amendment(item, fields_of(item, file.read_bytes(), file.name))


def is_event(item: DisclosureItem) -> bool:
    """Return whether a village may have several different records of an item on one date."""
    return not _is_by_year(item) and not is_interim(item)


def has_same_heading(item: DisclosureItem, fields: Mapping[str, str], content: bytes) -> bool:
    """Return whether a document's fields have a heading, and it is that of the file ``content``."""
    lead = item.schema.name_of("lead") or ""
    headings = (fields_of(item, content, f".{suffix}").get(lead) for suffix in item.formats)
    return bool(fields.get(lead)) and fields[lead] == next(filter(None, headings), None)


def free_location(
    hints: TableHints, snapshot: CountySnapshot, is_taken: Callable[[Path], bool]
) -> TableHints:
    """Return the first location of the period of ``hints`` that no document uses."""
    for number in range(1, _MAX_PER_DAY):
        numbered = replace(hints, slug=str(number) if number > 1 else "")
        if not is_taken(file_of(numbered, snapshot)):
            return numbered
    return hints


def file_of(hints: TableHints, snapshot: CountySnapshot) -> Path:
    """Return the file of a document."""
    village = snapshot.county.village_named(hints.village)
    folder = village.folder if village is not None else hints.village
    file_stem = f"{hints.period}--{hints.slug}" if hints.slug else hints.period
    versions = snapshot.config.catalogue.versions.get(hints.item)
    others = versions[-1].accepts.other_formats if versions else ()
    return stored_file(snapshot.config.settings.content / folder / hints.item, file_stem, "yaml", *others)


def _is_by_year(item: DisclosureItem) -> bool:
    return item.period_kind is not None or item.cadence == "standing"


def published_documents(
    item: DisclosureItem, village: str, snapshot: CountySnapshot
) -> list[PublishedDocument]:
    """Return the documents of an item that a village has made public, the newest first."""
    found_village = snapshot.county.village_named(village)
    if found_village is None:
        return []
    folder = snapshot.config.settings.content / found_village.folder / item.name
    documents = []
    for stem, path in reversed(stored_records(folder, item.formats).items()):
        period, _slug = read_stem(stem)
        heading = fields_of(item, path.read_bytes(), path.name).get(item.schema.name_of("lead") or "", "")
        documents.append(PublishedDocument(stem, join_texts(" ", filter(None, (period.title, heading)))))
    return documents

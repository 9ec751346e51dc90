"""Reads all data files of one village into a ``Package``.

The register is the village's publications.csv. A commitment is the salted hash of a list of persons.
A record is *shown* if the publication log says that it was published, and *held back* if an error keeps it
off the site. A *tie* is a file whose bytes are valid text in several encodings.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING, cast

from generator.core.config.county_config import CountyConfig
from generator.core.language import _, translate_message
from generator.core.legacy.reading_options import reading_options
from generator.core.system.shown_names import mask_digits
from generator.core.system.verbose import log_step
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import Finding, Place
from generator.core.values.item import DisclosureItem
from generator.core.values.mapped_item import mapped_item
from generator.core.values.period import PLACEHOLDERS, Period, read_stem
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import (
    Package,
    PartyFile,
    PrivateList,
    Publication,
    Resource,
    SkippedTable,
    WordLine,
)
from generator.core.values.table import Table
from generator.core.values.village import Village
from generator.read.books.stated_books import earlier_title_reader, with_stated_books
from generator.read.books.unnamed_books import with_books
from generator.read.documents.document_file import read_document, read_published_document
from generator.read.documents.document_keys import has_checked_titles
from generator.read.folders.find_files import VillageFiles, placed
from generator.read.folders.overlapping_ledgers import without_overlaps
from generator.read.folders.oversized_files import read_or_published
from generator.read.folders.period_files import told_apart
from generator.read.folders.published_content import published_content
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import SourceFile
from generator.read.folders.stored_files import (
    PARTIES_SUFFIX,
    format_of,
    is_named_freely,
    item_of_path,
    precedence,
)
from generator.read.formats.decode_text import decode
from generator.read.formats.text_encodings import CODE_PAGES
from generator.read.formats.yaml_table import yaml_table
from generator.read.legacy.exact_keys import (
    as_first_published,
    may_have_read_otherwise,
    needs_exact_keys,
    with_exact_keys,
)
from generator.read.registers.commitment_file import read_commitment, read_salt, with_schema_names
from generator.read.registers.held_displays import with_holds
from generator.read.registers.link_file import link_findings
from generator.read.registers.marks_file import mark_findings
from generator.read.registers.publications_file import PERIOD_FORMS, read_register
from generator.read.stems.village_files import list_files
from generator.read.tables.csv_file import decode_csv, read_as_shown, read_csv
from generator.read.tables.doubtful_encodings import without_doubtful_encoding
from generator.read.tables.published_rows import QUESTIONS_ON_ROWS, was_asked
from generator.read.tables.table_reader import TableReader
from generator.read.tables.unpaid_rows import with_unpaid_questions

if TYPE_CHECKING:
    from generator.read.books.misfiled_records import TitleCheck


class PackageReader:
    """Reads villages; made once per process, so that each schema is compiled once.

    With ``reads_tables=False`` all tables stay empty, for callers that need only bytes and digests.
    """

    def __init__(self, config: CountyConfig, *, reads_tables: bool = True) -> None:
        self._config = config
        self._reads_tables = reads_tables
        self._shown = ShownFiles(config.root / LOG)
        self._register = TableReader(config.catalogue.register.schema)
        self._readers: dict[int, tuple[TableReader, dict[str, TableReader]]] = {}

    @property
    def config(self) -> CountyConfig:
        """Return the configuration of the county that is read."""
        return self._config

    def read_package(self, village: Village, listing: VillageFiles | None = None) -> Package:
        """Return the village's package; bad data becomes findings and reading goes on.

        Pass the ``listing`` that the privacy gate scanned, so that no file is opened twice.
        """
        log_step(_("Reading {folder}").format(folder=village.folder))
        listing = listing or list_files(village, self._config)
        findings = list(listing.findings)
        mapping_errors = self._assign_mappings(listing.mappings, listing.files) if listing.mappings else []
        findings += mapping_errors
        resources: list[Resource] = []
        seen: dict[tuple[str, str], SourceFile] = {}
        files = [
            (source_file, placed(source_file, self._config))
            for source_file in self._records(village, listing.files, findings)
        ]
        # If two files claim one record, the file that should be kept must be read first.
        if len({(file.item, file.stem) for _listed, file in files}) < len(files):
            files.sort(key=lambda pair: self._precedence(pair[0]))
        for listed, file in files:
            # A period must be unique both in its folder, by which the publication log identifies a record,
            # and in its item, by which the site does. The two differ when items share a folder.
            other = seen.setdefault((listed.item, file.stem), listed)
            other = seen.setdefault((file.item, file.stem), other)
            if other is not listed:
                from generator.read.misnamed_files import duplicate_finding

                findings.append(duplicate_finding(listed, other, self._config))
                continue
            resource = self._read_resource(village, file)
            if isinstance(resource, Finding):
                findings.append(resource)
            else:
                resources.append(self._unless_reused(resource, file))
        resources = self._with_commitments(village, resources, listing.commitments, findings)
        if any(format_of(record.path) == "yaml" and not record.item.is_document for record in resources):
            from generator.read.folders.yaml_copies import without_yaml_copies

            resources, copies = without_yaml_copies(resources, self._shown.online)
            findings += copies
        resources, overlaps = without_overlaps(resources, self._shown.online)
        findings += overlaps
        resources = self._check_encodings(self._as_shown(resources, listing.files), listing.files)
        resources = [self._with_meaning(record, listing) for record in resources]
        resources = [self._with_questions(record, resources, mapping_errors) for record in resources]
        publications, register_findings, register = self._read_register(listing)
        findings += register_findings
        resources.sort(key=display_order)
        with_book_names = tuple(told_apart(with_books(self.with_stored_books(resources))))
        parties = tuple(map(_party_file, listing.parties))
        marks = b""
        for file in (file for file in listing.bank if not file.is_private):
            marks = self._supporting_content(file, findings)
            findings += mark_findings(marks, file.display_path)
        bank = {file.name: _content(file) for file in listing.bank if file.is_private}
        links = b""
        if listing.links:
            links = self._supporting_content(listing.links, findings)
            findings += link_findings(links, listing.links.display_path)
        words = self._read_words(listing.words, findings) if listing.words else ()
        skipped = self._skipped(listing, resources) if findings and self._reads_tables else ()
        return Package(
            village=village,
            resources=with_book_names,
            publications=publications,
            findings=tuple(findings),
            publications_path=listing.publications.display_path if listing.publications else "",
            register=register,
            parties=parties,
            marks=marks,
            bank_files=bank,
            links=links,
            shown=self._shown,
            words=words,
            skipped=skipped,
        )

    def with_stored_books(self, resources: list[Resource]) -> list[Resource]:
        """Return the sorted ``resources``, with a mark on each that was published as a second book."""
        if not any(resource.book_set and resource.item.schema.book_fields for resource in resources):
            return resources
        # Imported late, because most villages have no ledger with a slug of its own.
        from generator.read.legacy.separate_books import with_separate_books

        return with_separate_books(resources, self._shown, self._read_stored_version)

    def _read_stored_version(self, ledger: Resource, content: bytes) -> Resource:
        return self.read_version(ledger, content, ledger.mappings)

    def _unless_reused(self, resource: Resource, file: SourceFile) -> Resource:
        if not (resource.is_named_freely or resource.item.is_ledger):
            return resource
        if self._shown.online(resource.unique_path) in ("", resource.sha256):
            return resource
        # Imported late, because few files are edited after their publication.
        from generator.read.reused_files import unless_reused

        return unless_reused(resource, file, self._shown, self._config)

    def _precedence(self, file: SourceFile) -> tuple[bool, bool]:
        return precedence(file.name, is_online=bool(self._shown.online(file.display_path)))

    def _assign_mappings(self, saved: SourceFile, files: Iterable[SourceFile]) -> list[Finding]:
        """Give each file its item's mappings, and return the error in mappings.yaml, if it has one."""
        # Imported late, because most villages have no mappings.
        from generator.read.registers.village_mappings import usable_mappings

        mappings, error = usable_mappings(saved.read(), saved.display_path, self._config)
        for file in files:
            file.mappings = mappings.get(file.item, ())
        return [error] if error else []

    def _with_questions(
        self, resource: Resource, resources: Sequence[Resource], mapping_errors: Sequence[Finding]
    ) -> Resource:
        is_open = (
            resource.table.signed_amount or resource.mappings or (resource.findings and resource.is_withheld)
        )
        if not (is_open and resource.item.is_ledger and resource.committed):
            return resource
        from generator.read.tables.mapping_questions import with_questions

        return with_questions(resource, resources, self._shown, mapping_errors)

    def _skipped(self, listing: VillageFiles, resources: Sequence[Resource]) -> tuple[SkippedTable, ...]:
        # Imported late, because most villages have no skipped file.
        from generator.read.tables.skipped_tables import skipped_tables

        read = {resource.path for resource in resources}
        files = (*listing.files, *listing.strays)
        unread = [file for file in files if not file.is_private and file.display_path not in read]
        return tuple(skipped_tables(unread, resources, self._config, lambda item: self._readers_of(item)[0]))

    def _supporting_content(self, file: SourceFile, findings: list[Finding]) -> bytes:
        content, errors = read_or_published(file, self._config.root)
        findings += errors
        return content or b""

    def _read_words(self, file: SourceFile, findings: list[Finding]) -> tuple[WordLine, ...]:
        # Imported late, because most villages have no words.csv.
        from generator.read.registers.village_words import resolved_words, word_findings

        content = self._supporting_content(file, findings)
        findings += word_findings(content, file.display_path, self._config.catalogue)
        return resolved_words(content, self._config.catalogue)

    def read_publications(self, village: Village) -> tuple[Publication, ...]:
        """Return the valid rows of the village's publications.csv, without reading any other file."""
        return self._read_register(list_files(village, self._config))[0]

    def read_lists(self, village: Village) -> list[Resource]:
        """Return a village's lists of persons with their commitments, without reading its other records.

        A deleted list whose commitment remains is included, with ``is_forgotten`` set. But if the private
        folder holds no list at all, the result is empty.
        """
        listing = list_files(village, self._config)
        files = self._records(village, (file for file in listing.files if file.is_private), [])
        results = [self._read_resource(village, file) for file in files]
        lists = [resource for resource in results if isinstance(resource, Resource)]
        lists = self._with_commitments(village, lists, listing.commitments, []) if lists else []
        return [
            self.with_checked_titles(resource, listing) for resource in self._as_shown(lists, listing.files)
        ]

    def read_version(
        self, resource: Resource, content: bytes, mappings: Sequence[ColumnMapping] = ()
    ) -> Resource:
        """Parse ``content`` as another version of ``resource``; a list keeps its commitment and salt."""
        return cast("Resource", self.try_version(resource, content, mappings))

    def try_version(
        self, resource: Resource, content: bytes, mappings: Sequence[ColumnMapping] = ()
    ) -> Resource | None:
        """Do what ``read_version`` does, but return None if the path fits no item or period."""
        name = resource.unique_path.rpartition("/")[2]
        file = SourceFile("", resource.path, resource.item.name, name, resource.item.is_private).holding(
            content
        )
        file.mappings = mappings
        version = self._read_resource(resource.village, file)
        if isinstance(version, Finding):
            return None
        private_list = resource.private_list._replace(is_forgotten=version.private_list.is_forgotten)
        version = replace(version, private_list=private_list)
        return self._with_meaning(self._as_shown([version], [file])[0])

    def _with_meaning(self, resource: Resource, listing: VillageFiles | None = None) -> Resource:
        """Return a record with the names of its books, and the findings about what its words mean."""
        resource = with_unpaid_questions(resource, self._shown)
        resource = with_stated_books(resource, self._shown)
        if resource.table.village_columns and not resource.errors:
            resource = self._title_check.with_checked_rows(resource)
        if resource.table.money.other_currency and not resource.errors:
            # Only a published file has no error for its currency.
            return resource.left_out_of_totals()
        return self.with_checked_titles(resource, listing)

    def with_checked_titles(self, resource: Resource, listing: VillageFiles | None = None) -> Resource:
        """Return a record with a finding if a title, a note or its name says that it is misfiled."""
        return self._title_check.checked(resource, listing) if _has_own_words(resource) else resource

    @cached_property
    def _title_check(self) -> TitleCheck:
        # Imported late, because most records have neither a title nor words in their name.
        from generator.read.books.misfiled_records import TitleCheck

        return TitleCheck(self._config, self._shown)

    def _as_shown(self, resources: list[Resource], files: Sequence[SourceFile]) -> list[Resource]:
        """Return ``resources``, after leniently rereading held-back tables that were already published.

        A question that the reader did not ask at the time must not take a published table offline.
        """
        for index, resource in enumerate(resources):
            has_scale_word = resource.table.former.has_scale_word
            has_earlier_units = has_scale_word and self._may_have_earlier_units(resource)
            if not resource.is_held_back and not has_earlier_units:
                continue
            was_published = resource.private_list.commitment or resource in self._shown
            if not was_published and not self._has_only_published_doubts(resource):
                continue
            file = next(file for file in files if file.display_path == resource.path)
            content = _content(file)
            if resource.item.is_document:
                head, part_readers = self._document_readers(resource.item, content, resource.path)
                head = as_first_published(head, content, resource.path, self._shown)
                if document := read_published_document(
                    content, resource.path, head, part_readers, village=resource.village
                ):
                    table, parts, notes = document
                    resources[index] = replace(resource, table=table, parts=parts, findings=tuple(notes))
                continue
            if _format_errors(content, file):
                continue
            reader = self._table_reader(resource.item, file)
            reader = earlier_title_reader(resource, self._shown, reader) or reader
            if has_earlier_units:
                reader = reader.with_earlier_units()
            as_published = read_as_shown(content, resource.path, reader, resource.village)
            if as_published is None and has_earlier_units:
                as_published = read_csv(content, resource.path, reader, resource.village)
            if as_published is None:
                continue
            table, findings = as_published
            # The publication log identifies a list of persons by its commitment (salted hash). Accept the
            # lenient reading only if it matches that hash, and so is what was published.
            commitment, salt = resource.private_list.commitment, resource.private_list.salt
            if commitment is None or (salt and commitment.binds(table, salt)):
                resources[index] = replace(resource, table=table, findings=tuple(findings))
        return resources

    def _has_only_published_doubts(self, resource: Resource) -> bool:
        """Return whether an edited table is held back only by questions about rows that are online."""
        errors = resource.errors
        if not errors or any(error.code not in QUESTIONS_ON_ROWS for error in errors):
            return False
        content = published_content(resource, self._shown, self._config)
        if content is None:
            return False
        published = self._read_stored_version(resource, content)
        return all(was_asked(error, resource, published) for error in errors)

    def _may_have_earlier_units(self, resource: Resource) -> bool:
        """Return whether a table may have been published by a version that understood fewer units."""
        if resource.private_list.commitment is not None:
            return not resource.matches_commitment
        edition = self._shown.first_reader(resource.unique_path, resource.sha256)
        return reading_options(edition).has_earlier_units

    def _check_encodings(self, resources: list[Resource], files: Sequence[SourceFile]) -> list[Resource]:
        """Return ``resources``, with an error for each new file whose encoding is in doubt."""
        for index, resource in enumerate(resources):
            if resource.encoding in CODE_PAGES:
                content = _content(next(file for file in files if file.display_path == resource.path))
                resources[index] = without_doubtful_encoding(
                    resource, content, self._shown, self._config.settings
                )
        return resources

    def _read_register(self, listing: VillageFiles) -> tuple[tuple[Publication, ...], list[Finding], bytes]:
        if listing.publications is None:
            return (), [], b""
        content, errors = read_or_published(listing.publications, self._config.root)
        if content is None:
            return (), errors, b""
        display_path = listing.publications.display_path
        rows, findings = read_register(content, display_path, self._register, self._config.catalogue)
        rows = with_holds(rows, display_path.rpartition("/")[0], self._config)
        return rows, [*errors, *findings], content

    def _with_commitments(
        self,
        village: Village,
        resources: list[Resource],
        commitment_files: Iterable[SourceFile],
        findings: list[Finding],
    ) -> list[Resource]:
        """Return ``resources`` with each list of persons joined to its commitment (salted hash) and its salt.

        A commitment without a list is added as an expired list. Invalid files are reported in ``findings``.
        """
        by_key = {(resource.item.name, resource.stem): resource for resource in resources}
        for file in commitment_files:
            resource = by_key.get((file.item, file.stem))
            result = self._read_commitment_or_salt(village, file, resource)
            if isinstance(result, Finding):
                findings.append(result)
            elif result is not None:
                by_key[file.item, file.stem] = result
        return list(_without_personal_slugs(by_key.values(), findings))

    def _read_commitment_or_salt(
        self, village: Village, file: SourceFile, resource: Resource | None
    ) -> Resource | Finding | None:
        content = file.read()
        if isinstance(content, Finding):
            return content
        if file.is_private:
            salt = read_salt(content, file.display_path)
            if isinstance(salt, Finding):
                return salt
            # The salt of a deleted list is ignored; expiry removes both files.
            if resource is None:
                return None
            return replace(resource, private_list=resource.private_list._replace(salt=salt))
        commitment = read_commitment(content, file.display_path, file.parse_yaml)
        if isinstance(commitment, Finding):
            return commitment
        listed = resource or self._expired_list(village, file, content)
        if isinstance(listed, Finding):
            return listed
        commitment = with_schema_names(commitment, listed.item.schema)
        return replace(listed, private_list=listed.private_list._replace(commitment=commitment))

    def _expired_list(self, village: Village, file: SourceFile, content: bytes) -> Resource | Finding:
        empty = self._empty_resource(village, file, "csv")
        if isinstance(empty, Finding):
            return empty
        digest = hashlib.sha256(content).hexdigest()
        return replace(empty, sha256=digest, committed=content, private_list=PrivateList(is_forgotten=True))

    def _records(
        self, village: Village, files: Iterable[SourceFile], findings: list[Finding]
    ) -> Iterator[SourceFile]:
        """Yield one file for each record, and add a finding for each misnamed or duplicate file."""
        records: dict[tuple[str, str], list[SourceFile]] = {}
        for file in files:
            suffix = format_of(file.name)
            versions = self._config.catalogue.versions[file.item]
            if file.stem and any(suffix in item.formats for item in versions):
                records.setdefault((item_of_path(file.display_path), file.stem), []).append(file)
            else:
                from generator.read.misnamed_files import misnamed_finding

                findings.append(misnamed_finding(file, village, self._config))
        for twins in records.values():
            if len(twins) > 1:
                from generator.read.misnamed_files import duplicate_finding
                from generator.read.stems.standing_files import standing_file

                # Use the paths in the county's root: the commit hook reads temporary copies, from which the
                # publication log cannot be found.
                paths = [self._config.root / file.display_path for file in twins]
                usual_format = suffix_of(self._config.catalogue.versions[twins[0].item][-1])
                standing = standing_file(paths, usual_format)
                twins.sort(key=lambda file: self._config.root / file.display_path != standing)
                findings += (duplicate_finding(file, twins[0], self._config) for file in twins[1:])
            yield twins[0]

    def _empty_resource(self, village: Village, file: SourceFile, suffix: str) -> Resource | Finding:
        """Return an empty resource for a file, or the finding that its path fits no item or period."""
        place = Place(file.display_path)
        try:
            period, slug = read_stem(file.stem)
        except ValueError:
            return Finding.of(
                "period-unknown", place, name=mask_digits(file.name), advice=translate_message(PERIOD_FORMS)
            )
        item = self._config.catalogue.governing(file.item, period)
        if item is None:
            title = self._config.catalogue.versions[file.item][-1].title
            return Finding.of("schema-not-valid", place, item=title, period=period.title)
        if file.mappings:
            item = mapped_item(item, file.mappings)
        path_error = next(_path_findings(item, village, period, file, suffix), None)
        return path_error or Resource(
            village=village,
            item=item,
            period=period,
            slug=slug,
            path=file.display_path,
            sha256="",
            table=Table.empty(item.schema),
            is_named_freely=is_named_freely(file.display_path),
        )

    def _read_resource(self, village: Village, file: SourceFile) -> Resource | Finding:
        empty = self._empty_resource(village, file, file.suffix)
        if isinstance(empty, Finding):
            return empty
        item = empty.item
        content = file.read()
        if isinstance(content, Finding):
            # The file exists but is unreadable, so treat the record as held back rather than missing.
            table = Table.empty(item.schema)
            parts: dict[str, Table] = {}
            findings = [content]
            content = b""
        else:
            table, parts, findings = self._read_tables(village, item, content, file)
        if file.mappings:
            from generator.read.registers.village_mappings import own_mappings

            empty = replace(empty, mappings=own_mappings(content, file.mappings, item.schema))
        decoded = decode(content)
        resource = replace(
            empty,
            encoding=decoded.encoding if decoded else "",
            sha256=hashlib.sha256(content).hexdigest(),
            table=table,
            parts=parts,
            findings=tuple(findings),
            committed=None if item.is_private else content,
        )
        # The program writes canonical cells under a canonical name, so any other file was saved by a person.
        is_saved_by_hand = table.written is not None or file.name != f"{file.stem}.csv"
        if item.is_private and item.open_schemes and is_saved_by_hand:
            from generator.read.tables.stated_schemes import with_stated_scheme

            return with_stated_scheme(resource, file.name, content, self._config.settings.county_name)
        if not (table.titles.book or table.titles.has_other_subjects or table.titles.has_labels):
            return resource
        reader = earlier_title_reader(resource, self._shown, self._table_reader(item, file))
        if reader is None:
            return resource
        from generator.read.books.merged_accounts import ignored_labels

        as_published, findings = read_csv(content, file.display_path, reader, village)
        filing = resource.filing._replace(ignored_labels=ignored_labels(table, as_published))
        return replace(resource, table=as_published, filing=filing, findings=tuple(findings))

    def _read_tables(
        self, village: Village, item: DisclosureItem, content: bytes, file: SourceFile
    ) -> tuple[Table, dict[str, Table], list[Finding]]:
        if not self._reads_tables:
            return Table.empty(item.schema), {}, []
        if item.is_document:
            return self._read_document(village, item, content, file)
        if errors := _format_errors(content, file):
            return Table.empty(item.schema), {}, errors
        table, findings = read_csv(content, file.display_path, self._table_reader(item, file), village)
        if any(finding.is_error for finding in findings):
            from generator.read.misnamed_files import income_statement_finding

            if statement := income_statement_finding(file, village, self._config):
                return Table.empty(item.schema), {}, [statement]
        return table, {}, findings

    def _read_document(
        self, village: Village, item: DisclosureItem, content: bytes, file: SourceFile
    ) -> tuple[Table, dict[str, Table], list[Finding]]:
        path = file.display_path
        head, parts = self._document_readers(item, content, path)
        document = read_document(content, path, head, parts, file.parse_yaml, village=village)
        # The log is slow to read, and most documents were read in the same way by every release.
        if not may_have_read_otherwise(document[0], document[1]):
            return document
        as_published = as_first_published(head, content, path, self._shown)
        if as_published is head:
            return document
        return read_document(content, path, as_published, parts, file.parse_yaml, village=village)

    def _table_reader(self, item: DisclosureItem, file: SourceFile) -> TableReader:
        if file.mappings:
            return TableReader(item.schema, mappings=file.mappings)
        return self._readers_of(item)[0]

    def _document_readers(
        self, item: DisclosureItem, content: bytes, path: str
    ) -> tuple[TableReader, dict[str, TableReader]]:
        head, parts = self._readers_of(item)
        if needs_exact_keys(content, path, item, self._shown):
            return with_exact_keys(head), {name: with_exact_keys(part) for name, part in parts.items()}
        return head, parts

    def _readers_of(self, item: DisclosureItem) -> tuple[TableReader, dict[str, TableReader]]:
        readers = self._readers.get(id(item))
        if readers is None:
            hides = item.is_private
            head = TableReader(item.schema, hides_values=hides)
            parts = {
                name: TableReader(part_schema, hides_values=hides) for name, part_schema in item.parts.items()
            }
            readers = self._readers[id(item)] = (head, parts)
        return readers


def display_order(resource: Resource) -> tuple[str, date, Period, str]:
    """Return the key by which a package's resources are sorted."""
    # An item that mixes quarterly and monthly tables is sorted by end date, so that the newest comes last.
    period = resource.period
    day = period.end if resource.item.accepts.also_covers else period.start
    return resource.item.name, day, period, resource.slug


def _has_own_words(resource: Resource) -> bool:
    """Return whether a record has a title, a note or a name that may say what it is."""
    item = resource.item
    table = resource.table
    if not item.is_document:
        has_name = bool(resource.slug) or not resource.path.isascii()
        return bool(table.titles.texts) or (has_name and not item.is_private)
    if not has_checked_titles(item):
        return False
    names = (table.schema.name_of(role) or "" for role in ("lead", "text"))
    return bool(table.titles.texts) or any(any(table.texts.get(name, ())) for name in names)


def _without_personal_slugs(resources: Iterable[Resource], findings: list[Finding]) -> Iterator[Resource]:
    """Yield ``resources``, except for new lists whose slug names one of their people.

    A slug is public for ever, in the page's address and title, even if the page shows only totals.
    """
    for resource in resources:
        name = resource.item.unconfirmed_name(resource.slug)
        if name and resource.private_list.commitment is None and resource.lists_anyone_in(name):
            findings.append(Finding.of("scheme-names-person", Place(resource.path)))
        else:
            yield resource


def _content(file: SourceFile) -> bytes:
    content = file.read()
    return content if isinstance(content, bytes) else b""


def _format_errors(content: bytes, file: SourceFile) -> list[Finding]:
    """Return the errors of a table whose content is not in the format that its suffix states."""
    text = decode_csv(content, file.display_path)
    if isinstance(text, Finding):
        return []
    if format_of(file.name) == "yaml":
        # Imported late, because most tables are CSV.
        from generator.read.tables.yaml_file import yaml_errors

        return yaml_errors(text, file.display_path)
    if yaml_table(text) is None:
        return []
    what = _("the content is YAML, but the file's name ends in .csv")
    return [Finding.of("yaml-table", Place(file.display_path), what=what)]


def _party_file(file: SourceFile) -> PartyFile:
    return PartyFile(file.item, file.name.removesuffix(PARTIES_SUFFIX), file.display_path, _content(file))


def suffix_of(item: DisclosureItem) -> str:
    """Return the suffix that the program gives the item's files."""
    return item.formats[0]


def _path_findings(
    item: DisclosureItem, village: Village, period: Period, file: SourceFile, ending: str
) -> Iterator[Finding]:
    place = Place(file.display_path)
    suffix = suffix_of(item)
    if format_of(ending) not in item.formats:
        from generator.read.misnamed_files import file_type_finding

        yield file_type_finding(item, place)
    if village.kind not in item.applies_to:
        yield Finding.of("item-not-applicable", place, item=item.title, village=village.name)
    if item.period_kind is not None and not item.takes(period.kind):
        usual = Period.holding(period.start, item.period_kind)
        example = usual.text if period.end <= usual.end else PLACEHOLDERS[item.period_kind]
        message_args = {"item": item.title, "name": mask_digits(file.name), "example": f"{example}.{suffix}"}
        yield Finding.of("period-kind", place, **message_args)

"""Package reader: all files of one village, read."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator
from dataclasses import replace

from generator.config.county_config import CountyConfig, mask_digits
from generator.model.finding import Finding, Place
from generator.model.item import DisclosureItem
from generator.model.list_commitment import ListCommitment
from generator.model.period import Period, read_stem
from generator.model.resource import Package, Publication, Resource
from generator.model.table import Table
from generator.model.village import Village
from generator.readers.commitment_file import read_commitment, read_salt
from generator.readers.csv_file import read_csv
from generator.readers.document_file import read_document
from generator.readers.find_files import VillageFiles, list_files
from generator.readers.publications_file import read_register
from generator.readers.source_file import SourceFile
from generator.readers.table_reader import TableReader

# So many errors at least are one, where a spreadsheet that saved a table explains them.
_MANY = 5


class PackageReader:
    """Reads villages; made once per process, so that each schema is compiled once.

    Without ``reads_tables`` every table is left empty: who asks only which bytes are there need not wait.
    """

    def __init__(self, config: CountyConfig, *, reads_tables: bool = True) -> None:
        self._promises, self._reads_tables = config, reads_tables
        self._register = TableReader(config.catalogue.register.schema)
        self._readers: dict[int, tuple[TableReader, dict[str, TableReader]]] = {}

    def read_package(self, village: Village, listing: VillageFiles | None = None) -> Package:
        """Return all that ``village`` discloses; nothing that is wrong in it stops the reading."""
        listing = listing or list_files(village, self._promises)
        findings = list(listing.findings)
        resources: list[Resource] = []
        seen: dict[tuple[str, str], str] = {}
        # Of two files for one period, the one with the right ending is read.
        for file in sorted(listing.files, key=self._has_other_ending):
            other = seen.setdefault((file.item, file.stem), file.shown)
            if other != file.shown:
                findings.append(Finding.of("period-duplicate", Place(file.shown), other=other))
                continue
            resource = self._read_resource(village, file)
            if isinstance(resource, Finding):
                findings.append(resource)
            else:
                resources.append(resource)
        resources = self._sealed(village, resources, listing.seals, findings)
        publications, wrong = self._read_register(listing)
        findings.extend(wrong)
        resources.sort(key=lambda r: (r.item.name, r.period, r.slug))
        path = listing.publications.shown if listing.publications else ""
        return Package(village, tuple(resources), publications, tuple(findings), path)

    def read_publications(self, village: Village) -> tuple[Publication, ...]:
        """Return the lines of the village's register that can be used; nothing else is read."""
        return self._read_register(list_files(village, self._promises))[0]

    def read_lists(self, village: Village) -> list[Resource]:
        """Return the lists of persons that the private root still holds, with their seals; nothing else."""
        listing = list_files(village, self._promises)
        found = [self._read_resource(village, file) for file in listing.files if file.is_private]
        lists = [resource for resource in found if isinstance(resource, Resource)]
        return self._sealed(village, lists, listing.seals, []) if lists else []

    def _read_register(self, listing: VillageFiles) -> tuple[tuple[Publication, ...], list[Finding]]:
        if listing.publications is None:
            return (), []
        content = listing.publications.read()
        if isinstance(content, Finding):
            return (), [content]
        return read_register(content, listing.publications.shown, self._register, self._promises.catalogue)

    def _sealed(
        self,
        village: Village,
        resources: list[Resource],
        seals: Iterable[SourceFile],
        findings: list[Finding],
    ) -> list[Resource]:
        """Return the lists with their seals and salts; a seal without a list is one that was forgotten."""
        by_key = {(resource.item.name, resource.stem): resource for resource in resources}
        for file in seals:
            resource = by_key.get((file.item, file.stem))
            found = self._read_sealed(village, file, resource)
            if isinstance(found, Finding):
                findings.append(found)
            elif found is not None:
                by_key[file.item, file.stem] = found
        return list(by_key.values())

    def _read_sealed(
        self, village: Village, file: SourceFile, resource: Resource | None
    ) -> Resource | Finding | None:
        content = file.read()
        if isinstance(content, Finding):
            return content
        if file.is_private:
            salt = read_salt(content, file.shown)
            # The salt of a list that is gone says nothing; expiring removes both.
            return salt if isinstance(salt, Finding) else resource and replace(resource, salt=salt)
        seal = read_commitment(content, file.shown, file.parse_yaml)
        if isinstance(seal, Finding):
            return seal
        return replace(resource, seal=seal) if resource else self._forgotten(village, file, content, seal)

    def _forgotten(
        self, village: Village, file: SourceFile, content: bytes, seal: ListCommitment
    ) -> Resource | Finding:
        found = self._begun(village, file, "csv")
        if isinstance(found, Finding):
            return found
        digest = hashlib.sha256(content).hexdigest()
        return replace(found, sha256=digest, committed=content, seal=seal, is_forgotten=True)

    def _has_other_ending(self, file: SourceFile) -> bool:
        return file.suffix != suffix_of(self._promises.catalogue.versions[file.item][-1])

    def _begun(self, village: Village, file: SourceFile, suffix: str) -> Resource | Finding:
        """Return the still empty resource of a file, or the finding that it can be of no item or period."""
        place = Place(file.shown)
        try:
            period, slug = read_stem(file.stem)
        except ValueError:
            return Finding.of("period-unknown", place, name=mask_digits(file.name))
        item = self._promises.catalogue.governing(file.item, period)
        if item is None:
            title = self._promises.catalogue.versions[file.item][-1].title
            return Finding.of("schema-not-valid", place, item=title, period=period.title)
        wrong = next(_misfits(item, village, period, file, suffix), None)
        return wrong or Resource(village, item, period, slug, file.shown, "", Table.empty(item.schema))

    def _read_resource(self, village: Village, file: SourceFile) -> Resource | Finding:
        found = self._begun(village, file, file.suffix)
        if isinstance(found, Finding):
            return found
        item = found.item
        content = file.read()
        if isinstance(content, Finding):
            # The file is there: it is held back, not missing.
            table, parts, findings = self._unread(item, content)
            content = b""
        else:
            table, parts, findings = self._read_tables(item, content, file)
            if not item.is_document and any(finding.is_error for finding in findings):
                table, findings = self._read_again(village, item, file, content, table, findings)
        return replace(
            found,
            sha256=hashlib.sha256(content).hexdigest(),
            table=table,
            parts=parts,
            findings=tuple(findings),
            committed=None if item.is_private else content,
        )

    def _read_again(
        self,
        village: Village,
        item: DisclosureItem,
        file: SourceFile,
        content: bytes,
        table: Table,
        findings: list[Finding],
    ) -> tuple[Table, list[Finding]]:
        """Return a table with errors as it was before a spreadsheet saved it, where that explains them.

        Stock validators would refuse it all the same: one finding tells how to have it put right.
        """
        # The parsers of spreadsheet cells are slow to load, and valid tables do not need them.
        from generator.readers.resaved_values import read_saved_again

        saved = read_saved_again(content, item.schema)
        if saved is None:
            return table, findings
        before, left = read_csv(saved.content, file.shown, self._readers_of(item)[0])
        explained = sum(one.is_error for one in findings) - sum(one.is_error for one in left)
        if findings[0].code != "file-encoding" and explained < _MANY:
            return table, findings
        line, column = saved.changed[0] if saved.changed else (1, None)
        told = Finding.of(
            "file-saved-again",
            Place(file.shown, line, column),
            count=len(saved.changed),
            encoding=saved.encoding.upper(),
            village=village.slug,
            item=item.name,
            stem=file.stem,
            file=file.shown,
        )
        return before, [told, *left]

    @staticmethod
    def _unread(item: DisclosureItem, finding: Finding) -> tuple[Table, dict[str, Table], list[Finding]]:
        return Table.empty(item.schema), {}, [finding]

    def _read_tables(
        self, item: DisclosureItem, content: bytes, file: SourceFile
    ) -> tuple[Table, dict[str, Table], list[Finding]]:
        if not self._reads_tables:
            return Table.empty(item.schema), {}, []
        head, parts = self._readers_of(item)
        if item.is_document:
            return read_document(content, file.shown, head, parts, file.parse_yaml)
        table, findings = read_csv(content, file.shown, head)
        return table, {}, findings

    def _readers_of(self, item: DisclosureItem) -> tuple[TableReader, dict[str, TableReader]]:
        readers = self._readers.get(id(item))
        if readers is None:
            hides = item.is_private
            head = TableReader(item.schema, hides_values=hides)
            parts = {name: TableReader(part, hides_values=hides) for name, part in item.parts.items()}
            readers = self._readers[id(item)] = (head, parts)
        return readers


def suffix_of(item: DisclosureItem) -> str:
    """Return how the item's files end."""
    return "yaml" if item.is_document else "csv"


def _misfits(
    item: DisclosureItem, village: Village, period: Period, file: SourceFile, ending: str
) -> Iterator[Finding]:
    place = Place(file.shown)
    suffix = suffix_of(item)
    if ending != suffix:
        yield Finding.of("file-type", place, item=item.title, suffix=suffix)
    if village.kind not in item.applies_to:
        yield Finding.of("item-not-applicable", place, item=item.title, village=village.name)
    if item.period_kind is not None and period.kind != item.period_kind:
        example = Period.holding(period.start, item.period_kind).text
        facts = {"item": item.title, "name": mask_digits(file.name), "example": f"{example}.{suffix}"}
        yield Finding.of("period-kind", place, **facts)

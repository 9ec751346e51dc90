"""Reads a village's records together with the state of the receipts that they refer to."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.core.values.receipt import ROLE, Receipt, Stored, receipts_in
from generator.core.values.resource import (
    Package,
    Publication,
    RegisterKind,
    Resource,
)
from generator.core.values.table import Table
from generator.core.values.village import Village
from generator.read.folders.find_files import VillageFiles
from generator.read.package_reader import PackageReader
from generator.read.registers.receipt_store import look_up, store_of

_SHORT_DIGEST = 8


def read_with_receipts(
    package_reader: PackageReader, village: Village, config: CountyConfig, listing: VillageFiles | None = None
) -> tuple[Package, Mapping[str, Stored]]:
    """Return the village's package and the stored state of each receipt that it names."""
    store = store_of(config.settings)
    return check_receipts(package_reader.read_package(village, listing), config, partial(look_up, store))


def receipts_of(table: Table) -> dict[int, tuple[Receipt, ...]]:
    """Return the receipts of each row that names any; malformed cells are skipped."""
    name = table.schema.name_of(ROLE)
    texts = table.texts.get(name, ()) if name is not None else ()
    by_row = {index: receipts_in(text) for index, text in enumerate(texts) if text}
    return {index: receipts for index, receipts in by_row.items() if receipts}


def named_receipts(resource: Resource, lines: Sequence[Publication], digests: Iterable[str]) -> list[str]:
    """Return, sorted, the ``digests`` that a table or its ``lines`` in publications.csv refer to."""
    named = {receipt.sha256 for receipts in receipts_of(resource.table).values() for receipt in receipts}
    return sorted(digest for digest in digests if digest in named or _is_in_register(digest, lines))


def _is_in_register(digest: str, lines: Sequence[Publication]) -> bool:
    return any(digest in line.receipts for line in lines)


def check_receipts(
    package: Package, config: CountyConfig, ask: Callable[[str], Stored]
) -> tuple[Package, Mapping[str, Stored]]:
    """Return ``package`` with a finding for each missing or changed receipt, and each receipt's state.

    ``ask`` looks up a SHA-256 in the store, and is called once per receipt.
    """
    stored: dict[str, Stored] = {}

    def receipt_findings(receipts: tuple[Receipt, ...], place: Place) -> Iterator[Finding]:
        for receipt in receipts:
            if receipt.sha256 not in stored:
                stored[receipt.sha256] = ask(receipt.sha256)
            stored_file = stored[receipt.sha256]
            if not stored_file.is_sound:
                code = "receipt-changed" if stored_file.is_changed else "receipt-missing"
                yield Finding.of(code, place, digest=receipt.sha256[:_SHORT_DIGEST])

    register = config.catalogue.register.schema
    resources = []
    for resource in package.resources:
        table = resource.table
        findings: list[Finding] = []
        for index, receipts in receipts_of(table).items():
            place = Place(resource.path, table.lines[index], table.schema.name_of(ROLE))
            findings += receipt_findings(receipts, place)
        resources.append(
            replace(resource, findings=(*resource.findings, *findings)) if findings else resource
        )
    register_findings: list[Finding] = []
    for line in package.publications:
        if line.receipts and not why_receipts_refused(line, config):
            place = place_of_receipts(package, line, register)
            register_findings += receipt_findings(receipts_in(line.receipts), place)
    if not stored:
        return package, {}
    all_findings = (*package.findings, *register_findings)
    return replace(package, resources=tuple(resources), findings=all_findings), stored


def why_receipts_refused(line: Publication, config: CountyConfig) -> str:
    """Return why a row of publications.csv may have no receipts, or "" if it may."""
    if config.catalogue.versions[line.item][-1].is_private:
        return _("this item lists people's names, and names in an image cannot be masked")
    if line.kind == RegisterKind.NOTHING_TO_REPORT:
        return _("this period is registered as “nothing this period”")
    return ""


def place_of_receipts(package: Package, line: Publication, schema: TableSchema) -> Place:
    """Return the cell in which a row of publications.csv refers to receipts."""
    return Place(package.publications_path, line.line, schema.name_of(ROLE))

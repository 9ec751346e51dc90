"""Finds the private lists and receipts that pages refer to but that are missing on this machine."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from generator.check.kept_versions import check_as_shown
from generator.core.config.county_config import CountyConfig
from generator.core.values.period import read_stem
from generator.core.values.receipt import KINDS, Stored
from generator.core.values.resource import Package, RegisterKind
from generator.publish.display_periods import PublicationRegisters
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.registers.receipt_store import erased_receipts, look_up, store_of
from generator.read.village_receipts import check_receipts


@dataclass(frozen=True, slots=True)
class LackingFiles:
    """The paths of missing lists of persons that are due, and of records with a missing or changed receipt.

    ``stale`` are the lists that are held back because they do not match their commitment.
    """

    lists: tuple[str, ...]
    receipts: tuple[str, ...]
    stale: tuple[str, ...] = ()


def _only_registered(package: Package, registers: PublicationRegisters, today: date) -> Iterator[str]:
    """Yield the lists that publications.csv says are on display, but that have no file and no commitment."""
    present = {(resource.item.name, resource.stem) for resource in package.resources}
    spans = registers.spans(package.village.slug, today)
    for line in package.publications:
        if line.kind == RegisterKind.NOTHING_TO_REPORT or (line.item, line.stem) in present:
            continue
        item = registers.config.catalogue.governing(line.item, read_stem(line.stem)[0])
        span = spans.get((line.item, line.stem))
        is_displayed = span is not None and span == (line.posted_from, line.online_until) and today <= span[1]
        if item is not None and item.is_private and is_displayed:
            yield f"{package.village.folder}/{line.item}/{line.stem}.csv"


def lacking_files(config: CountyConfig, today: date) -> LackingFiles:
    """Return the lists and receipts that are missing as of ``today``; reads every record and receipt."""
    reader = PackageReader(config)
    store = store_of(config.settings)
    erased = erased_receipts(config.root)

    def ask(digest: str) -> Stored:
        # A receipt that was erased on purpose counts as present, so that nobody is asked to restore it.
        return Stored(digest, KINDS[0]) if digest in erased else look_up(store, digest)

    lists: list[str] = []
    receipts: list[str] = []
    stale: list[str] = []
    county = walk_county(config)
    registers = PublicationRegisters(config, county=county)
    for village in county.villages:
        package = reader.read_package(village)
        checked = check_as_shown(package, config, today)
        lists += (
            obligation.resource.path
            for obligation in checked.obligations
            if obligation.resource
            and obligation.resource.private_list.is_forgotten
            and obligation.display
            and obligation.display.is_running
        )
        lists += _only_registered(package, registers, today)
        stale += (finding.place.file for finding in checked.findings if finding.code == "seal-stale")
        package = check_receipts(package, config, ask)[0]
        findings = (
            *package.findings,
            *(finding for resource in package.resources for finding in resource.findings),
        )
        receipts += (
            finding.place.file
            for finding in findings
            if finding.code in ("receipt-missing", "receipt-changed")
        )
    return LackingFiles(tuple(dict.fromkeys(lists)), tuple(dict.fromkeys(receipts)), tuple(stale))

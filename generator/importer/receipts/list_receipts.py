"""Lists the receipts that records name, and the stored files that no record names."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from generator.core.config.county_config import CountyConfig
from generator.core.values.receipt import Receipt, Stored, digests_in, receipts_in
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.read.folders.find_files import County
from generator.read.package_reader import PackageReader
from generator.read.registers.receipt_store import ReceiptStore, look_up, store_of
from generator.read.stems.village_files import list_files
from generator.read.village_receipts import receipts_of


@dataclass(frozen=True, slots=True)
class ReceiptReference:
    """One receipt of the row with ``key``, or of the whole period when ``key`` is empty."""

    village: Village
    item: str
    stem: str
    key: tuple[str, ...]
    receipt: Receipt
    stored: Stored


def named_receipts(config: CountyConfig, villages: Iterable[Village]) -> Iterator[ReceiptReference]:
    """Yield every receipt that the records of ``villages`` name, village by village, in order of file."""
    store = store_of(config.settings)
    package_reader = PackageReader(config)
    for village in villages:
        package = package_reader.read_package(village)
        for resource in package.resources:
            for index, receipts in receipts_of(resource.table).items():
                key = _key_of(resource, index)
                for receipt in receipts:
                    stored = look_up(store, receipt.sha256)
                    yield ReceiptReference(village, resource.item.name, resource.stem, key, receipt, stored)
        for line in package.publications:
            for receipt in receipts_in(line.receipts):
                stored = look_up(store, receipt.sha256)
                yield ReceiptReference(village, line.item, line.stem, (), receipt, stored)


def unused_receipts(config: CountyConfig, county: County, store: ReceiptStore) -> Iterator[str]:
    """Yield the names of the stored files that no current record names; nothing is removed.

    An older version of a record may still name such a file.
    """
    used = {digest for village in county.villages for digest in _digests(village, config)}
    for name in store.names():
        if name.rpartition("/")[2].partition(".")[0] not in used:
            yield name


def _key_of(resource: Resource, index: int) -> tuple[str, ...]:
    table = resource.table
    return tuple(table.texts[name][index] for name in table.schema.primary_key if name in table.texts)


def _digests(village: Village, config: CountyConfig) -> Iterator[str]:
    listing = list_files(village, config)
    for file in (*listing.files, *([listing.publications] if listing.publications else [])):
        with open(file.path, "rb") as content:  # noqa: PTH123 (tens of thousands of files)
            yield from digests_in(content.read())

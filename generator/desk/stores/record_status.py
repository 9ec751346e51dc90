"""What each village owes and has on record, cached until one of its files changes.

A nil report (本期无) declares that a period had nothing to publish. The register is the village's
publications.csv, and a "posting" is a line of it with the days on the notice board. A "commitment" is the
salted hash that stands for a list of persons in the public repository.
"""

from __future__ import annotations

import hashlib
import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from pathlib import Path

from generator.check.calendar.obligations import Obligation, ObligationStatus
from generator.check.check_village import CheckedVillage
from generator.check.cross_checks.stated_balances import closing_difference, disagreement
from generator.check.kept_versions import check_as_shown
from generator.compare.corrections.register_aspects import nil_aspects, register_aspects
from generator.compare.versions.public_versions import record_name
from generator.core.config.catalogue.due_dates import DueDate
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_file
from generator.core.config.settings import BASIC_ITEMS
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import Package, Publication, Resource, postings_of
from generator.core.values.shown_records import NIL
from generator.core.values.table import ZERO
from generator.core.values.village import Village
from generator.desk.stores.county_cache import (
    CountySnapshot,
    FileStats,
    file_stats,
    village_stats,
)
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts
from generator.render.data.mask_records import masked_village

# An item's name and a file's stem.
RecordKey = tuple[str, str]


@dataclass(frozen=True, slots=True)
class RecordStatus:
    """One table, document or nil report of a village, or a period for which it has none yet."""

    item: DisclosureItem
    period: Period
    stem: str
    due: DueDate | None
    # What the publication log calls it within the village; "" if nothing is on record.
    name: str = ""
    # The SHA-256 that the log gives for this content.
    digest: str = ""
    # The first error that must be fixed.
    error: str = ""
    # Its newest line in the register.
    line: Publication | None = None
    # The line under which the site displays it, or will display it. This may be older than ``line``.
    posting: Publication | None = None
    # Whether the site displays it today.
    is_on_display: bool = False
    # What the site logs about all its lines in the register.
    aspects: str = ""
    # True if it has an error and the site keeps no earlier version of it.
    is_held_back: bool = False
    # By how much a statement's closing balance exceeds that of the ledger which ends on the same date.
    closing_difference: Decimal = ZERO
    # The warning that a statement's figures differ from the ledger's.
    disagreement: str = ""
    # The period in its title, which differs from ``period`` after a corrected date.
    stated_period: Period | None = None

    @property
    def is_nil(self) -> bool:
        """Return whether the period is declared 本期无."""
        return self.name.endswith(f".{NIL}")

    @property
    def is_unposted(self) -> bool:
        """Return whether its newest line in the register lacks the day of posting."""
        return self.line is not None and self.line.posted_from is None

    @property
    def is_displayed_as_before(self) -> bool:
        """Return whether it is a correction that the posting of an earlier version still displays."""
        return self.is_unposted and self.is_on_display

    def owes_posting(self, config: CountyConfig) -> bool:
        """Return whether its posting is still to be registered; a list shows no names without one."""
        is_needed = config.settings.requires_register or self.item.is_private
        return is_needed and self.is_unposted and not self.is_nil and not self.is_on_display

    @property
    def last_day(self) -> date:
        """Return the end of its period, or the day of its approval if the period was still running then."""
        approved = self.line.reviewed_on if self.line else None
        return approved if approved and self.period.start <= approved < self.period.end else self.period.end


@dataclass(frozen=True, slots=True)
class VillageStatus:
    """The status of a village's records, which holds from ``first_day`` until ``next_change``."""

    first_day: date
    next_change: date
    records: Mapping[RecordKey, RecordStatus]
    # The publication log decides what the site shows of a record with an error. None if there is no error.
    log: FileStats | None


@dataclass(frozen=True, slots=True)
class _CachedVillage:
    inputs: tuple[PackageReader, Village, FileStats]
    status: VillageStatus


class StatusCache:
    """Checks a village once for each state of its files, and keeps no rows."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._villages: dict[str, _CachedVillage] = {}
        self._reader: tuple[CountyConfig, PackageReader] | None = None

    def of(self, village: Village, snapshot: CountySnapshot, day: date) -> Mapping[RecordKey, RecordStatus]:
        """Return the status of a village's records on ``day``, the newest period first."""
        return self.status(village, snapshot, day).records

    def status(self, village: Village, snapshot: CountySnapshot, day: date) -> VillageStatus:
        """Return the status of a village's records, with the dates and files for which it is valid."""
        if not self._is_current(village, snapshot.config, day):
            self.checked(village, snapshot, day)
        return self._villages[village.folder].status

    def refresh(
        self, village: Village, snapshot: CountySnapshot, day: date, check: Callable[[], VillageStatus]
    ) -> None:
        """Unless a village's status is current, take it from another process, which ``check`` asks."""
        config = snapshot.config
        if not self._is_current(village, config, day):
            inputs = self._inputs(village, config)
            self._villages[village.folder] = _CachedVillage(inputs, _with_own_items(check(), config))

    def last(self, village: Village) -> Mapping[RecordKey, RecordStatus]:
        """Return what ``of`` last returned for a village, without looking for changes."""
        return self._villages[village.folder].status.records

    def checked(self, village: Village, snapshot: CountySnapshot, day: date) -> CheckedVillage:
        """Read and check a village as the site does, and cache the status of its records."""
        config = snapshot.config
        inputs = self._inputs(village, config)
        log = file_stats([config.root / LOG])
        with self._lock:
            package, _receipts = read_with_receipts(self._reader_for(config), village, config)
        checked = check_as_shown(package, config, day)
        records = _statuses(checked, config)
        has_error = any(record.error for record in records.values())
        next_change = checked.next_change or date.max
        status = VillageStatus(day, next_change, records, log if has_error else None)
        self._villages[village.folder] = _CachedVillage(inputs, status)
        return checked

    def _inputs(self, village: Village, config: CountyConfig) -> tuple[PackageReader, Village, FileStats]:
        return self._reader_for(config), village, village_stats(village, config)

    def _is_current(self, village: Village, config: CountyConfig, day: date) -> bool:
        cached = self._villages.get(village.folder)
        return (
            cached is not None
            and cached.inputs == self._inputs(village, config)
            and cached.status.first_day <= day < cached.status.next_change
            and cached.status.log in (None, file_stats([config.root / LOG]))
        )

    def read(self, village: Village, config: CountyConfig) -> Package:
        """Read a village with the reader that has its schemas compiled."""
        reader = self._reader_for(config)
        with self._lock:
            return reader.read_package(village)

    def _reader_for(self, config: CountyConfig) -> PackageReader:
        """Return the same reader while the configuration is equal: a new reviewer reloads it unchanged."""
        known = self._reader
        if known is not None and known[0] is config:
            return known[1]
        reader = known[1] if known and known[0] == config else PackageReader(config)
        self._reader = (config, reader)
        return reader


def _with_own_items(status: VillageStatus, config: CountyConfig) -> VillageStatus:
    """Return a status with this process's items, so that not every village keeps a copy of the schemas."""
    own_items: dict[int, DisclosureItem] = {}
    records = {}
    for key, record in status.records.items():
        item = record.item
        if id(item) not in own_items:
            versions = config.catalogue.versions.get(item.name, ())
            own_items[id(item)] = next((version for version in versions if version == item), item)
        records[key] = replace(record, item=own_items[id(item)])
    return replace(status, records=records)


def _statuses(checked: CheckedVillage, config: CountyConfig) -> dict[RecordKey, RecordStatus]:
    # As on the public page, a merely suggested period is asked only of the items that a village keeps.
    kept = {obligation.item.name for obligation in checked.obligations if not obligation.is_open}
    # Add the items that the county has chosen. Without such a choice, add the basic items, unless the village
    # already keeps one of them.
    kept |= set(config.settings.items or (() if kept & set(BASIC_ITEMS) else BASIC_ITEMS))
    # The site logs the register with its masks.
    register_only = checked._replace(package=replace(checked.package, resources=()), obligations=())
    lines: dict[RecordKey, list[Publication]] = {}
    for line in masked_village(register_only, config.root).package.publications:
        lines.setdefault((line.item, line.stem), []).append(line.digested or line)
    statuses = (
        _status(obligation, lines, config, checked.as_of)
        for obligation in checked.obligations
        if obligation.resource or obligation.basis or obligation.item.name in kept
    )
    return {(status.item.name, status.stem): status for status in statuses}


def _status(
    obligation: Obligation, lines: Mapping[RecordKey, Sequence[Publication]], config: CountyConfig, day: date
) -> RecordStatus:
    item = obligation.item
    period = obligation.period
    resource = obligation.resource
    due = obligation.due
    line = max(obligation.lines, key=lambda line: line.attempt, default=None)
    if resource is not None:
        findings = (*resource.waiting, *resource.findings)
        error = next((finding.desk_message for finding in findings if finding.is_error), "")
        warning = disagreement(resource)
        name = record_name(resource)
        digest = _logged_digest(resource, config.settings.content)
        # The latest posting as of ``day``, or else the first that is still to come.
        postings = postings_of(obligation.lines, day)[-1:] or postings_of(obligation.lines)[:1]
        return RecordStatus(
            item=item,
            period=period,
            stem=resource.stem,
            stated_period=resource.stated_period,
            due=due,
            name=name,
            digest=digest,
            error=error,
            line=line,
            posting=next(iter(postings), None),
            closing_difference=closing_difference(resource),
            disagreement=warning.desk_message if warning else "",
            is_held_back=resource.is_held_back,
            is_on_display=obligation.display is not None and obligation.display.is_running,
            aspects=register_aspects(lines.get((item.name, resource.stem), ())),
        )
    if obligation.state is ObligationStatus.NIL and line is not None:
        name = f"{item.name}/{line.stem}.{NIL}"
        aspects = nil_aspects(lines[item.name, line.stem])
        posting = line if line.posted_from else None
        return RecordStatus(item, period, line.stem, due, name, line=line, posting=posting, aspects=aspects)
    return RecordStatus(item, period, period.text, due)


def _logged_digest(resource: Resource, content: Path) -> str:
    """Return the SHA-256 of a record's file; of a list of persons, that of its commitment."""
    if not resource.item.is_private:
        return resource.sha256
    try:
        return hashlib.sha256(
            item_file(content / resource.village.folder / record_name(resource)).read_bytes()
        ).hexdigest()
    except OSError:
        return ""

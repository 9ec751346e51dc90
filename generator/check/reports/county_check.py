"""Collects all findings of a county without rendering or writing anything.

A "leak" is personal data where it must not be. A "reading" is a line that shows how a record was
understood; see ``core.values.reading``.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from pathlib import Path
from typing import Generic, TypeVar

from generator.check.check_village import CheckedVillage, check_village
from generator.check.kept_versions import check_as_shown
from generator.check.registry import (
    REPORT_CHECKS,
    SUCCESSION_CHECKS,
    findings_of,
    require_valid_checks,
)
from generator.check.reports.finding_store import FindingDicts, FindingStore
from generator.check.reports.layout_errors import may_need_form
from generator.check.reports.record_forms import with_record_forms
from generator.check.reports.sub_accounts import sub_account_findings
from generator.check.succession import successions
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.language.findings.privacy_findings import STRAY_NAMES
from generator.core.system.parallel_map import parallel_map
from generator.core.system.relative_paths import is_below
from generator.core.system.shown_names import mask_digits
from generator.core.values.finding import Finding
from generator.core.values.per_village import forget_village
from generator.core.values.reading import Reading
from generator.core.values.resource import Package, Resource, WordLine
from generator.core.values.size_limits import LIMIT_CODES
from generator.core.values.village import Township, Village
from generator.privacy.leaks import UNREAD_FILE, Leak
from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
from generator.privacy.scan.private_folders import require_private_root, require_receipt_store
from generator.read.folders.find_files import County, walk_county
from generator.read.folders.own_addresses import require_free_addresses
from generator.read.folders.source_file import read_bytes
from generator.read.formats.exceeded_limits import exceeds_limits
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files
from generator.read.village_receipts import read_with_receipts

_Findings = TypeVar("_Findings", FindingStore, FindingDicts)
_ABOUT_PEOPLE = ("header-personal", "private-party-column", "private-person-list", "private-unread-file")
# Returns the readings of a village's records. The code of the pages does that, and is in a higher layer.
ReadRecords = Callable[[CheckedVillage], list[Reading]]


@dataclass(frozen=True, slots=True)
class CheckJob:
    """The inputs shared by all villages of one check; can be pickled for a worker process."""

    config: CountyConfig
    townships: tuple[Township, ...]
    as_of: date
    # Only findings in files below these paths are wanted; () means all.
    below: Sequence[str] = ()
    read: ReadRecords | None = None
    scans_over_limit: bool = True


class CheckWorker:
    """The reader and the privacy gate of one worker process."""

    def __init__(self, job: CheckJob) -> None:
        self.config = job.config
        self.as_of = job.as_of
        self.below = job.below
        self.read = job.read
        self.scans_over_limit = job.scans_over_limit
        self.package_reader = PackageReader(job.config)
        self.gate = PrivacyGate(job.config, job.townships, job.as_of)


@dataclass(frozen=True, slots=True)
class CheckResult(Generic[_Findings]):
    """The findings in order of file and line, and the numbers of villages and rows checked."""

    findings: _Findings
    villages: int
    rows: int
    readings: tuple[Reading, ...] = ()


def check_county(
    root: Path,
    *,
    as_of: date,
    workers: int,
    below: Sequence[str] = (),
    progress: Callable[[int, int], None] = lambda done, total: None,
    loaded: tuple[CountyConfig, County | None] | None = None,
    checked: Callable[[int, int], None] = lambda done, total: None,
    read: ReadRecords | None = None,
    scans_over_limit: bool = True,
    uncommitted: Sequence[str] = (),
) -> CheckResult[FindingStore]:
    """Return the findings of the county at ``root``; with ``below``, only those below these paths.

    ``progress(done, total)`` reports on receipts that have not been scanned before, ``checked`` on villages.
    ``loaded`` holds the county's configuration and villages, if the caller has them already.
    A caller that fails on every error, and passes no record on, can turn off ``scans_over_limit``. A record
    that is refused for exceeding a size limit is then reported as not scanned.
    The ``uncommitted`` files, and those that ``below`` names, are also judged as the commit hook judges them.
    """
    config, county = loaded or (load_config(root), None)
    require_valid_checks(config.catalogue)
    require_private_root(config)
    require_receipt_store(config)
    if county is None:
        county = walk_county(config)
    roots = _content_roots(config)
    villages = [village for village in county.villages if not below or _touches(village, roots, below)]
    job = CheckJob(config, county.townships, as_of, below=below, read=read, scans_over_limit=scans_over_limit)
    leaks = map(finding_of, _leaks_outside_villages(county, job, below, progress))
    succession = _succession_findings(county, villages, job)
    findings = _store((*county.findings, *leaks, *succession), below)
    rows = 0
    readings: list[Reading] = []
    results = parallel_map(scan_and_check, villages, workers=workers, make_state=partial(CheckWorker, job))
    for done, result in enumerate(results, 1):
        checked(done, len(villages))
        findings.merge(result.findings)
        rows += result.rows
        readings += result.readings
    if refused := _hook_findings(findings, job, uncommitted):
        findings.add(with_record_forms(refused, config))
        readings.clear()
    return CheckResult(findings, len(villages), rows, tuple(readings))


def _hook_findings(store: FindingStore, job: CheckJob, uncommitted: Sequence[str]) -> list[Finding]:
    """Return why the commit hook would refuse the named and uncommitted files, unless ``store`` says so."""
    paths = dict.fromkeys((*job.below, *uncommitted))
    files = [path for path in paths if (job.config.root / path).is_file()]
    if not files:
        return []
    reported = {finding.place.file for finding in store if finding.code in _ABOUT_PEOPLE}
    if not job.scans_over_limit:
        reported |= _over_limit(store, {path: str(job.config.root / path) for path in files})
    gate = PrivacyGate(job.config, job.townships, job.as_of)
    leaks = gate.leaks_of_named([path for path in files if path not in reported])
    known = {(finding.code, finding.place) for finding in store}
    faulty = {finding.place.file for finding in store if finding.is_error}
    misread = {finding.place.file for finding in store if may_need_form(finding)}

    def is_news(leak: Leak) -> bool:
        if leak.kind == UNREAD_FILE:
            # The reader says better why it did not read a file, and a stray file need not be committed.
            return leak.file in job.below and leak.file not in faulty
        # In a document whose error shows the form, the names may only be under the wrong key.
        return leak.advice != STRAY_NAMES or leak.file not in misread

    errors = (finding_of(leak) for leak in leaks if leak.is_error and is_news(leak))
    return [error for error in errors if (error.code, error.place) not in known]


def _leaks_outside_villages(
    county: County, job: CheckJob, below: Sequence[str], progress: Callable[[int, int], None]
) -> list[Leak]:
    """Return the leaks in the configuration, in stray files and on receipts, unless ``below`` omits them."""
    if below:
        folders = [
            f"{content_root}{village.folder}"
            for content_root in _content_roots(job.config)
            for village in county.villages
        ]
        if all(is_below(path, folders) for path in below):
            return []
    require_free_addresses(job.config, county)
    gate = PrivacyGate(job.config, county.townships, job.as_of)
    receipts = () if below else gate.leaks_of_receipts(county.villages, progress)
    return [*gate.leaks_of_setup(), *gate.leaks_beside(county), *gate.loose_lists(), *receipts]


def _succession_findings(
    county: County, villages_to_check: Sequence[Village], job: CheckJob
) -> Iterator[Finding]:
    """Yield findings on the balances transferred in mergers and splits that involve ``villages_to_check``."""
    slugs = {village.slug for village in villages_to_check}
    for dissolved, successors in successions(county.villages):
        if slugs.isdisjoint(village.slug for village in (*dissolved, *successors)):
            continue
        worker = CheckWorker(job)
        closed = [_package(village, worker) for village in dissolved]
        heirs = [_package(village, worker) for village in successors]
        yield from findings_of(SUCCESSION_CHECKS, closed, heirs)
        forget_village()


def _package(village: Village, worker: CheckWorker) -> Package:
    package, _stored = read_with_receipts(worker.package_reader, village, worker.config)
    return check_village(package, worker.config, worker.as_of).package


@dataclass(frozen=True, slots=True)
class VillageRecords:
    """A village's resources with all that ``check`` finds in each, and the findings on files not read."""

    resources: tuple[Resource, ...]
    unread: tuple[Finding, ...]
    words: Sequence[WordLine] = ()


def checked_records(county: County, village: Village, job: CheckJob, worker: CheckWorker) -> VillageRecords:
    """Return the records of one village, checked as ``check_county`` checks them."""
    listing = list_files(village, job.config)
    package, _stored = read_with_receipts(worker.package_reader, village, job.config, listing)
    checked = check_village(package, job.config, job.as_of).package
    forget_village()
    leaks = map(finding_of, worker.gate.leaks_of_records(village, listing))
    by_path: dict[str, list[Finding]] = {}
    for finding in (*_succession_findings(county, [village], job), *checked.findings, *leaks):
        by_path.setdefault(finding.place.file, []).append(finding)
    read = {package.publications_path, *(resource.path for resource in package.resources)}
    return VillageRecords(
        tuple(
            replace(record, findings=(*record.findings, *by_path.get(record.path, ())))
            for record in checked.resources
        ),
        tuple(finding for finding in package.findings if finding.place.file not in read),
        checked.words,
    )


def scan_and_check(worker: CheckWorker, village: Village) -> CheckResult[FindingStore]:
    """Return the findings of one village and, if it passes the privacy scan, the job's readings."""
    listing = list_files(village, worker.config)
    package, _stored = read_with_receipts(worker.package_reader, village, worker.config, listing)
    checked_village = check_as_shown(package, worker.config, worker.as_of)
    rows = sum(
        len(resource.table) + sum(map(len, resource.parts.values()))
        for resource in checked_village.package.resources
    )
    over_limit: Container[str] = ()
    if not worker.scans_over_limit:
        paths = {file.display_path: file.path for file in listing.all_files}
        over_limit = _over_limit(checked_village.findings, paths)
    leaks = list(map(finding_of, worker.gate.leaks_of_records(village, listing, over_limit)))
    leaks += map(finding_of, worker.gate.unshown_people(checked_village.findings))
    readings = []
    if worker.read and not any(leak.is_error for leak in leaks):
        readings = worker.read(checked_village)
    forget_village()
    report_only = findings_of(REPORT_CHECKS, checked_village.package)
    report_only += sub_account_findings(checked_village.package)
    worded = with_record_forms((*checked_village.findings, *report_only, *leaks), worker.config)
    findings = _store(worded, worker.below)
    return CheckResult(findings, 1, rows, tuple(readings))


def _over_limit(findings: Iterable[Finding], paths: Mapping[str, str]) -> set[str]:
    """Return the files that the commit hook refuses without a scan. ``paths`` has their places on disk."""
    too_large = {
        finding.place.file for finding in findings if finding.is_error and finding.code in LIMIT_CODES
    }
    refused = set()
    for file in too_large & paths.keys():
        content = read_bytes(paths[file], file)
        if isinstance(content, bytes) and exceeds_limits(file, content):
            refused.add(file)
    return refused


def _store(findings: Iterable[Finding], below: Sequence[str]) -> FindingStore:
    store = FindingStore()
    store.add(
        finding for finding in findings if not below or is_below(mask_digits(finding.place.file), below)
    )
    return store


def _content_roots(config: CountyConfig) -> list[str]:
    """Return the path prefixes of the content roots that lie inside the county's folder."""
    roots = filter(None, (config.settings.content, config.settings.private_content))
    paths = [root.relative_to(config.root) for root in roots if root.is_relative_to(config.root)]
    return ["".join(f"{part}/" for part in path.parts) for path in paths]


def _touches(village: Village, roots: Sequence[str], below: Sequence[str]) -> bool:
    """Return whether any file of the village can lie below one of the paths, in either root."""
    village_paths = [f"{content_root}{village.folder}" for content_root in roots]
    return any(
        is_below(village_path, below) or is_below(path, [village_path])
        for village_path in village_paths
        for path in below
    )

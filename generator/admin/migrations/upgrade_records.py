"""Finds the published records that a newer engine refuses, and rewrites those that need no person.

The "engine" is this program, cunwu. ``logged`` is the part of the publication log about one village. It
stores "aspects" for each record: named values, such as its state and its totals. A record is "held back" when
an error keeps it off the site.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import partial
from pathlib import Path

from generator.admin.migrations.stray_rows import without_stray_rows
from generator.admin.migrations.upgrade_files import FileAction, Upgrade, UpgradeStep, apply_upgrade
from generator.check.kept_versions import tables_as_shown
from generator.check.list_checks import unconfirmed_lists
from generator.check.new_commitment import is_outdated, new_commitment
from generator.check.registry import require_valid_checks
from generator.check.reports.county_check import CheckJob, CheckWorker
from generator.compare.corrections.aspect_changes import totals_in
from generator.compare.versions.logged_lines import is_held_back, logged_lines
from generator.compare.versions.public_versions import log_by_folder, public_versions, record_name, record_of
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.rule_files import RULE_FOLDERS
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import Finding
from generator.core.values.per_village import forget_village
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.core.values.resource import Resource, only_held_back
from generator.core.values.shown_records import READER, VILLAGE, read_aspects
from generator.core.values.village import Village
from generator.privacy.scan.privacy_gate import PrivacyGate, finding_of
from generator.read.folders.find_files import County, VillageFiles, list_files, walk_county
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.article_numbers import UNNUMBERED
from generator.read.package_reader import PackageReader
from generator.read.registers.commitment_file import commitment_text
from generator.read.tables.row_doubts import NOTE
from generator.render.data.ledger_summary import is_money_table, summarise
from generator.render.village.shown_aspects import money_aspect

_RULES = tuple(f"{folder}/" for folder in RULE_FOLDERS)


@dataclass(frozen=True, slots=True)
class Reread:
    """An unchanged file that is now read differently, with its totals of income, expense and others."""

    path: str
    logged: tuple[Decimal, Decimal, Decimal]
    now: tuple[Decimal, Decimal, Decimal]


@dataclass(frozen=True, slots=True)
class RecordsUpgrade:
    """The records that an upgrade rewrites or reads otherwise, and the new findings of published ones."""

    steps: tuple[UpgradeStep, ...] = ()
    errors: tuple[Finding, ...] = ()
    reread: tuple[Reread, ...] = ()
    doubts: tuple[Finding, ...] = ()
    # The paths of the published texts and tallies whose pages someone should compare with their files.
    to_review: tuple[str, ...] = ()
    # Stored personal text that pages mask, and that only a purge removes from the history.
    to_purge: tuple[Finding, ...] = ()
    # The lists that show only totals until the county confirms their scheme.
    unconfirmed: tuple[Finding, ...] = ()


def upgraded_config(root: Path, upgrade: Upgrade) -> CountyConfig:
    """Return the configuration as ``upgrade`` will leave it, without changing ``root``; raises SetupError."""
    with tempfile.TemporaryDirectory() as name:
        trial = Path(name)
        for folder in _RULES:
            (trial / folder).mkdir(parents=True)
            if (root / folder).is_dir():
                shutil.copytree(root / folder, trial / folder, dirs_exist_ok=True)
        steps = tuple(step for step in upgrade.steps if step.path.startswith(_RULES))
        apply_upgrade(trial, replace(upgrade, steps=steps))
        config = load_config(root, rules=trial)
    require_valid_checks(config.catalogue)
    return config


def plan_records(config: CountyConfig, as_of: date) -> RecordsUpgrade:
    """Return what becomes of the records in the publication log under ``config``."""
    log = config.root / LOG
    logged = log_by_folder(read_log(log.read_bytes())[0]) if log.is_file() else {}
    county = walk_county(config)
    content = config.display_path(config.settings.content)
    tasks = [
        (village, text) for village in county.villages if (text := logged.get(f"{content}/{village.folder}"))
    ]
    job = CheckJob(config, county.townships, as_of)
    plans = list(parallel_map(_plan_village, tasks, make_state=partial(CheckWorker, job))) if tasks else []
    return RecordsUpgrade(
        steps=tuple(step for plan in plans for step in plan.steps),
        errors=tuple(error for plan in plans for error in plan.errors),
        reread=tuple(table for plan in plans for table in plan.reread),
        doubts=tuple(doubt for plan in plans for doubt in plan.doubts),
        to_review=tuple(path for plan in plans for path in plan.to_review),
        to_purge=_to_purge(config, county, as_of),
        unconfirmed=_unconfirmed_lists(config, county),
    )


def _to_purge(config: CountyConfig, county: County, as_of: date) -> tuple[Finding, ...]:
    """Return the personal text in the public files, whether or not a publication has logged them."""
    gate = PrivacyGate(config, county.townships, as_of)
    leaks = [*gate.maskable_leaks(county.villages), *gate.stored_people()]
    return tuple(map(finding_of, leaks))


def _unconfirmed_lists(config: CountyConfig, county: County) -> tuple[Finding, ...]:
    """Return a warning for each list of an unconfirmed scheme, whether or not a publication has logged it."""
    reader = PackageReader(config)
    lists = (resource for village in county.villages for resource in reader.read_lists(village))
    return tuple(unconfirmed_lists(lists))


def _plan_village(worker: CheckWorker, task: tuple[Village, str]) -> RecordsUpgrade:
    village, logged = task
    published = dict(_published(logged))
    listing = list_files(village, worker.config)
    resources = _checked(worker, village, listing, {})
    held = _held_back(resources)
    folded: dict[str, bytes] = {}
    steps = list(_renewed_commitments(worker.config, resources))
    for path, resource in list(held.items()):
        if published.get(record_name(resource)) == resource.sha256 and (new := without_stray_rows(resource)):
            then = _held_back(_checked(worker, village, listing, {**folded, path: new}))
            # Keep the rewritten table only if it is no longer held back, and no other one newly is.
            if then.keys() <= held.keys() - {path}:
                held = then
                folded[path] = new
                steps.append(UpgradeStep(path, FileAction.CHANGED, resource.committed, new))
    findings: list[Finding] = []
    for resource in held.values():
        if record_name(resource) in published:
            findings += resource.errors
    leaks = map(finding_of, worker.gate.leaks_of_records(village, listing))
    findings += (leak for leak in leaks if record_of(leak.place.file) in published)
    shown = []
    doubts = []
    for resource in resources:
        if not resource.is_held_back and published.get(record_name(resource)) == resource.sha256:
            shown.append(resource)
        for finding in resource.findings:
            if finding.code in ("shown-doubt", NOTE) or (finding.is_error and not resource.errors):
                doubts.append(finding)
    return RecordsUpgrade(
        steps=tuple(steps),
        errors=tuple(finding for finding in findings if finding.is_error),
        reread=tuple(_reread(shown, logged)),
        doubts=tuple(doubts),
        to_review=paths_to_review(shown, logged),
    )


def paths_to_review(shown: Sequence[Resource], logged: str) -> tuple[str, ...]:
    """Return the paths of the documents that an earlier version published and may have read differently."""
    aspects = {record: text for line in logged_lines(logged) for record, text in line.shown.items()}
    # The log has had a digest of such documents since the readers' second edition.
    if read_aspects(aspects.get(VILLAGE, "")).get(READER, "1") != "1":
        return ()
    documents = (resource for resource in shown if resource.item.is_document)
    return tuple(
        document.path
        for document in documents
        if format_of(document.path) != "yaml" or _has_unnumbered_entry(document)
    )


def _has_unnumbered_entry(resource: Resource) -> bool:
    """Return whether rules have an entry without a number. Earlier versions numbered every entry."""
    labels = (table.texts.get(table.schema.name_of("label") or "", ()) for table in resource.parts.values())
    return any(UNNUMBERED in column for column in labels)


def _reread(shown: Sequence[Resource], logged: str) -> Iterator[Reread]:
    """Yield each file as saved whose totals are not those that the log has for the same bytes."""
    aspects = {record: text for line in logged_lines(logged) for record, text in line.shown.items()}
    for resource in shown:
        if resource.table.written is not None and (text := aspects.get(record_name(resource))):
            money = money_aspect(resource, summarise(resource) if is_money_table(resource) else None)
            if (before := totals_in(read_aspects(text))) != (now := totals_in({"money": money})):
                yield Reread(resource.path, before, now)


def _published(logged: str) -> Iterator[tuple[str, str]]:
    """Yield the name and SHA-256 of each logged record, except those that are known to be held back."""
    lines = logged_lines(logged)
    shown = {record: aspects for line in lines for record, aspects in line.shown.items()}
    first_shown = next((line.number for line in lines if line.shown), 0)
    for record, (*_earlier, last) in public_versions(logged).items():
        # The server may have published with a newer program already, and held back what 0.1 had shown.
        if last.digest and (last.line < first_shown or not is_held_back(shown.get(record, ""))):
            yield record, last.digest


def _renewed_commitments(config: CountyConfig, resources: Sequence[Resource]) -> Iterator[UpgradeStep]:
    """Yield a new commitment for each list whose old one is outdated, since it outlasts the names."""
    for resource in resources:
        old = resource.private_list.commitment
        salt = resource.private_list.salt
        if not old or not salt or resource.is_held_back:
            continue
        if is_outdated(old, resource) and old.binds(resource.table, salt):
            path = config.settings.content / resource.village.folder / record_name(resource)
            commitment = new_commitment(resource, salt)
            new = commitment_text(commitment, config.settings.language, resource.item.schema).encode()
            yield UpgradeStep(config.display_path(path), FileAction.CHANGED, old.written, new)


def _held_back(resources: Sequence[Resource]) -> dict[str, Resource]:
    return {resource.path: resource for resource in only_held_back(resources)}


def _checked(
    worker: CheckWorker, village: Village, listing: VillageFiles, contents: Mapping[str, bytes]
) -> Sequence[Resource]:
    """Return the checked resources of a village if the files named in ``contents`` hold those bytes."""
    files = tuple(
        file.holding(contents[file.display_path]) if file.display_path in contents else file
        for file in listing.files
    )
    package = worker.package_reader.read_package(village, replace(listing, files=files))
    resources = tables_as_shown(package, worker.config, worker.as_of).resources
    forget_village()
    return resources

"""Finds the published records that a newer engine refuses, and rewrites those that need no person.

The "engine" is this program, cunwu. ``logged`` is the part of the publication log about one village. It
stores "aspects" for each record: named values, such as its state and its totals. A record is "held back" when
an error keeps it off the site.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from generator.admin.migrations.records_upgrade import RecordsUpgrade, Reread
from generator.admin.migrations.stray_rows import without_stray_rows
from generator.admin.migrations.upgrade_files import FileAction, UpgradeStep
from generator.check.kept_versions import tables_as_shown
from generator.check.new_commitment import is_outdated, new_commitment
from generator.check.reports.county_check import CheckJob, CheckWorker
from generator.compare.corrections.aspect_changes import totals_in
from generator.compare.versions.logged_lines import is_held_back, logged_lines
from generator.compare.versions.public_versions import public_versions, record_name, record_of
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_file
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import Finding
from generator.core.values.per_village import forget_village
from generator.core.values.resource import Resource, only_held_back
from generator.core.values.shown_records import READER, VILLAGE, read_aspects
from generator.core.values.village import Village
from generator.privacy.scan.privacy_gate import finding_of
from generator.read.folders.find_files import VillageFiles
from generator.read.folders.stored_files import format_of
from generator.read.formats.cells.article_numbers import UNNUMBERED
from generator.read.registers.commitment_file import commitment_text
from generator.read.stems.village_files import list_files
from generator.read.tables.row_doubts import NOTE
from generator.render.data.ledger_summary import is_money_table, summarise
from generator.render.village.shown_aspects import money_aspect


def plan_published(job: CheckJob, villages: Sequence[tuple[Village, str]]) -> list[RecordsUpgrade]:
    """Return what becomes of the published records of each village, which comes with its ``logged``."""
    return list(parallel_map(_plan_village, villages, make_state=partial(CheckWorker, job)))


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
            path = item_file(config.settings.content / resource.village.folder / record_name(resource))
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

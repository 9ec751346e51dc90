"""Keeps the published version of a record on the site when a newer version has an error.

For example, if a clerk corrects March's ledger and mistypes a balance, the site keeps March as it was last
published. In this module, "shown" means published, and a "stopped" file is a changed one that an error
keeps off the site.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date

from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.check_village import CheckedVillage, check_tables, with_obligations
from generator.check.merged_lists import with_merged_lists
from generator.check.published_versions import shown_version
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.values.finding import Finding, Place
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import Package, Resource
from generator.read.books.unnamed_books import with_books
from generator.read.folders.period_files import told_apart
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import UNKNOWN_CONTENT
from generator.read.package_reader import PackageReader
from generator.read.tables.dropped_texts import drops_a_text


def check_as_shown(package: Package, config: CountyConfig, as_of: date) -> CheckedVillage:
    """Check a village, with the published version in place of each changed file that has an error.

    The findings still describe the current files, so that the clerk can fix them.
    """
    return with_obligations(tables_as_shown(package, config, as_of), config, as_of)


def tables_as_shown(package: Package, config: CountyConfig, as_of: date) -> Package:
    """Run ``check_tables``, and replace each changed file that has an error with its published version.

    Lists of persons follow their commitments. See ``_chosen`` for when a published version cannot be used.
    """
    package, checked = with_merged_lists(package, config, as_of)
    if not any(resource.is_held_back and not resource.item.is_private for resource in checked.resources):
        return checked
    shown = ShownFiles(config.root / LOG)
    files: dict[str, Resource] = {}
    changed: set[str] = set()
    for resource in package.resources:
        last_digest = shown.last(resource)
        was_shown = last_digest == resource.sha256 and not shown.is_remapped(resource)
        files[resource.path] = replace(resource, was_shown=was_shown)
        is_edited = bool(last_digest) and not was_shown
        if is_edited or shown.online_path(resource.unique_path) != resource.unique_path:
            changed.add(resource.path)
    reader = PackageReader(config)

    def check(versions: Mapping[str, Resource]) -> dict[str, Resource]:
        resources = tuple(told_apart(with_books(reader.with_stored_books(list(versions.values())))))
        checked = check_tables(replace(package, resources=resources), config, as_of)
        # The published version may have another path than today's file, if the file format has changed.
        files_of = {resource.path: path for path, resource in versions.items()}
        return {files_of[resource.path]: resource for resource in checked.resources}

    judged = check(files)
    # Decide on a few files at a time and check again, since restoring one may fix the errors of others.
    while stopped := _first_stopped(resource for path, resource in judged.items() if path in changed):
        changed -= {resource.path for resource in stopped}
        earlier = {
            resource.path: old
            for resource in stopped
            if (old := shown_version(resource, shown, reader, config))
        }
        tried = check(files | earlier)
        for resource in stopped:
            path, old = resource.path, tried[resource.path]
            if not old.is_withheld and _errors(resource) <= _errors(old):
                # The published version has the same errors, so the change did not cause them. Accept it.
                files[path] = replace(files[path], was_shown=True)
            elif shown.online(shown.online_path(resource.unique_path)):
                files[path] = _chosen(files[path], resource, earlier.get(path), old)
        judged = check(files)
    return replace(package, resources=tuple(judged.values()))


def _chosen(file: Resource, checked: Resource, old: Resource | None, old_checked: Resource) -> Resource:
    """Return the published version ``old`` to show in place of a ``file`` that has errors.

    If ``old`` is unavailable, fails today's checks, or contains text that the change removes (perhaps a
    name), return ``file`` with a finding that explains why the record is taken off the site.
    """
    if old is None:
        why = _("this clone does not contain it (the clone is shallow, or personal data was purged)")
    elif old_checked.is_withheld:
        why = _("it also fails the current checks")
    elif not _is_other_content(checked) and drops_a_text(old, file.committed or b""):
        why = _("this change also alters a text or receipt, perhaps to remove a name")
    else:
        return replace(old, waiting=checked.findings)
    return replace(file, findings=(*file.findings, Finding.of("shown-withdrawn", Place(file.path), why=why)))


def _is_other_content(file: Resource) -> bool:
    """Return whether the file is unread or holds another record, so that a missing text is not a deletion."""
    codes = (*UNKNOWN_CONTENT, "file-overwritten", "period-dates")
    return any(finding.code in codes for finding in file.findings)


def _first_stopped(resources: Iterable[Resource]) -> list[Resource]:
    """Return the earliest held-back public table of each item, since it may cause the later errors.

    For the same reason, tables that sum up other items are returned only if no other table is held back.
    """
    held = [resource for resource in resources if resource.is_withheld and not resource.item.is_private]
    sources = [resource for resource in held if not resource.item.has_check(CrossTotal)]
    return list({resource.item.name: resource for resource in reversed(sources or held)}.values())


def _errors(resource: Resource) -> set[str]:
    return {finding.message for finding in resource.findings if finding.is_error}

"""Stores a salted hash of each list of persons, and deletes the list after its display period.

The hash is the list's commitment. The register is the village's publications.csv.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from generator.check.merged_lists import merged_version, with_merged_lists
from generator.check.new_commitment import is_outdated, new_commitment
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_file
from generator.core.system.atomic_write import write_atomic
from generator.core.values.resource import Package, RegisterKind, Resource, only_held_back, postings_of
from generator.core.values.village import Village
from generator.privacy.redact.unmerged_lists import last_day_of_unmerged
from generator.privacy.scan.private_folders import remove_list_leftovers
from generator.read.folders.find_files import County
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, SALT_SUFFIX
from generator.read.list_versions import ListVersions
from generator.read.package_reader import PackageReader
from generator.read.registers.commitment_file import commitment_text
from generator.read.registers.held_displays import key_of, waiting_postings


@dataclass(frozen=True, slots=True)
class CommittedList:
    """A list whose commitment was written to ``path`` (below the content root)."""

    title: str
    path: str
    rows: int


@dataclass(frozen=True, slots=True)
class DeletedList:
    """A deleted list, with its number of rows and its last day of display."""

    title: str
    path: str
    rows: int
    shown_until: date


def commit_to_lists(
    config: CountyConfig, county: County, new_salt: Callable[[], str]
) -> Iterator[CommittedList]:
    """Write a commitment for each readable private list that lacks a matching one; yield each such list.

    ``new_salt`` returns 64 random hexadecimal digits; a list keeps its salt when it is corrected.
    """
    remove_list_leftovers(config)
    package_reader = PackageReader(config)
    for village in county.villages:
        for resource in package_reader.read_package(village).resources:
            if (
                resource.item.is_private
                and not resource.private_list.is_forgotten
                and not resource.is_held_back
            ):
                committed = write_commitment(config, village, resource, new_salt)
                if committed is not None:
                    yield committed


def write_commitment(
    config: CountyConfig, village: Village, resource: Resource, new_salt: Callable[[], str]
) -> CommittedList | None:
    """Write the commitment to one list, and its salt if it has none; None where the present one matches."""
    present = resource.private_list.commitment
    if (
        present is not None
        and resource.private_list.salt
        and not is_outdated(present, resource)
        and resource.matches_commitment
    ):
        return None
    salt = resource.private_list.salt or new_salt()
    commitment = new_commitment(resource, salt)
    if not resource.private_list.salt:
        # The salt is written first: a commitment without its salt proves nothing.
        write_atomic(_private_file(config, village, resource, SALT_SUFFIX), f"{salt}\n".encode("ascii"))
    folder = config.settings.content / village.folder / resource.item.name
    path = item_file(folder / f"{resource.stem}{COMMITMENT_SUFFIX}")
    write_atomic(path, commitment_text(commitment, config.settings.language, resource.item.schema).encode())
    return CommittedList(village.name + " " + resource.title, config.display_path(path), commitment.rows)


def expire_lists(
    config: CountyConfig, county: County, as_of: date, *, keeps_files: bool = False
) -> Iterator[DeletedList]:
    """Delete the rows and the salt of each committed list whose display has ended; yield each such list.

    A version that waits on a branch is deleted too, and the deletion retires all earlier versions.

    A list stays if its schema keeps masked names, if no version matches its commitment, or if it was never
    displayed; ``cunwu check`` reports on those. ``keeps_files`` makes this a dry run.
    """
    if not keeps_files:
        remove_list_leftovers(config)
    package_reader = PackageReader(config)
    waiting = waiting_postings(config.root)
    for village in county.villages:
        package = package_reader.read_package(village)
        _merged, checked = with_merged_lists(package, config, as_of)
        held = {resource.path for resource in only_held_back(checked.resources)}
        for resource, until in _last_days(package, package_reader, waiting):
            if until >= as_of or resource.path in held:
                continue
            if not keeps_files:
                for path in _files_of(resource, config):
                    path.unlink()
            title = village.name + " " + resource.title
            yield DeletedList(title, resource.path, len(resource.table), until)


def last_days_of_files(config: CountyConfig, county: County) -> Iterator[tuple[Path, date]]:
    """Yield each file that ``expire_lists`` will delete some day, with its list's last day of display."""
    package_reader = PackageReader(config)
    waiting = waiting_postings(config.root)
    for village in county.villages:
        for resource, until in _last_days(package_reader.read_package(village), package_reader, waiting):
            for path in _files_of(resource, config):
                yield path, until


def _last_days(
    package: Package, reader: PackageReader, waiting: Container[str]
) -> Iterator[tuple[Resource, date]]:
    """Yield each stored list that will be deleted some day, with the last day on which it is needed.

    The last day of a list is not known while one of its postings is ``waiting`` for a nightly run.
    """
    config = reader.config
    versions = ListVersions(config, reader)
    folder = config.display_path(config.settings.content / package.village.folder)
    awaited = {(line.item, line.stem) for line in package.publications if key_of(folder, line) in waiting}
    for stored in package.resources:
        if not stored.private_list.salt or stored.item.name_display.after != "totals":
            continue
        if (stored.item.name, stored.stem) in awaited:
            continue
        until = _last_display_day(package, stored)
        merged = merged_version(stored, package.publications, versions, config)
        if merged is stored:
            commitment = stored.private_list.commitment
            if commitment is None or versions.bound_by(stored, commitment) is None:
                continue
        elif merged is None or (until and merged.private_list.commitment and versions.is_committed(stored)):
            until = last_day_of_unmerged(stored, until, versions, config)
        else:
            # Deleting the list would lose an uncommitted edit, or totals that no commitment records.
            continue
        if until is not None:
            yield stored, until


def _files_of(resource: Resource, config: CountyConfig) -> list[Path]:
    suffixes = (Path(resource.path).suffix, SALT_SUFFIX)
    return [_private_file(config, resource.village, resource, suffix) for suffix in suffixes]


def _last_display_day(package: Package, resource: Resource) -> date | None:
    """Return a list's last day of display, if the register gives all its displays an end."""
    lines = [
        line
        for line in package.publications
        if (line.item, line.stem) == (resource.item.name, resource.stem)
        and line.kind != RegisterKind.NOTHING_TO_REPORT
    ]
    # A version that was corrected before anybody posted it will never be displayed.
    newest = max((line.attempt for line in postings_of(lines)), default=0)
    ends = [line.online_until for line in lines if line.posted_from or line.attempt >= newest]
    if not ends or None in ends:
        return None
    return max(end for end in ends if end is not None)


def _private_file(config: CountyConfig, village: Village, resource: Resource, suffix: str) -> Path:
    root = config.settings.private_content
    assert root is not None  # a private list was read from it
    path = root / village.folder / Path(*Path(resource.path).parts[-2:])
    return path.with_name(f"{resource.stem}{suffix}") if suffix == SALT_SUFFIX else path

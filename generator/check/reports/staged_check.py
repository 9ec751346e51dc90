"""Finds the errors that the next commit has or causes, in the records as they are staged."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.check.check_village import CheckedVillage
from generator.check.kept_versions import check_as_shown
from generator.core.config.county_config import CountyConfig
from generator.core.git.cat_file import BlobReader
from generator.core.git.queries import list_files_at, resolve_commit
from generator.core.values.finding import Finding
from generator.core.values.village import Village
from generator.privacy.allowlist import load_allowances
from generator.privacy.scan.scan_git import scan_staged
from generator.read.folders.find_files import County
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files
from generator.read.village_receipts import read_with_receipts


@dataclass(frozen=True, slots=True)
class StagedCheck:
    """The errors of the next commit, and its villages as they are staged."""

    errors: list[Finding]
    villages: list[CheckedVillage]
    # Checks a village as the last commit has it; returns None before the first commit.
    committed: Callable[[Village], CheckedVillage | None]


def check_staged(
    top: Path,
    paths: Sequence[Path],
    config: CountyConfig,
    county: County,
    villages: Sequence[Village],
    day: date,
) -> StagedCheck:
    """Find the errors of the staged ``paths``, and those in other files of ``villages`` that HEAD lacks."""

    @cache
    def committed(village: Village) -> CheckedVillage | None:
        return _checked_at(top, "HEAD", village, config, day) if resolve_commit(top, "HEAD") else None

    staged = set(map(config.display_path, paths))
    staged_errors = [
        finding for finding in county.findings if finding.is_error and finding.place.file in staged
    ]
    checked = [_checked_at(top, "", village, config, day) for village in villages]
    for village, errors in zip(villages, map(_errors, checked), strict=True):
        has_others = any(error.place.file not in staged for error in errors)
        before = committed(village) if has_others else None
        old = _errors(before) if before else []
        staged_errors += (error for error in errors if error.place.file in staged or error not in old)
    return StagedCheck(staged_errors, checked, committed)


def passes_privacy_scan(top: Path, config: CountyConfig, day: date) -> bool:
    """Return whether the staged files are free of personal data that would stop the commit."""
    allowlist = load_allowances(config.root)
    leaks = allowlist.keep(scan_staged(top), day, named=lambda file: config.display_path(top / file))
    return not any(leak.is_error for leak in leaks)


def _checked_at(top: Path, commit: str, village: Village, config: CountyConfig, day: date) -> CheckedVillage:
    """Check a village at ``commit``, "" being the staging area; its lists are those on disk."""
    content = config.settings.content.relative_to(top)
    with TemporaryDirectory() as copy, BlobReader(top, most=None, in_hook=True) as reader:
        for name, blob in list_files_at(top, commit, (content / village.folder).as_posix()):
            Path(copy, name).parent.mkdir(parents=True, exist_ok=True)
            Path(copy, name).write_bytes(reader.read(blob) or b"")
        settings = replace(config.settings, content=copy / content)
        of_copy = replace(config, root=copy / config.root.relative_to(top), settings=settings)
        listing = list_files(village, of_copy, copied_from=config.root)
        package, _stored = read_with_receipts(PackageReader(config), village, config, listing)
    return check_as_shown(package, config, day)


def _errors(checked: CheckedVillage) -> list[Finding]:
    return [finding for finding in checked.findings if finding.is_error or finding.code == "shown-withdrawn"]

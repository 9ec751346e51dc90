"""Finds the errors that the next commit has or causes, in the records as they are staged."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path
from tempfile import TemporaryDirectory

from generator._internal.checks.kept_versions import check_as_shown
from generator._internal.checks.receipt_checks import read_with_receipts
from generator._internal.config.county_config import CountyConfig
from generator._internal.git.cat_file import BlobReader
from generator._internal.git.queries import list_files_at, resolve_commit
from generator._internal.model.finding import Finding
from generator._internal.model.village import Village
from generator._internal.records.find_files import County, list_files
from generator._internal.records.package_reader import PackageReader


def staged_errors(
    top: Path,
    paths: Sequence[Path],
    config: CountyConfig,
    county: County,
    villages: Sequence[Village],
    day: date,
) -> Iterator[Finding]:
    """Yield the errors of the staged ``paths``, and those in other files of ``villages`` that HEAD lacks."""
    staged = set(map(config.display_path, paths))
    yield from (one for one in county.findings if one.is_error and one.place.file in staged)
    for village in villages:
        errors = _errors_at(top, "", village, config, day)
        has_others = any(one.place.file not in staged for one in errors) and resolve_commit(top, "HEAD")
        old = _errors_at(top, "HEAD", village, config, day) if has_others else []
        yield from (one for one in errors if one.place.file in staged or one not in old)


def _errors_at(top: Path, commit: str, village: Village, config: CountyConfig, day: date) -> list[Finding]:
    """Return a village's errors at ``commit``, "" being the staging area; its lists are those on disk."""
    content = config.settings.content.relative_to(top)
    with TemporaryDirectory() as copy, BlobReader(top, most=None, in_hook=True) as reader:
        for name, blob in list_files_at(top, commit, (content / village.folder).as_posix()):
            Path(copy, name).parent.mkdir(parents=True, exist_ok=True)
            Path(copy, name).write_bytes(reader.read(blob) or b"")
        settings = replace(config.settings, content=copy / content)
        listing = list_files(
            village, replace(config, root=copy / config.root.relative_to(top), settings=settings)
        )
        package, _stored = read_with_receipts(PackageReader(config), village, config, listing)
    findings = check_as_shown(package, config, day).findings
    return [finding for finding in findings if finding.is_error or finding.code == "shown-withdrawn"]

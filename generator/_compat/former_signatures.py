"""Functions of version 0.1 whose successors take other arguments; ``former_names.tsv`` refers to them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager
from datetime import date
from pathlib import Path
from typing import Any

from generator._internal.build.village_builder import obligation_summary
from generator._internal.checks.check_village import CheckedVillage
from generator._internal.config.county_config import CountyConfig
from generator._internal.formats.cells.grid import XML_LIMIT, Cell, Grid, Kind
from generator._internal.formats.office.zip_reader import ZipMembers
from generator._internal.formats.sheets import xlsx_details
from generator._internal.formats.sheets.xlsx_package import read_workbook_parts
from generator._internal.formats.text_piece import Limits
from generator._internal.history.corrections import published_corrections
from generator._internal.history.timeline import Timeline
from generator._internal.model.finding import Finding
from generator._internal.model.publication_log import LogEntry, days_of
from generator._internal.model.resource import Resource
from generator._internal.publish.http_client import LARGEST
from generator._internal.publish.log_file import LogFile
from generator._internal.publish.releases.precompress import gunzip
from generator._internal.publish.releases.release_folders import LOCK
from generator._internal.publish.verify import verify_commitments
from generator._internal.records.find_files import County
from generator._internal.records.package_reader import PackageReader
from generator._internal.site.downloads.data_package import ResourceFiles
from generator._internal.site.page_views import PeriodView
from generator._internal.site.village.period import period_page
from generator._internal.site.village_data import VillageData
from generator._internal.system.file_lock import file_lock


def begin(self: object, tasks: object, order: object) -> None:
    """Do nothing: executors no longer start before all jobs are known."""


def with_line(self: LogFile, entry: LogEntry) -> LogFile:
    return self.with_lines([entry])


def first_days(entries: Iterable[LogEntry]) -> dict[str, date]:
    listed = list(entries)
    dated = list(zip(listed, days_of(listed), strict=True))
    return {path: day for entry, day in reversed(dated) for path in entry.changes}


def with_log(timeline: Timeline, promises: CountyConfig) -> Timeline:
    """Return a county's timeline, whose parts carry each village's part of the publication log."""

    class LoggedTimeline(Timeline):
        def parted(self, folders: Iterable[str], shown: str) -> dict[str, Timeline]:
            return published_corrections.with_log(timeline.parted(folders, shown), promises)

    return LoggedTimeline(timeline.head, timeline.is_shallow, timeline.by_path)


def locked(target: Path, waiting: Callable[[], None]) -> AbstractContextManager[None]:
    return file_lock(target / LOCK, lambda _holder: waiting())


def unpacked(content: bytes, largest: int = LARGEST) -> bytes:
    return gunzip(content, largest) or b""


def verify_lists(intake: PackageReader, county: County) -> Iterator[Finding | None]:
    for village in county.villages:
        yield from verify_commitments.verify_lists(intake, village)


def summary_of(judgement: CheckedVillage) -> dict[str, Any]:
    return obligation_summary(judgement, sum(len(one.corrections) for one in judgement.obligations))


def period_view(book: VillageData, resource: Resource, *, digest: str, download: str) -> PeriodView:
    return period_page.period_view(book, resource, ResourceFiles((), (), download, digest))


def percent_cell(cell: Cell) -> Cell:
    return cell if cell.number is None else Cell(Kind.TEXT, f"{(cell.number * 100).normalize():f}%")


def column_index(letters: str) -> int:
    return (column_index(letters[:-1]) + 1) * 26 + ord(letters[-1]) - ord("A") if letters else -1


def read_structure(content: bytes) -> xlsx_details.WorkbookStructure:
    return xlsx_details.read_structure(_xlsx_parts(content))


def read_grids(content: bytes, structure: xlsx_details.WorkbookStructure) -> tuple[Grid, ...]:
    from generator._internal.formats.sheets import xlsx_file

    return xlsx_file.read_grids(_xlsx_parts(content), structure)


def _xlsx_parts(content: bytes) -> Mapping[str, bytes]:
    return read_workbook_parts(ZipMembers(content, Limits(unpacked_bytes=XML_LIMIT)))

"""Classifies a folder's files before the import: by village and period, and as duplicates."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from generator.core.values.finding import Finding
from generator.core.values.period import Period
from generator.core.values.village import Village
from generator.importer.documents.identify_document import identify_document, is_document_text
from generator.importer.documents.reading.text_source import SourceError, read_source
from generator.importer.recognise.draft_table import RecognisedWorkbook
from generator.importer.recognise.identity.path_parts import PathPart, read_part
from generator.importer.recognise.import_context import ImportContext
from generator.importer.recognise.recognise_tables import recognise_tables
from generator.importer.recognise.skipped_sheets import row_of_nothing
from generator.importer.recognise.table_identity import (
    CountyIndex,
    GivenIdentity,
    UnidentifiedTableError,
    village_of,
)
from generator.importer.workbooks.open_file import open_workbook
from generator.read.folders.source_file import read_bytes
from generator.read.formats.cells.grid import Grid, Workbook
from generator.read.formats.cells.title_dates import find_dates, period_of, times_of
from generator.read.formats.office.text_blocks import Paragraph

_TITLE_ROWS = 3
# The findings of a sheet that does not say of which year it is.
_UNDATED = frozenset({"sheet-period-absent", "sheet-date-year"})


@dataclass(frozen=True, slots=True)
class FolderFile:
    """A file to import: ``name`` is what the report calls it, ``folders`` are those it is in."""

    path: Path
    name: str
    folders: tuple[str, ...]

    def content(self) -> bytes | Finding:
        """Return the bytes, or why they cannot be read."""
        return read_bytes(str(self.path), self.name)


@dataclass(frozen=True, slots=True)
class SortedFile:
    """The classification of one file."""

    file: FolderFile
    given: GivenIdentity  # the identity that its folders suggest
    periods: Mapping[str, Period]  # by sheet, the period that its path suggests
    villages: tuple[Village, ...] = ()
    first_day: date = date.max
    digest: str = ""  # equal for files with the same content for the same villages and periods
    parts: tuple[PathPart, ...] = ()  # the parsed names on its path, against which the import checks it


def sort_file(file: FolderFile, given_identity: GivenIdentity, context: ImportContext) -> SortedFile:
    """Return a file with its village and period. Its errors are left for the import to report."""
    components = tuple(read_part(name, context.directory) for name in (*file.folders, file.path.stem))
    return replace(_sorted(file, components, given_identity, context), parts=components)


def _sorted(
    file: FolderFile, components: Sequence[PathPart], requested: GivenIdentity, context: ImportContext
) -> SortedFile:
    content = file.content()
    index = context.directory
    if isinstance(content, Finding):
        return SortedFile(file, requested, {})
    requested = _with_folders(requested, file, components)
    from_folders = replace(requested, village=requested.village or _village_of_folders(components))
    if is_document_text(file.name, content, index, requested.item):
        return _sorted_document(file, content, requested, from_folders, index)
    workbook = open_workbook(content, file.name)[0]
    recognised = recognise_tables(workbook, requested, context)
    # A sheet that names a village outside the county must not be given the village of its folder.
    is_foreign = any(finding.finding.code == "sheet-village-unknown" for finding in recognised.findings)
    given = requested if is_foreign else from_folders
    if given.village is not None and {draft.village for draft in recognised.drafts} != {given.village}:
        recognised = recognise_tables(workbook, given, context)
    periods = _periods_from_path(workbook, recognised, components)
    named = [
        *(draft.village for draft in recognised.drafts),
        *(sheet.village for sheet in recognised.trial_sheets),
    ]
    villages = tuple(dict.fromkeys(filter(None, (given.village, *named))))
    covered = [draft.period for draft in recognised.drafts]
    covered += periods.values()
    covered.sort(key=lambda period: period.start)
    # Equal files of which nothing was recognised may still be of different times.
    path_times = []
    if not covered:
        path_times = [(part.spans, sorted(part.months)) for part in components if part.spans or part.months]
    village_slugs = [village.slug for village in villages]
    period_texts = [period.text for period in covered]
    tables = [(draft.item.name, draft.slug) for draft in recognised.drafts]
    identity = (village_slugs, period_texts, path_times, tables)
    digest = _digest(identity, _cells(workbook) if recognised.drafts or periods else content)
    return SortedFile(file, given, periods, villages, covered[0].start if covered else date.max, digest)


def _with_folders(
    requested: GivenIdentity, file: FolderFile, components: Sequence[PathPart]
) -> GivenIdentity:
    """Return ``requested`` with the file's folders, divided after the last one that names a place."""
    places = [
        place for place, component in enumerate(components[:-1]) if component.villages or component.townships
    ]
    inner = max(places, default=0) + 1
    return replace(requested, folders=file.folders[inner:], outer_folders=file.folders[:inner])


def _periods_from_path(
    workbook: Workbook, recognised: RecognisedWorkbook, components: Sequence[PathPart]
) -> dict[str, Period]:
    """Return the period that the file's path gives to each sheet that does not state its own."""
    findings = [*recognised.findings, *(finding for draft in recognised.drafts for finding in draft.findings)]
    undated = {finding.sheet for finding in findings if finding.finding.code in _UNDATED}
    parsed_sheets = {draft.sheet for draft in recognised.drafts}
    for grid in workbook.grids:
        if grid.name not in parsed_sheets and row_of_nothing(grid) is not None:
            undated.add(grid.name)
    periods = {}
    for grid in workbook.grids:
        if grid.name in undated and (period := _period_of(components, grid)):
            periods[grid.name] = period
    return periods


def _sorted_document(
    file: FolderFile, content: bytes, given: GivenIdentity, from_folders: GivenIdentity, index: CountyIndex
) -> SortedFile:
    try:
        blocks = read_source(file.name, content, "")
        village_of(index, given, [block.text for block in blocks[:1] if isinstance(block, Paragraph)])
    except SourceError:
        blocks = ()
    except UnidentifiedTableError as error:
        from_folders = given if error.code == "sheet-village-unknown" else from_folders
    village = from_folders.village or identify_document(file.name, blocks, index)[1]
    villages = (village,) if village else ()
    return SortedFile(
        file, from_folders, {}, villages, digest=_digest([village.slug for village in villages], content)
    )


def _village_of_folders(components: Sequence[PathPart]) -> Village | None:
    """Return the village of the innermost folder, or else of the file; townships tell namesakes apart."""
    townships = {township for component in components for township in component.townships}
    candidates = (*reversed(components[:-1]), components[-1])
    named = next((component.villages for component in candidates if component.villages), ())
    villages = [village for village in named if not townships or village.township in townships]
    return villages[0] if len(villages) == 1 else None


def _period_of(components: Sequence[PathPart], grid: Grid) -> Period | None:
    """Return the one period that a sheet's titles and names leave, given the first year on its path."""
    years = ({day.year for span in component.spans for day in span} for component in components)
    year = next((min(named_years) for named_years in years if len(named_years) == 1), None)
    if year is None:
        return None
    rows = ([cell.text for cell in row if cell.text] for row in grid.rows[:_TITLE_ROWS])
    titles = [row[0] for row in rows if len(set(row)) == 1]
    dates = [
        *(component.dates for component in components),
        *map(find_dates, (f"{year}年", grid.name, *titles)),
    ]
    # A bare number below a year's folder is a month, as in 2023/03.xlsx.
    dates += (
        find_dates(f"{component.name}月")
        for component in components[1:]
        if component.name.isdecimal() and not component.spans
    )
    # Other years are left out here, so that the import names them as the cause.
    fitting = times_of([replace(mentions, years=(year,)) for mentions in dates], None).fitting
    if len(fitting) != 1 or fitting[0].start.year != year:
        return None
    months = next((component.months for component in reversed(components) if component.months), None)
    if months and fitting[0].kind == "year":  # 2021/1-6月.xlsx
        first, last = (Period.parse(f"{year}-{month:02d}") for month in (min(months), max(months)))
        return period_of((first.start, last.end)) or fitting[0]
    return fitting[0]


def _cells(workbook: Workbook) -> object:
    """Return what a workbook shows, which stays the same when it is saved again or in another format."""
    contents = []
    for grid in workbook.grids:
        hidden = map(sorted, (grid.hidden_rows, grid.hidden_columns))
        texts = [[cell.exact or cell.text for cell in row] for row in grid.rows]
        contents.append((texts, grid.is_hidden, *hidden, sorted(grid.struck), sorted(grid.red)))
    return contents


def _digest(*values: object) -> str:
    return hashlib.sha256(ascii(values).encode()).hexdigest()


def without_copies(files: Sequence[SortedFile]) -> tuple[list[SortedFile], dict[str, str]]:
    """Return the files to import, and for each copy the name of the file that stands for it."""
    originals: dict[str, SortedFile] = {}
    copies = {}
    # The shortest name is the original: a copy's name has 副本 or (1) added.
    for entry in sorted(files, key=lambda entry: (len(entry.file.name), entry.file.name)):
        original = originals.setdefault(entry.digest or entry.file.name, entry)
        if original is not entry:
            copies[entry.file.name] = original.file.name
    return list(originals.values()), dict(sorted(copies.items()))


def village_batches(files: Sequence[SortedFile]) -> Iterator[list[SortedFile]]:
    """Yield the files of one village at a time, oldest first; a file of several villages joins theirs."""
    joined: dict[str, frozenset[str]] = {}
    for entry in files:
        folders = frozenset().union(
            *(joined.get(village.folder, {village.folder}) for village in entry.villages)
        )
        joined |= dict.fromkeys(folders, folders)
    batches: dict[str, list[SortedFile]] = {}
    for entry in sorted(files, key=lambda entry: (entry.first_day, entry.file.name)):
        key = min(joined[entry.villages[0].folder]) if entry.villages else ""
        batches.setdefault(key, []).append(entry)
    yield from (batches[key] for key in sorted(batches, key=lambda key: (not key, key)))

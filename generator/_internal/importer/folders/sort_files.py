"""Classifies a folder's files before the import: by village and period, and as duplicates."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from generator._internal.formats.cells.grid import Grid, Workbook
from generator._internal.importer.documents.identify_document import identify_document, is_document_text
from generator._internal.importer.documents.reading.text_blocks import Paragraph
from generator._internal.importer.documents.reading.text_source import SourceError, read_source
from generator._internal.importer.read.open_file import open_workbook
from generator._internal.importer.recognise.identity.path_parts import PathPart, read_part
from generator._internal.importer.recognise.identity.table_identity import (
    CountyIndex,
    GivenIdentity,
    UnidentifiedTableError,
    village_of,
)
from generator._internal.importer.recognise.identity.title_dates import find_dates, period_of, times_of
from generator._internal.importer.recognise.import_context import ImportContext
from generator._internal.importer.recognise.recognise_tables import recognise_tables
from generator._internal.importer.recognise.skipped_sheets import row_of_nothing
from generator._internal.model.finding import Finding
from generator._internal.model.period import Period
from generator._internal.model.village import Village
from generator._internal.records.source_file import read_bytes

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
    """What a first reading shows of a file.

    ``given`` is what its folders add to what it says itself, ``periods`` likewise for single sheets.
    Both are proposals, which the import compares with all ``parts`` of the path.
    Files with one ``digest`` hold the same for the same villages and periods.
    """

    file: FolderFile
    given: GivenIdentity
    periods: Mapping[str, Period]
    villages: tuple[Village, ...] = ()
    first_day: date = date.max
    digest: str = ""
    parts: tuple[PathPart, ...] = ()


def sort_file(file: FolderFile, given_identity: GivenIdentity, context: ImportContext) -> SortedFile:
    """Return whose and of what time a file is; what is wrong with it is left for the import to report."""
    parts = tuple(read_part(name, context.directory) for name in (*file.folders, file.path.stem))
    return replace(_sorted(file, parts, given_identity, context), parts=parts)


def _sorted(
    file: FolderFile, parts: Sequence[PathPart], given_identity: GivenIdentity, context: ImportContext
) -> SortedFile:
    content, index = file.content(), context.directory
    if isinstance(content, Finding):
        return SortedFile(file, given_identity, {})
    places = [place for place, part in enumerate(parts[:-1]) if part.villages or part.townships]
    inner = max(places, default=0) + 1
    given_identity = replace(given_identity, folders=file.folders[inner:], outer_folders=file.folders[:inner])
    filed = replace(given_identity, village=given_identity.village or _village_of_folders(parts))
    if is_document_text(file.name, content, index, given_identity.item):
        return _sorted_document(file, content, given_identity, filed, index)
    workbook = open_workbook(content, file.name)[0]
    found = recognise_tables(workbook, given_identity, context)
    # A sheet that names a village which the county lacks is not the folder's village for lying there.
    is_foreign = any(finding.finding.code == "sheet-village-unknown" for finding in found.findings)
    given = given_identity if is_foreign else filed
    if given.village is not None and {d.village for d in found.drafts} != {given.village}:
        found = recognise_tables(workbook, given, context)
    findings = [*found.findings, *(finding for draft in found.drafts for finding in draft.findings)]
    undated = {finding.sheet for finding in findings if finding.finding.code in _UNDATED}
    drafted = {draft.sheet for draft in found.drafts}
    undated |= {g.name for g in workbook.grids if g.name not in drafted and row_of_nothing(g) is not None}
    periods = {
        g.name: period for g in workbook.grids if g.name in undated and (period := _period_of(parts, g))
    }
    villages = tuple(dict.fromkeys(filter(None, (given.village, *(d.village for d in found.drafts)))))
    covered = sorted([*(draft.period for draft in found.drafts), *periods.values()], key=lambda p: p.start)
    identity = (
        [v.slug for v in villages],
        [p.text for p in covered],
        # Equal files of which nothing was recognised may still be of different times.
        [(p.spans, sorted(p.months)) for p in parts if not covered and (p.spans or p.months)],
        [(d.item.name, d.slug) for d in found.drafts],
    )
    digest = _digest(identity, _cells(workbook) if found.drafts or periods else content)
    return SortedFile(file, given, periods, villages, covered[0].start if covered else date.max, digest)


def _sorted_document(
    file: FolderFile, content: bytes, given: GivenIdentity, filed: GivenIdentity, index: CountyIndex
) -> SortedFile:
    try:
        blocks = read_source(file.name, content, "")
        village_of(index, given, [block.text for block in blocks[:1] if isinstance(block, Paragraph)])
    except SourceError:
        blocks = ()
    except UnidentifiedTableError as error:
        filed = given if error.code == "sheet-village-unknown" else filed
    village = filed.village or identify_document(file.name, blocks, index)[1]
    villages = (village,) if village else ()
    return SortedFile(file, filed, {}, villages, digest=_digest([v.slug for v in villages], content))


def _village_of_folders(parts: Sequence[PathPart]) -> Village | None:
    """Return the village of the innermost folder, or else of the file; townships tell namesakes apart."""
    townships = {township for part in parts for township in part.townships}
    named = next((part.villages for part in (*reversed(parts[:-1]), parts[-1]) if part.villages), ())
    villages = [village for village in named if not townships or village.township in townships]
    return villages[0] if len(villages) == 1 else None


def _period_of(parts: Sequence[PathPart], grid: Grid) -> Period | None:
    """Return the one period that a sheet's titles and names leave, given the first year on its path."""
    years = ({day.year for span in part.spans for day in span} for part in parts)
    year = next((min(found) for found in years if len(found) == 1), None)
    if year is None:
        return None
    rows = ([cell.text for cell in row if cell.text] for row in grid.rows[:_TITLE_ROWS])
    titles = [row[0] for row in rows if len(set(row)) == 1]
    dates = [*(part.dates for part in parts), *map(find_dates, (f"{year}年", grid.name, *titles))]
    # 2023/03.xlsx
    dates += (find_dates(f"{part.name}月") for part in parts[1:] if part.name.isdecimal() and not part.spans)
    # Other years are left out here, so that the import names them as the cause.
    fitting = times_of([replace(found, years=(year,)) for found in dates], None).fitting
    if len(fitting) != 1 or fitting[0].start.year != year:
        return None
    months = next((part.months for part in reversed(parts) if part.months), None)
    if months and fitting[0].kind == "year":  # 2021/1-6月.xlsx
        first, last = (Period.parse(f"{year}-{month:02d}") for month in (min(months), max(months)))
        return period_of((first.start, last.end)) or fitting[0]
    return fitting[0]


def _cells(workbook: Workbook) -> object:
    """Return what a workbook shows, which stays the same when it is saved again or in another format."""
    shown = []
    for grid in workbook.grids:
        marks = map(sorted, (grid.hidden_rows, grid.hidden_columns))
        texts = [[cell.exact or cell.text for cell in row] for row in grid.rows]
        shown.append((texts, grid.is_hidden, *marks, sorted(grid.struck), sorted(grid.red)))
    return shown


def _digest(*facts: object) -> str:
    return hashlib.sha256(ascii(facts).encode()).hexdigest()


def without_copies(files: Sequence[SortedFile]) -> tuple[list[SortedFile], dict[str, str]]:
    """Return the files to import, and for each copy the name of the file that stands for it."""
    originals: dict[str, SortedFile] = {}
    copies = {}
    # 副本 and (1) make a name longer.
    for entry in sorted(files, key=lambda entry: (len(entry.file.name), entry.file.name)):
        original = originals.setdefault(entry.digest or entry.file.name, entry)
        if original is not entry:
            copies[entry.file.name] = original.file.name
    return list(originals.values()), dict(sorted(copies.items()))


def village_batches(files: Sequence[SortedFile]) -> Iterator[list[SortedFile]]:
    """Yield the files of one village at a time, oldest first; a file of several villages joins theirs."""
    joined: dict[str, frozenset[str]] = {}
    for entry in files:
        folders = frozenset().union(*(joined.get(v.folder, {v.folder}) for v in entry.villages))
        joined |= dict.fromkeys(folders, folders)
    batches: dict[str, list[SortedFile]] = {}
    for entry in sorted(files, key=lambda entry: (entry.first_day, entry.file.name)):
        key = min(joined[entry.villages[0].folder]) if entry.villages else ""
        batches.setdefault(key, []).append(entry)
    yield from (batches[key] for key in sorted(batches, key=lambda key: (not key, key)))

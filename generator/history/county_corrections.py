"""Collects the corrections and the new records of all villages in a span of days."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from generator.checks.check_village import CheckedVillage
from generator.checks.obligations import PUBLISHED
from generator.config.county_config import CountyConfig
from generator.diff.file_diff import FileChanges, TableChange
from generator.diff.manual_changes import MONEY_ROLES, weight_of
from generator.diff.table_diff import RowAt, RowChange
from generator.diff.text_table import ZERO, cell_number
from generator.history.public_versions import public_versions, record_of
from generator.history.published_corrections import read_corrections, with_log
from generator.history.record_corrections import Correction
from generator.history.register_corrections import corrected_lines, with_register
from generator.history.shown_corrections import with_shown
from generator.history.timeline import Timeline, read_timeline
from generator.model.publication_log import SET_UP
from generator.model.resource import Package
from generator.model.village import Village
from generator.readers.find_files import walk_county
from generator.readers.package_reader import PackageReader

_MONEY = "元"


@dataclass(frozen=True, slots=True)
class CountyCorrection:
    """One correction of ``village``: ``money`` is how much it moved, in 元, rows added up.

    ``published`` is the day on which the record was first public, None where nobody noted it.
    """

    village: Village
    correction: Correction
    money: Decimal
    published: date | None


@dataclass(frozen=True, slots=True)
class NewRecord:
    """A record that ``village`` published for the first time."""

    village: Village
    title: str
    path: str
    day: date


@dataclass(frozen=True, slots=True)
class CountyCorrections:
    """What was corrected from ``first`` to ``last``, most money first, and what was new, in order of day.

    ``is_shallow`` tells that the history was cut off, and older corrections cannot be seen.
    """

    county: str
    first: date
    last: date
    corrections: tuple[CountyCorrection, ...]
    new: tuple[NewRecord, ...]
    is_shallow: bool = False

    @property
    def money(self) -> Decimal:
        """Return how much money all corrections moved."""
        return sum((one.money for one in self.corrections), ZERO)

    def is_new(self, one: CountyCorrection) -> bool:
        """Return whether a record was published and corrected within the same span."""
        return one.published is not None and self.first <= one.published <= self.last


def read_county_corrections(
    config: CountyConfig, span: tuple[date, date], as_of: date, below: Collection[str] = ()
) -> CountyCorrections:
    """Return what was corrected and what was new in a span of days, both included.

    ``below`` are the paths to look at, all where none is named. What is not committed yet is dated ``as_of``.
    """
    first, last = span
    content = config.settings.content
    shown = config.shown(content)
    villages = walk_county(config).villages
    timeline = read_timeline(content, shown)
    parts = with_log(timeline.parted([village.folder for village in villages], shown), config)
    reader = PackageReader(config, reads_tables=False)
    corrections: list[CountyCorrection] = []
    new: list[NewRecord] = []
    for village in villages:
        package, own = reader.read_package(village), _with_gone(parts[village.folder], timeline)
        published = _first_days(package, own, as_of)
        unchecked = CheckedVillage(package, (), as_of, None)
        found = with_shown(read_corrections(unchecked, own, config), own.logged, unchecked, config)
        for one in with_register(found, corrected_lines(package, config)).entries:
            if first <= one.since <= last and _is_below(_place_of(one, village, shown), below):
                day = published.get(record_of(one.path))
                corrections.append(CountyCorrection(village, one, money_of(one), day))
        new += [
            NewRecord(village, resource.title, resource.path, day)
            for resource in package.resources
            if (day := published.get(record_of(resource.path))) is not None
            and first <= day <= last
            and _is_below(resource.path, below)
        ]
    corrections.sort(key=lambda one: (-one.money, one.correction.since, one.correction.path))
    new.sort(key=lambda one: (one.day, one.path))
    title = config.settings.county_name
    return CountyCorrections(title, first, last, tuple(corrections), tuple(new), timeline.is_shallow)


def _with_gone(timeline: Timeline, whole: Timeline) -> Timeline:
    """Return a village's timeline, extended by every file that the publication log assigns to it.

    A township's office inherits the files of deleted villages.
    """
    logged_paths = {
        shown.path for versions in public_versions(timeline.logged).values() for shown in versions
    }
    inherited = {path: whole.of(path) for path in logged_paths if path not in timeline.by_path}
    return replace(timeline, by_path={**timeline.by_path, **inherited})


def _place_of(correction: Correction, village: Village, shown: str) -> str:
    """Return the path under which a correction is asked for; one of the set-up counts for each village."""
    return f"{shown}/{village.folder}" if correction.path == SET_UP else correction.path


def _is_below(path: str, folders: Collection[str]) -> bool:
    return not folders or any(path == folder or path.startswith(f"{folder}/") for folder in folders)


def _first_days(package: Package, timeline: Timeline, as_of: date) -> dict[str, date]:
    """Return by record when it was first public, by the publication log or else by the village's register."""
    found = {record: versions[0].day for record, versions in public_versions(timeline.logged).items()}
    paths = {(resource.item.name, resource.stem): record_of(resource.path) for resource in package.resources}
    for line in package.publications:
        record, day = paths.get((line.item, line.stem)), line.posted_from
        if record is not None and line.kind == PUBLISHED and day is not None and day <= as_of:
            found[record] = min(found.get(record, day), day)
    return found


def money_of(correction: Correction) -> Decimal:
    """Return how much money, in 元, a correction moved: of a file taken away, all that stood in it."""
    if correction.shown is not None:
        return correction.shown.money
    return correction.list_money or sum(map(_moved, _tables(correction.changes, correction.gone)), ZERO)


def _tables(*changes: FileChanges) -> Iterator[TableChange]:
    for change in changes:
        yield from change.tables


def _moved(table: TableChange) -> Decimal:
    entered, difference, schema = table.entered, table.difference, table.schema
    rows: list[RowAt | RowChange] = [*entered.added, *entered.removed, *entered.changed]
    if any(field.role in MONEY_ROLES for field in schema.fields):
        return sum((weight_of(row, difference, schema) for row in rows), ZERO)
    # A table that has only balances, such as debts, counts by its largest balance.
    money = {field.name for field in schema.fields if field.unit == _MONEY}
    return sum((_largest(row, difference.columns.names, money) for row in rows), ZERO)


def _largest(row: RowAt | RowChange, names: Collection[str], money: Collection[str]) -> Decimal:
    if isinstance(row, RowChange):
        cells = [(cell.column, cell.before, cell.after) for cell in row.cells]
    else:
        cells = [(name, "", text) for name, text in zip(names, row.cells, strict=True)]
    moved = (abs(cell_number(new) - cell_number(old)) for name, old, new in cells if name in money)
    return max(moved, default=ZERO)

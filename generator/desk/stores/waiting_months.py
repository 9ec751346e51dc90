"""Finds the submissions that a new month's opening balance rests on, and that are not approved.

For example, if March still waits for review when April is uploaded, April must continue from the submitted
March, and not from the published February.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from generator.check.derived_cells import complete_package
from generator.core.config.folder_names import in_own_folder
from generator.core.values.resource import Package
from generator.core.values.village import Village
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.stores.table_location import TablePath, parse_table_path
from generator.desk.submission_service import (
    GitRefusedError,
    Submission,
    SubmissionService,
)
from generator.importer.recognise.last_balances import closings_in
from generator.importer.staging.preview_checks import StagedTable, with_staged
from generator.read.folders.find_files import LEDGER
from generator.read.folders.stored_files import item_of_path


@dataclass(frozen=True, slots=True)
class WaitingMonths:
    """A county's ledgers that are handed in; ``paths`` are always those of one upload or submission."""

    office: SubmissionService
    snapshot: CountySnapshot
    package_of: Callable[[Village], Package]

    def beside(self, paths: Collection[str], among: Iterable[Submission] | None = None) -> list[Submission]:
        """Return the submissions of other months of the same ledgers; by default, those that wait."""
        ledgers = (in_own_folder(path) for path in paths if item_of_path(path) == LEDGER)
        folders = tuple(path[: path.rindex("/") + 1] for path in ledgers)
        # Without git nothing can be submitted, but a sheet can still be checked.
        with suppress(GitRefusedError):
            among = self.office.waiting() if among is None and folders else among
        related = []
        for submission in among or ():
            has_same_ledger = any(in_own_folder(path).startswith(folders) for path in submission.paths)
            if has_same_ledger and set(submission.paths).isdisjoint(paths):
                related.append(submission)
        return related

    def before(
        self, paths: Collection[str], among: Iterable[Submission] | None = None
    ) -> Iterator[tuple[Submission, Village, list[StagedTable]]]:
        """Yield each submission that decides a new month's opening balance, with its village and ledgers."""
        others = self.beside(paths, among)
        if not others:
            return
        ours = [month for path in paths if (month := self._month(path))]
        for other in others:
            versions = self.office.details.tables_of(other.name)
            theirs = []
            for path, _now, text in versions:
                if text and (month := self._month(path)):
                    theirs.append((month, text))
            tables = [month.staged(text) for month, text in theirs]
            if theirs and _rests_on(ours, tables, self.package_of(theirs[0][0].village)):
                yield other, theirs[0][0].village, tables

    def tables_before(self, paths: Collection[str]) -> dict[Village, tuple[StagedTable, ...]]:
        """Return the waiting ledgers against which each village's new months are checked."""
        by_village: dict[Village, tuple[StagedTable, ...]] = {}
        for _other, village, tables in self.before(paths):
            by_village[village] = (*by_village.get(village, ()), *tables)
        return by_village

    def _month(self, path: str) -> TablePath | None:
        location = parse_table_path(path, self.snapshot)
        return location if location and location.item.name == LEDGER else None


def _rests_on(ours: Sequence[TablePath], tables: Sequence[StagedTable], package: Package) -> bool:
    package = replace(package, resources=tuple(package.of_item(LEDGER)))
    published = {resource.stem for resource in package.resources}
    new = (
        location
        for location in ours
        if location.village == package.village and location.stem not in published
    )
    month = min(new, key=lambda table_path: table_path.period.start, default=None)
    if month is None or any(table.period.end >= month.period.start for table in tables):
        return False
    return _opening(month, package) != _opening(month, with_staged(package, tables, ()))


def _opening(month: TablePath, package: Package) -> object:
    """Return the last day of the books before ``month``, and their balances on it."""
    ends = (resource.period.end for resource in package.resources if resource.period.end < month.period.start)
    closings = closings_in(lambda _village: complete_package(package))
    return max(ends, default=None), closings(month.village, month.item, month.period)

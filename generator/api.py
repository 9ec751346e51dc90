"""Python API: a county's records as typed tables, checked and built from a program or a notebook.

    from datetime import date
    from generator.api import open_county

    county = open_county("my-county")
    for table in county.tables("finance"):
        print(table.village.name, table.period, sum(row["支出"] or 0 for row in table))

What stands in ``__all__`` keeps its names and its meaning from one version to the next.
"""

from __future__ import annotations

import warnings
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

from generator._compat.former_members import add_former_members
from generator._internal.checks.arithmetic.derived_cells import complete_package
from generator._internal.config.county_config import CountyConfig, load_config
from generator._internal.messages import _
from generator._internal.model.finding import Finding, SetupError
from generator._internal.model.resource import Package, Resource
from generator._internal.model.village import Village
from generator._internal.records.find_files import walk_county
from generator._internal.records.package_reader import PackageReader

if TYPE_CHECKING:
    from generator._internal.build.build_report import BuildReportOfDicts
    from generator._internal.reports.county_check import CheckResult
    from generator._internal.reports.finding_store import FindingDicts

__all__ = ["CountyRecords", "RecordTable", "SetupError", "Village", "open_county"]

# What these classes return has the members that it had in released versions, too.
add_former_members()


def open_county(root: str | Path) -> CountyRecords:
    """Return the county whose repository is ``root``; raises SetupError when it is not set up.

    A plain clone will do: it has every record but the lists of persons.
    """
    return CountyRecords(load_config(Path(root).resolve(), needs_private=False))


class CountyRecords:
    """A county's records. Each village's files are read when they are first asked for, and kept."""

    def __init__(self, config: CountyConfig) -> None:
        self._config = config
        self._reader = PackageReader(config)
        self._packages: dict[str, Package] = {}

    @property
    def items(self) -> dict[str, str]:
        """The Chinese title of every item that can be disclosed, by its name."""
        return {item.name: item.title for item in self._config.catalogue.latest()}

    @cached_property
    def villages(self) -> Mapping[str, Village]:
        """Every village and office, by its slug."""
        return {village.slug: village for village in walk_county(self._config).villages}

    def tables(self, item: str = "", *, village: str = "", period: str = "") -> Iterator[RecordTable]:
        """Yield the tables of an item (``finance`` or ``财务收支``), of one village, of one period.

        What is left out means all. Raises KeyError for an item or a village that there is not.
        """
        named = {word: name for name, title in self.items.items() for word in (name, title)}
        name = named[item] if item else ""
        if (
            name
            and self._config.settings.lacks_lists
            and self._config.catalogue.versions[name][-1].is_private
        ):
            # No table must not be read as no payment.
            warnings.warn(_("这里没有名单的仓库，读不到{item}").format(item=self.items[name]), stacklevel=2)
        for slug in [self.villages[village].slug] if village else self.villages:
            for resource in self._package(slug).resources:
                if name in ("", resource.item.name) and period in ("", resource.period.text):
                    yield RecordTable(resource)

    def table(self, item: str, *, village: str, period: str) -> RecordTable:
        """Return one table; raises LookupError when it is not there, or is several."""
        found = list(self.tables(item, village=village, period=period))
        if len(found) != 1:
            raise LookupError(
                _("{village} {period} 的 {item} 有 {count} 张表").format(
                    village=village, period=period, item=item, count=len(found)
                )
            )
        return found[0]

    def check(self, as_of: date, *, workers: int = 1) -> CheckResult[FindingDicts]:
        """Return all that ``cunwu check`` finds in the records as on ``as_of``."""
        from generator._internal.reports.county_check import CheckResult, check_county
        from generator._internal.reports.finding_store import FindingDicts

        result = check_county(self._config.root, as_of=as_of, workers=workers)
        return CheckResult(FindingDicts(result.findings), result.villages, result.rows)

    def build(self, as_of: date, *, workers: int = 1) -> BuildReportOfDicts:
        """Write the sites into ``site/`` below the county's root, as ``cunwu build`` does."""
        from generator._internal.build.build_county import run_build
        from generator._internal.build.build_paths import BuildPaths
        from generator._internal.build.build_report import BuildReportOfDicts

        root = self._config.root
        return BuildReportOfDicts.of(run_build(root, BuildPaths.below(root), as_of=as_of, workers=workers))

    def _package(self, slug: str) -> Package:
        if slug not in self._packages:
            self._packages[slug] = complete_package(self._reader.read_package(self.villages[slug]))
        return self._packages[slug]


@dataclass(frozen=True, slots=True)
class RecordTable:
    """One table of one village: its rows are mappings from column to typed cell.

    Money is ``Decimal``, a day is ``date``, and an empty cell is None. A cell that cannot be read is None
    too, and one of ``findings`` reports it.
    """

    resource: Resource

    @property
    def village(self) -> Village:
        """Whose table it is."""
        return self.resource.village

    @property
    def item(self) -> str:
        """The item's name, such as ``finance``."""
        return self.resource.item.name

    @property
    def period(self) -> str:
        """The period as its file is named: ``2026-09``, ``2026Q3``, ``2026``."""
        return self.resource.period.text

    @property
    def title(self) -> str:
        """What a villager calls it."""
        return self.resource.title

    @property
    def path(self) -> str:
        """Its file, from the county's root."""
        return self.resource.path

    @property
    def findings(self) -> tuple[Finding, ...]:
        """What is wrong in it."""
        return self.resource.findings

    @property
    def parts(self) -> Mapping[str, list[dict[str, Any]]]:
        """The lists of a document, such as an election's candidates, by their names; a table has none."""
        return {name: list(table.records()) for name, table in self.resource.parts.items()}

    def __iter__(self) -> Iterator[dict[str, Any]]:
        """Yield the rows from top to bottom."""
        return self.resource.table.records()

    def __len__(self) -> int:
        """Return how many rows there are."""
        return len(self.resource.table)

    def to_pandas(self) -> Any:
        """Return the rows as a pandas DataFrame; money stays ``Decimal``, so that sums are exact."""
        return import_module("pandas").DataFrame(dict(self.resource.table.values))

    def to_polars(self) -> Any:
        """Return the rows as a polars DataFrame."""
        columns = {name: list(cells) for name, cells in self.resource.table.values.items()}
        return import_module("polars").DataFrame(columns, strict=False)

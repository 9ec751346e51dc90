"""Recognises a change that only repeats the balances and sums of other tables, as ``cunwu carry`` writes.

The comparison alone cannot tell this if the original correction was published earlier or is in another item.
"""

from __future__ import annotations

from decimal import Decimal
from functools import cached_property

from generator.check.arithmetic.cross_table import CrossTotal
from generator.check.calendar.obligations import nil_lines
from generator.check.derived_cells import complete_as_shown
from generator.compare.changes.record_change import ChangeKind, RecordChange
from generator.compare.changes.rows.text_table import are_readable, cell_number
from generator.core.config.county_config import CountyConfig
from generator.core.values.period import Period, read_stem
from generator.core.values.village import Village
from generator.read.package_reader import PackageReader

# A cell's column, line number and amount.
_Figure = tuple[str, int, Decimal | None]


class CarriedFigures:
    """The figures that can be computed in a village's tables. The village is read only if necessary."""

    def __init__(self, village: Village, config: CountyConfig) -> None:
        self._village = village
        self._config = config

    def explain(self, change: RecordChange) -> bool:
        """Return whether every changed cell now holds its computed value."""
        item = change.subject.item
        if (
            item is None
            or change.kind is not ChangeKind.CHANGED
            or change.meanings
            or len(change.rows.tables) != 1
        ):
            return False
        difference = change.rows.tables[0].difference
        if difference.removed or difference.columns.is_changed:
            return False
        # A statement gains a row when its ledgers gain a category. Any other new row is an entry.
        if difference.added and not item.has_check(CrossTotal):
            return False
        derived = {field.name for field in item.schema.fields if field.is_derived}
        written: set[_Figure] = set()
        for row in difference.changed:
            for cell in row.cells:
                if cell.column not in derived or not are_readable(cell.before, cell.after):
                    return False
                written.add((cell.column, row.after.line, cell_number(cell.after)))
        computed = self._computed.get(change.key, set())
        lines = {line for _column, line, amount in computed if amount is not None}
        return written <= computed and all(row.line in lines for row in difference.added)

    @cached_property
    def _computed(self) -> dict[str, set[_Figure]]:
        package = PackageReader(self._config).read_package(self._village)

        def empty_periods(item: str) -> set[tuple[Period, str]]:
            return {read_stem(line.stem) for line in nil_lines(package, item)}

        return {
            resource.path: {
                (column, resource.table.lines[row], amount) for (column, row), amount in amounts.items()
            }
            for resource, amounts in complete_as_shown(package.resources, empty_periods)
        }

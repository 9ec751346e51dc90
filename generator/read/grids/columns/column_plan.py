"""The mapping from a table's columns to schema fields, while it is built and once it is final.

A block is one of the tables that stand side by side under one header row; most sheets have only one. A label
(``HeadingLabel``) is the heading of one column.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import Any

from generator.core.language import _, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import Field
from generator.core.values.surnames import SURNAMES
from generator.read.formats.cells.grid import Cell, Grid, column_name
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import folded, normalise_label
from generator.read.formats.cells.quoting import quoted_heading, typed
from generator.read.formats.cells.title_dates import find_dates, times_of
from generator.read.formats.cells.units import MEASURES, money_factor
from generator.read.grids.answers import Answers
from generator.read.grids.cell_findings import HIDDEN, CellFinding, FindingFactory, SkippedCells
from generator.read.grids.columns.column_contents import ColumnCells
from generator.read.grids.columns.listed_columns import listed_columns
from generator.read.grids.heading.header_rows import HeadingLabel, MappedColumn, TableBlock
from generator.read.grids.heading.split_tables import SheetTable

_QUARTER = lazy_regex("(?<![A-Za-z0-9])[Qq]([1-4])(?![0-9])")


@dataclass(slots=True)
class ColumnPlan:
    """The result of mapping a table's columns to schema fields, with the findings of that step."""

    blocks: list[TableBlock] = field(default_factory=list)
    findings: list[CellFinding] = field(default_factory=list)
    # The rows and columns that are not read, with the reasons.
    skipped: list[SkippedCells] = field(default_factory=list)
    # The field for row numbers. ``numbered`` is that field too, if its values must be generated.
    serial: Field | None = None
    numbered: Field | None = None
    # Values that a heading implies for all rows: 面积（亩） (area in mu) gives the unit.
    stated: dict[str, str] = field(default_factory=dict)
    # Virtual columns, to the right of the sheet, for fields that the sheet lacks.
    added: dict[int, Field] = field(default_factory=dict)
    # The names of the sheet and the file.
    around: tuple[str, ...] = ()
    # The rows and cells of a column that states each row's currency.
    currencies: list[tuple[int, str]] = field(default_factory=list)
    # Replacements for the sheet's cells by row and column, for example to join a split voucher number.
    cells: dict[tuple[int, int], Cell] = field(default_factory=dict)
    # The rows to skip.
    passed: set[int] = field(default_factory=set)
    # Field values from section headings, by row and the block's first column.
    label_values: dict[tuple[int, int], dict[str, str]] = field(default_factory=dict)
    # By field, the names that lines such as "Account: Cash" give the table, or its last section.
    labelled: dict[str, str] = field(default_factory=dict)
    # Village names from section headings, by row.
    villages: dict[int, str] = field(default_factory=dict)
    # The field of every heading, or "" if the column has no field of its own.
    headings: dict[str, str] = field(default_factory=dict)
    # A single amount column in which only convention says that a minus is money out.
    signed_amount: HeadingLabel | None = None
    # By row, the account that an entry of a voucher register was booked against; "" if the voucher does not
    # show which.
    other_accounts: dict[int, str] = field(default_factory=dict)
    # The fields that no heading names, and that captions or arithmetic fill.
    inferred: set[str] = field(default_factory=set)
    # The groups that the rows' addresses name, by row; "" if an address names none.
    address_groups: dict[int, str] = field(default_factory=dict)

    @property
    def columns(self) -> list[MappedColumn]:
        """Return the mapped columns of all blocks."""
        return [column for block in self.blocks for column in block.columns]


def _by_position(label: HeadingLabel) -> HeadingLabel:
    """Name a column by its letter ("column C"), for use when its heading may be a person's name."""
    return label._replace(upper="", lower=f"{column_name(label.column)}列", original="")


@dataclass
class BlockDraft:
    """The column mapping of one block while it is being built.

    Each of ``labels`` is mapped (in ``columns``), undecided (in ``unplaced``), or ignored.
    """

    grid: Grid
    table: SheetTable
    # Matches headings to fields.
    vocabulary: Vocabulary
    reporter: FindingFactory
    plan: ColumnPlan
    answers: Answers
    # The first and last day of the period.
    span: tuple[date, date] | None
    # The block's first and last column.
    first: int
    last: int
    labels: Sequence[HeadingLabel]
    columns: list[MappedColumn] = field(default_factory=list)
    unplaced: list[HeadingLabel] = field(default_factory=list)
    # The fields that get their values without a column.
    supplied: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        """Number duplicate headings, as in 第2个金额 (2nd amount), so that the clerk can map each one."""
        counts = Counter(label.text for label in self.labels)
        seen = Counter[str]()
        # The numbered form of each duplicate heading, by column.
        self.twins: dict[int, HeadingLabel] = {}
        for label in (label for label in self.labels if counts[label.text] > 1):
            seen[label.text] += 1
            self.twins[label.column] = label._replace(upper=f"第{seen[label.text]}个{label.upper}")
        answered = {
            index: twin for index, twin in self.twins.items() if self.vocabulary.answer(twin.text) is not None
        }
        # A heading that no message may quote is mapped by its position, as in C列 (column C).
        if self.vocabulary.confirmed:
            for label in self.labels:
                words = (label.upper, label.lower)
                placed = _by_position(label)
                is_known = self.vocabulary.field_of(*words) or self.vocabulary.personal_kind(*words)
                if (
                    self.vocabulary.is_confirmed("", placed.text)
                    and not is_known
                    and self.heading(label) == translate_message(HIDDEN)
                ):
                    answered[label.column] = placed
        self.labels = [answered.get(label.column, label) for label in self.labels]

    @cached_property
    def cells(self) -> ColumnCells:
        """Return the cached texts and numbers of this table's columns."""
        return ColumnCells(self.grid, self.table.rows, self.first, self.last)

    @property
    def above(self) -> list[str]:
        """Return the titles above the table, nearest first, then the sheet and file names."""
        rows = (self.grid.rows[row][self.first : self.last + 1] for row in reversed(self.table.title_rows))
        texts = [cell.text for cells in rows for cell in cells if not cell.is_blank]
        return [*texts, *reversed(self.table.titles), *self.plan.around]

    @property
    def is_of_payments(self) -> bool:
        """Return whether the table lists payments to individual people."""
        return all(self.vocabulary.schema.name_of(role) for role in ("person", "amount"))

    @property
    def span_word(self) -> str:
        """Return 月 (month), 季 (quarter) or 年 (year) for the length of the table's period, else ""."""
        if self.span is None:
            return ""
        first, last = self.span
        # The key is the number of months from the first month to the last.
        return {0: "月", 2: "季", 11: "年"}.get(12 * (last.year - first.year) + last.month - first.month, "")

    def labels_of(self, name: str | None) -> list[HeadingLabel]:
        """Return the headings of the columns that are mapped to the field ``name``."""
        indexes = {column.index for column in self.columns if column.field.name == name}
        return [label for label in self.labels if label.column in indexes]

    def in_role(self, role: str) -> HeadingLabel | None:
        """Return the heading of the first column that is mapped to the field with ``role``, or None."""
        return next(iter(self.labels_of(self.vocabulary.schema.name_of(role))), None)

    def take(self, label: HeadingLabel, column: Field, heading: str = "") -> None:
        """Map a column to a field; ``heading`` replaces the sheet's heading text if given."""
        self.release(label)
        unit = label.unit
        factor = money_factor(unit.partition("/")[0]) if unit and column.unit == "元" else None
        self.columns.append(MappedColumn(label.column, heading or label.text, column, factor))

    def release(self, label: HeadingLabel) -> None:
        """Remove a column from both the mapped and the undecided columns."""
        self.columns = [column for column in self.columns if column.index != label.column]
        self.unplaced = [other for other in self.unplaced if other != label]

    def leave(self, label: HeadingLabel, why: str) -> None:
        """Ignore a column, and record ``why``."""
        self.release(label)
        heading = self.heading(label)
        if heading == translate_message(HIDDEN):
            heading = ""
        column = column_name(label.column)
        self.plan.skipped.append(SkippedCells(self.reporter.sheet, None, column, why, heading=heading))

    def heading(self, label: HeadingLabel) -> str:
        """Return a heading for use in a message, or a placeholder if it may be personal data."""
        reporter = self.reporter._replace(hides_all=False) if self._is_no_name(label) else self.reporter
        if reporter.heading(label.text, self.vocabulary.schema) == translate_message(HIDDEN):
            return translate_message(HIDDEN)
        return quoted_heading(label.written)

    def _is_no_name(self, label: HeadingLabel) -> bool:
        """Return whether a heading cannot be a person's name, so that it may be quoted."""
        if self.cells.figures(label):
            return True
        person = self.in_role("person")
        if person is None or self.in_role("amount") is None or not self.cells.texts(label):
            return False
        # The row is a header, but one of its cells may still be a signature.
        return label.text[:1] not in SURNAMES and label.text not in self.cells.texts(person).values()

    def is_just_mapped(self, label: HeadingLabel) -> bool:
        """Return whether the clerk mapped a heading in this import, and not in an earlier one."""
        mapped = set(map(folded, self.answers.just_mapped))
        return any(folded(text) in mapped for text in (label.text, label.lower, label.written))

    def is_of_other_period(self, label: HeadingLabel) -> bool:
        """Return whether a heading names a month, quarter or year that is outside the table's period."""
        if self.span is None:
            return False
        first, last = self.span
        # A bare Q3 was not read as a quarter when earlier versions published a file.
        words = label.text if self.answers.is_published else _QUARTER.sub(r"第\1季度", label.text)
        named = times_of([find_dates(words)], None, first.year).fitting
        return any(period.end < first or last < period.start for period in named)

    def report(self, code: str, row: int | None = None, column: int | None = None, /, **facts: Any) -> None:
        """Add the finding ``code`` at a cell, row or column."""
        self.plan.findings.append(self.reporter.finding(code, row, column, **facts))

    def say(self, code: str, label: HeadingLabel, under: str | None = None, **facts: object) -> None:
        """Report a finding at a column's heading; ``facts`` are the message's arguments."""
        heading = self.heading(self.twins.get(label.column, label))
        row = self.table.heading.row + label.down
        name = typed(_by_position(label).text if heading == translate_message(HIDDEN) else heading)
        self.report(code, row, label.column, under=under, **{"heading": heading, "typed": name, **facts})

    def say_left(self, label: HeadingLabel) -> None:
        """Report that a column is ignored; the finding is routine for the usual columns of a bank export."""
        self.say("sheet-heading-left", label)
        if self.vocabulary.sides and label.text.startswith(("交易", "对手", "日志")):
            self.plan.findings[-1] = self.plan.findings[-1]._replace(is_routine=True)

    def ask(self, code: str, label: HeadingLabel, **facts: object) -> None:
        """Ask about a column, which is not read until the clerk has answered."""
        self.leave(label, _("not read until it is known what this column is"))
        self.say(code, label, None, **facts)

    def ask_meaning(self, label: HeadingLabel, column: Field, doubt: str, option_hint: str = "") -> None:
        """Ask whether a column's figures are those of the field ``column``, unless that is asked already."""
        code = "sheet-amount-meaning"
        asked = (finding.finding for finding in self.plan.findings if finding.finding.code == code)
        if not any(finding.place.column == column.name for finding in asked):
            self.say(code, label, column.name, column=column.name, doubt=doubt, option_hint=option_hint)

    def ask_for_field(self, label: HeadingLabel) -> None:
        """Ask the clerk which schema field a column belongs to."""
        schema = self.vocabulary.schema
        self.ask("sheet-heading-unknown", label, columns=listed_columns(schema.fields, schema))

    def compare_unit(self, label: HeadingLabel, column: Field) -> None:
        """Report a heading that states a different unit from the one that its schema field uses."""
        unit = label.unit
        is_money = bool(unit) and money_factor(unit) is not None
        is_other = unit in MEASURES and bool(column.unit) and normalise_label(column.unit) != unit
        if label.text.removeprefix("每").startswith("月") and column.name.startswith("年"):
            unit = _("Every month")
            is_other = True
        if (is_money and column.unit not in ("元", "", None)) or is_other:
            message_args = {
                "heading": label.text,
                "unit": unit,
                "column": column.name,
                "expected": column.unit,
            }
            self.say("sheet-unit", label, column.name, **message_args)

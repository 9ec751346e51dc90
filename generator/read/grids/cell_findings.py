"""Findings and skipped rows, located by the sheets and cells of the clerk's workbook."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from generator.core.config.catalogue.forbidden_columns import is_person_heading
from generator.core.language import N_, translate_message
from generator.core.language.languages import ENGLISH
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TableSchema
from generator.read.formats.cells.grid import cell_name
from generator.read.formats.cells.quoting import (
    is_heading,
    is_long_number,
    quoted,
    quoted_heading,
    typed,
)
from generator.read.formats.cells.row_words import Role

HIDDEN = N_("(content not shown)")
# The name of the sheet that lists the errors in an annotated copy of a workbook, by the county's language.
# Clerks import that copy again, and this sheet must not be read as a table.
TO_CORRECT = {"": "要改的地方", ENGLISH: "To fix"}


# The codes of the findings that only report an automatic step.
_BY_RULE = frozenset(
    f"sheet-{code}"
    for code in (
        *("amount-reckoned", "bank-sides", "categories", "category-guessed", "category-unsure"),
        *("column-filled", "group-continued", "income-unconfirmed", "minus-dropped", "newest-first"),
        *("red-negative", "renumbered", "transfer-paired", "unit-applied"),
    )
)


class CellFinding(NamedTuple):
    """A finding with its position in the clerk's workbook.

    ``cell`` is "C14", "14" (a row), "C" (a column) or "". ``file`` is set only if one table comes from
    several files. A finding that ``is_routine`` needs no action from the clerk.
    """

    finding: Finding
    sheet: str = ""
    cell: str = ""
    file: str = ""
    is_routine: bool = False
    is_unread: bool = False  # the cell could not be parsed, for example as a number or a date
    acceptable: str = ""  # the words of a title or note that the clerk may accept as they are
    choices: tuple[tuple[str, str], ...] = ()  # the key and the text of each proposed mapping
    # The next two fields describe the proposed mappings in ``choices``.
    answers: frozenset[tuple[str, str, str]] = frozenset()  # the identity of each error that they answer
    covers: frozenset[tuple[str, str]] = frozenset()  # the village and period of each table that they give

    @property
    def identity(self) -> tuple[str, str, str]:
        """Return the sheet, cell and code, which stay the same if the finding is reworded."""
        return self.sheet, self.cell, self.finding.code

    @property
    def is_read_back(self) -> bool:
        """Return whether this only reports an automatic step, and so is information, not a warning."""
        return self.is_routine or self.finding.code in _BY_RULE


class SkippedKind(StrEnum):
    """The parts of a sheet that are skipped because they describe the table and hold no data."""

    TITLE = "title"
    HEADING = "heading"
    SCHEME = "scheme"  # a column that names the subsidy scheme of the whole list


@dataclass(frozen=True, slots=True)
class SkippedCells:
    """A row or column that was not imported, and why. The skipped contents are never stored here."""

    sheet: str
    row: int | None
    column: str | None
    why: str
    # The amounts of a verified total, by column.
    amounts: Mapping[str, str] = field(default_factory=dict)
    # Whether the cells were recognised and hold no data, like a heading.
    is_understood: bool = False
    # The first and last column, from 0, if only a part of the row was skipped.
    bounds: tuple[int, int] | None = None
    # Set for a row with amounts.
    role: Role | None = None
    # Set for a title, a heading or a scheme column.
    kind: SkippedKind | None = None
    # Set for a column whose heading may be quoted.
    heading: str = ""


class FindingFactory(NamedTuple):
    """Creates the findings of one sheet and keeps personal data out of their messages.

    ``hides`` returns whether a text is personal; with ``hides_all`` no cell is quoted.
    """

    file: str
    sheet: str
    hides: Callable[[str], bool]
    hides_all: bool = False

    def finding(
        self,
        code: str,
        row: int | None = None,
        column: int | None = None,
        /,
        *,
        under: str | None = None,
        **facts: object,
    ) -> CellFinding:
        """Return the finding ``code`` at a cell, row or column (counted from 0), or on the whole sheet.

        ``under`` is the schema's column, ``facts`` are the values of the message's placeholders.
        """
        place = Place(self.file, None if row is None else row + 1, under)
        return CellFinding(Finding.of(code, place, **facts), self.sheet, cell_name(row, column))

    def shown(self, text: str) -> str:
        """Return ``text`` for use in a message, or a placeholder if it may be personal data."""
        if self.hides_all or is_long_number(text) or self.hides(text):
            return translate_message(HIDDEN)
        return quoted(text)

    def village(self, text: str) -> str:
        """Return a village's name for use in a message, even if the table's other cells are hidden.

        This applies only to a text that ends like a village's name. Personal data still gets a placeholder.
        """
        is_place = text.strip().endswith(("村", "社区", "委会", "委员会"))
        return (self._replace(hides_all=False) if is_place else self).shown(text)

    def heading(self, text: str, schema: TableSchema) -> str:
        """Return a heading for use in a message, or a placeholder if it may be personal data.

        In a list of persons, an unknown heading may really be somebody's name.
        """
        may_be_name = self.hides_all and not (is_heading(text, schema) or is_person_heading(text))
        if may_be_name or is_long_number(text) or self.hides(text):
            return translate_message(HIDDEN)
        return quoted_heading(text)


def answer_address(sheet: str, row: int, column: int) -> str:
    """Return a cell's address in the form that the --row option accepts, such as Sheet1:C14."""
    return typed(f"{sheet}:{cell_name(row, column)}")


def without_answered(findings: Sequence[tuple[str, CellFinding]]) -> list[tuple[str, CellFinding]]:
    """Return an import's findings, each with its file, except the errors that a proposal answers."""
    answered = {(file, error) for file, finding in findings for error in finding.answers}
    # How the sheets fit together cannot be judged until all are accepted.
    premature = ("sheet-period-waiting", "sheet-account-twice") if answered else ()
    return [
        (file, finding)
        for file, finding in findings
        if (file, finding.identity) not in answered and finding.finding.code not in premature
    ]

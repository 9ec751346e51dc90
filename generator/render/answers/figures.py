"""Chooses the rows that a declared sentence is about, and computes its figures from them.

A figure that the cells do not prove is None, and the sentence that needs it is left out.

A schema's sentence has placeholders such as ``{金额:sum}``: a column (here "amount"), and an operation on its
cells. Columns are found by their role: "standard" is a rate, "quantity" is what the rate is multiplied by,
and "measure" is the row's unit, such as a month.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from generator.check.check_context import typed_words
from generator.core.language import _, join_list, ngettext, stored_word, translate_message, translate_term
from generator.core.values.answer_rule import EACH_ROW, RowChoice
from generator.core.values.item import Field, TableSchema
from generator.core.values.table import Table
from generator.read.formats.cells.units import money_factor
from generator.render.answers.named_persons import names_somebody
from generator.render.parts.html_tables import format_cell
from generator.render.parts.number_text import (
    YUAN,
    day,
    in_unit,
    join_phrases,
    join_words,
    measure_word,
    unrounded,
)

_MOST_LISTED = 6
_MONTHS = 12
_BRIEF_LETTERS = 80
_MONTH = stored_word("月", "month")
_PERSON = stored_word("人", "people")


@dataclass(slots=True)
class Rows:
    """Rows of one or more tables of a schema, as (table, index).

    ``unsure`` are the columns and numbers of rows that could not be chosen because a cell is blank.
    """

    schema: TableSchema
    rows: Sequence[tuple[Table, int]]
    unsure: tuple[tuple[str, int], ...] = ()

    def cells(self, name: str) -> list[Any]:
        """Return the typed cells of a column."""
        return [table.values[name][index] for table, index in self.rows]

    def grouped(self, name: str) -> dict[Any, Rows]:
        """Return the rows by their cell in a column, in order of first appearance."""
        groups: dict[Any, list[tuple[Table, int]]] = {}
        for row, cell in zip(self.rows, self.cells(name), strict=True):
            groups.setdefault(cell, []).append(row)
        return {cell: Rows(self.schema, rows) for cell, rows in groups.items()}

    def chosen(self, choice: RowChoice, year: int) -> Rows:
        """Return the rows that meet the conditions of ``choice`` in a record of ``year``."""
        rows = self
        # A sentence for "one" row needs exactly one, and a sentence for "several" needs any other number.
        if choice.number not in ("", EACH_ROW) and (len(self.rows) == 1) != (choice.number == "one"):
            return Rows(self.schema, ())
        for name, words in choice.where.items():
            rows = rows._meeting(name, typed_words(self.schema.field_named(name), words).__contains__)
        if choice.having:
            rows = rows._meeting(choice.having, lambda cell: cell > 0)
        if choice.this_year:
            rows = rows._meeting(choice.this_year, lambda cell: str(cell).startswith(str(year)))
        if choice.top:
            most = max((cell for cell in rows.cells(choice.top) if cell is not None), default=None)
            rows = rows._meeting(choice.top, lambda cell: cell == most)
        return rows

    def _meeting(self, name: str, condition: Callable[[Any], bool]) -> Rows:
        cells = self.cells(name)
        rows = [
            row for row, cell in zip(self.rows, cells, strict=True) if cell is not None and condition(cell)
        ]
        blank = 0 if self.schema.field_named(name).is_optional else cells.count(None)
        return Rows(self.schema, rows, (*self.unsure, (name, blank)) if blank else self.unsure)


@dataclass(slots=True)
class Figure:
    """A filled placeholder; a number also has ``value`` and ``unit``. It leaves out ``blank`` rows."""

    text: str
    value: Decimal | None = None
    unit: str = ""
    blank: int = 0


def number(value: Decimal | int, unit: str, blank: int = 0) -> Figure:
    """Return a number with its unit, unrounded."""
    exact = Decimal(value)
    return Figure(in_unit(unrounded(exact), unit), exact, unit, blank)


def change(now: Figure | None, before: Figure | None) -> Figure | None:
    """Return how a number compares with that of the period before, if both are complete."""
    if now is None or before is None or now.value is None or before.value is None:
        return None
    if now.blank or before.blank or now.unit != before.unit:
        return None
    if now.value == before.value:
        return Figure(_("the same as in the previous period"))
    wording = (
        _("{difference} more than in the previous period")
        if now.value > before.value
        else _("{difference} less than in the previous period")
    )
    return Figure(wording.format(difference=number(abs(now.value - before.value), now.unit).text))


def figure_of(rows: Rows, name: str, operation: str, counts: str = "") -> Figure | None:
    """Return the result of an operation on a column; without one, the value that all rows share."""
    field = rows.schema.field_named(name)
    # Most figures are one cell of one row.
    if len(rows.rows) == 1 and operation in ("", "sum", "list"):
        table, index = rows.rows[0]
        if (cell := table.values[name][index]) is not None:
            return _cell(rows, field, cell)
    cells = rows.cells(name)
    filled = [cell for cell in cells if cell is not None]
    blank = len(cells) - len(filled)
    if operation == "sum":
        return _sum(rows, field, cells, filled)
    if operation == "list":
        return listed(rows, field, filled, blank)
    if blank or not filled:
        return None
    if operation == "persons":
        return number(len({"".join(cell.split()) for cell in filled}), translate_message(_PERSON))
    if operation == "tally":
        return _tally(field, filled, counts)
    if operation == "range":
        return _range(rows, field, filled)
    return _single_value(rows, field, filled, operation)


def _sum(rows: Rows, field: Field, cells: list[Any], filled: list[Any]) -> Figure | None:
    """Return the total of a column's ``cells``; ``filled`` are those that are not blank."""
    blank = len(cells) - len(filled)
    if not field.unit and (in_yuan := _mixed_money(rows, cells)):
        return number(sum(in_yuan), YUAN, blank)
    # A ledger entry has either an income or an expense, so a blank cell there is not a missing figure.
    if field.role in ("income", "expense"):
        return _cell(rows, field, sum(filled))
    return _cell(rows, field, sum(filled), blank) if filled else None


def _tally(field: Field, filled: list[Any], counts: str) -> Figure:
    """Return how often each word occurs, the most frequent first; ``counts`` is the unit of the counts."""
    if field.type == "boolean":
        words = [format_cell(field, cell) for cell in filled]
    else:
        words = [translate_term(cell) for cell in filled]
    tally = Counter(words).most_common()
    part = _("{word} ({number})")
    parts = [part.format(word=word, count=number(times, counts).text, number=times) for word, times in tally]
    return Figure(join_phrases(parts))


def _range(rows: Rows, field: Field, filled: list[Any]) -> Figure | None:
    """Return "from the smallest to the largest value", or one value if the two are equal."""
    if field.role == "standard" and _may_be_per_head(rows):
        return None
    least = _cell(rows, field, min(filled))
    most = _cell(rows, field, max(filled))
    if least is None or most is None or least == most:
        return most
    return Figure(_("{least} to {most}").format(least=least.text, most=most.text))


def _single_value(rows: Rows, field: Field, cells: list[Any], operation: str) -> Figure | None:
    """Return the value that ``operation`` selects from a column without blanks, if there is exactly one."""
    if operation == "largest" or (operation == "latest" and field.type == "date"):
        cells = [max(cells)]
    elif operation == "smallest":
        cells = [min(cells)]
    elif operation == "latest":
        days = rows.cells(rows.schema.name_of("date") or "")
        last = None if None in days else max(days)
        cells = [cell for cell, when in zip(cells, days, strict=True) if last and when == last]
    elif operation == "brief":
        # Quote a cell whole or not at all: its last words may reverse its first. Quote no cell
        # that names a person, because villagers forward these sentences to their group chat.
        if len(cells[0]) > _BRIEF_LETTERS or names_somebody(cells[0]):
            return Figure(_("see the full text"))
    elif operation == "yearly":
        cells = [_MONTHS * cell for cell in cells]
    elif operation or (field.is_numeric and field.role != "standard"):
        # Two rows of "1 person" are not 1 person. A rate is the only number that holds for rows together.
        return None
    return _cell(rows, field, cells[0]) if len(set(cells)) == 1 else None


def _may_be_per_head(rows: Rows) -> bool:
    """Return whether the rows' rate could be a person's: 3 persons for 3 months are then written as 9."""
    persons = next((field.name for field in rows.schema.fields if field.unit == _PERSON), None)
    quantity = rows.schema.name_of("quantity")
    if persons is None or quantity is None:
        return False
    pairs = list(zip(rows.cells(persons), rows.cells(quantity), strict=True))
    is_disproved = any(heads and count and count % heads for heads, count in pairs)
    return not is_disproved and any(heads != 1 for heads, _count in pairs)


def _mixed_money(rows: Rows, cells: Sequence[Any]) -> list[Decimal]:
    """Return the filled cells in 元 if their rows have several units, all of money; else none."""
    units = rows.cells(rows.schema.name_of("measure") or "")
    factors = [money_factor(unit or "") or 0 for unit in units]
    if len(set(factors)) < 2 or not all(factors):
        return []
    return [cell * factor for cell, factor in zip(cells, factors, strict=True) if cell is not None]


def _cell(rows: Rows, field: Field, value: Any, blank: int = 0) -> Figure | None:
    if isinstance(value, date):
        return Figure(day(value))
    if not field.is_numeric:
        # A sentence names a row's unit in the singular, as in "per month", so ask for its form after "1".
        text = translate_term(value, "1") if field.role == "measure" else format_cell(field, value)
        return Figure(" ".join(text.split()).rstrip("。"))
    if field.unit:
        return number(value, field.unit, blank)
    # Without a unit of its own, a column has that of its rows, and sacks are not added to quilts.
    units = set(rows.cells(rows.schema.name_of("measure") or ""))
    if units == {_MONTH}:
        units = {measure_word("", _MONTH)}
    return number(value, units.pop(), blank) if len(units) == 1 and None not in units else None


def listed(rows: Rows, field: Field, cells: list[Any], blank: int) -> Figure | None:
    """Return the first few different ``cells``; ``blank`` rows have none."""
    figures = [_cell(rows, field, cell) for cell in list(dict.fromkeys(cells))[: _MOST_LISTED + 1]]
    words = [figure.text for figure in figures if figure is not None]
    if not words:
        return None
    if not blank and len(words) <= _MOST_LISTED:
        return Figure(join_words(words))
    text = join_list(words[:_MOST_LISTED])
    if blank and field.is_numeric and len(words) <= _MOST_LISTED:
        return Figure(
            text
            + ngettext(" ({count} row left blank)", " ({count} rows left blank)", blank).format(count=blank)
        )
    return Figure(_("{names} and others").format(names=text))

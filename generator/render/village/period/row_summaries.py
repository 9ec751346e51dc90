"""Draws the cells in which a row says what happened: figures with their units, days, and its state.

A schema's ``row`` names the columns that make up a row's one-line summary, such as its title and its state.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from generator.core.language import _, translate_term
from generator.core.language.translate import cached_per_language
from generator.core.values.item import Field
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.answer import Answer
from generator.render.answers.remarks.in_force import standing_of
from generator.render.answers.running_figures import rule_named
from generator.render.data.village_data import VillageData
from generator.render.parts.html_tables import format_column, table_cells
from generator.render.parts.number_text import YUAN, close_to_unit, is_implied_by_label, month_day
from generator.render.templating.escaping import escape_html

# A mark is an attribute rather than text, so that it is neither shared nor read as part of its cell.
MARK = '<span class="chip due" data-mark="{}"></span>'


def figure_cells(table: Table, field: Field) -> list[str]:
    """Return a column of numbers as HTML, each with the column's unit or else its row's: 130分, 3个月."""
    cells = table_cells(table, field)
    measures = table.texts.get(table.schema.name_of("measure") or "") or [""] * len(table)
    is_entry = table.schema.rows.accounts is not None and field.role in ("income", "expense")
    rows = list(zip(cells, measures, strict=False))
    takes_row_unit = field.type == "number" or field.role == "quantity"
    drawn = {}
    for cell, measure in set(rows):
        unit = field.unit or (measure if takes_row_unit else "")
        per = measure if field.role == "standard" and field.unit else ""
        drawn[cell, measure] = _figure_cell(cell, unit, per, field.role if is_entry else "")
    return [drawn[row] for row in rows]


# Most rows of a long list share their quantity with others, and keep it from one list to the next.
@cached_per_language(4_096)
def _figure_cell(cell: str, unit: str, measure: str, side: str) -> str:
    """Return a formatted number as HTML. A rate has a ``measure``, and a ledger's entry has a ``side``."""
    whole, _point, decimals = cell.partition(".")
    decimals = decimals.rstrip("0")
    cell = f"{whole}.{decimals.ljust(2 if unit == YUAN else 1, '0')}" if decimals else whole
    sign = ""
    if side:
        if not cell.strip("-0."):
            return ""
        # A negative amount is a reversal, and takes the sign of the opposite side.
        sign = "+" if (side == "income") != cell.startswith("-") else "−"
        cell = cell.lstrip("-")
    per = f"/{translate_term(measure)}" if measure else ""
    return cell and escape_html(f"{sign}{close_to_unit(cell, unit)}{per}")


def summary_cells(
    village_data: VillageData,
    resource: Resource,
    table: Table,
    title: str,
    drawn: Mapping[str, Sequence[str]],
) -> tuple[dict[str, Sequence[str]], set[int]]:
    """Return the ``drawn`` columns with those that the schema's ``row`` adds, and the rows to list first."""
    rule = table.schema.row
    columns = dict(drawn)
    if rule is None:
        return columns, set()
    for field in table.schema.fields:
        values = table.written_words(field.name)
        is_day = field.type == "date" and table.schema.name_of("date") and not field.privacy
        if field.name in rule.named("facts") and is_implied_by_label(field.unit):
            columns.setdefault(field.name, format_column(field, table.column(field.name)))
        elif field.is_numeric:
            if field.name not in columns:
                columns[field.name] = figure_cells(table, field)
        elif is_day and {value.year for value in values if value} == {resource.period.end.year}:
            columns[field.name] = list(map(month_day, values))
        elif field.name == title or field.name in rule.named("state"):
            columns.setdefault(field.name, format_column(field, values))
    columns[title] = [cell or escape_html(_("Not given")) for cell in columns[title]]
    marked = title
    unfinished = set()
    for name in rule.named("state"):
        states = table.column(name)
        tones = dict.fromkeys(rule.done, " ok") | dict.fromkeys(rule.unfinished, " due")
        marked = name if any(states) else title
        unfinished = {row for row, state in enumerate(states) if state in rule.unfinished}
        columns[name] = [
            cell and f'<b class="chip{tones.get(state, "")}">{cell}</b>'
            for cell, state in zip(columns[name], states, strict=True)
        ]
    cells = columns[marked] = list(columns[marked])
    for name in rule.named("remaining"):
        amounts = () if table.schema.field_named(name).privacy else table.amounts(name)
        for row in (row for row, value in enumerate(amounts) if value > 0):
            cells[row] += MARK.format(f"{escape_html(translate_term(name))} {columns[name][row]}")
            unfinished.add(row)
    for row, words in _outdated(village_data, resource, table):
        cells[row] += MARK.format(escape_html(words))
    if table.schema.rows.accounts is not None and not unfinished:
        # A ledger of points begins with an opening balance for every household.
        return columns, {
            row for name in rule.named("amount") for row, cell in enumerate(columns[name]) if cell
        }
    return columns, unfinished


def repeats_rows(resource: Resource, answer: Answer) -> bool:
    """Return whether the lines of ``answer`` are single rows, of a table whose rows say what happened."""
    rule = rule_named(resource.item, answer.name)
    if rule is None or rule.lines is None:
        return False
    table = resource.parts.get(rule.lines.rows.part, resource.table)
    by = rule.lines.by
    if table.schema.row is None:
        return False
    if by not in (*table.schema.row.named("title"), *table.schema.primary_key[:1]):
        return False
    return not rule.lines.figure or len(set(table.column(by))) == len(table)


def _outdated(village_data: VillageData, resource: Resource, table: Table) -> Iterator[tuple[int, str]]:
    """Yield the rows that are not in force by their dates, although their state does not say so."""
    rule = resource.item.in_force
    if rule is None or table.texts is not resource.parts.get(rule.part, resource.table).texts:
        return
    for row in range(len(table)):
        standing = standing_of(village_data, rule, table, row)
        if standing and (standing.begins or standing.has_run_out):
            yield row, standing.words

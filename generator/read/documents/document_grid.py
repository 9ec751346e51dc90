"""Reads the CSV file of an election or of village rules as a grid."""

from __future__ import annotations

from generator.core.config.strict_yaml.yaml_result import YamlProblem, YamlText
from generator.core.values.item import TableSchema
from generator.core.values.size_limits import ReadLimits
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.text_file import TextProblem, swallowing_lines
from generator.read.grids.heading.split_tables import row_texts
from generator.read.tables.committed_grid import (
    committed_grid,
    grid_by_shape,
    lines_with_inner_markers,
    unmerged_rows,
)


def document_grid(text: str, schema: TableSchema, limits: ReadLimits) -> Grid:
    """Return the cells of a document whose main list has ``schema``; raises TextProblem."""
    grid, matches = committed_grid(text, Vocabulary(schema).field_called, len(schema.short.ask), limits)
    if not matches and grid.width == 1:
        # A header of candidates' names has no known word that would reveal its separator.
        grid = grid_by_shape(text, limits)
    filled = [index for index in range(len(grid.rows)) if row_texts(grid, index)]
    if len(filled) > limits.tally_rows:
        raise TextProblem("rows-too-many", filled[limits.tally_rows] + 1, {"limit": limits.tally_rows})
    if unmerged := unmerged_rows(grid):
        raise TextProblem("row-unmerged", unmerged[0] + 1)
    return grid


def damaged_rows(text: str, grid: Grid) -> list[YamlProblem]:
    """Return a problem for each row that contains further rows, or one of git's conflict markers."""
    swallowing = [YamlProblem("row-swallowed", line) for line in swallowing_lines(text, grid.separator)]
    return swallowing + [YamlProblem("row-unmerged", line) for line in lines_with_inner_markers(grid)]


def unread_document(problem: TextProblem) -> YamlText:
    """Return a document that has only the problem that prevented reading it."""
    facts = {name: str(fact) for name, fact in problem.facts.items()}
    return YamlText(None, {}, (YamlProblem(problem.code, problem.line or 1, facts),))

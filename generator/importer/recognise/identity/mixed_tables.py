"""Detects sheets that put two accounts under one heading, or that have only sums by category."""

from __future__ import annotations

import re
from collections.abc import Sequence

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Grid, Kind
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.column_contents import figure_in
from generator.read.grids.heading.header_rows import Heading, HeadingLabel

_MONEY = ("income", "expense", "balance")
_OUTLINE = r"(?:\(?[一二三四五六七八九十0-9]{1,2}[、.)])?"
# The labels of total income and total expense, such as 一、本月收入合计.
_SUMS = [
    re.compile(rf"{_OUTLINE}(?:本[月期季]度?)?(?:总|各项)?{side}(?:[合总小]计|总额)?:?")
    for side in ("收入", "支出")
]
_DAY = lazy_regex(r"[0-9]{1,4}[-/年月][0-9]{1,2}|日期|时间|^日$")
_MOST_ROWS = 100


def mixed_columns(
    grid: Grid, headings: Sequence[Heading], vocabulary: Vocabulary, reporter: FindingFactory
) -> list[CellFinding]:
    """Return a finding at each heading of an account that shares its table with another."""
    findings = category_sums(grid, headings, vocabulary, reporter)
    for heading in headings:
        for label in _accounts(grid, heading, vocabulary).values():
            findings.append(reporter.finding("accounts-mixed", heading.row, label.column))
    return findings


def unsplit_accounts(
    problem: TextProblem,
    grid: Grid,
    headings: Sequence[Heading],
    vocabulary: Vocabulary,
    reporter: FindingFactory,
) -> list[CellFinding]:
    """Return the findings for a ledger that could not be split into accounts, at its headings if possible."""
    if problem.code == "accounts-mixed" and (mixed := mixed_columns(grid, headings, vocabulary, reporter)):
        return mixed
    row = problem.line - 1 if problem.line else None
    return [reporter.finding(problem.code, row, under=None, **problem.facts)]


def _accounts(grid: Grid, heading: Heading, vocabulary: Vocabulary) -> dict[str, HeadingLabel]:
    """Return the first column of each account that has its own amounts; {} for fewer than two accounts."""
    account = vocabulary.schema.name_of("account")
    if account is None or vocabulary.schema.name_of("balance") is None:
        return {}
    words = [str(word) for word in vocabulary.schema.field_named(account).constraints.get("enum", ())]
    by_account: dict[str, HeadingLabel] = {}
    for label in heading.labels:
        column = vocabulary.field_of(label.upper, label.lower)
        if column is not None and column.name == account:
            return {}
        is_money = column.role in _MONEY if column is not None else _has_amounts(grid, heading, label)
        if not is_money or vocabulary.is_left_out(label.upper, label.lower):
            continue
        # The accounts may appear in a row of their own above the heading.
        above = grid.rows[heading.row - 1][label.column].text if heading.row else ""
        named = [word for word in words if word in above + label.text]
        if len(named) == 1:
            by_account.setdefault(named[0], label)
    return by_account if len(by_account) > 1 else {}


def _has_amounts(grid: Grid, heading: Heading, label: HeadingLabel) -> bool:
    cells = [row[label.column] for row in grid.rows[heading.row + heading.depth :]]
    return any(cell.number is not None or read_amount(cell.text) is not None for cell in cells)


def category_sums(
    grid: Grid, headings: Sequence[Heading], vocabulary: Vocabulary, reporter: FindingFactory
) -> list[CellFinding]:
    """Return a finding if a sheet has only undated sums by category, which are not ledger entries."""
    if not vocabulary.sides or len(grid.rows) > _MOST_ROWS:
        return []
    labels = [label for heading in headings for label in heading.labels]
    columns = [vocabulary.field_of(label.upper, label.lower) for label in labels]
    if any(column is not None and column.role in ("date", "voucher") for column in columns):
        return []
    sum_columns: dict[int, int] = {}
    for number, row in enumerate(grid.rows):
        filled = [cell for cell in row if not cell.is_blank]
        if len(filled) < 2 or all(figure_in(cell) is None for cell in filled):
            continue
        texts = [normalise_label(cell.text) for cell in filled]
        if any(cell.kind is Kind.DAY for cell in filled) or any(map(_DAY.match, texts)):
            return []
        for side, pattern in enumerate(_SUMS):
            if any(map(pattern.fullmatch, texts)):
                sum_columns.setdefault(side, number)
    if len(sum_columns) < len(_SUMS):
        return []
    return [reporter.finding("sheet-category-sums", min(sum_columns.values()))]

"""Finds the year's closing entries and sums among a ledger's rows, where they would count as money."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from generator.check.arithmetic.own_words import row_sides
from generator.core.config.catalogue.chart import Effect, meaning_of
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.formats.cells.year_end_names import THIS_YEAR, listed_name


def rows_without_money(ledger: Resource, _ledgers: Sequence[Resource]) -> Iterator[Finding]:
    """Yield one error for each row whose description or account shows that no money moved."""
    findings = (*_by_account(ledger), *_by_description(ledger))
    by_line = {finding.place.line: finding for finding in findings}
    yield from by_line.values()


def _by_account(ledger: Resource) -> Iterator[Finding]:
    table = ledger.table
    field = table.schema.chart_field
    if field is None or not table.has_own_words(field.name):
        return
    for line, category, side in zip(table.lines, table.column(field.name), row_sides(table), strict=True):
        meaning = meaning_of(category or "", side)
        if meaning is not None and meaning.nature is Effect.NO_MONEY:
            yield Finding.of("account-no-money", Place(ledger.path, line), name=category)


def _by_description(ledger: Resource) -> Iterator[Finding]:
    """Yield an error for each row with an amount whose name the schema lists under ``moves_no_money``."""
    table = ledger.table
    schema = table.schema
    names = schema.moves_no_money
    descriptions = table.texts.get(schema.name_of("lead") or "", ())
    # This quick test spares most rows the comparison: a row with a listed name contains the name's first
    # word, or some word for the year.
    clues = {"年", "12月", *(name[:2] for name in names)}
    has_clue = re.compile("|".join(map(re.escape, sorted(clues)))).search
    if not names or not has_clue("".join(descriptions)):
        return
    sides = [table.column(schema.name_of(role) or "") for role in ("income", "expense")]
    for row, description in enumerate(descriptions):
        name = listed_name(description, names) if has_clue(description) else ""
        if not name or not any(side[row] for side in sides):
            continue
        if not (name.startswith(THIS_YEAR) and _may_be_yearly_payment(ledger, row)):
            yield Finding.of("row-no-money", Place(ledger.path, table.lines[row]), name=name)


def _may_be_yearly_payment(ledger: Resource, row: int) -> bool:
    """Return whether a row such as 全年收入 (the year's income) may be real money.

    The row may be real if its category says what was paid for, or if a yearly ledger has no other entries.
    """
    table = ledger.table
    schema = table.schema
    if ledger.period.kind == "year":
        sides = (table.column(schema.name_of(role) or "") for role in ("income", "expense"))
        if all(sum(map(bool, side)) <= 1 for side in sides):
            return True
    column = schema.name_of("category")
    if column is None:
        return False
    category = table.texts[column][row]
    # A category that begins with 其他 ("other") says nothing either.
    is_vague = category in ("", schema.field_named(column).default) or category.startswith("其他")
    return not is_vague and category not in schema.moves_no_money

"""Holds the numbers of households and of entries that a sheet states against its rows."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from generator.importer.prove.claim import Claim
from generator.importer.prove.find_structure import Structure
from generator.importer.recognise.rows.make_lines import SheetRow, ledger_sides
from generator.importer.recognise.rows.row_answers import RowAnswers
from generator.importer.recognise.rows.row_kinds import RowKind
from generator.importer.recognise.rows.row_records import ReadContext
from generator.importer.recognise.rows.row_words import Role
from generator.importer.recognise.rows.stated_figures import stated_entries, stated_households


def check_counts(
    context: ReadContext,
    rows: Sequence[SheetRow],
    titles: Sequence[int],
    structure: Structure,
    answers: RowAnswers,
) -> None:
    """Check the counts in a table's titles, notes and totals."""
    others = dict.fromkeys(titles, False)
    for found in rows:
        if found.line is None or found.line in structure.roles:
            others[found.row] = others.get(found.row, False) or found.kind is RowKind.TOTAL
    sizes: dict[int, set[int]] = {}
    for line, run in structure.totals.fitting.items():
        sizes.setdefault(line.row, set()).add(run.size)
    for row, is_total in others.items():
        if sides := ledger_sides(context.item):
            _check_entries(context, row, sides, answers)
        elif context.item.schema.name_of("person") is not None:
            _note_households(context, row, sizes.get(row, set()), answers, is_total=is_total)


def _check_entries(context: ReadContext, row: int, sides: tuple[str, str], answers: RowAnswers) -> None:
    for column, side, stated in stated_entries(context.grid.rows[row]):
        name = sides[side == "支出"]
        counted = sum(bool(Decimal(record.cells[name] or 0)) for record in context.reading.records)
        # The other side may be another table.
        if counted and counted != stated and answers.of_cell(row, column) is not Role.OTHER:
            facts = {"side": side, "stated": str(stated), "counted": str(counted)}
            context.reading.remarks.append(context.reporter.remark("sheet-entries", row, column, **facts))


def _note_households(
    context: ReadContext, row: int, sizes: set[int], answers: RowAnswers, *, is_total: bool
) -> None:
    """Keep a number that is not that of the rows it speaks of: other sheets may hold the rest of the list."""
    stated = stated_households(context.grid.rows[row], is_total=is_total)
    if stated is None or answers.of_cell(row, stated[0]) is Role.OTHER:
        return
    if stated[1] not in (len(context.reading.records), *sizes):
        reporter = context.reporter
        claim = Claim(reporter.file, reporter.sheet, row, stated[0], Role.TOTAL, Decimal(stated[1]), "", "")
        context.reading.claims.append(claim)

"""Turns a financial statement into records: opening balance, income, expense and closing, with totals."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace

from generator.core.language import _
from generator.core.values.table import OF_WHICH
from generator.read.formats.cells.amounts import written
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.units import amounts_in_words
from generator.read.grids.cell_findings import SkippedCells
from generator.read.grids.heading.footers import read_footer
from generator.read.grids.heading.split_tables import row_texts
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.statements.sheet_lines import sheet_lines
from generator.read.grids.statements.statement_lines import (
    CLOSING,
    OPENING,
    StatementLine,
)
from generator.read.grids.statements.statement_sums import settle_lines
from generator.read.grids.table_reading import TableReading


def read_statement(reading: TableReading, vocabulary: Vocabulary, constants: Mapping[str, str]) -> None:
    """Fill ``reading.rows``; ``constants`` are the values of fields that the sheet lacks."""
    table = reading.table
    plan = reading.plan
    reporter = reading.reporter
    rows = reading.rows = TableRows(findings=list(plan.findings), skipped=list(plan.skipped))
    lines = list(sheet_lines(reading, vocabulary))
    name = reading.schema.name_of("amount")
    for entity in dict.fromkeys(line.entity for line in lines):
        kinds, faults = settle_lines([line for line in lines if line.entity == entity], reading.schema)
        rows.records += _records(kinds, reading, constants)
        # Report only the first mismatch, because one misread or misplaced amount may cause all the others.
        if not any(finding.finding.is_error for finding in rows.findings):
            for line, counted in faults[:1]:
                code = "statement-row" if counted is None else "sheet-total"
                facts = {
                    "word": _("Total"),
                    "column": name,
                    "stated": str(line.amount),
                    "counted": str(counted),
                }
                rows.findings.append(reporter.finding(code, line.row, line.column, under=name, **facts))
    read = {line.row for line in lines}
    taken = {(record.row, record.block) for record in rows.records}
    for row in (*table.title_rows, *range(table.heading.row, max(table.rows, default=0) + 1)):
        if not (texts := row_texts(reading.grid, row)):
            continue
        rows.footer = rows.footer.over(read_footer(texts, reading.options.year))
        is_understood = row in read or not any(map(amounts_in_words, texts))
        skipped = SkippedCells(reporter.sheet, row + 1, None, _("Total") if row in read else _("Title"))
        for number, block in enumerate(plan.blocks):
            if (row, number) not in taken:
                bounds = block.first, block.last
                rows.skipped.append(replace(skipped, is_understood=is_understood, bounds=bounds))


def _records(
    kinds: Mapping[str, list[StatementLine]], reading: TableReading, constants: Mapping[str, str]
) -> Iterator[Record]:
    """Yield one entity's records. A missing total or closing balance is left empty, to be derived later."""
    schema, reporter = reading.schema, reading.reporter
    names = [schema.name_of(role) or "" for role in ("entity", "kind", "lead", "amount")]
    blank = {field.name: constants.get(field.name, "") for field in schema.fields}
    added = {index: field.name for index, field in reading.plan.added.items()}

    def record(line: StatementLine, word: str, label: str, amount: str) -> Record:
        stated = zip(names, (line.entity or blank[names[0]], word, label, amount), strict=True)
        cells = {**blank, **(line.notes if amount else {}), **dict(stated)}
        village_column = reading.plan.blocks[line.block].village_column
        village = ""
        if village_column is not None:
            village = reading.grid.rows[reading.table.rows[0]][village_column].text
        return Record(
            cells=cells,
            row=line.row,
            block=line.block,
            village=village,
            file=reporter.file,
            sheet=reporter.sheet,
            added=added,
        )

    total = schema.rows.kept_totals[0]
    last = None
    for (kind, lines), word in zip(kinds.items(), schema.rows.statement, strict=True):
        # A breakdown ("of which") must follow the row that it explains, so put the total first if it has one.
        for last in sorted(lines, key=lambda line: not (line.is_sum and lines[0].is_part)):
            if last.is_sum:
                label = total
            elif last.is_part:
                label = f"{OF_WHICH}：{last.label}"
            else:
                label = last.label
            amount = written(last.amount, schema.field_named(names[-1])) or str(last.amount)
            is_summed = lines[-1].is_sum and not last.is_sum
            yield replace(record(last, word, label, amount), is_summed=is_summed, has_balance=kind == CLOSING)
        lacks_total = bool(lines) and not lines[-1].is_sum
        lacks_closing = not lines and kind == CLOSING and kinds[OPENING]
        if last and (lacks_total or lacks_closing):
            yield record(last, word, total, "")

"""Released steps of the importer that read tables; most took an item where today's take its schema."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from generator._internal.formats.cells.cell_parser import ParseOptions
from generator._internal.formats.cells.grid import Grid
from generator._internal.formats.cells.header_names import Vocabulary
from generator._internal.formats.office.text_blocks import DocumentTable
from generator._internal.importer.documents.fields.list_tables import find_list_heading, list_records
from generator._internal.importer.recognise.columns.column_adviser import ColumnAdviser
from generator._internal.model.column_mapping import ColumnMapping
from generator._internal.model.item import DisclosureItem
from generator._internal.records.document_keys import main_list
from generator._internal.records.elections.tally_columns import split_heading
from generator._internal.tables import schema_roles
from generator._internal.tables.answers import Answers
from generator._internal.tables.cell_findings import FindingFactory
from generator._internal.tables.columns.column_plan import ColumnPlan
from generator._internal.tables.columns.map_columns import plan_columns
from generator._internal.tables.heading.header_rows import TableBlock
from generator._internal.tables.heading.split_tables import SheetTable
from generator._internal.tables.layouts import ledger_order
from generator._internal.tables.row_data import row_records
from generator._internal.tables.row_data.record_parser import RecordParser
from generator._internal.tables.rows import sheet_reader

_NO_ANSWERS = Answers(is_record=False)


class ReadContext(row_records.ReadContext):
    item: DisclosureItem

    def __init__(
        self,
        grid: Grid,
        item: Any,
        options: Any,
        constants: Any,
        added: Any,
        reporter: Any,
        filled: Any,
        reading: Any,
        carried: Any = None,
        captions: Any = None,
    ) -> None:
        shared = options, constants, added, reporter, filled, reading, carried or {}, captions or []
        row_records.ReadContext.__init__(self, grid, getattr(item, "schema", item), *shared)
        object.__setattr__(self, "item", item)


def plan_table(
    grid: Grid,
    table: SheetTable,
    vocabulary: Vocabulary,
    confirmed: ColumnMapping,
    reporter: FindingFactory,
    around: Sequence[str] = (),
) -> ColumnPlan:
    """Return how to read ``table`` into the schema of ``vocabulary``."""
    answers = replace(_NO_ANSWERS, confirmed=confirmed, names=around)
    return plan_columns(grid, table, vocabulary, None, answers, reporter, ColumnAdviser())


def read_sheet_table(
    grid: Grid,
    table: SheetTable,
    plan: ColumnPlan,
    item: DisclosureItem,
    options: ParseOptions,
    constants: Mapping[str, str],
    reporter: FindingFactory,
) -> row_records.TableRows:
    """Return the records of ``table`` under the columns of ``item``."""
    return sheet_reader.read_rows_of(
        grid, table, plan, item.schema, options, constants, reporter, _NO_ANSWERS
    )


def put_in_order(
    reading: row_records.TableRows, plan: ColumnPlan, item: DisclosureItem, reporter: FindingFactory
) -> None:
    """Fill in missing dates, reverse a newest-first ledger, and move a single opening to the top."""
    ledger_order.put_in_order(reading, plan, item.schema, reporter)


def opening_words(item: DisclosureItem) -> frozenset[str]:
    """Return the categories of a balance that is brought forward."""
    return schema_roles.opening_words(item.schema)


def read_list_table(
    item: DisclosureItem, table: DocumentTable
) -> tuple[str, Mapping[int, dict[str, str]], int]:
    """Return the list that a table fills, the first record of each row, and the row of the heading.

    The list is "" where the table fills none. Totals and footers are not records.
    """
    vocabulary = Vocabulary(item.parts.get(main_list(item.parts), item.schema))
    # A heading such as 主任候选人 (candidates for director) names both a column and a post.
    split = [[split_heading(text, vocabulary) for text in row] for row in table.rows]
    plain = tuple(tuple(words for words, _given in row) for row in split)
    list_name, start, groups = find_list_heading(item, replace(table, rows=plain))
    if not list_name:
        return "", {}, 0
    for group in groups:
        for index in group.columns:
            _words, given = split[start][index]
            group.given |= given
    records = list(list_records(item.parts[list_name], table, start, groups))
    return list_name, dict(sorted(dict(reversed(records)).items())), start


def parse_record(
    context: row_records.ReadContext, block: TableBlock, number: int, row: int, month: str
) -> tuple[row_records.Record, str]:
    """Return the record in ``row``, and the month that the next row inherits."""
    return RecordParser(context, block, number).record(row, month)

"""Reports a single error when a table has more rows than its schema's row numbers allow."""

from __future__ import annotations

from dataclasses import replace

from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.finding import Finding, Place
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.header_names import is_serial
from generator.read.grids.cell_findings import CellFinding

# Finds the most digits that a schema's pattern allows: 3 in "[0-9]{1,3}".
_NUMBERS_END = lazy_regex(r"\[0-9\]\{(?:[0-9]+,)?([0-9])\}$")


def with_row_limit(draft: ParsedTable, file: str) -> ParsedTable:
    """Return ``draft`` with one error in place of one for each row whose number is too long."""
    schema = draft.item.schema
    for column in schema.fields:
        digits = _NUMBERS_END.search(str(column.constraints.get("pattern", "")))
        is_counter = schema.primary_key == (column.name,) and is_serial(column)
        if digits and is_counter and len(draft.records) > (limit := 10 ** int(digits[1]) - 1):
            facts = {"rows": len(draft.records), "limit": limit, "column": column.name}
            finding = Finding.of("sheet-too-many-rows", Place(file), source=draft.item.source, **facts)
            others = (
                cell_finding
                for cell_finding in draft.findings
                if cell_finding.finding.place.column != column.name
            )
            return replace(draft, findings=(*others, CellFinding(finding, draft.sheet)))
    return draft

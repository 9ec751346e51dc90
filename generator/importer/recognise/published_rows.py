"""Finds the published entry that a row of a corrected ledger stands for."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from generator.compare.changes.rows.text_table import cell_number
from generator.core.language.languages import ENGLISH
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.table import Table
from generator.privacy.detectors.placeholders import has_masked_name
from generator.read.grids.row_data.row_records import Record
from generator.subjects.finance.citations import bracketed_refs

Cells = Mapping[str, str]
# What the desk may have added to a summary.
_CITATION = lazy_regex(r"（\w+ [A-Za-z0-9-]+）")


def rows_by_day(tables: Iterable[Table]) -> dict[str, list[Cells]]:
    """Return the rows of ledgers by the text of their day."""
    rows: dict[str, list[Cells]] = {}
    for table in tables:
        for index, day in enumerate(table.texts.get(table.schema.name_of("date") or "", ())):
            rows.setdefault(day, []).append({name: column[index] for name, column in table.texts.items()})
    return rows


def added_citations(summary: str) -> list[str]:
    """Return the citations in a summary that have the form in which an import adds them."""
    english = (ref.citation_in(ENGLISH) for ref in bracketed_refs(summary))
    written = [*_CITATION.findall(summary), *(text for text in english if text in summary)]
    return list(dict.fromkeys(written))


def _without_added_citations(summary: str) -> str:
    for citation in added_citations(summary):
        summary = summary.replace(citation, "")
    return summary


def rows_like(
    record: Record, published: Sequence[Cells], schema: TableSchema, records: Sequence[Record] = ()
) -> list[Cells]:
    """Return those of the ``published`` rows of its day that ``record`` may stand for.


    They have the same summary. Among several, those with the same amounts are preferred, and then those
    that match none of the day's other ``records``.
    """
    lead = schema.name_of("lead") or ""
    money = [name for role in ("income", "expense") if (name := schema.name_of(role))]

    def summary(cells: Cells) -> str:
        return _without_added_citations(cells.get(lead, ""))

    def amounts(cells: Cells) -> list[Decimal]:
        return [cell_number(cells.get(name, "")) for name in money]

    record_summary = summary(record.cells)
    own_amounts = amounts(record.cells)
    old = [row for row in published if summary(row) == record_summary]
    if not old:
        return [row for row in published if has_masked_name(row[lead]) and amounts(row) == own_amounts]
    new = [other for other in records if summary(other.cells) == record_summary]
    same = [row for row in old if amounts(row) == own_amounts]
    twins = [other for other in new if amounts(other.cells) == own_amounts]
    if same and len(same) == len(twins):
        # Only their order tells equal payments apart.
        return [row for row, twin in zip(same, twins, strict=True) if twin is record]
    if same:
        return same
    unmatched = [row for row in old if all(amounts(row) != amounts(other.cells) for other in new)]
    return unmatched or old


def agreed(cells: Iterable[str]) -> str:
    """Return the text that all ``cells`` have, or ""."""
    texts = set(cells)
    return texts.pop() if len(texts) == 1 else ""

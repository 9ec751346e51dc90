"""Makes the sheets of one import agree on the answers that apply to a village's whole ledger."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.core.values.mapped_item import mapped_item
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.layouts.money_notation import currency_of


def with_shared_answers(drafts: Sequence[tuple[str, ParsedTable]]) -> Iterator[tuple[str, ParsedTable]]:
    """Yield the drafts, with one schema for those that will be joined, and an error for unlike currencies."""
    if not any(draft.mapping for _file, draft in drafts):
        yield from drafts
        return
    ledgers: dict[tuple[str, str], list[ParsedTable]] = {}
    for _file, draft in drafts:
        ledgers.setdefault((draft.village.slug, draft.item.name), []).append(draft)
    for file, draft in drafts:
        same_ledger = ledgers[draft.village.slug, draft.item.name]
        unlike = next(
            (table for table in same_ledger if table.item.schema.currency != draft.item.schema.currency), None
        )
        if unlike:
            error = FindingFactory(file, draft.sheet, bool).finding(
                "currency-other",
                currency=currency_of(draft.item.schema),
                unit=currency_of(unlike.item.schema),
            )
            yield file, replace(draft, findings=(*draft.findings, error))
        else:
            mappings = [
                table.mapping for table in same_ledger if table.mapping and table.period == draft.period
            ]
            yield file, replace(draft, item=mapped_item(draft.item, mappings))

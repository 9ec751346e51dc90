"""Makes the sheets of one import agree on the answers that apply to a village's whole ledger."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.core.values.mapped_item import mapped_item
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.grids.cell_findings import FindingFactory
from generator.read.grids.layouts.money_notation import currency_of


def with_shared_answers(found: Sequence[tuple[str, ParsedTable]]) -> Iterator[tuple[str, ParsedTable]]:
    """Yield the drafts, with one schema for those that will be joined, and an error for unlike currencies."""
    if not any(draft.mapping for _file, draft in found):
        yield from found
        return
    ledgers: dict[tuple[str, str], list[ParsedTable]] = {}
    for _file, draft in found:
        ledgers.setdefault((draft.village.slug, draft.item.name), []).append(draft)
    for file, draft in found:
        same_ledger = ledgers[draft.village.slug, draft.item.name]
        unlike = next(
            (one for one in same_ledger if one.item.schema.currency != draft.item.schema.currency), None
        )
        if unlike:
            error = FindingFactory(file, draft.sheet, bool).finding(
                "currency-other",
                currency=currency_of(draft.item.schema),
                unit=currency_of(unlike.item.schema),
            )
            yield file, replace(draft, findings=(*draft.findings, error))
        else:
            mappings = [one.mapping for one in same_ledger if one.mapping and one.period == draft.period]
            yield file, replace(draft, item=mapped_item(draft.item, mappings))

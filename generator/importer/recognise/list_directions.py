"""Keeps a list of income and a list of expenses with the same headings from reversing each other.

A list's *direction* says whether its single column of amounts is income or expense. If the direction that
was saved for a list of income were applied to a list of expenses, each payment would be counted as a
receipt.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from pathlib import PurePath

from generator.core.values.column_mapping import ColumnMapping, with_shared
from generator.core.values.resource import Package
from generator.importer.recognise.import_context import ImportContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.entry_texts import likely_side
from generator.read.formats.cells.header_names import Vocabulary, heading_set
from generator.read.grids.columns.mapped_direction import contradicts, without_direction
from generator.read.grids.columns.mapped_headings import matching
from generator.read.registers.village_mappings import records_read_with


def with_direction_questions(
    drafts: Sequence[tuple[str, ParsedTable]], context: ImportContext
) -> list[tuple[str, ParsedTable]]:
    """Ask again about each sheet that took a saved direction, unless the sheet bears that direction out."""
    sheets: dict[tuple[str, str], list[ParsedTable]] = {}
    for file, draft in drafts:
        sheets.setdefault((file, draft.sheet), []).append(draft)
    result = []
    for file, draft in drafts:
        assumed = draft.assumed_direction
        if not assumed:
            result.append((file, draft))
            continue
        is_doubted = (
            not _shows_side(assumed.side, file, sheets[file, draft.sheet], context)
            or any(_are_rivals(draft, other) for _file, other in drafts)
            or _is_unlike_record(draft, context)
        )
        questions = assumed.questions() if is_doubted else ()
        result.append((file, replace(draft, findings=(*draft.findings, *questions)) if questions else draft))
    return result


def _shows_side(side: str, file: str, months: Sequence[ParsedTable], context: ImportContext) -> bool:
    """Return whether a sheet's name, signs or descriptions agree with the saved direction ``side``."""
    first = months[0]
    if named := _named_sides(file, first):
        return named == {side}
    schema = first.item.schema
    lead = schema.name_of("lead") or ""
    column = schema.name_of(side) or ""
    entries = [record for draft in months for record in draft.records if not record.is_opening]
    texts = [record.cells[lead] for record in entries if record.amount(column) > 0]
    likely = likely_side(texts, schema, context.descriptions(first.village, first.item.name))
    is_signed = not texts or (side == "income" and len(texts) < len(entries))
    return likely == side or (is_signed and not likely)


def _named_sides(file: str, draft: ParsedTable) -> set[str]:
    """Return the sides whose headings are words in the name of a sheet or of its file."""
    vocabulary = Vocabulary(draft.item.schema)
    names = f"{PurePath(file).stem} {draft.sheet}"
    words = "".join(letter if letter.isalpha() else " " for letter in names).split()
    fields = [vocabulary.field_called(word) for word in words]
    return {side for side, field in vocabulary.sides.items() if field in fields}


def _are_rivals(draft: ParsedTable, other: ParsedTable) -> bool:
    """Return whether two lists with the same headings cover the same period."""
    if other is draft or (draft.village, draft.period) != (other.village, other.period):
        return False
    return draft.headings.keys() == other.headings.keys()


def _is_unlike_record(draft: ParsedTable, context: ImportContext) -> bool:
    """Return whether a list's period is on record, but with none of the list's entries."""
    if draft.slug not in context.stored(draft.village, draft.item, draft.period):
        return False
    day, lead = (draft.item.schema.name_of(role) or "" for role in ("date", "lead"))
    published = context.published(draft.village, draft.item.name)
    return not any(
        row.get(lead) == record.cells[lead]
        for record in draft.records
        for row in published.get(record.cells[day], ())
    )


def mappings_to_save(
    drafts: Iterable[ParsedTable], stored: Package, context: ImportContext
) -> Iterator[tuple[str, ColumnMapping]]:
    """Yield the item and new mapping of a village's drafts. Headings used for both sides get no direction."""
    latest: dict[tuple[str, frozenset[str]], ColumnMapping] = {}
    for draft in drafts:
        mapping = draft.mapping
        if mapping is None:
            continue
        item = draft.item
        key = (item.name, heading_set(mapping.headings))
        saved = matching([mapping.headings], context.headed(draft.village, item.name))
        earlier = latest.get(key, saved)
        if earlier and contradicts(mapping, earlier, item.schema):
            if saved and records_read_with(saved, stored.of_item(item.name)):
                mapping = with_shared(saved, [mapping])  # the committed files still need their direction
            else:
                mapping = without_direction(mapping, item.schema)
        latest[key] = mapping
        yield item.name, mapping

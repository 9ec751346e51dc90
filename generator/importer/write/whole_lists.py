"""Asks the clerk before a part of a list, or of a period, is stored as the whole.

A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace

from generator.core.language import _, join_list
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.item import TableSchema
from generator.importer.import_results import ImportedTable
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.table_csv import parse_table_rows
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import as_quoted

ROWS_LOST = "sheet-rows-lost"
# A clerk answers with --map 原有的行:words=不要了 (existing rows: no longer wanted). The answer is not
# remembered.
_TOPIC = "原有的行"
_DROP = "不要了"
DROPPING = (_TOPIC, _DROP)
PART_OF_PERIOD = "sheet-span-shorter"
# The answer, likewise not remembered, that nothing else was paid in the period.
ONLY_ONCE = "这一期", "只有这一次"


def part_of_period(table: ImportedTable, answers: Mapping[tuple[str, str], str]) -> Finding | None:
    """Return the question about a table that covers only a part of its period.

    A stored record does not say which part it covered, so equal rows may also be the next month's payments.
    """
    draft = table.draft
    facts = {"stated": as_quoted(draft.coverage.shorter_span), "period": draft.period.title}
    if draft.coverage.shorter_span and table.target.state == ImportState.SAME:
        repeated = Finding.of("sheet-span-repeated", Place(table.file), **facts)
        # Its title names the whole period, so this is most likely the same export again.
        return replace(repeated, severity=Severity.WARNING) if draft.coverage.has_paydays else repeated
    span = normalise_label(draft.coverage.shorter_span)
    words = f"{draft.village.slug}/{draft.item.name}/{draft.stem}/{span}"
    if not draft.coverage.is_partial or answers.get((ONLY_ONCE[0], words)) == ONLY_ONCE[1]:
        return None
    more = (
        _("; it would replace the table that the period already has")
        if table.target.state == ImportState.DIFFERENT
        else ""
    )
    return Finding.of(PART_OF_PERIOD, Place(table.file), words=words, more=more, **facts)


def lost_rows(table: ImportedTable, answers: Mapping[tuple[str, str], str]) -> Finding | None:
    """Return the question about a list that lacks a group, most rows or two persons of the old one."""
    draft, item = table.draft, table.draft.item
    if table.target.state != ImportState.DIFFERENT or item.layout == "ledger":
        return None
    old = rows_by_name(table.target.path.read_bytes(), item.schema, table.target.display_path)
    count, part = missing_rows(item.schema, old, [record.cells for record in draft.records])
    # A list need not name its groups, so any two persons may be one.
    is_few = count < 2 or (2 * count <= len(old) and not item.schema.name_of("person"))
    # A back payment or a recovery often has one row, which the next one must not replace unasked.
    is_all = item.pays_in_batches and count == len(old) > 0
    if is_few and not (part or is_all):
        return None
    words = f"{draft.village.slug}/{item.name}/{draft.stem}/{count}"
    if answers.get((_TOPIC, words)) == _DROP:
        return None
    facts = {"period": draft.period.title, "total": len(old), "count": count, "part": part, "words": words}
    if item.pays_in_batches:
        facts["first_hint"] = _(
            "If this is a further payment, write “batch 2” or “back payment” in the title"
        )
    return Finding.of(ROWS_LOST, Place(table.file), **facts)


def rows_by_name(content: bytes, schema: TableSchema, file: str = "") -> list[dict[str, str]]:
    """Return the rows of a stored table, each by column; none if it cannot be read."""
    names = [field.name for field in schema.fields]
    return [dict(zip(names, row, strict=True)) for row in parse_table_rows(content, schema, file) or ()]


def missing_rows(
    schema: TableSchema, old: Sequence[Mapping[str, str]], new: Sequence[Mapping[str, str]]
) -> tuple[int, str]:
    """Return how many of the ``old`` rows the ``new`` ones lack, and the lost groups in brackets, or "".


    Rows are identified by their person or subject, because every sheet numbers its rows from 1.
    """
    subject = schema.name_of("person") or schema.name_of("lead")
    group = schema.name_of("group") or ""
    if subject is None:
        return 0, ""
    before, after = (Counter(normalise_label(row[subject]) for row in rows) for rows in (old, new))
    # Two groups may have a household of one name.
    staying = {row.get(group) for row in new}
    sizes = Counter(row.get(group, "") for row in old)
    kept = Counter(row.get(group, "") for row in old if normalise_label(row[subject]) in after)
    groups = [name for name, size in sizes.items() if name and name not in staying and 2 * kept[name] < size]
    count = (before - after).total()
    if not groups:
        return count, ""
    has_others = count > sum(sizes[name] for name in groups)
    wording = _(" (some of them in {place})") if has_others else _(" ({place})")
    return count, wording.format(place=join_list(groups))

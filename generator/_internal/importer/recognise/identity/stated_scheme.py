"""Takes the scheme of a list, such as which subsidy it pays, from the column or label that states it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from string import digits

from generator._internal.formats.cells.grid import column_name
from generator._internal.importer.account.cell_dispositions import CellSpan, Disposition
from generator._internal.importer.recognise.identity.sheet_texts import SheetText, Where
from generator._internal.importer.recognise.import_context import SheetContext
from generator._internal.importer.recognise.parsed_table import ParsedTable
from generator._internal.messages import N_, _
from generator._internal.tables.cell_findings import SkippedKind

UNKNOWN_SCHEME = "sheet-scheme-unknown"
_IN_TITLE = N_("名单的名字，写在网页的标题上")


def with_stated_scheme(draft: ParsedTable, texts: Sequence[SheetText], sheet: SheetContext) -> ParsedTable:
    """Return a draft under the one scheme that its sheet states, or with the finding that it loses it."""
    item = draft.item
    imported = {index for block in draft.columns for index in block.values()}
    stated = [
        text
        for text in texts
        if text.is_of_scheme and text.value and not (text.where is Where.COLUMN and text.column in imported)
    ]
    if not item.schemes or not stated:
        return draft
    slugs = {next((slug for slug, name in item.schemes.items() if name in text.value), "") for text in stated}
    slug = slugs.pop() if len(slugs) == 1 else ""
    if slug and (draft.slug == slug or _may_be_named(draft, slug, sheet)):
        named = _without_column_reminder(draft, stated)
        skipped = (
            replace(one, why=_(_IN_TITLE), is_understood=True, kind=SkippedKind.SCHEME)
            if one.column in _columns(stated)
            else one
            for one in draft.skipped
        )
        return replace(named, slug=slug, skipped=tuple(skipped))
    if slug or draft.slug in item.schemes:
        return draft  # a contradiction has its own finding
    names = "、".join(sorted({text.value for text in stated}))
    person = item.schema.name_of("person")
    persons = {record.cells[person] for record in draft.records if person} - {""}
    finding = sheet.reporter.finding(
        UNKNOWN_SCHEME,
        stated[0].row,
        stated[0].column,
        name=replace(sheet.reporter, hides_all=any(one in names for one in persons)).shown(names),
        item=item.title,
        known="、".join(item.schemes.values()),
        schema=item.source,
    )
    draft = _without_column_reminder(draft, stated)
    return replace(draft, findings=(*draft.findings, finding))


def with_scheme_columns(spans: Iterable[CellSpan], drafts: Sequence[ParsedTable]) -> Iterator[CellSpan]:
    """Yield the dispositions of a sheet's cells; those that gave a draft its scheme are understood."""
    why = _(_IN_TITLE)
    columns = {
        (one.sheet, one.column) for draft in drafts for one in draft.skipped if one.kind is SkippedKind.SCHEME
    }
    for span in spans:
        is_read = (
            span.disposition is Disposition.LEFT_OUT and (span.sheet, column_name(span.column)) in columns
        )
        yield replace(span, disposition=Disposition.UNDERSTOOD, why=why) if is_read else span


def _may_be_named(draft: ParsedTable, slug: str, sheet: SheetContext) -> bool:
    """Return whether a draft may take ``slug``: a list stored without one would then be counted twice."""
    stored = sheet.context.slugs(draft.village, draft.item, draft.period)
    return not draft.slug and (slug in stored or "" not in stored)


def _columns(stated: Sequence[SheetText]) -> set[str]:
    return {column_name(text.column or 0) for text in stated if text.where is Where.COLUMN}


def _without_column_reminder(draft: ParsedTable, stated: Sequence[SheetText]) -> ParsedTable:
    findings = (
        one
        for one in draft.findings
        if one.finding.code != "sheet-heading-left" or one.cell.rstrip(digits) not in _columns(stated)
    )
    return replace(draft, findings=tuple(findings))

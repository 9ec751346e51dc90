"""Turns a clerk's workbook into draft tables, with a finding for everything that is unclear."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any

from generator.importer.account.hidden_cells import hidden_parts
from generator.importer.cell_findings import CellFinding, FindingFactory, SkippedCells
from generator.importer.read.open_file import holds_anything
from generator.importer.recognise.columns.added_columns import widened
from generator.importer.recognise.columns.digit_columns import with_joined_digits
from generator.importer.recognise.columns.header_rows import find_headings
from generator.importer.recognise.columns.map_columns import ColumnPlan, plan_table
from generator.importer.recognise.columns.mixed_tables import mixed_columns
from generator.importer.recognise.columns.table_setting import setting_of
from generator.importer.recognise.import_context import ImportContext, SheetContext
from generator.importer.recognise.join_tables import opening_in
from generator.importer.recognise.parsed_table import NoDraftError, ParsedTable, TableContext, drafts_of
from generator.importer.recognise.passed_sheets import reason_to_pass, row_of_nothing
from generator.importer.recognise.recognise_item import TITLE_ROWS, likely_items, recognise_item
from generator.importer.recognise.rows.ditto_marks import without_ditto_marks
from generator.importer.recognise.rows.fill_categories import CategorySources
from generator.importer.recognise.rows.fill_gaps import Surroundings, fill_gaps, told_by_titles
from generator.importer.recognise.rows.red_figures import meant_figures
from generator.importer.recognise.rows.sheet_reader import read_sheet_table
from generator.importer.recognise.rows.short_days import with_whole_days
from generator.importer.recognise.split_tables import SheetTable, cut_tables, is_export, row_texts
from generator.importer.recognise.table_identity import (
    CountyIndex,
    GivenIdentity,
    UnidentifiedTableError,
    item_of,
    said_of,
    time_of,
    village_of,
    villages_in,
    years_in,
)
from generator.importer.recognise.table_period import first_period, require_kind
from generator.importer.recognise.title_dates import DateMentions
from generator.importer.recognise.value_aliases import spellings_for, suggested_words
from generator.messages import _
from generator.model.item import DisclosureItem
from generator.model.village import Village
from generator.readers.cell_parser import ParseOptions
from generator.readers.grid import Grid, Workbook
from generator.readers.header_names import Vocabulary, side_in
from generator.readers.units import stated_factor

_HEADING_CELLS = 4


@dataclass(slots=True)
class RecognisedWorkbook:
    """The drafts of a workbook, and the findings and skipped rows that belong to no draft."""

    drafts: list[ParsedTable] = field(default_factory=list)
    remarks: list[CellFinding] = field(default_factory=list)
    skipped: list[SkippedCells] = field(default_factory=list)


def recognise_tables(book: Workbook, given: GivenIdentity, context: ImportContext) -> RecognisedWorkbook:
    """Return the drafts in ``book``."""
    result = RecognisedWorkbook()
    names = [grid.name for grid in book.grids]
    if given.sheet and given.sheet not in names:
        reporter = FindingFactory(book.file, given.sheet, context.hides)
        result.remarks.append(reporter.remark("sheet-absent", names="、".join(names)))
        return result
    for grid in book.grids:
        reporter = FindingFactory(book.file, grid.name, context.hides)
        why = reason_to_pass(book, grid, given)
        if why:
            result.skipped.append(SkippedCells(grid.name, None, None, why))
            if grid.is_hidden and not given.sheet and holds_anything(grid):
                result.remarks.append(reporter.remark("sheet-hidden"))
            continue
        result.remarks.extend(hidden_parts(grid, reporter))
        _recognise_sheet(with_joined_digits(grid), SheetContext(book.file, given, context, reporter), result)
    return result


def _recognise_sheet(grid: Grid, sheet: SheetContext, result: RecognisedWorkbook) -> None:
    county_index = sheet.context.directory
    opening = _opening_texts(grid)
    village = _village_so_far(sheet, opening, grid)
    try:
        name, slug = _item(sheet, opening, grid, village)
    except UnidentifiedTableError as error:
        likely = "、".join(likely_items(county_index, grid, village)) or _("看不出来")
        facts: dict[str, Any] = {"items": likely, **error.facts}
        result.remarks.append(sheet.reporter.remark(error.code, **facts))
        return
    latest = county_index.items[name][-1]
    if latest.is_document:
        result.remarks.append(sheet.reporter.remark("sheet-item-document", item=latest.title))
        return
    confirmed = sheet.context.confirmed(village, name)
    vocabulary = Vocabulary(latest.schema, confirmed.columns, of_persons=latest.is_private)
    headings = find_headings(grid, vocabulary)
    if mixed := mixed_columns(grid, headings, vocabulary, sheet.reporter):
        result.remarks.extend(mixed)
        return
    if not headings and (row := row_of_nothing(grid)) is not None:
        try:
            result.drafts.append(_empty_period(grid, row, (name, slug), village, sheet))
        except UnidentifiedTableError as error:
            missing: dict[str, Any] = error.facts
            result.remarks.append(sheet.reporter.remark(error.code, row, **missing))
        return
    if not headings:
        names = "、".join(column.name for column in latest.schema.filled_in)
        result.remarks.append(sheet.reporter.remark("sheet-header-absent", item=latest.title, columns=names))
        return
    tables = cut_tables(grid, headings, lambda before, now: _starts_table(county_index, before, now))
    if any(row in grid.noted_rows for table in tables for row in table.rows):
        result.remarks.append(sheet.reporter.remark("sheet-notes"))
    for table in tables:
        try:
            _recognise_table(grid, table, tables[0], (name, slug), sheet, result)
        except UnidentifiedTableError as error:
            row = table.heading.row if len(tables) > 1 else None
            unplaced: dict[str, Any] = error.facts
            result.remarks.append(sheet.reporter.remark(error.code, row, **unplaced))


def _empty_period(
    grid: Grid, row: int, place: tuple[str, str], village: Village | None, sheet: SheetContext
) -> ParsedTable:
    """Return the empty draft of a sheet that has no table and declares 本期无."""
    item = sheet.context.directory.items[place[0]][-1]
    titles = [text for above in range(row) for text in row_texts(grid, above)]
    name_dates = [said_of(grid.name), said_of(sheet.stem, sheet.name)]
    time = time_of(item, sheet.asked, [said_of(text) for text in titles], name_dates)
    require_kind(item, time)
    if village is None:
        village = village_of(sheet.context.directory, sheet.asked, [" ".join(titles), grid.name, sheet.stem])
    if time.period is None:
        raise UnidentifiedTableError("sheet-header-absent", item=item.title, columns="")
    skipped = [
        SkippedCells(grid.name, number + 1, None, _("标题") if number < row else _("写明本期无"))
        for number in range(len(grid.rows))
        if row_texts(grid, number)
    ]
    return ParsedTable(
        grid.name, item, village, time.period, place[1], (), (), skipped=tuple(skipped), says_nothing=True
    )


def _item(
    sheet: SheetContext, opening: Sequence[str], grid: Grid, village: Village | None
) -> tuple[str, str]:
    county_index, given = sheet.context.directory, sheet.asked
    if given.item:
        try:
            name, slug = item_of(county_index, [*opening, grid.name, sheet.stem])
        except UnidentifiedTableError:
            name, slug = given.item, ""
        title_slug = slug if name == given.item else ""
        return given.item, given.slug or title_slug or sheet.name.slug
    if sheet.name.item:
        return sheet.name.item, given.slug or sheet.name.slug
    name, slug = recognise_item(county_index, [*opening, grid.name, sheet.stem], grid, village)
    return name, given.slug or slug


def _opening_texts(grid: Grid) -> list[str]:
    """Return the texts above the first row that is wide enough to be a heading."""
    texts: list[str] = []
    for row in range(min(len(grid.rows), TITLE_ROWS)):
        found = row_texts(grid, row)
        if len(set(found)) >= _HEADING_CELLS:
            break
        texts.extend(found)
    return texts


def _village_so_far(sheet: SheetContext, opening: Sequence[str], grid: Grid) -> Village | None:
    try:
        return village_of(sheet.context.directory, sheet.asked, [" ".join(opening), grid.name, sheet.stem])
    except UnidentifiedTableError:
        return sheet.asked.village


def _starts_table(county_index: CountyIndex, before: Sequence[str], now: Sequence[str]) -> bool:
    """Return whether titles that come later state another time, village or side than those before."""
    if not now or list(now) == list(before):
        return False
    # 二、支出 above the same heading starts the table of expenses.
    if {side for text in now if (side := side_in(text))} - {side_in(text) for text in before}:
        return True
    earlier, later = ([said_of(text) for text in texts] for texts in (before, now))
    stated = {(mention.spans, mention.parts) for mention in later if mention.spans or mention.parts}
    stated_before = {(mention.spans, mention.parts) for mention in earlier if mention.spans or mention.parts}
    villages = {village.slug for village in villages_in(county_index, " ".join(now))}
    villages_before = {village.slug for village in villages_in(county_index, " ".join(before))}
    return bool(stated - stated_before) or bool(villages - villages_before)


def _recognise_table(
    grid: Grid,
    table: SheetTable,
    first: SheetTable,
    place: tuple[str, str],
    sheet: SheetContext,
    result: RecognisedWorkbook,
) -> None:
    county_index, given = sheet.context.directory, sheet.asked
    name, slug = place
    latest = county_index.items[name][-1]
    titles = table.titles or first.titles
    if table is not first and not any(
        mention.spans or mention.parts or mention.years for mention in map(said_of, titles)
    ):
        titles = [*titles, *first.titles]  # 二、支出 takes the month stated above 一、收入
    name_dates = [said_of(grid.name), said_of(sheet.stem, sheet.name)]
    years = [] if table is first else years_in(first.titles)
    if years:
        # Later tables take only the year from the first table's titles.
        name_dates = [DateMentions(years=tuple(years))]
    time = time_of(latest, given, [said_of(text) for text in titles], name_dates)
    item = latest if time.period is None else county_index.governing(name, time.period)
    if item is None:
        assert time.period is not None
        raise UnidentifiedTableError("schema-not-valid", item=latest.title, period=time.period.title)
    require_kind(item, time)
    village, village_error = _village_of_table(sheet, table, first, grid)
    confirmed = sheet.context.confirmed(village, name)
    vocabulary = Vocabulary(item.schema, confirmed.columns, of_persons=item.is_private)
    reporter = FindingFactory(sheet.file, grid.name, sheet.context.hides, hides_all=item.is_private)
    nearby_texts = (*titles, grid.name, sheet.stem)
    setting = setting_of(sheet.context, item, village, time, titles)
    plan = plan_table(grid, table, vocabulary, confirmed, reporter, (grid.name, sheet.stem), setting)
    table = replace(table, rows=[row for row in table.rows if row not in plan.passed])
    if village is None and not all(block.village_column is not None for block in plan.blocks):
        assert village_error is not None
        raise village_error
    if village is not None and village.kind not in item.applies_to and plan.blocks[0].village_column is None:
        raise UnidentifiedTableError("item-not-applicable", village=village.name, item=item.title)
    factors = [found for text in [*table.titles, *first.titles] if (found := stated_factor(text)) is not None]
    options = ParseOptions(
        factor=factors[0] if factors else Decimal(1),
        year=time.year,
        first_day=time.period.start if time.period else None,
        counts_from_1904=grid.counts_from_1904,
        keeps_plain=is_export(grid, table, item.schema),
        spellings=spellings_for(item.schema, confirmed, sheet.context.renamed),
        suggested=suggested_words(item),
    )
    account = _account_in_titles(plan, item, nearby_texts, options.spellings)
    plan.remarks += [
        reporter.remark(
            "sheet-column-filled", None, place, under=name, column=name, source=_("标题"), value=word
        )
        for name, word in account.items()
        for place in [place for place, column in plan.added.items() if column.name == name][:1]
    ]
    constants = {**confirmed.constants, **account}
    filled = widened(grid.with_cells(plan.cells), plan.added)
    span = (time.period.start, time.period.end) if time.period else time.span
    filled = without_ditto_marks(filled, table.rows, plan.blocks)
    if span is not None:
        filled = with_whole_days(filled, table.rows, plan.blocks, span)
    filled, of_signs = meant_figures(filled, table.rows, plan.blocks, reporter)
    plan.remarks += of_signs
    reading = read_sheet_table(filled, table, plan, item, options, constants, reporter)
    closings: Mapping[tuple[str, ...], Decimal] = {}
    earlier: Sequence[Mapping[str, str]] = ()
    if village is not None and (period := time.period or first_period(reading.records, item)):
        closings = sheet.context.closings(village, item, period)
        earlier = sheet.context.earlier(village, item, period)
    heading = table.heading.row + table.heading.depth - 1
    opening = opening_in(titles)
    sources = CategorySources(filled, table, sheet.context.answers(village, item.name))
    usual = sheet.context.usual(village, item.name)
    surroundings = Surroundings(nearby_texts, closings, opening, earlier, sources, usual, confirmed.constants)
    fill_gaps(reading, plan, item, surroundings, options.spellings, heading, reporter)
    origin = TableContext(item, village, time, slug, heading, opening)
    try:
        result.drafts.extend(
            drafts_of(reading, plan, origin, county_index, given, reporter, sheet.context.earlier)
        )
    except NoDraftError as nothing:
        result.remarks.extend(nothing.remarks)
        result.skipped.extend(nothing.skipped)


def _account_in_titles(
    plan: ColumnPlan, item: DisclosureItem, texts: Sequence[str], spellings: Mapping[tuple[str, str], str]
) -> dict[str, str]:
    """Return the account named in the titles of a sheet without that column: 现金日记账 means cash.

    This account overrides a constant that was saved for another sheet of the village.
    """
    account = next((column for column in plan.added.values() if column.role == "account"), None)
    word = told_by_titles(account, texts, spellings) if account is not None else ""
    return {account.name: word} if account is not None and word else {}


def _village_of_table(
    sheet: SheetContext, table: SheetTable, first: SheetTable, grid: Grid
) -> tuple[Village | None, UnidentifiedTableError | None]:
    """Return a table's village, or the error to raise unless the table has a column of villages."""
    county_index = sheet.context.directory
    titles = " ".join(table.titles)
    texts = [titles] if villages_in(county_index, titles) and table is not first else []
    if not texts:
        texts = [titles, " ".join(first.titles), grid.name, sheet.stem]
    try:
        return village_of(county_index, sheet.asked, texts), None
    except UnidentifiedTableError as error:
        if error.code == "sheet-village-conflict":
            raise
        return None, error

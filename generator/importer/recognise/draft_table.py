"""Converts one table of a sheet into drafts (unsaved tables), tracking the use of each cell.

A cell's disposition is what became of it: imported, understood, left out or awaiting an answer.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from generator.core.language import _
from generator.core.values.item import DisclosureItem
from generator.core.values.mapped_item import mapped_item
from generator.core.values.period import Period
from generator.core.values.record_text import TextRole
from generator.core.values.village import Village
from generator.importer.dispositions.cell_dispositions import (
    CellSpan,
    classify_cells,
    without_disposition,
)
from generator.importer.recognise.columns.column_adviser import ColumnAdviser
from generator.importer.recognise.columns.other_columns import ask_about_villages
from generator.importer.recognise.columns.party_columns import party_columns, with_parties
from generator.importer.recognise.filling.fill_categories import CategorySources
from generator.importer.recognise.filling.fill_gaps import (
    Surroundings,
    fill_gaps,
)
from generator.importer.recognise.filling.list_groups import settle_groups
from generator.importer.recognise.filling.row_rates import settle_row_rates
from generator.importer.recognise.identity.misfiled_sheets import (
    meaning_finding,
    village_finding,
)
from generator.importer.recognise.identity.stated_scheme import titled_slug
from generator.importer.recognise.identity.table_period import (
    first_period,
    require_kind,
    with_stored_span,
    with_whole_year,
)
from generator.importer.recognise.identity.welfare_rows import with_persons_covered
from generator.importer.recognise.import_context import ImportContext, SheetContext
from generator.importer.recognise.item_reading import ItemReading
from generator.importer.recognise.join_tables import closings_before
from generator.importer.recognise.layouts.month_sections import ask_about_months
from generator.importer.recognise.layouts.subtotal_names import name_rows_by_totals
from generator.importer.recognise.meanings.debt_sides import settle_debt_sides
from generator.importer.recognise.meanings.household_rows import ask_about_households
from generator.importer.recognise.meanings.payment_states import ask_about_recoveries
from generator.importer.recognise.meanings.remark_meanings import note_unread_remarks
from generator.importer.recognise.parsed_table import (
    NoDraftError,
    ParsedTable,
    TableContext,
    drafts_of,
)
from generator.importer.recognise.row_batches import RowBatches, read_row_batches
from generator.importer.recognise.table_identity import (
    UnidentifiedTableError,
    date_mentions_in,
    time_of,
    village_of,
    villages_in,
    years_in,
)
from generator.importer.recognise.trial_sheets import TrialSheet
from generator.importer.recognise.value_aliases import spellings_for, suggested_words
from generator.privacy.extractors.titles import titles_of
from generator.read.folders.find_files import LEDGER
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary, heading_set
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import Role
from generator.read.formats.cells.title_dates import DateMentions
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.accounts.split_accounts import finish_account
from generator.read.grids.answers import Answers, Series, TableTime
from generator.read.grids.cell_findings import CellFinding, FindingFactory, SkippedCells
from generator.read.grids.columns.column_plan import ColumnPlan
from generator.read.grids.heading.split_tables import SheetTable, is_export
from generator.read.grids.layouts.account_titles import note_cut_sub_accounts
from generator.read.grids.proposals.propose_mappings import totals_of
from generator.read.grids.read_table import read_table
from generator.read.grids.row_data.row_answers import RowAnswers
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.rows.stated_figures import opening_in
from generator.read.grids.titles.owner_titles import owner_titles
from generator.read.grids.titles.table_texts import table_texts
from generator.read.grids.titles.title_conflicts import period_findings, title_texts
from generator.read.tables.saved_table import period_of

# Each takes an ItemReading, may change its records, and yields its findings.
RECORD_STEPS = (
    ask_about_months,
    settle_groups,
    ask_about_households,
    ask_about_recoveries,
    note_unread_remarks,
    settle_debt_sides,
    note_cut_sub_accounts,
)


@dataclass(slots=True)
class RecognisedWorkbook:
    """The drafts of a workbook, the findings and skipped rows outside them, and how each cell was used."""

    drafts: list[ParsedTable] = field(default_factory=list)
    findings: list[CellFinding] = field(default_factory=list)
    skipped: list[SkippedCells] = field(default_factory=list)
    dispositions: list[CellSpan] = field(default_factory=list)
    trial_sheets: list[TrialSheet] = field(default_factory=list)


def draft_table(
    part: AccountSheet,
    tables: Sequence[SheetTable],
    location: tuple[str, str],
    sheet: SheetContext,
    result: RecognisedWorkbook,
) -> None:
    """Add the drafts of one of a sheet's ``tables`` to ``result``; raises UnidentifiedTableError.

    ``location`` is the item's name and the slug.
    """
    grid = part.grid
    table = part.table
    name, slug = location
    labels = (grid.name, sheet.stem, *sheet.asked.folders)
    # The sheet's first table, whose titles also apply to the later ones.
    first = table if table.heading.row == tables[0].heading.row else tables[0]
    _refuse_other_titles(sheet, first, grid, name)
    item, time, titles = _identify(sheet, table, first, grid, name)
    village, village_error = _village_of_table(sheet, table, first, grid)
    # A title above the first table applies to all tables of the sheet.
    above = [text for text in table_texts(grid, first) if text.role is not TextRole.NOTE]
    texts = [*above, *table_texts(grid, table)]
    if misfiled := meaning_finding(texts, grid, item, slug, village, sheet):
        if misfiled not in result.findings:
            result.findings.append(misfiled)
        result.dispositions += classify_cells(grid, rows_of(table), {}, ())
        return
    if item.is_ledger:
        saved = sheet.context.headed(village, name) if village else ()
        item = mapped_item(item, [*saved, sheet.mapping])
    time = with_whole_year(time, item, slug or titled_slug(titles, item, sheet), village, sheet)
    time = with_stored_span(time, item, village, sheet)
    batches = _row_batches(part, item, village, time, sheet)
    time = batches.reading_time if batches else time
    require_kind(item, time, titles)
    context = sheet.context
    nearby_texts = (*titles, *labels)
    last_closings = closings_before(result.drafts, context.closings)

    def closings_for(records: Sequence[Record]) -> Mapping[Series, Decimal]:
        period = time.period or first_period(records, item)
        return last_closings(village, item, period) if village is not None and period else {}

    given = context.rows.get((sheet.file, grid.name), {})
    answers = answers_of(context, item, village, time, titles, given)
    row_answers = replace(answers.rows, proved_entries=part.proved_entries)
    answers = replace(answers, names=labels, closings=closings_for, rows=row_answers)
    answers = replace(answers, book_titles=titles, owner_titles=owner_titles(titles))
    answers = replace(answers, layout_account=part.layout_account)
    vocabulary = Vocabulary(item.schema, answers.confirmed.columns, of_persons=item.is_private)
    reporter = FindingFactory(sheet.file, grid.name, context.hides, hides_all=item.is_private)
    parties: dict[int, int] = {}

    def finish_plan(plan: ColumnPlan) -> Mapping[str, str]:
        parties.update(party_columns(grid, table, plan, vocabulary) if name == LEDGER else {})
        has_villages = bool(plan.villages) or all(block.village_column is not None for block in plan.blocks)
        if village_error is not None and not has_villages:
            raise village_error
        if village is not None and village.kind not in item.applies_to and not has_villages:
            raise UnidentifiedTableError("item-not-applicable", village=village.name, item=item.title)
        return answers.confirmed.constants

    others = [other for other in tables if other.heading.row != table.heading.row]
    adviser = ColumnAdviser(finish_plan, batches)
    read = read_table(
        grid=grid,
        table=table,
        vocabulary=vocabulary,
        time=time,
        answers=answers,
        reporter=reporter,
        adviser=adviser,
        neighbours=others,
    )
    finish_account(read, part)
    reading = ItemReading(**vars(read), item=item, slug=slug, batches=batches)
    plan = read.plan
    table_rows = read.rows
    dispositions = _cell_dispositions(grid, rows_of(table), plan, table_rows)
    result.dispositions += dispositions
    table_rows.findings += without_disposition(dispositions, table_rows.findings, reporter)
    table_rows.findings += ask_about_villages(reading, context.directory.villages)
    name_rows_by_totals(reading)
    heading = table.heading.row + table.heading.depth - 1
    closings = closings_for(reading.records)
    table_rows.findings += _ask_about_signs(reading, context, result.drafts if closings else None)
    opening = table_rows.opening
    period = (time.period or first_period(reading.records, item)) if village is not None else None
    if village is not None and period:
        reading.earlier = context.earlier(village, item, period)
    sources = _category_sources(reading, village, period, context)
    defaults = context.usual(village, item.name)
    names_books = village is None or context.names_books(village, item)
    surroundings = Surroundings(
        texts=nearby_texts,
        closings=closings,
        opening=opening,
        earlier=reading.earlier,
        sources=sources,
        usual=defaults,
        given=answers.confirmed.constants,
        names_books=names_books,
        village_name=answers.village_name,
        likely_owner=read.book.likely_owner,
    )
    table_rows.findings += settle_row_rates(reading)
    fill_gaps(
        reading=table_rows,
        plan=plan,
        item=item,
        around=surroundings,
        spellings=answers.spellings,
        heading=heading,
        reporter=reporter,
    )
    for record_step in RECORD_STEPS:
        table_rows.findings += record_step(reading)
    if parties:
        table_rows.records, notes = with_parties(reading, parties, reporter)
        table_rows.findings += notes
    # The title of a list of people only names its scheme.
    if not item.is_private:
        row_titles = titles_of(sheet.file, (grid.name, *titles, *first.titles))
        table_rows.records = [replace(record, titles=row_titles) for record in table_rows.records]
    origin = TableContext(
        item=item,
        village=village,
        time=time,
        slug=slug,
        heading=heading,
        opening=opening,
        unit=reading.unit.name,
        names=nearby_texts,
        batches=batches,
    )
    try:
        result.drafts += drafts_of(
            reading=table_rows,
            plan=plan,
            origin=origin,
            county_index=context.directory,
            given=sheet.asked,
            reporter=reporter,
            earlier=context.earlier,
            referred=context.referred,
        )
    except NoDraftError as nothing:
        result.findings.extend(nothing.findings)
        result.skipped.extend(nothing.skipped)


def _ask_about_signs(
    reading: ItemReading, context: ImportContext, earlier: Sequence[ParsedTable] | None
) -> list[CellFinding]:
    """Ask which way a single signed amount runs, unless an opening balance or a stored ledger shows it.

    ``earlier`` are the workbook's tables so far, or None if no balance is carried. A carried balance counts
    only if one of those tables has the same headings, or if there is no positive amount to ask about.
    """
    signed = reading.signed_amount
    label = reading.plan.signed_amount
    village = reading.answers.village
    if signed is None or label is None or signed.has_opening:
        return []
    if earlier is not None:
        received, _paid = totals_of(reading.records)
        if not received or heading_set(signed.headings) in (heading_set(table.headings) for table in earlier):
            return []
    if village and context.knows_signs(village, reading.item.name, signed.headings):
        return []
    row = signed.line - 1
    return [reading.reporter.finding("amount-direction", row, label.column, heading=signed.heading)]


def _row_batches(
    part: AccountSheet, item: DisclosureItem, village: Village | None, time: TableTime, sheet: SheetContext
) -> RowBatches | None:
    """Return what the rows of a list of payments say about their batches; None for any other table."""
    if not item.pays_in_batches:
        return None
    if is_export(part.grid, part.table, item.schema):
        return RowBatches(time)  # a stored list is one batch, whatever its remarks say
    confirmed = sheet.context.confirmed(village, item.name)
    vocabulary = Vocabulary(item.schema, confirmed.columns, of_persons=True)
    batches = read_row_batches(part.grid, part.table, item, vocabulary, time)
    return with_persons_covered(batches, part, item, vocabulary, sheet.context.directory)


def _refuse_other_titles(sheet: SheetContext, first: SheetTable, grid: Grid, name: str) -> None:
    """Raise UnidentifiedTableError if a ledger's title contradicts the given village or the file's name."""
    item = sheet.context.directory.items[name][-1]
    if not item.is_ledger:
        return
    village = sheet.asked.village
    titles = [text for text in table_texts(grid, first) if text.role in (TextRole.TITLE, TextRole.SUBTITLE)]
    if village and (misfiled := village_finding(titles, item, village, sheet)):
        raise UnidentifiedTableError(misfiled.finding.code, **misfiled.finding.facts)
    # A given period replaces the file's name, and a file of a longer period is split by its dates.
    period = None if sheet.asked.period else period_of(sheet.file)
    if period is not None and period.kind != item.period_kind:
        period = None
    for finding in period_findings(title_texts(grid, [first]), sheet.file, period, must_reach_end=False):
        raise UnidentifiedTableError(finding.code, **finding.facts)


def _category_sources(
    reading: ItemReading, village: Village | None, period: Period | None, context: ImportContext
) -> CategorySources:
    """Return what the categories of a table's entries can be inferred from."""
    item = reading.item
    answers = context.answers(village, item.name)
    sources = CategorySources(
        reading.filled, reading.table, answers, other_accounts=reading.plan.other_accounts
    )
    if village is None:
        return sources
    is_unclassified = period is not None and context.is_unclassified(village, item, period)
    return replace(
        sources,
        is_unclassified=is_unclassified,
        published=lambda day: context.published(village, item.name).get(day, ()),
        words=lambda: context.words(village),
    )


def _identify(
    sheet: SheetContext, table: SheetTable, first: SheetTable, grid: Grid, name: str
) -> tuple[DisclosureItem, TableTime, Sequence[str]]:
    """Return the version of the item ``name`` that governs a table, its time, and the titles that apply."""
    latest = sheet.context.directory.items[name][-1]
    titles = table.titles or first.titles
    if table is not first:
        mentions = map(date_mentions_in, titles)
        if not any(mention.spans or mention.parts or mention.years for mention in mentions):
            titles = [*titles, *first.titles]  # 二、支出 takes the month stated above 一、收入
    name_dates = [date_mentions_in(grid.name), date_mentions_in(sheet.stem, sheet.name)]
    years = [] if table is first else years_in(first.titles)
    if years:
        # Later tables take only the year from the first table's titles.
        name_dates = [DateMentions(years=tuple(years))]
    time = time_of(latest, sheet.asked, [date_mentions_in(text) for text in titles], name_dates)
    item = latest if time.period is None else sheet.context.directory.governing(name, time.period)
    if item is None:
        assert time.period is not None
        raise UnidentifiedTableError("schema-not-valid", item=latest.title, period=time.period.title)
    return item, time, titles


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


def rows_of(table: SheetTable) -> list[int]:
    """Return every row that belongs to a table, its titles and headings included."""
    heading = range(table.heading.row, table.heading.row + table.heading.depth)
    return [*table.title_rows, *heading, *table.repeated, *table.rows]


def _cell_dispositions(
    grid: Grid, rows: Sequence[int], plan: ColumnPlan, table_rows: TableRows
) -> list[CellSpan]:
    """Return the disposition of each cell of a table, as it appears in the clerk's sheet."""
    fields = []
    for block in plan.blocks:
        indexes = {column.index: column.field.name for column in reversed(block.columns)}
        if block.split_date is not None:
            indexes |= dict.fromkeys(
                (block.split_date.month, block.split_date.day), block.split_date.field.name
            )
        if block.village_column is not None:
            indexes[block.village_column] = _("Which village")
        if block.sides is not None:
            indexes[block.sides] = _("income or expense")
        fields.append(indexes)
    imported: dict[int, list[Mapping[int, str]]] = {}
    for record in table_rows.records:
        block = plan.blocks[record.block]
        # An opening's label and amount may appear in any column.
        if record.is_opening:
            used = dict.fromkeys(range(block.first, block.last + 1), _("brought forward"))
        else:
            used = fields[record.block]
        imported.setdefault(record.row, []).append(used)
    return classify_cells(grid, rows, imported, table_rows.skipped)


def answers_of(
    context: ImportContext,
    item: DisclosureItem,
    village: Village | None,
    time: TableTime,
    titles: Sequence[str],
    given: Mapping[str, Role],
) -> Answers:
    """Return what is known of a table; last period's records are read only if a column needs them."""

    def openings() -> list[Decimal]:
        if (stated := opening_in(titles)) is not None:
            return [stated]
        if village is None or time.period is None:
            return []
        return list(context.closings(village, item, time.period).values())

    confirmed = context.confirmed(village, item.name)
    headings = frozenset(map(normalise_label, confirmed.columns))
    return Answers(
        is_record=False,
        item=item,
        village=village,
        village_name=village.name if village else "",
        directory=context.directory,
        titles=titles,
        confirmed=confirmed,
        just_mapped=set(map(normalise_label, context.confirmed(None, item.name).columns)),
        spellings=spellings_for(item.schema, confirmed, context.renamed),
        suggested=suggested_words(item),
        rows=RowAnswers(given, context.answers(village, item.name), headings),
        openings=openings,
        paid_totals=context.paid_totals,
    )

"""Turns a clerk's workbook into draft tables, with a finding for everything that is unclear.

A draft is an imported table that is not saved yet. ``given`` and ``sheet.asked`` are the item, village,
period or sheet that the caller specified. A cell's disposition records how it was used.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from generator.core.language import _, join_list, translate_term
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem
from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.village import Village
from generator.importer.dispositions.cell_dispositions import Disposition, classify_cells, whole_sheet
from generator.importer.recognise.draft_accounts import draft_accounts
from generator.importer.recognise.draft_table import RecognisedWorkbook, draft_table, rows_of
from generator.importer.recognise.identity.english_titles import english_item, english_scheme
from generator.importer.recognise.identity.misfiled_sheets import meaning_finding, with_unclear_notes
from generator.importer.recognise.identity.mixed_tables import mixed_columns, unsplit_accounts
from generator.importer.recognise.identity.people_lists import item_of_people
from generator.importer.recognise.identity.recognise_item import (
    TITLE_ROWS,
    likely_items,
    recognise_item,
)
from generator.importer.recognise.identity.scheme_names import (
    is_all_welfare,
    item_of_export,
    list_of_other_item,
)
from generator.importer.recognise.identity.sheet_evidence import with_checked_evidence
from generator.importer.recognise.identity.stated_scheme import with_scheme_columns
from generator.importer.recognise.identity.table_period import require_kind
from generator.importer.recognise.import_context import ImportContext, SheetContext
from generator.importer.recognise.mapped_sheets import read_mapped
from generator.importer.recognise.other_sheets import set_other_sheets_aside
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.skipped_sheets import reason_to_pass, row_of_nothing
from generator.importer.recognise.table_identity import (
    CountyIndex,
    GivenIdentity,
    UnidentifiedTableError,
    date_mentions_in,
    item_of,
    time_of,
    village_of,
    villages_in,
)
from generator.importer.recognise.trial_sheets import trial_sheet
from generator.importer.workbooks.open_file import holds_anything
from generator.read.folders.find_files import LEDGER
from generator.read.folders.guest_tables import has_guest_shape
from generator.read.formats.cells.grid import Grid, Workbook
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.text_file import TextProblem
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.accounts.split_accounts import account_headings, split_accounts
from generator.read.grids.cell_findings import CellFinding, FindingFactory, SkippedCells, SkippedKind
from generator.read.grids.columns.listed_columns import listed_columns
from generator.read.grids.columns.mapped_headings import mapping_for, top_rows
from generator.read.grids.heading.header_rows import find_headings
from generator.read.grids.heading.split_tables import cut_tables, names_other_side, row_texts
from generator.read.grids.layouts.digit_columns import with_joined_digits

__all__ = ["RecognisedWorkbook", "recognise_tables", "title_texts"]
_HEADING_CELLS = 4
_LABEL_OR_DATE = lazy_regex("[0-9:：]|(?:村|社区|委会|委员会|合作社)$")


def recognise_tables(workbook: Workbook, given: GivenIdentity, context: ImportContext) -> RecognisedWorkbook:
    """Return the drafts in ``workbook``."""
    result = RecognisedWorkbook()
    names = [grid.name for grid in workbook.grids]
    if given.sheet and given.sheet not in names:
        reporter = FindingFactory(workbook.file, given.sheet, context.hides)
        result.findings.append(reporter.finding("sheet-absent", names=join_list(names)))
        return result
    for grid in workbook.grids:
        reporter = FindingFactory(workbook.file, grid.name, context.hides)
        why = reason_to_pass(workbook, grid, given)
        if why:
            result.skipped.append(SkippedCells(grid.name, None, None, why))
            result.dispositions += whole_sheet(grid, Disposition.LEFT_OUT, why)
            if grid.is_hidden and not given.sheet and holds_anything(grid):
                result.findings.append(reporter.finding("sheet-hidden"))
            continue
        disposition_count = len(result.dispositions)
        _recognise_sheet(
            with_joined_digits(grid), SheetContext(workbook.file, given, context, reporter), result
        )
        if len(result.dispositions) == disposition_count:
            result.dispositions += whole_sheet(grid, Disposition.OPEN)
    set_other_sheets_aside(workbook, result, context)
    return result


def _recognise_sheet(grid: Grid, sheet: SheetContext, result: RecognisedWorkbook) -> None:
    county_index = sheet.context.directory
    top_texts = title_texts(grid)
    village = _village_so_far(sheet, top_texts, grid)
    if _add_trial_balance(grid, sheet, result):
        return
    try:
        name, slug = _item(sheet, top_texts, grid, village)
    except UnidentifiedTableError as error:
        titles = join_list(map(translate_term, likely_items(county_index, grid, village)))
        likely = titles or _("no known item")
        facts: dict[str, Any] = {"items": likely, **error.facts}
        question = sheet.reporter.finding(error.code, **facts)
        is_unknown = error.code == "sheet-item-unknown"
        if is_unknown and (listed := item_of_people(grid, top_texts, county_index)):
            advice = _("This is a list of people, which is usually imported with --item {item}")
            facts = {"items": translate_term(listed.title), "option_hint": advice.format(item=listed.name)}
            result.findings.append(sheet.reporter.finding(error.code, **facts))
        elif is_unknown and (named := _other_item_named(grid, top_texts, village, sheet)):
            advice = _("Its name suggests --item {item}. If it is a ledger, use --item {ledger}")
            hint = advice.format(item=named.name, ledger=LEDGER)
            facts = {"items": translate_term(named.title), "option_hint": hint}
            result.findings.append(sheet.reporter.finding(error.code, **facts))
        elif is_unknown and LEDGER in county_index.items:
            ledger = county_index.items[LEDGER][-1]
            read = partial(_draft_if_mapped, grid, ledger, village, question)
            read_mapped(grid, ledger, village, sheet, result, read)
        else:
            result.findings.append(question)
        return
    item = county_index.items[name][-1]
    if other := list_of_other_item(item, [*top_texts, grid.name, sheet.stem], grid, county_index):
        name = other[0]
        slug = sheet.asked.slug or other[1]
    latest = county_index.items[name][-1]
    # A "guest" is another item whose tables the ledger's folder also accepts (``also_holds``).
    if latest.is_ledger and (guests := county_index.items.get(latest.accepts.also_holds)):
        rows = [texts for row in range(len(grid.rows))[: 2 * TITLE_ROWS] if (texts := row_texts(grid, row))]
        if has_guest_shape(rows, latest, guests[-1]):
            latest = guests[-1]
    if latest.is_document:
        result.findings.append(sheet.reporter.finding("sheet-item-document", item=latest.title))
        return
    read_mapped(grid, latest, village, sheet, result, partial(_draft_tables, grid, latest, slug, village))


def _other_item_named(
    grid: Grid, titles: Sequence[str], village: Village | None, sheet: SheetContext
) -> DisclosureItem | None:
    """Return the item after which a sheet is named in English, unless the clerk has said it is a ledger."""
    context = sheet.context
    named = english_item([*titles[:1], sheet.stem], context.directory)
    if named is None or named.is_ledger or named.is_document or LEDGER not in context.directory.items:
        return None
    saved = context.headed(village, LEDGER) if village else ()
    vocabulary = Vocabulary(context.directory.items[LEDGER][-1].schema)
    is_mapped = context.accepted or mapping_for(top_rows(grid), saved, vocabulary).headings
    return None if is_mapped else named


def _add_trial_balance(grid: Grid, sheet: SheetContext, result: RecognisedWorkbook) -> bool:
    """Add a sheet to ``result`` if it is a trial balance, and return whether it is one."""
    try:
        trial = trial_sheet(grid, sheet)
    except UnidentifiedTableError as error:
        facts: dict[str, Any] = error.facts
        result.findings.append(sheet.reporter.finding(error.code, **facts))
        return True
    if trial is None:
        return False
    why = _("a trial balance, of which only the cash and bank balances are used")
    result.trial_sheets.append(trial)
    result.skipped.append(SkippedCells(grid.name, None, None, why))
    result.dispositions += whole_sheet(grid, Disposition.LEFT_OUT, why)
    return True


def _draft_if_mapped(
    grid: Grid,
    ledger: DisclosureItem,
    village: Village | None,
    question: CellFinding,
    sheet: SheetContext,
    result: RecognisedWorkbook,
) -> None:
    """Read a sheet of no known item as a ledger, but only with a mapping that the clerk has accepted."""
    if sheet.context.confirmed(village, ledger.name).headings:
        _draft_tables(grid, ledger, sheet.asked.slug, village, sheet, result)
    else:
        result.findings.append(question)


def _draft_tables(
    grid: Grid,
    latest: DisclosureItem,
    slug: str,
    village: Village | None,
    sheet: SheetContext,
    result: RecognisedWorkbook,
) -> None:
    """Add the tables of a sheet whose item is known to ``result``."""
    county_index = sheet.context.directory
    name = latest.name
    confirmed = sheet.context.confirmed(village, name)
    vocabulary = Vocabulary(latest.schema, confirmed.columns, of_persons=latest.is_private)
    headings = account_headings(grid, vocabulary) or find_headings(grid, vocabulary)
    tables = cut_tables(grid, headings, partial(_starts_table, county_index)) if headings else []
    try:
        splits = [split_accounts(grid, table, vocabulary) for table in tables]
    except TextProblem as problem:
        result.findings += unsplit_accounts(problem, grid, headings, vocabulary, sheet.reporter)
        return
    is_split = bool(splits) and all(splits)
    if not is_split and (mixed := mixed_columns(grid, headings, vocabulary, sheet.reporter)):
        result.findings.extend(mixed)
        return
    if not headings and (row := row_of_nothing(grid)) is not None:
        try:
            texts = [RecordText(text, TextRole.TITLE) for text in title_texts(grid)]
            if misfiled := meaning_finding(texts, grid, latest, slug, village, sheet):
                raise UnidentifiedTableError(misfiled.finding.code, **misfiled.finding.facts)
            empty = _empty_period(grid, row, (name, slug), village, sheet)
            result.drafts += with_checked_evidence([empty], grid, (), sheet)
            result.dispositions += classify_cells(grid, range(len(grid.rows)), {}, result.drafts[-1].skipped)
        except UnidentifiedTableError as error:
            message_args: dict[str, Any] = error.facts
            result.findings.append(sheet.reporter.finding(error.code, row, **message_args))
        return
    if not headings:
        names = listed_columns(latest.schema.filled_in, latest.schema)
        result.findings.append(
            sheet.reporter.finding("sheet-header-absent", item=latest.title, columns=names)
        )
        return
    if any(row in grid.noted_rows for table in tables for row in table.rows):
        result.findings.append(sheet.reporter.finding("sheet-notes"))
    before = len(result.drafts)
    for table, accounts in zip(tables, splits, strict=True):
        try:
            if accounts and not _must_name_accounts(accounts, village, latest, sheet):
                draft_accounts(grid, accounts, tables, (name, slug), sheet, result)
            else:
                draft_table(AccountSheet(grid, table), tables, (name, slug), sheet, result)
        except UnidentifiedTableError as error:
            row = table.heading.row if len(tables) > 1 else None
            error_args: dict[str, Any] = error.facts
            result.findings.append(sheet.reporter.finding(error.code, row, **error_args))
            result.dispositions += classify_cells(grid, rows_of(table), {}, ())
    checked = with_checked_evidence(result.drafts[before:], grid, tables, sheet)
    result.drafts[before:] = with_unclear_notes(checked, grid, tables, sheet)
    result.dispositions = list(with_scheme_columns(result.dispositions, result.drafts[before:]))


def _must_name_accounts(
    accounts: Sequence[AccountSheet], village: Village | None, item: DisclosureItem, sheet: SheetContext
) -> bool:
    """Return whether the sheet shows no entry's account, although the village keeps its accounts apart."""
    return accounts[0].is_added_up and village is not None and sheet.context.names_books(village, item)


def _empty_period(
    grid: Grid, row: int, key: tuple[str, str], village: Village | None, sheet: SheetContext
) -> ParsedTable:
    """Return the empty draft of a sheet that has no table and declares 本期无."""
    item = sheet.context.directory.items[key[0]][-1]
    titles = [text for above in range(row) for text in row_texts(grid, above)]
    name_dates = [date_mentions_in(grid.name), date_mentions_in(sheet.stem, sheet.name)]
    time = time_of(item, sheet.asked, [date_mentions_in(text) for text in titles], name_dates)
    require_kind(item, time)
    if village is None:
        village = village_of(sheet.context.directory, sheet.asked, [" ".join(titles), grid.name, sheet.stem])
    if time.period is None:
        raise UnidentifiedTableError("sheet-header-absent", item=item.title, columns="")
    skipped = []
    for number in range(len(grid.rows)):
        if not row_texts(grid, number):
            continue
        is_title = number < row
        why = _("Title") if is_title else _("Say “nothing this period”")
        kind = SkippedKind.TITLE if is_title else None
        skipped.append(SkippedCells(grid.name, number + 1, None, why, is_understood=True, kind=kind))
    return ParsedTable(
        sheet=grid.name,
        item=item,
        village=village,
        period=time.period,
        slug=key[1],
        records=(),
        columns=(),
        skipped=tuple(skipped),
        says_nothing=True,
    )


def _item(
    sheet: SheetContext, top_texts: Sequence[str], grid: Grid, village: Village | None
) -> tuple[str, str]:
    county_index, given = sheet.context.directory, sheet.asked
    if given.item:
        try:
            name, slug = item_of(county_index, [*top_texts, grid.name, sheet.stem])
        except UnidentifiedTableError:
            name = given.item
            slug = ""
        title_slug = slug if name == given.item else ""
        slug = given.slug or title_slug or sheet.name.slug or _scheme_of_folders(sheet, given.item)
        return given.item, slug
    if sheet.name.item:
        return sheet.name.item, given.slug or sheet.name.slug
    export = item_of_export(grid, county_index)
    try:
        name, slug = recognise_item(county_index, [*top_texts, grid.name, sheet.stem], grid, village)
    except UnidentifiedTableError:
        listed = export or _item_of_titled_list(grid, top_texts, sheet)
        if not listed:
            raise
        return listed, given.slug
    is_other_list = export not in ("", name) and county_index.items[name][-1].pays_in_batches
    if is_other_list and not is_all_welfare(grid, county_index.items[export][-1], county_index):
        return export, given.slug
    return name, given.slug or slug or _scheme_of_folders(sheet, name)


def _item_of_titled_list(grid: Grid, titles: Sequence[str], sheet: SheetContext) -> str:
    """Return the item of a list of people whose English title or file name says what is paid, or ""."""
    index = sheet.context.directory
    item = item_of_people(grid, titles, index)
    if item and any(english_scheme(text, item, index, is_title=False) for text in (*titles[:1], sheet.stem)):
        return item.name
    return ""


def _scheme_of_folders(sheet: SheetContext, item: str) -> str:
    """Return the slug of the scheme of ``item`` that the file's folders name, or ""."""
    try:
        name, slug = item_of(sheet.context.directory, reversed(sheet.asked.folders))
    except UnidentifiedTableError:
        return ""
    return slug if name == item else ""


def title_texts(grid: Grid) -> list[str]:
    """Return the texts above the first row that is wide enough to be a heading."""
    texts: list[str] = []
    for row in range(min(len(grid.rows), TITLE_ROWS)):
        row_cells = row_texts(grid, row)
        # A narrow heading has words alone; a title of three cells has a label or a date among them.
        is_narrow = len(set(row_cells)) == _HEADING_CELLS - 1 and not any(
            map(_LABEL_OR_DATE.search, row_cells)
        )
        if len(set(row_cells)) >= _HEADING_CELLS or (is_narrow and row > 0 and texts):
            break
        texts.extend(row_cells)
    return texts


def _village_so_far(sheet: SheetContext, top_texts: Sequence[str], grid: Grid) -> Village | None:
    try:
        return village_of(sheet.context.directory, sheet.asked, [" ".join(top_texts), grid.name, sheet.stem])
    except UnidentifiedTableError:
        return sheet.asked.village


def _starts_table(county_index: CountyIndex, before: Sequence[str], now: Sequence[str]) -> bool:
    """Return whether titles that come later state another time, village or side than those before."""
    if not now or list(now) == list(before):
        return False
    if names_other_side(before, now):
        return True
    earlier, later = ([date_mentions_in(text) for text in texts] for texts in (before, now))
    stated = {(mention.spans, mention.parts) for mention in later if mention.spans or mention.parts}
    stated_before = {(mention.spans, mention.parts) for mention in earlier if mention.spans or mention.parts}
    villages = {village.slug for village in villages_in(county_index, " ".join(now))}
    villages_before = {village.slug for village in villages_in(county_index, " ".join(before))}
    return bool(stated - stated_before) or bool(villages - villages_before)

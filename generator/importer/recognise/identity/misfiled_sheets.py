"""Stops an imported table whose title, note or name says that it is not what it is imported as."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from generator.core.language import _
from generator.core.values.item import DisclosureItem
from generator.core.values.record_text import RecordText, TextRole
from generator.core.values.village import Village
from generator.importer.recognise.batch_words import RECOVERY, batch_words, without_added_kinds
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.read.formats.cells.grid import Grid
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.titles.table_texts import table_texts
from generator.read.grids.titles.title_answers import ACCEPT, TOPIC, accepted_in, is_acceptance, wording_of
from generator.read.grids.titles.title_meaning import TitleObjection, meaning_objections, unclear_objections
from generator.read.grids.titles.titled_villages import OTHER_VILLAGE, village_objections


def meaning_finding(
    texts: Sequence[RecordText],
    grid: Grid,
    item: DisclosureItem,
    slug: str,
    village: Village | None,
    sheet: SheetContext,
) -> CellFinding | None:
    """Return the error of a table that is a plan, another book or body's, or not final."""
    written = {text: text for text in (*texts, *_names(grid, sheet))}
    if item.pays_in_batches:
        written = {text._replace(text=_without_batches(text.text, grid)): text for text in written}
    objections = meaning_objections(list(written), item, slug, village)
    as_written = (objection._replace(text=written[objection.text]) for objection in objections)
    return _unanswered(as_written, item, village, sheet)


def with_unclear_notes(
    drafts: Sequence[ParsedTable], grid: Grid, tables: Sequence[SheetTable], sheet: SheetContext
) -> Iterator[ParsedTable]:
    """Yield a sheet's drafts, with an error if a title or note may overturn them in unknown words."""
    rows = [record.row for draft in drafts for record in draft.records]
    # A note among the entries has a question of its own.
    among_entries = range(min(rows, default=0) + 1, max(rows, default=0) + 1)
    texts = [text for table in tables for text in table_texts(grid, table) if text.line not in among_entries]
    for draft in drafts:
        if any(asked.finding.is_error for asked in draft.findings):
            yield draft
            continue
        objections = unclear_objections(texts, draft.item, draft.slug, draft.village)
        unclear = _unanswered(objections, draft.item, draft.village, sheet)
        yield replace(draft, findings=(*draft.findings, unclear)) if unclear else draft


def village_finding(
    texts: Sequence[RecordText], item: DisclosureItem, village: Village, sheet: SheetContext
) -> CellFinding | None:
    """Return the error of a table whose texts give it to another village."""
    villages = sheet.context.directory.villages
    slugs = [other.slug for other in villages if other.kind in ("village", "community")]
    return _unanswered(village_objections(texts, village, lambda: slugs), item, village, sheet)


def is_accepted(
    text: str, item: DisclosureItem, village: Village | None, sheet: SheetContext, words: str = ""
) -> bool:
    """Return whether the clerk has accepted a text, or the doubtful ``words`` in it.

    A new answer is saved for the whole wording of the text, so that other titles with these words are asked.
    """
    wording = wording_of(text)
    doubtful = wording_of(words)
    answers = sheet.context.answers(village, item.name)

    def is_answer(answered: str) -> bool:
        part = wording_of(answered)
        if part == wording:
            return True
        if not part or not doubtful:
            return False
        overlaps = part in doubtful or doubtful in part
        return overlaps and part in wording

    if any(is_acceptance(key[0], answer) and is_answer(key[1]) for key, answer in answers.given.items()):
        answers.learn(TOPIC, wording, ACCEPT)
        return True
    for topic, saved in (*answers.saved.items(), *answers.learnt.items()):
        if any(is_acceptance(topic, answer) and is_answer(key) for key, answer in saved.items()):
            return True
    return village is not None and wording in accepted_in(sheet.context.words(village), item.name)


def _unanswered(
    objections: Iterable[TitleObjection], item: DisclosureItem, village: Village | None, sheet: SheetContext
) -> CellFinding | None:
    for code, facts, text in objections:
        # Only words of the vocabulary are quoted, because the rest of the text may name a person.
        words = "" if code == OTHER_VILLAGE else "".join(facts.values())
        if is_accepted(text.text, item, village, sheet, words):
            continue
        answer = _('Only if the record is right as it is, add --map "title-words:{words}=accept"')
        answer = answer.format(words=words or _("THE WHOLE TEXT"))
        row = None if text.line is None else text.line - 1
        asked = sheet.reporter.finding(code, row, text.column, under=None, option_hint=answer, **facts)
        return asked._replace(acceptable=words)
    return None


def _names(grid: Grid, sheet: SheetContext) -> Iterator[RecordText]:
    """Yield the names of a sheet, its file and its folders."""
    # A sheet called "Draft" is stopped like one with that title, unless the clerk chose it by that name.
    is_chosen = sheet.asked.sheet or grid.is_text_file
    yield RecordText(grid.name, TextRole.NAME if is_chosen else TextRole.TITLE)
    for name in (sheet.stem, *sheet.asked.folders):
        yield RecordText(name, TextRole.NAME)


def _without_batches(text: str, grid: Grid) -> str:
    """Return a title without the kinds of batch that it gives all rows, or that the rows mark themselves."""
    rest = batch_words(text).rest
    if RECOVERY.search(rest) and any(RECOVERY.fullmatch(cell.text) for row in grid.rows for cell in row):
        return without_added_kinds(rest)
    return rest

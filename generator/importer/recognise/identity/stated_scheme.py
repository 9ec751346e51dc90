"""Takes the scheme of a list, such as its subsidy, from the column, title or name that states it.

A scheme that the schema does not list has its name encoded in its slug, and ``spelt_name`` decodes it. A
*plain* slug is not encoded.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from string import digits

from generator.check.list_checks import unconfirmed_facts
from generator.core.language import N_, _, join_list, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.batch_name import BatchKind, BatchName
from generator.core.values.english_names import scheme_in_english
from generator.core.values.item import DisclosureItem
from generator.core.values.listed_names import mentions_any
from generator.core.values.period import is_slug
from generator.core.values.resource import Resource
from generator.core.values.schemes import slug_of, spelt_name
from generator.importer.dispositions.cell_dispositions import CellSpan, Disposition
from generator.importer.recognise.batch_words import batch_words
from generator.importer.recognise.identity.english_titles import (
    english_scheme,
    unknown_english_scheme,
)
from generator.importer.recognise.identity.path_parts import read_part
from generator.importer.recognise.identity.scheme_names import name_in
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.privacy.detectors.fact_words import may_state_facts
from generator.read.formats.cells.grid import Grid, column_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import CellFinding, SkippedKind
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.titles.scheme_labels import states_scheme
from generator.read.grids.titles.sheet_texts import SheetText, Where
from generator.subjects.subsidies.batch import scheme_key

UNKNOWN_SCHEME = "sheet-scheme-unknown"
_CHINESE = lazy_regex(r"[\u4e00-\u9fff]")
_IN_TITLE = N_("the list's name, shown in the page's title")


def by_scheme(
    draft: ParsedTable, texts: Sequence[SheetText], grid: Grid, sheet: SheetContext
) -> Iterator[tuple[ParsedTable, Sequence[SheetText]]]:
    """Yield a draft for each scheme that a table pays, with the texts that speak of it."""
    imported = {index for block in draft.columns for index in block.values()}
    texts = [text for text in texts if not (text.where is Where.COLUMN and text.column in imported)]
    cells = [text for text in texts if text.where is Where.COLUMN]
    # The list is not split if a row names no scheme, because that row may belong to any of them.
    is_mixed = len(cells) > 1 and len(_columns(cells)) == 1 and all(cell.value for cell in cells)
    if not is_mixed or draft.item.open_schemes is None or sheet.asked.slug or sheet.name.slug:
        yield _named(draft, texts, grid, sheet), texts
        return
    slugs = {cell.value: _slug(_name(cell, draft.item, grid, sheet), draft.item) for cell in cells}
    parts: dict[str, list[Record]] = {}
    for record in draft.records:
        value = normalise_label(grid.rows[record.row][cells[0].column or 0].text)
        parts.setdefault(slugs[value], []).append(record)
    counter = draft.item.schema.rows.counter
    for number, (slug, records) in enumerate(parts.items()):
        scheme_texts = [text for text in texts if text not in cells or slugs[text.value] == slug]
        # Each list is numbered again, because a gap in its numbers would show who is on another list too.
        numbered = records
        if counter:
            numbered = [
                replace(record, cells=record.cells | {counter: first.cells[counter]})
                for record, first in zip(records, draft.records, strict=False)
            ]
        part = replace(
            draft, slug="", records=tuple(numbered), claims=(), skipped=() if number else draft.skipped
        )
        yield _named(part, scheme_texts, grid, sheet), scheme_texts


def titled_slug(titles: Sequence[str], item: DisclosureItem, sheet: SheetContext) -> str:
    """Return the slug of the scheme that the titles or the file's name state, or ""."""
    texts = (*titles, sheet.stem) if item.open_schemes else ()
    names = (name_in(text, item, sheet.context.directory, is_title=text in titles) for text in texts)
    return _slug(next(filter(None, names), ""), item)


def repeats(draft: ParsedTable, stored: Resource) -> bool:
    """Return whether most rows of a list are those of a ``stored`` one; of an expired one, its totals."""
    person, amount = map(draft.item.schema.name_of, ("person", "amount"))
    if person is None or amount is None:
        return False
    paid = [(record.cells[person], record.amount(amount)) for record in draft.records]
    if stored.private_list.is_forgotten and stored.private_list.commitment:
        return stored.private_list.commitment.totals.get(amount) == sum(money for _person, money in paid)
    shared = set(paid) & set(zip(stored.table.column(person), stored.table.column(amount), strict=True))
    return 2 * len(shared) > len(set(paid))


def _named(draft: ParsedTable, texts: Sequence[SheetText], grid: Grid, sheet: SheetContext) -> ParsedTable:
    """Return a draft under the one scheme that its sheet states, or with a finding if that is unusable."""
    item = draft.item
    if not item.schemes:
        return _with_withheld_warning(draft, draft.slug, sheet)
    stated = [text for text in texts if states_scheme(text, item) and text.value]
    names = {_name(text, item, grid, sheet) for text in stated} - {""}
    if not names:
        names = _titled_names(draft, texts, grid, sheet)
        if not sheet.asked.slug and _is_only_in_key(names, draft, texts, grid, sheet):
            return replace(draft, findings=(*draft.findings, _scheme_question(grid, sheet)))
    slugs = {_slug(name, item) for name in names}
    if stated and len(slugs) == 1 and item.open_schemes and not (sheet.asked.slug or sheet.name.slug):
        draft = replace(draft, slug="")  # what the sheet states outranks the file's name
    stated_slug = slugs.pop() if len(slugs) == 1 else ""
    titles = [text for text in texts if text.where is Where.TITLE]
    is_in_sheet = bool(stated or _first_titled_name(titles, item, grid, sheet))
    placed = _place(draft, stated_slug, sheet, is_in_sheet=is_in_sheet)
    # If the sheet states its scheme, a given slug only keeps two lists of that scheme apart.
    slug = placed if stated_slug else _guarded(placed, draft, sheet)
    name = spelt_name(slug)
    # The scheme's name becomes part of a path, which no later privacy scan reads.
    is_personal = _mentions_listed_person(draft, (name, *names))
    is_unfit = bool(name) and (is_personal or sheet.context.hides(name) or not is_slug(slug))
    is_lost = len(slugs) > 1 or not all(_slug(scheme_name, item) for scheme_name in names)
    is_unfit = is_unfit or (slug != placed and item.open_schemes is None)
    if is_unfit or (is_lost and not item.scheme_named(placed)):
        quoted = sheet.reporter._replace(hides_all=is_personal).shown(join_list(sorted(names)) or name)
        finding = _unknown_scheme_finding(quoted, stated, item, sheet)
        findings = (*_without_column_reminder(draft, stated).findings, finding)
        return replace(draft, slug="" if is_unfit else slug, findings=findings)
    draft = _with_withheld_warning(draft, slug, sheet)
    return replace(_understood(draft, stated) if item.scheme_named(slug) else draft, slug=slug)


def _with_withheld_warning(draft: ParsedTable, slug: str, sheet: SheetContext) -> ParsedTable:
    """Return a draft with a warning if a list under ``slug`` shows only totals until it is confirmed."""
    name = draft.item.unconfirmed_name(slug)
    if not name:
        return draft
    finding = sheet.reporter.finding("sheet-scheme-withheld", **unconfirmed_facts(draft.item, name))
    return replace(draft, findings=(*draft.findings, finding))


def _titled_names(
    draft: ParsedTable, texts: Sequence[SheetText], grid: Grid, sheet: SheetContext
) -> set[str]:
    names = _first_titled_name(texts, draft.item, grid, sheet)
    if names or draft.slug:
        return names
    return _unknown_titled_name(texts, draft.item, grid, sheet)


def _is_only_in_key(
    names: set[str], draft: ParsedTable, texts: Sequence[SheetText], grid: Grid, sheet: SheetContext
) -> bool:
    """Return whether only the key above a YAML list gives ``names``, and the schema lists no such scheme.

    That key may be any word, such as "rows". It cannot be ignored either, because it may reveal an illness.
    """
    if grid.key_row is None or all(_slug(name, draft.item) in draft.item.schemes for name in names):
        return False
    others = [text for text in texts if text.row != grid.key_row]
    return names != _titled_names(draft, others, grid, sheet)


def _scheme_question(grid: Grid, sheet: SheetContext) -> CellFinding:
    hint = _("Name the subsidy beside the list, in a line such as “scheme: Seed grant”")
    return sheet.reporter.finding("sheet-column-missing", grid.key_row, column=_("Subsidy"), own_hint=hint)


def _first_titled_name(
    texts: Sequence[SheetText], item: DisclosureItem, grid: Grid, sheet: SheetContext
) -> set[str]:
    """Return the first scheme that a title or a name mentions, if the item allows unlisted schemes."""
    if not item.open_schemes:
        return set()
    for text in texts:
        # An English title may have a comma, which makes any other text a note.
        is_first_title = text.where is Where.TITLE and text is texts[0]
        written = _as_written(text, grid, sheet)
        if name := english_scheme(written, item, sheet.context.directory, is_title=is_first_title):
            return {name}
        is_title = not (text.label or text.is_note or text.where is Where.LINE)
        if is_title and (name := _name(text, item, grid, sheet)):
            return {name}
    return set()


def _unknown_titled_name(
    texts: Sequence[SheetText], item: DisclosureItem, grid: Grid, sheet: SheetContext
) -> set[str]:
    """Return the unknown words of the first title as the scheme, so that the list shows only totals."""
    title = next((text for text in texts if text.where is Where.TITLE and not text.label), None)
    if title is None or item.open_schemes is None:
        return set()
    name = unknown_english_scheme(_as_written(title, grid, sheet), item, sheet.context.directory)
    return {name} - {""}


def _as_written(text: SheetText, grid: Grid, sheet: SheetContext) -> str:
    """Return a title, or the name of a tab or a file, with its spaces; "" for any other text."""
    if text.where is Where.TITLE:
        return grid.rows[text.row or 0][text.column or 0].text
    return {Where.TAB: grid.name, Where.FILE: sheet.stem}.get(text.where, "")


def _mentions_listed_person(draft: ParsedTable, texts: Sequence[str]) -> bool:
    column = draft.item.schema.name_of("person")
    if not column:
        return False
    persons = {record.cells[column] for record in draft.records}
    return any(mentions_any(text, persons) for text in texts)


def _unknown_scheme_finding(
    name: str, stated: Sequence[SheetText], item: DisclosureItem, sheet: SheetContext
) -> CellFinding:
    """Return the finding for an unusable scheme, placed at the first text that states one."""
    cell = (stated[0].row, stated[0].column) if stated else (None, None)
    known = join_list(item.schemes.values())
    return sheet.reporter.finding(
        UNKNOWN_SCHEME, *cell, name=name, item=item.title, known=known, schema=item.source
    )


def _name(text: SheetText, item: DisclosureItem, grid: Grid, sheet: SheetContext) -> str:
    index = sheet.context.directory
    if text.where is Where.COLUMN or (text.label and text.text.isascii()):
        cell = grid.rows[text.row or 0][text.column or 0].text
        value = cell if text.where is Where.COLUMN else cell.rpartition(":")[2]
        written = " ".join(value.split())
        written = batch_words(written).rest
        if not _CHINESE.search(written):
            return written
        return "".join(read_part(written, index).rest.split())
    name = name_in(text.value, item, index, is_title=text.where is Where.TITLE)
    return name or (text.value if text.label else "")


def _slug(name: str, item: DisclosureItem) -> str:
    """Return the slug of a scheme. A longer wording of a listed scheme gets the listed scheme's slug."""
    listed = [slug for slug, title in item.schemes.items() if title in name]
    if item.open_schemes is None or not name:
        return listed[0] if listed else ""
    if len(listed) == 1 and not may_state_facts(name.partition(item.schemes[listed[0]])[0]):
        return listed[0]
    return scheme_in_english(name, item.schemes) or slug_of(name, item.schemes)


def _place(draft: ParsedTable, stated: str, sheet: SheetContext, *, is_in_sheet: bool) -> str:
    """Return the slug to store a list under. A stored list keeps its slug, or it would be counted twice."""
    item = draft.item
    given = sheet.asked.slug or sheet.name.slug
    stored = sheet.context.stored(draft.village, item, draft.period)
    slug = draft.slug or stated
    if given and stated and item.open_schemes:
        slug = _given_slug(given, stated, draft, sheet, is_in_sheet=is_in_sheet)
    elif not given and spelt_name(stated) and item.scheme_named(draft.slug) in spelt_name(stated):
        slug = stated
    if slug in stored:
        return slug
    if slug.isdecimal() and stated in item.schemes:
        return BatchName(stated, label=slug).slug
    if spelt := _stored_spelling(slug, item, stored):
        return spelt
    if given or "" not in stored:
        return slug
    if item.open_schemes is None:
        return draft.slug
    return "" if repeats(draft, stored[""]) else slug


def _given_slug(
    given: str, stated: str, draft: ParsedTable, sheet: SheetContext, *, is_in_sheet: bool
) -> str:
    """Return the slug of a list that has a ``given`` one, and also names the scheme ``stated``.

    A list's title is stored only in its slug, so the given slug names the list. A name that ``is_in_sheet``
    is encoded after that slug if it keeps the recipients off the site, or if no plain slug could spell it.
    """
    item = draft.item
    batch = item.batch_of(given)
    # A number or a letter only tells the batches of the stated scheme apart.
    is_label = len(batch.scheme) <= 1
    is_listed_batch = stated in item.schemes and (is_label or batch.scheme in item.schemes)
    if item.scheme_named(given) or is_listed_batch:
        return draft.slug or stated
    if given in sheet.context.stored(draft.village, item, draft.period):
        return given
    name = item.scheme_named(stated)
    if scheme_key(item.scheme_title(given), item.schemes) == scheme_key(name, item.schemes):
        return batch._replace(scheme=stated).slug if spelt_name(stated) else given
    with_name = f"{given}-{slug_of(name, {})}"
    known = sheet.context.stored_slugs(draft.village, item)
    if is_label or with_name in known:
        return with_name
    needs_name = item.withholds(stated) or not spelt_name(stated).isascii()
    return with_name if is_in_sheet and needs_name and given not in known else given


def _guarded(slug: str, draft: ParsedTable, sheet: SheetContext) -> str:
    """Return the slug of the scheme that a plain slug such as hiv-treatment names; any other slug as it is.

    The scheme then has one address, however a clerk types its name. A list that is already stored keeps its
    plain slug, so that its address stays valid.
    """
    item = draft.item
    stored = sheet.context.stored(draft.village, item, draft.period)
    if not (slug and item.is_private) or item.scheme_named(slug) or slug in stored:
        return slug
    batch = item.batch_of(slug)
    if batch.kind is not BatchKind.REGULAR:
        return batch._replace(scheme=_guarded(batch.scheme, draft, sheet)).slug
    if built_in := scheme_in_english(spelt_name(batch.scheme) or batch.scheme, item.schemes):
        return batch._replace(scheme=built_in).slug
    named = slug_of(slug.replace("-", " "), item.schemes)
    if named not in item.schemes and item.is_familiar(slug):
        return slug
    return _stored_spelling(named, item, stored) or named


def _stored_spelling(slug: str, item: DisclosureItem, stored: Iterable[str]) -> str:
    """Return the slug of a stored list that spells the name of the scheme ``slug`` in another way, or ""."""
    # Earlier versions dropped the spaces from a name that was not pure ASCII.
    name = item.scheme_named(slug)
    is_whole_name = slug == slug_of(name, item.schemes)
    for other in filter(spelt_name, stored):
        is_unspaced = is_whole_name and other == slug_of(normalise_label(name), {})
        if is_unspaced or slug_of(spelt_name(other), item.schemes) == slug:
            return other
    return ""


def _understood(draft: ParsedTable, stated: Sequence[SheetText]) -> ParsedTable:
    skipped = (
        replace(skipped_cells, why=translate_message(_IN_TITLE), is_understood=True, kind=SkippedKind.SCHEME)
        if skipped_cells.column in _columns(stated)
        else skipped_cells
        for skipped_cells in draft.skipped
    )
    return replace(_without_column_reminder(draft, stated), skipped=tuple(skipped))


def with_scheme_columns(spans: Iterable[CellSpan], drafts: Sequence[ParsedTable]) -> Iterator[CellSpan]:
    """Yield the dispositions of a sheet's cells; those that gave a draft its scheme are understood."""
    why = translate_message(_IN_TITLE)
    columns = {
        (skipped_cells.sheet, skipped_cells.column)
        for draft in drafts
        for skipped_cells in draft.skipped
        if skipped_cells.kind is SkippedKind.SCHEME
    }
    for span in spans:
        is_read = (
            span.disposition is Disposition.LEFT_OUT and (span.sheet, column_name(span.column)) in columns
        )
        yield replace(span, disposition=Disposition.UNDERSTOOD, why=why) if is_read else span


def _columns(stated: Sequence[SheetText]) -> set[str]:
    return {column_name(text.column or 0) for text in stated if text.where is Where.COLUMN}


def _without_column_reminder(draft: ParsedTable, stated: Sequence[SheetText]) -> ParsedTable:
    findings = (
        finding
        for finding in draft.findings
        if finding.finding.code != "sheet-heading-left" or finding.cell.rstrip(digits) not in _columns(stated)
    )
    return replace(draft, findings=tuple(findings))

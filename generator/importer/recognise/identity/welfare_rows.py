"""Moves the welfare payments of a mixed export, such as 低保 (minimum living allowance), to their own item.

A *draft* is a parsed table that is not written yet.
"""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal

from generator.core.values.english_names import english_word
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.schemes import without_words
from generator.importer.recognise.batch_words import batch_words
from generator.importer.recognise.import_context import SheetContext
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.row_batches import RowBatches, column_texts
from generator.importer.recognise.table_identity import CountyIndex
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.grids.accounts.account_sheet import AccountSheet
from generator.read.grids.row_data.row_records import Record
from generator.read.grids.titles.scheme_labels import heads_schemes
from generator.read.grids.value_spellings import SPELLINGS

WELFARE_NAMES = "sheet-welfare-names"
# A clerk answers with --map 救助名单:姓名=公示. The answer is remembered for each village and scheme.
SHOWING = ("救助名单", "公示")
NAMES = ("姓名", "names")
_PERSONS = "人"
_ASSISTANCE = "救助"
# With one of these words, as in 低保户补贴, a name says who is paid and not under which scheme.
_RECIPIENTS = ("户", "农户", "家庭", "对象")


def welfare_scheme(name: str, item: DisclosureItem, index: CountyIndex) -> tuple[DisclosureItem, str] | None:
    """Return the other item that lists the scheme ``name``, and the scheme's slug there; otherwise None.

    农村低保金 is such a scheme, but 低保户电费补贴 (electricity subsidy for those households) is not.
    """
    if item.open_schemes is None or name in item.schemes.values():
        return None
    general = [word for word in item.open_schemes.general if word not in _RECIPIENTS]
    particular = without_words(name.lower(), general)
    wordings = {particular, particular.replace(_ASSISTANCE, "")} - {""}
    for *_earlier, other in index.items.values():
        if other.pays_in_batches and other.open_schemes is None:
            for slug, title in other.schemes.items():
                english = english_word(title).lower()
                names = (title, *SPELLINGS.get(title, ()), slug, english, english.partition("(")[0])
                spellings = (without_words(word, general) for word in names)
                if not wordings.isdisjoint(spellings):
                    return other, slug
    return None


def with_persons_covered(
    batches: RowBatches, part: AccountSheet, item: DisclosureItem, vocabulary: Vocabulary, index: CountyIndex
) -> RowBatches:
    """Add the column that only the welfare rows of an export use: how many people a payment covers."""
    labels = part.table.heading.labels
    names = {
        name
        for label in labels
        if heads_schemes(label.text, item)
        for name in column_texts(part.grid, part.table.rows, label.column).values()
    }
    schemes = (welfare_scheme(batch_words(name).rest, item, index) for name in sorted(names))
    welfare = next(filter(None, schemes), None)
    if welfare is None:
        return batches
    of_welfare = Vocabulary(welfare[0].schema, {}, of_persons=True)
    count_columns = []
    for label in labels:
        column = of_welfare.field_of(label.upper, label.lower)
        if column and column.unit == _PERSONS and vocabulary.answer(label.text) is None:
            count_columns.append(label.column)
    if len(count_columns) != 1:
        return batches
    texts = column_texts(part.grid, part.table.rows, count_columns[0])
    counts = {row: text.removesuffix(_PERSONS).lstrip("0") for row, text in texts.items()}
    persons = {row: count for row, count in counts.items() if count.isdecimal()}
    return replace(batches, persons_column=count_columns[0], persons=persons) if persons else batches


def as_welfare_list(
    draft: ParsedTable, item: DisclosureItem, scheme: str, sheet: SheetContext
) -> ParsedTable:
    """Return a draft as a list of ``item``, with a question unless the clerk has agreed to show its names."""
    item = sheet.context.directory.governing(item.name, draft.period) or item
    title = item.schemes[scheme]
    persons = draft.batches.persons if draft.batches else {}
    moved = replace(
        draft,
        item=item,
        slug=draft.item.batch_of(draft.slug)._replace(scheme=scheme).slug,
        records=tuple(
            _converted(record, draft.item.schema, item.schema, title, persons.get(record.row, ""))
            for record in draft.records
        ),
        findings=tuple(
            finding for finding in draft.findings if finding.finding.code != "sheet-scheme-withheld"
        ),
    )
    topic, yes = SHOWING
    answers = sheet.context.answers(draft.village, item.name)
    if item.withholds(moved.slug) or answers.answer(topic, title) == yes:
        return moved
    if any(answers.given.get((topic, word)) == yes for word in NAMES):
        answers.learn(topic, title, yes)
        return moved
    return moved.with_finding(sheet.reporter.finding(WELFARE_NAMES))


def _converted(
    record: Record, source: TableSchema, target: TableSchema, category: str, persons: str
) -> Record:
    """Return a record with the columns of ``target``. Remarks are dropped, since they may give a reason."""
    by_role = {column.role: record.cells[column.name] for column in source.fields if column.role}
    quantity = Decimal(by_role.get("quantity") or 0)
    count = str(int(quantity)) if quantity > 0 and quantity == int(quantity) else ""
    unit = by_role.get("measure", "")
    by_role |= {"category": category, "quantity": count}
    units = [
        word
        for field in target.fields
        if field.role == "measure"
        for word in field.constraints.get("enum", ())
    ]
    if unit not in units or not count:
        # A welfare list's rate is for a whole household, but this row's may be for each person.
        by_role |= {"quantity": "", "measure": "", "standard": ""}
    cells = {}
    for column in target.fields:
        if column.role:
            cells[column.name] = by_role.get(column.role, "")
        elif column.name in target.primary_key:
            cells[column.name] = record.cells.get(column.name, "")
        elif column.unit == _PERSONS:
            cells[column.name] = persons or (count if unit == _PERSONS else "")
        else:
            cells[column.name] = ""
    added = {index: name for index, name in record.added.items() if name in cells}
    return replace(record, cells=cells, added=added)

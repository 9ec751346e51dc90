"""Assigns categories to transactions: from the sheet, else from saved answers, else by guess.

``reading`` holds the parsed rows of a table. A side is "income" or "expense"; the role ``lead`` is the
transaction's summary. A counter account is the bookkeeping account (科目) that the sheet names for it.

A *nature* is a category of money that is only borrowed or passed on. A *wording* is a summary without its
numbers and dates, under which an answer is saved. A category is the sheet's *own word* if it is not one of
the schema's.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.check.arithmetic.balances import RunningBalance
from generator.core.language.translate import translate_term, translated_as
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.resource import WordLine
from generator.importer.recognise.answers.saved_answers import ItemAnswers
from generator.importer.recognise.filling.category_words import (
    CategorySpan,
    Keywords,
    accuses,
    category_of_the_rest,
    has_misleading_keyword,
    income_paid_in,
    is_fixed_deposit,
    likely_nature,
    recognise_category,
    span_of,
    without_names,
)
from generator.importer.recognise.filling.whole_words import has_ideographs, whole_words
from generator.importer.recognise.published_rows import agreed, rows_like
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.normalise_label import normalise_label, plain_heading
from generator.read.grids.cell_findings import CellFinding, FindingFactory
from generator.read.grids.columns.heading_hints import COUNTER_ACCOUNT
from generator.read.grids.heading.header_rows import TableBlock
from generator.read.grids.heading.split_tables import SheetTable
from generator.read.grids.row_data.row_answers import wording_of
from generator.read.grids.row_data.row_records import Record, TableRows
from generator.read.grids.schema_roles import opening_words
from generator.read.tables.standard_words import mapped_account, standard_words

_STAFF_COSTS = lazy_regex("(?:工资|薪酬|报酬)[及和与、]?福利")
_GUESSED = "sheet-category-guessed"
_UNSURE = "sheet-category-unsure"
_SIDES = ("income", "expense")


@dataclass(frozen=True, slots=True)
class CategorySources:
    """What determines an entry's category besides its summary: its sheet, and the clerk's answers."""

    grid: Grid | None = None
    table: SheetTable | None = None
    answers: ItemAnswers = field(default_factory=ItemAnswers)
    # The period is on record without categories: inferring them would correct every row.
    is_unclassified: bool = False
    # The rows on record of a day, written as in a file.
    published: Callable[[str], Sequence[Mapping[str, str]]] = lambda _day: ()
    words: Callable[[], Sequence[WordLine]] = tuple
    # The counter accounts of a voucher register's entries, by row; see ``ColumnPlan``.
    other_accounts: Mapping[int, str] = field(default_factory=dict)


def fill_categories(
    reading: TableRows,
    blocks: Sequence[TableBlock],
    item: DisclosureItem,
    sources: CategorySources,
    spellings: Mapping[tuple[str, str], str],
    reporter: FindingFactory,
) -> None:
    """Fill in each category that the sheet leaves open, and learn those that the clerk typed."""
    kind = item.schema.name_of("category")
    summary_column = item.schema.name_of("lead")
    if not item.category_rules.suggested or kind is None or summary_column is None:
        return
    chooser = _CategoryChooser(item, (kind, summary_column), blocks, sources, spellings)
    error_cells = {
        (located.finding.place.line, located.finding.place.column)
        for located in reading.findings
        if located.finding.is_error
    }
    error_lines = {line for line, _column in error_cells}
    day = item.schema.name_of("date") or ""
    column = item.schema.field_named(kind)
    meant = _settle_stated(reading.records, item, column, chooser, sources)
    filled = []
    for record in reading.records:
        side = _side(record, item)
        if record.cells[kind]:
            (record.standards if column.words else record.cells)[kind] = meant[record.cells[kind], side]
            chooser.learn_typed(record, side)
        elif (record.row + 1, kind) in error_cells:
            continue
        elif not side and column.default and record.has_balance and _has_both_sides(record, item):
            # A receipt and its fee may share a row, as in a committed file. No one category fits both.
            record.cells[kind] = column.default
        elif not side and not (record.cells.get(day) or record.month) and record.row + 1 not in error_lines:
            continue  # the row is not a whole entry, and the checks report what it lacks
        elif not side:
            # The problem is the amount, so a finding about the category would only distract. The checks warn
            # of an entry without an amount, as they do in a committed file.
            record.cells[kind] = chooser.unknown("expense")
            if _has_both_sides(record, item) and record.row + 1 not in error_lines:
                reading.findings.append(_both_sides_finding(record, blocks[record.block], item, reporter))
        elif sources.is_unclassified:
            record.cells[kind] = chooser.given(record, side) or column.default
        else:
            record.cells[kind], note = chooser.choose(record, side)
            if not record.cells[kind]:
                continue
            if record.cells[kind] != column.default:
                filled.append(record)
            if note:
                record.inferred.add(kind)
                reading.findings.append(chooser.guess_finding(note, record, side, reporter))
    if filled:
        reading.findings.append(chooser.filled_finding(filled, reporter))


def _settle_stated(
    records: Sequence[Record],
    item: DisclosureItem,
    column: Field,
    chooser: _CategoryChooser,
    sources: CategorySources,
) -> dict[tuple[str, str], str]:
    """Apply the clerk's answers to the categories in the sheet; return their meanings by word and side."""
    name = column.name
    has_own_words = any(record.account or column.is_own(record.cells[name]) for record in records)
    lines = sources.words() if has_own_words else ()
    sides = [_side(record, item) for record in records]
    for record, side in zip(records, sides, strict=True):
        if record.account and (mapped := mapped_account(item, record.account, side, lines)):
            record.cells[name] = mapped
        elif record.account and record.account.is_beside:
            record.cells[name] = chooser.beside_account(record, side) if side else ""
        elif column.is_own(record.cells[name]) and side:
            record.cells[name] = chooser.answered(record, side)
    cells = [(record.cells[name], side) for record, side in zip(records, sides, strict=True)]
    return standard_words(item, column, cells, lines)


def _side(record: Record, item: DisclosureItem) -> str:
    """Return on which side of the ledger a record stands, "" for both and for none."""
    sides = []
    for side in _SIDES:
        amount = record.cells.get(item.schema.name_of(side) or "")
        if Decimal(amount or 0):
            sides.append(side)
    return sides[0] if len(sides) == 1 else ""


def _has_both_sides(record: Record, item: DisclosureItem) -> bool:
    amounts = (record.cells.get(item.schema.name_of(side) or "") for side in _SIDES)
    return all(Decimal(amount or 0) for amount in amounts)


def _both_sides_finding(
    record: Record, block: TableBlock, item: DisclosureItem, reporter: FindingFactory
) -> CellFinding:
    """Return the finding for an entry that has an amount on each side."""
    names = [item.schema.name_of(side) or "" for side in _SIDES]
    column = block.column_of(names[0]) or block.column_of(names[1])
    if column is None:
        return reporter.finding("sheet-amount-both", record.row)
    return reporter.finding("sheet-amount-both", record.row, column.index, under=column.field.name)


class _CategoryChooser:
    """Chooses the categories of one table."""

    def __init__(
        self,
        item: DisclosureItem,
        names: tuple[str, str],
        blocks: Sequence[TableBlock],
        sources: CategorySources,
        spellings: Mapping[tuple[str, str], str],
    ) -> None:
        self._item = item
        self._blocks = blocks
        self._grid = sources.grid
        self._answers = sources.answers
        self._spellings = spellings
        self._published = sources.published
        self._other_accounts = sources.other_accounts
        self._category, self._summary_column = names
        self._allowed = item.schema.field_named(self._category).constraints.get("enum", ())
        self._aliases = {text: word for (name, text), word in spellings.items() if name == self._category}
        given = sources.answers.given.items()
        self._given = {wording_of(text): word for (name, text), word in given if name == self._category}
        labels = sources.table.heading.labels if sources.table else ()
        self._accounts = [
            (label.column, "对" in label.text)
            for label in labels
            if COUNTER_ACCOUNT.fullmatch(plain_heading(label.text))
        ]

    def place(self, record: Record) -> int | None:
        """Return the column of the sheet that holds a record's category."""
        column = self._blocks[record.block].column_of(self._category)
        return None if column is None else column.index

    def learn_typed(self, record: Record, side: str) -> None:
        """Learn the category of a record if the clerk typed it on the upload page."""
        word = record.cells[self._category]
        is_typed = self._grid is not None and (record.row, self.place(record)) in self._grid.typed
        if side and is_typed and word not in opening_words(self._item.schema):
            self._learn(record, side, word)

    def answered(self, record: Record, side: str) -> str:
        """Return an entry's own word, or the category that the clerk gave its summary beside that word."""
        word = record.cells[self._category]
        wording = wording_of(record.cells[self._summary_column])
        key = f"{wording}|{word}"
        if wording not in ("", wording_of(word)) and (given := self._given.get(wording, "")) in self._allowed:
            self._answers.learn(self._topic(side), key, given)
            return given
        return self._answers.answer(self._topic(side), key) or word

    def beside_account(self, record: Record, side: str) -> str:
        """Return an entry's counter account, unless the clerk chose or published a category for it."""
        if not record.cells[self._category]:
            return ""
        if given := self.given(record, side):
            return given
        account = self._account(record)
        keywords = self._item.category_rules.suggested.get(side, {})
        span = span_of(account, side, keywords, self._aliases)
        if span and (published := self._on_record(record)) in span.categories:
            return published
        wording = wording_of(record.cells[self._summary_column])
        known = self._answers.answer(self._topic(side), f"{wording}|{account}")
        return str(known) if known in self._allowed else record.cells[self._category]

    def given(self, record: Record, side: str) -> str:
        """Return and learn the category that the clerk has just given a record's summary; else ""."""
        wording = wording_of(record.cells[self._summary_column])
        given = self._given.get(wording, "")
        if not wording or given not in self._allowed:
            return ""
        self._learn(record, side, given)
        return given

    def choose(self, record: Record, side: str) -> tuple[str, str]:
        """Return a record's category and, if it is guessed or not known, the code of the finding for that."""
        summary = record.cells[self._summary_column]
        keywords = self._item.category_rules.suggested.get(side, {})
        wording = wording_of(summary)
        topic = self._topic(side)
        if given := self.given(record, side):
            return given, ""
        account = self._account(record)
        category_text = _STAFF_COSTS.sub("工资", self._text(record, self.place(record)))
        span = self._transfer(record) or span_of(account, side, keywords, self._aliases)
        among = span.categories if span else None
        if kept := self._kept(record, keywords, span, category_text):
            return kept, ""
        if (known := self._answers.answer(topic, f"{wording}|{account}")) in self._allowed:
            return str(known), ""
        known = self._answers.answer(topic, wording)
        if known in (among or self._allowed):
            return str(known), ""
        if self._other_accounts.get(record.row) == "":
            # The voucher has several accounts, so no single category can be right for the whole amount.
            return self.unknown(side), _UNSURE
        if (stated := self._stated_nature(category_text, side)) and not span:
            return stated, ""
        if not (span or category_text or likely_nature(summary, self._item, side)):
            record.left_to_link.add(self._category)
        return self._guess(record, side, span, category_text)

    def _guess(
        self, record: Record, side: str, span: CategorySpan | None, category_text: str
    ) -> tuple[str, str]:
        """Infer a category from keywords, within the ``span`` of the counter account, as ``choose`` does."""
        summary = record.cells[self._summary_column]
        wording = wording_of(summary)
        among = span.categories if span else None
        default = span.default_category if span else ""
        # Borrowed or passed-on money is left out of the public totals, so keywords never choose it.
        keywords = self._item.category_rules.suggested.get(side, {})
        natures = self._item.category_rules.natures
        keywords = {kind: words for kind, words in keywords.items() if kind not in natures}
        summary = without_names(summary, keywords) if side == "expense" else summary
        if not default and has_misleading_keyword(summary, keywords, side):
            return self.unknown(side), _UNSURE
        if not default and side == "income" and (paid_in := income_paid_in(summary, keywords)):
            return paid_in, _UNSURE
        recognised = recognise_category(category_text, keywords, among) or self._recognise(
            f"{summary} {category_text}", side, keywords, among
        )
        if not span and is_fixed_deposit(summary, recognised) and self._on_record(record) != recognised:
            # As a transfer, a fixed deposit would be left out of the totals although it leaves the books.
            return self.unknown(side), _UNSURE
        if default:
            record.inferred.add(self._category)
            return recognised or default, ""
        if recognised:
            return recognised, _GUESSED
        proposed = self._answers.proposal(self._topic(side), wording)
        proposed = proposed or self._recognise(summary, side, keywords)
        is_usable = (
            proposed in keywords and proposed != category_of_the_rest(keywords) and not accuses(proposed)
        )
        return proposed if is_usable else self.unknown(side), _UNSURE

    def unknown(self, side: str) -> str:
        """Return what to write where the category is not known: 未分类 (uncategorised).

        A schema without such a default demands a category, and gets its catch-all one.
        """
        default = self._item.schema.field_named(self._category).default
        return default or category_of_the_rest(self._item.category_rules.suggested.get(side, {}))

    def guess_finding(self, code: str, record: Record, side: str, reporter: FindingFactory) -> CellFinding:
        """Return the finding that a record's category is a guess, or is not known."""
        name = self._category
        word = record.cells[name]
        facts = {"column": name, "value": translated_as(word, translate_term(word)), "side": side}
        return reporter.finding(code, record.row, self.place(record), under=name, **facts)

    def filled_finding(self, filled: Sequence[Record], reporter: FindingFactory) -> CellFinding:
        """Return the finding that counts the records whose category was filled in."""
        name = self._category
        is_added = name in filled[0].added.values()
        index = self.place(filled[0]) if is_added else None
        return reporter.finding("sheet-categories", None, index, under=name, column=name, count=len(filled))

    def _recognise(
        self, text: str, side: str, keywords: Keywords, among: Collection[str] | None = None
    ) -> str:
        """Return the category of ``keywords`` that a text suggests, if it is ``among`` these; else ""."""
        if has_ideographs(text):
            return recognise_category(text, keywords, among)
        category = whole_words(self._item, side).agreed_category(text)
        is_allowed = category in keywords and (among is None or category in among)
        return category if is_allowed else ""

    def _stated_nature(self, category_text: str, side: str) -> str:
        """Return the category of borrowed or passed-on money that the sheet's own word means, or ""."""
        keywords = self._item.category_rules.suggested.get(side, {})
        span = span_of(category_text, side, keywords, self._aliases)
        named = (kind for kind, words in keywords.items() if category_text in words)
        meant = span.default_category if span else next(named, "")
        return meant if meant in self._item.category_rules.natures else ""

    def _on_record(self, record: Record) -> str:
        schema = self._item.schema
        published = self._published(record.cells.get(schema.name_of("date") or "", ""))
        return agreed(row[self._category] for row in rows_like(record, published, schema))

    def _kept(self, record: Record, keywords: Keywords, span: CategorySpan | None, category_text: str) -> str:
        """Return the category under which an entry is published, unless the sheet now says otherwise."""
        kept = self._on_record(record)
        check = self._item.check(RunningBalance)
        column = self._item.schema.field_named(self._category)
        is_stated = category_text or (span and span.default_category)
        if column.is_own(kept) or (kept == column.default and not is_stated):
            return kept
        # A published transfer is not kept, because transfers are paired again on every import.
        if kept not in keywords or (check and kept in check.transfers.get(self._category, ())):
            return ""
        categories = span.categories if span else (recognise_category(category_text, keywords) or kept,)
        was_lumped = (
            kept == category_of_the_rest(keywords) and categories[0] in self._item.category_rules.natures
        )
        if kept not in categories and not was_lumped:
            return ""
        topic = self._topic(_side(record, self._item))
        wording = wording_of(record.cells[self._summary_column])
        if kept != self._answers.answer(topic, wording):
            record.inferred.add(self._category)
        return kept

    def _learn(self, record: Record, side: str, word: str) -> None:
        wording = wording_of(record.cells[self._summary_column])
        account = self._account(record)
        self._answers.learn(self._topic(side), wording, word)
        if wording and account:
            # Only beside the same account does the clerk's answer override the account.
            self._answers.learn(self._topic(side), f"{wording}|{account}", word)

    def _topic(self, side: str) -> str:
        return f"{self._category}:{self._item.schema.name_of(side)}"

    def _account(self, record: Record) -> str:
        """Return a record's counter account with its sub-accounts, without their numbers."""
        block = self._blocks[record.block]
        indexes = [index for index, _is_counter in self._accounts if block.first <= index <= block.last]
        parts = "-".join(self._text(record, index) for index in indexes)
        parts = self._other_accounts.get(record.row, parts)
        return "".join(char for char in parts if not char.isdigit()).strip("-")

    def _transfer(self, record: Record) -> CategorySpan | None:
        """Return the category of transfers if the counter account is another cash or bank account."""
        name = self._item.schema.name_of("account") or ""
        check = self._item.check(RunningBalance)
        transfers = check.transfers.get(self._category, ()) if check else ()
        if transfers and record.cells.get(name):
            for index, is_counter in self._accounts:
                text = wording_of(self._text(record, index).partition("-")[0])
                other = text if text in ("现金", "银行") else self._spellings.get((name, text))
                if is_counter and other not in (None, record.cells[name]):
                    return CategorySpan((transfers[0],), transfers[0])
        return None

    def _text(self, record: Record, index: int | None) -> str:
        if self._grid is None or index is None or index >= self._grid.width:
            return ""
        return normalise_label(self._grid.rows[record.row][index].text)

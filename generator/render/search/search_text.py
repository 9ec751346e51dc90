"""Extracts the searchable lines of a published resource, each with its position on the page."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from html import unescape
from itertools import compress
from typing import NamedTuple

from generator.check.arithmetic.balances import RunningBalance
from generator.check.elections.election_form import form_of
from generator.core.language import N_, NP_, _, translate_message, translate_term
from generator.core.values.item import EntitlementRule, Field, TableSchema
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.named_persons import lists_persons
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.lookups.articles import ShownArticle, read_articles
from generator.render.data.money_sums import MoneySums
from generator.render.parts.html_tables import format_cell, table_cells
from generator.render.parts.number_text import day, in_unit, is_implied_by_label
from generator.render.village.period.article_jumps import is_rule_book
from generator.render.village.period.row_summaries import figure_cells
from generator.subjects.elections.election_file import read_election
from generator.subjects.finance.ledger_file import ledger_file
from generator.subjects.finance.rows import EntryKind
from generator.subjects.rules.article_status import status_notes

# The kinds of anchor of a line: none, or the n-th table row, article or step of the page.
PLAIN = ""
ROW = "r"
ARTICLE = "a"
STEP = "s"
CELL = "\t"  # no blank between cells: two numbers side by side would look like one long one
Group = tuple[str, int, list[str]]  # kind of anchor, index of the first line, lines

_OFFICIALS = ("candidate", "member")
# The headings of columns that name an official: a candidate, a winner, a legal representative, a person in
# charge, a contact, a secretary, a chair, or the head of a group or an office.
_OFFICIAL_HEADING = re.compile("(?:候选|当选|法定代表|负责|联系)人$|书记$|主任$|[组站所]长$")
_ROLE_ORDER = ("date", "lead", "income", "expense", "amount")
_UNINDEXED_ROLES = ("balance", "receipts", "meeting", "changes")
_CLOSING_ROLES = ("closing", "balance")
# "Stock left" and "balance".
_CLOSING_HEADINGS = ("结存", "结余")
# "No" and "cannot". A column with such a choice is indexed with its heading.
_NOES = ("否", "不能")
# The start of the pattern of a column of serial numbers, and that column's usual heading.
_ORDINAL = "[0-9]"
_ORDINAL_HEADING = "序号"
# The heading of a row's own day. Any other date is a deadline, a start or the like, and needs its heading.
_OWN_DAY = "日期"
# The words that replace a ledger's headings: "transferred in" and "out" in a transfer, and "money in" and
# "out" if some money has no standard category.
_TRANSFERS = {"income": "转入", "expense": "转出"}
_NEUTRAL = {"income": "进账", "expense": "出账"}
_COLUMNS: dict[int, tuple[TableSchema, tuple[Field, ...]]] = {}
# The words that the program puts in a line, and that are not terms of a schema.
_ADDED_WORDS = {
    "转入": NP_("transfer", "Money in"),
    "转出": NP_("transfer", "Money out"),
    "进账": N_("Money in"),
    "出账": N_("Money out"),
    "合计": N_("Total"),
}


class IndexWording(NamedTuple):
    """How an index writes a heading or a standard value, and a figure with its unit."""

    term: Callable[[str], str]
    figure: Callable[[str, str], str]


def _translated_term(text: str) -> str:
    return translate_message(_ADDED_WORDS[text]) if text in _ADDED_WORDS else translate_term(text)


AS_WRITTEN = IndexWording(str, "{} {}".format)
TRANSLATED = IndexWording(_translated_term, in_unit)


def names_officials(field: Field) -> bool:
    """Return whether a column names who stood for an office or holds it."""
    return field.role in _OFFICIALS or _OFFICIAL_HEADING.search(field.name) is not None


def document_texts(
    resource: Resource, wording: IndexWording = AS_WRITTEN, amended: Sequence[ShownArticle] | None = None
) -> Iterator[Group]:
    """Yield what a document says outside tables: its text, its header fields, its articles and steps.

    ``amended`` are the articles to index in place of the file's, if amendments change those.
    """
    if not resource.item.is_document or not len(resource.table):
        return
    yield PLAIN, 0, list(_header_lines(resource.table, wording))
    articles = steps = 0
    for table in resource.parts.values():
        if not len(table):
            continue
        if is_rule_book(table) and amended is not None:
            # An inserted article has the next free anchor, so the anchors are not in order.
            for article, line in zip(amended, _article_lines(amended), strict=True):
                yield ARTICLE, int(article.anchor.removeprefix(ARTICLE)) - 1, [line]
        elif is_rule_book(table):
            yield ARTICLE, articles, list(_article_lines(read_articles(table)))
            articles += len(table)
        elif table.schema.is_steps:
            yield STEP, steps, list(_step_lines(table, wording))
            steps += len(table)


def published_rows(
    resource: Resource, table: Table, summary: LedgerSummary | None = None, wording: IndexWording = AS_WRITTEN
) -> Iterator[Group]:
    """Yield the rows of a resource's tables as they follow one another on its page."""
    if not resource.item.is_document and (rule := resource.item.entitlement) is not None:
        yield ROW, 0, [] if lists_persons(table.schema) else list(_rate_lines(table, rule, wording))
        return
    if not resource.item.is_document:
        file = summary.file if summary else ledger_file(resource)
        kinds = file.kinds if resource.item.has_check(RunningBalance) else ()
        transfers = [kind is EntryKind.TRANSFER for kind in kinds]
        is_neutral = summary is not None and MoneySums([summary]).is_neutral
        yield ROW, 0, _row_lines(table, transfers, wording, is_neutral=is_neutral)
        return
    first = 0
    for part_table in resource.parts.values():
        if len(part_table) and not is_rule_book(part_table) and not part_table.schema.is_steps:
            yield ROW, first, _row_lines(_without_lone_round(resource, part_table), (), wording)
            first += len(part_table)


def _without_lone_round(resource: Resource, table: Table) -> Table:
    """Return an election's table without the name of its round, unless the page shows that name."""
    column = table.schema.name_of("round")
    if column is None or read_election(resource, form_of(resource.item)).names_rounds:
        return table
    return table.with_words({column: [""] * len(table)})


def _rate_lines(table: Table, rule: EntitlementRule, wording: IndexWording) -> Iterator[str]:
    """Yield each standard as its name, who gets how much, and then its other cells."""
    schema = table.schema
    lead = schema.name_of("lead") or ""
    rate = schema.field_named(rule.rate)
    rate_columns = (lead, rule.who, rule.rate, rule.per, rule.age_from, rule.age_to)
    for record in table.records():
        figure = "" if record[rule.rate] is None else in_unit(_value(rate, record[rule.rate]), rate.unit)
        if figure and (per := record.get(rule.per)):
            figure = _("{figure} per {unit}").format(unit=wording.term(per), figure=figure)
        others = (record.get(field.name) for field in _columns(schema) if field.name not in rate_columns)
        cells = (record.get(lead), record.get(rule.who), figure, *others)
        yield one_line(CELL.join(wording.term(str(cell)) for cell in cells if cell))


def _row_lines(
    table: Table, transfers: Sequence[bool], wording: IndexWording, *, is_neutral: bool = False
) -> list[str]:
    """Return each row as one line: when, what and how much, and then the rest. A list of persons has none."""
    fields = [field for field in _columns(table.schema) if _is_stated(field, table)]
    columns = [_cells(field, table, transfers, wording, is_neutral=is_neutral) for field in fields]
    lines = list(map(CELL.join, zip(*columns, strict=True)))
    if "\n" in "".join(lines):
        lines = [one_line(line) for line in lines]
    return lines


def _is_stated(field: Field, table: Table) -> bool:
    """Return whether a table has a column. An owner or account that the program filled in does not count."""
    is_assumed = field.role in ("entity", "account") and field.name in table.unstated
    return field.name in table.texts and not is_assumed


def _is_ledger(schema: TableSchema) -> bool:
    return all(map(schema.name_of, ("date", "income", "expense")))


def one_line(text: str) -> str:
    """Return ``text`` without line ends, its cells still apart."""
    return CELL.join(" ".join(cell.split()) for cell in text.split(CELL))


def _columns(schema: TableSchema) -> tuple[Field, ...]:
    # Keyed by identity, with the schema kept alive beside it: schemas live as long as the process.
    cached = _COLUMNS.get(id(schema))
    if cached is None or cached[0] is not schema:
        fields = () if lists_persons(schema) else schema.fields
        kept = (field for field in fields if not _is_unindexed(field, schema))
        indexed = tuple(sorted(kept, key=_position_of))
        cached = _COLUMNS[id(schema)] = (schema, indexed)
    return cached[1]


def _position_of(field: Field) -> int:
    """Return where a column appears in a line, which begins as a sentence would."""
    return _ROLE_ORDER.index(field.role) if field.role in _ROLE_ORDER else len(_ROLE_ORDER)


def _is_unindexed(field: Field, schema: TableSchema) -> bool:
    """Return whether a column is left out: ordinals, running balances, links, officials' names."""
    if field.role == "balance":
        return _is_ledger(schema)
    is_ordinal = not field.role and str(field.constraints.get("pattern", "")).startswith(_ORDINAL)
    is_ordinal |= field.name == _ORDINAL_HEADING
    return is_ordinal or field.role in _UNINDEXED_ROLES or names_officials(field)


def _cells(
    field: Field, table: Table, transfers: Sequence[bool], wording: IndexWording, *, is_neutral: bool
) -> Sequence[str]:
    texts = table.texts[field.name]
    if field.has_foreign_numbers:
        texts = [number or "" for number in table.column(field.name)]
    if field.role == "entity":
        names = {text: translate_term(text) for text in set(texts)}
        return [names[text] for text in texts]
    if not field.is_numeric:
        if _needs_heading(field):
            words = {text: _labelled(field, text, wording) for text in set(texts)}
        elif wording is AS_WRITTEN or field.type == "date":
            return texts
        else:
            words = {text: wording.term(text) for text in set(texts)}
        return [words[text] for text in texts]
    # Zeros are not indexed, except for a closing balance.
    is_closing = field.role in _CLOSING_ROLES or field.name in _CLOSING_HEADINGS
    heading = wording.term(_NEUTRAL.get(field.role, field.name) if is_neutral else field.name)
    if wording is TRANSLATED and is_implied_by_label(field.unit):
        heading += ":"
        figures = table_cells(table, field)
    else:
        figures = _figures(field, table, wording)
    cells = [
        f"{heading} {number}" if text.strip("0.") or (text and is_closing) else ""
        for number, text in zip(figures, texts, strict=True)
    ]
    for row in compress(range(len(cells)), transfers if field.role in _TRANSFERS else ()):
        cells[row] = cells[row].replace(heading, wording.term(_TRANSFERS[field.role]), 1)
    return cells


def _figures(field: Field, table: Table, wording: IndexWording) -> Sequence[str]:
    """Return a column of numbers with their units. A row may state its own unit, as in 3个月 or 80元/工."""
    if table.schema.name_of("measure") and (not field.unit or field.role == "standard"):
        return list(map(unescape, figure_cells(table, field)))
    numbers = table_cells(table, field)
    if not field.unit:
        return numbers
    figures = {number: number and wording.figure(number, field.unit) for number in set(numbers)}
    return [figures[number] for number in numbers]


def _needs_heading(field: Field) -> bool:
    if field.type == "date":
        return field.name != _OWN_DAY
    return any(word in field.constraints.get("enum", ()) for word in _NOES)


def _labelled(field: Field, text: str, wording: IndexWording) -> str:
    """Return a cell with its heading if it says nothing without it."""
    return f"{wording.term(field.name)} {wording.term(text)}" if text and _needs_heading(field) else text


def _article_lines(articles: Sequence[ShownArticle]) -> Iterator[str]:
    for article in articles:
        # A result may show only a part of the text, so the status is put beside the article's name.
        name = " ".join((article.cited, article.title, *status_notes(article.lines)))
        yield one_line(f"{name}{CELL}{' '.join(article.texts)}")


def _step_lines(table: Table, wording: IndexWording) -> Iterator[str]:
    fields = _columns(table.schema)
    for record in table.records():
        yield CELL.join(
            _labelled(field, _value(field, record[field.name]), wording)
            for field in fields
            if field.name in record
        )


def _header_lines(table: Table, wording: IndexWording) -> Iterator[str]:
    if lists_persons(table.schema):
        return
    record = next(table.records())
    for field in table.schema.fields:
        value = record.get(field.name)
        if value is None or field.role in ("lead", *_UNINDEXED_ROLES) or names_officials(field):
            continue
        if field.role == "text":
            yield from (one_line(line) for line in str(value).splitlines() if line.strip())
        else:
            yield f"{wording.term(field.name)} {_value(field, value)}"


def _value(field: Field, value: object) -> str:
    return one_line(day(value) if isinstance(value, date) else format_cell(field, value))

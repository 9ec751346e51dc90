"""Builds the form of a document from its schema, with each finding beside its field.

A document is a disclosure stored as YAML: top-level fields, and lists (tables inside it, its schema's
``parts``). A finding is an error or a warning.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from generator.check.arithmetic.row_arithmetic import PartTotals
from generator.core.language import join_statements, join_texts, with_hint
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import _, desk_term, translate_term, user_language
from generator.core.values.item import DisclosureItem, Field
from generator.desk.pages.views.sheet_view import allowed_words
from generator.importer.documents.document_fields import is_long
from generator.read.documents.document_yaml import field_name, rows_of
from generator.read.grids.cell_findings import CellFinding

_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_BLANK_ROWS = 1
_MORE_ROWS = 5
FindingsByField = defaultdict[str, list[CellFinding]]


@dataclass(frozen=True, slots=True)
class FieldView:
    """One field of the form: ``kind`` is date, choice, long, number or text."""

    name: str
    title: str
    text: str
    kind: str
    choices: tuple[str, ...]
    help: str
    is_required: bool
    messages: tuple[str, ...]
    is_wrong: bool
    role: str = ""
    # A finding about the whole document names the field.
    is_named: bool = False

    @property
    def is_spare(self) -> bool:
        """Return whether the form folds it away."""
        return not (self.text or self.is_required or self.messages or self.is_named)


@dataclass(frozen=True, slots=True)
class ListView:
    """One list of a document, as a grid; ``spare`` has the indexes of the columns that are folded away."""

    name: str
    title: str
    columns: tuple[FieldView, ...]
    rows: tuple[tuple[FieldView, ...], ...]
    filled: int
    messages: tuple[str, ...]
    is_open: bool
    is_needed: bool = False
    spare: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class DocumentView:
    """The form of a document: its top-level fields, its lists, and the messages on the whole.

    ``wrong`` has name, title and message of each field with an error, in the order of the form.
    """

    head: tuple[FieldView, ...]
    lists: tuple[ListView, ...]
    messages: tuple[str, ...]
    wrong: tuple[tuple[str, str, str], ...]


def document_view(
    item: DisclosureItem, fields: Mapping[str, str], cell_findings: Sequence[CellFinding], more: str = ""
) -> DocumentView:
    """Return the form of ``item`` filled with ``fields``; the list called ``more`` gets more empty rows."""
    by_field: FindingsByField = defaultdict(list)
    for finding in cell_findings:
        by_field[finding.cell].append(finding)
    named = [fact for finding in by_field[""] for fact in finding.finding.facts.values()]
    views = (
        field_view(field, field.name, fields.get(field.name, ""), by_field[field.name])
        for field in item.schema.fields
    )
    head = tuple(replace(view, is_named=view.name in named) for view in views)
    lists = tuple(_list(item, name, fields, by_field, wants_more=name == more) for name in item.parts)
    cells = [*head, *(cell for list_view in lists for row in list_view.rows for cell in row)]
    wrong = [(cell.name, cell.title, cell.messages[0]) for cell in cells if cell.is_wrong]
    for list_view in lists:
        if any(finding.finding.is_error for finding in by_field.get(list_view.name, ())):
            wrong.append((list_view.name, list_view.title, list_view.messages[0]))
    form_names = {cell.name for cell in cells} | {list_view.name for list_view in lists}
    rest = [finding for name, findings in by_field.items() if name not in form_names for finding in findings]
    return DocumentView(head, lists, tuple(map(finding_text, rest)), tuple(wrong))


def _list(
    item: DisclosureItem, part: str, fields: Mapping[str, str], by_field: FindingsByField, wants_more: bool
) -> ListView:
    schema = item.parts[part]
    filled = rows_of(fields, part)
    title = translate_term(schema.title or part)
    rows = []
    for number, row in enumerate(
        [*filled, *({} for _row in range(_MORE_ROWS if wants_more else _BLANK_ROWS))]
    ):
        row_title = _("{list}, row {number}").format(list=title, number=number + 1)
        cells = []
        for index, column in enumerate(schema.fields):
            name = field_name(part, number, column.name)
            findings = [*(by_field[f"{part}.{number}"] if index == 0 else ()), *by_field[name]]
            cells.append(field_view(column, name, row.get(column.name, ""), findings, row_title))
        rows.append(tuple(cells))
    columns = tuple(field_view(column, column.name, "", []) for column in schema.fields)
    unused = (index for index in range(len(columns)) if all(row[index].is_spare for row in rows))
    # In an empty list, the columns that the schema asks for stay in sight.
    spare = tuple(index for index in unused if filled or columns[index].name not in schema.short.ask)
    messages = tuple(map(finding_text, by_field[part]))
    # A list whose sum the form must state cannot be left empty.
    sums = (item.schema.field_named(rule.stated) for rule in item.rules(PartTotals) if rule.part == part)
    is_needed = any(stated.is_required for stated in sums)
    is_noted = messages or any(cell.messages for row in rows for cell in row)
    is_open = bool(filled or is_noted or is_needed or wants_more or (schema.short.ask and not fields))
    return ListView(
        name=part,
        title=title,
        columns=columns,
        rows=tuple(rows),
        filled=len(filled),
        messages=messages,
        is_open=is_open,
        is_needed=is_needed,
        spare=spare,
    )


def field_view(field: Field, name: str, text: str, findings: list[CellFinding], row: str = "") -> FieldView:
    """Return the form's field called ``name``, with ``text`` and its findings; ``row`` is its row's title."""
    choices = allowed_words(field)
    kind = "text"
    if choices and not field.words:
        kind = "choice"
    elif field.type == "date" and (not text or _DAY.fullmatch(text)):
        kind = "date"
    elif field.is_numeric:
        kind = "number"
    elif is_long(field):
        kind = "long"
    if text not in ("", *choices):
        choices = (text, *choices)
    return FieldView(
        name=name,
        title=join_texts(" ", filter(None, (row, desk_term(field.name)))),
        text=text,
        kind=kind,
        choices=choices,
        help=_help(field, kind),
        is_required=field.is_required,
        role=field.role,
        messages=tuple(map(finding_text, findings)),
        is_wrong=any(finding.finding.is_error for finding in findings),
    )


def _help(field: Field, kind: str) -> str:
    phrases = [translate_term(field.description)] if field.description else []
    if field.unit:
        phrases.append(_("Unit: {unit}").format(unit=translate_term(field.unit)))
    if kind in ("text", "number") and not field.description and (example := _example(field)):
        phrases.append(_("For example {example}").format(example=example))
    return join_statements(phrases)


def _example(field: Field) -> str:
    """Return a field's example; "" if the reader reads English and the example exists only in Chinese."""
    language = user_language()
    if language is None or language.code != ENGLISH:
        return field.example
    example = language.terms.get(field.example, field.example)
    return example if example.isascii() else ""


def finding_text(finding: CellFinding) -> str:
    """Return what is wrong and what to do about it."""
    hint = finding.finding.desk_hint
    return with_hint(finding.finding.desk_message, hint) if hint else finding.finding.desk_message

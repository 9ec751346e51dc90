"""Builds the form of a document from its schema, with each finding beside its field.

A document is a disclosure stored as YAML: top-level fields, and lists (tables inside it, its schema's
``parts``). A finding is an error or a warning.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace

from generator._internal.checks.arithmetic.row_arithmetic import PartTotals
from generator._internal.desk.web.views.sheet_view import allowed_words
from generator._internal.importer.documents.document_fields import is_long
from generator._internal.messages import _, translate_term
from generator._internal.model.frozen import frozen
from generator._internal.model.item import DisclosureItem, Field, TableSchema
from generator._internal.records.document_yaml import field_name, rows_of
from generator._internal.tables.cell_findings import CellFinding

_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_BLANK_ROWS, _MORE_ROWS = 1, 5
FindingsByField = Mapping[str, Sequence[CellFinding]]


@frozen
class FieldView:
    """One field of the form: ``kind`` is date, choice, long, number or text."""

    name: str
    title: str
    text: str
    kind: str
    choices: tuple[str, ...]
    help: str
    limit: int
    is_required: bool
    messages: tuple[str, ...]
    is_wrong: bool
    role: str = ""


@frozen
class ListView:
    """One list of a document, as a grid: ``is_open`` when it holds anything or something is wrong with it."""

    name: str
    title: str
    columns: tuple[FieldView, ...]
    rows: tuple[tuple[FieldView, ...], ...]
    filled: int
    messages: tuple[str, ...]
    is_open: bool
    is_needed: bool = False


@frozen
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
    by_field: defaultdict[str, list[CellFinding]] = defaultdict(list)
    for finding in cell_findings:
        by_field[finding.cell].append(finding)
    head = tuple(
        field_view(field, field.name, fields.get(field.name, ""), by_field, translate_term(field.name))
        for field in item.schema.fields
    )
    # A list whose sum the form must state cannot be left empty.
    needed = {
        rule.part for rule in item.rules(PartTotals) if item.schema.field_named(rule.stated).is_required
    }
    lists = tuple(
        replace(
            _list(list_name, schema, fields, by_field, _MORE_ROWS if list_name == more else _BLANK_ROWS),
            is_needed=list_name in needed,
        )
        for list_name, schema in item.parts.items()
    )
    cells = [*head, *(cell for list_view in lists for row in list_view.rows for cell in row)]
    wrong = [(cell.name, cell.title, cell.messages[0]) for cell in cells if cell.is_wrong]
    for list_view in lists:
        if any(finding.finding.is_error for finding in by_field.get(list_view.name, ())):
            wrong.append((list_view.name, list_view.title, list_view.messages[0]))
    form_names = {cell.name for cell in cells} | {list_view.name for list_view in lists}
    rest = [finding for name, findings in by_field.items() if name not in form_names for finding in findings]
    return DocumentView(head, lists, tuple(map(finding_text, rest)), tuple(wrong))


def _list(
    list_name: str, schema: TableSchema, fields: Mapping[str, str], by_field: FindingsByField, blank: int
) -> ListView:
    filled = rows_of(fields, list_name)
    rows = []
    for number, row in enumerate([*filled, *({} for _row in range(blank))]):
        title = _("{list}第 {number} 行").format(
            list=translate_term(schema.title or list_name), number=number + 1
        )
        row_findings = by_field.get(f"{list_name}.{number}", ())
        cells = []
        for index, column in enumerate(schema.fields):
            name = field_name(list_name, number, column.name)
            cell_findings = {name: [*(row_findings if index == 0 else ()), *by_field.get(name, ())]}
            cells.append(
                field_view(
                    column,
                    name,
                    row.get(column.name, ""),
                    cell_findings,
                    f"{title} {translate_term(column.name)}",
                )
            )
        rows.append(tuple(cells))
    columns = tuple(
        field_view(column, column.name, "", {}, translate_term(column.name)) for column in schema.fields
    )
    messages = tuple(map(finding_text, by_field.get(list_name, ())))
    title = translate_term(schema.title or list_name)
    return ListView(
        list_name, title, columns, tuple(rows), len(filled), messages, bool(filled or messages or blank > 1)
    )


def field_view(field: Field, name: str, text: str, by_field: FindingsByField, title: str) -> FieldView:
    """Return the form's field called ``name``, with ``text`` and the findings on it."""
    findings = by_field.get(name, ())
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
    return FieldView(
        name=name,
        title=title,
        text=text,
        kind=kind,
        choices=choices if text in ("", *choices) else (text, *choices),
        help=_help(field, kind),
        limit=int(field.constraints.get("maxLength", 0)) or 2000,
        is_required=field.is_required,
        role=field.role,
        messages=tuple(map(finding_text, findings)),
        is_wrong=any(finding.finding.is_error for finding in findings),
    )


def _help(field: Field, kind: str) -> str:
    phrases = [translate_term(field.description)] if field.description else []
    if field.unit:
        phrases.append(_("单位：{unit}").format(unit=translate_term(field.unit)))
    if field.example and kind in ("text", "number") and not field.description:
        phrases.append(_("例如 {example}").format(example=field.example))
    return "；".join(phrases)


def finding_text(finding: CellFinding) -> str:
    """Return what is wrong and what to do about it."""
    hint = finding.finding.desk_hint
    return f"{finding.finding.message}。{hint}" if hint else finding.finding.message

"""Formats the section of an import report that covers text documents.

A document is a disclosure stored as YAML, read from a Word file or text; its ``parts`` are the tables inside
it. A source line's disposition is what became of it: used (TAKEN), understood as a title or signature, left
out, or not yet assigned (OPEN).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from generator.check.reports.reading_text import reading_lines
from generator.core.language import N_, _, join_texts, ngettext, translate_message, translate_term, with_title
from generator.core.values.names import names_in, readers_language
from generator.importer.dispositions.source_lines import LEFT_OUT, OPEN, TAKEN, UNDERSTOOD
from generator.importer.import_results import ImportedDocument, ImportedTable
from generator.importer.reports.sheet_forms import has_unread_lists
from generator.read.documents.document_yaml import given_name, named_field, rows_of

_STATES = {
    "new": N_("wrote {path}"),
    "same": N_("{path} is unchanged"),
    "replaced": N_("replaced {path}"),
    "different": N_("{path} not written: it already exists with different content"),
    "held": N_("{path} not written: first fix the errors above"),
}
_DRY_STATES = _STATES | {"new": N_("would write {path}"), "replaced": N_("would replace {path}")}
_MAX_VALUE_LENGTH = 60
_MAX_MISSING_LISTED = 8


def identity_facts(table: ImportedTable) -> dict[str, object]:
    """Return what ``--format json`` says of every record: whose it is, where it goes, and its state."""
    draft = table.draft
    return {
        "village": draft.village.slug,
        "item": draft.item.name,
        "period": draft.period.text,
        "slug": draft.slug,
        "path": table.target.display_path,
        "state": table.state,
    }


def document_facts(document: ImportedDocument, language: str) -> dict[str, object]:
    """Return what ``--format json`` says of a document; the lines of its text are never quoted."""
    table, draft = document.table, document.table.draft
    names = names_in(language)
    return {
        "file": table.file,
        "sheet": draft.sheet,
        **identity_facts(table),
        "register": table.shown_register,
        "fields": _printable_fields(document, language),
        "account": [
            {
                "line": line.number,
                "fate": line.disposition,
                "fields": [named_field(name, names) for name in line.fields],
                "why": line.why,
            }
            for line in document.lines
        ],
    }


def _printable_fields(document: ImportedDocument, language: str) -> dict[str, str]:
    """Return the fields by the names that --set takes; none if something personal was found in them."""
    if document.table.hidden:
        return {}
    item = document.table.draft.item
    names_by_list = {name: names_in(language, schema) for name, schema in item.parts.items()}
    head_names = names_in(language, item.schema)
    fields = {}
    for name, text in document.fields.items():
        *place, column = name.split(".")
        names = names_by_list.get(place[0], head_names) if place else head_names
        fields[named_field(given_name(name), names)] = names.cell(column, text)
    return fields


def document_lines(documents: Sequence[ImportedDocument], *, is_dry: bool, is_brief: bool) -> Iterator[str]:
    """Yield the outcome of each document, what was read, and what became of the lines of its text.

    A brief report has the fields that were extracted from prose in one line, and advises on them only once.
    """
    language = readers_language()
    names = names_in(language)
    is_advised = False
    for document in documents:
        table, draft = document.table, document.table.draft
        text = translate_message((_DRY_STATES if is_dry else _STATES)[table.state]).format(
            path=table.target.display_path
        )
        title = join_texts(" ", (draft.village.name, translate_term(draft.item.title), draft.period.title))
        yield with_title(title, text)
        if has_unread_lists(table.findings):
            # The error shows the form, and what was read is of no use.
            continue
        if table.reading:
            yield from ("  " + line for line in reading_lines(table.reading))
        fields = list(_field_texts(document, language))
        if not is_brief:
            yield from ("  " + field for field in fields)
        elif document.lines and fields:
            yield "  " + join_texts(N_("; "), fields)
        missing = [finding.cell for finding in table.findings if finding.finding.code == "cell-required"]
        if missing:
            options = " ".join(
                f"--set {named_field(name, names)}=…" for name in missing[:_MAX_MISSING_LISTED]
            )
            yield "  " + _("Fill in the missing or uncertain fields with: {options}").format(options=options)
        elif document.lines and table.state != "same" and (lead := draft.item.schema.name_of("lead")):
            options = f"--set {names.column(lead)}=…"
            if table.is_sound and not is_dry:
                options += " --replace"
            advice = _("Compare with the original; to change a field: {options}").format(options=options)
            if not (is_brief and is_advised):
                yield "  " + advice
            is_advised = True
        twice = [finding.cell for finding in table.findings if finding.finding.code == "key-duplicate"]
        for list_name in dict.fromkeys(name.partition(".")[0] for name in (*missing, *twice) if "." in name):
            yield "  " + _(
                'If no counts were recorded for “{part}”, leave it empty with --set "{part}=none"; drop '
                'one row with --set "{part}.2=none"'
            ).format(part=names.column(list_name))
        dispositions = Counter(line.disposition for line in document.lines)
        counts = {
            disposition: dispositions[disposition] for disposition in (TAKEN, UNDERSTOOD, LEFT_OUT, OPEN)
        }
        if document.lines and not is_brief:
            yield "  " + _(
                "Paragraphs in the original: {count} ({taken} imported, {understood} recognised as titles, "
                "signatures or similar, {left_out} left out, {open} unassigned)"
            ).format(count=len(document.lines), **counts)
        for line in document.lines:
            if line.disposition == LEFT_OUT:
                what = "" if line.is_text else line.text
                yield "  " + _("Left out paragraph {number}{what}: {why}").format(
                    number=line.number, what=what, why=line.why
                )


def _field_texts(document: ImportedDocument, language: str) -> Iterator[str]:
    """Yield each field with the start of its value, and each list with its number of rows."""
    for name, text in _printable_fields(document, language).items():
        if "." not in name:
            words = " ".join(text.split())
            cut = words if len(words) <= _MAX_VALUE_LENGTH else f"{words[:_MAX_VALUE_LENGTH]}…"
            yield with_title(name, cut)
    for list_name in document.table.draft.item.parts:
        if count := len(rows_of(document.fields, list_name)):
            rows = ngettext("{count} row", "{count} rows", count).format(count=count)
            yield with_title(names_in(language).column(list_name), rows)

"""Formats the report of an import, as JSON or as text.

The ``*_facts`` functions return JSON objects, the ``*_lines`` functions text. In a report, ``placed`` are the
recognised tables (a ``draft`` is the parsed content), ``following`` the existing ones whose balances are
recomputed, ``nothing`` the periods with nothing to report, and ``read_back`` the values filled in by rule. A
cell's disposition says whether it was imported; the ``account`` lists all these. A table is proved
if its sums agree with a total, a balance or a bank figure. The register is publications.csv.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial
from typing import Any

from generator.check.reports.finding_json import named_finding
from generator.check.reports.finding_text import SHOWN_ALIKE, finding_lines
from generator.core.language import (
    N_,
    NP_,
    _,
    join_statements,
    join_texts,
    ngettext,
    pgettext,
    translate_message,
    translate_term,
    with_title,
)
from generator.core.language.counts import finding_counts
from generator.core.language.json_wording import worded_json
from generator.core.values.finding import Finding
from generator.core.values.names import names_in, readers_language
from generator.importer.dispositions.cell_dispositions import DISPOSITION_WORDS, CellSpan, Disposition
from generator.importer.import_results import EmptyPeriod, ImportedTable, ImportReport
from generator.importer.reports.document_report import (
    document_facts,
    document_lines,
    identity_facts,
)
from generator.importer.reports.import_readings import figure_lines, import_advice, read_back_lines
from generator.importer.reports.sheet_forms import with_sheet_forms
from generator.importer.reports.source_notes import (
    filled_lines,
    is_worth_reporting,
    is_worth_verifying,
    skipped_lines,
    without_reported_columns,
)
from generator.importer.staging.register_entry import proposed_line
from generator.importer.staging.table_csv import Row
from generator.importer.staging.verdict import TableSums
from generator.read.documents.document_yaml import named_field
from generator.read.formats.text_encodings import NAMES
from generator.read.grids.cell_findings import HIDDEN, CellFinding, SkippedCells, without_answered

_MAX_ROWS_LISTED = 10
_FORMS = {"picture": N_("picture"), **NAMES}


def report_facts(report: ImportReport, language: str = "") -> dict[str, object]:
    """Return what ``--format json`` prints in a county with this ``language``."""
    return worded_json(partial(_report_values, report, language), language)


def _report_values(report: ImportReport, language: str) -> dict[str, object]:
    rows = [row for imported in report.placed for row in _named_rows(imported, language)]
    findings = [
        _finding_json(file, finding, language) for file, finding in report.in_own_cells(report.all_findings())
    ]
    skipped = [
        {
            "file": file,
            "sheet": cells.sheet,
            "row": cells.row,
            "column": cells.column,
            "why": cells.why,
            "amounts": names_in(language).record(dict(cells.amounts)),
        }
        for file, cells in report.skipped
    ]
    files = [{"file": file, "form": form} for file, form in report.forms.items()]
    tables = [_table_json(imported, language) for imported in report.placed]
    empty_periods = [
        {
            "file": empty.file,
            "sheet": empty.draft.sheet,
            "village": empty.draft.village.slug,
            "item": empty.draft.item.name,
            "period": empty.draft.period.text,
            "register": empty.shown_register,
            "registered": empty.is_registered,
        }
        for empty in report.nothing
    ]
    notes = [
        _finding_json(file, finding, language) | {"severity": "note"}
        for file, finding in report.in_own_cells(report.read_back())
    ]
    account = [_span_json(file, span, language) for file, span in report.dispositions]
    values: dict[str, object] = {
        "rows": rows,
        "findings": findings,
        "skipped": skipped,
        "files": files,
        "tables": tables,
        "nothing": empty_periods,
        "filled": notes,
        "account": account,
    }
    if report.following:
        values["following"] = list(map(_recomputed_table_json, report.following))
    values["documents"] = [document_facts(document, language) for document in report.documents]
    return values


def _named_rows(imported: ImportedTable, language: str) -> list[dict[str, str]]:
    names = names_in(language, imported.draft.item.schema)
    hidden = {HIDDEN: translate_message(HIDDEN)}
    rows = ({name: hidden.get(text, text) for name, text in row.items()} for row in imported.rows())
    return [names.record(row) for row in rows]


def _finding_json(file: str, finding: CellFinding, language: str) -> dict[str, object]:
    values = named_finding(finding.finding, language)
    return {
        "file": file,
        "sheet": finding.sheet,
        "cell": named_field(finding.cell, names_in(language)),
        **{key: value for key, value in values.items() if key != "file"},
    }


def _table_json(imported: ImportedTable, language: str) -> dict[str, object]:
    draft = imported.draft
    changes = imported.target.difference
    return {
        "file": imported.file,
        "sheet": draft.sheet,
        **identity_facts(imported),
        "rows": len(draft.records),
        "added": len(changes.added),
        "removed": len(changes.removed),
        "changed": len(changes.changed),
        "followed": len(changes.followed),
        "register": imported.shown_register,
        "registered": imported.is_registered,
        "register_proposed": proposed_line(imported.entry) if imported.entry else "",
        **verdict_facts(imported, language),
    }


def findings_to_print(report: ImportReport) -> list[tuple[str, CellFinding]]:
    """Return the findings for a text report, in which a proposal replaces the errors that it answers."""
    # A missing line of the register is printed as the next step, because it is not a fault of the sheet.
    findings = [entry for entry in report.all_findings() if entry[1].finding.code != "sheet-register-open"]
    return list(with_sheet_forms(report.in_own_cells(without_answered(findings)), report))


def report_lines(report: ImportReport, *, is_dry: bool, is_brief: bool = False) -> Iterator[str]:
    """Yield the findings of each file, the outcome of each table, and then the advice, each piece once.

    A brief report leaves out the cells and steps that need no attention, and reports the others together.
    """
    findings = findings_to_print(report)
    yield from _file_lines(report, findings, is_brief=is_brief)
    for imported in report.placed:
        draft = imported.draft
        subject = translate_term(draft.item.title)
        if draft.slug and draft.item.schemes:
            subject = draft.item.batch_title(draft.slug)
        title = join_texts(" ", (draft.village.name, subject, draft.period.title))
        text = _state_line(
            imported.state, is_dry=is_dry, path=imported.target.display_path, rows=len(draft.records)
        )
        yield with_title(title, text)
        if imported.state in ("different", "replaced"):
            yield from _difference_lines(imported)
        yield from _register_lines(report, imported)
        yield from figure_lines(imported)
    yield from document_lines(report.documents, is_dry=is_dry, is_brief=is_brief)
    yield from following_lines(report, is_dry=is_dry)
    for following in report.following:
        if not following.is_registered:
            yield from _register_lines(report, following)
    for empty in report.nothing:
        title = join_texts(
            " ", (empty.draft.village.name, translate_term(empty.draft.item.title), empty.draft.period.title)
        )
        yield with_title(title, _("Nothing this period"))
        yield from _register_lines(report, empty)
    if is_brief:
        yield from _brief_notes(report)
    yield from import_advice(report)
    errors = sum(1 for _file, finding in findings if finding.finding.is_error)
    unproved = sum(bool(table.verdict.tallies) and not table.is_proved for table in report.placed)
    if not findings and unproved:
        yield ngettext(
            "No errors or warnings; {count} table was not checked against a control figure",
            "No errors or warnings; {count} tables were not checked against a control figure",
            unproved,
        ).format(count=unproved)
    elif not findings:
        yield _("No errors or warnings")
    else:
        yield finding_counts(errors=errors, warnings=len(findings) - errors)


def _file_lines(
    report: ImportReport, findings: Sequence[tuple[str, CellFinding]], *, is_brief: bool
) -> Iterator[str]:
    """Yield the findings of each file and, unless ``is_brief``, what became of all its cells."""
    skipped = [] if is_brief else _unreported_cells(report)
    notes = [] if is_brief else report.read_back()
    given_hints: set[str] = set()
    for file in dict.fromkeys(file for file, _entry in (*findings, *notes, *skipped)):
        if form := report.forms.get(file, ""):
            yield _("{file} (read as {form})").format(
                file=file, form=translate_message(_FORMS.get(form, form))
            )
        else:
            yield file
        own_findings = [finding for source, finding in findings if source == file]
        # Each error keeps its hint, which may be the option that answers it.
        yield from finding_lines_of(own_findings, given_hints if is_brief else None)
        if not is_brief:
            own_skipped = [(file, cells) for source, cells in skipped if source == file]
            own_notes = [(file, note) for source, note in notes if source == file]
            yield from ("  " + line for line in skipped_lines(own_skipped, names_files=False))
            yield from ("  " + line for line in filled_lines(own_notes, names_files=False))
            yield from account_lines(report, file)


def _unreported_cells(report: ImportReport) -> list[tuple[str, SkippedCells]]:
    """Return the skipped cells that no printed finding or note mentions."""
    return without_reported_columns(report.skipped, [*findings_to_print(report), *report.read_back()])


def _brief_notes(report: ImportReport) -> Iterator[str]:
    """Yield the data that was left out of any file, and the automatic steps that the clerk should verify."""
    names_files = len(report.forms) > 1
    skipped = [(file, cells) for file, cells in _unreported_cells(report) if is_worth_reporting(cells)]
    summed = {file for table in report.placed if table.verdict.guessed for file, _sheet in table.sheets}
    notes = [
        (file, note)
        for file, note in report.read_back()
        if is_worth_verifying(note, has_guessed_sums=file in summed)
    ]
    yield from skipped_lines(skipped, names_files=names_files)
    yield from filled_lines(notes, names_files=names_files)


def _state_line(state: str, path: str, rows: int, *, is_dry: bool) -> str:
    """Return what the import did to the table at ``path``, or what a dry run would do."""
    messages = {
        "new": ngettext("Wrote {path} (new; {rows} row)", "Wrote {path} (new; {rows} rows)", rows),
        "same": ngettext("{path} is unchanged ({rows} row)", "{path} is unchanged ({rows} rows)", rows),
        "replaced": ngettext("Rewrote {path} ({rows} row)", "Rewrote {path} ({rows} rows)", rows),
        "different": _("{path} not written: it already exists with different content"),
        "held": _("{path} not written: first fix the errors above"),
    }
    if is_dry:
        messages["new"] = ngettext(
            "Will write {path} (new; {rows} row)", "Will write {path} (new; {rows} rows)", rows
        )
        messages["replaced"] = ngettext(
            "Will rewrite {path} ({rows} row)", "Will rewrite {path} ({rows} rows)", rows
        )
    return messages[state].format(path=path, rows=rows)


def finding_lines_of(findings: Sequence[CellFinding], given_hints: set[str] | None = None) -> Iterator[str]:
    """Yield the findings of one file, each at its cell."""
    rest = _("{count} more of the same kind not listed [{code}]; list them all with --format json")
    return finding_lines(map(_with_cell, findings), rest, SHOWN_ALIKE, given_hints=given_hints)


def _register_lines(report: ImportReport, imported: ImportedTable | EmptyPeriod) -> Iterator[str]:
    """Yield the line that a table gets in the register, or a complete one for the clerk to add."""
    if imported.is_registered:
        yield "  " + _("Disclosure register: {line}").format(line=imported.shown_register)
        return
    if imported.entry is None:
        return
    for _file, located in report.all_findings():
        finding = located.finding
        if finding.code != "sheet-register-open" or finding.facts["line"] != imported.shown_register:
            continue
        if imported.draft.village.folder in finding.place.file:
            text = _("Next, add a line to {path}: {line} (fill in the actual {missing})")
            yield "  " + text.format_map({**finding.facts, "line": proposed_line(imported.entry)})
            return


def _readers_cell(finding: CellFinding) -> str:
    """Return a finding's cell. In a document that is a field, which is named in the reader's language."""
    return named_field(finding.cell, names_in(readers_language()))


def _with_cell(finding: CellFinding) -> Finding:
    """Return a finding with its cell in the clerk's sheet, or its line in a text file."""
    cell = _readers_cell(finding)
    if cell.isdigit():
        cell = _("row {line}").format(line=cell)
    elif cell.isalpha() and cell == finding.cell:
        cell = _("column {column}").format(column=cell)
    return _with_label(finding, cell, line=None)


def report_findings(report: ImportReport) -> list[Finding]:
    """Return the findings of an import, each in the clerk's file, for the formats of ``check``."""
    findings = report.in_own_cells(report.all_findings())
    return [_with_label(finding, _readers_cell(finding), file=file) for file, finding in findings]


def _with_label(finding: CellFinding, cell: str, **changes: Any) -> Finding:
    label = finding.sheet + " " + cell if finding.sheet or cell else ""
    return replace(finding.finding, place=replace(finding.finding.place, label=label, **changes))


def _difference_lines(imported: ImportedTable) -> Iterator[str]:
    """Yield the rows that differ; for a list of persons only their keys, never their contents."""
    changes = imported.target.difference
    schema = imported.draft.item.schema
    names = [column.name for column in schema.fields]
    choices = names_in(readers_language(), schema)

    def row_text(row: Row) -> str:
        keys = schema.primary_key or (names[0],)
        if imported.draft.item.is_private:
            return join_texts(NP_("clauses", ", "), (row[names.index(key)] for key in keys))
        return ",".join(choices.cells(names, row))

    for sign, rows in (("+", changes.added), ("-", changes.removed)):
        yield from (f"  {sign} {row_text(row)}" for row in rows[:_MAX_ROWS_LISTED])
        if len(rows) > _MAX_ROWS_LISTED:
            unlisted = len(rows) - _MAX_ROWS_LISTED
            yield "  " + ngettext("{sign} {count} more row", "{sign} {count} more rows", unlisted).format(
                sign=sign, count=unlisted
            )
    titles = [translate_term(name) for name in names]
    for before, after in changes.changed[:_MAX_ROWS_LISTED]:
        columns = [title for title, old, new in zip(titles, before, after, strict=True) if old != new]
        if imported.draft.item.is_private:
            yield "  ~ " + row_text(after) + _(": ") + join_texts(N_(", "), columns)
        else:
            pairs = zip(titles, choices.cells(names, before), choices.cells(names, after), strict=True)
            yield "  ~ " + join_texts(
                NP_("clauses", ", "), (f"{name} {old}→{new}" for name, old, new in pairs if old != new)
            )
    if len(changes.changed) > _MAX_ROWS_LISTED:
        unlisted = len(changes.changed) - _MAX_ROWS_LISTED
        yield "  " + ngettext("{sign} {count} more row", "{sign} {count} more rows", unlisted).format(
            sign="~", count=unlisted
        )
    if changes.followed:
        yield "  " + ngettext(
            "In {count} more row, only a balance or total is recalculated",
            "In {count} more rows, only a balance or total is recalculated",
            len(changes.followed),
        ).format(count=len(changes.followed))
    if changes.is_reordered:
        yield "  " + _("Same rows in a different order")


def _recomputed_table_json(table: ImportedTable) -> dict[str, object]:
    return {
        **identity_facts(table),
        "rows": _changed_row_count(table),
        "register": table.shown_register,
        "registered": table.is_registered,
    }


def following_lines(report: ImportReport, *, is_dry: bool) -> Iterator[str]:
    """Yield the outcome of each existing table whose balances are recomputed."""
    for table in report.following:
        if not table.is_sound:
            text = ngettext(
                "with --replace, balances or totals will be recalculated in {rows} row of {path}",
                "with --replace, balances or totals will be recalculated in {rows} rows of {path}",
                _changed_row_count(table),
            )
        elif is_dry:
            text = ngettext(
                "Would recalculate balances or totals in {rows} row of {path}",
                "Would recalculate balances or totals in {rows} rows of {path}",
                _changed_row_count(table),
            )
        else:
            text = ngettext(
                "Recalculated balances or totals in {rows} row of {path}",
                "Recalculated balances or totals in {rows} rows of {path}",
                _changed_row_count(table),
            )
        draft = table.draft
        subject = translate_term(draft.item.title)
        if draft.slug and draft.item.schemes:
            subject = draft.item.batch_title(draft.slug)
        title = join_texts(" ", (draft.village.name, subject, draft.period.title))
        text = text.format(path=table.target.display_path, rows=_changed_row_count(table))
        yield with_title(title, text)
        if table.is_registered:
            yield "  " + _("Disclosure register: {line}").format(line=table.shown_register)
        elif table.entry is not None and table.entry.is_demanded:
            text = _("Add a line to the disclosure register, with {missing} filled in: {line}")
            yield "  " + text.format(
                missing=join_texts(N_(", "), table.entry.missing_headings), line=table.shown_register
            )


def _changed_row_count(table: ImportedTable) -> int:
    changes = table.target.difference
    return len(changes.added) + len(changes.changed) + len(changes.followed)


def _span_json(file: str, span: CellSpan, language: str) -> dict[str, object]:
    place = {"file": file, "sheet": span.sheet, "cells": span.cells}
    why = span.why
    if span.disposition is Disposition.TAKEN:
        # The reason for an imported cell is the column that it went into.
        why = names_in(language).column(why)
    return place | {"count": span.count, "fate": span.disposition.value, "why": why}


def verdict_facts(table: ImportedTable, language: str = "") -> dict[str, object]:
    """Return whether a table is proved, by what, and its sums."""
    return {
        "proved": table.is_proved,
        "proved_by": [witness.value for witness in table.verdict.witnesses if table.is_proved],
        "sums": [_sums_json(sums, language) for sums in table.verdict.tallies],
        "read_back": list(read_back_lines(table)),
    }


def _sums_json(sums: TableSums, language: str) -> dict[str, object]:
    names = [names_in(language).choice(name) for name in sums.names]
    result: dict[str, object] = {"names": names, "rows": sums.incomes + sums.expenses}
    if sums.opening is None:
        result["total"] = _plain(sums.result)
    else:
        amounts = {"opening": sums.opening, "income": sums.income, "expense": sums.expense}
        result |= {name: _plain(amount) for name, amount in {**amounts, "closing": sums.result}.items()}
    figure = sums.given
    return result | {"given": _plain(figure.amount) if figure else None, "outstanding": sums.outstanding()}


def _plain(amount: Decimal) -> str:
    return f"{amount:.2f}"


def account_lines(report: ImportReport, file: str) -> Iterator[str]:
    """Yield how many cells of each sheet of a file have each disposition."""
    counts: dict[str, Counter[str]] = {}
    for source, span in report.dispositions:
        if source == file:
            counts.setdefault(span.sheet, Counter())[span.disposition] += span.count
    for sheet, by_disposition in counts.items():
        phrases = (
            pgettext("cells", "{count} {use}").format(
                count=by_disposition[disposition], use=translate_message(words)
            )
            for disposition, words in DISPOSITION_WORDS.items()
            if by_disposition[disposition]
        )
        text = ngettext(
            "{sheet}, {count} non-empty cell: {parts}",
            "{sheet}, {count} non-empty cells: {parts}",
            by_disposition.total(),
        )
        yield "  " + text.format(sheet=sheet, count=by_disposition.total(), parts=join_statements(phrases))

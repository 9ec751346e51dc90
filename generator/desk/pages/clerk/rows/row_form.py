"""Makes the form for one row from its item's schema, and reads what the form sends."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date

from flask import render_template

from generator.check.arithmetic.row_arithmetic import Sums
from generator.check.calendar.dates import InPeriod
from generator.compare.changes.rows.row_updates import status_columns
from generator.core.language import _, translate_term
from generator.core.values.item import DisclosureItem, Field
from generator.core.values.period import Period
from generator.core.values.spoken_references import reference_of
from generator.desk.pages.clerk.rows.asked_rows import asked_in, asked_view, referred_row
from generator.desk.pages.clerk.rows.thing_choice import thing_choice, with_link
from generator.desk.pages.clerk.submitting.earlier_submissions import taken_up_reason
from generator.desk.pages.views.document_view import FieldView, field_view, finding_text
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.row_drafts import TablesSoFar
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_input import CELL_LIMIT, text_field
from generator.importer.documents.document_fields import tidy_cell
from generator.importer.import_row import RowDraft, numbered_column, without_lost_number
from generator.importer.receipts.receipt_changes import key_of
from generator.read.formats.cells.amounts import read_amount, written
from generator.read.formats.cells.date_parser import read_day
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import CellFinding

# A text that may be this long gets a box of several lines.
_LONG_TEXT = 80


def row_page(context: AppContext, draft: RowDraft, imported: ImportedUpload | None = None) -> str:
    """Return the form of a row; once it is stored as ``imported``, the findings show at their fields."""
    item = draft.item
    config = context.snapshot().config
    tables = TablesSoFar(context.office, config)
    so_far = tables.of(draft)
    rows = so_far.rows(item) or []
    # The row as it is now; empty for a new row, which has no ``key`` yet.
    before = next((row for row in rows if key_of(item.schema, row) == draft.key), {})
    cells = {**before, **without_lost_number(draft, rows).cells}
    by_column: defaultdict[str, list[CellFinding]] = defaultdict(list)
    if imported:
        for _file, finding in imported.findings:
            by_column[finding.cell].append(finding)
    sections = [
        [_field(item, column, cells.get(column.name, ""), by_column[column.name]) for column in section]
        for section in _sections(draft)
    ]
    shown = {view.name for section in sections for view in section}
    asked = item.schema.name_of("asked")
    title = row_title(item, before) if before else ""
    periods = periods_for(context, tables, draft)
    asked_choices = None
    if asked:
        asked_choices = asked_view(context.shown_package(draft.village), cells.get(asked, ""))
    messages = [finding for name, findings in by_column.items() if name not in shown for finding in findings]
    if imported:
        work = imported.upload
        returned_for = taken_up_reason(context, work.key)
    else:
        work = None
        returned_for = ""
        # Sending the form accepts the cells in ``before``. A page without findings has not reported that
        # somebody changed them, so it keeps the cells that the clerk last saw.
        before = {**before, **draft.shown}
    return render_template(
        "row.html.j2",
        draft=draft,
        work=work,
        title=title,
        before=before,
        sections=sections,
        periods=periods,
        asked=asked_choices,
        things=thing_choice(context, draft.village, item, cells),
        messages=messages,
        finding_text=finding_text,
        imported=imported,
        returned_for=returned_for,
        joins_waiting=bool(so_far.waiting) and so_far.is_open,
    )


def row_title(item: DisclosureItem, row: Mapping[str, str]) -> str:
    """Return a row's key and what it is about."""
    names = dict.fromkeys((*item.schema.primary_key, item.schema.name_of("lead") or ""))
    return " ".join(filter(None, (row.get(name, "") for name in names)))


def _sections(draft: RowDraft) -> tuple[list[Field], list[Field], list[Field]]:
    """Return the columns that a new row needs, those of its progress, and the rest."""
    item, rule = draft.item, draft.item.things
    # The columns that change as the row's matter progresses, such as its status or the amount paid.
    moving = {*status_columns(item), item.schema.name_of("answered")}
    if rule:
        amounts = (
            column
            for column in item.schema.fields
            if column.unit == "元" and not column.is_required and not column.role
        )
        moving |= {rule.done, rule.of, *rule.steps, *(column.name for column in amounts)}
    # The key of an existing row cannot be changed.
    fixed = item.schema.primary_key if draft.key else ()
    columns = [
        column for column in item.schema.filled_in if column.role != "asked" and column.name not in fixed
    ]
    needed = [
        column
        for column in columns
        if column.is_required and not _is_worked_out(item, column) and column.name not in moving
    ]
    # The status, which has a list of choices, comes before the dates and the amounts.
    progress = sorted(
        (column for column in columns if column.name in moving),
        key=lambda column: "enum" not in column.constraints,
    )
    if draft.key and progress:
        needed = []
    return needed, progress, [column for column in columns if column not in (*needed, *progress)]


def _is_worked_out(item: DisclosureItem, column: Field) -> bool:
    is_owed = column.role == "balance" and any(rule.is_ == column.name for rule in item.rules(Sums))
    return column == numbered_column(item) or is_owed or column.is_derived


def _field(item: DisclosureItem, column: Field, text: str, findings: list[CellFinding]) -> FieldView:
    view = field_view(column, column.name, text, findings)
    if _is_worked_out(item, column):
        help_text = (
            _("Left empty, it gets the next number")
            if column == numbered_column(item)
            else _("No need to change it: it is worked out from the other figures")
        )
        return replace(view, is_required=False, help=help_text)
    if column.type == "date":
        return replace(
            view, kind="text", help=translate_term(column.description) or _("For example 2026-03-05")
        )
    if column.unit == "元" and not column.description:
        return replace(view, kind="text", help=_("In yuan, for example 18000"))
    is_long = view.kind == "text" and int(column.constraints.get("maxLength", 0)) >= _LONG_TEXT
    return replace(view, kind="long") if is_long else view


def new_row(context: AppContext, tables: TablesSoFar, draft: RowDraft) -> RowDraft:
    """Return an empty row for the table that it most likely belongs to, dated today in a dated register."""
    periods = periods_for(context, tables, draft)
    column = _dating_column(draft.item)
    today = context.day(context.snapshot())
    return periods[0][0] if periods else replace(draft, cells={column: today.isoformat()} if column else {})


def periods_for(context: AppContext, tables: TablesSoFar, draft: RowDraft) -> list[tuple[RowDraft, str]]:
    """Return the tables that a new row may go into, each with its title; none where its date decides.

    The newest table comes first: one that is begun with a single row would say that there is no other.
    """
    if draft.key or _dating_column(draft.item):
        return []
    choices = [(table, table.period.title) for table in tables.newest(draft.village, draft.item)[:1]]
    current = current_period(draft.item, context.day(context.snapshot()))
    if not choices or (draft.item.period_kind and choices[0][0].period < current):
        item = context.snapshot().config.catalogue.governing(draft.item.name, current) or draft.item
        title = _("{period} (a new table with only this row)").format(period=current.title)
        choices.append((RowDraft(draft.village, item, current), title))
    return choices


def current_period(item: DisclosureItem, day: date) -> Period:
    """Return the period of an item that holds ``day``; a standing table is filed by year."""
    return Period.holding(day, item.period_kind or "year")


def _dating_column(item: DisclosureItem) -> str | None:
    """Return the column whose date must be in the table's period."""
    return next((name for rule in item.rules(InPeriod) for name in rule.dates), None)


def typed_row(context: AppContext, draft: RowDraft, form: Mapping[str, str]) -> RowDraft:
    """Return the draft with the cells that a form has changed; raises BadFormError for an overlong one."""
    item = draft.item
    snapshot = context.snapshot()
    today = context.day(snapshot)
    columns = item.schema.filled_in
    shown = {column.name: text_field(form, f"was.{column.name}", CELL_LIMIT) for column in columns}
    fixed = item.schema.primary_key if draft.key else ()
    typed = {
        column.name: text_field(form, f"field.{column.name}", CELL_LIMIT)
        for column in columns
        if f"field.{column.name}" in form and column.name not in fixed
    }
    if (asked := item.schema.name_of("asked")) and "asked_page" in form:
        # Only newly typed text is searched for a reference, so that the clerk can remove the link again.
        pasted = " ".join(text for name, text in typed.items() if text != draft.cells.get(name, shown[name]))
        typed[asked] = _asked_reference(context, draft, asked_in(form), pasted)
    typed = with_link(item, typed, form)
    cells = {name: text for name, text in draft.cells.items() if name not in typed}
    for name, text in typed.items():
        if text != shown[name] and (cell := _cell(item.schema.field_named(name), text, today)) != shown[name]:
            cells[name] = cell
    if draft.key:
        return replace(draft, cells=cells, shown={name: shown.get(name, "") for name in cells})
    if (numbered := numbered_column(item)) and cells.get(numbered.name) != draft.former_number:
        draft = replace(draft, former_number="")
    choices = periods_for(context, TablesSoFar(context.office, snapshot.config), draft)
    draft = next((table for table, _title in choices if table.stem == form.get("period")), draft)
    with suppress(ValueError):
        period = current_period(item, date.fromisoformat(cells.get(_dating_column(item) or "", "")))
        if governing := snapshot.config.catalogue.governing(item.name, period):
            draft = replace(draft, item=governing, period=period, slug="")
    return replace(draft, cells=cells)


def _asked_reference(context: AppContext, draft: RowDraft, chosen: str, pasted: str) -> str:
    """Return the page or row that a villager's question is about.

    A reference in the ``pasted`` text is used if the clerk has ``chosen`` nothing, or only the same page.
    """
    referred = referred_row(pasted, [draft.village], context.shown_package)
    if not referred:
        return chosen
    resource, key = referred
    page = reference_of(resource)
    if chosen not in ("", page):
        return chosen
    return f"{page}-{key}" if key and not resource.item.is_private else page


def _cell(column: Field, text: str, today: date) -> str:
    """Return a text as its table writes it; what is unclear stays as typed, for the check to ask about."""
    if column.is_numeric:
        amount = read_amount(normalise_label(text).removesuffix(column.unit) if column.unit else text)
        is_clear = amount is not None and (column.unit == "元" or not amount.has_unit) and " " not in text
        if amount and is_clear:
            return written(amount.number, column) or text
        return text
    if column.type == "date":
        with suppress(ValueError):
            # Without a year, a day that is still to come may be last year's.
            if (day := read_day(text, today.year)) <= today:
                return day.isoformat()
    return tidy_cell(column, text)

"""Routes on which the township and the auditor bring a bank's statement and reconcile it with the ledger.

A "sheet" is the bank reconciliation statement (调节表) of one month. An "export" is the file that came from
the bank. It is never kept: only what the importer makes of it is. A "mark" is the public record that a month
was reconciled with the bank.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

from flask import Blueprint, Response, abort, redirect, render_template, request
from werkzeug.wrappers import Response as AnyResponse

from generator.audit.bank.bank_change import (
    BankChange,
    change_with,
    explain_line,
    join_lines,
    part_lines,
)
from generator.audit.bank.bank_files import Explanation, read_bank_files
from generator.audit.bank.payees import ASKED_FROM
from generator.audit.bank.reconcile import missing_months, reconciliations
from generator.audit.bank.sheets import ReconciliationSheet, sheets_html, sheets_of
from generator.check.bank_marks.bank_ledger import bank_ledger, book_title
from generator.check.bank_marks.lines import BankError, ColumnsError, Override
from generator.check.bank_marks.standing_marks import standing_marks
from generator.check.check_village import check_village
from generator.check.cross_checks.village_books import Books
from generator.core.language import N_, _, for_user, in_user_language, translate_message
from generator.core.language.translate import user_language
from generator.core.values.names import names_in
from generator.core.values.village import distinct_names
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import text_field, uploads_of
from generator.desk.web.reader_language import flash
from generator.importer.bank.take_statement import BroughtFile, take_statement
from generator.read.formats.bank.statement_names import COLUMN_NAMES
from generator.read.package_reader import PackageReader

bank = Blueprint("bank", __name__)
# The labels of the tick boxes with which a user overrides the refusal of a statement.
_VOUCHED = {
    Override.NEW_ACCOUNT: N_("I have checked: this is a new account of the village"),
    Override.WHOLE: N_("I have checked: these are whole months, with no page missing"),
    Override.REPLACE: N_("Use this one in place of the one on file"),
}
# The page to print carries its own style, and nothing else.
_PRINT_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"


def _books(slug: str) -> Books:
    context = current_context()
    snapshot = context.snapshot()
    village = snapshot.county.village_named(slug) or abort(404)
    config = snapshot.config
    day = context.day(snapshot)
    return Books(check_village(PackageReader(config).read_package(village), config, day).package, config, day)


def _sheets(books: Books) -> list[ReconciliationSheet]:
    return sheets_of(books.once(reconciliations), standing_marks(books))


@bank.get("/bank")
def show() -> str:
    """List the account's villages."""
    county = current_context().snapshot().county
    villages = [village for village in county.villages if village.kind in ("village", "community")]
    return render_template(
        "bank.html.j2", villages=villages, names=distinct_names(villages, county.townships)
    )


@bank.get("/bank/<village>")
def of_village(village: str, refusal: BankError | None = None) -> str:
    """Show the form for a statement, and the 调节表 of one month."""
    books = _books(village)
    sheets = []
    missing = {}
    explanations = []
    try:
        sheets = _sheets(books)
        missing = missing_months(books)
        explanations = read_bank_files(books.package).explanations
    except BankError as error:
        refusal = error
    # The worst sheet of each month sorts last, and so represents the month.
    by_severity = sorted(sheets, key=lambda sheet: (sheet.month, not sheet.agrees, not sheet.is_waiting))
    months = {sheet.month: sheet for sheet in by_severity}
    month = request.values.get("month", "")
    month = month if month in months else max(months, default="")
    asked = {*request.form.getlist("override"), refusal.override if refusal else None}
    waiting = current_context().require_county_desk().packets.statements(books.village.folder)
    waiting_months = sorted({month for statement in waiting for month in statement.months})
    month_sheets = [sheet for sheet in sheets if sheet.month == month]
    is_stale = any(sheet.agrees != sheet.is_marked for sheet in sheets)
    overrides = {
        override.value: translate_message(text) for override, text in _VOUCHED.items() if override in asked
    }
    return render_template(
        "bank_village.html.j2",
        village=books.village,
        entities=list(books.once(bank_ledger)),
        book_title=book_title,
        months=months,
        month=month,
        missing=missing,
        said=explanations,
        waiting_months=waiting_months,
        asked_from=f"{ASKED_FROM:,}",
        sheets=month_sheets,
        is_stale=is_stale,
        problem=for_user(str(refusal or "")).rstrip("。. "),
        overrides=overrides,
        form=request.form,
        columns=refusal.columns if refusal else {},
        column_names=_column_titles(),
        asks_columns=isinstance(refusal, ColumnsError),
    )


def _column_titles() -> dict[str, str]:
    """Return the title of each column that a statement may have, in the reader's language."""
    language = user_language()
    names = names_in(language.code if language else "")
    return {name: names.choice(name) for name in COLUMN_NAMES}


@bank.get("/bank/<village>/print")
def for_print(village: str) -> AnyResponse:
    """Show a month's sheets as a page to print."""
    books = _books(village)
    try:
        with in_user_language():
            sheets = [
                sheet for sheet in _sheets(books) if sheet.month == request.args.get("month", sheet.month)
            ]
    except BankError:
        sheets = []
    if not sheets:
        return redirect(f"/bank/{books.village.slug}")
    with in_user_language():
        html = sheets_html(books.village.name, sheets)
    return Response(html, headers={"Content-Security-Policy": _PRINT_POLICY})


def _write(village: str, change_of: Callable[[Books], BankChange], done: str) -> AnyResponse:
    context = current_context()
    shown = []

    def make() -> Mapping[Path, bytes | None]:
        books = _books(village)
        change = change_of(books)
        # Open the first month that disagrees, or else the last one that the change concerns.
        month = next((result for result in change.concerned if not result.agrees), None)
        month = month or next(reversed(change.concerned), None)
        shown.append(f"/bank/{books.village.slug}?month={month.month.text if month else ''}")
        return change.files

    try:
        context.office.write_evidence(make, context.role_in(request.form), context.clock())
    except BankError as refusal:
        return Response(of_village(village, refusal), 422)
    flash(done)
    return redirect(shown[0])


@bank.post("/bank/<village>")
def bring(village: str) -> AnyResponse:
    """Put an export on file."""
    name, content = uploads_of(request.files.getlist("file")[:1])[0]
    overrides = [override for override in Override if override in request.form.getlist("override")]
    columns = dict(zip(request.form.getlist("heading"), request.form.getlist("column"), strict=False))
    file = BroughtFile(name, content, text_field(request.form, "entity"), overrides, columns)
    return _write(
        village,
        lambda books: take_statement(books, file, books.as_of),
        _("The statement is on file, and has been compared with the ledger line by line."),
    )


@bank.post("/bank/<village>/explain")
def explain(village: str) -> AnyResponse:
    """Put the explanation of a line on record."""
    explanation = (
        text_field(request.form, "reference"),
        text_field(request.form, "text"),
        current_context().role_in({}),
    )
    return _write(
        village,
        lambda books: explain_line(books, Explanation(*explanation, books.as_of)),
        _("The explanation is on record."),
    )


@bank.post("/bank/<village>/pair")
def pair(village: str) -> AnyResponse:
    """Make one match of the chosen lines, or undo one."""
    change = part_lines if "undo" in request.form else join_lines
    names = request.form.getlist("reference")
    role = current_context().role_in({})
    return _write(
        village, lambda books: change(books, names, role), _("Reconciled again with the ledger as it is now.")
    )


@bank.post("/bank/<village>/again")
def compare_again(village: str) -> AnyResponse:
    """Bring the marks up to date with the ledger."""
    return _write(
        village,
        lambda books: change_with(books, {}, books.as_of),
        _("Reconciled again with the ledger as it is now."),
    )

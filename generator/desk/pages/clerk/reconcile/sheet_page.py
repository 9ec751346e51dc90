"""Draws the reconciliation page of an upload: one sheet, its totals, and one question.

A table is "proved" when its sums agree with an independent figure; see ``proof_view``. A ``Tab`` is one sheet
of one uploaded file.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal

from flask import render_template, request

from generator.check.figures import money
from generator.core.language import _
from generator.desk.pages.clerk.reconcile.comparison import AccountComparison, comparisons_of, opening_gaps
from generator.desk.pages.clerk.reconcile.questions import QuestionTopic, SheetQuestion, questions_of
from generator.desk.pages.clerk.reconcile.returned_cell import returned_cell
from generator.desk.pages.clerk.reconcile.row_kinds import grid_layout, row_answers
from generator.desk.pages.clerk.submitting.earlier_submissions import return_reason
from generator.desk.pages.clerk.submitting.following_view import OtherTableNotice, upload_notices
from generator.desk.pages.views.choices import item_choices, village_choices
from generator.desk.pages.views.disposition_view import dispositions_of, marks_of
from generator.desk.pages.views.mapping_view import mapping_view
from generator.desk.pages.views.proof_view import headline, withheld_balances, without_cells
from generator.desk.pages.views.receipt_views import tables_with
from generator.desk.pages.views.row_choices import answer_titles, choices_made, row_parts
from generator.desk.pages.views.sheet_view import Viewport, view_sheet
from generator.desk.pages.views.upload_view import (
    Tab,
    filled_by_rule,
    finding_view,
    findings_of,
    identity_view,
    recognised_tables,
    tabs_of,
)
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.uploads import Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.typed_cells import recalculated_grid
from generator.importer.import_results import ImportedTable
from generator.importer.recognise.identity.sheet_wording import CONFIRMATION
from generator.importer.recognise.identity.welfare_rows import NAMES, SHOWING
from generator.importer.staging.import_target import ImportState
from generator.importer.write.whole_lists import DROPPING, ONLY_ONCE

_LARGEST_NUMBER = 2_000_000


def sheet_page(context: AppContext, imported: ImportedUpload) -> str:
    """Return the page at the requested sheet, else at the sheet of the requested question."""
    upload = imported.upload
    hides = context.hides(imported.snapshot)
    tabs = tabs_of(imported)
    questions = questions_of(imported, tabs, hides)
    tab, number = _chosen(imported, tabs, questions)
    question = questions[number] if number < len(questions) else None
    here = (tab.file, tab.sheet) if tab else None
    views = list(zip(imported.report.placed, recognised_tables(imported), strict=True))
    shown = [(table, view, comparisons_of(table, imported)) for table, view in views if here in table.sheets]
    tables = [table for table, _view, _accounts in shown]
    accounts = [account for _table, _view, accounts in shown for account in accounts]
    reason = return_reason(context, [table.target.display_path for table in tables])
    # Point at the returned cell only until the clerk edits the sheet. After that, the findings guide her.
    returned = returned_cell(reason, tables, here) if reason and here and not upload.edits else ""
    table_views = [(view, accounts) for _table, view, accounts in shown]
    other_tables = [view for table, view in views if here not in table.sheets]
    asked = finding_view(question.finding, tab) if question and question.finding else None
    return render_template(
        "sheet.html.j2",
        work=upload,
        tabs=tabs,
        tab=tab,
        tables=table_views,
        other_tables=other_tables,
        accounts=accounts,
        is_proved=_are_proved(tables),
        questions=questions,
        number=number,
        question=question,
        asked=asked,
        imported_tables=tables,
        findings=findings_of(imported, tab, _number("findings")),
        villages=village_choices(context.snapshot()),
        items=item_choices(imported.snapshot),
        money=money,
        returned_for=reason,
        returned_cell=returned,
        **_upload_values(imported, tables, accounts),
        **_answer_values(upload, tables, here),
        **_tab_values(imported, tab, tables, hides),
        **_grid_values(context, imported, tab, tables, question, returned),
    )


def _are_proved(tables: Sequence[ImportedTable]) -> bool:
    return bool(tables) and all(table.is_proved for table in tables)


def _upload_values(
    imported: ImportedUpload, tables: Sequence[ImportedTable], accounts: Sequence[AccountComparison]
) -> dict[str, object]:
    """Return the template variables that say whether the upload as a whole is ready to be submitted.

    ``tables`` come from the open sheet. A sheet without any, such as a bank's statement, was not compared.
    """
    gaps = [gap for table in imported.tables for gap in opening_gaps(table, imported)]
    doubt = _doubt(imported, [difference for difference, _text in gaps])
    reservation = doubt
    if not doubt and not tables:
        reservation = _("This sheet was neither imported nor checked; you can go on with the others")
    gap_notices = [OtherTableNotice(text) for _amount, text in gaps]
    return {
        "headline": _difference(imported, accounts) or headline(imported, reservation),
        "doubt": doubt,
        "errors": imported.errors,
        "ready": len(imported.tables),
        "is_all_proved": not reservation and _are_proved(imported.tables),
        "notices": [*gap_notices, *upload_notices(imported)],
        "has_receipts": bool(tables_with(imported)),
    }


def _answer_values(
    upload: Upload, tables: Sequence[ImportedTable], here: tuple[str, str] | None
) -> dict[str, object]:
    """Return the template variables for the clerk's answers; ``here`` is the open file and sheet."""
    decided = (offer for table in tables for offer in table.links if offer.is_accepted is not None)
    links = [offer for offer in decided if (offer.record.file, offer.record.sheet) == here]
    given_up = [
        table.target.display_path
        for table in tables
        if table.target.display_path in upload.given_up and table.target.state != ImportState.SAME
    ]
    confirmed = [words for (topic, words), answer in upload.values.items() if (topic, answer) == CONFIRMATION]
    return {
        "answer_titles": answer_titles(tables),
        "answered": choices_made(upload, *here, tables) if here else [],
        "links": links,
        "confirmation": CONFIRMATION,
        "dropping": DROPPING,
        "only_once": ONLY_ONCE,
        "showing": (*SHOWING, NAMES[0]),
        "given_up": given_up,
        "confirmed": confirmed,
    }


def _tab_values(
    imported: ImportedUpload, tab: Tab | None, tables: Sequence[ImportedTable], hides: Callable[[str], bool]
) -> dict[str, object]:
    """Return the template variables that say how the importer read the open sheet."""
    if tab is None:
        return {"dispositions": [], "by_rule": [], "place": None, "mapping": None}
    return {
        "dispositions": dispositions_of(imported.report, tab),
        "by_rule": filled_by_rule(tab),
        "place": identity_view(imported, tab),
        "mapping": mapping_view(imported, tab, tables, hides),
    }


def _number(name: str) -> int:
    text = request.args.get(name, "")
    return min(int(text[:9]), _LARGEST_NUMBER) if text.isascii() and text.isdigit() else 0


def _chosen(
    imported: ImportedUpload, tabs: Sequence[Tab], questions: Sequence[SheetQuestion]
) -> tuple[Tab | None, int]:
    """Return the sheet to show and the index of its question; past the last one if it has none."""
    requested = (request.args.get("file", ""), request.args.get("sheet", ""))
    tab = next((tab for tab in tabs if (tab.file, tab.sheet) == requested), None)
    if tab is not None:
        return tab, next(
            (index for index, question in enumerate(questions) if question.tab is tab), len(questions)
        )
    if (number := _number("ask")) < len(questions):
        return questions[number].tab, number
    with_tables = {sheet for table in imported.report.placed for sheet in table.sheets}
    ordered = sorted(tabs, key=lambda tab: (not tab.errors, (tab.file, tab.sheet) not in with_tables))
    return next(iter(ordered), None), len(questions)


def _difference(imported: ImportedUpload, accounts: Sequence[AccountComparison]) -> str:
    """Return the headline of a sheet whose own figures disagree, or ""."""
    lines = (line for account in accounts if account.proof is None for line in account.lines)
    line = next((line for line in lines if line.difference), None)
    if line is None or imported.questions:
        return ""
    return _("{what} differs by {difference} yuan; it cannot be submitted yet").format(
        what=line.title, difference=money(line.difference)
    )


def _doubt(imported: ImportedUpload, gaps: Sequence[Decimal]) -> str:
    """Return the headline for a difference that blocks nothing, in any table to hand in; or ""."""
    proved = (table for table in imported.tables if table.is_proved)
    lines = (
        line for table in proved for account in comparisons_of(table, imported) for line in account.lines
    )
    differences = [(_("Last month's balance"), gap) for gap in gaps]
    if not differences:
        differences = [(line.title, line.difference) for line in lines if line.difference]
    if not differences:
        return ""
    what, difference = differences[0]
    return _("{what} differs by {difference} yuan; please check first").format(
        what=what, difference=money(difference)
    )


def _grid_values(
    context: AppContext,
    imported: ImportedUpload,
    tab: Tab | None,
    tables: Sequence[ImportedTable],
    question: SheetQuestion | None,
    returned: str,
) -> dict[str, object]:
    if tab is None or tab.grid is None:
        return {"view": None, "marks": None}
    picked = _number("pick") or _number("row")
    focus = picked
    # A blocking question is focused only on request, so that a long sheet opens at an excerpt of all errors.
    if not picked and question and (not question.blocks or _number("ask")):
        focus = question.row
    opened = request.args.get("cell", "" if picked else returned)
    viewport = Viewport(_number("rows"), _number("left"), opened, _number("row"), focus)
    edits = {key[2]: text for key, text in imported.upload.edits.items() if key[:2] == (tab.file, tab.sheet)}
    withheld = withheld_balances(imported, tab.file, tab.sheet)
    recalculated = without_cells(recalculated_grid(imported, tab.file, tab.sheet), withheld)
    hides = context.hides(imported.snapshot)
    reasons = {
        entry.row: entry.why
        for file, entry in imported.report.skipped
        if (file, entry.sheet) == (tab.file, tab.sheet) and entry.row is not None
    }
    view = view_sheet(
        grid=without_cells(tab.grid, withheld),
        edits=edits,
        findings=tab.findings,
        imported_tables=tables,
        left_out=reasons,
        wanted=viewport,
        hides=hides,
        recalculated=recalculated,
        language=imported.snapshot.config.settings.language,
    )
    marks = marks_of(imported.report, tab, tables, view, withheld)
    is_sorting = question is not None and question.topic is QuestionTopic.CATEGORY and not picked
    is_unsure_first = is_sorting and "in-order" not in request.args and not _number("rows")
    if not picked and question is not None and question.topic in (QuestionTopic.ROW, QuestionTopic.SUBTOTAL):
        picked = question.row
    return {
        "view": view,
        "marks": marks,
        "layout": grid_layout(
            imported.report,
            tab,
            tables,
            view,
            marks,
            is_unsure_first=is_unsure_first,
            shows_added="added" in request.args,
        ),
        "is_sorting": is_sorting,
        "is_unsure_first": is_unsure_first,
        "picked": picked,
        "row_parts": row_parts(tables, picked) if picked else [],
        "row_answers": row_answers(tables),
    }

"""Routes that take the clerk's answers about a sheet: the kind of a row, the bank balance, a link."""

from __future__ import annotations

from dataclasses import replace

from flask import Blueprint
from werkzeug.wrappers import Response

from generator.core.language import _
from generator.desk.pages.clerk.edit_conflicts import Form, apply_edit, next_url
from generator.desk.pages.views.proof_view import figure_key
from generator.desk.pages.views.row_choices import row_of
from generator.desk.stores.uploads import Upload
from generator.desk.submission_service import GitRefusedError
from generator.desk.submissions.privacy_check import reason_of
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import BadFormError, picked_links, text_field
from generator.importer.prove.given_figures import names_of
from generator.importer.staging.verdict import GivenFigure
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import parse_cell_name
from generator.read.formats.cells.row_words import ANSWERS

answers = Blueprint("answers", __name__)
_LONGEST_FIGURE = 30
_LARGEST_FIGURE = 10**12


@answers.post("/works/<key>/rows")
def row(key: str) -> Response:
    """Store what a row is, or take that back.

    The form's ``answer`` is a cell and a word, such as C5=合计 (total), or C5= to take the answer back.
    """
    context = current_context()

    def edit(upload: Upload, form: Form) -> Upload:
        file = form.get("file", "")
        sheet = form.get("sheet", "")
        cell, _equals, word = text_field(form, "answer").partition("=")
        rows = dict(upload.rows)
        rows.pop((file, sheet, cell), None)
        if not word:
            return replace(upload, rows=rows)
        workbook = context.read(upload).report.workbooks.get(file)
        grid = next((grid for grid in workbook.grids if grid.name == sheet), None) if workbook else None
        number = row_of(cell)
        column = (parse_cell_name(cell) or (0, 0))[1]
        if grid is None or word not in ANSWERS or not 0 < number <= len(grid.rows) or column >= grid.width:
            raise BadFormError(
                _("The sheet has no such row, or there is no such answer. Go back, reload and choose again.")
            )
        if cell.isdigit() or column in grid.added:
            # The answer for a whole row replaces those for its cells, which would otherwise win.
            cell = str(number)
            rows = {
                place: answer
                for place, answer in rows.items()
                if (*place[:2], row_of(place[2])) != (file, sheet, number)
            }
        return replace(upload, rows={**rows, (file, sheet, cell): word})

    return apply_edit(context, key, edit, next_url(key))


@answers.post("/works/<key>/figures")
def figure(key: str) -> Response:
    """Store the amount, such as a bank balance, to reconcile a table with, or that the clerk has none."""
    context = current_context()

    def edit(upload: Upload, form: Form) -> Upload:
        tables = context.read(upload).report.placed
        known = [
            *upload.figures,
            *(names_of(table, sums) for table in tables for sums in table.verdict.tallies),
        ]
        names = next((names for names in known if figure_key(names) == form.get("account")), None)
        if names is None:
            raise BadFormError(_("This table has changed. Go back, reload and enter it again."))
        entered_figure = None if form.get("act") == "skip" else _parse_given_figure(form, names)
        return replace(upload, figures={**upload.figures, names: entered_figure})

    return apply_edit(context, key, edit, next_url(key))


@answers.post("/works/<key>/names")
def names(key: str) -> Response:
    """Store whether persons' names are replaced by 某某 (so-and-so) in the submitted tables."""

    def edit(upload: Upload, form: Form) -> Upload:
        return replace(upload, masks_names=form.get("act") == "mask")

    return apply_edit(current_context(), key, edit, next_url(key))


@answers.post("/works/<key>/links")
def link(key: str) -> Response:
    """Store which project, contract or meeting a ledger entry belongs to, if any, or take that back."""
    context = current_context()

    def edit(upload: Upload, form: Form) -> Upload:
        named = [(form.get("file", ""), form.get("sheet", ""), name) for name in picked_links(form)]
        links = {other: answer for other, answer in upload.links.items() if other not in named}
        if form.get("act") not in ("yes", "no"):
            return replace(upload, links=links)
        offers = (offer for table in context.read(upload).report.placed for offer in table.links)
        if set(named).difference(offer.key_of(choice) for offer in offers for choice in offer.choices):
            raise BadFormError(_("This table has changed. Go back, reload and enter it again."))
        return replace(upload, links=links | dict.fromkeys(named, form["act"] == "yes"))

    return apply_edit(context, key, edit, next_url(key))


def _parse_given_figure(form: Form, names: tuple[str, ...]) -> GivenFigure:
    amount = read_amount(text_field(form, "amount", _LONGEST_FIGURE))
    if amount is None or abs(amount.number) >= _LARGEST_FIGURE or amount.number != round(amount.number, 2):
        raise BadFormError(
            _(
                "Write an amount in yuan with at most two decimals, such as 12345.60. "
                "Go back and enter it again."
            )
        )
    try:
        return GivenFigure(amount.number, names, reason_of(text_field(form, "reason")))
    except GitRefusedError as refused:
        raise BadFormError(str(refused)) from None

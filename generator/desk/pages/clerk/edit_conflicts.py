"""Applies a form to an upload without overwriting another person's concurrent edit.

An upload is a clerk's files with all edits so far; its ``version`` serves for optimistic locking.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial

from flask import redirect, render_template, request, url_for
from werkzeug.datastructures import MultiDict
from werkzeug.wrappers import Response

from generator.check.figures import money
from generator.core.language import N_, _, join_texts, pgettext, translate_message, translate_term
from generator.core.language.translate import desk_term
from generator.desk.pages.views.row_choices import answer_titles
from generator.desk.stores.uploads import EditConflictError, TableHints, Upload
from generator.desk.web.app_context import AppContext
from generator.desk.web.form_stamp import Stamp
from generator.desk.web.typed_cells import with_typed_cells
from generator.read.grids.cell_findings import HIDDEN

Form = Mapping[str, str]
Edit = Callable[[Upload, Form], Upload]
_FORM_TITLES = {
    "role": N_("Prepared by"),
    "reason": N_("Reason for correction"),
    "posted_from": N_("Posted from"),
    "posted_to": N_("Posted until"),
    "place": N_("Place"),
    "closings": N_("I have compared them with the passbook, and they agree"),
}


@dataclass(frozen=True, slots=True)
class EditConflict:
    """One value that two people changed: its location, its current text, and the text in this form."""

    where: str
    now: str
    ours: str


def apply_edit(context: AppContext, key: str, edit: Edit, next_url: str) -> Response:
    """Apply a form to an upload and redirect to ``next_url``; a stale form gets the conflict page.

    Raises UploadNotFoundError and BadFormError.
    """
    upload = context.uploads.load(key)
    form = _form_of(context)
    while True:
        changed = edit(upload, form)
        if "with_cells" in form:
            changed = with_typed_cells(context, upload, changed, form)
        if _have_same_content(changed, upload):
            return redirect(next_url)
        if form.get("version", "") != str(upload.version):
            return _conflict_page(context, upload, changed, form)
        try:
            context.uploads.save(changed)
        except EditConflictError as stale:
            upload = stale.current
            continue
        return redirect(next_url)


def _form_of(context: AppContext) -> MultiDict[str, str]:
    """Return the posted form, or the pending form that the post confirms."""
    pending = context.pending.take(request.form.get("pending", ""))
    form: MultiDict[str, str] = MultiDict(request.form)
    if pending is not None:
        form = MultiDict([(name, text) for name, texts in pending.items() for text in texts])
    # A page may be sent before the answer to its own autosave has brought it the new version.
    autosave = context.sent_forms.autosave(Stamp.sent().page_id)
    form["version"] = autosave.version or request.form.get("version", "")
    return form


def _have_same_content(first: Upload, second: Upload) -> bool:
    return replace(first, version=0, seen={}) == replace(second, version=0, seen={})


def changes_since(context: AppContext, upload: Upload, version: str) -> list[EditConflict]:
    """Return what was changed in an upload since ``version``, if known; ``ours`` is the earlier text."""
    earlier = context.uploads.earlier(upload, version)
    return _shown_collisions(context, upload, earlier) if earlier else []


def _shown_collisions(context: AppContext, upload: Upload, changed: Upload) -> list[EditConflict]:
    is_personal = context.hides(context.snapshot())
    conflicts = []
    for conflict in collisions(upload, changed):
        now = translate_message(HIDDEN) if is_personal(conflict.now) else conflict.now
        ours = translate_message(HIDDEN) if is_personal(conflict.ours) else conflict.ours
        conflicts.append(replace(conflict, now=now, ours=ours))
    return conflicts


def _conflict_page(
    context: AppContext, upload: Upload, changed: Upload, form: MultiDict[str, str]
) -> Response:
    conflicts = _shown_collisions(context, upload, changed)
    meanwhile = changes_since(context, upload, form.get("version", ""))
    pending = context.pending.put({name: form.getlist(name) for name in form if name != "csrf_token"})
    page = render_template(
        "stale.html.j2",
        work=upload,
        collisions=conflicts,
        meanwhile=[
            change for change in meanwhile if change.where not in {conflict.where for conflict in conflicts}
        ],
        pending=pending,
        action=request.path,
    )
    return Response(page, 409, mimetype="text/html")


def collisions(now: Upload, ours: Upload) -> Iterator[EditConflict]:
    """Yield the differences between the current upload and the one that a form would produce."""
    for key in sorted({*now.edits, *ours.edits}):
        if now.edits.get(key) != ours.edits.get(key):
            yield EditConflict(" ".join(key), _edit_text(now.edits.get(key)), _edit_text(ours.edits.get(key)))
    if now.hints != ours.hints:
        yield EditConflict(_("This table is"), _hints_text(now.hints), _hints_text(ours.hints))
    for sheet in sorted({*now.sheets, *ours.sheets}):
        before = now.sheets.get(sheet, TableHints())
        after = ours.sheets.get(sheet, TableHints())
        if before != after:
            yield EditConflict(" ".join(sheet), _hints_text(before), _hints_text(after))
    for title, old, new in (
        (_("Match columns"), now.columns, ours.columns),
        (pgettext("fill in", "Whole table"), now.constants, ours.constants),
        (_("Spelling"), _flat(now.values), _flat(ours.values)),
        (_("This row is"), _row_texts(now), _row_texts(ours)),
        (_("Figure to compare"), _figure_texts(now), _figure_texts(ours)),
        (_("This entry belongs to"), _link_texts(now), _link_texts(ours)),
    ):
        yield from _differences(old, new, partial(_answer_title, title))
    yield from _differences(_typed_fields(now), _typed_fields(ours), _field_title)
    for name in sorted({*now.form, *ours.form}):
        if now.form.get(name, "") != ours.form.get(name, ""):
            yield EditConflict(
                translate_message(_FORM_TITLES.get(name, name)),
                now.form.get(name, ""),
                ours.form.get(name, ""),
            )


def _edit_text(edit: str | None) -> str:
    """Return what a conflict shows for a cell; ``edit`` is None if the cell was not edited."""
    if edit is None:
        return _("(as in the table)")
    return edit or _("(empty)")


def _differences(
    now: Mapping[str, str], ours: Mapping[str, str], title_of: Callable[[str], str]
) -> Iterator[EditConflict]:
    for name in sorted({*now, *ours}):
        if now.get(name) != ours.get(name):
            # Most answers are a column or a choice.
            yield EditConflict(
                title_of(name), translate_term(now.get(name, "")), translate_term(ours.get(name, ""))
            )


def _answer_title(question: str, name: str) -> str:
    return join_texts(" ", (question, *map(translate_term, name.split(" "))))


def _field_title(name: str) -> str:
    """Return the title of a form's field. In a list, its ``name`` has the list, an index and the column."""
    match = re.fullmatch(r"(.+)\.([0-9]+)\.(.+)", name)
    if match is None:
        return desk_term(name)
    row = _("{list}, row {number}").format(list=translate_term(match[1]), number=int(match[2]) + 1)
    return join_texts(" ", (row, desk_term(match[3])))


def _row_texts(upload: Upload) -> dict[str, str]:
    titles = answer_titles()
    return {" ".join(key): titles[word] for key, word in upload.rows.items()}


def _typed_fields(upload: Upload) -> dict[str, str]:
    """Return a form's fields without the internal ones of a typed row, whose names begin with "#"."""
    return {name: text for name, text in (upload.document or {}).items() if not name.startswith("#")}


def _link_texts(upload: Upload) -> dict[str, str]:
    return {
        " ".join(key): _("Yes") if answer else pgettext("reply", "No") for key, answer in upload.links.items()
    }


def _figure_texts(upload: Upload) -> dict[str, str]:
    return {
        " ".join(names): f"{money(figure.amount)} {figure.reason}".strip()
        if figure
        else _("Not at hand; leave it unchecked")
        for names, figure in upload.figures.items()
    }


def _flat(values: Mapping[tuple[str, str], str]) -> dict[str, str]:
    return {f"{column} {spelling}": word for (column, spelling), word in values.items()}


def _hints_text(hints: TableHints) -> str:
    parts = (hints.village, hints.item, hints.period, hints.slug)
    return " ".join(part for part in parts if part) or _("(nothing written)")


def sheet_url(key: str, file: str = "", sheet: str = "", anchor: str | None = None) -> str:
    """Return the URL of one sheet of an upload."""
    return url_for("sheet.show", key=key, _anchor=anchor, file=file or None, sheet=sheet or None)


def board_url(month: str = "") -> str:
    """Return the URL of the board, at the posted form's township and tab, and by default its month."""
    form = request.form
    return url_for(
        "home.show",
        month=month or form.get("month") or None,
        township=form.get("township") or None,
        tab=form.get("tab") or None,
    )


def next_url(key: str) -> str:
    """Return where an answer leads: back to the board, to question number ``onward``, or to its sheet."""
    form = request.form
    if "month" in form:
        return board_url()
    if "onward" in form:
        return url_for("sheet.show", key=key, ask=form["onward"][:9])
    return sheet_url(key, form.get("file", ""), form.get("sheet", ""), form.get("stay") or None)

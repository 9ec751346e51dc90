"""The page on which a clerk previews and redacts receipts before they are stored.

To "cover" is to redact: a bar is an area of a picture to black out. ``offices`` are the public phone
numbers, which need no redaction.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from flask import render_template, url_for
from werkzeug.datastructures import MultiDict

from generator.core.language import N_, _, translate_message
from generator.core.language.findings.privacy_findings import KINDS, REASONS
from generator.core.values.finding import Finding
from generator.desk.pages.views.receipt_views import ReceiptRow
from generator.desk.stores.import_cache import ImportedUpload
from generator.desk.stores.uploads import UploadStore
from generator.desk.web.form_input import BadFormError, text_field
from generator.importer.import_results import ImportedTable
from generator.importer.receipts.attach_receipts import FILE_LIMIT, AttachResult, UploadedFile
from generator.importer.receipts.clean_receipt import cleaned
from generator.importer.receipts.cover_numbers import proposed_bars
from generator.importer.receipts.propose_rows import ReceiptProposal, described
from generator.ocr.reader import ocr_problem
from generator.privacy.redact.receipt_format import Bar, ReceiptRejectedError
from generator.read.formats.invoices.invoice import Invoice

# Four corners in thousandths of the picture, such as "100,200 400,200 400,250 100,250".
_POINTS = re.compile(r"[0-9]{1,4},[0-9]{1,4}(?: [0-9]{1,4},[0-9]{1,4}){3}")
_SIDES = ("left", "right", "top", "bottom")
_SCALE = 1_000
BY_HAND = N_("added by hand")
_UNCLEAR = N_("holds a number that could not be read")


@dataclass(frozen=True, slots=True)
class BarView:
    """One area to black out: its corners in thousandths of the picture, and the reason."""

    points: str
    why: str


@dataclass(frozen=True, slots=True)
class PictureToCover:
    """A picture awaiting redaction: its name in the upload's folder, file name, caption and bars."""

    name: str
    file: str
    caption: str
    bars: tuple[BarView, ...]
    is_pdf: bool = False
    invoices: tuple[Invoice, ...] = ()
    is_excerpt: bool = False


def pictures_to_cover(
    store: UploadStore, key: str, files: Sequence[UploadedFile], offices: frozenset[str]
) -> list[PictureToCover]:
    """Store the uploaded pictures temporarily and return them with proposed bars.

    Return [] when any file is too large or cannot be cleaned; the caller reports that.
    """
    pictures = []
    try:
        for uploaded in files:
            if len(uploaded.content) > FILE_LIMIT:
                return []
            kind, content = cleaned(uploaded.content)
            is_pdf = kind == "pdf"
            proposed = [] if is_pdf or ocr_problem() else proposed_bars(content, offices)
            bars = tuple(BarView(_points(bar), _reason_text(reason)) for reason, bar in proposed)
            invoices = uploaded.invoices or ()
            name = store.hold_picture(key, content, invoices)
            picture = PictureToCover(name, uploaded.name, uploaded.caption, bars, is_pdf, invoices)
            pictures.append(replace(picture, is_excerpt=bool(uploaded.excerpt_of)))
    except ReceiptRejectedError:
        return []
    return pictures


def _reason_text(kind: str) -> str:
    if kind in REASONS:
        return translate_message(REASONS[kind])
    return translate_message(_UNCLEAR) if kind == "unreadable" else translate_message(KINDS[kind].message)


def _points(bar: Bar) -> str:
    return " ".join(f"{_thousandth(x)},{_thousandth(y)}" for x, y in bar)


def _thousandth(fraction: float) -> int:
    return min(_SCALE, max(0, round(fraction * _SCALE)))


def pictures_in(
    form: MultiDict[str, str], most: int, store: UploadStore | None = None, key: str = ""
) -> list[PictureToCover]:
    """Return the pictures of a posted form, with the bars that the clerk kept, drew or typed."""
    pictures = []
    for number in range(most):
        name = form.get(f"picture.{number}", "")
        if not name:
            break
        points = [polygon for polygon in form.getlist(f"bar.{number}") if _POINTS.fullmatch(polygon)]
        reasons = dict(zip(form.getlist(f"known.{number}"), form.getlist(f"why.{number}"), strict=False))
        bars = [
            BarView(polygon, reasons.get(polygon, translate_message(BY_HAND)))
            for polygon in dict.fromkeys(points)
        ]
        typed = _typed_bar(form, number)
        if typed:
            bars.append(BarView(typed, translate_message(BY_HAND)))
        caption = text_field(form, f"caption.{number}")
        file = text_field(form, f"file.{number}")
        is_pdf = f"pdf.{number}" in form
        invoices = store.held_invoices(key, name) if store else ()
        pictures.append(PictureToCover(name, file, caption, tuple(bars), is_pdf, invoices))
    return pictures


def _typed_bar(form: Mapping[str, str], number: int) -> str:
    """Return the corners of the bar that was typed as percentages, "" for none."""
    sides = [form.get(f"{side}.{number}", "").strip() for side in _SIDES]
    if not any(sides):
        return ""
    if not all(side.isdecimal() and len(side) <= len("100") for side in sides):
        raise BadFormError(_("Write all four numbers of the place to be black, from 0 to 100."))
    left, right, top, bottom = (min(100, int(side)) * _SCALE // 100 for side in sides)
    if left >= right or top >= bottom:
        raise BadFormError(_("Of the place to be black, “to” must be larger than “from”."))
    return f"{left},{top} {right},{top} {right},{bottom} {left},{bottom}"


def offers_of(store: UploadStore, key: str, pictures: Iterable[PictureToCover]) -> list[UploadedFile]:
    """Return the pictures as they are to be attached; raises UploadNotFoundError for one that is gone."""
    return [
        UploadedFile(
            picture.file,
            store.held_picture(key, picture.name),
            picture.caption,
            tuple(map(_bar, picture.bars)),
            picture.invoices,
            is_converted=True,
        )
        for picture in pictures
    ]


def _bar(view: BarView) -> Bar:
    corners = (corner.split(",") for corner in view.points.split(" "))
    return tuple((int(x) / _SCALE, int(y) / _SCALE) for x, y in corners)


def cover_page(
    imported: ImportedUpload,
    imported_table: ImportedTable,
    row: ReceiptRow | None,
    pictures: Sequence[PictureToCover],
    outcome: AttachResult | None = None,
    findings: Sequence[Finding] = (),
    proposals: Sequence[tuple[ReceiptProposal, str]] = (),
) -> str:
    """Return the page that shows pictures with their bars; without a ``row``, each with the key chosen."""
    key, display_path = imported.upload.key, imported_table.target.display_path
    distinct_findings = dict.fromkeys(outcome.findings if outcome else findings)
    row_key = list(row.key) if row else None
    return render_template(
        "cover.html.j2",
        work=imported.upload,
        shown=display_path,
        row=row,
        pictures=pictures,
        findings=[(finding, finding.desk_hint) for finding in distinct_findings],
        proposals=proposals,
        described=described,
        back=url_for("receipts.show", key=key, table=display_path, key_=row_key, _anchor="row"),
        by_hand=_("Black: {why}").format(why=translate_message(BY_HAND)),
        can_read=not ocr_problem(),
    )

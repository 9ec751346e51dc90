"""Reads the invoices in uploaded files, before these are cleaned."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from generator.core.system.shown_names import mask_digits, printable
from generator.core.values.finding import Finding, FindingError, Place
from generator.importer.receipts.invoice_xml import excerpt_pdf
from generator.importer.receipts.shown_invoice import harmless, is_of_person, read_receipt
from generator.privacy.redact.receipt_format import PDF, Bar, form_of
from generator.read.formats.invoices.invoice import Invoice, by_number


@dataclass(frozen=True, slots=True)
class UploadedFile:
    """A file that is to become a receipt, with its original name and a short caption."""

    name: str
    content: bytes
    caption: str
    bars: tuple[Bar, ...] = ()  # the rectangles that are blacked out before the file is stored
    invoices: tuple[Invoice, ...] | None = None  # those in the original; None until it has been read
    is_converted: bool = False  # it was made from the uploaded file, and needs no excerpt
    excerpt_of: str = ""  # for an excerpt, the format of the original that it replaces
    is_asked: bool = False  # the original names a private person, so the clerk must confirm the excerpt

    @property
    def shown_name(self) -> str:
        """Return its name as a message may print it."""
        return mask_digits(printable(self.name.replace("\\", "/").rpartition("/")[2]))


def with_invoices(files: Sequence[UploadedFile]) -> tuple[list[UploadedFile], list[Finding]]:
    """Return ``files`` with their invoices, and a finding in place of each file that is refused.


    The invoice of a file that must not be shown is added to an uploaded file that shows the same invoice.
    If there is no such file, an excerpt is published instead.
    """
    shown = []
    hidden = list[tuple[UploadedFile, Invoice, str]]()
    findings = []
    for file in files:
        try:
            if file.invoices is not None:
                shown.append(file)
                continue
            invoices, form = read_receipt(file.name, file.content)
            if form:
                hidden += ((file, invoice, form) for invoice in invoices)
            else:
                shown.append(replace(file, invoices=invoices))
        except FindingError as problem:
            findings.append(Finding.of(problem.code, Place(file.shown_name), **problem.facts))
    for file, invoice, form in hidden:
        same = [
            index
            for index, uploaded_file in enumerate(shown)
            if invoice.number in numbers_of(uploaded_file.invoices or ())
        ]
        for index in same:
            shown[index] = replace(
                shown[index], invoices=by_number((*(shown[index].invoices or ()), invoice))
            )
        if not same:
            shown.append(replace(file, invoices=(invoice,), excerpt_of=form))
    return [uploaded_file for file in shown for uploaded_file in _as_shown(file)], findings


def numbers_of(invoices: Iterable[Invoice]) -> frozenset[str]:
    """Return the numbers of ``invoices``."""
    return frozenset(invoice.number for invoice in invoices)


def _as_shown(file: UploadedFile) -> list[UploadedFile]:
    invoices = file.invoices or ()
    is_asked = file.excerpt_of in ("", PDF) and any(map(is_of_person, invoices))
    if file.is_converted or not (file.excerpt_of or is_asked):
        return [replace(file, invoices=tuple(map(harmless, invoices)))]
    form = file.excerpt_of or form_of(file.content)
    file = replace(file, excerpt_of=form, is_converted=True, is_asked=is_asked)
    return [
        replace(file, content=excerpt_pdf(invoice, form), invoices=(harmless(invoice),))
        for invoice in invoices
    ]

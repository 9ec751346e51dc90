"""Reads the invoices in uploaded files, before these are cleaned."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from generator._internal.config.county_config import mask_digits, printable
from generator._internal.formats.invoices.invoice import Invoice, by_number
from generator._internal.formats.invoices.invoice_text import invoices_on_page
from generator._internal.formats.invoices.invoice_xml import excerpt_pdf, invoice_of_xml, is_xml
from generator._internal.formats.ocr.reader import qr_texts
from generator._internal.model.finding import Finding, FindingError, Place
from generator._internal.privacy.extractors.extract import read_file
from generator._internal.privacy.redact.receipt_format import PDF, Bar, form_of
from generator._internal.privacy.scan.leak_scanner import LeakScanner
from generator._internal.privacy.scan.stored_names import always_new
from generator._internal.records.invoice_file import invoice_content

FILE_LIMIT = 32_000_000


@dataclass(frozen=True, slots=True)
class UploadedFile:
    """A file that is to become a receipt, with its original name and a short caption.

    ``bars`` are the rectangles that are blacked out before the file is stored. ``invoices`` are those that
    its original held, or None while it has not been read; one that ``has_code`` shows a QR code. One that
    ``is_converted`` is no longer in the format that its name says.
    """

    name: str
    content: bytes
    caption: str
    bars: tuple[Bar, ...] = ()
    invoices: tuple[Invoice, ...] | None = None
    has_code: bool = False
    is_converted: bool = False

    @property
    def shown_name(self) -> str:
        """Return its name as a message may print it."""
        return mask_digits(printable(self.name.replace("\\", "/").rpartition("/")[2]))


def with_invoices(files: Sequence[UploadedFile]) -> tuple[list[UploadedFile], list[Finding]]:
    """Return ``files`` with their invoices, and a finding in place of each file that is refused.

    An XML is never a receipt: it adds to the file that shows its invoice, or else an excerpt stands for it.
    """
    shown, data, findings = [], [], []
    for file in files:
        try:
            if file.invoices is not None:
                shown.append(file)
            elif is_xml(file.name, file.content):
                data.append((file, invoice_of_xml(file.content)))
            else:
                shown.append(_read(file))
        except FindingError as problem:
            findings.append(Finding.of(problem.code, Place(file.shown_name), **problem.facts))
    for file, invoice in data:
        same = [at for at, one in enumerate(shown) if invoice.number in numbers_of(one.invoices or ())]
        for at in same:
            shown[at] = replace(shown[at], invoices=by_number((*(shown[at].invoices or ()), invoice)))
        if not same:
            shown.append(replace(file, content=excerpt_pdf(invoice), invoices=(invoice,), is_converted=True))
    return [replace(file, invoices=tuple(map(_harmless, file.invoices or ()))) for file in shown], findings


def numbers_of(invoices: Iterable[Invoice]) -> frozenset[str]:
    """Return the numbers of ``invoices``."""
    return frozenset(invoice.number for invoice in invoices)


def _read(file: UploadedFile) -> UploadedFile:
    if file.content.startswith(b"PK") and file.name.lower().endswith((".ofd", ".zip")):
        raise FindingError("invoice-packed")
    if len(file.content) > FILE_LIMIT:
        raise FindingError("attach-too-large", limit=FILE_LIMIT // 1_000_000)
    if form_of(file.content) == PDF:
        from generator._internal.privacy.extractors.pdf_text import placed_pages
        from generator._internal.privacy.redact.clean_pdf import PAGE_LIMIT

        pages = placed_pages(file.content, PAGE_LIMIT)
    else:
        pages = [([], qr_texts(file.content))]
    invoices = by_number(invoice for texts, codes in pages for invoice in invoices_on_page(texts, codes))
    return replace(file, invoices=invoices, has_code=any(codes for _texts, codes in pages))


def _harmless(invoice: Invoice) -> Invoice:
    """Return an invoice without its parties if the privacy guard would refuse the file that keeps them."""
    if invoice.buyer or invoice.seller:
        pieces = read_file("invoices.csv", invoice_content({"": (invoice,)}))
        leaks = LeakScanner(frozenset()).scan("invoices.csv", pieces, is_content=True, is_new=always_new)
        if any(leak.is_error for leak in leaks):
            return replace(invoice, buyer="", seller="")
    return invoice

"""Reads the invoices in a file, and decides what of them may be shown and kept."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.values.finding import FindingError
from generator.importer.receipts.invoice_ofd import invoices_of_ofd
from generator.importer.receipts.invoice_xml import invoice_of_xml, is_xml
from generator.ocr.reader import qr_texts
from generator.privacy.detectors.person_names import is_person
from generator.privacy.extractors.extract import read_file
from generator.privacy.redact.receipt_format import FILE_LIMIT, PDF, form_of
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.stored_names import always_new
from generator.read.formats.invoices.invoice import Invoice, by_number
from generator.read.formats.invoices.invoice_text import DOWNLOAD_CODE, as_seen, invoices_on_page
from generator.read.formats.text_piece import Piece
from generator.read.registers.invoice_file import invoice_content


def read_receipt(name: str, content: bytes) -> tuple[tuple[Invoice, ...], str]:
    """Return a file's invoices, and its format if it is not to be shown, or "".

    Raises FindingError.
    """
    if is_xml(name, content):
        return (invoice_of_xml(content),), "XML"
    if len(content) > FILE_LIMIT:
        raise FindingError("attach-too-large", limit=FILE_LIMIT // 1_000_000)
    if content.startswith(b"PK") and name.lower().endswith(".zip"):
        # An archive may begin with an uncompressed PDF, and would then pass for that PDF.
        raise FindingError("attach-type")
    if name.lower().endswith(".ofd") and not content.startswith(b"%PDF"):
        return invoices_of_ofd(content), "OFD"
    if (form := form_of(content)) == PDF:
        from generator.privacy.extractors.pdf_text import placed_pages
        from generator.privacy.redact.clean_pdf import PAGE_LIMIT

        pages = placed_pages(content, PAGE_LIMIT)
    else:
        pages = [([], qr_texts(content))]
    invoices = by_number(invoice for texts, codes in pages for invoice in invoices_on_page(texts, codes))
    codes = [code for _texts, codes in pages for code in codes]
    leads_to_original = any(map(DOWNLOAD_CODE.match, codes))
    if leads_to_original and not invoices:
        raise FindingError("invoice-download-code")
    is_hidden = leads_to_original or _needs_excerpt(content, [as_seen(texts) for texts, _ in pages], invoices)
    return invoices, form if is_hidden else ""


def is_of_person(invoice: Invoice) -> bool:
    """Return whether an invoice names a private person as its buyer or seller."""
    # 个人 ("an individual") alone names nobody, but after a name it marks that name as a person's.
    names = (name.partition("(")[0] for name in (invoice.buyer, invoice.seller) if name != "个人")
    return any(map(is_person, names)) or "(个人)" in invoice.buyer + invoice.seller


def _needs_excerpt(content: bytes, pages: Sequence[str], invoices: Sequence[Invoice]) -> bool:
    """Return whether a PDF, given the text of its ``pages``, has only invoices and cannot be shown whole.

    A party that was not read may be a person. An excerpt would lose a page that belongs to no invoice.
    """
    packed = ["".join(page.split()) for page in pages]
    if "发票" not in "".join(packed):
        return False
    for page in packed:
        if not any(invoice.short_number in page for invoice in invoices):
            return False
    if not all(invoice.seller for invoice in invoices):
        return True
    # Scan the text both in reading order and in drawing order, which is what the privacy guard will read.
    seen = [Piece(line) for page in pages for line in page.splitlines()]
    pieces = (extracted for extracted in read_file("", content) if isinstance(extracted, Piece))
    drawn = [piece for piece in pieces if "page:" in (piece.where or "")]
    return bool(LeakScanner().scan("", [*seen, *drawn], is_content=True))


def harmless(invoice: Invoice) -> Invoice:
    """Return an invoice without its parties if the privacy guard would refuse the file that keeps them."""
    if invoice.buyer or invoice.seller:
        pieces = read_file("invoices.csv", invoice_content({"": (invoice,)}))
        leaks = LeakScanner().scan("invoices.csv", pieces, is_content=True, is_new=always_new)
        if any(leak.is_error for leak in leaks):
            return invoice._replace(buyer="", seller="")
    return invoice

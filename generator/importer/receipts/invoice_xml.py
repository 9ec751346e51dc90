"""Reads the XML of a digital invoice (数电票), and writes the page that is published in its place."""

from __future__ import annotations

import re
from collections.abc import Iterable

from generator.core.language import N_, _, translate_message, with_label
from generator.core.values.finding import FindingError
from generator.read.formats.cells.numerals import read_sum
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.invoices.invoice import FIELDS, Invoice, joined
from generator.read.formats.invoices.invoice_text import PlacedText, amount_in, day_in, name_in
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import UnpackError

SIZE_LIMIT = 2_000_000
_HEIGHT = 400
# One of the Chinese fonts that every PDF viewer provides, so that none needs to be embedded.
_FONT = (
    "<</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H/DescendantFonts[<</Type/Font"
    "/Subtype/CIDFontType0/BaseFont/STSong-Light/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 2>>"
    "/W[1 95 500]/FontDescriptor<</Type/FontDescriptor/FontName/STSong-Light/Flags 6/ItalicAngle 0/StemV 93"
    "/FontBBox[-25 -254 1000 880]/Ascent 880/Descent -120/CapHeight 880>>>>]>>"
)


def is_xml(name: str, content: bytes) -> bool:
    """Return whether a file is meant as an invoice's XML."""
    if content.startswith((b"%PDF", b"\xff\xd8", b"\x89PNG")):
        return False
    return name.lower().endswith(".xml") or b"<EInvoice" in content[:1_024]


def invoice_of_xml(content: bytes) -> Invoice:
    """Return the invoice in ``content``; raises FindingError. Its signature is not verified."""
    if len(content) > SIZE_LIMIT:
        raise FindingError("invoice-xml-broken", form="XML")
    text = decode_or_none(content) or ""
    if "<!DOCTYPE" in text:
        raise FindingError("invoice-xml-broken", form="XML")
    path = [""]
    chunks = list[str]()
    values = dict[str, list[str]]()

    def start(name: str, _attributes: dict[str, str]) -> None:
        path.append(name)
        chunks.clear()

    def end(name: str) -> None:
        path.pop()
        values.setdefault(path[-1] if name == "LabelCode" else name, []).append("".join(chunks).strip())
        chunks.clear()

    try:
        # The XML declaration is removed, because it may name an encoding other than UTF-8.
        parse_xml(re.sub(r"^\s*<\?xml[^>]*>", "", text).encode(), start, end, chunks.append)
    except UnpackError:
        raise FindingError("invoice-xml-broken", form="XML") from None

    def first(*names: str) -> str:
        return next((value for name in names for value in values.get(name, ()) if value), "")

    numbers = [
        number for number in (first("InvoiceNumber"), first("EIid")) if re.fullmatch("[0-9]{20}", number)
    ]
    if len(values.get("EInvoice", ())) != 1 or not numbers:
        raise FindingError("invoice-xml-broken", form="XML")
    total, net, tax = (
        amount_in(first(name)) for name in ("TotalTax-includedAmount", "TotalAmWithoutTax", "TotalTaxAm")
    )
    buyer = name_in(first("BuyerName"))
    seller = name_in(first("SellerName"))
    day = day_in(first("IssueTime", "RequestTime"))
    # A red invoice is a credit note, which reverses an earlier invoice.
    is_red = first("InIssuType") == "N"
    added = None if net is None or tax is None else net + tax
    words = first("TotalTax-includedAmountInChinese")
    # The amount in words is not compared for a red invoice, which spells its sign in many ways.
    is_negative = is_red or (total is not None and total < 0)
    spelt = read_sum(words) if words and not is_negative else None
    stated = Invoice(numbers[0], day, total, net, buyer, seller, is_red=is_red)
    cross_checks = [Invoice(numbers[-1], None, other_total, net) for other_total in (added, spelt)]
    return joined([stated, *cross_checks])


def excerpt_pdf(invoice: Invoice, form: str = "XML") -> bytes:
    """Return a page with the number, day and total of an invoice that came as ``form``. It names nobody."""
    code, _hyphen, number = invoice.number.rpartition("-")
    values = {FIELDS["number"]: number, FIELDS["day"]: invoice.day, FIELDS["total"]: invoice.total}
    lines = [
        _("Excerpt of an electronic invoice"),
        *(
            with_label(translate_message(name), value)
            for name, value in ((N_("Invoice code"), code), *values.items())
            if value
        ),
        _(
            "Taken from the invoice's {form} file. "
            "This is not the invoice itself, and it has not been verified."
        ).format(form=form),
    ]
    return text_pdf(PlacedText(line, 50, 80 + 55 * index, 20) for index, line in enumerate(lines))


def text_pdf(texts: Iterable[PlacedText]) -> bytes:
    """Return a PDF of one page, 600 by 400 points, that shows ``texts``."""
    drawn = "\n".join(
        f"BT /F {run.size} Tf {run.left} {_HEIGHT - run.top} Td <{run.text.encode('utf-16-be').hex()}> Tj ET"
        for run in texts
    )
    objects = (
        "<</Type/Catalog/Pages 2 0 R>>",
        "<</Type/Pages/Count 1/Kids[3 0 R]>>",
        f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 {_HEIGHT}]/Contents 4 0 R"
        "/Resources<</Font<</F 5 0 R>>>>>>",
        f"<</Length {len(drawn)}>>\nstream\n{drawn}\nendstream",
        _FONT,
    )
    body = "%PDF-1.4\n"
    table = "xref\n0 6\n0000000000 65535 f \n"
    for number, text in enumerate(objects, start=1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{text}\nendobj\n"
    return f"{body}{table}trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n{len(body)}\n%%EOF\n".encode()

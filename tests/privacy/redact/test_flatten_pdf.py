"""A cleaned PDF keeps its seals, and holds nothing of what was covered."""

from __future__ import annotations

import io
import random
import subprocess
import sys

import pytest
from PIL import Image
from pypdf import PdfReader

from generator.privacy.extractors.extract import read_file
from generator.privacy.redact.clean_pdf import clean_pdf
from generator.privacy.redact.receipt_format import ReceiptRejectedError
from generator.privacy.scan.leak_scanner import LeakScanner
from tests.support.privacy.generators import citizen

pytestmark = pytest.mark.slow

# A page of 300 by 200 points. The name, and the green square of the scan, lie within RECT.
PAID, NAME = "BT /F 12 Tf 20 20 Td (Paid 120.50) Tj ET ", "BT /F 12 Tf 110 95 Td (Zhang San) Tj ET "
CHINESE = f"BT /C 12 Tf 74 95 Td <{'收款人张三'.encode('utf-16-be').hex()}> Tj ET "
SCAN = "q 300 0 0 200 0 0 cm /Scan Do Q "
RECT, BOX = "/Rect[90 60 210 140]", "90 60 120 80 re f "
SEAL = "/Subtype/Stamp/Rect[240 150 280 190]/AP<</N 6 0 R>>"
MARKS = {
    "box": "/Subtype/Square/AP<</N 6 0 R>>",
    "bare box": "/Subtype/Square/IC[0 0 0]",
    "white box": "/Subtype/Square/IC[1 1 1]/C[1 1 1]",
    "ink": "/Subtype/Ink/C[0 0 0]/BS<</W 80>>/InkList[[90 100 210 100]]",
    "line": "/Subtype/Line/C[0]/BS<</W 80>>/L[90 100 210 100]",
    "polygon": "/Subtype/Polygon/IC[0]/Vertices[90 60 210 60 210 140 90 140]",
    "black marker": "/Subtype/Highlight/C[0 0 0]/QuadPoints[90 140 210 140 90 60 210 60]",
    "redaction": "/Subtype/Redact",
    "empty text box": "/Subtype/FreeText/C[0]",
    "stamp": "/Subtype/Stamp/AP<</N 6 0 R>>",
    "signature": "/Subtype/Widget/FT/Sig/T(s)/AP<</N 6 0 R>>",
    "bare signature": "/Subtype/Widget/FT/Sig/T(s)/MK<</BG[0]>>",
}


def pdf(drawing: str, mark: str = "", *, page: str = "", look: str = "1 0 0 rg 0 0 120 80 re f") -> bytes:
    def stream(entries: str, text: str) -> str:
        return f"<<{entries}/Length {len(text)}>>\nstream\n{text}\nendstream"

    fonts = (
        "/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>/C<</Type/Font/Subtype/Type0/BaseFont/SimSun"
        "/Encoding/UniGB-UCS2-H/DescendantFonts[<</Type/Font/Subtype/CIDFontType0/BaseFont/SimSun"
        "/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 2>>>>]>>>>"
    )
    scan = Image.new("RGB", (30, 20), "white")
    scan.paste("#00ff00", (11, 9, 17, 11))
    form = f"/AcroForm<</Fields[5 0 R]/DR<<{fonts}>>>>" if "Widget" in mark else ""
    objects = (
        f"<</Type/Catalog/Pages 2 0 R{form}/OCProperties<</OCGs[8 0 R]/D<</OFF[8 0 R]>>>>>>",
        "<</Type/Pages/Count 1/Kids[3 0 R]>>",
        f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 300 200]{page}/Contents 4 0 R{'/Annots[5 0 R]' * bool(mark)}"
        f"/Resources<<{fonts}/XObject<</Scan 7 0 R>>/Properties<</Off 8 0 R>>>>>>",
        stream("", drawing),
        f"<</Type/Annot{mark}>>",
        stream(f"/Subtype/Form/BBox[0 0 120 80]/Resources<<{fonts}>>", look),
        stream(
            "/Subtype/Image/Width 30/Height 20/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/ASCIIHexDecode",
            scan.tobytes().hex() + ">",
        ),
        "<</Type/OCG/Name(off)>>",
    )
    body, table = "%PDF-1.7\n", "xref\n0 9\n0000000000 65535 f \n"
    for number, text in enumerate(objects, start=1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{text}\nendobj\n"
    return f"{body}{table}trailer\n<</Size 9/Root 1 0 R>>\nstartxref\n{len(body)}\n%%EOF\n".encode()


def words(content: bytes) -> list[str]:
    return PdfReader(io.BytesIO(content)).pages[0].extract_text().split()


def colours(content: bytes) -> set[tuple[int, ...]]:
    """Return the colours of every picture in the file, with each channel as 0 or 1."""
    pictures = [embedded.image for embedded in PdfReader(io.BytesIO(content)).pages[0].images]
    return {
        colour for picture in pictures for _count, colour in picture.point(lambda v: v // 128).getcolors()
    }


RED, GREEN = (1, 0, 0), (0, 1, 0)


@pytest.mark.parametrize("mark", MARKS)
def test_text_and_pixels_under_an_annotation_are_gone(mark: str):
    before = pdf(SCAN + PAID + NAME, MARKS[mark] + RECT)

    after = clean_pdf(before)

    assert words(after) == ["Paid", "120.50"]
    assert GREEN in colours(before) - colours(after)


@pytest.mark.parametrize(
    ("drawing", "page"),
    [
        (NAME + BOX, ""),
        (NAME + BOX, "/Rotate 90"),
        (NAME + "1 g " + BOX, ""),
        (NAME + "100 90 100 12 re f", ""),  # the tops of the capitals look out
        (NAME + "80 w 90 100 m 210 100 l S", ""),
        (NAME + "90 60 m 210 60 l 220 100 l 210 140 l 90 140 l 80 100 l h f", ""),
        (BOX + NAME, ""),
        (f"/OC /Off BDC {NAME} EMC", ""),
        (NAME, "/CropBox[10 10 300 50]"),
    ],
)
def test_text_that_the_page_itself_hides_is_gone(drawing: str, page: str):
    assert words(clean_pdf(pdf(PAID + drawing, page=page))) == ["Paid", "120.50"]


@pytest.mark.parametrize(
    ("drawing", "page"), [(SCAN + BOX, ""), ("0 0 300 50 re W n " + SCAN, ""), (SCAN, "/CropBox[0 0 300 50]")]
)
def test_pixels_that_the_page_itself_hides_are_gone(drawing: str, page: str):
    assert GREEN not in colours(clean_pdf(pdf(drawing, page=page)))


@pytest.mark.parametrize("drawing", [f"{SCAN} 3 Tr {PAID}{NAME}", PAID + NAME + SCAN])
def test_the_text_that_a_scanner_recognised_goes_only_under_the_box(drawing: str):
    assert words(clean_pdf(pdf(drawing, MARKS["white box"] + RECT))) == ["Paid", "120.50"]


@pytest.mark.usefixtures("system_tools")
def test_a_box_over_a_part_of_a_line_leaves_the_rest():
    assert words(clean_pdf(pdf(CHINESE, MARKS["bare box"] + "/Rect[110 90 140 110]"))) == ["收款人"]


@pytest.mark.parametrize("kind", ["/Stamp", "/Widget/FT/Sig/T(s)"])
@pytest.mark.usefixtures("system_tools")
def test_a_seal_stays_and_a_second_cleaning_changes_nothing(kind: str):
    after = clean_pdf(pdf(PAID + CHINESE, SEAL.replace("/Stamp", kind)))

    assert RED in colours(after)
    assert words(after) == ["Paid", "120.50", "收款人张三"]
    assert clean_pdf(after) == after


def test_a_hidden_annotation_does_not_appear():
    assert clean_pdf(pdf(PAID, SEAL + "/F 32")) == clean_pdf(pdf(PAID))


NUMBER = citizen(random.Random(1))
NUMBERED = {
    "line": pdf(f"BT /F 9 Tf 20 95 Td (12 {NUMBER} 34) Tj ET", SEAL),
    "turned": pdf(f"BT /F 9 Tf 20 95 Td ({NUMBER}) Tj ET", SEAL, page="/Rotate 270"),
    "spaced": pdf(f"BT /F 9 Tf 8 Tc 20 95 Td ({NUMBER}) Tj ET", SEAL),
    "one by one": pdf(f"BT /F 9 Tf 20 95 Td {''.join(f'({d}) Tj 5 0 Td ' for d in NUMBER)} ET", SEAL),
    "white on black": pdf(f"{BOX} 1 g BT /F 9 Tf 95 95 Td ({NUMBER}) Tj ET", SEAL),
    "framed": pdf(f"BT /F 9 Tf 95 95 Td ({NUMBER}) Tj ET", f"/Subtype/Square/C[1 0 0]{RECT}"),
    "typed": pdf(PAID, f"/Subtype/FreeText{RECT}/AP<</N 6 0 R>>", look=f"BT /F 9 Tf 5 9 Td ({NUMBER}) Tj ET"),
    "field": pdf(PAID, f"/Subtype/Widget/FT/Tx/T(a)/DA(/F 9 Tf 0 g)/V({NUMBER}){RECT}"),
}


@pytest.mark.parametrize("layout", NUMBERED)
def test_a_number_that_can_be_seen_is_found_without_ocr(layout: str):
    pieces = read_file("a.pdf", clean_pdf(NUMBERED[layout]))

    assert {leak.kind for leak in LeakScanner(frozenset()).scan("a.pdf", pieces, is_content=True)} == {
        "citizen-id"
    }


def test_a_stamp_that_cannot_be_drawn_is_refused():
    with pytest.raises(ReceiptRejectedError) as caught:
        clean_pdf(pdf(NAME, f"/Subtype/Stamp/Name/Approved{RECT}"))

    assert caught.value.code == "attach-mark"


WITHOUT_FONTS = """
import sys
from pypdfium2 import raw
from generator.privacy.redact.clean_pdf import ReceiptRejectedError, clean_pdf
fonts = raw.FPDF_SYSFONTINFO(version=1)
raw.FPDF_SetSystemFontInfo(fonts)
try:
    print(clean_pdf(sys.stdin.buffer.read())[:4].decode())
except ReceiptRejectedError as problem:
    print(problem.code)
"""


@pytest.mark.parametrize(("mark", "outcome"), [(SEAL, b"attach-mark"), ("", b"%PDF")])
def test_a_machine_without_fonts_publishes_no_page_without_its_words(mark: str, outcome: bytes):
    output = subprocess.check_output([sys.executable, "-c", WITHOUT_FONTS], input=pdf(CHINESE, mark))

    assert output.strip() == outcome

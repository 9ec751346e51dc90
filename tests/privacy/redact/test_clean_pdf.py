"""Clean PDFs: the pages as they are seen, and nothing beside them."""

from __future__ import annotations

import hashlib
import io

import pytest
from PIL import Image
from pypdf import PdfReader

from generator.privacy.redact.clean_pdf import PAGE_LIMIT, clean_pdf
from generator.privacy.redact.receipt_format import ReceiptRejectedError
from tests.support.receipts import paper, photograph, scan

pytestmark = pytest.mark.slow


def test_the_text_stays_and_all_that_is_not_drawn_goes():
    before = paper("Invoice 12", hidden="SECRET")
    assert before.count(b"SECRET") >= 4

    after = clean_pdf(before)

    reader = PdfReader(io.BytesIO(after))
    assert [page.extract_text() for page in reader.pages] == ["Invoice 12"]
    assert b"SECRET" not in after
    assert not reader.attachments
    assert not reader.metadata
    assert reader.xmp_metadata is None
    assert set(reader.root_object) <= {"/Type", "/Pages"}
    assert set(reader.pages[0]) <= {"/Type", "/Parent", "/Contents", "/Resources", "/MediaBox"}


def test_the_same_paper_gives_the_same_bytes():
    content = paper(pages=2)
    cleaned = clean_pdf(content)

    assert clean_pdf(content) == cleaned
    assert clean_pdf(cleaned) == cleaned


def test_a_scan_loses_what_the_camera_wrote_and_no_pixel():
    shot = photograph(400, 300, colours=True)
    assert b"PhoneMaker" in scan(shot)

    after = clean_pdf(scan(shot))

    for secret in (b"PhoneMaker", b"home", b"remark", b"Exif", b"xmpmeta"):
        assert secret not in after
    held = PdfReader(io.BytesIO(after)).pages[0]["/Resources"]["/XObject"]["/Im0"].get_object()
    with Image.open(io.BytesIO(held._data)) as picture, Image.open(io.BytesIO(shot)) as image:
        assert picture.tobytes() == image.tobytes()


@pytest.mark.parametrize(
    ("content", "code"),
    [
        (paper(password="1234"), "attach-encrypted"),
        (paper(pages=PAGE_LIMIT + 1), "attach-pages"),
        (paper()[:300], "attach-damaged"),
        (b"%PDF-1.7\n", "attach-damaged"),
        (b"%PDF-1.7\n" + hashlib.sha256(b"noise").digest() * 99, "attach-damaged"),
    ],
)
def test_a_pdf_that_cannot_be_cleaned_is_refused(content: bytes, code: str):
    with pytest.raises(ReceiptRejectedError) as caught:
        clean_pdf(content)

    assert caught.value.code == code


def test_a_pdf_locked_only_against_changes_is_accepted():
    assert clean_pdf(paper(owner="1234")) == clean_pdf(paper())

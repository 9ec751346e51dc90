"""Personal numbers are found and covered however a receipt lays them out, and look-alikes are left alone."""

from __future__ import annotations

import sys
from pathlib import Path
from random import Random

import pytest
import segno
from PIL import ImageDraw
from pypdf import PdfReader

from generator.importer.receipts.cover_numbers import proposed_bars
from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.joined_numbers import rejoined_lines
from generator.privacy.extractors.extract import read_file
from generator.privacy.leaks import Leak
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.scan_folder import scan_path
from generator.privacy.scan.scan_pictures import Picture, scan_pictures
from tests.support.cli import cunwu
from tests.support.ocr.layouts import Sheet, drawn_pdf, patch_of, qr_picture, shows_through
from tests.support.ocr.photographs import jpeg, printed
from tests.support.ocr.places import WHERE
from tests.support.privacy.generators import card, citizen, mobile
from tests.support.receipts import county_with_store, scan

PERSON, PHONE, CARD = citizen(Random(1)), mobile(Random(1)), card(Random(1))
INVOICE = "26442000000123456789"
pytestmark = pytest.mark.usefixtures("readings")


def leaks_in(content: bytes) -> list[Leak]:
    return LeakScanner().scan("", read_file("", content), is_content=True)


def kinds_in(content: bytes) -> list[str]:
    return [leak.kind for leak in leaks_in(content)]


def slip(layout: str) -> tuple[str, Sheet]:
    """Return the kind of a number, and a small upright receipt that shows it in ``layout``."""
    pen, patch = patch_of(layout, Random(layout))
    page = Sheet.blank(max(900, patch.picture.width + 40), patch.picture.height + 170)
    for top, words in (
        (30, "今收到青石村股份经济合作社交来水渠清淤人工费"),
        (80, "会计李某，出纳王某，已由村务监督委员会审核"),
    ):
        pen.write(page, 20, top, words)
    page.put(patch, 20, 140)
    return pen.kind, page


@pytest.mark.parametrize(
    "layout",
    ["narrow cell", "boxes", "vertical", "barcode", "sideways", "upside down", "aslant", "stamp"],
)
def test_a_number_is_reported_once_and_its_bars_cover_all_of_it(layout: str):
    kind, page = slip(layout)
    photo = jpeg(page.picture)

    assert kinds_in(photo) == [kind]
    assert not shows_through(page, 0, [bar for _kind, bar in proposed_bars(photo, frozenset())], turn=0)


def test_an_invoice_s_number_its_code_and_columns_of_figures_are_no_leak():
    photo = jpeg(slip("harmless")[1].picture)

    assert (kinds_in(photo), proposed_bars(photo, frozenset())) == ([], [])


def test_a_passbook_s_number_is_known_by_the_label_in_the_cell_above():
    sheet = printed([["姓名", "存折账号"], ["田某", "7301045519023"]], (200, 400))

    assert kinds_in(jpeg(sheet)) == ["account"]


@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        (INVOICE, []),
        (f"收款人田某 {INVOICE}", []),
        ("2644 2000 0001 2345 6789", []),
        (f"账号 {INVOICE}", ["account"]),
    ],
)
def test_an_invoice_s_number_is_an_account_only_where_it_is_called_one(text: str, kinds: list[str]):
    assert [hit.kind for hit in detect(text)] == kinds


def test_a_number_goes_on_below_the_rule_of_a_form():
    sheet = printed([[f"联系电话：{PHONE[:5]}"], [PHONE[5:]]], (500,), height=90)

    assert [kind for kind, _bar in proposed_bars(jpeg(sheet), frozenset())] == ["mobile", "mobile"]


def test_an_office_s_telephone_in_a_code_is_not_covered():
    photo = jpeg(qr_picture(f"tel:{PHONE}"))

    assert [len(proposed_bars(photo, offices)) for offices in (frozenset(), frozenset({PHONE}))] == [1, 0]


def test_a_code_that_cannot_be_read_is_reported_and_holds_nothing_back():
    torn = qr_picture(f"身份证号：{PERSON}", 8)
    ImageDraw.Draw(torn).rectangle((110, 110, torn.width - 90, torn.height - 30), fill="white")

    (leak,) = leaks_in(jpeg(torn))

    assert (leak.is_error, (leak.where or "").rpartition(";")[2]) == (False, "unread-code")
    assert [kind for kind, _bar in proposed_bars(jpeg(torn), frozenset())] == ["unread-code"]


def test_a_machine_that_reads_no_codes_says_so_and_its_result_hides_nothing_later(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    (tmp_path / "a.jpg").write_bytes(jpeg(qr_picture(f"田某 {PERSON}")))
    with monkeypatch.context() as without:
        without.setitem(sys.modules, "zxingcpp", None)
        assert "不会读图上的二维码和条形码" in cunwu("privacy", "scan", tmp_path).stdout

    assert [leak.kind for leak in scan_path(tmp_path)] == ["citizen-id"]


def test_personal_data_in_a_code_or_across_two_lines_is_not_kept_on_the_disk(readings: Path):
    for sheet in (qr_picture(f"工资 {PERSON}"), printed([[CARD[:10]], [CARD[10:]]], (500,), lined=False)):
        assert kinds_in(jpeg(sheet))

    assert [path for path in readings.rglob("*") if path.is_file()] == []


def test_a_masked_card_on_a_stored_receipt_does_not_hide_its_other_numbers(tmp_path: Path):
    path = tmp_path / "a.jpg"
    path.write_bytes(jpeg(printed([["卡号 622848*********1234"], [f"电话 {PHONE}"]], (500,))))

    seen = scan_pictures([Picture(str(path), True, "ab" * 32)], frozenset(), lambda _done, _total: None)

    assert "mobile" in [leak.kind for leak in seen[str(path)]]


@pytest.mark.parametrize(
    ("page", "kinds"),
    [
        (f"田某\n{PERSON[:7]}\n{PERSON[7:14]}\n{PERSON[14:]}\n1200.00", ["citizen-id"]),
        (f"1 田某 1200 {CARD[:10]}\n{CARD[10:]} 已付", ["bank-card"]),
        (f"今领到人工费，田某 {PHONE[:5]}\n{PHONE[5:]}，已点清。", ["mobile"]),
        ("\n".join(f"电话{PHONE}"), ["mobile"]),
        ("收款人田某 6200\n1500\n3000\n4509", []),
        ("存折账号\n7301045519023", ["account"]),
        ("人工费 13500\n120000\n交易流水号\n767654413460570592", []),
    ],
)
def test_the_text_of_a_pdf_is_read_across_its_lines(page: str, kinds: list[str]):
    assert [hit.kind for _line, text in rejoined_lines(page) for hit in detect(text)] == kinds


def test_a_code_that_a_pdf_draws_with_squares_is_read():
    assert kinds_in(drawn_pdf(segno.make(f"ID {PERSON}", micro=False).matrix)) == ["citizen-id"]


def test_a_number_in_a_pdf_s_picture_is_refused_and_kept_once_it_is_black(tmp_path: Path):
    root = county_with_store(tmp_path / "county")
    paper = tmp_path / "收据.pdf"
    paper.write_bytes(scan(jpeg(qr_picture(f"卡号 {CARD}"))))

    refused = cunwu("attach", paper, "--root", root, *WHERE)
    assert (refused.returncode, "二维码或条形码里有银行卡号" in refused.stderr) == (1, True)

    assert cunwu("attach", paper, "--root", root, *WHERE, "--redact").returncode == 0
    (stored,) = (root / "receipts").rglob("*.pdf")
    (picture,) = PdfReader(stored).pages[0].images
    assert picture.image.convert("L").crop((25, 25, 100, 100)).getextrema()[1] < 40
    assert stored.read_bytes().count(b"/Subtype /Image") == 1

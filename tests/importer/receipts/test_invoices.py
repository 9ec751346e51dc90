"""Invoices are read from code, text and XML, proposed for a payment, and attached only when confirmed."""

from __future__ import annotations

import io
import random
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from PIL import Image
from pypdf import PdfReader, PdfWriter

from generator.importer.receipts.invoice_xml import text_pdf
from generator.importer.receipts.propose_rows import PayingRow, invoice_files, propose
from generator.importer.receipts.read_invoices import UploadedFile
from generator.read.formats.invoices.invoice import Invoice
from generator.read.formats.invoices.invoice_text import PlacedText, as_seen
from tests.support.cli import cunwu
from tests.support.invoices import (
    BUYER,
    NUMBER,
    OTHER,
    SELLER,
    code_picture,
    invoice_pdf,
    invoice_xml,
    ofd,
    older_pdf,
    older_runs,
)
from tests.support.privacy import generators
from tests.support.receipts import LEDGER, county_with_store, paper, saved, scan

pytestmark = pytest.mark.slow

DAY, TOTAL = date(2026, 2, 11), Decimal("320.50")
WHOLE = Invoice(NUMBER, DAY, TOTAL, None, BUYER, SELLER)
OLDER = "033002100211-12345678"
WHOLE_OLDER = Invoice(OLDER, DAY, Decimal(113), Decimal(100), BUYER, SELLER)
MOBILE, OLD_ID = generators.mobile(random.Random(1)), generators.old_citizen(random.Random(1))
LINK = f"https://dppt.example.chinatax.gov.cn:8443/v/2_{NUMBER}_20260211103000"
KEPT = "content_private/dong/xi/_invoices/finance-2026-02.csv"
ROW = ("--item", "finance", "--period", "2026-02", "--row", "004", "--looked-at")


def read(**files: bytes) -> tuple[list[Invoice], list[str]]:
    kept, findings = invoice_files(
        [UploadedFile(name.replace("_", "."), c, "发票") for name, c in files.items()]
    )
    return [invoice for file in kept for invoice in file.invoices or ()], [
        finding.code for finding in findings
    ]


def attach(root: Path, *arguments: str | Path, village: str = "xi"):
    return cunwu("attach", *arguments, "--root", root, "--village", village)


def written(folder: Path, **files: bytes) -> list[Path]:
    folder.mkdir(exist_ok=True)
    for name, content in files.items():
        (folder / name.replace("_", ".")).write_bytes(content)
    return [folder / name.replace("_", ".") for name in files]


@pytest.fixture
def root(tmp_path: Path) -> Path:
    root = county_with_store(tmp_path / "county")
    (root / "content_private").mkdir(exist_ok=True)
    return root


@pytest.mark.usefixtures("system_tools")
def test_each_source_gives_what_it_has_and_no_more():
    in_gbk = invoice_xml().decode().replace("utf-8", "GBK").encode("gbk")
    older_code = code_picture("01,10,033002100211,12345678,100,20260211,12345678901234567890,A1B2,")

    assert read(a_pdf=invoice_pdf()) == read(a_xml=invoice_xml()) == read(a_xml=in_gbk) == ([WHOLE], [])
    assert read(a_xml=invoice_xml(words="叁佰贰拾圆伍角整")) == ([WHOLE], [])
    assert read(a_png=code_picture()) == ([Invoice(NUMBER, DAY, TOTAL)], [])
    assert read(a_png=older_code) == ([Invoice(OLDER, DAY, None, Decimal(100))], [])
    assert read(a_pdf=older_pdf()) == read(a_ofd=ofd(older_runs())) == ([WHOLE_OLDER], [])
    fiscal = code_picture("CZ-EI-33,1.0.0,33010125,0000000007,Ab12Cd,20260211,320.50")
    assert read(a_png=fiscal) == ([Invoice("33010125-0000000007", DAY, TOTAL)], [])
    assert read(a_xml=invoice_xml(), a_png=code_picture()) == ([WHOLE], [])


def test_text_that_is_printed_over_itself_is_read_once():
    bold = [run._replace(left=run.left + shift) for run in older_runs() for shift in (0, 0.3, 0.6)]

    assert read(a_ofd=ofd(bold)) == ([WHOLE_OLDER], [])


def test_a_character_that_recurs_in_a_phrase_of_one_place_is_kept():
    phrase = [PlacedText(char, 50, 80, 12) for char in "清溪镇柳溪村"]
    bold = [run._replace(left=50.3) for run in phrase]

    assert as_seen(phrase) == as_seen(phrase + bold) == "\n清溪镇柳溪村"


@pytest.mark.usefixtures("system_tools")
def test_sources_that_disagree_leave_the_amount_unknown():
    page = PdfWriter(clone_from=io.BytesIO(invoice_pdf(total="920.50")))
    code = scan(saved(Image.open(io.BytesIO(code_picture())).convert("RGB"), "JPEG"))
    page.pages[0].merge_page(PdfReader(io.BytesIO(code)).pages[0])
    page.write(altered := io.BytesIO())

    for files in (
        {"a_pdf": altered.getvalue()},
        {"a_pdf": older_pdf("壹拾叁圆整")},
        {"a_xml": invoice_xml(words="贰拾圆伍角")},
    ):
        (invoice,), _findings = read(**files)
        assert (invoice.total, invoice.most, invoice.doubts) == (None, None, ("total",))


BAD = [
    ("a_xml", invoice_xml()[:-20], "invoice-xml-broken"),
    ("a_xml", b"<Invoice><ID>7</ID></Invoice>", "invoice-xml-broken"),
    ("a_xml", invoice_xml() + b" " * 2_000_000, "invoice-xml-broken"),
    ("a_xml", b'<!DOCTYPE a [<!ENTITY b "c">]><EInvoice>&b;</EInvoice>', "invoice-xml-broken"),
    ("a_xml", invoice_xml(blue="N"), "invoice-red"),
    ("a_pdf", invoice_pdf(total="-320.50"), "invoice-red"),
    ("a_zip", b"PK\x03\x04", "attach-type"),
    ("a_ofd", ofd(older_runs())[:-40], "invoice-xml-broken"),
    ("a_ofd", ofd(older_runs(), steps="g 3"), "invoice-xml-broken"),
    ("a_ofd", ofd(older_runs(below=" " * 2_000_000)), "invoice-xml-broken"),
    ("a_ofd", ofd(older_runs()[3:]), "invoice-xml-broken"),
    ("a_png", code_picture(LINK), "invoice-download-code"),
    ("a_png", code_picture("扫码付款"), "invoice-unread"),
    ("a_pdf", paper(), "invoice-unread"),
]


@pytest.mark.parametrize(("name", "content", "code"), BAD, ids=[case[2] for case in BAD])
@pytest.mark.usefixtures("system_tools")
def test_a_bad_file_gets_one_sentence(name: str, content: bytes, code: str):
    assert read(**{name: content}) == ([], [code])


def payment(
    key: str, day: int, summary: str = "修路灯", payee: str = "", amount: Decimal = TOTAL
) -> PayingRow:
    return PayingRow("2026-02", (key,), key, date(2026, 2, day), amount, summary, frozenset(), payee)


@pytest.mark.parametrize(
    ("invoices", "payments", "keys"),
    [
        ([WHOLE], [payment("a", 11, amount=Decimal(320)), payment("b", 25)], ["b"]),
        ([WHOLE], [payment("a", 11), payment("b", 13)], [None]),
        ([WHOLE], [payment("a", 11), payment("b", 27)], ["a"]),
        ([WHOLE._replace(day=DAY.replace(year=2024))], [payment("a", 11, payee="亮堂五金商行")], [None]),
        ([WHOLE], [payment("a", 11), payment("b", 13, payee="亮堂五金商行")], ["b"]),
        ([WHOLE], [payment("a", 11), payment("b", 13, "付亮堂五金灯泡款")], ["b"]),
        ([WHOLE], [payment("a", 11, "付示范电脑公司电脑款")], [None]),
        ([WHOLE], [payment("a", 11, payee="示范电脑公司")], [None]),
        ([WHOLE], [payment("a", 11, payee="亮堂五金有限公司")], [None]),
        ([WHOLE], [payment("a", 11, "付示范电脑公司电脑款", "亮堂五金商行")], [None]),
        ([WHOLE], [payment("a", 11, "付示范电脑公司电脑款"), payment("b", 13)], ["b"]),
        ([WHOLE, Invoice(OTHER, DAY, TOTAL)], [payment("a", 11)], [None, None]),
        ([Invoice(OLDER, DAY, None, Decimal(100))], [payment("a", 11, amount=Decimal(103))], ["a"]),
    ],
)
def test_a_payment_is_proposed_by_amount_seller_and_day_and_a_tie_is_left(invoices, payments, keys):
    proposals = propose([[invoice] for invoice in invoices], payments)

    assert [proposal.payment and proposal.payment.title for proposal in proposals] == keys


@pytest.mark.parametrize(
    ("printed", "name"),
    [("\u2ed8石村", "青石村"), ("\ue000石村", "")],
)
def test_a_name_is_read_whole_or_not_at_all(printed: str, name: str):
    assert read(a_pdf=invoice_pdf(buyer=printed))[0][0].buyer == name


def test_a_folder_is_proposed_and_attached_only_when_confirmed(root: Path, tmp_path: Path):
    folder = written(
        tmp_path / "in", a_pdf=invoice_pdf(), a_xml=invoice_xml(), b_xml=invoice_xml(OTHER, "100")
    )[0].parent
    before = (root / LEDGER).read_bytes()

    shown = attach(root, folder)
    assert shown.returncode == 0, shown.stderr
    assert "→ 004 · 2026-02-12 · 修三组路灯 · 320.50 (金额相同、销售方没有比对、相隔 1 天)" in shown.stdout
    assert SELLER in shown.stdout
    assert "b.xml" in shown.stdout
    assert attach(root, folder, "--yes").returncode == 2
    assert (root / LEDGER).read_bytes() == before
    assert not (root / "receipts").exists()

    done = attach(root, folder, "--yes", "--looked-at")
    assert "附好 2 张，0 张没有附" in done.stdout, done.stderr
    assert (root / KEPT).read_text("utf-8").count(SELLER) == 2
    stored = [path.read_bytes() for path in (root / "receipts").rglob("*.*")]
    assert len(stored) == 2
    assert not any(b"EInvoice" in file or b"5550123" in file for file in stored)
    assert attach(root, folder).stdout.count("已经附在") == 2
    checked = cunwu("check", "--root", root)
    assert checked.returncode == 0
    assert "_invoices" not in checked.stdout + checked.stderr


def shown_text(root: Path) -> str:
    (path,) = (root / "receipts").rglob("*.pdf")
    return PdfReader(path).pages[0].extract_text()


@pytest.mark.parametrize("suffix", ["pdf", "ofd"])
def test_a_shops_invoice_is_attached_at_once_without_its_telephone(root: Path, tmp_path: Path, suffix: str):
    runs = older_runs(below=f"地址、电话: 东山镇正街 {MOBILE}")
    content = text_pdf(runs) if suffix == "pdf" else ofd(runs)

    done = attach(root, *written(tmp_path / "in", **{f"a_{suffix}": content}), *ROW)

    assert done.returncode == 0, done.stderr
    assert ("invoice-excerpt" in done.stderr) == (suffix == "pdf")
    assert "113.00" in shown_text(root)
    assert str(MOBILE) not in shown_text(root)
    assert SELLER in (root / KEPT).read_text("utf-8")


@pytest.mark.parametrize(
    ("content", "is_whole"),
    [(older_pdf(), True), (older_pdf(seller="田□香"), False), (invoice_pdf(buyer="田桂香（个人）"), False)],
    ids=["firms", "unread seller", "private buyer"],
)
def test_only_an_invoice_that_is_known_to_name_no_person_is_shown_whole(content: bytes, is_whole: bool):
    (file,), _findings = invoice_files([UploadedFile("a.pdf", content, "发票")])

    assert (file.content == content) == is_whole


def test_a_private_persons_invoice_is_one_question_and_never_shown(root: Path, tmp_path: Path):
    (file,) = written(tmp_path / "in", **{f"{NUMBER}_pdf": older_pdf(seller="田桂香")})
    before = (root / LEDGER).read_bytes()

    asked = attach(root, file, *ROW)
    assert asked.returncode == 1
    assert "invoice-of-person" in asked.stderr
    assert "*5678.pdf" in asked.stderr
    assert (root / LEDGER).read_bytes() == before
    assert not (root / "receipts").exists()

    assert attach(root, file, *ROW, "--yes").returncode == 0
    assert "113.00" in shown_text(root)
    assert "田桂香" not in shown_text(root)


def test_a_page_that_is_no_invoice_is_not_lost_to_an_excerpt(root: Path, tmp_path: Path):
    both = PdfWriter(clone_from=io.BytesIO(older_pdf()))
    both.append(io.BytesIO(paper(f"ID {OLD_ID}")))
    both.write(content := io.BytesIO())

    refused = attach(root, *written(tmp_path / "in", a_pdf=content.getvalue()), *ROW)

    assert refused.returncode == 1
    assert "private-citizen-id-15" in refused.stderr


def test_a_red_invoice_changes_nothing_and_a_doubtful_one_is_pointed_out(root: Path, tmp_path: Path):
    red, *differing = written(
        tmp_path / "in", r_xml=invoice_xml(blue="N"), a_pdf=invoice_pdf(), a_xml=invoice_xml(total="20")
    )

    refused = attach(root, red, *ROW)
    assert refused.returncode == 1
    assert "invoice-red" in refused.stderr
    assert not (root / "receipts").exists()
    assert not (root / KEPT).exists()

    assert "invoice-in-doubt" in attach(root, *differing, *ROW).stderr


def test_an_earlier_receipt_is_read_later_and_erased_with_what_was_read(root: Path, tmp_path: Path):
    attach(root, *written(tmp_path / "in", a_pdf=invoice_pdf()), *ROW)
    kept = (root / KEPT).read_text("utf-8")
    (root / KEPT).unlink()

    assert "新读了 1 张发票" in attach(root, "--read").stdout
    assert (root / KEPT).read_text("utf-8") == kept

    attach(root, "--erase", kept.splitlines()[1][:64])
    assert SELLER not in (root / KEPT).read_text("utf-8")

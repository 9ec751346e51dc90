"""Receipts at the desk: from the photograph to the public page, before a hand-in and after it."""

from __future__ import annotations

import hashlib
import io
import re
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image
from pypdf import PdfReader, PdfWriter
from pypdf.annotations import Rectangle

from generator.importer.receipts.attach_receipts import (
    FILE_LIMIT,
)
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    PASSPHRASE,
    TARGET,
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    ledger,
    work_of,
)
from tests.support.desk.receipts import PICTURE, attach
from tests.support.invoices import SELLER, invoice_xml
from tests.support.receipts import paper

pytestmark = pytest.mark.slow

PUBLISHED = "content/qingxi/qingshi/finance/2026-09.csv"


def kept(page: Page) -> list[str]:
    """Return the fingerprints that the chosen row on a page shows, each once."""
    return list(dict.fromkeys(re.findall(r"/receipts/([0-9a-f]{64})", page.html)))


def stored(county: Path) -> list[Path]:
    return sorted(path for path in (county / "receipts").rglob("*") if path.is_file())


def row_in(county: Path, shown: str, number: str, commit: str = "HEAD") -> str:
    lines = git(county, "show", f"{commit}:{shown}").splitlines()
    return next(line for line in lines if line.startswith(f"{number},"))


def signed_off(clerk: Clerk) -> Page:
    """Let a second person enrol and sign what waits."""
    enrolled(clerk)
    (address,) = re.findall(r'href="(/review/[0-9a-f]{16})"', clerk.get("/review").html)
    reviewer = clerk.context.office.keys.reviewers()[0].name
    form = {"reviewer": reviewer, "passphrase": PASSPHRASE, "act": "pass"}
    return clerk.follow(clerk.post(address, form))


def test_a_photograph_is_kept_cleaned_and_shown(clerk: Clerk, county: Path):
    work = work_of(clerk.put_in("账.csv", ledger()))

    page = clerk.follow(attach(clerk, work))

    assert "附好 1 张" in page.text
    assert "水渠发票 照片，" in page.text
    (digest,) = kept(page)
    answer = clerk.get(f"/receipts/{digest}")
    assert answer.headers["Content-Type"] == "image/jpeg"
    assert hashlib.sha256(answer.content).hexdigest() == digest
    assert Image.open(BytesIO(answer.content)).getexif() == {}
    assert b"GPS" not in answer.content
    assert [path.read_bytes() for path in stored(county)] == [answer.content]
    assert git(county, "status", "--porcelain") == ""


def leave_out(clerk: Clerk, work: str, row: str) -> Page:
    form = {
        "version": clerk.get(work).field("version"),
        "file": "账.csv",
        "sheet": "账",
        "answer": f"{row}=不收",
    }
    return clerk.follow(clerk.post(f"{work}/rows", form))


def test_a_receipt_follows_its_row_when_an_earlier_one_is_left_out(clerk: Clerk):
    rows = [
        row.partition(",")[2]
        for row in (
            OPENING,
            INCOME,
            EXPENSE,
            "004,2026-10-12,记-003,付机械费,村集体,银行,维修养护,,1200.00,613503.18,",
        )
    ]
    sheet = ledger(*rows).replace("序号,".encode("gbk"), b"")
    work = work_of(clerk.put_in("账.csv", sheet))
    attach(clerk, work, "003")

    page = leave_out(clerk, work, "4")

    assert "同一笔" not in page.text
    assert "原来附了票据" not in page.text
    assert "修水渠 · 1200.00 序号 002 票据 1 张" in clerk.get(f"{work}/receipts").text


def test_a_public_table_gains_receipts_freely_and_loses_them_by_a_correction(clerk: Clerk, county: Path):
    listed = clerk.get("/receipts?village=qingshi")
    assert "青石村 2026 年 9 月 财务收支" in listed.text.replace("2026年9月", "2026 年 9 月")
    page = clerk.follow(clerk.post("/receipts", {"village": "qingshi", "table": PUBLISHED}))
    work = work_of(page)
    number = re.findall(r"key_=(\w+)", page.html)[1]
    before = git(county, "show", f"HEAD:{PUBLISHED}").splitlines()

    (digest,) = kept(clerk.follow(attach(clerk, work, number, table=PUBLISHED)))
    assert hand_in(clerk, page).status == 302
    signed_off(clerk)

    assert "publications.csv" not in git(county, "diff", "--name-only", "HEAD~1", "HEAD")

    after = git(county, "show", f"HEAD:{PUBLISHED}").splitlines()
    cells = [line.rpartition(",") for line in after]
    assert [rest for rest, _comma, _cell in cells] == before
    named = [rest.partition(",")[0] for rest, _comma, cell in cells[1:] if cell]
    assert named == [number]
    assert row_in(county, PUBLISHED, number).endswith(f"水渠发票 sha256:{digest}")

    page = clerk.follow(clerk.post("/receipts", {"village": "qingshi", "table": PUBLISHED}))
    form = {"table": PUBLISHED, "key_": number, "digest": digest}
    clerk.post(f"{work_of(page)}/receipts/remove", form)
    shown = clerk.get(f"{work_of(page)}/receipts?key_={number}")
    assert kept(shown) == []
    assert "下一步" in shown.text
    refused = hand_in(clerk, page)
    assert refused.status == 422
    assert "要写为什么更正" in refused.text


def test_a_number_that_the_clerk_covered_in_her_pdf_is_not_stored(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))
    writer = PdfWriter(clone_from=io.BytesIO(paper("tel " + "139" + "12345678")))
    writer.add_annotation(0, Rectangle((42, 90, 200, 120), interior_color="000000"))
    writer.write(boxed := io.BytesIO())

    (digest,) = kept(clerk.follow(attach(clerk, work, "003", ("发票.pdf", boxed.getvalue(), "发票"))))

    (page,) = PdfReader(io.BytesIO(clerk.get(f"/receipts/{digest}").content)).pages
    assert page.extract_text().split() == ["tel"]


@pytest.mark.parametrize(
    ("file", "looked", "words"),
    [
        (("坏.jpg", PICTURE[:300], "发票"), False, "这个文件损坏了"),
        (("大.jpg", PICTURE + b"\0" * FILE_LIMIT, "发票"), True, "这个文件超过 32 MB，没有收"),
        (("空.jpg", b"", "发票"), True, "这个文件是空的"),
        (("p.pdf", paper("tel " + "139" + "12345678"), "发票"), True, "有手机号码"),
    ],
    ids=["cannot be shown", "too large", "empty", "telephone"],
)
def test_a_refused_receipt_is_reported_and_nothing_is_stored(
    clerk: Clerk, county: Path, file: tuple[str, bytes, str], looked: bool, words: str
):
    work = work_of(clerk.put_in("账.csv", ledger()))

    page = attach(clerk, work, "003", file, looked=looked)

    assert page.status == 422
    assert "没有附上，一张也没有存" in page.text
    assert words in page.text
    assert "我已看过" not in page.text
    assert "139" + "12345678" not in page.html
    assert stored(county) == []
    assert kept(clerk.get(f"{work}/receipts?key_=003")) == []


def test_the_tick_is_asked_only_beside_the_receipt(clerk: Clerk, county: Path):
    work = work_of(clerk.put_in("账.csv", ledger()))
    assert not clerk.get(f"{work}/receipts?key_=003").has_field("looked")

    page = attach(clerk, work, "003", ("照片.jpg", PICTURE, "发票"), looked=False)

    (address,) = re.findall(r'"(/works/[^"]+/pictures/[0-9a-f]+)"', page.html)
    assert page.has_field("looked")
    assert clerk.get(address).status == 200
    assert stored(county) == []
    form = {
        "table": TARGET,
        "key_": "003",
        "picture.0": address[-64:],
        "file.0": "照片.jpg",
        "caption.0": "发票",
    }
    assert clerk.post(f"{work}/receipts/cover", form).status == 422
    assert len(kept(clerk.follow(clerk.post(f"{work}/receipts/cover", form | {"looked": "1"})))) == 1


def test_a_form_without_a_file_or_for_a_row_that_is_not_there_is_reported(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))

    nothing = clerk.post(f"{work}/receipts", {"table": TARGET, "key_": "003", "looked": "1"})
    nowhere = attach(clerk, work, "099")

    assert (nothing.status, nowhere.status) == (422, 422)
    assert "还没有选照片或 PDF" in nothing.text
    assert "这一行现在没有了" in nowhere.text


def test_only_what_is_a_fingerprint_is_handed_out(clerk: Clerk):
    for name in ("0" * 64, "..%2f..%2fsecret", "abc"):
        assert clerk.get(f"/receipts/{name}").status == 404


def test_a_county_without_a_store_learns_what_to_set(clerk: Clerk, county: Path):
    path = county / "site_config/county.yaml"
    path.write_text(path.read_text(encoding="utf-8").replace("receipts: receipts\n", ""), encoding="utf-8")
    work = work_of(clerk.put_in("账.csv", ledger()))

    page = clerk.get(f"{work}/receipts?key_=003")
    sent = attach(clerk, work)

    assert "receipts: ../receipts" in page.text
    assert not page.has_field("file.0")
    assert sent.status == 422
    assert "receipts: ../receipts" in sent.text


def test_a_store_that_git_would_keep_is_refused(clerk: Clerk, county: Path):
    ignored = (county / ".gitignore").read_text(encoding="utf-8").replace("/receipts/\n", "")
    (county / ".gitignore").write_text(ignored, encoding="utf-8")
    work = work_of(clerk.put_in("账.csv", ledger()))

    page = attach(clerk, work)

    assert page.status == 422
    assert "票据库的位置不对" in page.text
    assert stored(county) == []


def test_lists_of_persons_have_no_receipts(clerk: Clerk):
    page = clerk.get("/receipts?village=qingshi")

    assert "补贴" not in page.text


def test_the_sheet_shows_what_a_receipt_is_not_its_fingerprint(clerk: Clerk):
    page = clerk.follow(clerk.post("/receipts", {"village": "qingshi", "table": PUBLISHED}))
    work, number = work_of(page), re.findall(r"key_=(\w+)", page.html)[0]
    attach(clerk, work, number, table=PUBLISHED)
    hand_in(clerk, page, reason="补附发票")
    signed_off(clerk)

    again = clerk.follow(clerk.post("/receipts", {"village": "qingshi", "table": PUBLISHED}))
    sheet = clerk.get(work_of(again))

    assert "水渠发票" in sheet.text
    assert "没有发现问题" in sheet.text or "错误 0 处" in sheet.text
    assert "下一步" not in sheet.text


def test_what_an_invoice_says_reaches_the_private_folder_only_with_the_approval(county: Path, tmp_path: Path):
    private = county / "content_private"
    git(private, "init", "--quiet", "--initial-branch=main")
    git(private, "add", "--all")
    git(private, "commit", "--quiet", "--message=开始")
    clerk, path = Clerk(county, tmp_path / "home"), private / "qingxi/qingshi/_invoices/finance-2026-10.csv"
    page = clerk.put_in("账.csv", ledger())
    shown = attach(clerk, work_of(page), "003", ("a.xml", invoice_xml(), "发票"), looked=False)
    form = {name: shown.field(name) for name in ("table", "key_", "picture.0", "file.0", "caption.0")}
    clerk.follow(clerk.post(f"{work_of(page)}/receipts/cover", form | {"looked": "1"}))

    assert hand_in(clerk, page).status == 302
    assert not path.exists()
    signed_off(clerk)

    assert SELLER in path.read_text("utf-8")
    assert SELLER not in git(county, "log", "--all", "--patch")

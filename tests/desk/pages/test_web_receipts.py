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

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.desk.pages.clerk.submitting.clerk_reminders import reminder_notes
from generator.importer.receipts.attach_receipts import (
    FILE_LIMIT,
    ReceiptTarget,
    UploadedFile,
    attach_files,
)
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.desk.clerks import (
    EXPENSE,
    HEADING,
    INCOME,
    OPENING,
    PASSPHRASE,
    TARGET,
    TITLE,
    Clerk,
    Page,
    enrolled,
    git,
    hand_in,
    ledger,
    work_of,
)
from tests.support.desk.receipts import PICTURE, attach
from tests.support.importer.making import xlsx
from tests.support.invoices import SELLER, invoice_xml
from tests.support.receipts import paper, photograph
from tests.support.sample import AS_OF
from tests.support.soak import with_soak

pytestmark = pytest.mark.slow

PUBLISHED = "content/qingxi/qingshi/finance/2026-09.csv"
PAGE = "qingshi/finance/2026-10/"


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


def test_rows_are_listed_by_date_words_and_amount_and_can_be_found(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))

    everything = clerk.get(f"{work}/receipts")
    page = clerk.get(f"{work}/receipts?words=水渠")

    assert "附在哪一笔？" in everything.text
    assert "2026-10-09 · 修水渠 · 1200.00 序号 003" in everything.text
    assert "收鱼塘承包费" in everything.text
    assert "修水渠" in page.text
    assert "收鱼塘承包费" not in page.text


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


@pytest.mark.soak
def test_a_reviewer_is_not_asked_to_look_at_a_picture_that_is_not_there(clerk: Clerk, county: Path):
    page = clerk.put_in("账.csv", ledger())
    attach(clerk, work_of(page))
    hand_in(clerk, page)
    stored(county)[0].unlink()

    review = clerk.get(re.findall(r'href="(/review/[0-9a-f]{16})"', clerk.get("/review").html)[0])

    assert "在这台电脑上看不到" in review.text
    assert "请点开每一张" not in review.text


@pytest.mark.soak
def test_from_the_photograph_to_the_public_page(clerk: Clerk, county: Path):
    page = clerk.put_in("账.csv", ledger())
    work = work_of(page)
    (digest,) = kept(clerk.follow(attach(clerk, work)))
    seen = clerk.get(f"/preview/work/{work[-16:]}/{PAGE}")
    assert "水渠发票" in seen.text
    (picture,) = set(re.findall(r'src="([^"]*receipts/[^"]+\.jpg)"', seen.html))
    address = f"/preview/work/{work[-16:]}/qingshi/{picture[picture.index('receipts/') :]}"
    assert hashlib.sha256(clerk.get(address).content).hexdigest() == digest

    assert hand_in(clerk, page).status == 302
    review = clerk.get(
        re.findall(r'href="(/review/[0-9a-f]{16})"', clerk.get("/review").html)[0] + "/receipts"
    )
    assert "这次新附的票据" in review.text
    assert kept(review) == [digest]
    assert "审核通过，已写进公开的记录" in signed_off(clerk).text

    assert row_in(county, TARGET, "003").endswith(f"水渠发票 sha256:{digest}")
    run_build(county, BuildPaths.below(county), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)
    built = (county / "site" / PAGE / "index.html").read_text(encoding="utf-8")
    assert "水渠发票" in built
    assert (county / "site/qingshi/receipts" / digest[:2] / f"{digest}.jpg").is_file()


@pytest.mark.soak
def test_fixing_the_sheet_afterwards_keeps_the_receipts(clerk: Clerk, county: Path):
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME.replace("收鱼塘承包费", "收鱼塘"), EXPENSE))
    work = work_of(page)
    (digest,) = kept(clerk.follow(attach(clerk, work)))

    page = clerk.mend(clerk.get(work), {"D4": "收鱼塘承包费"})

    assert "都对上了，可以往下走" in page.text
    assert "同一笔" not in page.text
    hand_in(clerk, page)
    signed_off(clerk)
    assert "收鱼塘承包费" in row_in(county, TARGET, "002")
    assert row_in(county, TARGET, "003").endswith(f"sha256:{digest}")


@pytest.mark.soak
def test_a_receipt_of_a_row_that_says_something_else_now_is_pointed_out(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))
    attach(clerk, work)

    page = clerk.mend(clerk.get(work), {"D5": "修另一条路"})

    assert "可能已经不是同一笔" in page.text
    assert "请在「附票据」里对照着看" in page.text


def leave_out(clerk: Clerk, work: str, row: str) -> Page:
    form = {
        "version": clerk.get(work).field("version"),
        "file": "账.csv",
        "sheet": "账",
        "answer": f"{row}=不收",
    }
    return clerk.follow(clerk.post(f"{work}/rows", form))


@pytest.mark.soak
@pytest.mark.parametrize("number", ["003", "004"])
def test_a_receipt_follows_its_row_when_an_earlier_one_is_left_out(clerk: Clerk, number: str):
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
    attach(clerk, work, number)

    page = leave_out(clerk, work, "4")

    assert "同一笔" not in page.text
    assert "原来附了票据" not in page.text
    summary, now = {"003": ("修水渠", "002"), "004": ("付机械费", "003")}[number]
    assert f"{summary} · 1200.00 序号 {now} 票据 1 张" in clerk.get(f"{work}/receipts").text


@pytest.mark.soak
def test_a_receipts_warning_stands_under_its_own_row_in_a_ledger_of_two_sheets(clerk: Clerk):
    cash = (
        OPENING.replace("银行", "现金").replace("612903.18", "5000.00"),
        "002,2026-10-06,记-003,付电费,村集体,现金,水电费,,120.00,4880.00,",
    )
    sheets = {
        name: [[TITLE], HEADING.split(",")[1:], *(row.split(",")[1:] for row in rows)]
        for name, rows in (("现金", cash), ("银行", (OPENING, INCOME, EXPENSE)))
    }
    work = work_of(clerk.put_in("账.xlsx", xlsx(sheets.pop("现金"), sheet="现金", more=sheets)))
    (number,) = re.findall(r"收鱼塘承包费 · 3000.00 序号 (\d+)", clerk.get(f"{work}/receipts").text)
    attach(clerk, work, number)
    clerk.mend(clerk.get(work), {"C4": "收水库承包费"}, "账.xlsx", "银行")

    imported = clerk.context.read(clerk.context.uploads.load(work[-16:]))
    (table,) = imported.report.placed
    (note,) = [text for _kind, text in reminder_notes(table, imported) if "receipts-moved" in text]

    assert note.startswith(f"sheet-receipts-moved [{int(number)}] ")


@pytest.mark.soak
def test_a_receipt_whose_row_is_gone_goes_with_it_and_that_is_reported(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))
    attach(clerk, work)

    page = leave_out(clerk, work, "5")

    assert "原来附了票据的一行（003）这张表里没有了" in page.text
    assert "票据 1 张" not in clerk.get(f"{work}/receipts").text


def test_an_attached_receipt_can_be_taken_away_again(clerk: Clerk, county: Path):
    page = clerk.put_in("账.csv", ledger())
    work = work_of(page)
    (digest,) = kept(clerk.follow(attach(clerk, work)))

    form = {"table": TARGET, "key_": "003", "digest": digest}
    gone = clerk.follow(clerk.post(f"{work}/receipts/remove", form))

    assert "拿掉了「水渠发票」" in gone.text
    assert kept(gone) == []
    hand_in(clerk, page)
    signed_off(clerk)
    assert "sha256:" not in git(county, "show", f"HEAD:{TARGET}")
    assert len(stored(county)) == 1


@pytest.mark.soak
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


@pytest.mark.soak
def test_two_clerks_who_attach_at_once_both_keep_theirs(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))
    other = clerk.beside()

    attach(clerk, work)
    attach(other, work, "002", ("收据.jpg", photograph(500, 400), "收据"))

    assert len(kept(clerk.get(f"{work}/receipts?key_=003"))) == 1
    assert len(kept(clerk.get(f"{work}/receipts?key_=002"))) == 1


@pytest.mark.soak
def test_a_page_that_was_open_before_a_receipt_came_can_still_be_saved(clerk: Clerk):
    opened = clerk.put_in("账.csv", ledger())
    work = work_of(opened)
    attach(clerk.beside(), work)

    page = clerk.mend(opened, {"K4": "合同在村委会"})

    assert page.status == 200
    assert "原来：" in page.text
    assert len(kept(clerk.get(f"{work}/receipts?key_=003"))) == 1


@pytest.mark.soak
def test_receipts_of_a_whole_period_stay_in_the_register_when_the_desk_adds_a_line(
    clerk: Clerk, county: Path
):
    known = clerk.context.snapshot()
    village = known.county.village_named("qingshi")
    assert village is not None
    spot = ReceiptTarget(village, known.config.catalogue.versions["finance"][-1], "2026-09")
    offer = UploadedFile("照片.jpg", PICTURE, "九月银行对账单")
    outcome = attach_files(known.config, spot, [offer], has_looked=True, as_of=AS_OF)
    assert not outcome.has_errors
    outcome.path.write_bytes(outcome.content)
    git(county, "commit", "--quiet", "--all", "--message=附整期票据")
    page = clerk.follow(clerk.post("/receipts", {"village": "qingshi", "table": PUBLISHED}))
    number = re.findall(r"key_=(\w+)", page.html)[1]
    attach(clerk, work_of(page), number, table=PUBLISHED)
    assert "九月银行对账单" in clerk.get(f"/preview/work/{work_of(page)[-16:]}/qingshi/finance/2026-09/").text

    assert hand_in(clerk, clerk.put_in("账.csv", ledger())).status == 302
    signed_off(clerk)

    lines = git(county, "show", "HEAD:content/qingxi/qingshi/publications.csv").splitlines()
    assert lines[0].endswith(",票据")
    assert sum("九月银行对账单 sha256:" in line for line in lines) == 1
    assert lines[-1].startswith("财务收支,2026-10,1,公开,")
    assert lines[-1].count(",") == lines[0].count(",")


def test_a_number_that_the_clerk_covered_in_her_pdf_is_not_stored(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))
    writer = PdfWriter(clone_from=io.BytesIO(paper("tel " + "139" + "12345678")))
    writer.add_annotation(0, Rectangle((42, 90, 200, 120), interior_color="000000"))
    writer.write(boxed := io.BytesIO())

    (digest,) = kept(clerk.follow(attach(clerk, work, "003", ("发票.pdf", boxed.getvalue(), "发票"))))

    (page,) = PdfReader(io.BytesIO(clerk.get(f"/receipts/{digest}").content)).pages
    assert page.extract_text().split() == ["tel"]


@pytest.mark.soak
def test_several_are_attached_with_one_press_and_a_paper_is_handed_out_as_a_file(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))
    files = (("照片.jpg", PICTURE, "现场照片"), ("发票.pdf", paper(), "发票"))

    page = clerk.follow(attach(clerk, work, "003", *files))

    assert "附好 2 张" in page.text
    assert "发票 PDF，" in page.text
    contents = [clerk.get(f"/receipts/{digest}") for digest in kept(page)]
    (given,) = [entry for entry in contents if entry.content.startswith(b"%PDF-")]
    assert given.headers["Content-Disposition"].startswith("attachment")
    assert b"SECRET" not in given.content
    again = clerk.follow(attach(clerk, work, "003", files[0]))
    assert "这一行已经附过" in again.text


@pytest.mark.parametrize(
    ("file", "looked", "words"),
    [
        (("坏.jpg", PICTURE[:300], "发票"), False, "这个文件损坏了"),
        (("大.jpg", PICTURE + b"\0" * FILE_LIMIT, "发票"), True, "这个文件超过 32 MB，没有收"),
        (("表.xlsx", b"PK\x03\x04 no picture", "发票"), True, "认不出这是什么文件"),
        (("坏.jpg", PICTURE[:300], "发票"), True, "这个文件损坏了"),
        (("空.jpg", b"", "发票"), True, "这个文件是空的"),
        (("照片.jpg", PICTURE, ""), True, "说明写得不对"),
        (("照片.jpg", PICTURE, "=HYPERLINK(1)"), True, "说明写得不对"),
        (("p.pdf", paper("tel " + "139" + "12345678"), "发票"), True, "有手机号码"),
    ],
    ids=[
        "cannot be shown",
        "too large",
        "wrong type",
        "damaged",
        "empty",
        "no caption",
        "formula",
        "telephone",
    ],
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


@pytest.mark.soak
@pytest.mark.parametrize(
    ("name", "content"), [("照片.jpg", PICTURE), ("单.pdf", paper("invoice"))], ids=["photograph", "pdf"]
)
def test_the_tick_is_asked_only_beside_the_receipt(clerk: Clerk, county: Path, name: str, content: bytes):
    work = work_of(clerk.put_in("账.csv", ledger()))
    assert not clerk.get(f"{work}/receipts?key_=003").has_field("looked")

    page = attach(clerk, work, "003", (name, content, "发票"), looked=False)

    (address,) = re.findall(r'"(/works/[^"]+/pictures/[0-9a-f]+)"', page.html)
    assert page.has_field("looked")
    assert clerk.get(address).status == 200
    assert stored(county) == []
    form = {"table": TARGET, "key_": "003", "picture.0": address[-64:], "file.0": name, "caption.0": "发票"}
    assert clerk.post(f"{work}/receipts/cover", form).status == 422
    assert len(kept(clerk.follow(clerk.post(f"{work}/receipts/cover", form | {"looked": "1"})))) == 1


def test_a_form_without_a_file_or_for_a_row_that_is_not_there_is_reported(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))

    nothing = clerk.post(f"{work}/receipts", {"table": TARGET, "key_": "003", "looked": "1"})
    nowhere = attach(clerk, work, "099")

    assert (nothing.status, nowhere.status) == (422, 422)
    assert "还没有选照片或 PDF" in nothing.text
    assert "这一行现在没有了" in nowhere.text


def test_without_the_token_of_a_page_nothing_is_attached(clerk: Clerk, county: Path):
    work = work_of(clerk.put_in("账.csv", ledger()))

    form = {"table": TARGET, "key_": "003", "looked": "1", "file.0": (BytesIO(PICTURE), "照片.jpg")}
    page = clerk.post(f"{work}/receipts", form, token="")

    assert page.status == 400
    assert stored(county) == []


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


def test_the_receipts_page_mentions_receipts_for_a_whole_period(clerk: Clerk):
    work = work_of(clerk.put_in("账.csv", ledger()))

    assert "附在整期上" in clerk.get(f"{work}/receipts").text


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


@pytest.mark.parametrize("has_repository", with_soak((False, True), False))
def test_what_an_invoice_says_reaches_the_private_folder_only_with_the_approval(
    county: Path, tmp_path: Path, has_repository: bool
):
    private = county / "content_private"
    if has_repository:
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

"""Attaching: what becomes a receipt, what is refused and with which words, and what is written where."""

from __future__ import annotations

import random
import re
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image

from generator.core.config.county_config import load_config
from generator.core.language.findings.receipt_findings import ATTACHING
from generator.core.values.finding import SetupError
from generator.importer.receipts.attach_receipts import (
    FILE_LIMIT,
    AttachResult,
    FileGuard,
    ReceiptTarget,
    UploadedFile,
    attach_files,
    detach_receipt,
)
from generator.importer.receipts.list_receipts import named_receipts, unused_receipts
from generator.privacy.scan.private_folders import require_receipt_store
from generator.read.folders.find_files import walk_county
from generator.read.registers.receipt_store import look_up, store_of
from tests.support.counties import AS_OF, changed, county_at, verdict_on, written
from tests.support.privacy.bombs import bomb
from tests.support.privacy.generators import citizen, mobile
from tests.support.receipts import (
    LEDGER,
    REGISTER,
    STORE,
    county_with_store,
    paper,
    photograph,
    picture,
    saved,
    scan,
    spot_in,
)

pytestmark = pytest.mark.slow

ROW = "004"
HEIC = b"\0\0\0\x18ftypheic\0\0\0\0mif1heic" + b"\0" * 64
SVG = b'<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg"><script/></svg>'


def attached(root: Path, spot: ReceiptTarget, *offers: UploadedFile, has_looked: bool = True) -> AttachResult:
    """Attach as the command does: what is well is written to its place."""
    outcome = attach_files(load_config(root), spot, offers, has_looked=has_looked, as_of=AS_OF)
    if not outcome.has_errors:
        outcome.path.write_bytes(outcome.content)
    return outcome


def offer(content: bytes = b"", name: str = "IMG_1.jpg", caption: str = "电费发票") -> UploadedFile:
    return UploadedFile(name, content or photograph(), caption)


def stored(root: Path) -> list[str]:
    return sorted(path.name for path in (root / STORE).rglob("*.*")) if (root / STORE).exists() else []


def codes(outcome: AttachResult) -> list[str]:
    return [finding.code for finding in outcome.findings]


def test_a_photograph_is_stored_and_named_in_its_row_alone(tmp_path: Path):
    root = county_with_store(tmp_path)
    before = (root / LEDGER).read_text(encoding="utf-8").splitlines()

    outcome = attached(root, spot_in(root, ROW), offer())

    after = (root / LEDGER).read_text(encoding="utf-8").splitlines()
    (receipt,) = outcome.receipts
    assert after == [
        f"{before[0]},票据",
        *(f"{line}," for line in before[1:4]),
        f"{before[4]},电费发票 sha256:{receipt.sha256}",
        f"{before[5]},",
    ]
    stored = look_up(store_of(load_config(root).settings), receipt.sha256)
    assert (stored.is_sound, stored.width, stored.height) == (True, 300, 200)
    assert verdict_on(root).lines == []


def test_the_same_file_twice_changes_nothing(tmp_path: Path):
    root = county_with_store(tmp_path)
    attached(root, spot_in(root, ROW), offer())
    before, files = (root / LEDGER).read_bytes(), stored(root)

    again = attached(root, spot_in(root, ROW), offer(), offer(caption="又一张"))

    assert (again.added, codes(again)) == ((), [])
    assert ((root / LEDGER).read_bytes(), stored(root)) == (before, files)


def test_a_period_as_a_whole_has_receipts_in_the_newest_line_of_the_register(tmp_path: Path):
    root = county_with_store(tmp_path)
    register = (root / REGISTER).read_text(encoding="utf-8")
    line = "财务收支,2026-02,2,更正,报账员,村务监督委员会,2026-03-06,2026-03-07,2026-03-22,公开栏,改一处\n"
    written(root, REGISTER, register + line)

    outcome = attached(root, spot_in(root), offer(caption="银行对账单"))

    lines = outcome.content.decode().splitlines()
    assert lines[-1] == f"{line.strip()},银行对账单 sha256:{outcome.receipts[0].sha256}"
    assert all(line.endswith(",") for line in lines[1:-1])
    assert verdict_on(root).lines == []


def test_line_ends_and_mark_of_a_table_stay_as_they_were(tmp_path: Path):
    root = county_with_store(tmp_path)
    path = root / LEDGER
    path.write_bytes(b"\xef\xbb\xbf" + path.read_bytes().replace(b"\n", b"\r\n"))
    before = path.read_bytes()

    (receipt,) = attached(root, spot_in(root, ROW), offer()).receipts

    assert path.read_bytes().startswith(b"\xef\xbb\xbf")
    assert path.read_bytes().count(b"\r\n") == path.read_bytes().count(b"\n")
    assert detach_receipt(load_config(root), spot_in(root, ROW), receipt.sha256).content == before


def test_a_changed_picture_is_restored_by_attaching_it_again(tmp_path: Path):
    root = county_with_store(tmp_path)
    attached(root, spot_in(root, ROW), offer())
    (path,) = (root / STORE).rglob("*.jpg")
    good = path.read_bytes()
    path.write_bytes(good[:-1] + b"x")
    assert verdict_on(root).lines == [f"{LEDGER}:5:票据:receipt-changed"]

    attached(root, spot_in(root, ROW), offer())

    assert path.read_bytes() == good


def test_an_oversized_picture_is_refused_instead_of_being_cleaned(tmp_path: Path):
    guard = FileGuard(load_config(county_at(tmp_path)), frozenset(), AS_OF)
    upload = UploadedFile("a.jpg", photograph().ljust(FILE_LIMIT + 1, b"\0"), "发票")

    checked = guard.check(upload, covers=False)

    assert [finding.code for finding in checked.findings] == ["attach-too-large"]
    assert not checked.content


@dataclass(frozen=True)
class Case:
    """A file, or a place, that cannot be taken, and the code that says why."""

    code: str
    content: bytes = b""
    name: str = "a.jpg"
    caption: str = "发票"
    key: str = ROW
    item: str = "finance"
    stem: str = "2026-02"
    has_looked: bool = True


def cases() -> Iterator[Case]:
    rng = random.Random(3)
    yield Case("attach-too-large", photograph() + bytes(FILE_LIMIT))
    yield Case("attach-pixels", bomb(9_500, 9_500), "a.png")
    yield Case("attach-damaged", photograph()[:300])
    yield Case("attach-damaged", paper()[:200], "a.pdf")
    yield Case("attach-encrypted", paper(password="12"), "a.pdf")
    yield Case("attach-pages", paper(pages=21), "a.pdf")
    yield Case("attach-heic", HEIC, "IMG_1.HEIC")
    yield Case("attach-type", SVG, "a.svg")
    yield Case("attach-type", b"PK\x03\x04 a workbook", "a.xlsx")
    for caption in (
        "",
        "电费；水费",
        "=1+1",
        "长" * 41,
        f"a sha256:{'0' * 64}",
    ):
        yield Case("attach-caption", photograph(), caption=caption)
    yield Case("attach-unlooked", photograph(), has_looked=False)
    yield Case("attach-row", photograph(), key="4")
    yield Case("attach-no-column", photograph(), item="notice", stem="2026-02-20", key="1")
    yield Case("attach-no-column", photograph(), item="finance_summary", stem="2025Q4", key="1")
    yield Case("attach-broken-table", photograph(), stem="2026-03")
    yield Case("attach-unregistered", photograph(), stem="2026-03", key="")
    yield Case("receipt-refused", photograph(), item="subsidy", stem="2025Q4--elderly", key="")
    yield Case("receipt-refused", photograph(), item="subsidy", stem="2025Q4--elderly", key="1")
    yield Case("private-citizen-id", paper(f"ID {citizen(rng)}"), "a.pdf")
    yield Case("private-mobile", paper(f"Tel {mobile(rng)}"), "a.pdf")
    yield Case("private-mobile", photograph(), caption=f"电费 {mobile(rng)}")


CASES = list(cases())


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.code)
def test_a_refused_file_is_reported_and_nothing_is_kept(case: Case, tmp_path: Path):
    root = county_with_store(tmp_path)
    spot = spot_in(root, case.key, case.item, case.stem)
    sound = offer(photograph(90, 60))

    outcome = attached(
        root, spot, sound, UploadedFile(case.name, case.content, case.caption), has_looked=case.has_looked
    )

    assert case.code in codes(outcome)
    assert outcome.has_errors
    assert outcome.content == outcome.before
    assert stored(root) == []
    words = "".join(finding.message + finding.hint for finding in outcome.findings)
    assert not re.search(r"None|（）|「」|\{|\}", words)
    assert not re.search(r"[0-9]{11}", words)


def test_an_empty_file_is_refused(tmp_path: Path):
    root = county_with_store(tmp_path)

    outcome = attach_files(
        load_config(root),
        spot_in(root, ROW),
        [UploadedFile("a.jpg", b"", "发票")],
        has_looked=True,
        as_of=AS_OF,
    )

    assert codes(outcome) == ["attach-type"]


def test_the_content_decides_the_format_whatever_the_ending(tmp_path: Path):
    root = county_with_store(tmp_path)

    outcome = attached(root, spot_in(root, ROW), offer(saved(picture(), "PNG"), "a.jpg"))

    assert (codes(outcome), len(outcome.added)) == ([], 1)


def test_a_table_that_cannot_be_read_is_not_touched(tmp_path: Path):
    root = county_with_store(tmp_path)
    written(root, LEDGER, "序号,日期\n001\n")

    assert codes(attached(root, spot_in(root, ROW), offer())) == ["attach-broken-table"]


def test_a_period_declared_empty_has_no_receipts(tmp_path: Path):
    root = county_with_store(tmp_path)
    register = (root / REGISTER).read_text(encoding="utf-8")
    written(root, REGISTER, register + "财务收支,2026-03,1,本期无,报账员,村务监督委员会,2026-04-03,,,,\n")

    assert codes(attached(root, spot_in(root, stem="2026-03"), offer())) == ["receipt-refused"]


def test_a_missing_receipt_cannot_be_detached(tmp_path: Path):
    root = county_with_store(tmp_path)
    (receipt,) = attached(root, spot_in(root, ROW), offer()).receipts

    for digest in ("0" * 64, "", receipt.sha256[:7]):
        outcome = detach_receipt(load_config(root), spot_in(root, ROW), digest)
        assert codes(outcome) == ["attach-detached"]
        assert outcome.content == outcome.before


def test_an_erased_receipt_cannot_be_attached_again(tmp_path: Path):
    root = county_with_store(tmp_path)
    (receipt,) = attached(root, spot_in(root, ROW), offer()).receipts
    written(root, "site_config/erased_receipts.txt", f"{receipt.sha256} 有人脸\n")

    assert codes(attached(root, spot_in(root, ROW), offer())) == ["attach-erased"]


def test_more_receipts_than_a_cell_holds_are_refused_and_none_is_stored(tmp_path: Path):
    root = county_with_store(tmp_path)
    offers = []
    for shade in range(100, 170):
        Image.new("L", (40, 30), shade).save(picture := BytesIO(), "PNG")
        offers.append(offer(picture.getvalue(), f"{shade}.png"))

    assert codes(attached(root, spot_in(root, ROW), *offers)) == ["attach-too-many"]
    assert stored(root) == []


def test_every_word_about_attaching_is_shown_by_a_test():
    sources = Path(__file__).read_text("utf-8") + Path(__file__).with_name("test_invoices.py").read_text(
        "utf-8"
    )
    sources += (Path(__file__).parents[2] / "privacy/redact/test_flatten_pdf.py").read_text("utf-8")

    assert [code for code in ATTACHING if f'"{code}"' not in sources] == []


def test_a_scanned_paper_is_taken_without_where_it_was_scanned(tmp_path: Path):
    root = county_with_store(tmp_path)

    assert codes(attached(root, spot_in(root, ROW), offer(scan(photograph()), "a.pdf"))) == []

    (path,) = (root / STORE).rglob("*.pdf")
    assert b"PhoneMaker" not in path.read_bytes()


def test_a_county_without_a_store_is_asked_to_name_one(tmp_path: Path):
    root = county_at(tmp_path)

    with pytest.raises(SetupError, match="receipts"):
        attached(root, spot_in(root, ROW), offer())


def test_the_store_lies_outside_the_records(tmp_path: Path):
    folder = "content_private/x"
    root = changed(
        county_with_store(tmp_path), "site_config/county.yaml", ("receipts: receipts", f"receipts: {folder}")
    )

    with pytest.raises(SetupError, match="receipts"):
        require_receipt_store(load_config(root))


def test_lists_name_every_receipt_and_what_nobody_names_any_more(tmp_path: Path):
    root = county_with_store(tmp_path)
    (first,) = attached(root, spot_in(root, ROW), offer()).receipts
    (second,) = attached(root, spot_in(root), offer(paper(), "a.pdf", "合同")).receipts
    config = load_config(root)
    county, store = walk_county(config), store_of(config.settings)
    assert store is not None

    named = list(named_receipts(config, county.villages))
    assert [(reference.item, reference.stem, reference.key, reference.receipt) for reference in named] == [
        ("finance", "2026-02", (ROW,), first),
        ("finance", "2026-02", (), second),
    ]
    assert list(unused_receipts(config, county, store)) == []

    outcome = detach_receipt(config, spot_in(root, ROW), first.sha256)
    outcome.path.write_bytes(outcome.content)
    assert list(unused_receipts(config, county, store)) == [f"{first.sha256[:2]}/{first.sha256}.jpg"]

"""Receipts in a build: copied, shown, missed and refused, and noticed without being read each time."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.check.reports.county_check import check_county
from generator.core.config.county_config import load_config
from generator.core.values.finding import SetupError
from generator.importer.receipts.attach_receipts import ReceiptTarget, UploadedFile, attach_files
from generator.read.folders.find_files import walk_county
from tests.support.build.light import build
from tests.support.build.sample_site import commit
from tests.support.receipts import photograph
from tests.support.sample import AS_OF, tree

pytestmark = pytest.mark.slow

STEM, ROW = "2026-03", "004"
PAGE = f"site/shiqiao/finance/{STEM}/index.html"
LEDGER = f"content/baiyun/shiqiao/finance/{STEM}.csv"


def content_of(page: str) -> str:
    """Return a page without its header and footer, which show the site's mark."""
    return page[page.index("<main") : page.index("</main>")]


def attach(county: Path, *offers: UploadedFile, key: str = ROW) -> list[str]:
    """Attach to a ledger of the sample county; return the digests."""
    config = load_config(county)
    village = walk_county(config).village_named("shiqiao")
    assert village is not None
    spot = ReceiptTarget(village, config.catalogue.versions["finance"][-1], STEM, (key,) if key else ())
    outcome = attach_files(config, spot, offers, has_looked=True, as_of=AS_OF)
    assert not outcome.has_errors
    outcome.path.write_bytes(outcome.content)
    return [receipt.sha256 for receipt in outcome.added]


def published(county: Path) -> list[str]:
    return [name for name in tree(county / "site") if "/receipts/" in name]


def warnings(county: Path) -> list[str]:
    findings = check_county(county, as_of=AS_OF, workers=1, below=["content/baiyun/shiqiao"]).findings
    return [finding.code for finding in findings if finding.code.startswith("receipt")]


@pytest.fixture
def attached(built_county: Path) -> tuple[Path, str]:
    (digest,) = attach(built_county, UploadedFile("a.jpg", photograph(400, 300), "电费发票"))
    return built_county, digest


def test_a_receipt_is_shown_beside_its_payment_until_one_byte_of_it_changes(attached):
    county, digest = attached
    build(county)

    name = f"shiqiao/receipts/{digest[:2]}/{digest}.jpg"
    page = (county / PAGE).read_text(encoding="utf-8")
    assert published(county) == [name]
    assert (county / "site" / name).read_bytes() == (
        county / "receipts" / digest[:2] / f"{digest}.jpg"
    ).read_bytes()
    assert f'src="../../../{name}" alt="电费发票" loading="lazy"' in page
    assert 'width="400" height="300"' in page
    assert "票据 1 张" in page
    assert warnings(county) == []

    path = county / "receipts" / digest[:2] / f"{digest}.jpg"
    content = bytearray(path.read_bytes())
    content[-5] ^= 1
    path.write_bytes(content)

    assert build(county).built == 1
    page = (county / PAGE).read_text(encoding="utf-8")
    assert "与登记的指纹不符，未展示" in page
    assert "<img" not in content_of(page)
    assert published(county) == []
    assert warnings(county) == ["receipt-changed"]


def test_a_table_without_receipts_shows_no_such_column(sample_once):
    assert "票据" not in (sample_once / PAGE).read_text(encoding="utf-8")


def test_a_held_back_table_publishes_no_receipt(attached):
    county, _digest = attached
    path = county / LEDGER
    path.write_text(path.read_text(encoding="utf-8").replace("2026-03-", "2026-33-", 3), encoding="utf-8")

    assert build(county).built == 1
    assert published(county) == []
    assert "<img" not in content_of((county / PAGE).read_text(encoding="utf-8"))


def test_a_picture_that_says_where_it_was_taken_stops_its_village(attached):
    """Somebody who writes into the store past the command, under a right digest, gets nothing published."""
    import hashlib

    county, digest = attached
    raw = photograph(400, 300)
    other = hashlib.sha256(raw).hexdigest()
    (county / "receipts" / other[:2]).mkdir(exist_ok=True)
    (county / "receipts" / other[:2] / f"{other}.jpg").write_bytes(raw)
    path = county / LEDGER
    path.write_text(path.read_text(encoding="utf-8").replace(digest, other), encoding="utf-8")

    report = build(county)

    assert [withheld.slug for withheld in report.withheld] == ["shiqiao"]
    assert published(county) == []


def test_a_store_that_git_would_keep_is_refused(attached):
    county, _digest = attached
    commit(county, "2026-10-01")

    with pytest.raises(SetupError, match="git"):
        build(county)

"""A receipt that is added to a published ledger corrects nothing; any other change of receipts does."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import START, read_log
from generator.publish.verify.verify_site import verify_corrections
from generator.render.village.correction_pages import replaced_file
from tests.support.pages.corrections import LINE, RIGHT, ROWS
from tests.support.pages.drawing import ledger
from tests.support.pages.public_corrections import Public

pytestmark = pytest.mark.slow

INVOICE, SLIP = f"发票 sha256:{'a' * 64}", f"收据 sha256:{'b' * 64}"


@pytest.fixture
def county(tmp_path: Path) -> Public:
    return Public(tmp_path / "county")


def publish_with(county: Public, day: str, receipts: str, rows: tuple[str, ...] = ROWS) -> None:
    heading, opening, expense = ledger(*rows).splitlines()
    county.county.put("finance/2026-09.csv", f"{heading},票据\n{opening},\n{expense},{receipts}\n")
    county.records.commit(day)
    county.publish(day)


@pytest.mark.parametrize(
    ("receipts", "rows", "expected"),
    [
        (f"{INVOICE}；{SLIP}", ROWS, []),
        (SLIP, ROWS, ["changed 2026-10-12"]),
        ("", ROWS, ["changed 2026-10-12"]),
        (f"{INVOICE}；{SLIP}", RIGHT, ["changed 2026-10-12"]),
    ],
    ids=["added", "replaced", "removed", "added with another amount"],
)
def test_only_an_added_receipt_is_no_correction(
    county: Public, receipts: str, rows: tuple[str, ...], expected: list[str]
):
    publish_with(county, "2026-10-11", INVOICE)
    publish_with(county, "2026-10-12", receipts, rows)

    assert county.correction_summaries() == expected


@pytest.mark.parametrize("expected", [[], ["changed 2026-10-11 补附票据"]], ids=["silent", "registered"])
def test_a_site_with_an_added_receipt_agrees_with_its_log(county: Public, expected: list[str]):
    if expected:
        county.county.register(LINE, LINE.replace(",1,公开,", ",2,更正,") + "补附票据")
    publish_with(county, "2026-10-11", INVOICE)
    (replaced,) = replaced_file(county.book())
    site = {
        "manifest.json": Manifest({}, {"liuhe/manifest.json": START}).content(),
        "liuhe/corrections/replaced.json": replaced.content,
    }
    log = read_log((county.county.root / LOG).read_bytes())[0]

    assert county.correction_summaries() == expected
    assert list(verify_corrections(site.get, log)) == []

"""A change of the site is listed once for the county, and only a change of a record is a correction."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.copies import copy_whole
from tests.support.publish.shown_county import AUGUST, LEDGER, LINE, REGISTER, ShownCounty

pytestmark = pytest.mark.slow

SETTINGS = "site_config/county.yaml"
SCHEMA = "schemas/finance.yaml"
TEMPLATE = "site_config/theme/items/finance.html.j2"
EXTENDS = '{% extends "layouts/ledger.html.j2" %}\n'
MONTH = "2026年8月 财务收支"
OTHER_AUGUST = AUGUST.replace("qingshi", "zhuyuan")
LOWERED = "5,000 → 500"


@pytest.fixture(scope="module")
def first(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the folder of a county in which two villages have published a payment of 1,000."""
    county = ShownCounty(tmp_path_factory.mktemp("site"))
    county.begin()
    county.run("new-village", "qingxi", "zhuyuan", "竹园村", "999901202000")
    county.write(OTHER_AUGUST, LEDGER.replace("50000.00,", "50000.00,上年结转"))
    county.append(REGISTER.replace("qingshi", "zhuyuan"), LINE)
    county.append(SETTINGS, 'thresholds: {large_expense: "5000"}\n')
    county.publish()
    return county.root.parent


@pytest.fixture
def county(first: Path, tmp_path: Path) -> ShownCounty:
    copy_whole(first, tmp_path / "copy")
    return ShownCounty(tmp_path / "copy")


def served(county: ShownCounty, path: str) -> str:
    return (county.www / "current" / path).read_text("utf-8")


def test_a_threshold_is_listed_once_for_the_county_and_a_correction_beside_it_stays(county: ShownCounty):
    county.edit(SETTINGS, '"5000"', '"500"')
    county.edit(SETTINGS, "title: 示范县村务公开", "title: 示范县公开栏")
    county.edit(AUGUST, "1000.00", "1200.00")
    county.publish()

    newest, _first_threshold = county.site_changes()
    assert newest["settings"] == [
        {"key": "thresholds.large_expense", "old": "5000", "new": "500"},
        {"key": "title", "old": "", "new": ""},
    ]
    assert newest["files"] == [OTHER_AUGUST]
    assert county.correction_summaries() == [(MONTH, "改动", "200.00")]
    assert served(county, "index.html").count(LOWERED) == 1
    assert (county.root / "site-audit/corrections/index.html").read_text("utf-8").count(LOWERED) == 1
    assert served(county, "corrections/feed.xml").count("<entry>") == 1
    assert "<entry>" not in served(county, "zhuyuan/corrections/feed.xml")
    assert MONTH not in served(county, "zhuyuan/corrections/index.html")
    for form in ("text", "csv", "html"):
        report = county.run("diff", "--corrections", "2026-01-01", "2099-12-31", "--format", form)
        assert report.count(LOWERED) == 1
    county.run("verify", county.www / "current")


def test_a_new_unit_stays_a_correction_beside_a_harmless_template(county: ShownCounty):
    county.edit(SCHEMA, "role: voucher\n", "role: voucher\n    unit: 号\n")
    county.write(TEMPLATE, EXTENDS + "{% block body %}<p>请核对</p>{{ super() }}{% endblock %}\n")
    county.publish()

    assert [correction["file"] for correction in county.corrections()] == [AUGUST, OTHER_AUGUST]


def test_a_template_that_changes_a_balance_is_listed_for_the_county_and_the_auditor(county: ShownCounty):
    page = '{% set page %}{% include "layouts/ledger.html.j2" %}{% endset %}'
    county.write(TEMPLATE, page + '{{ page | replace("49,000", "94,000", 1) | safe }}')
    county.publish()

    assert "94,000" in county.served("finance/2026-08/index.html")
    assert county.correction_summaries() == [(MONTH, "外观改了", "0.00")] * 2
    for listing in (served(county, "index.html"), county.audit(), str(county.site_changes())):
        assert "模板、样式或脚本有改动" in listing
        assert "还可能影响 2 份记录的内容" in listing

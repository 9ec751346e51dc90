"""The register is demanded only where the county says so, and one command writes it."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.first_records import NewCounty

pytestmark = pytest.mark.slow

AUGUST = ("register", "柳树村", "finance", "2026-08")


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    return NewCounty(tmp_path)


@pytest.mark.parametrize(("setting", "is_asked"), [("register: optional", False), ("", True)])
def test_only_a_county_without_the_new_setting_asks_for_a_line(county: NewCounty, setting, is_asked):
    settings = (county.root / "site_config/county.yaml").read_text("utf-8")
    county.write("site_config/county.yaml", settings.replace("register: optional", setting))

    assert ("publications.csv" in county.import_ledger()) == is_asked
    assert ("publication-missing" in county.run("check", "--as-of", "2026-09-02")) == is_asked


def test_statements_fill_one_line_and_a_correction_adds_one_once(county: NewCounty):
    county.import_ledger()

    county.run(*AUGUST, "--reviewed-by", "村务监督委员会", "--reviewed-on", "2026-09-02")
    county.run(*AUGUST, "--posted-from", "2026-09-03", "--place", "公开栏")
    county.run(*AUGUST, "--correction", "电费写错")
    county.run(*AUGUST, "--correction", "电费写错")
    county.run("register", "柳树村", "subsidy", "2026Q3", "--nothing")

    assert county.register_lines() == [
        "财务收支,2026-08,1,公开,未登记,村务监督委员会,2026-09-02,2026-09-03,,公开栏,",
        "财务收支,2026-08,2,更正,未登记,未登记,,,,,电费写错",
        "补贴发放,2026Q3,1,本期无,未登记,未登记,,,,,",
    ]


def test_what_cannot_be_true_is_not_registered(county: NewCounty):
    assert "还没有记录" in county.run(*AUGUST, "--place", "公开栏", code=2)
    county.import_ledger()

    assert "已经有记录" in county.run(*AUGUST, "--nothing", code=2)
    assert "早于" in county.run(*AUGUST, "--posted-from", "2026-09-03", "--posted-to", "2026-09-02", code=2)
    assert county.register_lines() == []

"""A record that went and comes back is measured against what was last shown of it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.publish.hooked_server import POSTED_LIST
from tests.support.publish.listed_county import RAISED, amounts, county_with_list
from tests.support.publish.shown_county import AUGUST, LIST, PERSONS, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow


def test_a_list_that_is_withheld_and_sealed_again_is_reported_with_the_difference(tmp_path):
    county = county_with_list(tmp_path)
    county.write(LIST, RAISED)
    county.publish()

    county.run("privacy", "seal")
    county.publish()

    assert amounts(county) == [("改动", "50.00"), ("整份撤下", "250.00")]


@pytest.mark.soak
@pytest.mark.parametrize("seals", [True, False])
def test_a_deleted_list_that_returns_changed_reports_the_difference(tmp_path, seals):
    county = county_with_list(tmp_path, seals=seals)
    for folder in (f"{VILLAGE}/subsidy", Path(LIST).parent):
        shutil.rmtree(county.root / folder, ignore_errors=True)
    county.publish()

    county.write(LIST, RAISED)
    if seals:
        county.run("privacy", "seal")
    county.publish()

    assert amounts(county) == [("整份撤下", "250.00"), ("重新放上", "50.00")]


@pytest.mark.soak
def test_a_list_that_the_machine_lacked_comes_back_without_an_amount(tmp_path):
    county = county_with_list(tmp_path)
    (county.root / LIST).unlink()
    county.publish()

    county.write(LIST, PERSONS)
    county.publish()

    assert [kind for kind, money in amounts(county) if money == "250.00"] == ["整份撤下"]
    assert "金额不明" not in county.run("diff", "--corrections", "2026-01-01", "2099-12-31")


@pytest.mark.soak
def test_a_unit_changed_while_held_back_is_reported_on_return(tmp_path):
    county = ShownCounty(tmp_path)
    county.begin()
    schema = (county.root / "schemas/finance.yaml").read_text("utf-8")
    county.edit(AUGUST, "1000.00", "一千")
    county.edit(AUGUST, "维修水渠", "某某")
    county.publish()
    county.write("schemas/finance.yaml", schema.replace("unit: 元", "unit: 万元"))
    county.publish()

    county.edit(AUGUST, "一千", "1000.00")
    county.edit(AUGUST, "某某", "维修水渠")
    county.publish()

    assert amounts(county) == [("整份撤下", "0.00"), ("重新放上", "9999000.00")]


@pytest.mark.soak
def test_a_list_without_a_last_day_is_not_called_expired(tmp_path):
    county = county_with_list(tmp_path, POSTED_LIST.replace("2026-10-05", ""))

    page, verified = (
        county.served("subsidy/2026Q2--elderly/index.html"),
        county.run("verify", county.www / "current"),
    )

    assert "没有写这份名单公示到哪一天" in page
    assert "期满" not in page + verified
    assert "期已满" not in page

"""A record that went and comes back is measured against what was last shown of it."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.publish.listed_county import RAISED, amounts, county_with_list
from tests.support.publish.shown_county import LIST, VILLAGE

pytestmark = pytest.mark.slow


def test_a_list_that_is_withheld_and_sealed_again_is_reported_with_the_difference(tmp_path):
    county = county_with_list(tmp_path)
    county.write(LIST, RAISED)
    county.publish()

    county.run("privacy", "seal")
    county.publish()

    assert amounts(county) == [("改动", "50.00"), ("整份撤下", "250.00")]


def test_a_deleted_list_that_returns_changed_reports_the_difference(tmp_path):
    county = county_with_list(tmp_path)
    for folder in (f"{VILLAGE}/subsidy", Path(LIST).parent):
        shutil.rmtree(county.root / folder, ignore_errors=True)
    county.publish()

    county.write(LIST, RAISED)
    county.run("privacy", "seal")
    county.publish()

    assert amounts(county) == [("整份撤下", "250.00"), ("重新放上", "50.00")]

"""What English pages say about a list that was corrected, or whose display was ended early."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.publish.hooked_server import COUNTY, POSTED_LIST
from tests.support.publish.listed_county import county_with_list
from tests.support.publish.shown_county import REGISTER, ShownCounty

pytestmark = pytest.mark.slow

ONLINE_LIST = POSTED_LIST.replace("村委会公开栏", "仅网上公示")
CORRECTIONS = "../en/qingshi/corrections/index.html"


@pytest.fixture
def county(tmp_path: Path) -> ShownCounty:
    county = county_with_list(tmp_path, ONLINE_LIST)
    county.append(COUNTY, "languages: [zh-Hans, en]\n")
    return county


def test_a_display_that_ends_early_is_described_without_a_guess_at_its_reason(county: ShownCounty):
    county.edit(REGISTER, ONLINE_LIST, ONLINE_LIST.replace("2026-10-05", ""))
    county.edit("site_config/county.yaml", "2026-09-25", "2026-09-26")
    county.publish()

    page = county.served(CORRECTIONS)

    assert "Posted until: 2026-10-05 → Not given" in page
    assert "Reason:" not in page
    assert "On display online from" in county.served("../en/qingshi/subsidy/2026Q2--elderly/index.html")

"""What happens to a published list of persons is asked about, unless the list has expired."""

from __future__ import annotations

import pytest

from generator import api
from tests.support.once import as_first_made
from tests.support.publish.listed_county import county_with_list
from tests.support.publish.shown_county import LIST, VILLAGE, ShownCounty

pytestmark = pytest.mark.slow

SEAL = f"{VILLAGE}/subsidy/2026Q2--elderly.sealed.yaml"


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> ShownCounty:
    return ShownCounty(as_first_made(tmp_path_factory, county_with_list))


def asked(county: ShownCounty) -> list[str]:
    return [flag["message"] for flag in api.flags(county.root) if "改过" in flag["message"]]


def test_a_commitment_that_was_removed_is_asked_about(county: ShownCounty):
    (county.root / SEAL).unlink()
    county.publish()

    (message,) = asked(county)

    assert "高龄津贴" in message
    assert "金额不明" in message


def test_a_list_that_was_removed_when_its_time_was_up_is_not_asked_about(county: ShownCounty):
    county.edit("site_config/county.yaml", "2026-09-25", "2026-12-01")
    county.run("privacy", "expire")
    county.publish()

    assert not (county.root / LIST).exists()
    assert not asked(county)


def test_the_audit_site_says_so_while_the_publication_log_is_missing(county: ShownCounty):

    def is_said():
        county.run("build")
        pages = (county.root / "site-audit").rglob("*.html")
        return any("登记簿里删去了一期" in page.read_text(encoding="utf-8") for page in pages)

    assert not is_said()
    (county.root / "disclosure-log.jsonl").unlink()
    assert is_said()

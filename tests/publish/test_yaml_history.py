"""A published table may change its format, and a YAML table is corrected as a CSV table is."""

from __future__ import annotations

import pytest

from tests.support.publish.shown_county import AUGUST, LEDGER, ShownCounty
from tests.support.yaml_tables import converted

pytestmark = pytest.mark.slow

AS_YAML = AUGUST.replace(".csv", ".yaml")


def convert(county: ShownCounty, text: str = LEDGER) -> None:
    (county.root / AUGUST).unlink()
    county.write(AS_YAML, converted(text, key="entries"))


def test_converting_a_table_to_yaml_and_back_is_not_a_correction(county: ShownCounty):
    download = county.served("data/finance-2026-08.csv")
    convert(county)
    county.publish()

    assert county.correction_summaries() == []
    assert county.served("data/finance-2026-08.csv") == download

    (county.root / AS_YAML).unlink()
    county.write(AUGUST, LEDGER)
    county.publish()

    assert county.correction_summaries() == []


def test_a_conversion_with_an_error_leaves_the_published_table_online(county: ShownCounty):
    convert(county)
    county.append(AS_YAML, "- [\n")
    county.publish()

    assert "维修水渠" in county.served("finance/2026-08/index.html")
    assert county.correction_summaries() == []


def test_a_sub_account_in_yaml_appears_in_no_published_file(county: ShownCounty):
    convert(county, LEDGER.replace("维修养护", "内部往来-张大山"))
    county.publish()

    files = (path for path in (county.www / "current").rglob("*") if path.is_file())
    assert [path for path in files if "张大山".encode() in path.read_bytes()] == []

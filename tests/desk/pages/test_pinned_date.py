"""A county that pins its date, as the demonstration does, has no other date at the desk."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from generator.desk.submissions.record_roots import RecordRoots
from tests.support.desk.clerks import NOW

pytestmark = pytest.mark.slow


def test_a_real_county_records_the_real_date_of_a_review(county: Path):
    settings = county / "site_config/county.yaml"
    settings.write_text(re.sub("(?m)^demo:.*$", "", settings.read_text("utf-8")), "utf-8")

    assert RecordRoots(county).day_of(NOW) == NOW.date()

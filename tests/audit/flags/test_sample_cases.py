"""The made-up cases that the sample keeps on purpose."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator import api
from tests.support.cli import cunwu


@pytest.mark.soak
def test_a_county_made_from_the_sample_has_exactly_its_six_cases_with_their_answers(tmp_path: Path):
    done = cunwu("init", tmp_path / "county", "--sample")
    assert done.returncode == 0, done.stderr

    flags = api.flags(tmp_path / "county")

    assert [(f["village"], f["flag"], f["amount"], f["state"], f["age"]) for f in flags] == [
        # The plum sales were first published as 24,800, and then as 44,800.
        ("meiling", "late-correction", "20000.00", "open", None),
        ("meiling", "split-spending", "13465.00", "open", None),
        ("zhuyuan", "fund-not-booked", "12000.00", "answered", 11),
        ("shiqiao", "no-meeting-named", "5240.00", "closed", None),
        ("tongzi", "hospitality", "3120.00", "open", None),
        ("qingshi", "unpaid-rent", "1800.00", "open", None),
    ]

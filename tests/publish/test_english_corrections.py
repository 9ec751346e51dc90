"""The English pages above a village describe its corrections in English."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.languages import speak
from tests.support.pages.parsing import Parsed
from tests.support.publish.shown_county import AUGUST, ShownCounty


@pytest.mark.soak
def test_a_township_lists_corrections_in_the_language_of_its_page(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin()
    speak(county.root, "zh-Hans", "en")
    county.edit(AUGUST, ",1000.00,", ",100.00,")
    county.commit("--message", "Correction-Reason: Typo")
    county.publish()

    site = county.www / "current"
    english = Parsed((site / "en/households/qingxi/index.html").read_text("utf-8")).text
    chinese = Parsed((site / "households/qingxi/index.html").read_text("utf-8")).text
    assert "Corrected after publication" in english
    assert "was ¥1,000" in english
    assert "1,000" in chinese
    assert "was ¥" not in chinese

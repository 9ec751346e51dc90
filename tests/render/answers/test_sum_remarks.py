"""Whatever repeats a ledger's sums, or tells one record of several, says what the reader would miss."""

from __future__ import annotations

from generator.render.answers.village_answers import village_answers
from tests.support.pages.answers import PLAN
from tests.support.pages.drawing import SmallCounty


def test_an_earlier_dividend_tells_of_the_newer_plan(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    county.put("distribution/2024.yaml", PLAN.replace("2025", "2024").replace("2026", "2025"))

    by_name = {answer.name: answer for answer in village_answers(county.book())}

    assert f"后来另有一份方案：{by_name['dividend'].sentence}" in by_name["dividend@2024"].remarks
    assert "另有一份" not in by_name["dividend"].in_short

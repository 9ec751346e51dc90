"""A proposal is one question at the desk, and its answers reach the reviewer and the record."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import Clerk, enrolled, git, git_county, hand_in, reviewed, waiting, work_of

pytestmark = pytest.mark.slow

FOLDER = "content/qingxi/qingshi"
SHEET = "aa,bb,cc (EUR),dd (EUR)\n2026-10-02,Hall rent,70,\n2026-10-03,,,12\n2026-10-04,Wall paint,,5\n"


@pytest.mark.parametrize("is_overtaken", [False, True])
def test_a_ledger_in_euros_is_saved_only_with_its_currency(tmp_path: Path, is_overtaken: bool):
    county = git_county(tmp_path / "county")
    git(county, "rm", "-r", f"{FOLDER}/finance")
    git(county, "commit", "--message", "Start again")
    clerk = Clerk(county, tmp_path / "home")
    page = clerk.put_in("青石村2026年10月财务收支.csv", SHEET.encode())
    assert "只剩这 1 处" in page.text

    form = {"version": page.field("version"), "accept": page.field("accept")}
    hand_in(clerk, clerk.follow(clerk.post(f"{work_of(page)}/words", form)))
    enrolled(clerk)
    review = clerk.get(waiting(clerk)).text
    assert "EUR" in review
    assert "元" not in review

    mappings = county / FOLDER / "mappings.yaml"
    if is_overtaken:
        mappings.write_text("finance: []\n", "utf-8")
    answer = reviewed(clerk, waiting(clerk))
    assert ("对应关系改过了" in answer.text) == is_overtaken
    assert ("currency: EUR" in mappings.read_text("utf-8")) != is_overtaken
    assert (county / FOLDER / "finance/2026-10.csv").exists() != is_overtaken

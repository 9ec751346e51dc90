"""In a list of persons the name stands in one cell and the fact in another: the row is judged."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.privacy.detectors.masking import masked_cells
from generator.privacy.detectors.placeholders import NO_FACT
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean


@pytest.mark.parametrize(
    "name", ["陶大山", "陶 山", "陶大山（大）", "陶大山、李桂香", "扎西顿珠", "买买提·艾力"]
)
@pytest.mark.parametrize("remark", ["低保户", "五保，代领", "患肺癌"])
def test_a_remark_that_tells_a_fact_of_the_listed_person_is_masked(name: str, remark: str):
    assert masked_cells([("户主", name), ("单位", "亩"), ("备注", remark)]) == [name, "亩", NO_FACT]


def test_a_list_may_repeat_its_own_welfare_and_no_other():
    row = [("户主", "陶大山"), ("类别", "低保")]

    assert masked_cells([*row, ("备注", "低保户")])[2] == "低保户"
    assert masked_cells([*row, ("备注", "孤寡")])[2] == NO_FACT


def test_a_list_on_display_shows_the_name_and_not_the_welfare(tmp_path: Path):
    root = lean(county_at(tmp_path / "county"))
    shutil.copy(ROOT / "mkdocs.yml", root)
    path = "content_private/dong/xi/subsidy/2025Q4--elderly.csv"
    row = (root / path).read_text("utf-8").split("\n")[1]
    changed(root, path, (row, f"{row}低保户"))
    assert cunwu("privacy", "seal", "--root", root).returncode == 0
    register = (root / "content/dong/xi/publications.csv").read_text("utf-8")
    first_day = next(line for line in register.split("\n") if "elderly" in line).split(",")[7]

    assert cunwu("build", "--root", root, "--workers", "1", "--as-of", first_day).returncode == 0

    page = (root / "site/xi/subsidy/2025Q4--elderly/index.html").read_text("utf-8")
    assert row.split(",")[2] in page
    assert NO_FACT in page
    assert "低保户" not in page

"""An article that may be repealed is not counted, and is not quoted as an answer."""

from __future__ import annotations

import pytest

from generator.render.answers.editions import current_edition, may_be_quoted
from tests.support.pages.amendments import TODAY
from tests.support.pages.drawing import SmallCounty, page_at


def county_with(tmp_path, heading: str, cell: str) -> SmallCounty:
    county = SmallCounty(tmp_path)
    county.put("village_rules/2026.csv", f"text,{heading}\nBurn your straw.,{cell}\nPen your hens.,\n")
    return county


@pytest.mark.parametrize(
    ("heading", "cell", "applies"),
    [
        ("status", "Repealed", False),
        ("status", "It lapsed with the old lease.", False),
        ("live", "no", False),
        ("是否有效", "否", False),
        ("history", "Superseded by article 2.", False),
        ("status", "", True),
        ("status", "In force", True),
        ("状态", "生效", True),
        ("fine", "50 yuan", True),
        ("penalty", "The household sweeps the lane.", True),
    ],
)
def test_only_rules_without_a_doubtful_status_are_counted_and_quoted(tmp_path, heading, cell, applies):
    village = county_with(tmp_path, heading, cell).book(TODAY)
    edition = current_edition(village)

    assert edition.amended.article_count == (2 if applies else None)
    assert may_be_quoted(village, edition) is applies


@pytest.mark.parametrize("article", ["{live: no, text: Burn it.}", "{number: 1, status: Lapsed}", "Repealed"])
def test_a_status_may_precede_or_replace_the_text(tmp_path, article: str):
    county = SmallCounty(tmp_path)
    county.put("village_rules/2026.yaml", f"articles:\n  - {article}\n  - Pen your hens.\n")

    assert current_edition(county.book(TODAY)).amended.article_count is None


@pytest.mark.parametrize(("status", "is_quoted"), [("", True), ("Lapsed", False)])
def test_the_home_page_quotes_no_article_that_may_be_repealed(tmp_path, status: str, is_quoted: bool):
    home = page_at(county_with(tmp_path, "status", status).site(TODAY), "")

    assert ("Burn your straw." in home.content) is is_quoted

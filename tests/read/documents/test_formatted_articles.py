"""Emphasis and lists in the articles of a YAML or CSV file."""

from __future__ import annotations

import json

import pytest

from tests.support.pages.amendments import TODAY
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed

TEXT = "Carry **no goats**.\n- Row slowly.\n- Wear a *vest*."


def page_of(county: SmallCounty) -> Parsed:
    return Parsed(page_at(county.site(TODAY), "village_rules/2026/").content)


@pytest.mark.parametrize(
    ("suffix", "text"),
    [
        ("yaml", f"articles:\n  - {json.dumps(TEXT)}\n"),
        ("yaml", f"text: {json.dumps('Article 1. ' + TEXT)}\n"),
        ("csv", f'number,text\n1,"{TEXT}"\n'),
    ],
)
def test_emphasis_and_lists_are_rendered(tmp_path, suffix: str, text: str):
    county = SmallCounty(tmp_path)
    county.put(f"village_rules/2026.{suffix}", text)

    page = page_of(county)

    assert "no goats" in page.texts("strong")
    assert page.texts("em") == ["vest"]
    assert "Row slowly." in page.texts("li")


@pytest.mark.parametrize(
    "text",
    ["A pen is 2*3 m or 4*5 m.", "Use a*b*c or 2**3**4.", "王**和李**", "> 5 *goats*", "<b>Row</b> *slowly*"],
)
def test_other_marks_stay_text(tmp_path, text: str):
    county = SmallCounty(tmp_path)
    county.put("village_rules/2026.yaml", f"articles:\n  - {json.dumps(text)}\n")

    (record,) = county.book(TODAY).items["village_rules"]

    # Pages narrow the marks of English text, but the log digests the reading itself.
    assert list((record.digested or record).parts["条款"].texts["内容"]) == [text]


@pytest.mark.parametrize(
    ("article", "edition", "text"),
    [
        ("text: Carry **no goats**.", "5", "Carry **no goats**."),
        ("text: Carry **no goats**.", "6", "Carry no goats."),
        ("{text: Row., fine: 50 yuan}", "5", "Row.\nfine：50 yuan"),
        ("{text: Row., fine: 50 yuan}", "6", "Row.\nfine: 50 yuan"),
        ("{内容: 扫路。, 状态: 暂停施行}", "5", "扫路。"),
        ("{内容: 扫路。, 状态: 暂停施行}", "6", "扫路。\n状态：暂停施行"),
    ],
)
def test_a_published_article_keeps_its_wording(tmp_path, article: str, edition: str, text: str):
    county = SmallCounty(tmp_path)
    county.put("village_rules/2026.yaml", f"articles:\n  - {article}\n")
    county.log_as_published("village_rules/2026.yaml", edition=edition)

    (record,) = county.book(TODAY).items["village_rules"]

    # Pages narrow the marks of English text, but the log digests the reading itself.
    assert list((record.digested or record).parts["条款"].texts["内容"]) == [text]

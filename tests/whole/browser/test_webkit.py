"""The sample in WebKit, which draws the pages of every iPhone's WeChat."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.browser.webkit import webkit

pytestmark = pytest.mark.soak

# A part of each subject's link on the home page, and what its page then shows.
SUBJECTS = (
    ("finance", "table.folds", "三组道路硬化"),
    ("subsidy", "article", "7,200"),
    ("election", ".posts", "主任"),
    ("village_rules", ".statute", "第一条"),
)
FITS = "document.documentElement.scrollWidth <= innerWidth && innerWidth < 640"


def test_a_villager_reads_the_four_subjects_opens_a_payment_and_asks(address: str, tmp_path: Path):
    home = f"{address}qingshi/"
    with webkit(tmp_path) as phone:
        for link, part, words in SUBJECTS:
            phone.send("/url", url=home)
            phone.follow(f'#subjects a[href*="{link}"]')
            assert words in phone.on(part, "innerText")
            assert phone.evaluate(FITS), link

        phone.send("/url", url=f"{home}finance/2026-09/")
        assert phone.on('#n026 [data-label="凭证号"]', "offsetWidth") == 1
        phone.tap("#n026 .lead summary")
        assert phone.on('#n026.open [data-label="凭证号"]', "offsetWidth") > 200
        assert phone.evaluate(FITS)

        phone.send("/url", url=home)
        phone.on("#q", "value = '村里还有多少钱'")
        phone.follow("[data-find] button")
        assert "669,029.07" in phone.redrawn_text("[data-answer] [data-sentence]")
        assert phone.evaluate(FITS)

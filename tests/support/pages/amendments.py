"""An edition of rules to amend, and what a village's pages and checks then say."""

from __future__ import annotations

from datetime import date

from generator.render.answers.editions import current_edition
from generator.render.data.village_data import VillageData
from generator.render.village.period.statute_view import statute_view
from tests.support.pages.drawing import SmallCounty

TODAY = date(2026, 12, 20)
ARTICLES = ("Put rubbish out by 8 am.", "Do not burn straw.", "Keep dogs on a lead.", "Pen your poultry.")
EDITION = f"title: Village rules\nadopted: 2026-07-20\narticles: [{', '.join(ARTICLES)}]\n"
HEAD = "title: First amendment to the village rules\nadopted: 2026-11-18\namends: 2026-07-20\n"
CHINESE_HEAD = "名称: 柳河村村规民约修正案\n通过日期: 2026-11-18\n"


def amended(county: SmallCounty, text: str, suffix: str = "yaml", *, edition: str = EDITION) -> VillageData:
    """Return the village with an edition of July, and ``text`` as its rules of November."""
    county.put("village_rules/2026-07-20.yaml", edition)
    county.put(f"village_rules/2026-11-18.{suffix}", text)
    return county.book(TODAY)


def page_articles(village: VillageData) -> list[str]:
    """Return the text of each article on the page of the current edition."""
    edition = current_edition(village)
    return [" ".join(marked.article.texts) for marked in statute_view(village, edition.resource).articles]


def rules_findings(village: VillageData) -> list[str]:
    """Return the codes of the findings of all rules, except the reminders to register them."""
    codes = (finding.code for record in village.items["village_rules"] for finding in record.findings)
    return [code for code in codes if not code.startswith("publication-")]

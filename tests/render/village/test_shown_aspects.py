"""The digests of the publication log do not depend on how a page is worded."""

from __future__ import annotations

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.language.languages import Language
from generator.core.values.shown_records import VILLAGE, read_aspects
from generator.render.renderer import Renderer
from generator.render.village.shown_aspects import CountyAppearance, ShownAspects
from tests.support.pages.drawing import SmallCounty

LEDGER = (
    "date,description,income,expense,balance\n2026-09-01,Opening balance,,,100\n2026-09-08,Rent,50,,150\n"
)
REWORDED = {"《{act}》{article}": "{act}的{article}", "{act}：{article}": "{act}的{article}"}


def test_no_language_or_rewording_changes_the_digest_of_a_page_s_rules(county: SmallCounty):
    county.put("finance/2026-09.csv", LEDGER)
    book = county.book()
    renderer = Renderer(county.root / "site_config/theme")

    digests = []
    for language in (None, load_language(county.root, "en"), Language("zh-Hans", "", REWORDED, {})):
        with use_language(language):
            records = ShownAspects(CountyAppearance("", ""), renderer, renderer).of(book).records
        digests.append([read_aspects(text)["rules"] for name, text in records.items() if name != VILLAGE])

    assert digests[0]
    assert digests == [digests[0]] * 3

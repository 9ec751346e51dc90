"""The year's page links to the list of its payments."""

from __future__ import annotations

from generator.core.config.translations import load_language
from generator.core.language import use_language
from tests.support.pages.drawing import SmallCounty, ledger, page_at
from tests.support.sample import ROOT


def test_the_link_to_a_single_payment_reads_naturally(county: SmallCounty):
    rows = ("1,期初,村委会,银行,期初,,,900.00", "6,购纸,村委会,银行,办公费,,30.00,")
    county.put("finance/2026-09.csv", ledger(*rows))

    with use_language(load_language(ROOT, "en")):
        content = page_at(county.site(), "year/2026/").content

    assert "See 1 payment" in content

"""An imported English entry gets a category from whole words, and none where its words leave a doubt."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from generator.importer.recognise.filling.category_words import recognise_category
from generator.importer.recognise.filling.whole_words import whole_words
from tests.support.counties import sample_config
from tests.support.git.first_records import VILLAGE, NewCounty

COUNTY_WORDS = """
income_words: [{word: solar, category: Operating income}]
expense_words: [{word: Groundsman, category: Public welfare}, {word: cleaning, category: Office costs}]
"""
BANK_EXPORT = """Date,Description,Money in,Money out,Balance
2026-08-01,Opening balance,,,5000.00
2026-08-02,Interest,12.00,,5012.00
2026-08-03,SOLAR feed-in,50.00,,5062.00
2026-08-04,Solarium tickets,8.00,,5070.00
2026-08-05,Road patching,,800.00,4270.00
2026-08-06,Groundsman and mower,,70.00,4200.00
2026-08-07,Window cleaning,,100.00,4100.00
2026-08-08,Loan repayment,,100.00,4000.00
"""


@pytest.mark.parametrize(
    ("side", "description", "category"),
    [
        ("income", "INTEREST", "利息"),
        ("income", "Hall hire, 3/8", "租赁收入"),
        ("income", "Parent evening", ""),
        ("income", "Rent refunded", ""),
        ("income", "Interest-free advance", ""),
        ("expense", "Water and electricity", "水电费"),
        ("expense", "Repairs and repainting", "维修养护"),
        ("expense", "Wages", ""),
        ("expense", "Wages and electricity", ""),
        ("expense", "Electricity for repairs", ""),
        ("expense", "Riverside Construction Ltd", ""),
        ("expense", "Loan for road repairs", ""),
    ],
)
def test_a_category_is_suggested_only_if_all_words_agree(side: str, description: str, category: str):
    finance = sample_config().catalogue.versions["finance"][-1]

    assert whole_words(finance, side).agreed_category(description) == category


@pytest.mark.slow
def test_an_import_uses_the_built_in_words_and_the_county_s_words(tmp_path: Path):
    county = NewCounty(tmp_path)
    settings = county.root / "site_config/county.yaml"
    settings.write_text(settings.read_text("utf-8") + COUNTY_WORDS, "utf-8")

    county.run("import", county.write("../bank.csv", BANK_EXPORT), "--village", "liushu", "--item", "finance")

    stored = (county.root / VILLAGE / "finance/2026-08.csv").read_text("utf-8-sig")
    categories = [row["类别"] for row in csv.DictReader(stored.splitlines())]
    assert categories[1:] == ["利息", "经营收入", "", "维修养护", "公益事业", "办公费", ""]


@pytest.mark.parametrize(("description", "category"), [("收 rent 8月", "租赁收入"), ("收 parent 捐款", "")])
def test_an_english_keyword_in_a_chinese_description_must_be_a_whole_word(description: str, category: str):
    assert recognise_category(description, {"租赁收入": ("rent",)}) == category

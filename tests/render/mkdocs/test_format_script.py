"""The browser formats money and dates exactly as the pages do."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from random import Random

import pytest

from generator.core.config.county_config import load_config
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.render.mkdocs.mkdocs_config import load_configuration
from generator.render.mkdocs.theme_folder import content_of, words_file
from generator.render.parts.number_text import day, money_text, month_day, unrounded
from tests.support.sample import ROOT

SAMPLES = 500


def random_amount(random: Random) -> Decimal:
    """Return an amount of either sign, with up to 18 digits, of which up to 4 are decimals."""
    limit = 10 ** random.randint(0, 16)
    digits = random.randint(-limit, limit) * random.choice((1, 10, 100))
    return Decimal(digits).scaleb(-random.randint(0, 4))


@pytest.mark.parametrize("code", ["zh-Hans", "en"])
def test_the_script_agrees_with_python_on_seeded_amounts_and_dates(browser, code):
    random = Random(7)
    amounts = [random_amount(random) for _sample in range(SAMPLES)]
    dates = [date(1999, 1, 1) + timedelta(random.randrange(15_000)) for _sample in range(SAMPLES)]
    counterparts = [
        ("money", money_text, amounts),
        ("number", unrounded, amounts),
        ("day", day, dates),
        ("monthDay", month_day, dates),
    ]
    theme = load_configuration(ROOT, load_config(ROOT).settings).theme
    language = load_language(ROOT, code) if code == "en" else None

    with browser.new_page() as page, use_language(language):
        page.add_script_tag(content=words_file(theme, code).content.decode())
        page.add_script_tag(content=content_of(theme, "assets/format.js").decode())
        for name, formatter, values in counterparts:
            in_browser = page.evaluate(f"texts => texts.map(cunwuFormat.{name})", list(map(str, values)))

            assert in_browser == list(map(formatter, values))

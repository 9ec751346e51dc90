"""The English dictionary and filing guides have English examples, and no Chinese aliases."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_languages
from generator.core.language import use_language
from generator.core.values.english_examples import english_examples
from generator.render.parts.place_names import KIND_TITLES
from generator.render.portal.guide_page import guide_page
from generator.render.renderer import Renderer
from tests.support.cli import chinese_in
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT


@pytest.fixture(scope="module")
def renderer() -> Renderer:
    return Renderer(ROOT / "site_config" / "theme")


@pytest.fixture
def english():
    (language,) = load_languages(ROOT, ["en"])
    with use_language(language):
        yield language


@pytest.mark.usefixtures("english")
def test_a_guide_has_the_headings_and_choices_that_a_file_takes(config, renderer):
    ledger = config.catalogue.versions["finance"][-1]

    rows = Parsed(guide_page(config, ledger, renderer, "", KIND_TITLES).content).rows()

    examples = {row[0]: row[-1] for row in rows}
    assert examples["voucher_number"] == "V-001"
    assert examples["category"] == "Contract income"


def test_every_chinese_example_has_an_english_version(config, english):
    items = (*config.catalogue.latest(), config.catalogue.register)
    examples = {field.example for item in items for field in item.all_fields if chinese_in(field.example)}

    missing = examples - english.terms.keys() - english_examples().keys()

    assert missing == set(), "add them to core/values/english_examples.tsv"

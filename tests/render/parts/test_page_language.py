"""A record's notes have the punctuation of the page's language."""

from __future__ import annotations

import pytest

from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.render.parts.page_language import with_page_punctuation
from tests.support.sample import ROOT


@pytest.mark.parametrize(
    ("note", "shown"), [("Informal：2；Blank：1", "Informal: 2; Blank: 1"), ("废票：2", "废票：2")]
)
def test_an_english_page_has_narrow_marks_between_english_words(note, shown):
    with use_language(load_language(ROOT, "en")):
        assert with_page_punctuation(note) == shown


def test_a_chinese_page_keeps_its_marks():
    assert with_page_punctuation("Informal：2") == "Informal：2"

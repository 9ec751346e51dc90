"""The named punctuation follows the language, also when a text is translated later."""

from __future__ import annotations

from generator.core.language import _, join_clauses, join_list, translate_again, use_language, with_label
from generator.core.language.languages import Language
from generator.core.language.translate import lazy_messages

MESSAGES = {"、": " / ", "{title}：{details}": "{title} : {details}", "首页": "Accueil"}
FRENCH = Language("fr", "Français", MESSAGES, {})


def test_chinese_separates_a_list_and_clauses_differently():
    assert join_list(["甲", "乙"]) == "甲、乙"
    assert join_clauses(["甲", "乙"]) == "甲，乙"


def test_a_catalogue_changes_the_punctuation():
    with use_language(FRENCH):
        assert with_label("A", join_list(["1", "2"])) == "A : 1 / 2"


def test_a_lazy_text_is_translated_with_its_parts():
    with lazy_messages():
        text = with_label("A", join_list([_("Home"), "2"]))

    with use_language(FRENCH):
        assert translate_again(text) == "A : Accueil / 2"

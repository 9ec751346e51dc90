"""The tables of characters: shipped as the libraries draw them."""

from __future__ import annotations

from tests.characters import IN_NAMES, SYLLABLES, TRADITIONAL, draw_in_names, draw_syllables, draw_traditional


def test_the_table_of_traditional_characters_is_what_opencc_says():
    assert TRADITIONAL.read_text(encoding="utf-8") == draw_traditional()


def test_the_table_for_names_is_what_opencc_says():
    assert IN_NAMES.read_text(encoding="utf-8") == draw_in_names()


def test_the_table_of_syllables_is_what_pypinyin_says():
    assert SYLLABLES.read_text(encoding="utf-8") == draw_syllables()

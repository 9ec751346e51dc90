"""Names: a person is known for one whatever characters the name is written with."""

from __future__ import annotations

import pytest

from generator.core.names.find_names import find_names
from generator.privacy.detectors.person_names import is_person, named_persons


@pytest.mark.parametrize("name", ["王某甲", "王䶮", "王𬱖", "䶮某乙", "𬱖某", "李𬱖䶮"])
def test_a_rare_character_hides_no_name(name: str):
    assert is_person(name)


@pytest.mark.parametrize("name", ["王䶮", "李𬱖"])
def test_a_sentence_that_names_somebody_with_a_rare_character_is_reported(name: str):
    assert named_persons(f"资助学生{name},三百元") == [4]


def test_a_place_with_a_rare_character_is_no_person():
    assert named_persons("䶮山村修路") == []


@pytest.mark.parametrize("name", ["欧阳某甲", "拓跋某甲", "颛孙某甲"])
def test_every_detector_knows_a_surname_of_two_characters(name: str):
    assert is_person(name)
    assert named_persons(f"资助学生{name},三百元") == [4]
    assert find_names(f"资助学生{name},三百元") == [(4, 8)]


@pytest.mark.parametrize("text", ["第五期,低保金", "南门广场,慰问", "微生物肥,补助"])
def test_a_word_that_begins_like_a_rare_surname_is_not_a_name(text: str):
    assert named_persons(text) == []
    assert find_names(text) == []

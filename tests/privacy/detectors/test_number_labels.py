"""The words before a number say what kind of number it is."""

from __future__ import annotations

import pytest

from generator.privacy.detectors.number_labels import NumberLabel, label_before


@pytest.mark.parametrize(
    ("text", "label"),
    [
        ("SATELLITE ", NumberLabel.NONE),
        ("LOCALLY ", NumberLabel.NONE),
        ("CELLPHONE ", NumberLabel.PHONE),
        ("WORKPHONENO ", NumberLabel.PHONE),
        ("PHONES ", NumberLabel.PHONE),
        ("他家电话是", NumberLabel.PHONE),
    ],
)
def test_the_middle_of_a_latin_word_does_not_announce_a_phone_number(text: str, label: NumberLabel):
    assert label_before(text, len(text)) is label

"""What an officer is in charge of, and a count of households, are not facts about a named person."""

from __future__ import annotations

import pytest

from generator.privacy.detectors.masking import maskable_hits


@pytest.mark.parametrize(
    ("cells", "is_personal"),
    [
        ([("Name", "Zhou Min"), ("Duties", "Women and disability services")], False),
        ([("姓名", "黎小燕"), ("分工", "低保、残疾人服务")], False),
        ([("Name", "Zhou Min"), ("Note", "Has a disability")], True),
        ([("姓名", "黎小燕"), ("分工", "照顾残疾人张大山")], True),
        ([("", "村里有张大山、李秀英两位老党员。现有低保户23户。")], False),
        ([("", "张大山住在一组。现为低保户。")], True),
    ],
)
def test_a_keyword_is_personal_only_if_it_is_about_the_person(cells, is_personal: bool):
    assert bool(maskable_hits(cells)) == is_personal

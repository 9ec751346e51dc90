"""Privacy lines: every item says in the dictionary what it may show of persons."""

from __future__ import annotations

from dataclasses import replace

from generator.core.values.item import NameDisplay
from generator.render.portal.dictionary_pages import privacy_lines
from tests.support.counties import sample_config


def test_a_list_of_persons_says_how_long_names_show_and_what_stays():
    item = sample_config().catalogue.versions["subsidy"][-1]

    assert dict(privacy_lines(item))["姓名怎样显示"] == "公示期内显示全名；期满只留户数和合计，名单删除"
    kept = replace(item, name_display=NameDisplay(during="mask", after="mask"))
    assert dict(privacy_lines(kept))["姓名怎样显示"] == "公示期内只显示姓氏；期满只显示姓氏"
    assert dict(privacy_lines(item))["遮盖"] == "户主：只显示姓氏（张**）"

"""Places have a Latin name on English pages."""

from pathlib import Path

import pytest

from generator.core.config.translations import load_language, with_usual_title
from generator.core.language import use_language
from generator.core.values.village import Village
from generator.render.parts.place_names import county_title, latin_name, with_scope


@pytest.mark.parametrize(
    ("name", "address", "expected"),
    [
        ("青石村", "qingshi", "Qingshi"),
        ("河心社区", "baiyun-hexin", "Hexin"),
        ("单家村", "shanjia", "Shanjia"),
        ("王村", "v0012", "Wangcun"),
        ("新民村", "qingshi", "Xinmin"),
        ("吕家镇", "lvjia", "Lüjia"),
        ("青石2村", "qingshi-2", "Qingshi 2"),
        ("白云山林场新村", "baiyun", "Bai Yun Shan Lin Chang Xin"),
        ("Willow Village", "willow", "Willow Village"),
        ("示范县", "county", "Shifan County"),
    ],
)
def test_only_an_english_page_spells_a_place_in_latin_letters(name, address, expected):
    assert latin_name(name, address) == name
    with use_language(load_language(Path(__file__).parent, "en")):
        assert latin_name(name, address) == expected


def test_the_usual_english_title_has_the_county_s_latin_name():
    with use_language(with_usual_title(load_language(Path(__file__).parent, "en"), "云岭县")):
        assert county_title("云岭县村（居）务公开", "云岭县").startswith("Yunling ")
        assert county_title("云岭县阳光村务", "云岭县") == "云岭县阳光村务"


def test_only_an_offices_titles_say_whose_records_they_cover():
    places = [Village("a", "甲", "", kind, "t", "t/a") for kind in ("village", "township", "county")]

    titles = [with_scope("更正记录", place) for place in places]

    assert titles == ["更正记录", "更正记录（乡本级）", "更正记录（县本级）"]

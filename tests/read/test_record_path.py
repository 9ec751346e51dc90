"""Record paths: which village, item and period a path names."""

from __future__ import annotations

import pytest

from generator.read.record_path import parse_record_path
from tests.support.counties import sample_config


@pytest.mark.parametrize("root", ["content", "data/public"])
@pytest.mark.parametrize("village", ["qingxi/qingshi", "qingxi/_township", "_county"])
def test_a_path_names_village_item_and_period_wherever_the_content_root_lies(root: str, village: str):
    record = parse_record_path(f"{root}/{village}/finance/2026-03.csv", sample_config())

    assert (record.village, record.name, record.period.text) == (village, "finance", "2026-03")
    assert record.title == "2026年3月 财务收支"


@pytest.mark.parametrize("place", ["content", "content/qingxi", "content/_county/qingshi"])
def test_a_folder_that_is_no_village_is_distinguished_from_one(place: str):
    assert not parse_record_path(f"{place}/finance/2026-03.csv", sample_config()).has_village

"""A village cannot be added again under another of its names."""

from __future__ import annotations

import pytest

from generator.admin.county.init_answers import AnswerError
from generator.admin.county.plan_villages import name_problem, plan_village
from generator.core.values.village import Township, Village
from generator.read.folders.find_files import County
from tests.support.counties import sample_config

QINGSHI = Village(
    "qingshi", "青石村", "999901201000", "village", "qingxi", "qingxi/qingshi", former_names=("红星村",)
)
WILLOW = Village("willow", "Willow Village", "999901202000", "village", "qingxi", "qingxi/willow")
COUNTY = County((Township("qingxi", "清溪镇", "999901000000"),), (QINGSHI, WILLOW), ())


@pytest.mark.parametrize("name", ["青石村", "青石", "Qingshi", "qing shi cun", "Qingshi Village", "Willow"])
def test_another_spelling_of_a_neighbour_is_taken(name: str):
    assert name_problem(name, "qingxi", COUNTY)


@pytest.mark.parametrize("name", ["青石社区", "清石村", "青石岭村", "Qingshi 2", "Willow Community"])
def test_a_similar_name_is_free(name: str):
    assert name_problem(name, "qingxi", COUNTY) == ""


def test_a_form_refuses_a_neighbours_former_name():
    with pytest.raises(AnswerError, match=QINGSHI.code):
        plan_village("Hongxing", "999901209000", "qingxi", COUNTY, sample_config().settings)

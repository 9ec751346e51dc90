"""What holds for one group, one day or some months is not told as if it held for all."""

from __future__ import annotations

import pytest
import yaml

from generator.render.answers.village_answers import item_answers
from generator.render.village.entitlement.calculator import calculator_of, current_standards
from generator.render.village.home_days import home_days
from tests.support.pages.answers import PLAN
from tests.support.pages.drawing import SmallCounty


def plan(county: SmallCounty, stem: str, title: str, entity: str, *groups: str) -> None:
    cells = yaml.safe_load(PLAN) | {"名称": title, "主体": entity}
    if groups:
        cells["各组分配"] = [{"组": groups[0], "份额": cells["份额总数"], "金额": cells["成员分配"]}]
    county.put(f"distribution/{stem}.yaml", yaml.safe_dump(cells, allow_unicode=True))


@pytest.mark.parametrize(
    ("title", "entity", "groups", "name"),
    [("分配方案", "村集体", ["二组"], "二组"), ("上湾分配方案", "组级集体", [], "组级集体，上湾分配方案")],
)
def test_a_village_s_only_plan_says_whose_it_is(county: SmallCounty, title, entity, groups, name):
    plan(county, "2025", title, entity, *groups)
    book = county.book()

    (card,) = calculator_of(book, *current_standards(book)).cards

    assert home_days(book)[0].line.title == f"发分红，每份 50 元（{name}）"
    assert {answer.span for answer in item_answers(book, "distribution")} == {f"2025年（{name}）"}
    assert card.title.endswith(f"{name}）")
    assert card.title.count("集体") == 1


def test_the_plans_of_two_groups_answer_under_their_own_names(county: SmallCounty):
    plan(county, "2025--a", "三组分配方案", "组级集体", "三组")
    plan(county, "2025--b", "一组分配方案", "组级集体", "一组")

    spans = {answer.span for answer in item_answers(county.book(), "distribution")}

    assert spans == {"2025年（三组分配方案）", "2025年（一组分配方案）"}

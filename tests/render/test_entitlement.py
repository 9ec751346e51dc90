"""我家该得多少: the published standards are readable, and marked for calculation only where that is sure."""

from __future__ import annotations

import re
from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.core.values.finding import SetupError
from generator.render.templating.own_assets import PACKAGE_THEME
from generator.render.village.entitlement.calculator import calculator_script
from tests.support.counties import with_copied_schemas
from tests.support.pages.drawing import SmallCounty, draw, open_village, page_at
from tests.support.pages.parsing import Parsed
from tests.support.sample import ROOT

PLAN = (ROOT / "content/qingxi/qingshi/distribution/2025.yaml").read_text("utf-8")
OLD = (
    "编号,项目,对象,标准,单位,文件,咨询\n"
    "B01,高龄津贴,80 至 89 周岁,50.00,月,,县民政局\nB02,地力补贴,农户,110.00,亩,,\n"
)


def village_page(county: SmallCounty, plan: str, as_of: date = date(2026, 10, 20)) -> Parsed:
    county.put("distribution/2025.yaml", plan)
    return Parsed(page_at(county.site(as_of), "entitlement/").content)


def county_page(county: SmallCounty, **tables: str) -> Parsed:
    for name, text in tables.items():
        county.write(f"content/_county/subsidy_standard/{name[1:]}.csv", text)
    return Parsed(page_at(draw(open_village(load_config(county.root), "county")), "entitlement/").content)


def test_the_dividend_is_readable_with_its_day_and_source_and_is_no_promise(sites):
    page = Parsed(page_at(sites["qingshi"], "entitlement/").content)

    assert page.values("data-rate") == ["50.00"]
    for words in ("每份 50 元", "2026年10月25日起", "转入成员本人账户", "2025年 收益分配", "不是承诺"):
        assert words in page.text
    assert "往年" not in page.text


def test_the_plan_s_own_page_calculates_and_prints_its_text_once(sites):
    page = Parsed(page_at(sites["qingshi"], "distribution/2025/").content)

    assert page.values("data-rate") == ["50.00"]
    assert page.text.count("转入成员本人账户") == 1


def test_a_plan_that_is_held_back_gives_no_figure_and_no_older_plan_stands_in(county: SmallCounty):
    county.put("distribution/2024.yaml", PLAN.replace("2025", "2024").replace("2026", "2025"))

    page = village_page(county, PLAN.replace('每份分配: "50.00"', '每份分配: "五十"'))

    assert page.values("data-rate") == []
    assert "待更正" in page.text


def test_next_year_s_standard_does_not_replace_this_year_s(county: SmallCounty):
    page = county_page(county, y2026=OLD, y2027=OLD.replace("110.00", "120.00"))

    assert page.values("data-rate") == ["110.00"]


@pytest.mark.parametrize(
    ("name", "old", "new", "key"),
    [
        ("subsidy_standard", "age_from: 年龄起", "age_from: 对象", "entitlement.age_from"),
        ("distribution", "show: [说明]", "show: [说名]", "entitlement.show"),
        ("homesteads", "show: [窗口,", "show: [窗户,", "guides.apply.rows.show"),
    ],
)
def test_a_wrong_declaration_is_one_set_up_error(
    county: SmallCounty, name: str, old: str, new: str, key: str
):
    path = with_copied_schemas(county.root) / f"schemas/{name}.yaml"
    text = path.read_text("utf-8")
    path.unlink()
    path.write_text(text.replace(old, new), "utf-8")

    with pytest.raises(SetupError) as error:
        load_config(county.root)

    assert f"{name}.yaml" in str(error.value)
    assert key in str(error.value)


def test_a_new_year_s_standards_name_what_only_the_last_year_has(county: SmallCounty):
    text = county_page(county, _2025=OLD, _2026=OLD.replace("地力补贴", "种粮补贴")).text

    assert "只在2025年的表里的" in text
    assert "2026年的表里没有：地力补贴。" in text


def test_two_standards_of_one_name_that_both_fit_are_not_left_to_be_added(county: SmallCounty, browser):
    county.write(
        "content/_county/subsidy_standard/2026.csv",
        "编号,项目,对象,标准,单位,文件,咨询,年龄起,年龄止\n"
        "B1,基础养老金,居民,163,月,,,60,\nB2,基础养老金,居民,168,月,,,65,\n",
    )
    content = page_at(draw(open_village(load_config(county.root), "county")), "entitlement/").content
    sentences = {}
    with browser.new_context() as context:
        page = context.new_page()
        page.set_content(content)
        page.add_script_tag(path=PACKAGE_THEME / "assets/format.js")
        page.add_script_tag(content=calculator_script().content.decode())
        for age in ("64", "66"):
            page.get_by_label("多少周岁？").fill(age)
            sentences[age] = page.locator(".typed p").all_inner_texts()
        total = page.locator("[data-bill] .big").inner_text()

    assert len(sentences["64"]) == 1
    assert "163" in sentences["64"][0]
    assert len(sentences["66"]) == 3
    assert "有 2 条标准都对得上，不要直接相加" in sentences["66"][0]
    assert total == "—"


def test_an_english_page_gives_the_ages_of_a_rate_whose_words_are_chinese(county: SmallCounty):
    table = "编号,项目,对象,标准,单位,文件,咨询,年龄起,年龄止\nB1,高龄津贴,老年居民,50,月,,,81,89\n"

    with use_language(load_language(ROOT, "en")):
        text = county_page(county, y2026=table).text

    assert re.search(r"81\D+89\D+老年居民", text)

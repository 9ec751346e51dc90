"""Any subsidy is filed under its own name, and shows names only if that name is harmless."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.values.schemes import slug_of, spelt_name
from tests.support.counties import written
from tests.support.git.first_records import VILLAGE, NewCounty
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

PAID = "姓名,组,金额\n张大山,一组,500\n李秀英,二组,350\n"
LAST_IS_SUM = "name,amount\n陈某丙,400\n孙某丁,500\n扎西卓玛,900\n"
TOTALS = "补贴项目,户数,金额\n稻谷补贴,20,1000\n农村低保,3,234\n"
PLACE = ("--village", "柳树村", "--item", "subsidy", "--period", "2026Q3")


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    return NewCounty(tmp_path)


def display(county: NewCounty, text: str, *options: str, name: str = "名单") -> str:
    file = county.root.parent / f"{name}.csv"
    file.write_text(text, "utf-8")
    return county.run("import", "--display", str(file), *PLACE, *options)


def site_text(county: NewCounty, pattern: str = "**/*.*") -> str:
    county.commit()
    county.run("build")
    return "".join(path.read_text("utf-8", "replace") for path in county.root.glob(f"site/liushu/{pattern}"))


def lists(county: NewCounty) -> list[Path]:
    return sorted(county.root.parent.glob("county-private/content/**/*.csv"))


@pytest.mark.parametrize(
    ("name", "title", "options", "expected"),
    [
        ("名单", "柳树村村委会关于2026年油菜种植补贴发放的公示", (), "油菜种植补贴：承诺已写好，姓名"),
        ("名单", "", ("--slug", "HIV care"), "Hiv care：承诺已写好，网上只有合计"),
        ("名单", "", ("--slug", "farmland-b"), "耕地地力保护补贴（B）：承诺已写好，姓名"),
        ("名单", "HIV support recipients", (), "Hiv support：承诺已写好，网上只有合计"),
        ("名单", "失能老人高龄津贴发放表", (), "失能老人高龄津贴：承诺已写好，网上只有合计"),
        ("名单", "低保户电费补贴发放表", (), "低保户电费补贴：承诺已写好，网上只有合计"),
        ("名单", "柳树村农村低保金发放表", (), "低保：承诺已写好，姓名"),
    ],
)
def test_a_list_takes_the_name_that_it_states(county: NewCounty, name, title, options, expected):
    assert f"第三季度 {expected}" in display(county, f"{title}\n{PAID}", *options, name=name)


@pytest.mark.parametrize(
    ("name", "title", "slug"),
    [
        ("sheep_subsidy_Q3", "", "sheep"),
        ("list", "Goat subsidy\n", "goat"),
        ("list", "scheme: Old-age allowance\n", "old-age"),
    ],
)
def test_a_given_slug_is_the_address_of_a_list_with_a_latin_name(county: NewCounty, name, title, slug):
    display(county, title + PAID, "--slug", slug, name=name)

    assert [path.stem for path in lists(county)] == [f"2026Q3--{slug}"]


def test_a_harmless_slug_does_not_hide_a_sensitive_name(county: NewCounty):
    display(county, f"scheme: Cancer care\n{PAID}", "--slug", "goat")

    assert [spelt_name(path.stem.partition("--")[2]) for path in lists(county)] == ["Cancer care"]


def test_a_stored_scheme_keeps_the_name_that_its_file_gave_it(county: NewCounty):
    slug = f"sheep-{slug_of('Sheep subsidy', {})}"
    stored = "编号,组,户主,数量,单位,标准,金额,备注\n001,,田某甲,,,,700.00,\n"
    county.write(f"../county-private/content/qingxi/liushu/subsidy/2026Q2--{slug}.csv", stored)

    display(county, PAID, "--slug", "sheep", name="sheep_subsidy_Q3")

    assert [path.stem for path in lists(county)] == [f"2026Q2--{slug}", f"2026Q3--{slug}"]


def test_a_column_that_the_product_proves_is_read_and_one_that_is_left_out_is_named(county: NewCounty):
    table = "姓名,茶园面积,标准,金额,发放日期\n岩某温,2,300,600,2026-09-15\n"

    summary = display(county, table, "--slug", "tea")

    assert "岩某温,2,亩,300.00,600.00" in lists(county)[0].read_text("utf-8")
    assert "「发放日期」列" in summary


def test_a_doubtful_person_or_amount_is_never_guessed(county: NewCounty):
    table = "姓名,茶园面积,标准,金额;岩某温,2,300元/亩,600;玉某香,3,300元/亩,990"
    file = county.write("名单.csv", table.replace(";", "\n"))

    assert county.run("import", str(file), *PLACE, code=1).count("错误：") == 1


def test_a_lower_case_slug_shows_names_only_once_the_county_lists_it(county: NewCounty):
    display(county, PAID, "--slug", "hiv-care")
    assert "张大山" not in site_text(county)

    settings = (county.root / "site_config/county.yaml").read_text("utf-8")
    county.write("site_config/county.yaml", f"{settings}\nsubsidies: [HIV care]\n")
    assert "张大山" in site_text(county)

    for slug in ("hiv-care", "HIV care"):
        display(county, PAID.replace("350", "360"), "--slug", slug, "--replace")
    assert len(lists(county)) == 1


def test_a_list_that_is_stored_under_a_plain_slug_keeps_its_address(county: NewCounty):
    schema = (county.root / "schemas/subsidy.yaml").read_text("utf-8")
    county.write("schemas/subsidy.yaml", schema.replace("  schemes:\n", "  schemes:\n    canji: 春风补助\n"))
    display(county, PAID, "--slug", "canji")
    county.write("schemas/subsidy.yaml", schema)

    display(county, PAID.replace("350", "360"), "--slug", "canji", "--replace")

    assert [path.stem for path in lists(county)] == ["2026Q3--canji"]
    assert "张大山" not in site_text(county)


def test_an_item_with_a_closed_list_of_schemes_refuses_an_unfamiliar_slug(county: NewCounty):
    file = county.write("../名单.csv", PAID)
    place = ("--village", "柳树村", "--item", "welfare_list", "--period", "2026-08", "--slug", "hiv")

    assert "sheet-scheme-unknown" in county.run("import", "--display", str(file), *place, code=1)


def test_a_list_of_several_schemes_becomes_one_for_each_numbered_anew(county: NewCounty):
    display(county, "姓名,补贴项目,金额\n张大山,高龄津贴,50\n张大山,稻谷补贴,70\n李秀英,高龄津贴,60\n")

    assert {path.stem: path.read_text("utf-8").split()[1:] for path in lists(county)} == {
        "2026Q3--elderly": ["001,,张大山,,,,50.00,", "002,,李秀英,,,,60.00,"],
        "2026Q3--paddy-rice": ["001,,张大山,,,,70.00,"],
    }


@pytest.mark.parametrize(
    ("file", "old", "new"),
    [
        ("schemas/subsidy.yaml", "open_schemes: {}", "open_schemes: {harmless: [油菜, 种植]}"),
        ("schemas/vocabulary/subsidy.yaml", " 咖啡,", ""),
    ],
)
def test_a_county_that_shortens_the_harmless_words_hides_names(
    county: NewCounty, file: str, old: str, new: str
):
    written(county.root, file, (ROOT / file).read_text("utf-8"))
    assert "承诺已写好，姓名" in display(county, PAID, name="咖啡种植补贴")

    county.write(file, (county.root / file).read_text("utf-8").replace(old, new))

    assert "张大山" not in site_text(county)


def test_a_county_with_a_closed_list_of_schemes_refuses_another(county: NewCounty):
    schema = (county.root / "schemas/subsidy.yaml").read_text("utf-8")
    county.write("schemas/subsidy.yaml", schema.replace("  open_schemes: {}\n", ""))
    file = county.write("名单.csv", "姓名,组,补贴项目,金额\n张大山,一组,油菜补贴,50\n")

    assert "sheet-scheme-unknown" in county.run("import", "--display", str(file), *PLACE, code=1)


def test_monthly_sums_are_never_published_as_a_quarter_s(county: NewCounty):
    output = display(county, PAID.replace("金额", "月保障金额"), "--as-of", "2026-08-20", name="低保名单")

    assert "sheet-monthly-roll" in output
    assert [path.parts[-2:] for path in lists(county)] == [("welfare_list", "2026-08--dibao.csv")]


def test_fine_rates_and_committed_totals_are_shown_as_written(county: NewCounty):
    display(county, "姓名,面积,标准,金额\n张大山,2.125,75.6213,160.70\n", name="稻谷补贴")
    county.write(f"{VILLAGE}/subsidy/2026Q3.csv", TOTALS)

    shown = site_text(county, "subsidy*/*/index.html")

    assert [figure for figure in (">2.125亩<", ">75.6213<", "1,234") if figure not in shown] == []


@pytest.mark.parametrize(
    ("options", "code"),
    [(("--against", "1800"), 0), (("--against", "1700"), 1)],
)
def test_a_possible_total_is_settled_by_the_payment_or_an_english_answer(county: NewCounty, options, code):
    file = county.write("../list.csv", LAST_IS_SUM)

    output = county.run("import", "--display", str(file), *PLACE, "--slug", "farmland", *options, code=code)

    assert ("sheet-row-doubt" if code else "1,800") in output


def test_a_name_among_totals_is_an_error_without_the_hook_too(county: NewCounty):
    county.write(f"{VILLAGE}/subsidy/2026Q3.csv", TOTALS.replace("农村低保", "张大山"))

    assert "private-person-list" in county.run("check", code=1)

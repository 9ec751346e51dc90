"""One import sorts a township's export into batches, and counts no payment twice."""

from __future__ import annotations

import csv
import re
from decimal import Decimal
from pathlib import Path

import pytest

from generator.core.values.schemes import slug_of
from tests.support.git.first_records import NewCounty

pytestmark = pytest.mark.slow

EXPORT = """清溪镇2026年一卡通发放明细
序号,村,组,姓名,补贴项目,所属月份,发放类型,批次,金额
1,柳树村,一组,田某甲,高龄津贴,2026-07,正常,1,50
2,柳树村,一组,向某乙,高龄津贴,2026-07,正常,1,100
3,柳树村,一组,田某甲,高龄津贴,2026-08,正常,1,50
4,柳树村,二组,冉某丙,高龄津贴,2026-08,补发,1,70
5,柳树村,一组,向某乙,高龄津贴,2026-08,追回,1,-100
6,竹园村,一组,白某丁,稻谷补贴,2026-08,正常,1,330
7,竹园村,一组,白某丁,稻谷补贴,2026-08,正常,2,220
合计,,,,,,,,720
"""
ROWS = "组,姓名,金额;一组,田某甲,50;二组,向某乙,100"
MIXED = "柳树村2026年8月{}发放表;姓名,补贴项目,人数,金额;田某甲,高龄津贴,1,50;向某乙,农村低保金,2,760"
QUARTER = ("--period", "2026Q3")


@pytest.fixture
def county(tmp_path: Path) -> NewCounty:
    return NewCounty(tmp_path)


def take(county: NewCounty, text: str, *options: str, code: int = 0) -> list[str]:
    """Import a sheet whose lines end in semicolons, and return the codes of its findings."""
    file = county.write("../名单.csv", text.replace(";", "\n"))
    return re.findall(r"\[([a-z-]+)\]$", county.run("import", "--display", file, *options, code=code), re.M)


def elderly(time: str, rows: str = ROWS, kind: str = "发放") -> str:
    return f"柳树村2026年{time}高龄津贴{kind}名单;{rows}"


def totals(county: NewCounty, folder: str = "liushu/subsidy") -> dict[str, Decimal | int]:
    files = county.root.parent.glob(f"county-private/content/qingxi/{folder}/*.csv")
    tables = {file.stem: csv.DictReader(file.read_text("utf-8-sig").splitlines()) for file in files}
    return {stem: sum(Decimal(row["金额"]) for row in rows) for stem, rows in tables.items()}


def test_an_export_becomes_its_batches_and_a_second_import_changes_nothing(county: NewCounty):
    county.run("new-village", "qingxi", "zhuyuan", "竹园村", "999901202000")

    assert take(county, EXPORT) == []
    county.commit()
    assert take(county, EXPORT) == []

    assert not county.git("status", "--porcelain")
    assert totals(county, "zhuyuan/subsidy") == {"2026-08--paddy-rice": 330, "2026-08--paddy-rice-2": 220}
    assert totals(county) == {
        "2026-07--elderly": 150,
        "2026-08--elderly": 50,
        "2026-08--supplementary--elderly": 70,
        "2026-08--recovered--elderly": 100,
    }


def test_an_unknown_village_is_reported_once_and_nothing_is_stored(county: NewCounty):
    assert take(county, EXPORT, code=1) == ["sheet-village-unknown"]
    assert totals(county) == {}


@pytest.mark.parametrize(
    ("sheet", "options", "expected"),
    [
        (elderly("7月"), ("--slug", "2"), {"2026-07--elderly-2": 150}),
        (
            elderly("7月", "姓名,类型,金额;田某甲,正常,50;向某乙,追回,20", "发放及追回"),
            (),
            {"2026-07--elderly": 50, "2026-07--recovered--elderly": 20},
        ),
        (elderly("第三季度", "姓名,发放月份,月数,金额;田某甲,9月,3,150"), (), {"2026Q3--elderly": 150}),
        (
            "村,姓名,补贴项目,年度,月份,金额;柳树村,田某甲,高龄津贴,2026,7,50;柳树村,向某乙,稻谷补贴,2025,,330",
            (),
            {"2026-07--elderly": 50, "2025--paddy-rice": 330},
        ),
        (elderly("7月", kind="补发"), (), {"2026-07--supplementary--elderly": 150}),
        (elderly("第三季度", "姓名,发放日期,金额;田某甲,2026-09-15,150"), (), {"2026Q3--elderly": 150}),
        (elderly("第三季度", "姓名,月份,金额;田某甲,7-9月,150;向某乙,9月,50"), (), {"2026Q3--elderly": 200}),
        (
            elderly("8月", "姓名,月份,金额,备注;田某甲,8,50,;田某甲,6,40,补发"),
            (),
            {"2026-08--elderly": 50, "2026-08--supplementary--elderly": 40},
        ),
    ],
)
def test_a_list_is_stored_as_the_batch_that_it_states(county: NewCounty, sheet, options, expected):
    take(county, sheet, *options)

    assert totals(county) == expected


@pytest.mark.parametrize(
    ("sheet", "options", "finding"),
    [
        (elderly("10月", "姓名,类型,金额;田某甲,正常,50;向某乙,扣回,20"), (), "sheet-recovery-unclear"),
        (
            elderly("", "姓名,发放日期,金额;田某甲,2026-08-15,50;向某乙,2026-08-15,90"),
            QUARTER,
            "sheet-span-shorter",
        ),
        (elderly("第三季度", kind="第二批"), (), "sheet-batch-repeated"),
        (f"柳树村2026年第三季度敬老补贴名单;{ROWS}", (), "sheet-batch-repeated"),
        (elderly("10月", "组,姓名,金额;一组,田某甲,151", "追回"), (), "sheet-recovery-larger"),
        (elderly("10月", "组,姓名,金额;一组,田某甲,10;一组,向某乙,-20", "追回"), (), "sheet-recovery-signs"),
        (elderly("10月", "姓名,月份,金额;田某甲,10,50;向某乙,11,60"), (), "sheet-period-conflict"),
        (elderly("第四季度", "姓名,月份,金额;田某甲,10,50;向某乙,,60"), (), "sheet-period-row"),
        ("柳树村2026年10月补贴发放表;组,姓名,金额;一组,田某甲,-10", (), "sheet-batch-unnamed"),
    ],
)
def test_a_doubtful_batch_gets_one_error_and_changes_nothing(county: NewCounty, sheet, options, finding):
    take(county, elderly("第三季度"))

    output = take(county, sheet, *options, code=1)

    assert [code for code in output if code not in ("sheet-remarks-unread", "sheet-heading-left")] == [
        finding
    ]
    assert totals(county) == {"2026Q3--elderly": 150}


def test_a_supplement_is_added_if_the_total_that_was_paid_includes_it(county: NewCounty):
    sheet = "柳树村2026年5月低保名单;户主,月保障金,分类施保金（元）;田某甲,760,90;向某乙,430,0;合计,1190,90"

    assert take(county, sheet, code=1) == ["sheet-column-matters"]
    assert take(county, sheet, "--against", "1280") == []
    assert totals(county, "liushu/welfare_list") == {"2026-05--dibao": 1280}


@pytest.mark.parametrize(("answer", "code"), [((), 1), (("--against", "10"), 0)])
def test_a_negative_amount_without_a_label_needs_a_proof_or_an_answer(county: NewCounty, answer, code: int):
    take(county, elderly("第三季度"))

    codes = take(county, elderly("10月", "组,姓名,金额;一组,田某甲,-10;一组,向某乙,20"), *answer, code=code)

    assert ("sheet-recovery-by-sign" in codes) == ("--row" not in answer)


def test_welfare_that_is_stored_from_its_own_file_is_not_added_again(county: NewCounty):
    take(county, "柳树村2026年8月发放表;姓名,补贴项目,金额;向某乙,低保,760;冉某丙,特困供养,900")

    assert take(county, MIXED.format("补贴"), "--map", "welfare:names=show", code=1) == [
        "sheet-batch-overlap"
    ]


def test_welfare_rows_get_their_own_list_after_one_confirmation(county: NewCounty):
    sheet = MIXED.format("低保和高龄津贴").replace("农村低保金", "农村低保金")
    assert take(county, sheet, code=1) == ["sheet-welfare-names"]
    assert totals(county, "*/*") == {}

    take(county, sheet, "--map", "welfare:names=show")
    take(county, sheet.replace("8月", "9月"))

    assert totals(county, "liushu/welfare_list") == {"2026-08--dibao": 760, "2026-09--dibao": 760}
    assert totals(county) == {"2026-08--elderly": 50, "2026-09--elderly": 50}


def test_a_list_of_an_earlier_release_is_corrected_at_its_own_address(county: NewCounty):
    name = "低保"
    stem = f"2026Q3--{slug_of(name, {})}"
    stored = "编号,组,户主,数量,单位,标准,金额,备注\n001,,向某乙,,,,700.00,\n"
    county.write(f"../county-private/content/qingxi/liushu/subsidy/{stem}.csv", stored)
    export = f"柳树村补贴发放表;姓名,补贴项目,金额;田某甲,高龄津贴,50;向某乙,{name},760"

    take(county, export, *QUARTER, "--replace")

    assert totals(county, "*/*") == {stem: 760, "2026Q3--elderly": 50}


def test_a_new_latin_scheme_gets_a_plain_address_and_the_year_of_its_rows(county: NewCounty):
    take(county, "柳树村补贴发放表;姓名,补贴项目,年度,金额;向某乙,HIV care,2026,760")

    assert list(totals(county)) == ["2026--hiv-care"]


def test_a_later_batch_takes_the_slug_of_its_stored_scheme(county: NewCounty):
    slug = slug_of("Roof repair", {})
    stored = "编号,组,户主,数量,单位,标准,金额,备注\n001,,田某甲,,,,700.00,\n"
    county.write(f"../county-private/content/qingxi/liushu/subsidy/2026Q2--{slug}.csv", stored)

    take(county, "柳树村补贴发放表;姓名,补贴项目,金额;向某乙,Roof repair,760", *QUARTER)

    assert totals(county) == {f"2026Q2--{slug}": 700, f"2026Q3--{slug}": 760}


@pytest.mark.parametrize("name", ["Grain subsidy 2", "油菜补贴"])
def test_a_name_that_no_plain_slug_can_spell_is_encoded(county: NewCounty, name: str):
    take(county, f"柳树村补贴发放表;姓名,补贴项目,金额;向某乙,{name},760", *QUARTER)

    assert list(totals(county)) == [f"2026Q3--{slug_of(name, {})}"]


def test_a_payment_date_does_not_replace_the_given_period(county: NewCounty):
    take(county, elderly("", "姓名,发放日期,金额;田某甲,2026-09-15,150"), *QUARTER)

    assert totals(county) == {"2026Q3--elderly": 150}


@pytest.mark.parametrize(("stated", "is_reported"), [("7月", True), ("第三季度", False)])
def test_a_given_period_that_the_sheet_narrows_is_reported(county: NewCounty, stated: str, is_reported: bool):
    codes = take(county, elderly(stated), *QUARTER)

    assert ("sheet-option-unused" in codes) == is_reported


def test_a_summary_by_group_is_imported_with_the_scheme_in_its_title(county: NewCounty):
    sheet = "柳树村2026年第三季度稻谷补贴分组汇总表\n组别,户数,金额\n一组,10,500\n二组,12,700\n"

    for name in ("稻谷补贴", "高龄津贴", "稻谷补贴"):
        county.run("import", county.write("../汇总.csv", sheet.replace("稻谷补贴", name)))

    stored = "".join(file.read_text("utf-8") for file in county.root.glob("content/*/*/subsidy_totals/*"))
    assert (stored.count("稻谷补贴"), stored.count("高龄津贴")) == (2, 2)


def stored(county: NewCounty, name: str, *columns: str) -> list[str]:
    file = county.root.parent / f"county-private/content/qingxi/liushu/{name}.csv"
    rows = csv.DictReader(file.read_text("utf-8-sig").splitlines())
    return [",".join(row[column] for column in columns) for row in rows]


@pytest.mark.parametrize(
    ("rate", "area", "expected", "findings"),
    [
        ("100元/人/月", "0", "月,100.00", []),
        ("100", "", ",100.00", []),
        ("100元/月", "1", "亩,", ["sheet-rate-left"]),
    ],
)
def test_each_scheme_of_an_export_has_its_own_unit(county: NewCounty, rate, area, expected, findings):
    sheet = "柳树村2026年8月发放表;姓名,补贴项目,补贴标准,面积(亩),金额;向某乙,稻谷补贴,95元/亩,2,190"

    assert take(county, f"{sheet};田某甲,高龄津贴,{rate},{area},100") == findings
    assert stored(county, "subsidy/2026-08--elderly", "单位", "标准") == [expected]
    assert stored(county, "subsidy/2026-08--paddy-rice", "单位", "标准") == ["亩,95.00"]


def test_welfare_rows_keep_the_number_of_people_covered(county: NewCounty):
    rows = "姓名,补贴项目,面积(亩),保障人数,金额;向某乙,稻谷补贴,2,,190;田某甲,农村低保,,3,760"

    assert take(county, f"柳树村2026年8月发放表;{rows}", "--map", "welfare:names=show") == []
    assert stored(county, "welfare_list/2026-08--dibao", "保障人数") == ["3"]


def test_last_month_s_title_replaces_no_list_unless_the_period_is_given(county: NewCounty):
    take(county, elderly("7月", "姓名,发放日期,金额;田某甲,2026-07-10,50"))
    stale = elderly("7月", "姓名,发放日期,金额;田某甲,2026-08-10,60")

    assert take(county, stale, "--replace", code=1) == ["sheet-batch-dates"]
    assert totals(county) == {"2026-07--elderly": 50}
    take(county, stale, "--period", "2026-07", "--replace")
    assert totals(county) == {"2026-07--elderly": 60}
    assert take(county, stale) == []


def test_a_further_payment_without_a_label_is_told_how_to_get_one(county: NewCounty):
    take(county, elderly("7月"))
    file = county.write("../名单.csv", elderly("7月", "组,姓名,金额;一组,吴某山,380").replace(";", "\n"))

    printed = county.run("import", "--display", file, code=1)

    assert all(words in printed for words in ["写上「第二批」", "2 行（其中有二组的）"])


def test_a_typed_slug_keeps_both_lists_of_equal_rows_with_a_warning(county: NewCounty):
    take(county, elderly("第三季度"))

    output = take(county, f"柳树村2026年第三季度稻谷补贴名单;{ROWS}", "--slug", "paddy-rice")

    assert output == ["sheet-batch-alike"]
    assert totals(county) == {"2026Q3--elderly": 150, "2026Q3--paddy-rice": 150}

"""A list's units, amounts and groups are stated, proved or asked for, in imports and in commits."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.list_commitment import commitment_of
from generator.core.values.table import Table
from generator.importer.import_results import ImportReport
from generator.read.tables.committed_table import read_committed
from generator.read.tables.saved_table import SavedTable
from generator.read.tables.table_reader import TableReader
from generator.subjects.subsidies.batch import scheme_key
from tests.support.importer.columns import LAND, LIST, column, imported, rows_of, stops
from tests.support.importer.making import Rows, xlsx
from tests.support.importer.outcomes import put, reported_codes, sample_item

MONTH = "石桥村2026年10月高龄津贴发放花名册"
WELFARE = "石桥村2026年第四季度低保公示"
HEADER = "序号,姓名,金额"
PER_PERSON_AND_MONTH = "户主,保障人口,标准（元/月、人）;田某甲,3,400;李某乙,1,520"


def committed(title: str, sheet: str) -> SavedTable:
    text = "\n".join((title, *sheet.split(";"))) + "\n"
    reader = TableReader(sample_item("subsidy").schema, hides_values=True)
    return read_committed(text, "2026Q4--farmland.csv", reader)


def both(sheet: str, name: str) -> list[str]:
    """Return a column as it is imported, after checking that a commit reads the same without errors."""
    report = imported(LAND, sheet)
    saved = committed(LAND, sheet)
    assert stops(report) == []
    assert [finding.code for finding in saved.findings if finding.is_error] == []
    assert list(saved.columns[name]) == column(report, name)
    return column(report, name)


def answered(title: str, sheet: str, **constants: str) -> ImportReport:
    return put(("表.xlsx", xlsx([[title], *rows_of(sheet)])), confirmed=ColumnMapping(constants=constants))


def workbook(**sheets: str) -> ImportReport:
    pages: dict[str, Rows] = {name: [[LAND], *rows_of(sheet)] for name, sheet in sheets.items()}
    first = next(iter(pages))
    return put(("表.xlsx", xlsx(pages.pop(first), sheet=first, more=pages)))


@pytest.mark.parametrize(
    ("headings", "unit"),
    [
        ("人口或亩数,单价", ""),
        ("数量,标准（元/人/月）", ""),
        ("面积,标准（元/人）", ""),
        ("人口或亩数,标准（元/人）", "人"),
        ("数量,标准（元/亩）", "亩"),
    ],
)
def test_a_quantity_has_the_one_unit_that_the_headings_leave(headings: str, unit: str):
    assert both(f"姓名,{headings},金额;田某甲,4,280,1120;李某乙,2,280,560", "单位") == [unit, unit]


def test_a_column_may_choose_the_unit_of_each_row():
    sheet = "姓名,计算方式,人口或亩数,单价,金额;田某甲,按人口,4,280,1120;李某乙,按亩数,2.5,100,250"

    assert both(sheet, "单位") == ["人", "亩"]


@pytest.mark.parametrize(
    "sheet",
    [
        "姓名,人数,月数,标准,金额;田某甲,3,3,50,450;李某乙,2,2,50,200",
        "姓名,面积,年限,单价,金额;田某甲,4.5,2,50,450;李某乙,2,2,50,200",
        "姓名,面积,标准（元/户）,金额;田某甲,3,450,450;李某乙,2,200,200",
    ],
)
def test_a_rate_that_is_not_for_one_unit_of_the_quantity_is_left_out(sheet: str):
    assert (both(sheet, "标准"), both(sheet, "金额")) == (["", ""], ["450.00", "200.00"])


def test_a_lump_sum_has_no_quantity():
    assert both("姓名,数量,单价,金额;田某甲,4,280,1120;李某乙,0,0,500", "数量") == ["4", ""]


def test_a_wrong_amount_is_still_found_beside_a_second_quantity():
    report = imported(WELFARE, "户主,保障人数,月数,标准（元/人/月）,金额;田某甲,3,3,50,450;李某乙,2,3,50,330")

    assert "product" in reported_codes(report)


def test_given_months_are_multiplied_by_the_people():
    report = answered(WELFARE, PER_PERSON_AND_MONTH, 数量="3", 单位="月")

    assert (stops(report), column(report, "金额")) == ([], ["3600.00", "1560.00"])


def test_a_list_of_one_month_needs_no_number_of_months():
    report = imported(MONTH, PER_PERSON_AND_MONTH)

    assert (stops(report), column(report, "金额")) == ([], ["1200.00", "520.00"])


@pytest.mark.parametrize(
    ("title", "sheet", "stop"),
    [
        (LIST, "户主,月数,标准（元/人/月）;田某甲,3,50", "C2:sheet-amount-meaning"),
        (LIST, "姓名,家庭人口,月数,补助标准;田某甲,2,3,50", "B2:sheet-column-matters"),
        (WELFARE, "户主,保障人数,月数,保障标准;田某甲,2,3,50", "D2:sheet-amount-meaning"),
    ],
)
def test_no_amount_is_computed_while_a_factor_is_in_doubt(title: str, sheet: str, stop: str):
    assert stops(imported(title, sheet)) == [stop]


def register(first: str, second: str) -> str:
    return f"{first};{HEADER};1,田某甲,330;2,李某乙,495;合计,,825;{second};{HEADER};1,王某丙,275;合计,,275"


@pytest.mark.parametrize(
    ("caption", "first", "second"),
    [("组别：{}", "上湾", "下湾"), ("填报单位：石桥村{}", "3社", "4社"), ("{} (seal)", "Group 1", "Group 2")],
)
def test_each_block_has_the_group_of_its_caption(caption: str, first: str, second: str):
    assert both(register(caption.format(first), caption.format(second)), "组") == [first, first, second]


def test_a_caption_may_state_the_usual_units():
    assert both(register("一组", "二组,,单位：元"), "组") == ["一组", "一组", "二组"]


def test_a_block_without_a_caption_has_no_group():
    assert both(register("一组", ""), "组") == ["一组", "一组", ""]


def test_a_caption_that_may_say_more_than_a_group_is_asked_about():
    assert "7:sheet-row-unplaced" in stops(imported(LAND, register("一组", "后山那边")))


def test_a_commitment_that_was_made_without_the_captions_groups_still_binds():
    schema = sample_item("subsidy").schema
    salt = "00" * 32

    def table(groups: Sequence[str], inferred: Sequence[str] = ()) -> Table:
        texts = {field.name: ["", ""] for field in schema.fields}
        texts |= {"组": list(groups), "户主": ["田某甲", "李某乙"], "金额": ["1.00", "2.00"]}
        values: dict[str, list[object]] = {
            name: [text or None for text in text] for name, text in texts.items()
        }
        values["金额"] = [Decimal("1.00"), Decimal("2.00")]
        return Table(schema, values=values, texts=texts, lines=[2, 3], inferred=frozenset(inferred))

    commitment = commitment_of(table(["", ""]), salt)
    inferred = sorted(committed(LAND, register("一组", "二组")).inferred)

    assert commitment.binds(table(["一组", "二组"], inferred), salt)
    assert not commitment.binds(table(["一组", "二组"]), salt)


def test_an_end_mark_is_not_a_recipient():
    assert both(f"{HEADER};1,田某甲,330;2,以下空白,;3,,0;合计,,330", "户主") == ["田某甲"]


@pytest.mark.parametrize(
    "rows",
    [
        "Zhang Jia,100;Li Yi,100",
        "Zhang Jia,100;Li Yi,100;Wu Bing,200;Ma Ding,100;Lu Wu,200;He Ji,300;Xu Geng,150",
        "扎西卓玛,100;阿依古丽·买买提,100",
    ],
)
def test_an_unknown_name_does_not_make_a_total(rows: str):
    assert len(both(f"姓名,金额;{rows}", "金额")) == len(rows.split(";"))


@pytest.mark.parametrize(
    ("sheet", "cell"),
    [
        ("姓名,金额;田某甲,100;李某乙,120;拢总,220", "B5"),
        ("name,amount;Zhang Jia,100;Li Yi,120;Disbursed,220;Wu Bing,50", "B5"),
    ],
)
def test_a_row_is_questioned_for_its_sum(sheet: str, cell: str):
    assert stops(imported(LAND, sheet)) == [f"{cell}:sheet-row-doubt"]
    assert [finding.code for finding in committed(LAND, sheet).findings] == ["row-doubt"]


def rated(*amounts: str) -> str:
    """Return a list whose exact amounts are 237.975, 118.035 and 190.380."""
    rows = zip(("田某甲,2.5", "李某乙,1.24", "王某丙,2"), amounts, strict=True)
    return ";".join(("姓名,面积,标准,金额", *(f"{row},95.19,{amount}" for row, amount in rows)))


@pytest.mark.parametrize(
    ("sheet", "expected"),
    [
        (rated("237.98", "118.04", "190.38"), []),
        (rated("238", "118", "190"), []),
        (rated("238", "118", "191"), ["D5:product"]),
        (rated("238", "118.04", "190.38"), ["D3:product"]),
    ],
)
def test_amounts_may_be_rounded_if_the_whole_list_rounds_alike(sheet: str, expected: list[str]):
    assert stops(imported(LAND, sheet)) == expected


@pytest.mark.parametrize(
    "sheet",
    ["姓名,出生日期,年龄,金额;田某甲,1941-03-02,85,100;李某乙,1935-07-12,91,200", "name,paid;Li Yi,100"],
)
def test_a_list_of_people_is_not_proposed_as_a_ledger(sheet: str):
    report = imported("石桥村2026年10月", sheet)

    errors = [
        cell_finding.finding for _file, cell_finding in report.all_findings() if cell_finding.finding.is_error
    ]
    assert [finding.code for finding in errors] == ["sheet-item-unknown"]
    assert "--item subsidy" in errors[0].hint
    assert "--" not in errors[0].desk_hint + errors[0].sheet_hint


def test_the_sheets_beside_the_whole_list_get_one_message():
    report = workbook(
        干部="姓名,金额;李某乙,120",
        汇总="村名,组数,排除面积;石桥村,2,8",
        清册="组,姓名,金额;一组,田某甲,100;二组,李某乙,120",
    )

    assert stops(report) == [":sheet-others"]
    assert column(report, "户主") == ["田某甲", "李某乙"]


def test_a_longer_english_name_is_another_scheme():
    listed = sample_item("subsidy").schemes

    assert scheme_key("Rice subsidy", listed) == "paddy-rice"
    assert scheme_key("Hybrid rice subsidy", listed) == "hybrid-rice-subsidy"

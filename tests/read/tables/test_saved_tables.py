"""A table is read as it was saved, wherever it has one reading."""

from __future__ import annotations

from decimal import Decimal
from functools import cache
from random import Random

import pytest

from generator.compare.changes.rows.file_diff import compare_versions
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.read.record_path import parse_record_path
from generator.read.tables.csv_file import canonical_csv, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.chinese_sample import chinese_sample
from tests.support.counties import ROOT, sample_config, sample_packages
from tests.support.readers.saving import WAYS, saved

VILLAGE = Village("liushu", "柳树村", "999901201000", "village", "he", "he/liushu", former_names=("杨柳村",))
HEAD = "日期,摘要,收入,支出\n"
SHORT_DATES = HEAD + "{},上月结转,5000,\n{},收租金,800,\n{},修渠,,320\n{},买纸,,30\n10.31,本月结余,5450,\n"
ROWS = "2026-10-01,上月结转,5000,\n2026-10-08,收承包费,800,\n2026-10-20,修水渠,,320.5\n"


@cache
def tables() -> dict[str, Resource]:
    resources = (resource for package in sample_packages()[1] for resource in package.resources)
    return {resource.item.name: resource for resource in resources if 0 < len(resource.table) < 200}


def mixes(random: Random) -> list[tuple[str, ...]]:
    return [*((way,) for way in WAYS), *(tuple(random.sample(WAYS, 7)) for _ in range(4)), WAYS]


def ledger(text: str):
    reader = TableReader(sample_config().catalogue.versions["finance"][-1].schema)
    table, findings = read_csv(text.encode(), "finance/2026-10.csv", reader, VILLAGE)
    return table, [(finding.place.line, finding.code) for finding in findings]


def values_of(table) -> dict[str, list]:
    return {name: list(cells) for name, cells in table.values.items()}


def test_every_way_of_saving_gives_the_same_records_seal_and_no_difference():
    item = "finance"
    resource, random = tables()[item], Random(item)
    clean, schema = (chinese_sample() / resource.path).read_bytes(), resource.item.schema
    reader, subject = TableReader(schema), parse_record_path(resource.path, sample_config())
    for ways in mixes(random):
        content = saved(clean, schema, f"{resource.village.name}{resource.title}", ways, random)

        table, findings = read_csv(content, resource.path, reader, resource.village)

        assert findings == [], ways
        assert values_of(table) == values_of(resource.table), ways
        assert not compare_versions(clean, content, subject), ways
        if resource.item.is_private:
            assert resource.private_list.commitment.binds(table, resource.private_list.salt), ways
        fixed = read_csv(canonical_csv(content, schema, resource.path), resource.path, reader)[0]
        assert (values_of(fixed), fixed.written) == (values_of(resource.table), None), ways


@pytest.mark.parametrize(
    "text",
    [
        HEAD + ROWS.replace("2026-10-01,上月结转", ",9月底余额"),
        HEAD + ROWS.replace("2026-10-01,上月结转", "2026/9/30,上月结余资金"),
        HEAD + ROWS + "10月31日,本月收入,800,\n10月31日,本月支出,,320.5\n10月31日,账上还剩,5479.5,\n",
        "月,日,摘要,收入,支出\n10,,上月结转,5000,\n10,8,收承包费,800,\n,20,修水渠,,320.5\n合计,,,800,320.5\n",
        (HEAD + ROWS).replace(",", ";").replace(".5", ",5"),
    ],
)
def test_a_ledger_of_four_columns_has_its_opening_and_its_entries(text: str):
    table, findings = ledger(text)

    assert findings == []
    assert [day.day for day in table.column("日期")] == [1, 8, 20]
    assert table.keys(("序号", "类别", "收入", "支出", "结余")) == [
        ("001", "上月结转", None, None, 5000),
        ("002", "未分类", 800, None, None),
        ("003", "未分类", None, Decimal("320.5"), None),
    ]


@pytest.mark.parametrize("summary", ["上缴结余资金", "工资总额"])
def test_an_entry_that_is_worded_like_a_total_or_a_balance_and_is_neither_stays(summary: str):
    table, findings = ledger(f"{HEAD}{ROWS}2026-10-21,{summary},,79.5\n2026-10-25,买纸,,10\n")

    assert (findings, sum(table.amounts("支出"))) == ([], 410)


@pytest.mark.parametrize(
    ("text", "finding"),
    [
        (HEAD + ROWS + ",全年累计利息,36,\n", (5, "row-doubt")),
        ("收入项目,金额,支出项目,金额\n承包费,800,修水渠,320\n", (1, "header-missing")),
    ],
)
def test_a_file_without_one_reading_gets_one_finding_at_its_own_line(text: str, finding: tuple[int, str]):
    assert ledger(text)[1] == [finding]


@pytest.mark.parametrize(
    ("written", "days"),
    [("10.1 10.8 10.2 10.25", [1, 8, 20, 25]), ("10.01 10.05 10.1 10.2", [1, 5, 10, 20])],
)
def test_the_position_of_a_date_decides_whether_it_lost_a_zero(written: str, days: list[int]):
    table, findings = ledger(SHORT_DATES.format(*written.split()))

    assert findings == []
    assert [day.day for day in table.column("日期")] == days


@pytest.mark.parametrize(
    ("written", "line"),
    [("10.1 10.2 10.25 10.26", 3), ("10.1 10.8 10.2 10.15", 4)],
)
def test_a_date_that_its_neighbours_do_not_decide_is_refused(written: str, line: int):
    assert ledger(SHORT_DATES.format(*written.split()))[1] == [(line, "date-ambiguous")]


@pytest.mark.parametrize("words", ["本月无收支", "无"])
def test_a_ledger_without_entries_may_say_so_between_its_balances(words: str):
    text = f"{HEAD}2026-10-01,上月结转,5000,\n,{words},,\n2026-10-31,月末结余,5000,\n"
    table, findings = ledger(text)

    assert findings == []
    assert list(table.column("摘要")) == ["上月结转"]
    assert ledger(text.replace("月末结余,5000", "月末结余,4000"))[1] == [(4, "total-wrong")]


def test_a_ledger_with_entries_may_not_say_that_it_has_none():
    assert ledger(HEAD + ROWS + ",本月无收支,,\n")[1] == [(5, "row-unread")]


@pytest.mark.parametrize(
    ("note", "findings"),
    [("说明：超支部分暂由村干部垫付。", [(5, "sheet-note")]), ("注：如有异议，请拨打监督电话。", [])],
)
def test_the_clerk_is_warned_once_that_a_note_under_a_ledger_is_left_out(note: str, findings: list):
    assert ledger(f"{HEAD}{ROWS}{note},,,\n")[1] == findings


def test_a_seal_does_not_hold_for_a_resaved_list_with_another_name():
    resource = tables()["subsidy"]
    content = (
        (ROOT / resource.path)
        .read_bytes()
        .replace(resource.table.column("户主")[0].encode(), "某某甲".encode())
    )

    table, _findings = read_csv(
        saved(content, resource.item.schema, "", WAYS, Random(1)), "", TableReader(resource.item.schema)
    )

    assert len(table) == len(resource.table)
    assert not resource.private_list.commitment.binds(table, resource.private_list.salt)


@pytest.mark.parametrize(
    ("rows", "amounts"),
    [
        ("一组,田某甲,3,90\n全村,冉某乙,3,90\n", [90, 90]),
        (
            "一组,田某甲,3,90\n一组,冉某乙,3,60\n,一组小计,6,150\n二组,何某丙,1,30\n,合计,7,180\n",
            [90, 60, 30],
        ),
    ],
)
def test_a_list_keeps_its_persons_and_leaves_out_its_totals(rows: str, amounts: list[int]):
    reader = TableReader(tables()["subsidy"].item.schema, hides_values=True)

    table, findings = read_csv(f"组别,姓名,月数,金额\n{rows}".encode(), "", reader)

    assert (findings, table.column("金额")) == ([], amounts)


@pytest.mark.parametrize(
    "text",
    [
        "日期,摘要,账户,收入,支出\n10-1,上月结转,库存现金,500,\n10-1,上月结转,银行存款,9000,\n10-8,修水渠,转账,,300\n",
        HEAD + "一、现金,,,\n10-1,上月结转,500,\n二、银行存款,,,\n10-1,上月结转,9000,\n10-8,修水渠,,300\n",
    ],
    ids=["column", "sections"],
)
def test_accounts_are_read_under_their_usual_names(text: str):
    table, findings = ledger(text)

    assert findings == []
    assert values_of(table)["账户"] == ["现金", "银行", "银行"]


def test_one_of_two_lists_may_say_that_it_is_empty():
    table, findings = ledger("日期,收入项目,金额,日期,支出项目,金额\n,无,,10月4日,垃圾清运费,2800\n")

    assert findings == []
    assert values_of(table)["支出"] == [2800]


INCOME = "日期,摘要,收入\n2026-10-08,收承包费,800\n"
EXPENSES = "日期,摘要,支出\n2026-10-20,修水渠,320\n"


def test_a_table_of_income_above_a_table_of_expenses_is_one_ledger():
    table, findings = ledger(f"{INCOME}\n{EXPENSES}")

    assert findings == []
    assert list(table.amounts("收入")) == [800, 0]
    assert list(table.amounts("支出")) == [0, 320]

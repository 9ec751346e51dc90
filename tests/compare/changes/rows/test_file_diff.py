"""Changes of a file: how each kind of file is compared."""

from __future__ import annotations

import re

import pytest

from generator.compare.changes.rows.file_diff import FileChanges, compare_versions
from generator.compare.changes.snapshots import Snapshot
from generator.compare.diff.compare_snapshots import SnapshotDiff, compare_states
from generator.compare.diff.diff_text import comparison_lines
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.translations import load_language
from generator.core.language import use_language
from generator.read.record_path import parse_record_path
from tests.support.chinese_sample import chinese_sample
from tests.support.sample import ROOT

LEDGER = "content/qingxi/qingshi/finance/2026-03.csv"
HEAD = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
ROW = "001,2026-03-01,,上月结转,村集体,银行,上月结转,,,1000.00,\n"


@pytest.fixture(scope="module")
def config() -> CountyConfig:
    return load_config(chinese_sample())


def changed(config: CountyConfig, path: str, before: bytes | None, after: bytes | None) -> FileChanges:
    return compare_versions(before, after, parse_record_path(path, config))


def ledger_with_balances() -> bytes:
    return (HEAD + ROW + "002,2026-03-02,记-001,修路,村集体,银行,维修养护,,100.00,900.00,\n").encode()


def ledger_without_balances(paid: str) -> bytes:
    payment = f"002,2026-03-02,记-001,修路,村集体,银行,维修养护,,{paid},,\n"
    return (HEAD + ROW.replace("1000.00", "") + payment).encode()


def test_omitting_a_balance_is_not_a_change(config: CountyConfig):
    assert not changed(config, LEDGER, ledger_with_balances(), ledger_without_balances("100.00"))


def test_a_changed_amount_has_its_effect_on_an_omitted_balance(config: CountyConfig):
    (table,) = changed(config, LEDGER, ledger_with_balances(), ledger_without_balances("130.00")).tables

    cells = [(cell.column, cell.after) for row in table.entered.changed for cell in row.cells]
    assert cells == [("支出", "130.00")]
    assert [(effect.opening, effect.closing) for effect in table.entered.effects] == [(0, -30)]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "gb18030"])
def test_another_encoding_is_no_change(config: CountyConfig, encoding: str):
    text = HEAD + ROW

    assert not changed(config, LEDGER, text.encode(), text.encode(encoding))


def test_a_version_that_cannot_be_read_says_which_it_is(config: CountyConfig):
    difference = changed(config, LEDGER, (HEAD + ROW).encode(), (HEAD + ROW + '"').encode())
    assert difference.refusal is not None
    assert (difference.unread, difference.refusal.line) == ("after", 3)

    difference = changed(config, LEDGER, HEAD.encode() + b"\xff\xfe\xfd", (HEAD + ROW).encode())
    assert difference.unread == "before"


def test_keys_that_became_duplicates_are_refused(config: CountyConfig):
    difference = changed(config, LEDGER, (HEAD + ROW).encode(), (HEAD + ROW + ROW).encode())

    assert difference.refusal is not None
    assert "第 2 行和第 3 行" in difference.refusal.reason
    assert not difference.unread


def test_a_document_is_compared_fact_by_fact_and_list_by_list(config: CountyConfig):
    path = "content/qingxi/qingshi/village_rules/2026.yaml"
    before = "标题: 村规民约\n条款:\n  - {条: '1', 内容: 爱护公物}\n"
    after = "标题: 青石村村规民约\n条款:\n  - {条: '1', 内容: 爱护公物}\n  - {条: '2', 内容: 节约用水}\n"

    tables = {t.part: t.entered for t in changed(config, path, before.encode(), after.encode()).tables}
    assert [c.after for row in tables[""].changed for c in row.cells] == ["青石村村规民约"]
    assert len(tables["条款"].added) == 1


def seal(rows: int, total: str, root: str) -> bytes:
    return f'rows: "{rows}"\ntotals:\n  金额: "{total}"\nroot: {root * 64}\n'.encode()


def test_a_diff_of_a_list_of_persons_gives_only_length_and_sums(config: CountyConfig):
    path = "content/qingxi/zhuyuan/subsidy/2026Q1--elderly.sealed.yaml"
    difference = changed(config, path, seal(3, "300.00", "a"), seal(4, "400.00", "a"))

    cells = [
        (row.after.cells[0], c.before, c.after)
        for row in difference.tables[0].entered.changed
        for c in row.cells
    ]
    assert cells == [("户数（人数）", "3", "4"), ("金额合计", "300.00", "400.00")]


def test_a_list_of_persons_that_lies_in_the_open_is_not_reported_row_by_row(config: CountyConfig):
    schema = config.catalogue.latest()
    item = next(item for item in schema if item.name == "subsidy")
    header = ",".join(field.name for field in item.schema.fields)
    example = ",".join(field.example for field in item.schema.fields)
    path = "content/qingxi/zhuyuan/subsidy/2026Q1--elderly.csv"
    difference = changed(config, path, f"{header}\n".encode(), f"{header}\n{example}\n".encode())

    person = next(field.example for field in item.schema.fields if field.role == "person")
    assert difference
    assert person not in repr(difference)


def test_a_table_of_no_known_item_is_compared_by_all_its_rows_hold(config: CountyConfig):
    difference = changed(config, "content/x/y/z/a.csv", b"a,b\n1,2\n", b"b,a\n2,1\n3,4\n")

    assert [row.cells for row in difference.tables[0].entered.added] == [("3", "4")]


@pytest.mark.parametrize(
    "below", ["", "002,2026-03-31,,扎账,村集体,银行,,70,90,,,\n"], ids=["read", "refused"]
)
def test_a_column_that_no_page_shows_is_in_no_difference(config: CountyConfig, below: str):
    text = f"{HEAD.strip()},经手人\n{ROW.strip()},刘某\n{below}"

    flags_text = repr(changed(config, LEDGER, None, text.encode()))

    assert "1000.00" in flags_text
    assert "刘某" not in flags_text
    assert not changed(config, LEDGER, text.encode(), text.replace("刘", "王").encode())


PAID = "日期,摘要,收入,支出\n2026-03-02,修路,,100\n2026-03-03,买纸,,20\n"


def between(config: CountyConfig, *states: dict[str, str]) -> SnapshotDiff:
    before, after = (
        Snapshot("", state, {k: text.encode() for k, text in state.items()}.get) for state in states
    )
    return compare_states(before, after, config, {})


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (seal(200, "300.00", "a"), seal(200, "400.00", "b")),
        (None, seal(200, "400.00", "b")),
        (seal(200, "300.00", "a"), None),
    ],
    ids=["changed", "added", "removed"],
)
def test_the_totals_of_a_list_are_not_counted_as_its_rows(
    config: CountyConfig, before: bytes | None, after: bytes | None
):
    path = "content/qingxi/zhuyuan/subsidy/2026Q1--elderly.sealed.yaml"
    states = [{path: content.decode()} if content else {} for content in (before, after)]

    report = "\n".join(comparison_lines(between(config, *states)))

    assert not re.search(r"\d 行", report)
    assert "涉及 1 份名单" in report


def test_a_changed_total_of_a_list_is_reported_in_english(config: CountyConfig):
    path = "content/qingxi/zhuyuan/subsidy/2026Q1--elderly.sealed.yaml"
    states = [{path: seal(3, total, "a").decode()} for total in ("300.00", "400.00")]

    with use_language(load_language(ROOT, "en")):
        lines = list(comparison_lines(between(config, *states)))

    assert "  Changed Amount in total: 300.00 → 400.00" in lines


def test_a_wrong_total_is_no_mere_spelling(config: CountyConfig):
    assert between(config, {LEDGER: PAID}, {LEDGER: f"{PAID},合计,,120\n"}).alike == 1
    assert between(config, {LEDGER: PAID}, {LEDGER: f"{PAID},合计,,210\n"}).refused == 1


def test_a_second_file_of_a_period_is_in_no_sum(config: CountyConfig):
    single, both = {LEDGER: PAID}, {LEDGER: PAID, LEDGER.replace(".csv", " 副本.csv"): PAID}

    assert between(config, single, both).refused == 1
    assert between(config, single, both).money == between(config, both, single).money == {}


def test_a_statement_is_summed_by_side_without_balances_and_totals(config: CountyConfig):
    text = "项目,金额\n期初余额,1000\n补助收入,300\n收入合计,300\n管理费用,200\n支出合计,200\n"

    assert between(config, {}, {LEDGER: text}).money == {
        ("收入", "元"): (300, 300),
        ("支出", "元"): (200, 200),
    }

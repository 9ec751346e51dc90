"""The writer changes the cells that it is asked to change, in whatever layout the clerk chose."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from functools import cache

import pytest

from generator.core.values.column_mapping import ColumnMapping
from generator.editing.edit_table import edited_table, has_only_entries
from generator.editing.next_version import EditError, NextVersion
from generator.editing.sums_in_capitals import in_capitals
from generator.read.formats.cells.numerals import read_sum
from generator.read.tables.canonical_rows import read_rows
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config

Rows = list[dict[str, str]]
Change = Callable[[Rows], object]
RECEIPT = "发票 sha256:" + "ab" * 32


@cache
def reader_of(item: str) -> TableReader:
    return TableReader(sample_config().catalogue.versions[item][-1].schema)


def edited_bytes(
    content: bytes, change: Change, item: str = "finance", *, keeps_closing: bool = False
) -> bytes:
    """Return a file after ``change`` to its rows. A ledger's later balances are left to be computed."""
    reader = reader_of(item)
    file = "2026-10.csv" if item == "finance" else "2026Q4--land.csv"
    stored = read_rows(content, reader.schema, file)
    rows = stored.by_column()
    for row in rows[1:]:
        row.pop("结余", None)
    change(rows)
    return edited_table(content, NextVersion(stored.header, rows, keeps_closing=keeps_closing), file, reader)


def edited(text: str, change: Change, item: str = "finance") -> str:
    return edited_bytes(text.encode(), change, item).decode()


def setting(index: int, **cells: str) -> Change:
    return lambda rows: rows[index].update(cells)


def adding(index: int, **cells: str) -> Change:
    return lambda rows: rows.insert(index, cells)


def removing(index: int) -> Change:
    return lambda rows: rows.pop(index)


SUBTOTALS = """\
青石村2026年10月收支 期初余额：52000元
日期,摘要,收入,支出,结余
10月8日,鱼塘,8000,,60000
10月9日,水费,,100,59900
,小计,8000,100,
10月20日,修渠,,3200,56700
10月21日,租金,500,,57200
,小计,500,3200,
,本月合计,8500,3300,57200
,本年累计,18500,9300,
,期末余额,,,57200
制表：报账员
"""


def test_subtotals_and_the_total_of_the_year_follow_their_own_rows():
    expected = SUBTOTALS.replace(",100,", ",150,").replace("59900", "59850").replace("56700", "56650")
    expected = expected.replace("57200", "57150").replace("3300", "3350").replace("9300", "9350")

    assert edited(SUBTOTALS, setting(1, 支出="150.00")) == expected


SIGNED = """\
date,description,amount
2026-10-01,Opening balance,500
2026-10-08,Rent,80
2026-10-20,Canal,-30
"""
BY_WORD = "序号,月,日,摘要,收支,金额\n1,10,8,鱼塘,收,8000\n2,10,9,水费,支,100\n"
SIDE_BY_SIDE = """\
日期,收入项目,金额,日期,支出项目,金额
10月8日,鱼塘,8000,10月9日,水费,100
,,,10月10日,电费,200
,合计,8000,,合计,300
"""
TWO_ACCOUNTS = """\
日期,摘要,现金收入,现金支出,银行收入,银行支出
10月8日,鱼塘,8000,,,
10月9日,水费,,,,100
10月10日,电费,,,,200
,合计,8000,,,300
"""
CAPTIONS = """\
日期,摘要,金额
一、收入,,
10月8日,鱼塘,8000
10月12日,租金,500
,小计,8500
二、支出,,
10月9日,水费,100
10月10日,电费,200
,小计,300
"""
NEWEST_FIRST = """\
date,description,income,expense,balance
2026-10-20,Canal,,30,550
2026-10-08,Rent,80,,580
2026-10-01,Opening balance,,,500
"""
REPEATED_DATE = "日期,摘要,收入,支出\n10月7日,租金,50,\n10月8日,鱼塘,8000,\n,水费,,100\n"
LEDGERS = {
    "a signed amount turns": (SIGNED, setting(1, 收入="", 支出="80.00"), SIGNED.replace(",80", ",-80")),
    "a row with a word for its side": (
        BY_WORD,
        adding(2, 序号="003", 日期="2026-10-11", 摘要="电费", 支出="20.00"),
        BY_WORD + "3,10,11,电费,支,20\n",
    ),
    "side by side": (
        SIDE_BY_SIDE,
        removing(1),
        SIDE_BY_SIDE.replace("10月9日,水费,100", ",,").replace("300", "200"),
    ),
    "two accounts": (
        TWO_ACCOUNTS,
        setting(1, 支出="150.00"),
        TWO_ACCOUNTS.replace("100", "150").replace("300", "350"),
    ),
    "a row under its caption": (
        CAPTIONS,
        adding(4, 序号="005", 日期="2026-10-13", 摘要="纸张", 支出="20.00"),
        CAPTIONS.replace("200\n", "200\n10月13日,纸张,20\n").replace(",300", ",320"),
    ),
    "newest first": (
        NEWEST_FIRST,
        adding(3, 序号="004", 日期="2026-10-25", 摘要="Paper", 支出="5.00"),
        NEWEST_FIRST.replace("balance\n", "balance\n2026-10-25,Paper,,5,545\n"),
    ),
    "a date from the row above": (
        REPEATED_DATE,
        setting(1, 日期="2026-10-07"),
        REPEATED_DATE.replace("10月8日", "10月7日").replace(",水费", "2026-10-08,水费"),
    ),
}


@pytest.mark.parametrize("layout", LEDGERS)
def test_a_ledger_keeps_its_layout(layout: str):
    text, change, expected = LEDGERS[layout]

    assert edited(text, change) == expected


@pytest.mark.parametrize("text", [SUBTOTALS, SIGNED, SIDE_BY_SIDE])
def test_a_receipt_goes_to_its_own_row_and_leaves_every_cell(text: str):
    content = edited_bytes(text.encode(), setting(1, 票据=RECEIPT))

    rows = read_rows(content, reader_of("finance").schema, "2026-10.csv")
    assert [index for index in range(len(rows.rows)) if rows.cell(index, "票据")] == [1]
    assert all(cell in content.decode() for line in text.splitlines() for cell in line.split(","))


LIST = """\
耕地补贴 共3户
序号,姓名,组别,面积,金额,存放处
1,甲氏东田,一组,2,200,蓝盒
2,乙氏西坡,一组,3,300,红盒
3,丙氏南塘,二组,1,100,绿盒
合计,3户,,6,600,
"""


def test_the_count_and_the_totals_of_a_list_follow_its_households():
    expected = (
        LIST.replace("2,乙氏西坡,一组,3,300,红盒\n", "").replace("3户", "2户").replace("6,600", "3,300")
    )

    assert edited(LIST, removing(1), "subsidy") == expected


def test_a_correction_replaces_a_wrong_count_of_households():
    file = "2026Q4--land.csv"
    reader = reader_of("subsidy")
    rows = read_rows(LIST.encode(), reader.schema, file)
    version = NextVersion(rows.header, rows.by_column(), must_be_valid=True)

    assert edited_table(LIST.replace("共3户", "共5户").encode(), version, file, reader).decode() == LIST


def test_another_household_does_not_inherit_an_extra_cell():
    text = edited(LIST, setting(1, 户主="丁氏北岗", 数量="4", 金额="400.00"), "subsidy")

    assert "2,丁氏北岗,一组,4,400,\n" in text


YAML = """\
# October
- {number: "001", date: 2026-10-08, description: Rent, income: 80}  # by transfer
# paid in cash
- {number: "002", date: 2026-10-08, description: Water, expense: 10, note: late, Folder: red}
- {number: "003", date: 2026-10-09, description: Paper, expense: 5}
"""


def test_the_comments_of_a_yaml_entry_move_with_it():
    first, rent, cash, water, paper = YAML.splitlines(keepends=True)

    assert edited(YAML, lambda rows: rows.insert(0, rows.pop(1))) == first + cash + water + rent + paper


def test_a_renumbered_entry_keeps_its_comment_when_its_date_and_amount_change():
    def change(rows: Rows) -> None:
        del rows[0]
        rows[0].update(序号="001", 日期="2026-10-07", 支出="12")
        rows[1].update(序号="002")

    comment, entry = edited(YAML, change).splitlines()[1:3]

    assert comment == "# paid in cash"
    assert "2026-10-07" in entry
    assert "Folder: red" in entry


def test_text_with_yaml_syntax_stays_text():
    assert edited(YAML, setting(2, 摘要="A4: 2, #3")) == YAML.replace("Paper", '"A4: 2, #3"')


def test_a_closing_balance_in_the_last_entry_is_not_overwritten():
    text = """\
date,description,income,expense,balance
2026-10-01,Opening balance,,,500
2026-10-08,Rent,80,,
2026-10-20,Canal,,30,550
"""

    with pytest.raises(EditError, match=r"550\.00.*560\.00"):
        edited_bytes(text.encode(), setting(1, 收入="90.00"), keeps_closing=True)


def test_a_total_follows_in_the_title_and_in_capitals():
    text = LIST.replace("共3户", "共3户 共600元") + "合计（大写）：陆佰元整\n"
    expected = text.replace(",1,100,", ",1,505,").replace("600", "1005").replace("陆佰元整", "壹仟零伍元整")

    assert edited(text, setting(2, 金额="505.00"), "subsidy") == expected


@pytest.mark.parametrize(
    "amount", ["0.05", "10", "101", "1010.1", "20000.08", "100200.5", "300000001", "56800"]
)
def test_a_sum_in_capitals_reads_back(amount: str):
    assert read_sum(in_capitals(Decimal(amount))) == Decimal(amount)


@pytest.mark.parametrize(("text", "is_bare"), [(BY_WORD, True), (SIGNED, True), (SUBTOTALS, False)])
def test_a_file_with_only_entries_has_nothing_to_lose(text: str, is_bare: bool):
    assert has_only_entries(text.encode(), "2026-10.csv", reader_of("finance")) == is_bare


def test_a_saved_mapping_still_applies_once_a_column_is_added():
    columns = {"哪天": "日期", "干啥": "摘要", "进": "收入", "出": "支出"}
    mappings = [ColumnMapping(columns=columns, headings=tuple(columns))]
    schema = reader_of("finance").schema
    content = "哪天,干啥,进,出\n2026-10-02,租金,100,\n2026-10-03,电费,,30\n".encode()
    stored = read_rows(content, schema, "2026-10.csv", mappings)
    rows = stored.by_column()
    rows[1]["票据"] = RECEIPT

    reader = TableReader(schema, mappings=mappings)
    text = edited_table(content, NextVersion(stored.header, rows), "2026-10.csv", reader).decode()

    assert text == f"哪天,干啥,进,出,票据\n2026-10-02,租金,100,,\n2026-10-03,电费,,30,{RECEIPT}\n"

"""A ledger that names statutory accounts is understood without words.csv."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from hashlib import sha256

import pytest

from generator.check.arithmetic.year_end_rows import rows_without_money
from generator.check.bank_marks.bank_ledger import LedgerMonth
from generator.check.bank_marks.lines import MoneyLine
from generator.check.check_village import check_village
from generator.check.derived_cells import complete_package
from generator.check.reports.sub_accounts import sub_account_findings
from generator.compare.changes.rows.file_diff import tables_by_part
from generator.core.config.catalogue.chart import read_title
from generator.core.values.resource import Package, Resource, WordLine
from generator.editing.edit_table import edited_table
from generator.editing.next_version import NextVersion
from generator.read.record_path import parse_record_path
from generator.read.tables.canonical_rows import read_rows
from generator.read.tables.table_reader import TableReader
from generator.render.readings.record_readings import Readings
from generator.subjects.finance.ledger_file import LedgerFile
from tests.support.counties import sample_config
from tests.support.importer.outcomes import put
from tests.support.readers.committing import committed, errors_of

CAME = "20,"
WENT = ",30"
HEADINGS = pytest.mark.parametrize("heading", ["类别", "科目", "对方科目"])


def sheet(heading: str, *rows: str) -> bytes:
    """Return a ledger whose rows are the cells under ``heading``, the income and the expense."""
    lines = (f"2026-10-{day:02},办第{day}件事,{row}" for day, row in enumerate(rows, 3))
    return "\n".join((f"日期,摘要,{heading},收入,支出", *lines, "")).encode()


def ledger(heading: str, *rows: str, words: dict[str, str] | None = None) -> Resource:
    read = committed(sheet(heading, *rows))
    lines = tuple(WordLine("finance", "类别", *pair) for pair in (words or {}).items())
    return complete_package(Package(read.village, (read,), (), (), words=lines)).resources[0]


def reading(resource: Resource) -> str:
    """Return the last row's published word, category and kind."""
    file = LedgerFile(resource)
    return f"{resource.table.texts['类别'][-1]} {file.filed_as[-1]} {file.kinds[-1].value}"


def test_every_name_in_the_published_list_of_accounts_is_in_the_chart():
    codes = sample_config().codes
    names = [name for account in codes.accounts for name in (account.name, *account.formerly)]
    names += [account.name for account in codes.retired]

    assert len(codes.accounts) == 42
    assert [read_title(name) for name in names] == [(name, ()) for name in names]


def test_the_chart_and_the_published_list_agree_on_former_names():
    pairs = [
        (former, account.name) for account in sample_config().codes.accounts for former in account.formerly
    ]
    differing = {former for former, name in pairs if getattr(read_title(former), "account", "") != name}

    # The chart keeps this former account apart, because it gives a narrower category than its successor.
    assert differing == {"发包及上交收入"}


@HEADINGS
@pytest.mark.parametrize(
    ("row", "expected"),
    [
        (f"503 补助收入,{CAME}", "补助收入 财政补助 standard"),
        (f"发包及上交收入,{CAME}", "发包及上交收入 发包收入 standard"),
        (f"241专项应付款,{CAME}", "专项应付款 专项应付款 passing"),
        (f"管理费用,{WENT}", "管理费用 管理费用 standard"),
        (f"管理费用,{CAME}", "管理费用 管理费用 unclassified"),
        (f"5201.01 管理费用—办公费,{WENT}", "管理费用-办公费 办公费 standard"),
        (f"应付工资（覃某庚）,{WENT}", "应付工资 应付工资 standard"),
        (f"内部往来覃某庚,{CAME}", "内部往来 往来款 passing"),
        (f"应收款/覃某庚/水电费,{WENT}", "应收款-水电费 往来款 passing"),
        (f"短期借款,{WENT}", "短期借款 归还借款 passing"),
        (f"长期应付款覃某庚,{CAME}", "长期应付款 借入款 passing"),
    ],
)
def test_an_account_and_its_side_decide_what_money_is(heading: str, row: str, expected: str):
    assert reading(ledger(heading, row)) == expected


@pytest.mark.parametrize("text", ["503", "覃某庚"])
def test_a_counter_account_contributes_only_standard_names(text: str):
    assert reading(ledger("对方科目", f"{text},{CAME}")) == "未分类 未分类 unclassified"


@pytest.mark.parametrize(
    ("heading", "cells"),
    [("总账科目,明细科目", "管理费用,办公费"), ("科目,对方科目", "银行存款,管理费用-办公费")],
)
def test_an_account_may_take_two_columns(heading: str, cells: str):
    assert reading(ledger(heading, f"{cells},{WENT}")) == "管理费用-办公费 办公费 standard"


@pytest.mark.parametrize(
    ("heading", "other", "kind"),
    [
        ("对方科目", f"银行存款,{CAME}", "transfer"),
        ("科目", f"补助收入,{CAME}", "transfer"),
        ("类别", f"银行存款,{CAME}", "unclassified"),
        ("科目", f"管理费用,{CAME}", "unclassified"),
    ],
    ids=["counter account", "cash book", "the books' own names", "list of vouchers"],
)
def test_cash_is_a_transfer_only_as_the_other_side_of_an_entry(heading: str, other: str, kind: str):
    assert reading(ledger(heading, other, f"库存现金,{WENT}")).split()[-1] == kind


@HEADINGS
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ({"113 内部往来-覃某庚": "借出款"}, "借出款 借出款 passing"),
        ({"内部往来": "其他支出"}, "内部往来 其他支出 standard"),
        ({"内部往来": "管理费用"}, "内部往来 管理费用 standard"),
    ],
)
def test_words_csv_overrides_the_chart(heading: str, words: dict[str, str], expected: str):
    assert reading(ledger(heading, f"113 内部往来-覃某庚,{WENT}", words=words)) == expected


def test_money_against_depreciation_is_an_error():
    findings = rows_without_money(ledger("科目", f"管理费用,{WENT}", "累计折旧,,70"), ())

    assert [(finding.code, finding.place.line) for finding in findings] == [("account-no-money", 3)]


@HEADINGS
def test_an_import_writes_what_a_commit_reads(heading: str):
    rows = (f"113 内部往来-覃某庚,{CAME}", f"513 管理费用-办公费,{WENT}")

    (table,) = put(("石桥村村集体2026年10月银行存款日记账.csv", sheet(heading, *rows))).placed

    assert "覃某庚".encode() not in table.target.content
    assert [record.cells["类别"] for record in table.draft.records] == ["内部往来", "管理费用-办公费"]


def test_a_version_that_cannot_be_read_is_compared_without_its_names():
    content = "日期,类别,类别\n2026-10-03,内部往来-覃某庚,应付款-覃某庚\n".encode()
    subject = parse_record_path("content/qingxi/qingshi/finance/2026-10.csv", sample_config())

    assert tables_by_part(content, subject)[""].cells(0) == ("2026-10-03", "内部往来", "应付款")


def test_editing_a_file_keeps_the_accounts_that_words_csv_may_name():
    content = sheet("科目", f"513 管理费用-杂项,{WENT}")

    assert read_rows(content, committed(content).item.schema).cell(0, "类别") == "513 管理费用-杂项"


def test_a_village_is_told_once_of_cut_sub_accounts_and_in_each_file_of_a_name():
    words = ["办公费", "杂项", "杂项", "王某某", "张有财"]
    files = [
        replace(ledger("科目", f"管理费用-{word},{WENT}"), path=str(at)) for at, word in enumerate(words)
    ]

    findings = sub_account_findings(Package(files[0].village, tuple(files), (), ()))

    assert [(finding.place.file, finding.code) for finding in findings] == [
        ("1", "sub-account-cut"),
        ("3", "sub-account-name"),
        ("4", "sub-account-name"),
    ]


@pytest.mark.parametrize(("heading", "former"), [("类别", "503 补助收入"), ("对方科目", "未分类")])
def test_stored_digests_get_the_category_that_version_0_5_read(heading: str, former: str):
    (entry,) = LedgerFile(ledger(heading, f"503 补助收入,{CAME}")).entries

    assert entry.row.digested(entry.row.table.schema.chart_field, entry.filed_as) == former


def test_a_month_that_version_0_5_reconciled_keeps_its_digest():
    (entry,) = LedgerFile(ledger("主体,账户,类别", f"村委会,银行,503 补助收入,{CAME}")).entries
    month = LedgerMonth(lines=[MoneyLine(entry.day, entry.amount, "", "", None, entry.row)])
    cells = "日期=2026-10-03 摘要=办第3件事 主体=村委会 账户=银行 类别={} 收入=20.00".replace(" ", "\x1f")

    def digest(category: str) -> str:
        return sha256(f"0.00\n{cells.format(category)}".encode()).hexdigest()

    assert month.has_digest(digest("503 补助收入"))
    assert not month.has_digest(digest("其他收入"))


def test_the_reading_that_a_commit_prints_warns_of_a_name_without_quoting_it():
    read = committed(sheet("对方科目", f"内部往来-覃某庚,{CAME}"))
    checked = check_village(Package(read.village, (read,), (), ()), sample_config(), date(2026, 11, 5))

    (printed,) = Readings([read.path], sample_config()).of_village(checked)

    assert "sub-account-name" in [warning.code for warning in printed.warnings]
    assert "覃某庚" not in str(printed)


@pytest.mark.parametrize(
    ("heading", "texts", "published"),
    [
        ("会计科目", ["21101 应负款-押金-覃某庚"], "应负款-押金"),
        ("科目", ["暂存（覃某庚）"], "暂存"),
        ("类别", ["内部住来/覃某庚"], "内部住来"),
        ("类别", ["299 暂存 覃某庚"], "暂存"),
        ("类别", ["管理费用-办公费", "暂存-覃某庚"], "暂存"),
        ("类别", ["水渠款（东段）"], "水渠款（东段）"),
        ("科目", ["种子、化肥"], "种子、化肥"),
        ("科目", ["Tree-planting day"], "Tree-planting day"),
    ],
)
def test_an_unknown_account_loses_its_sub_accounts_but_a_custom_category_stays_whole(
    heading: str, texts: list[str], published: str
):
    rows = (f"{text},,{amount}" for amount, text in enumerate(texts, 30))

    assert reading(ledger(heading, *rows)) == f"{published} {published} unclassified"


@pytest.mark.parametrize(
    ("text", "published"),
    [
        ("应负款张三", "应负款"),
        ("内部住来覃某庚", "内部住来"),
        ("押金-张三", "押金"),
        ("借款/李四", "借款"),
        ("鱼塘押金（阿依古丽）", "鱼塘押金"),
        ("履约保证金李四", "履约保证金"),
        ("张三借款", "借款"),
        ("张三-押金", "押金"),
        ("退张三、李四押金", "退押金"),
        ("青苗补偿-覃某庚", "青苗补偿"),
        ("误工补贴李四", "误工补贴"),
    ],
)
def test_a_person_is_cut_from_a_misspelt_account_or_a_custom_category(text: str, published: str):
    assert ledger("类别", f"{text},{WENT}").table.texts["类别"][-1] == published


@pytest.mark.parametrize(
    "texts",
    [
        ["管理费用-干部报酬"],
        ["水渠款（东段）", "修路-杨家沟", "产业-黄连", "借款利息-信用社", "代收代付-医保", "补贴-高龄"],
        ["安全保证金", "付保证金", "周转借款", "农商行贷款", "金银花", "高标准农田", "石方工程欠款"],
    ],
)
def test_ordinary_categories_stay_whole_beside_one_with_a_name(texts: list[str]):
    rows = (f"{text},,{amount}" for amount, text in enumerate(["押金-张三", *texts], 30))

    assert list(ledger("类别", *rows).table.texts["类别"][-len(texts) :]) == texts


def test_words_csv_still_maps_a_custom_category_with_its_name():
    file = ledger("类别", f"借款/李四,{CAME}", words={"借款/李四": "借入款"})

    assert reading(file) == "借入款 借入款 passing"


def test_every_row_with_a_name_is_reported():
    file = ledger("科目", "内部往来-覃某庚,,30", "管理费用-杂项,,41", "应负款-覃某庚,,52")

    findings = sub_account_findings(Package(file.village, (file,), (), ()))

    assert [finding.place.line for finding in findings] == [2, 4]


STATEMENT = "content/dong/xi/finance_summary/2026Q4.csv"
FREE_STATEMENT = "项目,收入,支出\n发包收入,90,\n内部往来-覃某庚,,30\n其中：覃某辛,,10\n应负款（覃某庚）,,7\n"
CANONICAL_STATEMENT = """行次,主体,类别,项目,金额,说明
1,村集体,收入,发包收入,90.00,
2,村集体,收入,合计,90.00,
3,村集体,支出,内部往来-覃某庚,30.00,
4,村集体,支出,其中：覃某辛,10.00,
5,村集体,支出,应负款（覃某庚）,7.00,
6,村集体,支出,合计,37.00,
"""


@pytest.mark.parametrize("text", [FREE_STATEMENT, CANONICAL_STATEMENT], ids=["free", "canonical"])
def test_a_statement_is_read_and_compared_without_its_names(text: str):
    expected = ["发包收入", "合计", "内部往来", "其中：不公开", "应负款", "合计"]

    read = committed(text, STATEMENT)
    compared = tables_by_part(text.encode(), parse_record_path(STATEMENT, sample_config()))[""]

    assert errors_of(read) == []
    assert list(read.table.texts["项目"]) == expected
    assert [row[3] for row in compared.rows()] == expected


def test_an_imported_statement_has_no_names():
    (table,) = put(("石桥村村集体2026年第四季度财务收支报表.csv", FREE_STATEMENT.encode())).placed

    assert "内部往来" in table.target.content.decode()
    assert "覃" not in table.target.content.decode()


def test_words_csv_may_name_the_line_of_a_statement_in_full():
    read = committed(FREE_STATEMENT, STATEMENT)
    words = (WordLine("finance", "类别", "内部往来-覃某庚", "借出款"),)

    (mapped,) = complete_package(Package(read.village, (read,), (), (), words=words)).resources

    assert mapped.table.column("项目")[2] == "借出款"


@pytest.mark.parametrize(
    ("heading", "cells"),
    [("对方科目", "513 管理费用-杂项"), ("对方科目", "101 库存现金"), ("总账科目,明细科目", "管理费用,杂项")],
)
def test_a_receipt_changes_neither_the_accounts_nor_what_stored_digests_were_made_of(
    heading: str, cells: str
):
    content = sheet(heading, f"{cells},{WENT}")
    before = committed(content).table
    receipt = "发票 sha256:" + "ab" * 32

    stored = read_rows(content, before.schema)
    rows = stored.by_column()
    rows[0]["票据"] = receipt

    edited = edited_table(content, NextVersion(stored.header, rows), "", TableReader(before.schema))

    after = committed(edited).table
    assert after.texts["票据"][0] == receipt
    assert after.former.digested_categories == before.former.digested_categories
    assert after.written_accounts == before.written_accounts
    assert after.column("类别") == before.column("类别")

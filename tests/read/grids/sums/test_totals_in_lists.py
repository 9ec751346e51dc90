"""A row that may add up others is asked about whatever its label, in a canonical file too."""

from __future__ import annotations

import pytest

from generator.read.tables.csv_file import read_as_shown, read_csv
from generator.read.tables.table_reader import TableReader
from tests.support.importer.outcomes import sample_item, sample_village
from tests.support.readers.committing import committed, errors_of, flows_of

ENGLISH = ("Zhang Jia", "Li Yi", "Wang Bing", "Zhao Ding")
CHINESE = ("张某甲", "李某乙", "王某丙", "赵某丁")
SCHEMES = (
    "序号,补贴项目,户数,金额\n001,耕地补贴,120,12000.00\n002,高龄津贴,30,5400.00\n003,稻谷补贴,40,3200.00\n"
)


def canonical(item: str, rows: list[dict[str, str]]) -> bytes:
    names = [field.name for field in sample_item(item).schema.columns_of(())]
    lines = [names, *([row.get(name, "") for name in names] for row in rows)]
    return "".join(",".join(line) + "\n" for line in lines).encode()


def households(names, last: str, amount: int, remark: str = "") -> bytes:
    pairs = zip((*names, last), (500, 350, 420, 610, amount), strict=True)
    rows = [{"编号": f"00{n}", "户主": name, "金额": f"{paid}.00"} for n, (name, paid) in enumerate(pairs, 1)]
    rows[-1]["备注"] = remark
    return canonical("subsidy", rows)


def questions(content: bytes, item: str) -> list[tuple[int, str]]:
    _table, findings = read_csv(content, "2026Q4.csv", TableReader(sample_item(item).schema))
    return [(finding.place.line, finding.code) for finding in findings]


@pytest.mark.parametrize(
    ("names", "last", "amount"),
    [(ENGLISH, "Altogether", 1460), (CHINESE, "打卡", 1270)],
)
def test_a_last_row_that_stands_out_is_asked_about(names, last, amount):
    assert questions(households(names, last, amount), "subsidy") == [(6, "row-doubt")]


@pytest.mark.parametrize(
    ("names", "last", "amount", "remark"),
    [
        (ENGLISH, "Mary van Dyke", 1000, ""),
        (ENGLISH, "Sun Wu", 9000, ""),
        (ENGLISH, "Green Valley Cooperative", 1500, ""),
        (ENGLISH, "Old mill", 1460, "[separate entry]"),
        (CHINESE, "孙某戊", 1500, ""),
    ],
)
def test_a_large_payment_to_a_recipient_is_not(names, last, amount, remark):
    assert questions(households(names, last, amount, remark), "subsidy") == []


@pytest.mark.parametrize("last", ["Altogether", "Total"])
def test_a_published_list_keeps_its_doubtful_row(last):
    reader = TableReader(sample_item("subsidy").schema)

    table, findings = read_as_shown(
        households(ENGLISH, last, 1460), "2026Q4.csv", reader, sample_village("shiqiao")
    )

    assert (table.texts["户主"][-1], sum(table.column("金额"))) == (last, 3340)
    assert [finding.code for finding in findings] == ["shown-doubt"]


@pytest.mark.parametrize(("amount", "asked"), [(17400, [(5, "row-doubt")]), (19000, [])])
def test_a_scheme_whose_money_adds_up_others_is_asked_about(amount, asked):
    assert questions(f"{SCHEMES}004,惠农补贴,150,{amount}.00\n".encode(), "subsidy_totals") == asked


def split_payment(remarks=("", "", ""), accounts=("银行",) * 3) -> bytes:
    rows = zip(("五金店", "油漆", "汽油"), ("510.00", "120.00", "390.00"), remarks, accounts, strict=True)
    shared = {"日期": "2026-10-09", "主体": "村集体", "类别": "维修养护"}
    return canonical(
        "finance",
        [
            {**shared, "序号": f"00{number}", "摘要": label, "支出": amount, "备注": remark, "账户": account}
            for number, (label, amount, remark, account) in enumerate(rows, 1)
        ],
    )


def test_a_category_does_not_confirm_the_parts_of_an_entry():
    assert questions(split_payment(), "finance") == [(3, "row-doubt"), (4, "row-doubt")]


@pytest.mark.parametrize(
    "content",
    [{"remarks": ("[separate entry]", "", "")}, {"remarks": ("", "[单独一笔]", "")}],
)
def test_a_mark_or_another_account_does(content):
    assert questions(split_payment(**content), "finance") == []


@pytest.mark.parametrize(("closing", "flows"), [(490, [-510]), (-20, [-510, -120, -390])])
def test_a_closing_balance_decides_whether_the_parts_count(closing, flows):
    record = committed(
        "date,description,category,income,expense,balance\n2026-10-01,Opening balance,,,,1000\n"
        "2026-10-09,Shop,Repairs,,510,\n2026-10-09,Paint,Repairs,,120,\n2026-10-09,Fuel,Grounds,,390,\n"
        f"2026-10-31,Closing balance,,,,{closing}\n"
    )

    assert flows_of(record) == flows
    assert "row-doubt" not in [code for _line, code in errors_of(record)]

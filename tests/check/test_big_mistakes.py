"""A mistake that would make a table's sums false is an error, and honest tables do not meet it."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from generator.core.values.resource import Resource
from generator.read.formats.side_files import named_cells
from tests.support.importer.habits import SEPTEMBER
from tests.support.importer.outcomes import put, reported_codes
from tests.support.pages.drawing import SmallCounty
from tests.support.readers.committing import LIST, committed, errors_of, flows_of

HEAD = "日期,摘要,收入,支出\n"
REMARKS = "日期,摘要,收入,支出,备注\n"
CATEGORIES = "日期,摘要,类别,收入,支出\n"
FULL = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
PERSONS = "编号,组,户主,数量,单位,标准,金额,备注\n"
WAN = "收支明细,,,单位：万元\n" + HEAD
WAN_COLUMNS = "日期,摘要,收入（万元）,支出（万元）\n"
ROWS = "2026-10-04,收冷库租金,21000,\n2026-10-11,付工资,,12400\n"
DITTOS = '2026-10-09,买沙子,,760,"\n2026-10-10,买石子,,720,"\n'


def full(day: str = "2026-10-04", description: str = "买纸", remark: str = "") -> str:
    """Return a ledger in the canonical form, which states every cell."""
    return f"{FULL}001,{day},,{description},村集体,银行,其他支出,,100.00,{SEPTEMBER - 100},{remark}\n"


def checked(root: Path, files: dict[str, str]) -> dict[str, Resource]:
    county = SmallCounty(root)
    for stem, text in files.items():
        county.put(f"finance/{stem}.csv", text)
    return {resource.stem: resource for resource in county.book().checked_village.package.resources}


@pytest.mark.parametrize(
    ("text", "line", "code"),
    [
        (HEAD + ROWS.replace("-10-", "-11-"), None, "period-dates"),
        (f"{HEAD},上月结转,{SEPTEMBER},\n" + ROWS.replace("2026", "2027"), None, "period-dates"),
        (full(day="2026-11-04"), None, "period-dates"),
        (WAN + ROWS, None, "unit-doubt"),
        (WAN + ROWS + ",合计,21000,12400\n", None, "unit-doubt"),
        (WAN_COLUMNS + ROWS, None, "unit-doubt"),
        (WAN + "2026-10-04,收冷库租金,21000,\n", None, "unit-doubt"),
        (REMARKS + DITTOS, 2, "row-swallowed"),
        ((REMARKS + DITTOS).replace(",", "\t"), 2, "row-swallowed"),
        (HEAD + ROWS + '2026-10-12,",,760\n2026-10-13,",,720\n', 4, "row-swallowed"),
        (full(remark='"\n002,2026-10-05,,买笔,村集体,银行,办公费,,5.00,,"'), 2, "row-swallowed"),
        (HEAD + "2026-10-08,收承包费,8,000\n", 2, "amount-split"),
        (HEAD + "2026-10-08,收承包费,12,500.50\n", 2, "amount-split"),
        (CATEGORIES + "2026-10-08,收承包费,发包收入,12,500\n", 2, "amount-split"),
        (REMARKS + "2026-10-08,修水渠,,3,200\n", 2, "amount-split"),
        (FULL + "001,2026-10-08,,收承包费,村集体,银行,发包收入,8,000,,\n", 2, "amount-split"),
        (HEAD + ROWS + "2026-10-31,结转本年收入,,186400\n", 4, "row-no-money"),
        (HEAD + ROWS + "2026-10-31,年末按30%提取2026年度公积公益金,,13095\n", 4, "row-no-money"),
        (HEAD + ROWS + "2026-10-31,全年收入,186400,\n", 4, "row-no-money"),
        (HEAD + ROWS + ",全年合计,186400,142750\n", 4, "row-no-money"),
        (CATEGORIES + "2026-10-31,结转本年支出,本年收益,142750,\n", 2, "row-no-money"),
        (full(description="提取公积公益金"), 2, "row-no-money"),
    ],
)
def test_a_big_mistake_is_the_only_error_of_its_ledger(text: str, line: int | None, code: str):
    assert errors_of(committed(text)) == [(line, code)]


@pytest.mark.parametrize(
    "text",
    [
        f"{HEAD}2026-09-30,上月结转,{SEPTEMBER},\n",
        f"{HEAD}2026-10-01,上月结转,{SEPTEMBER},\n2026-09-28,补记电费,,310\n",
        WAN + "2026-10-04,收征地补偿款,320,\n",
        WAN + ROWS + f"2026-10-31,本月结余,{SEPTEMBER / 10_000 + 8600},\n",
        HEAD + '2026-10-04,"买水泥,沙子,石子\n运费,人工",,800\n',
        REMARKS + '2026-10-04,买材料,,500,"水泥,10,30,300\n沙子,5,40,200"\n',
        HEAD + '2026-10-08,收承包费,"8,000",\n',
        REMARKS + "2026-10-08,买纸,,80,117\n2026-10-09,买笔,,35,118\n",
        REMARKS + "2026-10-08,买纸,,80.00,305\n",
        "日期,摘要,收入,支出,凭证号\n2026-10-08,买纸,,80,012\n",
        CATEGORIES + "2026-10-08,代收水费,代收代付,500,500\n",
        CATEGORIES + "2026-10-08,2026年度收益,投资收益,5000,\n",
        HEAD + ROWS + "2026-10-20,收光伏电站全年收入,9000,\n2026-10-21,用公积公益金修路,,700\n",
        HEAD + ROWS + ",本年累计,186400,142750\n",
        HEAD + ROWS + ",本年合计,21000,12400\n",
    ],
)
def test_an_honest_ledger_that_resembles_a_mistake_is_accepted(text: str):
    assert errors_of(committed(text)) == []


@pytest.mark.parametrize(
    ("rows", "code"),
    [
        ("001,一组,冉某戊,,,,1,200\n", "amount-split"),
        ('001,一组,冉某戊,,,,200.00,"\n002,一组,牟某壬,,,,200.00,"\n', "row-swallowed"),
    ],
)
def test_a_list_of_persons_is_checked_without_quoting_it(rows: str, code: str):
    (error,) = committed(PERSONS + rows, LIST).errors

    assert error.code == code
    assert "200" not in error.message + error.hint


@pytest.mark.parametrize(
    ("rows", "code"),
    [("甲氏青松,1,200\n", "amount-split"), ('甲氏青松,301,"\n乙氏翠竹,250,"\n', "row-swallowed")],
)
def test_a_tally_is_checked_too(tmp_path: Path, rows: str, code: str):
    county = SmallCounty(tmp_path)
    county.put("election/2026-02-09.csv", "姓名,得票,备注\n" + rows)

    (tally,) = county.book().checked_village.package.resources

    assert errors_of(tally) == [(2, code)]


def test_a_small_file_that_has_swallowed_a_row_is_unreadable():
    assert named_cells((REMARKS + DITTOS).encode(), ["日期"]) is None


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (REMARKS + DITTOS, "row-swallowed"),
        (HEAD + ROWS + "2026-10-18,收承包费,8,000\n", "amount-split"),
        (HEAD + ROWS + "2026-10-18,修水渠,,3,200\n", "amount-split"),
        (WAN + ROWS, "unit-doubt"),
        (WAN_COLUMNS + ROWS, "unit-doubt"),
        (HEAD + ROWS + "2026-10-31,提取公积公益金,,13095\n", "row-no-money"),
    ],
)
def test_import_reports_the_same_mistakes(text: str, code: str):
    report = put(("表.csv", f"石桥村村集体2026年10月银行存款收支明细\n{text}".encode()))

    assert code in reported_codes(report)


def test_the_rounding_error_of_a_script_is_dropped():
    record = committed(HEAD + "2026-10-09,付电费,,210.19999999999993\n2026-10-21,利息,0.30000000000000004,\n")

    assert (errors_of(record), flows_of(record)) == ([], [Decimal("-210.20"), Decimal("0.30")])


@pytest.mark.parametrize("amount", ["210.199", "33.333333333333336", "210.19499999999999"])
def test_a_real_fraction_of_a_fen_is_not_rounded(amount: str):
    assert committed(f"{HEAD}2026-10-09,付电费,,{amount}\n").is_held_back


def month(stem: str, opening: int, income: int) -> str:
    return f"{HEAD}{stem}-01,上月结转,{opening},\n{stem}-08,收租金,{income},\n"


def test_january_under_the_old_year_is_found_by_its_opening(tmp_path: Path):
    files = {"2025-01": month("2025-01", 5800, 70), "2025-12": month("2025-12", 5000, 800)}

    ledgers = checked(tmp_path, files)

    (error,) = ledgers["2025-01"].errors
    assert error.code == "period-early"
    assert error.hint.endswith("finance/2026-01.csv")
    assert not ledgers["2025-12"].errors


def test_an_earlier_month_that_leads_to_the_first_one_is_accepted(tmp_path: Path):
    december = f"{HEAD}2025-12-01,上月结转,5800,\n2025-12-08,付电费,,800\n"

    ledgers = checked(tmp_path, {"2025-10": month("2025-10", 5000, 800), "2025-12": december})

    assert not ledgers["2025-10"].errors


def test_no_balance_is_computed_from_a_mistaken_month(tmp_path: Path):
    files = {
        "2026-01": month("2026-01", 5000, 800),
        "2026-02": WAN + ROWS.replace("-10-", "-02-"),
        "2026-03": WAN + ROWS.replace("-10-", "-03-"),
        "2026-04": HEAD + "2026-04-08,付电费,,800\n",
    }

    ledgers = checked(tmp_path, files)

    assert [stem for stem, ledger in ledgers.items() if ledger.errors] == ["2026-02", "2026-03"]
    assert list(ledgers["2026-04"].table.column("结余")) == [None]


@pytest.mark.parametrize(("opening", "count"), [(5800, 1), (900, 2)])
def test_files_that_continue_only_some_books_count_nothing_twice(tmp_path: Path, opening, count):
    head = "日期,账户,摘要,收入,支出,余额\n"
    first = "03-01,银行,上月结转,,,5000\n03-01,现金,上月结转,,,300\n03-08,银行,收租金,800,,\n"
    second = f"03-01,银行,上月结转,,,{opening}\n03-01,现金,上月结转,,,40\n03-20,银行,收利息,70,,\n"

    ledgers = checked(tmp_path, {"2026-03": head + first, "2026-03--2": head + second})

    assert [error.code for error in ledgers["2026-03--2"].errors] == ["continuity"] * count
    assert not ledgers["2026-03"].errors

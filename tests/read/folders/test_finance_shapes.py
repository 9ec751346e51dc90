"""Statements in any layout and ledgers of any length count each amount once."""

from __future__ import annotations

from datetime import date

import pytest

from generator.check.arithmetic.balances import flows_of
from generator.check.calendar.obligations import missing_periods
from generator.check.check_village import check_tables
from generator.check.cross_checks.reminders import statement_reminders
from generator.check.cross_checks.village_books import Books
from generator.core.values.resource import Package
from generator.read.folders.find_files import VillageFiles, walk_county
from generator.read.folders.source_file import SourceFile
from generator.read.package_reader import PackageReader
from tests.support.counties import sample_config

WITH_BALANCES = (
    "项目,金额（元）;一、期初余额,1000;二、本期收入合计,700;经营收入,500;补助,200;三、本期支出合计,90;办公费,90;四、期末余额,1610",
    "项目,金额;上季度结转,1000;鱼塘,500;补助,200;收入合计,700;办公费,90;支出合计,90;本期结余,610",
    "项目,收入,支出;上期结余,1000,;鱼塘,500,0;补助,200,;办公费,,90;合计,1700,90;结余,1610,",
    "项目,收入,支出,结余;期初余额,,,1000;鱼塘,700,,1700;办公费,,90,1610;合计,700,90,1610",
    "类别,项目,金额,备注;期初,期初余额,1000,;收入,鱼塘,500,二组;,补助,200,;支出,办公费,90,;合计,收入合计,700,;结余,期末余额,1610,",
    "序号,项目,金额;一,期初余额,1000;二,收入,700;1,鱼塘,700;三,支出,90;1,办公费,90;四,期末余额,1610;,其中：现金,10;,银行存款,1600",
    "收支公布表;单位：万元;上期结余：0.1;项目,金额;加：本期收入,0.07;减：本期支出,0.009;制表：某某,审核：某某",
    "收入项目,金额,支出项目,金额;上期结余,1000,办公费,90;鱼塘,700,期末结余,1610;总计,1700,总计,1700",
    "项目,第三季度金额;上季度末结余,1000;本季度收入,700;鱼塘,700;本季度支出,90;办公费,90;本季度末结余,1610",
    "项目,金额;期初余额,1000;鱼塘,500;补助,200;办公费,90;期末余额,1610",
    "月份,期初余额,收入,支出,期末余额;2026-07,1000,300,90,1210;2026-08,1210,400,0,1610",
    "期初余额,收入,支出,期末余额;1000,700,90,1610",
    "Item,Amount;Opening balance,1000;Income,;Pond,700;Total income,700;"
    "Expenses,;Office,90;Total expenses,90;Closing balance,1610",
)
WITHOUT = (
    "收入项目,金额,支出项目,金额;鱼塘,500,办公费,90;补助,200,,;收入合计,700,支出合计,90",
    "收入,,支出,;项目,金额,项目,金额;鱼塘,700,办公费,60;,,电费,30;合计,700,合计,90",
    "收入,金额,支出,金额;鱼塘,700,办公费,90",
    "收入项目,金额;鱼塘,700;合计,700;;支出项目,金额;办公费,90;合计,90",
    "一、收入;类别,金额;鱼塘,700;二、支出;类别,金额;办公费,90",
    "类型,项目,金额;收入,鱼塘,500;支出,办公费,90;收入,银行利息,200",
    "项目,本期数,本年累计数;一、收入,,;鱼塘,700,900;捐款,,50;二、支出,,;办公费,90,400;三、收支结余,610,550",
    "项目,金额;一、收入,;（一）经营收入,500;1.鱼塘,300;2.果园,200;（二）补助,200;二、支出,;管理费用,90;其中：电费,30;纸,60",
    "项目,7月,8月,合计;经营收入,300,400,700;办公支出,90,,90",
    "月份,收入,支出;7月,300,90;8月,400,0;合计,700,90",
    "项目,金额;鱼塘,700;办公费,-90",
    "序号,收入项目,金额（元）,序号,支出项目,金额（元）;1,存款利息,700,1,银行手续费,90;,合计,700,,合计,90;,本期结余,610,,,",
    "项目,本季度金额,本年累计;一、收入合计,700,900;其中：鱼塘,500,600;补助,200,300;二、支出合计,90,90;其中：电费,30,30",
    "科目,类别,金额,占比;鱼塘,收入,700,100%;办公费,支出,90,100%;收入合计,,700,;支出合计,,90,",
    "quarter,type,category,amount_yuan;2026Q3,Income,Pond,700;2026Q3,Expense,Office,90",
    "村名,项目,收入,支出;青石村,鱼塘,700,;青石村,办公费,,90",
    "项目,行次,本期数;一、经营收入,1,500;加：补助收入,2,200;减：经营支出,3,60;管理费用,4,30;二、本期收益,5,610",
    "category,type,amount;Pond,income,700;Office,expense,90",
    "category,income,expense;Pond,700,;Office,,90;Total,700,90",
)
REFUSED = {
    "项目,金额;一、收入,800;鱼塘,700;二、支出,90": (2, "total-wrong"),
    "项目,金额;期初余额,1000;收入,700;支出,90;期末余额,1600": (5, "period-balance"),
    "项目,金额;收入,700;支出,90;本期结余,600": (4, "statement-row"),
    "项目,金额;鱼塘,700;办公费,90": (2, "statement-row"),
    "项目,收入,支出;鱼塘,500,;补助,200,;拢共,700,": (4, "statement-row"),
    "项目,金额;收入,;鱼塘,700;支出,;办公费,90;落下的,610": (6, "statement-row"),
    "项目,金额;收入,700;鱼塘,7OO": (3, "sheet-amount"),
    "项目,金额;收入,;鱼塘,1,700;支出,;办公费,90": (3, "row-cells"),
    "月份,收入,支出;6月,300,90;7月,400,0": (2, "sheet-date-outside"),
    "项目,本月数;收入,700": (1, "header-missing"),
    "项目,金额,本期数;收入,700,600": (1, "header-duplicate"),
}


@pytest.fixture(scope="module")
def read():
    config = sample_config()
    reader, village = PackageReader(config), walk_county(config).village_named("qingshi")

    def package(**texts: str) -> Package:
        names = {f"2026{period.replace('_', '-').strip('Y')}.csv": text for period, text in texts.items()}
        files = (
            SourceFile("", f"finance/{name}", "finance", name, False).holding(
                text.replace(";", "\n").encode()
            )
            for name, text in names.items()
        )
        unchecked = reader.read_package(village, VillageFiles(tuple(files), None))
        return check_tables(unchecked, config, date(2027, 1, 31))

    return package


def books_of(package: Package) -> Books:
    return Books(package, sample_config(), date(2027, 1, 31))


def figures(package: Package) -> list[tuple[object, ...]]:
    return [
        (f.opening, f.income, f.expense, f.closing)
        for resource in package.resources
        for f in flows_of(resource)
    ]


def findings(package: Package) -> list[tuple[int | None, str]]:
    return [
        (finding.place.line, finding.code)
        for holder in (package, *package.resources)
        for finding in holder.findings
    ]


@pytest.mark.parametrize("text", [*WITH_BALANCES, *WITHOUT], ids=range(len(WITH_BALANCES + WITHOUT)))
def test_every_layout_gives_the_same_sums_and_only_a_stated_balance(read, text):
    package = read(Q3=text)

    assert findings(package) == []
    assert figures(package) == [(None, 700, 90, None) if text in WITHOUT else (1000, 700, 90, 1610)]


@pytest.mark.parametrize(("text", "finding"), REFUSED.items(), ids=range(len(REFUSED)))
def test_a_figure_that_is_wrong_or_unclear_is_one_finding(read, text, finding):
    assert findings(read(Q3=text)) == [finding]


def test_a_yearly_statement_does_not_break_the_chain_of_quarters(read):
    text = "项目,金额;期初余额,{};收入,{}".format

    package = read(Q1=text(10, 5), Y=text(10, 70), Q2=text(16, 1))

    assert findings(package) == [(2, "continuity")]


JUNE = "日期,摘要,收入,支出;2026-06-01,上月结转,900,;2026-06-09,买纸,,50"
QUARTER = (
    "日期,摘要,收入,支出;2026-07-03,收租金,300,;2026-07-05,买笔,,20;,7月小计,300,20;"
    "2026-09-09,付电费,,7;,9月小计,,7;,本季度合计,300,27;2026-09-30,季末结余,1123,"
)


def test_balances_run_from_a_month_through_a_quarter_s_ledger_into_the_next_month(read):
    package = read(_06=JUNE, Q3=QUARTER, _10="日期,摘要,收入,支出;2026-10-02,买墨,,3")

    assert findings(package) == []
    assert figures(package) == [(900, 0, 50, 850), (850, 300, 27, 1123), (1123, 0, 3, 1120)]


def test_each_month_of_a_quarter_s_ledger_may_bring_the_balance_forward(read):
    package = read(Q2=JUNE.replace("-06-", "-05-") + ";2026-06-01,上月结转,850,;2026-06-02,买墨,,3")

    assert (findings(package), figures(package)) == ([], [(900, 0, 53, 847)])


def test_a_quarter_s_ledger_beside_one_of_its_months_is_one_error_and_is_not_counted(read):
    package = read(_06=JUNE, Q2=JUNE)

    assert (findings(package), figures(package)) == ([(None, "period-overlap")], [(900, 0, 50, 850)])


def test_a_quarter_s_ledger_meets_the_duties_of_its_months(read):
    missing = missing_periods(read(Q2=JUNE), sample_config(), date(2026, 9, 1), ["finance"])

    assert [period.text for _item, period in missing if period.text > "2026-03"] == ["2026-07"]


@pytest.mark.parametrize("closing", ["", ";2026-06-30,本月结余,850,"])
@pytest.mark.parametrize("day", ["", "2026-06-01"])
def test_a_balance_brought_forward_only_in_the_middle_includes_the_months_above(read, day, closing):
    package = read(Q2=JUNE.replace("2026-06-01", f"2026-04-03,收租金,300,;{day}") + closing)

    assert (findings(package), figures(package)) == ([], [(600, 300, 50, 850)])


@pytest.mark.parametrize(
    ("lines", "sides"),
    [("鱼塘,300,;杂支,,27", []), ("鱼塘,300,;借入款,90,;杂支,,27", []), ("鱼塘,300,;杂支,,72", ["支出"])],
)
def test_a_statement_s_totals_are_held_against_ledgers_that_cover_its_days(read, lines, sides):
    statement = f"项目,收入,支出;{lines}"
    whole = read(_06=JUNE, H2=statement, Q3=QUARTER, Q4="日期,摘要,收入,支出")

    assert [reminder.facts["side"] for reminder in statement_reminders(books_of(whole))] == sides
    assert not list(statement_reminders(books_of(read(_06=JUNE, H2=statement, Q3=QUARTER))))

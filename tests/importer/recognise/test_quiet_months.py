"""A sheet of several months proves the months, and the accounts, in which no money moved."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.render.data.ledger_summary import closing_of
from tests.support.importer.columns import rows_of
from tests.support.importer.making import xlsx
from tests.support.pages.drawing import SmallCounty

pytestmark = pytest.mark.slow

HEAD = "日期,账户,摘要,收入,支出,余额;"
OPENING = "2026-01-01,银行,上年结转,,,1000;"
RUNNING = "2026-01-09,银行,付电费,,100,900;2026-03-12,银行,收门面租金,500,,1400"


@pytest.fixture
def county(tmp_path) -> SmallCounty:
    return SmallCounty(tmp_path)


def import_year(county: SmallCounty, rows: str, *more_sheets: str) -> set[str]:
    """Import a year's sheets, and return the error codes. The first opens with 1,000 in the bank."""
    title = [f"{county.book().village.name}2026年财务收支明细表"]
    sheets = enumerate((OPENING + rows, *more_sheets))
    files = [(f"账{number}.xlsx", xlsx([title, *rows_of(HEAD + rows)])) for number, rows in sheets]
    options = ImportOptions(confirmed=ColumnMapping(constants={"主体": "村集体"}))
    report = import_tables(files, load_config(county.root), options, date(2026, 10, 20))
    return {
        cell_finding.finding.code
        for _file, cell_finding in report.all_findings()
        if cell_finding.finding.is_error
    }


def balances(county: SmallCounty) -> dict[int, object]:
    return {
        summary.resource.period.end.month: closing_of([summary])
        for summary in county.book().summaries.values()
    }


def test_a_month_between_two_stated_balances_is_filed_without_entries(county):
    assert import_year(county, RUNNING) == set()
    assert balances(county) == {1: 900, 2: 900, 3: 1400}


def test_a_month_that_no_later_balance_proves_stays_missing(county):
    import_year(county, RUNNING.replace("1400", "1700"))

    assert 1 in balances(county)
    assert 2 not in balances(county)


def test_money_that_goes_on_under_another_name_is_not_counted_twice(county):
    import_year(county, "2026-02-09,银行,付电费,,100,900;2026-03-01,现金,上月结转,,,900")

    assert balances(county) == {1: 1000, 2: 900, 3: 900}


def test_a_month_that_is_registered_as_empty_gets_no_file(county):
    county.register("finance,2026-02,1,本期无,会计,监委会,,,,,")

    assert import_year(county, RUNNING) == set()
    assert balances(county) == {1: 900, 3: 1400}


def test_a_book_on_its_own_sheet_is_carried_as_far_as_the_year_s_other_books(county):
    cash = "2026-01-01,现金,上年结转,,,50;2026-01-20,现金,购办公用品,,20,30"

    assert import_year(county, RUNNING, cash, "2026-01-01,定期存款,上年结转,,,7000") == set()
    assert balances(county) == {1: 7930, 2: 7930, 3: 8430}


def import_group(county: SmallCounty, span: str, opening: str, slug: str = "") -> None:
    """Import a group's sheet whose first entry is in February."""
    rows = f"日期,摘要,收入,支出,余额;{opening},,,12000;2026-02-09,收堰塘承包款,1500,,13500"
    sheet = xlsx([[f"柳河村一组2026年{span}收支明细"], *rows_of(rows)])
    options = ImportOptions(asked=GivenIdentity(slug=slug))
    import_tables([("账.xlsx", sheet)], load_config(county.root), options, date(2026, 10, 20))


@pytest.mark.parametrize(
    ("span", "opening", "january"),
    [("", ",上年结转", 12000), ("", ",上月结转", None)],
)
def test_an_undated_opening_belongs_to_the_start_of_the_stated_period(county, span, opening, january):
    import_group(county, span, opening)

    assert (balances(county).get(1), balances(county)[2]) == (january, 13500)


def test_a_group_s_idle_first_month_is_filed_beside_the_village_s_stored_ledger(county):
    county.put("finance/2026-01.csv", "日期,摘要,主体,结余\n2026-01-01,上月结转,村委会,500\n")

    import_group(county, "第一季度", ",上季结余", slug="yizu")

    january = [
        summary for summary in county.book().summaries.values() if summary.resource.period.end.month == 1
    ]
    assert closing_of(january) == 12500


def import_board(county: SmallCounty, rows: str, today: date = date(2026, 10, 20)) -> set[str]:
    """Import a group's third quarter, with income beside expenses, and return the error codes."""
    table = rows_of(f"收入,,,支出,,;日期,项目,金额,日期,项目,金额;{rows}")
    sheet = xlsx([["柳河村东三组2026年第三季度收支公布表"], *table])
    report = import_tables([("账.xlsx", sheet)], load_config(county.root), ImportOptions(), today)
    return {
        cell_finding.finding.code
        for _file, cell_finding in report.all_findings()
        if cell_finding.finding.is_error
    }


def test_an_opening_at_the_foot_opens_the_whole_sheet(county):
    income_month = 7
    expense_month = 9
    july = 1100
    closing = ","
    entries = f"2026-0{income_month}-12,山林租金,300,2026-0{expense_month}-08,修机耕路,200"

    assert import_board(county, f"{entries};,收入合计,300,,支出合计,200;,上期结余,800,,{closing}") == set()
    assert balances(county) == {7: july, 8: july, 9: 900}


JULY = "2026-07-12,山林租金,300,2026-07-18,修机耕路,200;,上期结余,800,,"


def test_the_closing_of_a_finished_quarter_proves_its_last_idle_months(county):
    assert import_board(county, JULY + "本期结余,900", date(2026, 10, 20)) == set()
    assert balances(county) == dict.fromkeys([7, 8, 9], 900)


def test_a_group_s_sheet_gets_files_of_its_own_beside_the_village_s(county):
    county.put("finance/2026-07.csv", "日期,摘要,主体,账户,结余\n2026-07-01,上月结转,村委会,现金,500\n")

    # The second import finds the files of the first.
    for _attempt in range(2):
        assert import_board(county, JULY + "本期结余,900") == set()

    stems = {summary.resource.stem for summary in county.book().summaries.values()}
    assert stems == {"2026-07", "2026-07--dongsanzu", "2026-08--dongsanzu", "2026-09--dongsanzu"}

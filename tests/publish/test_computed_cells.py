"""A page whose empty cells are computed from other tables changes only with a correction, counted once."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.copies import copy_whole
from tests.support.publish.shown_county import AUGUST, HEAD, LINE, REGISTER, VILLAGE, ShownCounty
from tests.support.sample import ROOT

pytestmark = pytest.mark.slow

OPENING = "001,2026-{month}-01,,结转,村委会,银行,上月结转,,,,\n"
SEPTEMBER = f"{HEAD}{OPENING.format(month='09')}002,2026-09-03,记-001,买树苗,村委会,银行,维修养护,,70.00,,\n"
JULY = f"{HEAD}001,2026-07-01,,期初,村委会,银行,期初,,,50000.00,\n"
SECOND = f"""{HEAD}001,2026-08-01,,期初,村委会,专户,期初,,,0.00,
002,2026-08-02,记-101,退维修款,村委会,专户,维修养护,,-20.00,,
"""
STATEMENT = """行次,主体,类别,项目,金额,说明
1,村委会,上期结余,银行,50000.00,
2,村委会,上期结余,合计,,
3,村委会,收入,合计,0.00,
4,村委会,支出,维修养护,,
5,村委会,支出,合计,,
6,村委会,本期结余,银行,,
7,村委会,本期结余,合计,,
"""
DEBTS = """编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注
Z01,村集体,应付款,县农机公司,烘干机尾款,{0},0.00,5000.00,,,
Z02,村集体,应收款,川水建筑队,场地租金,{1},0.00,0.00,,,
"""
LATER_DEBTS = f"{VILLAGE}/debts/2026Q3.csv"


@pytest.fixture(scope="module")
def saved_county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    county = ShownCounty(tmp_path_factory.mktemp("computed"))
    county.begin()
    for name in ("debts", "finance_summary"):
        shutil.copy(ROOT / f"schemas/{name}.yaml", county.root / "schemas")
    county.write(f"{VILLAGE}/finance/2026-09.csv", SEPTEMBER)
    county.write(f"{VILLAGE}/debts/2026Q2.csv", DEBTS.format("25000.00", "3000.00"))
    county.write(LATER_DEBTS, DEBTS.format("", ""))
    county.append(REGISTER, LINE.replace("2026-08", "2026-09"))
    county.publish()
    return county.root.parent


@pytest.fixture
def county(saved_county: Path, tmp_path: Path) -> ShownCounty:
    copy_whole(saved_county, tmp_path)
    return ShownCounty(tmp_path)


def published(county: ShownCounty) -> list[tuple[str, str, str]]:
    entries = (entry for entry in county.corrections() if entry["is_published"])
    return sorted((entry["file"].rpartition("/")[2], entry["kind"], entry["money"]) for entry in entries)


def test_a_wrong_balance_is_not_carried_into_the_next_month(county: ShownCounty):
    county.edit(AUGUST, "1000.00,,", "1000.00,4900.00,")

    county.publish()

    assert "4,900.00" not in county.served("finance/2026-09/index.html")
    assert published(county) == []


def test_an_amount_changed_in_a_held_table_is_reported_by_balances(county: ShownCounty):
    county.edit(AUGUST, "维修养护,,1000.00", "划转,,1300.00")
    county.edit(AUGUST, "维修水渠", "另一笔")

    county.publish()

    assert "48,700.00" in county.served("finance/2026-09/index.html")
    assert published(county) == [("2026-08.csv", "改动", "300.00"), ("2026-08.csv", "整份撤下", "1000.00")]


@pytest.mark.parametrize("is_deleted", [False, True])
def test_withdrawn_debts_count_with_their_balances(county: ShownCounty, is_deleted: bool):
    if is_deleted:
        (county.root / LATER_DEBTS).unlink()
    else:
        county.edit(LATER_DEBTS, "应收款,川水建筑队", "应收,某某")

    county.publish()

    assert published(county) == [("2026Q3.csv", "整份撤下", "23000.00")]


def test_a_written_statement_that_follows_a_corrected_ledger_is_no_correction(county: ShownCounty):
    statement, page = f"{VILLAGE}/finance_summary/2026Q3.csv", "finance_summary/2026Q3/index.html"
    county.write(f"{VILLAGE}/finance/2026-07.csv", JULY)
    county.write(statement, STATEMENT.replace("维修养护,", "维修养护,1070.00"))
    county.publish()
    county.edit(AUGUST, "1000.00", "1300.00")
    county.edit(statement, "1070.00", "1370.00")

    county.publish()

    assert published(county) == [("2026-08.csv", "改动", "300.00")]
    assert "2026年8月的账更正过" in county.served(page)


def test_a_corrected_ledger_does_not_hide_a_book_that_is_added_with_it(county: ShownCounty):
    county.write(f"{VILLAGE}/finance/2026-07.csv", JULY)
    county.write(f"{VILLAGE}/finance_summary/2026Q3.csv", STATEMENT)
    county.publish()
    county.edit(AUGUST, "1000.00", "1300.00")
    county.write(f"{VILLAGE}/finance/2026-08--second.csv", SECOND)

    county.publish()

    assert "1,350.00" in county.served("finance_summary/2026Q3/index.html")
    assert published(county) == [("2026-08--second.csv", "改动", "20.00"), ("2026-08.csv", "改动", "300.00")]

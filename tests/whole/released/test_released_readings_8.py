"""The files that 29364e62a published are still read as it read them; see ``counties/make-8*.sh``."""

from __future__ import annotations

import pytest

from generator.api import CountyRecords, open_county
from tests.support.git.released_counties import unpack_county
from tests.support.row_lines import lines, stripped

# Descriptions with personal data may be masked, so only the figures of their tables are compared.
LEDGERS = {
    # The release cut a name from this file's column of accounts.
    ("bei", "2026-08"): """
        日期 摘要 收入 支出 结余
        2026-08-01 上月结转 - - 30000
        2026-08-06 借款 - 300 29700
        2026-08-14 付误工费 - 170 29530
        2026-08-19 付电费 - 320 29210""",
    # A comment in this YAML file names a person.
    ("bei", "2026-09"): """
        日期 摘要 收入 支出 结余
        2026-09-01 上月结转 - - 29210
        2026-09-20 大病慰问 - 500 28710""",
    ("bei", "2026-10"): """
        日期 收入 支出 结余
        2026-10-01 - - 28710
        2026-10-21 - 100 28610""",
    ("xi", "2026-09"): """
        日期 摘要 收入 支出 结余
        2026-09-01 上月结转 - - 70054.25
        2026-09-08 收农机作业费 1800 - 71854.25
        2026-09-20 换水泵 - 2300 69554.25""",
}
ENGLISH_LEDGERS = {
    # The file is in GBK, and its bytes are valid in Big5 and Windows-1252 too.
    ("willow", "2026-08"): """
        日期 摘要 收入 支出 结余
        2026-08-01 Opening balance - - 52500
        2026-08-08 Café rent 8000 - 60500
        2026-08-15 Children’s playground - 500 60000""",
    # The file has an unshown column of names.
    ("willow", "2026-09"): """
        日期 摘要 收入 支出 结余
        2026-09-01 Opening balance - - 60000
        2026-09-10 Day labour - 300 59700
        2026-09-20 Ditch clearing - 200 59500""",
    ("willow", "2026-10"): """
        日期 收入 支出 结余
        2026-10-01 - - 59500
        2026-10-08 - 2000 57500
        2026-10-15 450 - 57950""",
    # The importer stored this file with Chinese headings.
    ("oak", "2026-08"): """
        日期 摘要 收入 支出 结余
        2026-08-01 Opening balance - - 41000
        2026-08-16 Culvert pipes - 4350 36650
        2026-08-20 Envelopes - 50 36600""",
    # The release ignored the titles of a budget and of a club.
    ("oak", "2026-09"): """
        日期 摘要 收入 支出 结余
        2026-09-01 Opening balance - - 36600
        2026-09-10 Stall fees 2000 - 38600
        2026-09-25 Street lamps - 1200 37400""",
    ("oak", "2026-10"): """
        日期 摘要 收入 支出 结余
        2026-10-01 Opening balance - - 37400
        2026-10-12 Membership fees 450 - 37850
        2026-10-18 Chess sets - 90 37760""",
    # The release counted the void payment.
    ("elm", "2026-09"): """
        日期 摘要 收入 支出 结余
        2026-09-01 Opening balance - - 53570
        2026-09-05 Hall hire 400 - 53970
        2026-09-09 Roof repair (VOID) - 1850 52120
        2026-09-12 Grass cutting - 120 52000""",
    # The release removed the accounts' numbers, and named the accounts by their order in each file.
    ("ash", "2026-09"): """
        日期 账户 摘要 收入 支出 结余
        2026-09-01 Bank Opening balance - - 52000
        2026-09-01 Bank(2) Opening balance - - 10000
        2026-09-20 Bank(2) Paper - 30 9970""",
    ("ash", "2026-10"): """
        日期 账户 摘要 收入 支出
        2026-10-20 Bank Stamps - 70""",
}


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("29364e62a", tmp_path_factory.mktemp("saved")).root)


@pytest.fixture(scope="module")
def english_county(tmp_path_factory: pytest.TempPathFactory) -> CountyRecords:
    return open_county(unpack_county("29364e62a-english", tmp_path_factory.mktemp("saved")).root)


@pytest.mark.parametrize(("village", "period"), LEDGERS)
def test_a_month_has_its_rows_as_written(county: CountyRecords, village: str, period: str):
    names, *rows = stripped(LEDGERS[village, period])

    table = county.table("finance", village=village, period=period)

    assert lines(table, names) == rows


@pytest.mark.parametrize(("village", "period"), ENGLISH_LEDGERS)
def test_an_english_month_has_its_rows_as_written(english_county: CountyRecords, village: str, period: str):
    names, *rows = stripped(ENGLISH_LEDGERS[village, period])

    table = english_county.table("finance", village=village, period=period)

    assert lines(table, names) == rows


def test_each_of_two_unnamed_books_has_its_own_balances(english_county: CountyRecords):
    tables = english_county.tables("finance", village="elm", period="2026-10")

    books = sorted(lines(table, "摘要 结余") for table in tables)

    assert books == [
        ["Opening balance 52000", "Fish pond rent 60000", "Canal repair 56800"],
        ["Opening balance 52000", "Street lamps 51700", "Stall fees 52150"],
    ]


def test_an_amendment_and_its_edition_have_their_articles(county: CountyRecords):
    tables = county.tables("village_rules", village="xi")

    texts = {lines(table, "通过日期")[0]: lines(table.parts["条款"], "条 内容") for table in tables}

    assert texts == {
        "2026-08-08": ["1 不乱倒垃圾。", "2 婚宴不超过30桌。", "3 不在田里烧秸秆。"],
        "2026-09-25": ["2 婚宴不超过20桌。"],
    }


def test_an_imported_english_list_has_its_households(english_county: CountyRecords):
    table = english_county.table("subsidy", village="oak", period="2026Q3")

    assert lines(table, "户主 数量 金额") == ["Tilda Fenwright 4 400", "Jonas Harrowby 2.5 250"]

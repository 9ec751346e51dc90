"""Whatever repeats a ledger's sums, or tells one record of several, says what the reader would miss."""

from __future__ import annotations

from datetime import date

from generator._internal.site.answers.village_answers import item_lead, village_answers, year_answers
from generator._internal.site.portal.township_page import book_lines, newest_books
from generator._internal.site.search.ledger_cells import ledger_cells
from generator._internal.site.village.poster_page import poster_view
from tests.support.pages.answers import PLAN, answers, put, text_of
from tests.support.pages.drawing import VILLAGE, SmallCounty, ledger

LOAN = "从摘要看，收入里有借款或还款 900 元，不一定是村里挣的。"
REPAID = "从摘要看，支出里有借款或还款 300 元，不一定是村里用掉的。"
BORROWED = "2,收信用社贷款,村集体,银行,其他收入,900,,900", "3,还贷款,村集体,银行,其他支出,,300,600"


def month(county: SmallCounty, period: str, opening: int, *rows: str) -> None:
    text = ledger(f"1,上月结转,村集体,银行,上月结转,,,{opening}", *rows)
    county.put(f"finance/{period}.csv", text.replace("2026-09", period))


def test_a_loan_is_told_on_the_township_page_the_poster_and_beside_the_charts(county: SmallCounty):
    county.put("village.yaml", VILLAGE + "households: 10\n")
    month(county, "2026-07", 0)
    month(county, "2026-08", 0)
    month(county, "2026-09", 0, *BORROWED)
    book, site = county.book(), county.site()

    assert list(book_lines(newest_books(book)))[-2:] == [LOAN, REPAID]
    assert poster_view(book, book.items["finance"][-1]).remarks == (LOAN, REPAID)
    assert all(LOAN.replace(" ", "") in text_of(site, url) for url in ("", "finance/"))
    assert "借来的、代收代付的钱" in text_of(site, "").partition("平均到每户")[2]
    assert REPAID.replace(" ", "") in text_of(site, "").partition("最大的几笔")[2].partition("收支的起落")[0]


def test_the_township_page_points_to_a_remark_that_it_has_no_room_for(county: SmallCounty):
    month(county, "2026-09", 0, "2,收款,村集体,银行,其他收入,9000,,9000")

    assert "这一期的账有要说明的地方，见村里的网页。" in book_lines(newest_books(county.book()))


def test_a_comparison_tells_of_the_loan_in_the_time_before(county: SmallCounty):
    month(county, "2025-09", 0, *BORROWED)
    month(county, "2026-09", 600, "2,收租金,村集体,银行,租赁收入,100,,700")

    assert f"2025 年 9 月：{LOAN}" in year_answers(county.book(), 2026)[0].remarks
    assert (
        f"2025年9月：{LOAN}".replace(" ", "") in text_of(county.site(), "year/").rpartition("和上一年比")[2]
    )

    assert "收入里有借款" in text_of(county.site(), "year/").partition("钱从哪里来")[0]

    month(county, "2025-10", 600, "2,付电费,村集体,银行,水电费,,10,590")

    said = {one.name: one for one in village_answers(county.book())}["month@2025-10"]
    assert "比上一期少" in said.sentence and said.remarks[-1].endswith(f"：{REPAID}")


def test_an_earlier_dividend_tells_of_the_newer_plan(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    county.put("distribution/2024.yaml", PLAN.replace("2025", "2024").replace("2026", "2025"))

    said = {one.name: one for one in village_answers(county.book())}

    assert f"后来另有一份方案：{said['dividend'].in_short}" in said["dividend@2024"].omissions
    assert "另有一份" not in said["dividend"].in_short


def test_this_years_standard_names_that_of_the_next_year(county: SmallCounty):
    row = "B1,高龄津贴,80周岁以上,{},月,,民政局,80,,每月,,\n"
    head = "编号,项目,对象,标准,单位,文件,咨询,年龄起,年龄止,发放时间,怎样申请,带什么\n"
    county.put("subsidy_standard/2026.csv", head + row.format(50))
    assert not any("更新的" in one.in_short for one in answers(county, "subsidy_standard").values())

    county.put("subsidy_standard/2027.csv", head + row.format(60))

    said = answers(county, "subsidy_standard").values()
    assert all("另有更新的「2027年 补贴标准」，这里说的不是它。" in one.omissions for one in said)


def test_the_lead_on_one_list_names_the_other_lists_of_its_period(county: SmallCounty):
    for stem in ("2026Q2--farmland", "2026Q3--elderly"):
        county.put_private(
            f"subsidy/{stem}.csv", "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,何甲生,3,月,50,150,\n"
        )
    assert "这一期另有" not in item_lead(county.book(), "subsidy").in_short

    county.put_private(
        "subsidy/2026Q3--farmland.csv",
        "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,何甲生,3,亩,50,150,\n",
    )

    assert "这一期另有高龄津贴，没有算在里面。" in item_lead(county.book(), "subsidy").omissions


def test_search_is_told_which_rows_name_another_time_than_that_of_their_booking(county: SmallCounty):
    labels = ("发放2025年度分红", "付十二月电费", "付1月电费", "付2026年报刊费", "付上月水费（项目 2025-01）")
    rows = (f"2,{label},村集体,银行,其他支出,,1,{8 - at}" for at, label in enumerate(labels))
    month(county, "2026-01", 9, *rows)
    book, december = county.book(), ("2025-12-01", "2025-12-01")

    [page] = ledger_cells(book, year_answers(book, 2026)[0])["pages"]

    assert page[5] == {"1": ("2025-01-01", "2025-12-01"), "2": december, "5": december}


def test_debts_name_the_loans_that_the_ledger_has_after_their_day(county: SmallCounty):
    put(county, "debts/2026Q2", "Z1,村集体,应付款,商店,货款,10,0,0,10,,")
    month(
        county,
        "2026-06",
        0,
        "2,收信用社贷款,村集体,银行,其他收入,50,,50",
        "3,还贷款,村集体,银行,其他支出,,50,0",
    )
    month(county, "2026-07", 0, *BORROWED)

    said = item_lead(county.book(date(2026, 8, 20)), "debts").in_short

    assert "那以后的收入里有借款或还款 900 元" in said and "那以后的支出里有借款或还款 300 元" in said

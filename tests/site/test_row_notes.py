"""An answer says what its rows say beside their figures: notes, own debts, money that passes or has moved."""

from __future__ import annotations

from generator._internal.site.answers.village_answers import item_answers, village_answers
from tests.support.pages.answers import PLAN, answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty

DEBTS = "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注\n"


def test_a_note_that_names_a_person_is_pointed_to_and_not_quoted(county: SmallCounty):
    county.put("debts/2026Q3.csv", DEBTS + "Z1,村集体,借款,信用社,修路,9.00,0,0,9.00,,由村民王建国担保\n")
    said = repr(item_answers(county.book(), "debts"))

    assert ("王建国" in said, "这一行另有备注" in said) == (False, True)


def test_a_sum_quotes_a_few_notes_counts_more_and_skips_a_meeting_s_name(county: SmallCounty):
    pay = "B{0},村委会,{1},1,100,月,3,300,,{2}".format
    put(county, "cadre_pay/2026Q2", pay(1, "副书记", "暂未发放"), pay(2, "会计", "2026-03-20 村民代表会议"))
    put(county, "cadre_pay/2026Q3", pay(1, "副书记", ""), pay(2, "委员", "含补发"), pay(3, "文书", "请假"))
    found = answers(county, "cadre_pay")

    assert found["post/副书记"].note == "2026年第二季度「副书记」备注：暂未发放。"
    unpaid = "2026年第二季度「副书记」备注：暂未发放。"
    assert found["pay"].note == unpaid + "有 2 行的备注可能和这里说的有关，见原表。"
    assert found["pay"].note in found["pay"].in_short


def test_debts_between_the_village_s_own_bodies_are_told_on_both_sides(county: SmallCounty):
    own = ("村集体经济组织", "股份经济合作社", f"{county.book().village.name}村民委员会")
    others = ("集体经济组织成员", "别处村经济合作社", "一组农户", "一组")
    rows = [f"Z{n},村委会,应付款,{name},垫款,10,0,0,10,," for n, name in enumerate((*own, *others))]
    put(county, "debts/2026Q3", *rows, "Z9,村集体,应收款,村委,垫款,5,0,0,5,,")

    assert answers(county, "debts")["owed"].omissions == (
        "「一共欠别人 70 元」里，有 30 元是村里自己的几本账之间欠的，不是和外人的账。",
        "「别人还欠我们 5 元」都是村里自己的几本账之间欠的，不是和外人的账。",
    )


def test_a_debt_to_a_group_is_the_village_s_own_where_the_groups_books_are_counted(county: SmallCounty):
    debt = "{0},{1},{2},{3},山林款,{4},0,0,{4},,".format
    rows = debt("Z1", "村集体", "应付款", "一组", 40), debt("Z2", "村集体", "借款", "信用社", 100)
    put(county, "debts/2026Q3", *rows, debt("Z3", "组级集体", "应收款", "村集体", 40))

    assert answers(county, "debts")["owed"].omissions == (
        "「一共欠别人 140 元」里，有 40 元是村里自己的几本账之间欠的，不是和外人的账。",
        "「别人还欠我们 40 元」都是村里自己的几本账之间欠的，不是和外人的账。",
    )


def test_a_deposit_and_a_loan_are_told_wherever_balance_and_income_are(county: SmallCounty):
    county.put(
        "finance/2026-08.csv",
        LEDGER + "001,2026-08-01,,期初,村集体,银行,期初,,,900,\n"
        "002,2026-08-02,记-1,转存定期,村集体,银行,内部转账,,400,500,\n"
        "003,2026-08-03,记-2,向信用社借款,村集体,银行,其他收入,100,,600,\n"
        "004,2026-08-04,记-3,付借款利息,村集体,银行,其他支出,,10,590,\n",
    )
    county.put(
        "finance/2026-09.csv",
        LEDGER + "001,2026-09-01,,上月结转,村集体,银行,上月结转,,,590,\n"
        "002,2026-09-02,记-1,定期到期,村集体,银行,内部转账,150,,740,\n",
    )
    found, site = answers(county, "finance"), county.site()

    assert found["income"].omissions[1:] == ("从摘要看，收入里有借款或还款 100 元，不一定是村里挣的。",)
    assert "，有 250 元转到了" in found["balance"].in_short
    assert all("，有250元转到了" in text_of(site, url) for url in ("", "year/", "finance/2026-09/"))
    assert "借款或还款100元" in text_of(site, "year/")


def test_a_deposit_that_is_booked_as_spent_is_not_told_as_a_second_sum(county: SmallCounty):
    county.put(
        "finance/2026-09.csv",
        LEDGER + "001,2026-09-01,,期初,村集体,银行,期初,,,900,\n"
        "002,2026-09-02,记-1,转存定期,村集体,银行,其他支出,,400,500,\n",
    )

    text = text_of(county.site(), "year/")

    assert "另有400元" not in text and "已经算在当时的支出里" in text


def test_a_dividend_names_another_plan_that_is_paid_in_the_same_year(county: SmallCounty):
    earlier = PLAN.replace("2025", "2024").replace("2026", "2025")
    county.put("distribution/2025.yaml", PLAN)
    county.put("distribution/2024.yaml", earlier)
    assert "另有一份方案" not in answers(county, "distribution")["dividend"].in_short

    county.put("distribution/2024.yaml", earlier.replace("2025-10-25", "2026-01-10"))
    said = answers(county, "distribution")["dividend"].in_short

    assert "2024年的收益另有一份方案" in said and "2026 年 1 月 10 日起发放" in said


def test_search_has_the_dividend_of_the_year_before_too(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    county.put("distribution/2024.yaml", PLAN.replace("2025", "2024").replace("2026", "2025"))

    assert {"dividend", "dividend@2024"} <= {one.name for one in village_answers(county.book())}


def test_a_value_that_is_the_village_or_a_general_word_takes_no_general_question(county: SmallCounty):
    parties = ("村集体", "村里", "一组", "村民", county.book().village.name)
    rows = [f"Z{n},村委会,借款,{name},借款,10,0,0,10,," for n, name in enumerate((*parties, "信用社"))]
    put(county, "debts/2026Q3", *rows)
    put(county, "cadre_pay/2026Q3", "B1,村委会,村干部,1,100,月,3,300,,")
    found = answers(county, "debts")

    for name in parties:
        assert found[f"creditor/{name}"].asked == (f"村委会欠{name}多少钱？",)
        assert found[f"creditor/{name}"].heading == f"村委会欠{name}"
    assert "村委会欠信用社 10 元" in found["creditor/信用社"].sentence
    assert "欠信用社多少钱" in found["creditor/信用社"].asked
    assert "借款还欠多少钱" not in found["creditor/信用社"].asked
    assert answers(county, "cadre_pay")["post/村干部"].asked == ("只算表里这样写的：村干部拿多少钱？",)


def test_a_payment_of_another_year_than_its_ledger_is_told_with_its_year(county: SmallCounty):
    county.put(
        "finance/2026-09.csv",
        LEDGER + "001,2025-12-01,,期初,村集体,银行,期初,,,900,\n"
        "002,2025-12-30,记-1,买水泵,村集体,银行,其他支出,,400,500,\n",
    )

    assert "2025年12月30日「买水泵」" in text_of(county.site(), "finance/2026-09/")

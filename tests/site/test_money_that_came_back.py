"""Money that came back or only passed through, in the words of village clerks."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator._internal.site.answers.ledger_payments import payments_of
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.village_answers import year_answers
from generator._internal.site.search.ledger_cells import ledger_cells
from generator._internal.site.year.passing_money import money_of
from tests.support.pages.answers import answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty


def write(county: SmallCounty, months: dict[str, list[str]]) -> None:
    """Write ledgers of rows "summary,category,income,expense", of 村集体 unless an entity follows."""
    balances = {"村集体": Decimal(900_000)}
    if any(row.endswith(",村委会") for rows in months.values() for row in rows):
        balances["村委会"] = Decimal(900_000)
    for month, rows in months.items():
        lines = [
            f"{number:03},{month}-01,,上月结转,{entity},银行,上月结转,,,{balance},"
            for number, (entity, balance) in enumerate(balances.items(), 1)
        ]
        for number, row in enumerate(rows, len(lines) + 1):
            summary, category, income, expense, entity = f"{row},村集体".split(",")[:5]
            balances[entity] += Decimal(income or 0) - Decimal(expense or 0)
            cells = f"{summary},{entity},银行,{category},{income},{expense},{balances[entity]},"
            lines.append(f"{number:03},{month}-{min(number, 28):02},,{cells}")
        county.put(f"finance/{month}.csv", LEDGER + "\n".join(lines) + "\n")


def of_year(county: SmallCounty, year: int = 2026):
    return {answer.name: answer for answer in year_answers(county.book(), year)}


def test_a_bounced_payment_says_so_wherever_it_counts(county: SmallCounty):
    months = {
        "2026-01": ["付大发公司水渠工程款,工程建设,,40000"],
        "2026-02": ["大发公司水渠工程款退回（账号错误）,其他收入,40000,"],
        "2026-03": ["重付大发公司水渠工程款,工程建设,,40000", "付电费,水电费,,300"],
    }
    write(county, months)
    year, site = of_year(county), county.site()

    assert year["spending_on/工程建设"].value == 80_000
    for name in ("year", "spending", "spending_on/工程建设", "large", "year_largest"):
        assert "支出里可能有 40,000 元后来退回或冲销了" in year[name].in_short, name
    assert "退回" not in year["spending_on/水电费"].in_short
    assert "收入里有退回的钱 40,000 元" in year["income_of/其他收入"].in_short
    assert ["退回 40,000 元" in line.label for line in year["large"].lines] == [True, False]
    for url in ("year/", "year/2026/payments/", "finance/2026-01/"):
        assert "可能有40,000元后来退回" in text_of(site, url), url


def test_a_refund_in_part_in_a_later_year_or_of_no_known_row_is_told(county: SmallCounty):
    months = {
        "2025-11": ["付大发公司水渠工程款,工程建设,,58000", "收鱼塘承包费,发包收入,9000,"],
        "2025-12": ["购水泵,维修养护,,2000", "收退款,其他收入,700,"],
        "2026-01": ["施工队退回多付水渠工程款,其他收入,15000,", "返还多收鱼塘承包费,其他支出,,1000"],
        "2026-02": ["冲销购水泵,其他支出,,-500"],
    }
    write(county, months)
    year = of_year(county, 2025)

    assert "可能有 15,000 元后来退回" in year["spending_on/工程建设"].in_short
    assert "可能有 500 元后来退回" in year["spending_on/维修养护"].in_short
    assert "收入里可能有 1,000 元后来退回" in year["income_of/发包收入"].in_short
    assert "收入一栏另有退回的 700 元，看不出退的是哪一笔" in year["spending"].in_short


# Summary, the side (+ is income), amount, and what it is if not earned or used up.
AWKWARD = """\
收村民医保款 +80000 代收代付
上缴村民医保款 -80000 代收代付
收新农合 +7100 代收代付
交群众养老保险 -7200 代收代付
缴村干部养老保险 -7300
收镇拨种粮补贴 +6000 代收代付
代发种粮补贴 -6000 代收代付
信用社放款 +50000 借款或还款
还贷款本金及利息 -20500 借款或还款
付贷款利息 -510
暂借砂石场 -3000 借款或还款
垫付五保户丧葬费 -2100 垫付或预支
收回垫付款 +2100 垫付或预支
预支差旅费 -900 垫付或预支
交用电保证金 -1100 押金
退鱼塘押金 -1200 押金
转存定期 -30000 定期存款
购买理财产品 -200000 理财或投资
赎回理财本金及收益 +20300 理财或投资
收理财收益 +310
申购货币基金 -8100 理财或投资
购三年期国债 -8200 理财或投资
入股茶叶合作社 -8300 理财或投资
投资兴农公司 -8400 理财或投资
收入股分红 +830
收国债项目资金 +8500
付道路工程投资款 -8600
付民主理财小组误工 -320
捐教育基金 -340
购大额存单 -8700 定期存款
出借砖厂 -8800 借款或还款
转存农商行 -31000 转存或取现
提取备用金 -1300 转存或取现
收承包费存入银行 +1400
拨村委会经费 -25000 村内互拨
收合作社转来经费 +25000 村内互拨
收合作社转来分红 +2600
收征地工作经费 +8000
付征地丈量误工补助 -3200
付拆迁工程款 -3210
收高速工程征地补偿款 +90000 征地补偿
付青苗赔偿 -510 青苗补偿
付青苗费（高速征地） -520 征地补偿
付贷款评估费 -3220
付贷款保险费 -3230
借款用于发工资 +3240 借款或还款
付医保收缴劳务费 -3250
付入股公证费 -3260
付路灯电费 -800
供电所退电费 +80 退回的钱
付树苗款 -5000
追回树苗款 +450 退回的钱
收税费返还 +333
收退耕还林补助 +4400
慰问退伍军人 -600
发放款项给困难户 -650
收修桥专项资金 +70000
上缴修桥结余资金 -4100 退回的钱"""


def test_awkward_rows_are_told_from_what_was_earned_and_used_up(county: SmallCounty):
    rows = [(*line.split(), "")[:3] for line in AWKWARD.splitlines()]
    sides = {"+": "{},其他收入,{},", "-": "{},其他支出,,{}"}
    write(county, {"2026-05": [sides[amount[0]].format(text, amount[1:]) for text, amount, _kind in rows]})
    book = county.book()

    kinds = {row: kind for (_path, row), kind in money_of(book, "finance").kinds.items()}

    assert {text: kinds.get(n, "") for n, (text, *_rest) in enumerate(rows, 1)} == {
        text: kind for text, _amount, kind in rows
    }
    assert "代收代付 80,000 元" in of_year(county)["year_largest"].in_short


def test_a_category_of_work_overrules_the_words_for_compensation(county: SmallCounty):
    write(county, {"2026-01": ["付征地补助,误工补贴,,3200"]})

    assert "征地补偿" not in of_year(county)["year"].in_short


def test_invested_money_is_told_beside_the_balance_until_it_is_back(county: SmallCounty):
    write(county, {"2026-01": ["购买理财产品,其他支出,,200000"], "2026-02": ["赎回理财,其他收入,150000,"]})

    assert "，有 50,000 元拿去理财或投资了" in answers(county, "finance")["balance"].in_short


def test_a_large_catch_all_category_is_told_with_its_largest_row_whatever_its_words(county: SmallCounty):
    rows = [
        "还贷款,其他支出,,90000",
        "稳盈九十天,其他支出,,80000",
        "购纸,其他支出,,100",
        "修路,工程建设,,30000",
    ]
    write(county, {"2026-01": [*rows, "卖废品,其他收入,2000,", "收承包费,发包收入,90000,"]})
    year = of_year(county)

    for name in ("year", "spending"):
        said = "170,100 元记作「其他支出」，最大一笔是「还贷款」90,000 元。其中还有「稳盈九十天」80,000 元。"
        assert said in year[name].in_short and "卖废品" not in year[name].in_short
    assert "其他支出" not in year["spending_on/工程建设"].in_short


def test_cash_a_quarter_and_the_day_of_one_debt_of_two_have_answers(county: SmallCounty):
    write(county, {f"2026-0{month}": [f"付电费,水电费,,{month}00"] for month in range(1, 8)})
    put(
        county,
        "debts/2026Q3",
        "Z1,村集体,应付款,大发建材,水泥款,500,0,0,500,2026-12-31,",
        "Z2,村集体,应付款,大发建材,砂石款,300,0,0,300,,",
    )
    said = answers(county, "finance")

    parts = {name: one.value for name, one in said.items() if name.startswith("part_of_year")}
    assert parts == {"part_of_year/2026Q1": 600, "part_of_year/2026Q2": 1500, "part_of_year/2026H1": 2100}
    assert said["account_balance/银行"].value == 897_200 and said["account_balance/现金"].value is None
    assert "还款日是 2026 年 12 月 31 日" in answers(county, "debts")["creditor/大发建材"].sentence


def test_a_cleaner_s_wage_names_nobody():
    assert not names_somebody("付保洁员工资") and names_somebody("付保洁员王秀英工资")


def test_a_payment_that_is_reversed_and_booked_again_says_so_beside_its_day(county: SmallCounty):
    months = {
        "2026-01": ["付水渠工程款,工程建设,,50000", "付电费,水电费,,300"],
        "2026-02": [
            "红冲1月水渠工程款（科目有误）,工程建设,,-50000",
            "水渠工程款转维修,维修养护,,50000",
            "冲销重复记账的电费,水电费,,-300",
            "付电费,水电费,,300",
        ],
    }
    write(county, months)
    largest, site, said = of_year(county)["year_largest"], county.site(), "可能是冲销后重记的"

    assert said in largest.sentence
    assert [line.value for line in largest.lines if said in line.label] == [50_000]
    for url in ("", "year/", "year/2026/payments/", "finance/2026-02/"):
        assert said in text_of(site, url), url


WAGES = [f"2026-0{month} 付村干部工资,干部报酬,,3000" for month in (1, 2, 3)]


@pytest.mark.parametrize(
    ("refund", "other", "marked", "warned"),
    [
        ("收回审计核减多付工程款", "付大米款,福利慰问,,3000", [], {"工程建设", "福利慰问"}),
        ("收建材店退回多付款", "付大米款,福利慰问,,3000,村委会", [], {"工程建设", "干部报酬"}),
        ("收退款", "付大米款,福利慰问,,3000", ["付大米款"], {"工程建设", "干部报酬", "福利慰问"}),
        ("退回多付广场水泥款", "付广场水泥款,维修养护,,3000,村委会", ["付广场水泥款"], {"工程建设"}),
        ("退回多付干部培训费", "付干部培训费,会议学习,,8000", ["付干部培训费"], {"会议学习"}),
    ],
)
def test_words_and_the_entity_outweigh_an_equal_amount(county: SmallCounty, refund, other, marked, warned):
    months = {month: [row] for month, row in map(str.split, WAGES)}
    months["2026-03"] += ["付广场水泥款,工程建设,,40000", other]
    write(county, months | {"2026-04": [f"{refund},其他收入,3000,"]})
    book = county.book()

    sums = {name.partition("/")[2]: one for name, one in of_year(county).items() if "spending_on/" in name}

    assert [one.label for one in payments_of(book, book.items["finance"]) if one.caution] == marked
    assert {name for name, one in sums.items() if "退回" in one.in_short} == warned


def test_search_is_told_which_row_a_reversal_cites_by_its_voucher(county: SmallCounty):
    rows = {
        "2026-04": ("9000,", "记-001,付路灯款,村集体,银行,工程建设,,1200,7800,"),
        "2026-05": ("7800,", "记-001,冲销4月记-001,村集体,银行,工程建设,,-1200,9000,"),
    }
    for month, (opening, row) in rows.items():
        first = f"001,{month}-01,,上月结转,村集体,银行,上月结转,,,{opening}"
        county.put(f"finance/{month}.csv", f"{LEDGER}{first}\n002,{month}-10,{row}\n")

    cells = ledger_cells(county.book(), of_year(county)["year"])

    assert [page[6] for page in cells["pages"]] == [{}, {"1": (0, 1)}]


def test_a_debt_whose_words_say_that_it_was_lent_is_doubted(county: SmallCounty):
    debt = "{},村集体,借款,{},{},500,0,0,500,,".format
    put(county, "debts/2026Q3", debt("Z1", "合作社", "借给合作社周转金"), debt("Z2", "砖厂", "借给村里修路"))

    said = {name: one.in_short for name, one in answers(county, "debts").items()}

    for name in ("owed", "loans", "creditor/合作社"):
        assert "其中 500 元的事由写的是借出去，可能是别人欠我们的。" in said[name], name
    assert "借出去" not in said["creditor/砖厂"]


def test_a_total_by_words_ties_no_refund_to_a_row_by_its_amount(county: SmallCounty):
    write(
        county,
        {"2026-01": ["付一组水渠维修,维修养护,,3000"], "2026-02": ["收施工队退回多付款,其他收入,3000,"]},
    )

    january = ledger_cells(county.book(), of_year(county, 2026)["year"])["pages"][0]

    assert (january[3], january[7]) == ([], [1])


@pytest.mark.parametrize(
    ("row", "is_loan"),
    [
        ("收信用社贷款,经营收入,60000,", True),
        ("向信用社借款,经营收入,60000,", True),
        ("收信用社放款,经营收入,60000,", True),
        ("农商行贷款到账（冷库）,发包收入,60000,", True),
        ("向砖厂借5万元用于修路,社会捐赠,50000,", True),
        ("归还信用社贷款,办公费,,600", True),
        ("收贷款贴息,经营收入,600,", False),
        ("收鱼塘租金抵借款,租赁收入,600,", False),
        ("收贷款户承包费,发包收入,600,", False),
        ("向学校借用场地,办公费,,600", False),
        ("到信用社办贷款,误工补贴,,600", False),
    ],
)
def test_a_plain_loan_is_known_whatever_its_category(county: SmallCounty, row: str, is_loan: bool):
    write(county, {"2026-05": [row]})

    assert list(money_of(county.book(), "finance").kinds.values()) == ["借款或还款"] * is_loan

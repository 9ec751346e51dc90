"""An answer gives every vote and its outcome, no rate without a basis, and denies only what it looked at."""

from __future__ import annotations

from datetime import date

from generator.render.answers.village_answers import item_answers
from generator.render.village.entitlement.calculator import calculator_of, current_standards
from tests.support.pages.answers import PLAN, answers, put
from tests.support.pages.drawing import SmallCounty
from tests.support.sample import ROOT

SAMPLE = ROOT / "content/qingxi/qingshi"
WELFARE = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
VOTE = """\
- {{会议: 村民小组会议, 日期: "2026-09-0{}", 应到: "40", 实到: "40", 同意: "{}", 反对: "{}", 弃权: "0"}}
"""
RECALL = """\
- {{职务: {}, 姓名: {}, 提出日: "2026-08-20", 联名: 选民联名, 联名人数: "300", 有权联名: "800",
   投票日: "2026-09-11", 登记选民: "800", 参加投票: "700", 收回选票: "700",
   同意: "{}", 反对: "{}", 弃权: "0", 废票: "0", 结果: {}}}
"""


def meeting(county: SmallCounty, resolution: str, *ayes: int) -> str:
    head = '议题: 水价\n类别: 其他\n会议日: "2026-09-01"\n公布日: "2026-09-09"\n主持: 主任\n'
    votes = "".join(VOTE.format(day, yes, 40 - yes) for day, yes in enumerate(ayes, 1))
    county.put("meeting/2026-09-01.yaml", f"{head}决议: {resolution}\n表决:\n{votes}")
    return answers(county, "meeting")["summary"].with_details


def test_a_meeting_gives_each_vote_with_its_day_and_the_resolution(county: SmallCounty):
    answer = meeting(county, "同意涨价", 30, 25)
    assert "决议：同意涨价。2026年9月1日，村民小组会议实到 40 人，同意 30 人" in answer
    assert "2026年9月2日，村民小组会议实到 40 人，同意 25 人" in answer

    answer = meeting(county, "经过讨论，" * 30 + "未通过", 15)
    assert "决议：请看原文" in answer
    assert "同意的没有过半" in answer

    assert "王建国" not in meeting(county, "同意给村民王建国发补助", 30)

    answer = meeting(county, "同意涨价", *[30] * 7)
    assert "「表决」有 7 条" in answer
    assert "30 人" not in answer


def test_a_county_s_own_sentence_on_the_latest_vote_gives_them_all(county: SmallCounty):
    schema = (ROOT / "schemas/meeting.yaml").read_text("utf-8")
    (county.root / "schemas/meeting.yaml").unlink()
    county.write(
        "schemas/meeting.yaml", schema.replace("rows: each, ", "").replace("{同意}", "{同意:latest}")
    )

    answer = meeting(county, "同意涨价", 30, 25)

    assert "同意 30 人" in answer
    assert "同意 25 人" in answer


def test_two_recalls_each_have_their_outcome(county: SmallCounty):
    rows = RECALL.format("主任", "甲春", 100, 600, "罢免未通过") + RECALL.format(
        "委员", "乙夏", 600, 100, "罢免通过"
    )
    county.put("election/2026-09-11.yaml", f'名称: 罢免\n类型: 罢免\n选举日: "2026-09-11"\n罢免:\n{rows}')

    sentence = answers(county, "election")["day"].with_details

    assert "罢免主任未通过，罢免委员通过" in sentence


def test_a_second_round_s_turnout_and_a_rejected_bid_are_told(county: SmallCounty):
    election = (SAMPLE / "election/2026-04-18.yaml").read_text("utf-8")
    county.put("election/2026-04-18.yaml", election.replace("青石村", "柳河村"))
    tender = max((SAMPLE / "tenders").glob("*.yaml"))
    county.put(
        f"tenders/{tender.name}",
        tender.read_text("utf-8").replace('项目号: "2026-02"\n', "").replace('合同价: "126000.00"\n', ""),
    )

    assert "2026年5月9日，另行选举参加投票 655 人" in answers(county, "election")["turnout"].with_details
    assert answers(county, "tenders")["summary"].lines[-1].label == "河口建材施工部（未中选，不合格）"


def test_a_welfare_list_gives_what_was_paid_and_no_monthly_rate(county: SmallCounty):
    rows = "001,一组,田某甲,低保,3,9,月,420,3780,2025-01\n002,一组,田某乙,低保,2,6,月,380,2280,2025-01\n"
    county.put_private("welfare_list/2026-10-15.csv", WELFARE + rows)
    county.register("welfare_list,2026-10-15,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,")

    sentence = answers(county, "welfare_list")["dibao"].with_details

    assert "6,060 元" in sentence
    assert "每月" not in sentence


def test_no_loan_is_said_of_that_kind_only(county: SmallCounty):
    put(
        county,
        "debts/2026Q3",
        "Z01,村集体,其他债务,农商银行,产业贷款,0,100000,0,100000,,",
        "Z02,村集体,应付款,农机公司,尾款,0,500,0,500,,",
        "Z03,村集体,借款,信用社,修路,0,800,800,0,,",
    )
    by_name = answers(county, "debts")

    assert "100,000 元，是产业贷款" in by_name["loans"].with_details
    assert "欠信用社的修路，余额是 0 元" in by_name["repaid/信用社"].with_details


def test_what_was_carried_over_disposed_of_or_paid_for_longer_is_said(county: SmallCounty):
    put(county, "special_funds/2026Q3", "X01,村集体,水利补助,县水利局,蓄水池,35000,0,30000,5000,")
    put(county, "relief_funds/2026Q3", "JZ-01,2026-06-29,资金,救灾款,镇政府,元,900,0,700,200,,修房,,,")
    put(county, "assets/2025", "G01,村集体,旧车,1,,2019,9000,8000,1000,已处置,代表会议,900,900,")
    put(county, "cadre_pay/2026Q3", "B01,村委会,组长,5,200,月,9,9000,,")
    book = county.book()

    for item, name, words in (
        ("special_funds", "summary", "上期结转 35,000 元"),
        ("special_funds", "fund/X01", "上期结转 35,000 元"),
        ("relief_funds", "summary", "上期结存 900 元"),
        ("assets", "summary", "净值 1,000 元也算在里面"),
        ("assets", "asset/旧车", "净值（已处置）"),
        ("cadre_pay", "post/组长", "每人领了 9 个月"),
    ):
        assert words in repr(next(answer for answer in item_answers(book, item) if answer.name == name))


def test_a_contract_past_its_end_says_so_whatever_its_old_sheet_says(county: SmallCounty):
    put(county, "contracts/2025", "2021-01,村集体,门面,商户,无,,,,2026-03-31,,,,900,,900,900,0,,执行中,,")

    for today, is_past in ((date(2026, 3, 31), False), (date(2026, 4, 1), True)):
        sentences = {answer.name: answer.in_short for answer in item_answers(county.book(today), "contracts")}
        assert (
            ("到期日已经过了" in sentences["contract/2021-01"])
            == ("到期日已经过了" in sentences["all"])
            == is_past
        )


def test_last_year_s_postponed_dividend_can_still_be_calculated(county: SmallCounty):
    paid = next(line for line in PLAN.splitlines() if line.startswith("发放起"))
    for year in (2025, 2026):
        county.put(f"distribution/{year}.yaml", PLAN.replace(paid, '发放起: "2026-10-15"'))
    notice = (
        '标题: 2025年分红推迟发放\n日期: "2026-10-10"\n发布: 村委会\n正文: 推迟。\n变更: distribution/2025\n'
    )
    county.put("notice/2026-10-10.yaml", notice)
    book = county.book()

    cards = calculator_of(book, *current_standards(book)).cards

    assert {card.anchor[13:17]: "推迟" in card.warning for card in cards} == {"2025": True, "2026": False}


def test_no_area_is_no_approval(county: SmallCounty):
    heading = min((ROOT / "content_private/qingxi/qingshi/homesteads").glob("*.csv")).read_text("utf-8-sig")
    row = "{},二组,{},新建,,120,{},建设用地,,2026-08-20,2026-08-24,2026-09-03,2026-10-09,"
    rows = (heading.splitlines()[0], row.format("001", "田某甲", 120), row.format("002", "田某乙", 0))
    county.put_private("homesteads/2026-10-15.csv", "\n".join(rows))
    county.register("homesteads,2026-10-15,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,")

    assert "批准宅基地 1 户" in answers(county, "homesteads")["summary"].with_details

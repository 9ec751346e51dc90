"""Elections, rosters, projects, contracts and notices about which a careless sentence would be false."""

from __future__ import annotations

from dataclasses import replace

from generator.render.answers.plain_answers import closed_answer
from generator.render.answers.village_answers import item_answers, village_answers
from generator.render.search.answer_index import answers_file
from generator.render.village.entitlement.calculator import current_standards
from generator.render.village.entitlement.latest_lists import latest_lists
from generator.render.village.thing_page import thing_view
from tests.support.pages.answers import PLAN, answers, put, text_of
from tests.support.pages.drawing import SmallCounty
from tests.support.sample import ROOT


def test_each_body_has_its_own_members_and_each_round_its_own_winners(books):
    by_name = {(answer.item, answer.name): answer for answer in village_answers(books["qingshi"])}
    members, lead = by_name["roster", "shared_post/委员"], item_answers(books["qingshi"], "election")[0]

    assert "党组织的委员是戊氏冬梅。村民委员会的委员是戊氏冬梅、己氏秧田。" in members.with_details
    assert "2026年5月9日另行选举" in by_name["election", "day"].sentence.replace(" ", "")
    assert "委员己氏秧田得342票（另行选举）。" in by_name["election", "votes"].details
    assert "委员戊氏冬梅、己氏秧田" in lead.sentence


def test_points_add_up_and_a_large_payment_has_its_project_s_meeting(books):
    by_name = {(answer.item, answer.name): answer for answer in village_answers(books["qingshi"])}

    assert (
        "原有 130 分，又得 165 分，扣分和兑换 55 分，结余 240 分" in by_name["points", "summary"].with_details
    )
    assert "决议：2026年3月28日「硬化三组道路」" in by_name["finance", "large"].lines[0].note


def test_a_year_leaves_out_what_was_finished_before_it(sites):
    built = text_of(sites["qingshi"], "year/2026/").partition("建了什么")[2].partition("进度和已付")[0]

    assert "已验收2项" in built
    assert "二组蓄水池" not in built


def test_a_day_that_the_state_rules_out_is_a_plan_and_a_failed_inspection_is_told(county: SmallCounty):
    county.put(
        "projects/2026.csv",
        "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,合同价,结算价,已付,开工日,完工日,验收日,验收情况,进度,备注\n"
        "1,村集体,道路,900,,,,,,,,2026-03-01,2026-06-30,,,施工中,\n"
        "2,村集体,公厕,900,,,,,,,,2026-05-01,,,,未开工,\n"
        "3,村集体,路灯,900,,,,,,,,2026-02-01,2026-03-01,2026-03-05,验收不合格,已完工,\n",
    )
    county.put("finance/2026-09.csv", (ROOT / "content/qingxi/qingshi/finance/2026-09.csv").read_bytes())
    book = county.book()

    steps = [
        [
            (event.title, event.is_ahead)
            for event in thing_view(book, book.things.by_id["projects", key]).events
        ]
        for key in "12"
    ]

    assert steps == [[("开工", False), ("计划完工", True)], [("计划开工", True)]]
    assert "验收情况：验收不合格" in answers(county, "projects")["project/3"].with_details
    assert "路灯已完工验收不合格" in text_of(county.site(), "year/2026/")


def test_a_blank_cell_a_rate_and_a_missing_entity_are_told_for_what_they_are(county: SmallCounty):
    county.put(
        "contracts/2026.csv",
        "合同号,主体,标的,承包方,关系,决议,签订日,开始日,到期日,数量,计量单位,单价,年租金,年租金大写,"
        "本年应收,已收,欠收,约定付款日,状态,合同类型,备注\n"
        "4,村集体,茶园,某公司,无,,2026-01-01,2026-01-01,2035-12-31,,,,7000,,7000,,,,执行中,,\n"
        "5,村集体,砂场,某公司,无,,2026-01-01,2026-01-01,2035-12-31,,,,7000,,,,0,,执行中,,\n",
    )
    land = "{},村集体,水库,{},2,{},80000,0,80000,0,4,20000,成员大会,600,500,".format
    rows = land(1, "青苗费", 40000), land(2, "土地补偿费", 40000), land(3, "土地补偿费", "")
    put(county, "land_compensation/2026-05-10", *rows)
    clerk = "{},{},文书,1,500,月,3,1500,,".format
    put(county, "cadre_pay/2026Q2", clerk(1, "村委会"), clerk(2, "村集体"))
    put(county, "cadre_pay/2026Q3", clerk(1, "村委会"))
    rates, arrears = answers(county, "land_compensation"), answers(county, "contracts")["arrears"]

    assert "表中信息不全，无法确定。「茶园」没有写「欠收」。" in arrears.with_details
    assert arrears.value is None
    assert "「本年应收」没有写，「已收」没有写。" in answers(county, "contracts")["contract/5"].with_details
    assert (rates["rate/青苗费"].value, rates["rate/土地补偿费"].value) == (40_000, None)
    assert "这一期的表里没有村集体的" in answers(county, "cadre_pay")["post/文书"].in_short


def test_a_closed_list_tells_search_why_it_has_no_figure(county: SmallCounty):
    head = "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
    county.put_private("welfare_list/2026-07-06.csv", head + "001,一组,赵某甲,低保,1,1,月,777,777,2025-01\n")
    county.register("welfare_list,2026-07-06,1,公开,会计,监委会,2026-07-06,2026-07-06,2026-07-21,公开栏,")

    county.put_private(
        "welfare_list/2026-10-15--linshi.csv", head + "001,一组,钱某乙,临时救助,1,1,次,50,50,\n"
    )
    county.register(
        "welfare_list,2026-10-15--linshi,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,"
    )

    index = answers_file(county.book()).content.decode()
    (closed,) = (latest for latest in latest_lists(county.book()) if "低保" in latest.schemes)

    assert closed.last is None
    assert "不在公示期" in closed.closed
    assert "777" not in index


def test_a_dividend_of_nothing_is_not_announced(county: SmallCounty):
    groups = '各组分配:\n  - {组: 一组, 份额: "1036", 金额: "0"}\n'
    plan = (PLAN.partition("各组分配:")[0] + groups).replace('每份分配: "50.00"', '每份分配: "0"')
    county.put("distribution/2025.yaml", plan.replace('"51800.00"', '"0"').replace('"8820.60"', '"60620.60"'))

    assert "发放" not in answers(county, "distribution")["dividend"].with_details
    assert "发分红" not in text_of(county.site(), "")


def test_blank_arrears_follow_from_what_was_due_and_paid_but_not_from_a_blank(county: SmallCounty):
    rows = (("鱼塘", "900,400"), ("果园", "700,700"), ("门面", "300,"))
    put(county, "contracts/2026", *(f"{name},村集体,{name},农户{',' * 11}{paid},,,,," for name, paid in rows))

    arrears = answers(county, "contracts")["arrears"]

    assert arrears.value == 500
    assert "有 1 行没有写「欠收」" in arrears.in_short


def test_a_group_s_dividend_stays_when_only_the_village_has_a_newer_one(county: SmallCounty):
    paid = PLAN.replace("2026-10-25", "2026-04-25")
    county.put("distribution/2025--erzu.yaml", paid.replace("主体: 村集体", "主体: 组级集体"))
    county.put("distribution/2025.yaml", paid)
    county.put("distribution/2026.yaml", PLAN.replace("2026-", "2027-"))

    assert [standard.stem for standard in current_standards(county.book())] == ["2026", "2025--erzu"]


def test_a_closed_list_filed_under_one_scheme_does_not_call_its_rows_that_scheme(books):
    book = books["qingshi"]
    resource = next(resource for resource in book.items["welfare_list"] if resource.path in book.closed)

    answer = closed_answer(book, replace(resource, slug="dibao"), book.closed[resource.path])

    assert "这份名单共" in answer.with_details
    assert "低保共" not in answer.with_details
    assert "各类救助的合计" in answer.in_short

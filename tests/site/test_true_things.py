"""Elections, rosters, projects, contracts and notices about which a careless sentence would be false."""

from __future__ import annotations

from dataclasses import replace

import pytest

from generator._internal.site.answers.plain_answers import closed_answer
from generator._internal.site.answers.village_answers import item_answers, village_answers
from generator._internal.site.entitlement.calculator import current_standards
from generator._internal.site.search.answer_index import answers_file
from generator._internal.site.village.home_page import week_lines
from generator._internal.site.village.thing_page import thing_view
from tests.support.pages.answers import PLAN, PROJECTS, answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty
from tests.support.sample import ROOT


def test_each_body_has_its_own_members_and_each_round_its_own_winners(books):
    said = {(one.item, one.name): one for one in village_answers(books["qingshi"])}
    members, lead = said["roster", "shared_post/委员"], item_answers(books["qingshi"], "election")[0]

    assert "党组织的委员是戊氏冬梅。村民委员会的委员是戊氏冬梅、己氏秧田。" in members.sentence
    assert "最后一轮（另行选举）在 2026 年 5 月 9 日" in said["election", "day"].sentence
    assert "另行选举在 2026 年 5 月 9 日。另行选举当选的是己氏秧田。" in said["election", "elected"].sentence
    assert [line.label for line in lead.lines] == ["戊氏冬梅", "甲氏青松", "丙氏秋兰", "己氏秧田（另行选举）"]
    assert lead.may_name_persons and "氏" not in lead.in_short


def test_points_add_up_and_a_large_payment_has_its_project_s_meeting(books):
    said = {(one.item, one.name): one for one in village_answers(books["qingshi"])}

    assert "原有 135 分，又得 65 分，扣分和兑换 70 分，结余 130 分" in said["points", "summary"].sentence
    assert "2026-03-28 村民代表会议" in said["finance", "large"].lines[0].note


def test_a_year_leaves_out_what_was_finished_before_it(sites):
    built = text_of(sites["qingshi"], "year/2026/").partition("建了什么")[2].partition("进度和已付")[0]

    assert "已验收2项" in built and "二组蓄水池" not in built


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
    assert "验收情况：验收不合格" in answers(county, "projects")["project/3"].sentence
    assert "已完工（验收不合格）1项" in text_of(county.site(), "year/2026/")


def test_a_deadline_stands_below_the_later_notice_that_may_have_moved_it(county: SmallCounty):
    for day, title, deadline in (
        ("10-05", "医保缴费通知", "截止日: '2026-10-25'"),
        ("10-12", "停水通知", ""),
        ("10-18", "医保缴费延期通知", "截止日: '2026-12-20'"),
    ):
        text = f"标题: {title}\n日期: '2026-{day}'\n发布: 村民委员会\n正文: 请留意。\n{deadline}\n"
        county.put(f"notice/2026-{day}.yaml", text)

    assert [(line.note, line.title) for line in week_lines(county.book()) if line.day] == [
        ("12 月 20 日截止", "医保缴费延期通知"),
        ("10 月 25 日截止", "医保缴费通知（后来另有通知，日子可能变了）"),
        ("10 月 12 日的通知", "停水通知：「请留意」"),
    ]
    assert "另有通知「医保缴费延期通知」" in text_of(county.site(), "notice/2026-10-05/")


@pytest.mark.parametrize(
    ("text", "marked"),
    [
        ("10月29号那天不用来了。", ["关于召开村民大会的通知"]),
        ("10月29号有雨。", []),
        ("大会不搞了，年后再说。", ["关于召开村民大会的通知"]),
        ("线路检修计划取消，不停电了。", []),
        ("水费缴费推迟。", []),
    ],
)
def test_any_later_notice_is_shown_and_one_on_the_same_subject_marks_the_day(
    county: SmallCounty, text, marked
):
    notice = "标题: {}\n日期: '2026-10-{}'\n发布: 村民委员会\n正文: {}\n{}\n".format
    county.put(
        "notice/2026-10-05.yaml", notice("关于召开村民大会的通知", "05", "请到。", "截止日: '2026-10-29'")
    )
    county.put("notice/2026-10-06.yaml", notice("医保缴费", "06", "请交。", "截止日: '2026-10-30'"))
    county.put("notice/2026-10-18.yaml", notice("告知", "18", text, ""))

    lines = [line for line in week_lines(county.book()) if line.day and not line.title.startswith("告知")]

    assert [line.title.partition("（")[0] for line in lines if "日子可能变了" in line.title] == marked
    assert [line.note for line in lines] == ["10 月 29 日", "10 月 30 日截止"]
    assert any(line.title.startswith("告知") for line in week_lines(county.book()))


def test_every_later_notice_is_linked_and_an_outage_has_its_start(county: SmallCounty):
    notice = "标题: {}\n日期: '2026-10-{}'\n发布: 村民委员会\n正文: {}\n{}\n".format
    for cells in (
        ("召开村民代表会议", "05", "请到。", "截止日: '2026-10-29'"),
        ("紧急通知", "12", "村民代表会不开了。", ""),
        ("告知", "14", "时间改为上午。", ""),
        ("停水通知", "16", "10月27日至10月29日停水。", "截止日: '2026-10-29'"),
    ):
        county.put(f"notice/2026-10-{cells[1]}.yaml", notice(*cells))

    text = text_of(county.site(), "notice/2026-10-05/")

    assert "10月12日另有通知「紧急通知」，日子可能变了。这是当时定的；改过没有，要看后来的2份通知" in text
    assert "告知" in text.partition("这以后的通知")[2]
    assert "停水通知（10 月 27 日起）" in [line.title for line in week_lines(county.book())]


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

    assert "从表里还说不准。「茶园」没有写「欠收」。" in arrears.sentence and arrears.value is None
    assert "「本年应收」没有写，「已收」没有写。" in answers(county, "contracts")["contract/5"].sentence
    assert (rates["rate/青苗费"].value, rates["rate/土地补偿费"].value) == (40_000, None)
    assert "那一期村集体的是「文书」。" in answers(county, "cadre_pay")["post/文书"].in_short


def test_a_notice_may_move_the_day_of_a_dividend(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    county.put(
        "notice/2026-10-18.yaml", "标题: 告知\n日期: '2026-10-18'\n发布: 村民委员会\n正文: 分红推迟。\n"
    )

    assert "另有通知「告知」" in answers(county, "distribution")["dividend"].in_short


def test_a_settled_project_is_measured_against_its_settled_price(county: SmallCounty):
    county.put("projects/2026.csv", PROJECTS + "1,村集体,道路,900,,,,,600,800,600,,2026-05-01,,已完工,\n")
    book = county.book()

    assert thing_view(book, book.things.by_id["projects", "1"]).says == "已付 600 元，是结算价的 75%"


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

    assert "村里有多少低保户" in index and "名单不在公示期" in index and "777" not in index


def test_a_dividend_of_nothing_is_not_announced(county: SmallCounty):
    groups = '各组分配:\n  - {组: 一组, 份额: "1036", 金额: "0"}\n'
    plan = (PLAN.partition("各组分配:")[0] + groups).replace('每份分配: "50.00"', '每份分配: "0"')
    county.put("distribution/2025.yaml", plan.replace('"51800.00"', '"0"').replace('"8820.60"', '"60620.60"'))

    assert "发放" not in answers(county, "distribution")["dividend"].sentence
    assert "发分红" not in text_of(county.site(), "")


def test_blank_arrears_follow_from_what_was_due_and_paid_but_not_from_a_blank(county: SmallCounty):
    rows = (("鱼塘", "900,400"), ("果园", "700,700"), ("门面", "300,"))
    put(county, "contracts/2026", *(f"{name},村集体,{name},农户{',' * 11}{paid},,,,," for name, paid in rows))

    arrears = answers(county, "contracts")["arrears"]

    assert arrears.value == 500 and "有 1 行没有写「欠收」" in arrears.in_short


def test_a_lease_s_answer_says_when_it_begins(county: SmallCounty):
    put(
        county,
        "contracts/2026",
        "1,村集体,仓库,戊物流,无,,2026-09-20,2027-01-01,2031-12-31,,,,9000,,0,0,0,,,,",
    )

    assert "从 2027 年 1 月 1 日起。到期日是 2031" in answers(county, "contracts")["contract/1"].sentence


def test_rent_that_is_not_due_is_told_from_overdue_rent_with_its_day(county: SmallCounty):
    rows = (
        ("冷库", "300,0,300,2027-03-31,,,"),
        ("果园", "80,50,30,2026-06-30,,,"),
        ("门面", "9,9,0,,,,还欠去年的8元"),
    )
    put(county, "contracts/2026", *(f"{name},村集体,{name},农户{',' * 11}{rest}" for name, rest in rows))

    found = answers(county, "contracts")

    for name in ("all", "arrears"):
        told = "其中 30 元过了约定的日子（2026 年 6 月 30 日）；300 元在表里的约定日是 2027 年 3 月 31 日。"
        assert told in found[name].sentence and "还欠" not in found[name].sentence
    assert "这些钱在表里的约定日是 2027 年 3 月 31 日。" in found["contract/冷库"].sentence
    assert [line.label for line in found["arrears"].lines] == ["冷库（约定日是 2027 年 3 月 31 日）", "果园"]
    assert "还欠去年的8元" in found["arrears"].in_short


def test_a_group_s_dividend_stays_when_only_the_village_has_a_newer_one(county: SmallCounty):
    paid = PLAN.replace("2026-10-25", "2026-04-25")
    county.put("distribution/2025--erzu.yaml", paid.replace("主体: 村集体", "主体: 组级集体"))
    county.put("distribution/2025.yaml", paid)
    county.put("distribution/2026.yaml", PLAN.replace("2026-", "2027-"))

    assert [one.stem for one in current_standards(county.book())] == ["2026", "2025--erzu"]


def test_a_ledger_without_cash_says_so(county: SmallCounty):
    county.put("finance/2026-01.csv", LEDGER + "001,2026-01-01,,期初,村集体,银行,期初,,,900,\n")

    assert "没有单列现金" in answers(county, "finance")["account_balance/现金"].sentence


def test_a_label_says_for_how_many_persons_its_pay_is(county: SmallCounty):
    rows = ("委员,3,1500,月,3,13500", "书记,1,3000,月,3,9000", "书记,1,600,次,1,600")
    put(county, "cadre_pay/2026Q3", *(f"B{n},村委会,{row},," for n, row in enumerate(rows)))

    lines = answers(county, "cadre_pay")["pay"].lines

    assert [line.label for line in lines] == [
        "委员（3 人，每人 3 个月）",
        "书记（2 条合计，按月的每条 3 个月）",
    ]


def test_an_ended_lease_says_so_and_comes_after_the_running_one(county: SmallCounty):
    rows = (("1", 900, "已到期"), ("2", 800, "执行中"))
    lease = "{0},村集体,鱼塘,农户,,,,,,,,,{1},,{1},{1},,,{2},,"
    put(county, "contracts/2026", *(lease.format(*row) for row in rows))

    said = answers(county, "contracts")

    assert [line.label for line in said["all"].lines] == ["鱼塘（已到期）", "鱼塘"]
    assert [(one.heading, one.value) for name, one in said.items() if name.startswith("contract/")] == [
        ("年租金", 800),
        ("年租金（已到期）", 900),
    ]
    assert not set(said["contract/1"].asked) & set(said["contract/2"].asked)


def test_a_blank_condition_is_told_only_in_the_sentence_that_it_bears_on(county: SmallCounty):
    rows = (("鱼塘", "村干部"), ("果园", ""))
    put(county, "contracts/2026", *(f"{n},村集体,{n},农户,{kin}{',' * 10}700,700,,,,," for n, kin in rows))

    said = answers(county, "contracts")["all"]

    assert "鱼塘的承包方是村干部，见合同 鱼塘（另有 1 行没有写「关系」）。" in said.sentence
    assert said.value == 1400 and "没有算在里面" not in said.in_short


def test_a_closed_list_filed_under_one_scheme_does_not_call_its_rows_that_scheme(books):
    book = books["qingshi"]
    resource = next(one for one in book.items["welfare_list"] if one.path in book.closed)

    said = closed_answer(book, replace(resource, slug="dibao"), book.closed[resource.path])

    assert "这份名单共" in said.sentence and "低保共" not in said.sentence
    assert "各类救助合在一起" in said.in_short


def test_a_reversed_meal_is_one_payment_that_was_taken_back(county: SmallCounty):
    county.put(
        "finance/2026-09.csv",
        LEDGER + "001,2026-09-01,,期初,村集体,银行,期初,,,1000,\n"
        "002,2026-09-02,,工作餐,村集体,银行,公益事业,,300,700,\n"
        "003,2026-09-03,,冲销工作餐,村集体,银行,公益事业,,-300,1000,\n",
    )

    assert "有1笔，共300.00元；是不是招待，要看每一笔。其中1笔后来全部冲销了。" in text_of(
        county.site(), "year/2026/"
    )


@pytest.mark.parametrize(
    ("rate", "note", "told"),
    [
        (1800, "", "会计每人每月 1,800 元，照这个标准一年是 21,600 元。"),
        (1800, "补发上半年", "会计每人每月 1,800 元。备注写着「补发」，不一定是平常的标准，不折算成一年。"),
        (200, "", "会计每人每月 200 元。2026年第二季度是 1,800 元，标准不一样，不折算成一年。"),
    ],
)
def test_only_a_usual_rate_is_made_into_a_year_s_pay(county: SmallCounty, rate: int, note: str, told: str):
    for period in ("2026Q1", "2026Q2"):
        put(county, f"cadre_pay/{period}", "1,村委会,会计,1,1800,月,3,5400,,")
    put(county, "cadre_pay/2026Q3", f"1,村委会,会计,1,{rate},月,3,{3 * rate},,{note}")

    said = answers(county, "cadre_pay")["post/会计"]

    assert told in said.sentence and ("补发" in said.heading) == bool(note)


@pytest.mark.parametrize("paid", ["0,0", "1,800"])
def test_a_post_that_was_not_paid_throughout_has_no_year_s_pay(county: SmallCounty, paid: str):
    put(county, "cadre_pay/2026Q2", f"1,村委会,护林员,1,800,月,{paid},,")
    put(county, "cadre_pay/2026Q3", "1,村委会,护林员,1,800,月,3,2400,,")

    said = answers(county, "cadre_pay")["post/护林员"].sentence

    assert "每人每月 800 元。2026年第二季度的表里不是每个月都发了，不折算成一年。" in said


def test_a_day_that_has_passed_since_the_table_excuses_no_arrears(county: SmallCounty):
    put(county, "contracts/2025", f"1,村集体,果园,农户{',' * 11}900,0,900,2025-12-31,,,")

    said = answers(county, "contracts")["arrears"]

    assert "这些钱约定 2025 年 12 月 31 日付，现在日子已经过了，这张表看不出后来付了没有。" in said.sentence
    assert [line.label for line in said.lines] == ["果园"]


def test_a_missing_entity_is_told_once_and_only_of_the_posts_that_it_paid(county: SmallCounty):
    pay = "{0}{1},{0},{1},1,500,月,3,1500,,".format
    usual = pay("村委会", "文书"), pay("村委会", "会计")
    put(county, "cadre_pay/2026Q1", *usual, pay("村集体", "文书"))
    put(county, "cadre_pay/2026Q2", *usual)
    put(county, "cadre_pay/2026Q3", *usual)

    said = answers(county, "cadre_pay")

    assert "没有村集体的" not in said["post/会计"].in_short
    for name in ("pay", "post/文书"):
        assert said[name].in_short.count("没有村集体的") == 1
        assert "「文书」。2026年第二季度的表也有这个问题。" in said[name].in_short

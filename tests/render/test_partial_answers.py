"""An answer from one record, or from some rows, does not pass for the whole."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_answers, resource_answers, village_answers
from generator.render.village.year.month_bill import month_bill
from tests.support.pages.answers import PROJECTS
from tests.support.pages.drawing import LEDGER, SmallCounty

PAY = "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注\n"
VOTE = """\
名称: 选举
类型: {kind}
选举日: "{day}"
任期止: "2031-04-17"
投票:
- {{轮次: 首次投票, 投票日: "{day}", 登记选民: "800", 参加投票: "700",
   发出选票: "700", 收回选票: "700", 有效票: "700", 废票: "0"}}
职数: [{{轮次: 首次投票, 职务: 主任, 应选: "1"}}]
候选人:
- {{轮次: 首次投票, 职务: 主任, 姓名: {name}, 性别: 女, 得票: "500", 结果: 当选}}
- {{轮次: 首次投票, 职务: 主任, 姓名: 乙夏, 性别: 女, 得票: "200", 结果: 未当选}}
"""
RECALL = """\
名称: 罢免主任
类型: 罢免
选举日: "2026-09-11"
罢免:
- {{职务: 主任, 姓名: 甲春, 提出日: "2026-08-20", 联名: 选民联名, 联名人数: "300", 有权联名: "800",
   投票日: "2026-09-11", 登记选民: "800", 参加投票: "700", 收回选票: "700",
   同意: "{yes}", 反对: "{no}", 弃权: "0", 废票: "0", 结果: {outcome}}}
"""


def elect(county: SmallCounty, day: str, kind: str, name: str) -> None:
    county.put(f"election/{day}.yaml", VOTE.format(day=day, kind=kind, name=name))


@pytest.mark.parametrize(("yes", "outcome"), [(600, "罢免通过"), (100, "罢免未通过")])
def test_search_does_not_name_a_head_who_was_recalled(county: SmallCounty, yes: int, outcome: str):
    elect(county, "2026-04-18", "换届", "甲春")
    county.put("election/2026-09-11.yaml", RECALL.format(yes=yes, no=700 - yes, outcome=outcome))

    election_answers = [answer for answer in village_answers(county.book()) if answer.item == "election"]

    assert ("甲春" in repr(election_answers)) == (outcome == "罢免未通过")
    assert ("主任空缺1人" in election_answers[0].in_short) == (outcome == "罢免通过")


def test_a_number_that_starts_again_is_another_project(county: SmallCounty):
    row = "{},村集体,{},600,,,,某队,600,,100,,,,施工中,\n".format
    county.put("projects/2025.csv", PROJECTS + row("01", "路灯工程") + row("02", "水塔"))
    county.put("projects/2026.csv", PROJECTS + row("01", "道路硬化工程") + row("02", "新建水塔"))
    county.put(
        "finance/2025-12.csv",
        LEDGER + "001,2025-12-01,,期初,村集体,银行,期初,,,900,\n"
        "002,2025-12-02,,付款（项目 01）,村集体,银行,工程建设,,100,,\n",
    )
    book = county.book()

    things = {thing.title: thing for thing in book.things.by_id.values()}
    lead = item_answers(book, "projects")[0]

    assert {name: (len(thing.own), len(thing.others)) for name, thing in things.items()} == {
        "路灯工程": (1, 1),
        "道路硬化工程": (1, 0),
        "新建水塔": (2, 0),
    }
    assert book.thing_url(things["道路硬化工程"].id).endswith("/no-01/")
    assert {book.thing_url(thing.id) for thing in things.values()} <= {
        page.url for page in county.site().pages
    }
    assert lead.sentence.startswith("2026年的情况：")
    assert len(lead.lines) == 2


def test_a_stalled_project_stays_visible_when_the_next_table_lacks_it(county: SmallCounty):
    row = "{},村集体,{},600,,,,某队,600,,100,,,,{},\n".format
    county.put("projects/2025.csv", PROJECTS + row("2025-01", "文化广场", "停工"))
    county.put("projects/2026.csv", PROJECTS + row("2026-01", "道路硬化", "施工中"))
    county.put("finance/2026-01.csv", LEDGER + "001,2026-01-01,,期初,村集体,银行,期初,,,900,\n")

    home, *others = county.site().pages
    year = next(page for page in others if page.url.endswith("year/2026/"))

    assert "文化广场" in home.content
    assert "以后的表里没有" in home.content
    assert "文化广场" in year.content
    assert "是停工，这一年的表里没有它" in year.content


def test_a_payment_that_a_later_month_reverses_is_marked_in_what_is_passed_on(county: SmallCounty):
    opening = "001,{0}-01,,上月结转,村集体,银行,上月结转,,,{1},\n"
    month = (opening + "002,{0}-02,,{2},村集体,银行,维修养护,,{3},,\n").format
    county.put("finance/2026-08.csv", LEDGER + month("2026-08", 20_000, "水泵维修", 12_000))
    county.put("finance/2026-09.csv", LEDGER + month("2026-09", 8_000, "冲销水泵维修", -12_000))
    book = county.book()

    bill = month_bill(book, book.items["finance"][0])
    largest = resource_answers(book, book.items["finance"][0])[1]

    marked = ["水泵维修（后来退回或冲销 12,000 元）"]
    assert [row.label for row in bill.largest] == [line.label for line in largest.lines] == marked


def test_a_renamed_post_has_no_sum_for_the_year(county: SmallCounty):
    rows = "B1,村集体,{},1,2000,月,3,6000,,\nB2,村集体,会计,1,1000,月,3,3000,,\n".format
    county.put("cadre_pay/2026Q2.csv", PAY + rows("村主任"))
    county.put("cadre_pay/2026Q3.csv", PAY + rows("村委会主任"))

    sentences = {answer.name: answer.with_details for answer in item_answers(county.book(), "cadre_pay")}

    assert "这个岗位共领" not in sentences["post/村委会主任"]
    assert "这个岗位共领 6,000 元" in sentences["post/会计"]


def test_a_post_s_sum_names_only_the_months_in_which_it_stands(county: SmallCounty):
    for quarter, post in enumerate(("村主任", "村委会主任", "村委会主任"), 1):
        county.put(f"cadre_pay/2026Q{quarter}.csv", PAY + f"B1,村集体,{post},1,2000,月,3,6000,,\n")

    sentences = {answer.name: answer.with_details for answer in item_answers(county.book(), "cadre_pay")}

    assert "4至9月，这个岗位共领 12,000 元" in sentences["post/村委会主任"]


def test_a_sentence_about_fewer_households_says_how_many(county: SmallCounty):
    schema = county.root / "schemas/welfare_list.yaml"
    custom_sentence = (
        '      also:\n        - {where: {类别: [低保], 单位: [月]}, say: "按月发了 {金额:sum}。"}\n'
    )
    text = schema.read_text("utf-8").replace("      also:\n", custom_sentence, 1)
    schema.unlink()
    schema.write_text(text, "utf-8")
    county.put_private(
        "welfare_list/2026-10-15.csv",
        "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n"
        "001,一组,赵某甲,低保,2,3,月,420,1260,2025-04\n002,二组,钱某乙,低保,1,1,次,2700,2700,2026-02\n",
    )
    county.register("welfare_list,2026-10-15,1,公开,会计,监委会,2026-10-15,2026-10-15,2026-10-30,公开栏,")

    sentence = item_answers(county.book(), "welfare_list")[0].with_details

    assert "低保有 2 户" in sentence
    assert sentence.count("元（只算单位是「月」的 1 户）。") == 1


def test_spending_is_not_compared_with_a_month_of_refunds(county: SmallCounty):
    opening = "001,2026-08-01,,期初,村集体,银行,期初,,,900,\n"
    county.put(
        "finance/2026-08.csv", LEDGER + opening + "002,2026-08-02,,冲销,村集体,银行,工程建设,,-300,,\n"
    )
    county.put("finance/2026-09.csv", LEDGER + "001,2026-09-02,,付水渠款,村集体,银行,工程建设,,100,,\n")

    month = next(answer for answer in item_answers(county.book(), "finance") if answer.name == "month")

    assert "支出 100 元" in month.with_details
    assert "比上一期" not in month.with_details

"""An answer from one record, or from some rows, does not pass for the whole."""

from __future__ import annotations

import pytest

from generator.render.answers.village_answers import item_answers, village_answers
from tests.support.counties import with_copied_schemas
from tests.support.pages.drawing import LEDGER, SmallCounty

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


def test_a_sentence_about_fewer_households_says_how_many(county: SmallCounty):
    schema = with_copied_schemas(county.root) / "schemas/welfare_list.yaml"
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

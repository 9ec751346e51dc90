"""What a later meeting, notice or table says, or an earlier one still holds, is told beside an answer."""

from __future__ import annotations

import json
from datetime import date

import pytest

from generator._internal.config.county_config import load_config
from generator._internal.site.answers.village_answers import item_answers, resource_answers, village_answers
from generator._internal.site.entitlement.calculator import calculator_of
from generator._internal.site.search.answer_index import answers_file
from generator._internal.site.village.home_page import week_lines
from tests.support.pages.answers import PLAN, PROJECTS, answers, put, text_of
from tests.support.pages.drawing import LEDGER, SmallCounty, open_village
from tests.support.sample import ROOT

DOUBT = "可能改了或取消了"


def later(county: SmallCounty, item: str, day: str, title: str, text: str, more: str = "") -> None:
    forms = {
        "notice": "标题: {1}\n日期: '{0}'\n发布: 村委会\n正文: {2}\n",
        "meeting": "议题: {1}\n类别: 其他\n会议日: '{0}'\n公布日: '{0}'\n主持: 主任\n决议: {2}\n表决:\n"
        "  - {{会议: 村民代表会议, 日期: '{0}', 应到: '40', 实到: '36', 同意: '30', 反对: '6', 弃权: '0'}}\n",
    }
    county.put(f"{item}/{day}.yaml", forms[item].format(day, title, text) + more)


@pytest.mark.parametrize(
    ("item", "day", "title", "text"),
    [
        ("meeting", "2026-09-20", "取消今年分红", "全部用于修桥。"),
        ("meeting", "2026-09-20", "资金使用", "原定10月25日发给各户的钱今年不发了。"),
        ("meeting", "2026-04-20", "年中事项", "收益分配方案不再执行。"),
        ("notice", "2026-09-20", "关于股金的通知", "每股改为 20 元。"),
        ("notice", "2026-05-20", "告知", "分红推迟到明年。"),
    ],
)
def test_a_dividend_names_what_may_have_cancelled_it_wherever_it_is_announced(
    county: SmallCounty, item: str, day: str, title: str, text: str
):
    county.put("distribution/2025.yaml", PLAN)
    later(county, item, day, title, text)
    book = county.book()
    [plan] = book.items["distribution"]

    said, [card] = resource_answers(book, plan)[0], calculator_of(book, plan).cards
    named, dividend = (line.title for line in week_lines(book) if line.day)
    found = next(one for one in json.loads(answers_file(book).content) if one["url"] == "distribution/2025/")

    assert DOUBT in said.heading and f"「{title}」，{DOUBT}" in said.remarks[0]
    assert f"「{title}」，{DOUBT}" in card.warning
    assert (
        named == (f"{title}：「{text[:-1]}」" if item == "notice" else f"讨论「{title}」")
        and DOUBT in dividend
    )
    assert found["later"][0][3] == f"{item}/{day}/"


@pytest.mark.parametrize(
    ("day", "text", "is_marked"),
    [
        ("2026-10-19", "原定25日发的钱推迟到春节前。", True),
        ("2026-09-28", "二十五号那天不发了。", True),
        ("2026-10-19", "原定本周日的事取消。", True),
        ("2026-10-19", "原定星期天的事取消。", True),
        ("2026-10-19", "原定26日的事推迟。", False),
        ("2026-10-19", "原定周三的事取消。", False),
        ("2026-10-19", "原定11月25日的事推迟。", False),
        ("2026-10-19", "25号楼的改造暂停，25日内不再施工。", False),
        ("2026-08-19", "原定25日的事推迟。", False),
    ],
)
def test_a_notice_of_a_change_may_name_the_day_without_its_month(county: SmallCounty, day, text, is_marked):
    county.put("distribution/2025.yaml", PLAN)
    later(county, "notice", day, "告全体村民", text)

    assert (DOUBT in answers(county, "distribution")["dividend"].heading) == is_marked


def test_a_notice_without_a_word_of_change_does_not_suggest_that_a_dividend_is_cancelled(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    later(county, "notice", "2026-10-12", "领股金", "请带身份证。")

    assert answers(county, "distribution")["dividend"].heading.endswith("（可能有变）")


def test_a_dividend_counts_the_later_records_that_say_nothing_of_it(county: SmallCounty):
    county.put("distribution/2025.yaml", PLAN)
    later(county, "meeting", "2026-03-21", "通过分红方案", "同意。")
    later(county, "meeting", "2026-09-20", "修桥", "钱都拿去修桥。")
    later(county, "notice", "2026-09-21", "停水", "10月25日停水。")
    book = county.book()

    said = answers(county, "distribution")["dividend"]
    [card] = calculator_of(book, *book.items["distribution"]).cards

    assert all("后来的 1 份会议记录、1 份通知" in text for text in (said.in_short, card.note))
    assert DOUBT not in repr((said, card, week_lines(book)))


@pytest.mark.parametrize(
    ("day", "text", "is_marked"),
    [
        ("10-02", "门面不招租了。", True),
        ("10-02", "原定10月25日的事取消。", True),
        ("10-02", "修桥。", False),
    ],
)
def test_a_meeting_may_overtake_the_deadline_of_a_notice(
    county: SmallCounty, day: str, text: str, is_marked: bool
):
    later(county, "notice", "2026-10-01", "门面招租", "请来报价。", "截止日: '2026-10-25'\n")
    later(county, "meeting", f"2026-{day}", "年中事项", text)

    assert (
        f"门面招租（后来又开过会，{DOUBT}）" in [one.title for one in week_lines(county.book())]
    ) == is_marked


def sample(county: SmallCounty, path: str) -> None:
    county.put(path, (ROOT / "content/qingxi/qingshi" / path).read_bytes())


@pytest.mark.parametrize(
    ("item", "day", "text", "word"),
    [
        ("notice", "09-01", "甲氏青松辞去职务。", "辞去"),
        ("meeting", "09-01", "同意补选村长。", "补选"),
        ("notice", "09-01", "保洁员辞职。", ""),
        ("notice", "09-01", "副主任辞职。", ""),
        ("notice", "02-01", "主任辞职。", ""),
    ],
)
def test_an_officer_s_answer_names_a_later_record_on_his_leaving(
    county: SmallCounty, item: str, day: str, text: str, word: str
):
    county.put(
        "roster/2026.yaml",
        "名称: 名册\n公布日: '2026-05-12'\n总人数: '2'\n任期: 五年\n名单:\n"
        "  - {组织: 村民委员会, 职务: 主任, 姓名: 甲氏青松, 任职日: '2026-04-18'}\n"
        "  - {组织: 村民小组, 职务: 一组组长, 姓名: 丁氏平川, 任职日: '2026-04-18'}\n",
    )
    later(county, item, f"2026-{day}", "告知", text)

    said = answers(county, "roster")

    for name in ("all", "post/主任"):
        assert (f"「告知」说到「{word}」，任职的人可能已经变了" in said[name].in_short) == bool(word)
        assert ("变了" in said[name].in_short) == bool(word)
    assert "变了" not in said["post/一组组长"].in_short


def test_a_remark_on_a_resignation_passes_on_no_officer_s_name(county: SmallCounty):
    sample(county, "roster/2026.yaml")
    later(county, "notice", "2026-09-01", "关于甲氏青松辞职的公告", "请知悉。")

    assert answers(county, "roster")["all"].remarks[0].startswith("2026 年 9 月 1 日的记录说到「辞职」")


@pytest.mark.parametrize(("text", "is_named"), [("调整今年的收支计划。", True), ("通过收支计划。", False)])
def test_a_budget_names_a_later_meeting_that_changes_it(county: SmallCounty, text: str, is_named: bool):
    sample(county, "finance_plan/2026.csv")
    later(county, "meeting", "2026-10-02", "年中事项", text)

    assert ("「年中事项」" in item_answers(county.book(), "finance_plan")[0].in_short) == is_named


def test_a_standard_names_the_county_s_notice_that_changes_it(county: SmallCounty):
    county.write(
        "content/_county/subsidy_standard/2026.csv",
        "编号,项目,对象,标准,单位,文件,咨询\nB01,地力补贴,农户,95,亩,,\nB02,稻谷补贴,农户,80,亩,,\n",
    )
    county.write(
        "content/_county/notice/2026-09-01.yaml",
        "标题: 告知\n日期: '2026-09-01'\n发布: 农业农村局\n正文: 地力补贴提高到每亩 110 元。\n",
    )
    book = open_village(load_config(county.root), "county", date(2026, 10, 20))

    rates = {one.value: one.in_short for one in item_answers(book, "subsidy_standard")}
    [card] = calculator_of(book, *book.items["subsidy_standard"]).cards

    assert "「告知」" in rates[95] and "「告知」" not in rates[80] and "「告知」" in card.warning


def test_a_period_without_news_does_not_wipe_out_a_debt(county: SmallCounty):
    put(county, "debts/2026Q2", "Z01,村集体,借款,信用社,修路,700,0,0,700,,")
    county.put("finance/2026-01.csv", LEDGER + "001,2026-01-01,,期初,村集体,银行,期初,,,900,\n")
    put(county, "cadre_pay/2026Q2", "1,村委会,文书,1,500,月,3,1500,,")
    nil = "{},2026Q3,1,本期无,会计,监委会,2026-10-10,2026-10-10,2026-10-25,公开栏,没有变动".format
    county.register(nil("debts"), nil("cadre_pay"))

    assert "上一张表：到 2026 年 6 月 30 日，一共欠别人 700 元" in answers(county, "debts")["nil"].sentence
    assert "一共欠别人700元到2026年6月30日·2026年第三季度登记为本期无" in text_of(county.site(), "")
    assert "上一张表" not in answers(county, "cadre_pay")["nil"].sentence


def test_a_category_s_total_names_what_other_categories_have_under_its_word(county: SmallCounty):
    rows = (
        ("期初", "期初", "", "", 900),
        ("付误工费", "误工补贴", "", 60, 840),
        ("付修路误工费", "工程建设", "", 120, 720),
        ("付防火误工补助", "公益事业", "", 48, 672),
        ("付挖机租金", "工程建设", "", 72, 600),
        ("收门面租金", "租赁收入", 40, "", 640),
    )
    line = "00{},2026-01-01,,{},村集体,银行,{},{},{},{},\n".format
    county.put("finance/2026-01.csv", LEDGER + "".join(line(at, *row) for at, row in enumerate(rows, 1)))

    said = answers(county, "finance")

    assert "别的类别里另有 2 笔、168 元写着「误工」，没有算在里面。" in said["spending_on/误工补贴"].remarks
    assert "别的类别" not in said["income_of/租赁收入"].in_short + said["spending_on/工程建设"].in_short


def lease(key: int, name: str, money: str) -> str:
    return f"{key},村集体,{name},某户,无,,,2024-01-01,2028-12-31,,,,900,,{money},,执行中,,"


@pytest.mark.parametrize(("money", "is_told"), [("900,900,0", True), ("900,1600,-700", False)])
def test_a_lease_s_answers_name_what_it_left_unpaid_in_an_earlier_year(
    county: SmallCounty, money: str, is_told: bool
):
    put(county, "contracts/2025", lease(1, "鱼塘", "900,200,700"))
    put(county, "contracts/2026", lease(1, "鱼塘", money), lease(2, "果园", "900,900,0"))

    said, owed = answers(county, "contracts"), "2025年的表里，「鱼塘」（合同 1）还有 700 元没有结清"

    assert [owed in said[name].in_short for name in ("contract/1", "arrears", "all")] == [is_told] * 3
    assert owed not in said["contract/2"].in_short


def test_the_sentence_on_rents_adds_up_although_one_tenant_has_overpaid(county: SmallCounty):
    put(county, "contracts/2026", lease(1, "果园", "900,1800,-900"), lease(2, "茶山", "900,0,900"))

    assert "「果园」的已收比本年应收多 900 元" in answers(county, "contracts")["all"].sentence


@pytest.mark.parametrize(("builder", "price", "is_told"), [("乙队", 300, True), ("甲队", 800, False)])
def test_a_project_names_an_earlier_job_of_the_same_name(
    county: SmallCounty, builder: str, price: int, is_told: bool
):
    county.put("projects/2025.csv", PROJECTS + "2,村集体,村道硬化,900,,,,甲队,800,,700,,,,施工中,\n")
    county.put(
        "projects/2026.csv", PROJECTS + f"1,村集体,村道硬化,900,,,,{builder},{price},,100,,,,施工中,\n"
    )

    said = answers(county, "projects")["project/1"].in_short

    assert ("2025年的表里另有同名的项目 2（已付 700 元），没有算在里面。" in said) == is_told


@pytest.mark.parametrize(
    ("summary", "named"),
    [
        ("还河西信用社本金", {"河西信用社"}),
        ("还河西信用社光伏贷款", {"河西信用社"}),
        ("还光伏贷款", {"河西信用社", "农商银行"}),
        ("付二组道路硬化尾款", {"宏达建筑队"}),
        ("付一组道路硬化工程款", set()),
        ("付村部电费", set()),
        ("付垃圾清运费", set()),
        ("付2025年垃圾清运费", {"洁净公司"}),
    ],
)
def test_one_creditor_s_answer_tells_only_of_entries_on_its_party_or_matter(
    county: SmallCounty, summary: str, named: set[str]
):
    debts = [
        ("借款", "河西信用社", "光伏贷款"),
        ("借款", "农商银行", "光伏贷款"),
        ("应付款", "宏达建筑队", "二组道路硬化工程款"),
        ("应付款", "宏达建筑队", "村部维修款"),
        ("应付款", "洁净公司", "2025 年垃圾清运费"),
    ]
    put(
        county, "debts/2026Q2", *(f"Z{n},村集体,{','.join(one)},500,0,0,500,," for n, one in enumerate(debts))
    )
    rows = "001,2026-07-01,,期初,村集体,银行,期初,,,900,\n"
    rows += f"002,2026-07-09,记-001,{summary},村集体,银行,其他支出,,321,579,\n"
    county.put("finance/2026-07.csv", f"序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n{rows}")

    said = item_answers(county.book(date(2026, 8, 20)), "debts")
    own = [one for one in said if one.name.startswith("creditor/")]

    assert {one.name.partition("/")[2] for one in own if "321" in one.in_short} == named


@pytest.mark.parametrize(
    ("day", "text", "named"),
    [
        ("2026-02-01", "取消这个项目（项目 2025-02）。", {"2025-02"}),
        ("2026-02-01", "2025-02 号项目停工。", {"2025-02"}),
        ("2026-02-01", "文化广场不再修建。", {"2025-02"}),
        ("2026-02-01", "二组的道路硬化加宽一米。", {"2025-01"}),
        ("2026-02-01", "十二组道路硬化暂缓。", set()),
        ("2026-02-01", "取消项目 2025-021。", set()),
        ("2025-03-01", "同意修建文化广场。", set()),
    ],
)
def test_a_project_s_answer_names_a_later_meeting_that_cites_or_names_it(
    county: SmallCounty, day: str, text: str, named: set[str]
):
    rows = (
        f"2025-0{n},村集体,{name},500,村集体,代表会议,,待定,,,0,,,,未开工,\n"
        for n, name in enumerate(("二组道路硬化", "文化广场"), 1)
    )
    county.put("projects/2025.csv", PROJECTS + "".join(rows))
    later(county, "meeting", day, "年中事项", text)

    said = answers(county, "projects")

    assert {name.partition("/")[2] for name in said if "「年中事项」" in said[name].in_short} - {""} == named


@pytest.mark.parametrize(
    ("text", "named"),
    [
        ("保洁员工资从下月起是 900 元。", {"post/保洁员"}),
        ("不再聘用保洁员。", {"post/保洁员"}),
        ("提高副主任的报酬。", set()),
        ("垃圾请交给保洁员。", set()),
    ],
)
def test_a_post_s_pay_names_a_later_meeting_on_it(county: SmallCounty, text: str, named: set[str]):
    put(county, "cadre_pay/2026Q2", "B1,村委会,主任,1,100,月,3,300,,", "B2,村委会,保洁员,1,60,月,3,180,,")
    later(county, "meeting", "2026-08-01", "年中事项", text)

    assert {name for name, one in answers(county, "cadre_pay").items() if "年中事项" in one.in_short} == named


def test_pay_from_an_earlier_table_names_the_newest_and_its_like_named_posts(county: SmallCounty):
    put(county, "cadre_pay/2026Q1", "B1,村委会,小组长,4,1200,年,1,4800,,", "B2,村委会,保洁员,1,60,月,3,180,,")
    put(county, "cadre_pay/2026Q2", "B1,村委会,一组组长,1,300,月,3,900,,", "B2,村委会,会计,1,60,月,3,180,,")

    said = {one.name.partition("/")[2]: one.in_short for one in village_answers(county.book())}

    assert "2026年第二季度的表里有名称相近的「一组组长」。" in said["小组长@2026Q1"]
    assert "另有更新的「2026年第二季度" in said["保洁员@2026Q1"]
    assert "名称相近" not in said["保洁员@2026Q1"]

"""Words that only resemble an excuse let nothing pass unsaid, and a real one is not overlooked."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.evidence.captions import may_be_bill
from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.income.other_hands import names_other_hands
from generator._internal.audit.flags.income.overpaid import ProjectOverpaid
from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease, LowRent
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.areas import GrowingArea
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.officers.taken_money import HandlerApproves
from generator._internal.audit.flags.payments.cash import CashAboveLimit
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import FestivalPayouts, Hospitality
from generator._internal.audit.flags.payments.receipts import NoReceipt, ReceiptTwice
from generator._internal.audit.flags.payments.repeats import PaidAgain, PaidTwice
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.audit.flags.works.tenders import BuilderNotWinner, SoleValidOffer, StartBeforeTender
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import meeting, subsidies, table, tender

ROAD = {
    "项目": "三组道路硬化",
    "施工单位": "华宇公司",
    "预算": 132000,
    "合同价": 126000,
    "开工日": "2026-05-01",
}
RECEIPT = f"发票 sha256:{'a' * 64}"


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("华宇公司报名后放弃投标，由川水建筑队承建", "flag"),
        ("如川水建筑队放弃中选，由华宇公司递补", "flag"),
        ("远山公司放弃，川水建筑队和华宇公司参加开标", "flag"),
        ("川水建筑队放弃中选，由华宇公司递补", "note"),
    ],
)
def test_no_words_of_a_tender_let_another_builder_pass_unsaid(tmp_path, words, expected):
    books = books_of(tmp_path, table("projects/2026", ROAD) | tender(说明=words))

    assert said(BuilderNotWinner(), books) == [f"{expected} 126000"]


def test_a_rival_whom_only_the_tenders_words_void_is_noted(tmp_path):
    assert said(SoleValidOffer(), books_of(tmp_path, tender(说明="河口施工队按废标处理"))) == ["note 126000"]


def _officers_road(root, resolution):
    files = table("projects/2026", ROAD | {"施工单位": "甲青松"}) | tender("川水建筑队,126000,合格")
    return books_of(root, files | roster() | meeting("2026-06-05", "三组道路硬化", resolution), private={})


@pytest.mark.parametrize("rule", [SoleValidOffer, StartBeforeTender, BuilderNotWinner, OfficerBuilder])
def test_a_flag_on_works_quotes_the_minutes_that_it_did_not_count(tmp_path, rule):
    (flag,) = rule().find(_officers_road(tmp_path, "情况特殊，就这么办。"))

    assert "就这么办" in flag.message


@pytest.mark.parametrize(
    ("rule", "words", "count"),
    [
        (SoleValidOffer, "两次公告仅川水建筑队一家报名，同意由该队承建。", 0),
        (OfficerBuilder, "主任甲青松已申报并回避表决，同意由其承建。", 0),
        (OfficerBuilder, "主任甲青松已申报并回避表决，同意由其他单位承建。", 1),
    ],
)
def test_minutes_count_with_a_name_or_a_pronoun_among_their_words(tmp_path, rule, words, count):
    assert len(raised(rule(), _officers_road(tmp_path, words))) == count


def test_a_payment_to_somebody_else_settles_no_loan(tmp_path):
    entries = "2026-03-05,孙建国借款,其他支出,,4200,孙建国", "2026-03-20,报销预支款,其他支出,,310,周桂芳"

    assert said(OpenAdvance(), booked(tmp_path, {}, *entries)) == ["flag 4200"]


@pytest.mark.parametrize(("other", "expected"), [("李文峰", "flag"), ("周桂芳", "note")])
def test_one_purchase_paid_to_two_parties_on_one_day_is_named(tmp_path, other, expected):
    entries = (f"2026-01-08,购打印机,办公费,,{paid}" for paid in ("2360.10,文峰电脑", f"2360,{other}"))

    assert said(PaidTwice(), booked(tmp_path, {}, *entries)) == [f"{expected} 2360"]


@pytest.mark.parametrize(("name", "expected"), [("环村路硬化（{}组段）", "flag"), ("{}组道路硬化", "note")])
def test_one_work_that_is_split_by_groups_is_named(tmp_path, name, expected):
    rows = (ROAD | {"项目": name.format(group), "合同价": 92000} for group in "四五")

    assert said(SplitWorks(), books_of(tmp_path, table("projects/2026", *rows))) == [f"{expected} 184000"]


@pytest.mark.parametrize(("guests", "count"), [("信访局领导", 1), ("群众工作部领导", 1), ("信访群众", 0)])
def test_officials_are_guests_whatever_their_office_is_called(tmp_path, guests, count):
    assert len(raised(Hospitality(), booked(tmp_path, {}, f"2026-06-21,接待{guests},办公费,,1590,"))) == count


@pytest.mark.parametrize(("second", "count"), [("宏达建材", 0), ("顺风商贸", 1)])
def test_instalments_share_a_receipt_only_if_they_share_the_payee(tmp_path, second, count):
    files = ledger(
        f"2026-01-05,购水泥首付款,维修养护,,3100,,{RECEIPT}",
        f"2026-02-05,购水泥尾款,维修养护,,2200,,{RECEIPT}",
    )
    private = parties("2026-01-05,,3100,宏达建材,,", f"2026-02-05,,2200,{second},,")

    assert len(raised(ReceiptTwice(), books_of(tmp_path, files, private=private))) == count


@pytest.mark.parametrize("name", ["二组鱼塘边菜地", "二组下鱼塘", "二组黄泥沟鱼塘"])
def test_a_contract_for_a_pond_is_not_surely_that_of_its_neighbour(tmp_path, name):
    files = table("resources/2026", {"名称": name, "面积": 12, "发包": 12})
    files |= table("contracts/2026", {"标的": "二组鱼塘", "承包方": "罗小平", "数量": 12, "计量单位": "亩"})
    (note,) = LetWithoutContract().find(books_of(tmp_path, files))

    assert "不能肯定" in note.reason


@pytest.mark.parametrize("word", ["红字更正", "冲销"])
@pytest.mark.parametrize("payee", ["孙长河", ""])
def test_a_bare_reversal_on_the_other_side_is_taken_off_or_named(tmp_path, word, payee):
    entries = (
        "2026-05-06,付孙长河借款,其他支出,,4500,孙长河",
        "2026-06-01,收孙长河归还借款,其他收入,4500,,孙长河",
    )
    books = booked(tmp_path, {}, *entries, f"2026-06-30,{word},其他支出,,4500,{payee}")

    assert (said(OpenAdvance(), books), len(books.netting.unsure)) == (
        (["flag 4500"], 0) if payee else ([], 1)
    )


def test_a_payment_shortly_before_its_payee_took_office_is_noted(tmp_path):
    posts = roster(
        "村民委员会,主任,甲青松,2026-04-18", "村民委员会,委员,张建军,2026-05-09", published="2026-05-12"
    )
    books = booked(tmp_path, posts, "2026-05-06,挖机作业费,维修养护,,4800,张建军")

    assert said(OfficerBuilder(), books) == ["note 4800"]


def test_a_handler_who_signs_for_the_approver_is_noted(tmp_path):
    private = parties("2026-05-06,,2380,五金店,王德贵,甲青松（王德贵代签）")
    books = books_of(tmp_path, ledger("2026-05-06,购水泵,维修养护,,2380") | roster(), private=private)

    assert said(HandlerApproves(), books) == ["note 2380"]


def test_works_that_the_county_pays_directly_and_the_village_pays_too_are_noted(tmp_path):
    cells = {"已付": 126000, "资金来源": "县财政补助", "备注": "钱由县财政直接付给施工队，不进村账"}
    entry = "2026-08-10,付三组道路硬化工程款,工程建设,,126000,华宇公司"

    assert said(ProjectOverpaid(), booked(tmp_path, table("projects/2026", ROAD | cells), entry)) == [
        "note 126000"
    ]


def test_festival_money_counts_those_whose_term_starts_later_that_year(tmp_path):
    posts = roster(
        "村民委员会,主任,甲青松,2026-04-18", "村民委员会,委员,张建军,2026-05-09", published="2026-05-12"
    )
    entries = "2026-02-09,春节慰问金,其他支出,,900,甲青松", "2026-02-10,春节慰问金,其他支出,,900,张建军"

    assert said(FestivalPayouts(), booked(tmp_path, posts, *entries)) == ["flag 1800"]


@pytest.mark.parametrize("title", ["监委会主任", "合作社理事长"])
def test_a_title_whose_holder_is_unknown_is_no_second_person(tmp_path, title):
    private = parties(f"2026-05-06,,2380,五金店,周德明,{title}")
    books = books_of(tmp_path, ledger("2026-05-06,购水泵,维修养护,,2380") | roster(), private=private)

    assert said(HandlerApproves(), books) == ["note 2380"]


def test_a_sum_that_goes_to_a_man_and_again_to_his_shop_is_noted(tmp_path):
    entries = (
        "2026-03-09,屋顶防水,维修养护,,4600,马永强",
        "2026-04-10,办公楼补漏,其他支出,,4600,马永强防水经营部",
    )

    assert said(PaidAgain(), booked(tmp_path, {}, *entries)) == ["note 4600"]


def test_a_tenant_whose_own_contracts_make_the_median_is_noted(tmp_path):
    rents = [("孙长河", 1000)] * 5 + [("何大勇", 8000), ("罗小平", 8000)]
    rows = ({"标的": f"{at}组鱼塘", "承包方": who, "年租金": rent} for at, (who, rent) in enumerate(rents, 1))

    assert said(LowRent(), books_of(tmp_path, table("contracts/2026", *rows, 数量=10, 计量单位="亩"))) == [
        "note 35000"
    ]


@pytest.mark.parametrize(("until", "count"), [("明年3月底前", 0), ("8月底前", 1)])
def test_rent_may_be_put_off_until_before_a_day(tmp_path, until, count):
    row = {"标的": "九组鱼塘", "承包方": "黄志强"}
    files = table("contracts/2026", row, 约定付款日="2026-03-31", 本年应收=7200, 已收=0, 欠收=7200)
    files |= meeting("2026-07-10", "欠租", f"同意九组鱼塘承包费7200元{until}再交。")

    assert len(raised(UnpaidRent(), books_of(tmp_path, files))) == count


def test_a_receipt_that_the_village_made_itself_is_no_bill():
    assert [may_be_bill(one) for one in ("自制收据", "村里自开的收据", "收据")] == [False, False, True]


def test_leave_to_pay_late_for_one_pond_does_not_cover_the_tenants_other(tmp_path):
    rows = {"标的": "七组鱼塘"}, {"标的": "十组鱼塘"}
    files = table(
        "contracts/2026", *rows, 承包方="黄志强", 约定付款日="2026-03-31", 本年应收=800, 已收=0, 欠收=800
    )
    files |= meeting("2026-07-20", "七组鱼塘承包费", "同意黄志强缓交。")

    assert raised(UnpaidRent(), books_of(tmp_path, files)) == ["contracts/2026:3 800.00"]


@pytest.mark.parametrize(("verb", "is_asked"), [("不同意", True), ("同意", False)])
def test_a_meeting_on_a_cheap_lease_counts_or_is_quoted(tmp_path, verb, is_asked):
    rents = {"一": 8000, "二": 8000, "三": 3000}
    rows = ({"标的": f"{at}组鱼塘", "承包方": f"曹{at}", "年租金": rent} for at, rent in rents.items())
    files = table("contracts/2026", *rows, 数量=10, 计量单位="亩", 签订日="2026-05-20")
    files |= meeting("2026-05-15", "鱼塘发包", f"{verb}三组鱼塘按每亩300元发包给曹三。")

    (found,) = LowRent().examine(books_of(tmp_path, files))

    assert isinstance(found, Flag) == is_asked and f"{verb}三组鱼塘" in repr(found)


def test_a_flag_on_a_loan_quotes_the_meeting_that_refused_it(tmp_path):
    files = meeting("2026-03-01", "养殖场借款", "不同意借给养殖场4200元。")
    (flag,) = village_flags(booked(tmp_path, files, "2026-03-05,借给养殖场,其他支出,,4200,")).flags

    assert "不同意借给养殖场" in flag.message


@pytest.mark.parametrize(("who", "count"), [("施工方自行", 1), ("村集体", 0)])
def test_an_addition_at_the_builders_cost_allows_no_higher_price(tmp_path, who, count):
    files = table("projects/2026", ROAD | {"结算价": 149000})
    files |= meeting("2026-07-10", "三组道路硬化变更", f"同意三组道路硬化增加排水沟，费用由{who}承担。")

    assert len(raised(SettlementAboveContract(), books_of(tmp_path, files))) == count


@pytest.mark.parametrize("remark", ["款未到", "暂挂账", "钱还没收到", "以欠条入账"])
def test_an_income_that_has_not_come_is_seen_in_other_words(tmp_path, remark):
    (entry,) = books_of(tmp_path, ledger(f"2026-06-05,鱼塘承包费,发包收入,11200,,{remark}")).incomes

    assert names_other_hands(entry)


def test_a_purchase_needs_a_receipt_though_it_has_the_word_for_wages(tmp_path):
    backed = (f"2026-01-1{at},购物{at},办公费,,90{at},,发票 sha256:{str(at) * 64}" for at in range(3))
    books = books_of(tmp_path, ledger("2026-01-05,购工资表、保洁工具,办公费,,3140", *backed))

    assert said(NoReceipt(), books) == ["flag 3140"]


def test_cash_that_is_banked_and_drawn_again_on_one_day_stays_above_the_limit(tmp_path):
    rows = [("08-03", "期初", "", "", 0), ("08-03", "内部转账", 30000, "", 30000)]
    rows += [
        ("08-05", "内部转账", "", 30000, 0),
        ("08-05", "内部转账", 30000, "", 30000),
        ("08-10", "内部转账", "", 30000, 0),
    ]
    lines = (
        f"00{at},2026-{day},,{kind},村集体,现金,{kind},{got},{paid},{left},,".replace("30000", "30000.00")
        for at, (day, kind, got, paid, left) in enumerate(rows, 1)
    )
    files = {
        "finance/2026-08.csv": "\n".join((ledger()["finance/2026-08.csv"].partition("\n")[0], *lines, ""))
    }

    assert said(CashAboveLimit(), books_of(tmp_path, files)) == ["flag 30000"]


@pytest.mark.parametrize("payee", ["宏达五金经营部", "宏达五金", "清溪镇宏达五金店"])
def test_a_nearly_equal_payment_is_found_however_the_shop_is_spelt(tmp_path, payee):
    entries = "2026-01-12,购水泵,维修养护,,2380,宏达五金店", f"2026-01-13,购水泵,维修养护,,2378,{payee}"

    assert said(PaidAgain(), booked(tmp_path, {}, *entries)) == ["flag 2378"]


@pytest.mark.parametrize(("remark", "count"), [("实为保证金", 1), ("此款是借款", 1), ("转账", 0)])
def test_rent_that_its_remark_calls_other_money_is_noted(tmp_path, remark, count):
    files = table("contracts/2026", {"标的": "四组鱼塘", "承包方": "黄志强"}, 本年应收=900, 已收=900, 欠收=0)
    files |= ledger(f"2026-03-05,收四组鱼塘承包费（合同 2020-01）,发包收入,900,,{remark}")

    assert said(IncomeNotBooked(), books_of(tmp_path, files)) == ["note 900"] * count


@pytest.mark.parametrize(("areas", "count"), [((3, 9, 9), 1), ((3, 10, 9), 1), ((3, 9, 3), 0)])
def test_an_area_that_jumped_earlier_is_asked_about_while_it_lasts(tmp_path, areas, count):
    lists = {}
    for year, area in enumerate(areas, 2024):
        lists |= subsidies(f"{year}Q1--farmland", f"一组,卫秀英,{area}", "一组,周大海,4")

    assert len(raised(GrowingArea(), books_of(tmp_path, {}, private=lists))) == count


def test_pay_that_another_body_hands_out_hides_none_in_the_ledger(tmp_path):
    row = {
        "岗位": "护林员",
        "人数": 1,
        "标准": 1600,
        "数量": 3,
        "计算单位": "月",
        "发放金额": 4800,
        "备注": "林业站直发",
    }
    books = booked(tmp_path, table("cadre_pay/2026Q3", row), "2026-08-05,村干部误工补贴,误工补贴,,4400,")

    assert "note 4400" in said(PayAboveTable(), books)


@pytest.mark.parametrize(("area", "count"), [(1164, 1), (40, 0)])
def test_a_large_tract_is_asked_about_just_inside_both_lines(tmp_path, area, count):
    row = {"标的": "后山林地", "承包方": "钱广进", "数量": area, "计量单位": "亩", "年租金": 6 * area}
    files = table("contracts/2026", row, 签订日="2026-03-01", 开始日="2026-03-01", 到期日="2045-02-28")

    assert (
        len(
            raised(
                LongCheapLease(),
                books_of(tmp_path, files | ledger() | meeting("2026-01-05", "卫生", "同意。")),
            )
        )
        == count
    )


@pytest.mark.parametrize(
    ("summary", "expected"),
    [
        ("钱有福暂借款（工程结算时扣回）", ["flag 4500"]),
        ("钱有福借款，从工程款中抵扣", ["flag 4500"]),
        ("暂借钱有福工程结算款", ["flag 4500"]),
        ("钱有福预支报销款", ["note 4500"]),
        ("钱有福暂借冲工程款", ["note 4500"]),
        ("归还钱有福借款", []),
    ],
)
def test_a_word_for_settling_hides_no_loan_that_stands_before_it(tmp_path, summary, expected):
    assert (
        said(OpenAdvance(), booked(tmp_path, {}, f"2026-03-05,{summary},其他支出,,4500,钱有福")) == expected
    )


def test_three_instalments_within_weeks_are_noted(tmp_path):
    entries = (f"2026-03-{day},护栏款（分期）,维修养护,,48{day},宏达五金店" for day in (10, 20, 30))

    assert said(SplitSpending(), booked(tmp_path, {}, *entries)) == ["note 14460"]

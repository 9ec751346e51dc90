"""What the bank and the invoices show of a payment reaches the red flags on persons and meals."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.formats.invoices.invoice import Invoice
from generator._internal.records.invoice_file import invoice_content
from tests.support.counties import written
from tests.support.flags.bank_village import Village
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties, roster
from tests.support.invoices import NUMBER, OTHER

OFFICER, RECEIPT = "甲青松", f"发票 sha256:{'a' * 64}"


def looked_at(root, entries, moves=(), *, payee="", end="2026-03", since="2021-04-18", **invoice):
    """Return the flags by rule, and the notes; ``payee`` is that of the first entry."""
    village = Village(root, *entries, end=end)
    village.files |= roster(f"村民委员会,主任,{OFFICER},{since}", published=since)
    if payee:
        day, _summary, _category, income, expense = entries[0].split(",")[:5]
        village.name(f"{day},{income or expense},{payee}")
    if invoice:
        content = invoice_content({"a" * 64: (Invoice(NUMBER, **invoice),)})
        written(root, "content_private/dong/xi/_invoices/a.csv", content.decode())
    if moves:
        village.left(moves)
    found = village_flags(village.books())
    assert not found.failures and OFFICER not in repr((found.flags, found.not_compared))
    return {flag.name: flag for flag in found.flags}, found.not_compared


def noted(notes, rule):
    return [note.amount for note in notes if note.name == rule and note.amount]


@pytest.mark.parametrize(("name", "rule"), [(OFFICER, "officer-builder"), ("醉仙餐饮公司", "hospitality")])
@pytest.mark.parametrize("source", ["发票", "对账单"])
def test_a_name_that_only_the_bank_or_the_invoice_has_is_asked_about(tmp_path, name, rule, source):
    shown = {"seller": name} if source == "发票" else {"moves": [("2026-01-05", -4720, f"转账@{name}")]}
    flags, _notes = looked_at(tmp_path, [f"2026-01-05,购砂石,维修养护,,4720,,{RECEIPT}"], **shown)

    assert flags[rule].amount == 4720 and source in flags[rule].message


@pytest.mark.parametrize(("seller", "is_asked"), [("晨光文具店", False), (OFFICER, True)])
def test_an_officer_may_be_repaid_for_a_shops_invoice_and_not_for_his_own(tmp_path, seller, is_asked):
    entries, moves = (
        [f"2026-01-05,购文具,办公费,,1720,,{RECEIPT}"],
        [("2026-01-05", -1720, f"转账@{OFFICER}")],
    )

    assert ("officer-builder" in looked_at(tmp_path, entries, moves, seller=seller)[0]) == is_asked


def test_an_officers_share_of_a_batch_does_not_make_him_its_payee(tmp_path):
    moves = [("2026-01-05", -3100, f"代发@{name}") for name in (OFFICER, "周某某")]

    assert "officer-builder" not in looked_at(tmp_path, ["2026-01-05,清淤劳务,维修养护,,6200"], moves)[0]


@pytest.mark.parametrize(
    ("day", "verb", "payee", "at_bank", "is_asked"),
    [
        ("2026-03-28", "退回", "宏达公司", False, True),
        ("2026-01-20", "退回", "宏达公司", False, False),
        ("2026-01-20", "退回", OFFICER, False, True),
        ("2026-03-28", "冲销", "宏达公司", False, False),
        ("2026-03-28", "冲销", "宏达公司", True, True),
    ],
)
def test_money_that_came_back_was_out_all_the_same(tmp_path, day, verb, payee, at_bank, is_asked):
    entries = ["2026-01-05,付修路款,工程建设,,90000", f"{day},{verb}1月5日修路款,工程建设,,-90000"]
    moves = [("2026-01-05", -90000, f"转账@{payee}"), (day, 90000, f"转账@{payee}")] if at_bank else ()
    flags, notes = looked_at(tmp_path, entries, moves, payee=payee)

    assert [(name, one.amount, len(one.rows)) for name, one in flags.items()] == (
        [("paid-and-returned", 90000, 2)] if is_asked else []
    )
    assert noted(notes, "paid-and-returned") == ([] if is_asked else [90000])
    assert "没有算" not in repr(flags)


def test_an_income_that_was_struck_out_is_named(tmp_path):
    entries = ["2026-01-05,收卖树款,其他收入,9007,", "2026-02-20,冲销1月5日卖树款,其他收入,-9007,"]

    assert noted(looked_at(tmp_path, entries)[1], "paid-and-returned") == [9007]


def test_one_payment_to_another_party_is_one_flag_and_knows_a_later_officer(tmp_path):
    entries, moves = (
        ["2026-01-05,付宏达公司水泥款,维修养护,,2350"],
        [("2026-01-05", -2350, f"转账@{OFFICER}")],
    )
    flags, _notes = looked_at(tmp_path, entries, moves, since="2026-04-18")

    assert list(flags) == ["only-at-bank"] and flags["only-at-bank"].message.count("村干部") == 1


@pytest.mark.parametrize(
    ("payee", "party", "is_asked"),
    [
        ("东山供电所", "国网某省电力公司示范供电分公司", False),
        ("邮局", "中国邮政集团有限公司示范县分公司", False),
        ("东山水厂", "示范县自来水有限公司", False),
        ("东山镇财政所", "示范县东山镇人民政府", False),
        ("东山供电所", "示范县自来水有限公司", True),
        ("东山供电所", "鑫鑫电力器材经营部", True),
    ],
)
def test_a_local_office_may_bank_under_the_name_of_its_head(tmp_path, payee, party, is_asked):
    moves = [("2026-01-05", -235, f"转账@{party}")]
    flags, notes = looked_at(tmp_path, ["2026-01-05,缴费,水电费,,235"], moves, payee=payee)

    assert bool(flags) == is_asked and noted(notes, "only-at-bank") == ([] if is_asked else [235])


@pytest.mark.parametrize(("booked", "is_asked"), [(6, False), (7, True)])
def test_a_quarters_fees_may_be_booked_at_once(tmp_path, booked, is_asked):
    moves = [(f"2026-0{month}-25", -2, "短信服务费@") for month in (1, 2, 3)]

    assert bool(looked_at(tmp_path, [f"2026-03-28,银行短信费,办公费,,{booked}"], moves)[0]) == is_asked


@pytest.mark.parametrize(("fee", "is_asked"), [(5, False), (600, True)])
def test_a_stated_transfer_fee_needs_no_invoice(tmp_path, fee, is_asked):
    entries = [f"2026-01-05,购草籽（含转账手续费{fee}元）,环境卫生,,{1440 + fee},,{RECEIPT}"]

    assert ("invoice-short" in looked_at(tmp_path, entries, total=Decimal(1440))[0]) == is_asked


def test_a_short_invoice_names_the_refund_that_was_not_taken_off(tmp_path):
    entries = [f"2026-01-05,购钢筋,维修养护,,4013,,{RECEIPT}", "2026-01-15,恒力公司退回差价,其他收入,700,"]
    flags, _notes = looked_at(tmp_path, entries, payee="恒力公司", total=Decimal(3313))

    assert "700.00 元像是退款" in flags["invoice-short"].message


def test_a_red_invoice_above_its_refund_is_named(tmp_path):
    entries = ["2026-01-05,购钢筋,维修养护,,4801", f"2026-01-15,退回钢筋款,维修养护,,-100,,{RECEIPT}"]

    assert noted(looked_at(tmp_path, entries, total=Decimal(-4801))[1], "invoice-short") == [4701]


def test_an_invoice_of_a_day_to_come_is_named(tmp_path):
    entries = [f"2026-12-05,购钢筋,维修养护,,4801,,{RECEIPT}"]

    assert noted(looked_at(tmp_path, entries, end="2026-12", day=date(2027, 1, 9))[1], "invoice-late") == [
        4801
    ]


@pytest.mark.parametrize(
    ("summary", "remark", "is_doubted"),
    [
        ("付赵大山 钱二河 孙三江清沟工钱", "", True),
        ("付赵大山和钱二河清沟工钱", "", True),
        ("付赵大山，钱二河清沟工钱", "", True),
        ("发9家占地赔偿", "", True),
        ("发三组农户土地流转费", "", True),
        ("付清沟工钱", "共15人", True),
        ("付护林员袁小兵、张志强工资", "", True),
        ("付6月张强和袁小兵工资", "", True),
        ("付袁小兵45元，韩立春300元运费", "", True),
        ("付运费 袁小兵（45）/韩立春（300）", "", True),
        ("付村民陈大勇、杨小军、黄有才青苗补偿", "", True),
        ("付清沟工钱", "袁小兵 张志强", True),
        ("巡河补助，每人115元", "", True),
        ("付袁小兵45元运费，其余是别家的", "", True),
        ("巡河补助，每人345元", "", False),
        ("付袁小兵黄沙、石子款345元", "", False),
        ("付袁小兵工钱115元×3天", "", False),
        ("报销袁小兵垫付永兴五金店灯泡款", "", True),
        ("付清沟工钱", "村民代表会议31人通过", False),
        ("付黄沙和石子款", "", False),
    ],
)
def test_money_for_others_that_went_to_one_person_waits_for_a_word(tmp_path, summary, remark, is_doubted):
    entries, moves = [f"2026-01-05,{summary},其他支出,,345,{remark}"], [("2026-01-05", -345, "转账@袁小兵")]
    flags, notes = looked_at(tmp_path, entries, moves, payee="袁小兵")

    assert not flags and noted(notes, "only-at-bank") == ([345] if is_doubted else [])


def test_tax_may_go_to_the_treasurys_clearing_account(tmp_path):
    moves = [("2026-01-05", -46, "扣税@待报解预算收入")]

    assert not looked_at(tmp_path, ["2026-01-05,缴印花税,其他支出,,46"], moves, payee="税务局")[0]


def test_a_payment_that_was_booked_long_after_the_bank_made_it_is_named(tmp_path):
    entries = ["2026-02-27,付宏达公司水泥款,维修养护,,4873", "2026-02-28,电费,水电费,,31"]
    moves = [("2026-01-02", -4873, "水泥款@宏达公司"), ("2026-02-28", -31, "电费@")]

    assert noted(looked_at(tmp_path, entries, moves)[1], "only-at-bank") == [4873]


@pytest.mark.parametrize("memo", ["跨行汇出 取现", "手机银行 现金", "超级网银 提现", "ATM转账", "提现"])
def test_a_word_for_cash_does_not_hide_whom_the_bank_paid(tmp_path, memo):
    flags, notes = looked_at(
        tmp_path, ["2026-01-05,提现备用,其他支出,,330"], [("2026-01-05", -330, f"{memo}@{OFFICER}")]
    )

    assert (list(flags), noted(notes, "only-at-bank")) == (
        ([], [330]) if memo == "提现" else (["only-at-bank"], [])
    )
    assert "现金支取" not in repr(flags)


def test_fees_may_be_booked_for_any_run_of_months_and_the_last_may_wait(tmp_path):
    moves = [(f"2026-0{month}-25", -3, "短信服务费@") for month in range(1, 8)]
    entries = ["2026-02-27,银行短信费,办公费,,6", "2026-05-27,银行短信费,办公费,,9"]
    flags, notes = looked_at(tmp_path, entries, moves, end="2026-07")

    assert not flags and noted(notes, "only-at-bank") == [3, 3]


def test_a_flag_keeps_its_id_when_the_bank_gives_another_party(tmp_path):
    first, second = (
        looked_at(tmp_path / name, [], [("2026-01-05", -4101, f"转账@{name}")])[0]["only-at-bank"]
        for name in ("孙丽", "周大海")
    )

    assert first.id == second.id and first.digest != second.digest


@pytest.mark.parametrize(("party", "is_asked"), [("张丽", False), ("孙丽", True)])
def test_a_payee_may_be_called_by_surname_and_post(tmp_path, party, is_asked):
    moves = [("2026-01-05", -268, f"转账@{party}")]

    assert bool(looked_at(tmp_path, ["2026-01-05,车费,办公费,,268"], moves, payee="张会计")[0]) == is_asked


@pytest.mark.parametrize(
    ("summary", "is_asked"), [("收宏达建材退水泥款", True), ("收往来款", False), ("收退耕还林款", False)]
)
def test_the_same_sum_from_the_payee_is_seen_in_any_words(tmp_path, summary, is_asked):
    village = Village(
        tmp_path, "2026-01-03,购水泥,维修养护,,46800", f"2026-03-09,{summary},其他收入,46800,", end="2026-03"
    )
    named = parties("2026-01-03,,46800,宏达建材,,", "2026-03-09,,46800,宏达建材,,")
    found = village_flags(books_of(tmp_path, village.files, private=named))

    assert ("paid-and-returned" in [flag.name for flag in found.flags]) == is_asked
    assert noted(found.not_compared, "paid-and-returned") == ([] if is_asked else [46800])


@pytest.mark.parametrize(
    ("payee", "party"),
    [("xi村股份经济合作社", "邻水县高滩镇xi村股份经济合作社"), ("老李五金店（李长贵）", "李长贵")],
)
def test_a_namesake_village_and_a_shops_owner_wait_for_a_word(tmp_path, payee, party):
    moves = [("2026-01-05", -417, f"转账@{party}")]
    flags, notes = looked_at(tmp_path, ["2026-01-05,付清运费,环境卫生,,417"], moves, payee=payee)

    assert not flags and noted(notes, "only-at-bank") == [417]


def test_a_changed_category_and_the_banks_own_interest_raise_nothing(tmp_path):
    entries = ["2026-01-02,存款利息,其他收入,80.10,", "2026-01-05,购水管,办公费,,311"]
    entries += ["2026-01-25,冲销记-002购水管,办公费,,-311", "2026-01-25,重记购水管,维修养护,,311"]
    moves = [("2026-01-02", "80.10", "结息@"), ("2026-01-05", -311, "转账")]
    flags, notes = looked_at(tmp_path, entries, moves, payee="农商行")

    assert not flags and not noted(notes, "only-at-bank")


def test_a_large_sum_that_an_officer_had_overnight_is_asked_about_though_called_a_reversal(tmp_path):
    moves = [("2026-01-05", -80000, f"转账@{OFFICER}"), ("2026-01-08", 80000, f"冲正@{OFFICER}")]

    assert looked_at(tmp_path, [], moves)[0]["only-at-bank"].amount == 80000


@pytest.mark.parametrize(("first", "is_doubted"), [(400, False), (38, True)])
@pytest.mark.parametrize("summary", ["购砖瓦（红星砖厂400元、青云瓦厂38元）", "购砖瓦"])
def test_each_payee_must_get_the_share_that_summary_or_invoice_states(tmp_path, summary, first, is_doubted):
    names = ("红星砖厂", "青云瓦厂")
    if "元" not in summary:
        both = (
            Invoice(NUMBER, total=Decimal(400), seller=names[0]),
            Invoice(OTHER, total=Decimal(38), seller=names[1]),
        )
        written(
            tmp_path, "content_private/dong/xi/_invoices/a.csv", invoice_content({"a" * 64: both}).decode()
        )
    moves = [
        ("2026-01-05", -paid, f"转账@{name}") for name, paid in zip(names, (first, 438 - first), strict=True)
    ]
    flags, notes = looked_at(
        tmp_path, [f"2026-01-05,{summary},维修养护,,438,,{RECEIPT}"], moves, payee="、".join(names)
    )

    assert not flags and noted(notes, "only-at-bank") == ([438] if is_doubted else [])


@pytest.mark.parametrize("summary", ["田丰退化肥款", "田丰退林木苗款", "收差价"])
@pytest.mark.parametrize("back", [780, 300])
def test_no_flag_on_a_short_invoice_overlooks_what_its_payee_paid_in(tmp_path, summary, back):
    files = ledger(f"2026-01-05,购物资,维修养护,,3210,,{RECEIPT}", f"2026-01-20,{summary},其他收入,{back},")
    private = parties("2026-01-05,,3210,田丰农资,,", f"2026-01-20,,{back},田丰农资,,")
    private["_invoices/a.csv"] = invoice_content({"a" * 64: (Invoice(NUMBER, total=Decimal(2430)),)}).decode()
    found = village_flags(books_of(tmp_path, files, private=private))

    assert ["300.00 元像是退款" in flag.message for flag in found.flags] == ([] if back == 780 else [True])
    assert noted(found.not_compared, "invoice-short") == ([780] if back == 780 else [])


@pytest.mark.parametrize(
    ("again", "rows"), [(("2026-01-07", "赵黑子"), [2]), (("2026-01-21", "田丰农资"), [])]
)
def test_no_row_is_matched_with_a_payment_that_the_bank_took_back(tmp_path, again, rows):
    moves = [("2026-01-05", -3950, "转账@田丰农资"), ("2026-01-05", 3950, "冲正@田丰农资")]
    moves.append((again[0], -3950, f"转账@{again[1]}"))
    flags, _notes = looked_at(tmp_path, ["2026-01-07,购化肥,维修养护,,3950"], moves, payee="田丰农资")

    assert [len(flag.rows) for flag in flags.values()] == rows


@pytest.mark.parametrize("party", ["示范县鑫源电力安装有限公司", "大勇电力工程有限公司", "鑫源电力有限公司"])
def test_a_contractor_is_not_taken_for_the_power_company_and_the_note_says_why(tmp_path, party):
    entries, moves = [f"2026-01-05,付电费,水电费,,231,,{RECEIPT}"], [("2026-01-05", -231, f"转账@{party}")]
    _flags, notes = looked_at(tmp_path, entries, moves, payee="供电所", seller=party)

    assert noted(notes, "only-at-bank") == noted(notes, "invoice-other-seller") == [231]
    assert "和账上的对方不完全一样" in repr(notes)


@pytest.mark.parametrize(("summary", "is_listed"), [("付鑫隆涂料款", True), ("购珠宝", False)])
def test_a_name_without_its_trade_proves_no_payee(tmp_path, summary, is_listed):
    entries, moves = (
        [f"2026-01-05,{summary},其他支出,,311,,{RECEIPT}"],
        [("2026-01-05", -311, "转账@鑫隆珠宝有限公司")],
    )
    _flags, notes = looked_at(tmp_path, entries, moves, payee="鑫隆公司", seller="鑫隆珠宝有限公司")

    assert ("只凭金额和日期" in repr(notes)) == is_listed


@pytest.mark.parametrize(("first", "expected"), [(165, []), (320, [330])])
def test_a_sum_for_each_is_held_against_what_each_got(tmp_path, first, expected):
    moves = [("2026-01-05", -first, "工资@冯大山"), ("2026-01-05", first - 330, "工资@马小六")]
    _flags, notes = looked_at(
        tmp_path, ["2026-01-05,护林员工资（每人165元）,其他支出,,330"], moves, payee="冯大山、马小六"
    )

    assert noted(notes, "only-at-bank") == expected


@pytest.mark.parametrize(
    ("rate", "is_doubted"),
    [
        ("每人每月165元", True),
        ("2人×165元", True),
        ("165元/人", True),
        ("人均55元×3个月", True),
        ("二一添作五", False),
    ],
)
def test_unequal_shares_are_named_however_the_rate_is_worded(tmp_path, rate, is_doubted):
    moves = [("2026-01-05", -320, "工资@冯大山"), ("2026-01-05", -10, "工资@马小六")]
    _flags, notes = looked_at(
        tmp_path, [f"2026-01-05,护林员工资（{rate}）,其他支出,,330"], moves, payee="冯大山、马小六"
    )

    assert ("各得多少，银行" in repr(notes), "只凭金额和日期" in repr(notes)) == (is_doubted, not is_doubted)


@pytest.mark.parametrize(
    ("summary", "memo", "is_doubted", "is_listed"),
    [
        ("提取备用金", "转账", True, False),
        ("转入库存现金", "网银", True, False),
        ("转入另一账户", "转账", False, True),
        ("提取备用金", "现金支取", False, False),
    ],
)
def test_a_transfer_to_the_villages_own_name_proves_no_account(
    tmp_path, summary, memo, is_doubted, is_listed
):
    moves = [("2026-01-05", -330, f"{memo}@xi村股份经济合作社")]
    _flags, notes = looked_at(tmp_path, [f"2026-01-05,{summary},内部转账,,330"], moves)

    assert ("看不出是" in repr(notes), "只凭金额和日期" in repr(notes)) == (is_doubted, is_listed)


def test_a_purchase_that_states_its_transfer_fee_is_not_called_a_fee(tmp_path):
    moves = [("2026-01-05", -1280, "转账@宏达建材"), ("2026-01-05", -5, "手续费@")]
    flags, notes = looked_at(
        tmp_path, ["2026-01-05,购管材（含手续费5元）,维修养护,,1285"], moves, payee="宏达建材"
    )

    assert not flags and not noted(notes, "only-at-bank")


@pytest.mark.parametrize(
    ("summary", "payee", "expected"),
    [
        ("付远东线缆有限公司200元、力源机电有限公司111元", "力源机电有限公司", [311]),
        ("付水泥款", "力源公司", [311]),
        ("付机电款", "力源公司", []),
    ],
)
def test_an_invoice_speaks_neither_for_a_second_firm_nor_for_a_bare_name(tmp_path, summary, payee, expected):
    entries = [f"2026-01-05,{summary},其他支出,,311,,{RECEIPT}"]
    _flags, notes = looked_at(tmp_path, entries, payee=payee, seller="力源机电有限公司")

    assert noted(notes, "invoice-other-seller") == expected


@pytest.mark.parametrize(("payee", "amounts"), [("陈一平、吴大山", [350]), ("陈一平等", [])])
def test_an_officer_who_got_part_of_the_wages_of_named_others_is_asked_about(tmp_path, payee, amounts):
    moves = [("2026-01-05", -350, f"工资@{OFFICER}"), ("2026-01-05", -12, "工资@陈一平")]
    flags, _notes = looked_at(tmp_path, ["2026-01-05,保洁工资,环境卫生,,362"], moves, payee=payee)

    assert [flag.amount for flag in flags.values()] == amounts


@pytest.mark.parametrize(
    ("payer", "is_asked"), [("丰收米业有限公司", True), ("应付单位活期利息", False), ("", False)]
)
def test_interest_from_anybody_else_is_not_the_banks(tmp_path, payer, is_asked):
    entries, moves = ["2026-01-21,银行存款利息,其他收入,9120,"], [("2026-01-21", 9120, f"利息@{payer}")]

    assert bool(looked_at(tmp_path, entries, moves, payee="" if "应付" in payer else "农商行")[0]) == is_asked


def test_unbooked_principal_and_payments_are_not_called_charges(tmp_path):
    moves = [("2026-01-21", 58000, "还借款本金及利息@"), ("2026-01-22", -900, "手续费@周大海")]

    assert "手续费、利息" not in looked_at(tmp_path, [], moves)[0]["only-at-bank"].message


@pytest.mark.parametrize("seller", ["示范县宏达建材有限公司", ""])
def test_of_two_equal_lines_the_flag_is_on_the_unproved_one_or_names_both(tmp_path, seller):
    moves = [("2026-01-15", -370, "付水泥款@金小龙"), ("2026-01-16", -370, "转账@示范县宏达建材有限公司")]
    flags, _notes = looked_at(
        tmp_path, [f"2026-01-15,付水泥款,维修养护,,370,,{RECEIPT}"], moves, seller=seller
    )

    flag = flags["only-at-bank"]
    assert (flag.day.day, "也可能是那一笔" in flag.message) == ((15, False) if seller else (16, True))


def test_an_income_that_took_just_thirty_days_to_the_bank_is_named(tmp_path):
    entries, moves = ["2026-01-01,收鱼塘租金,其他收入,4523,"], [("2026-01-31", 4523, "鱼塘租金")]

    assert noted(looked_at(tmp_path, entries, moves)[1], "only-in-ledger") == [4523]


def test_a_transfer_that_was_under_way_for_weeks_waits_for_a_word(tmp_path):
    entries, moves = ["2026-01-02,村委会转来,内部转账,8101,"], [("2026-01-30", 8101, "转账@xi村村民委员会")]

    assert noted(looked_at(tmp_path, entries, moves)[1], "only-at-bank") == [8101]


def test_invoices_on_a_whole_month_are_named_with_what_is_odd_in_them(tmp_path):
    files = ledger(f"2026-01-05,购电脑,办公费,,4380,,{RECEIPT}", "2026-02-05,办公设备,办公费,,4290")
    files["publications.csv"] = (
        "项目,期间,次,类型,编制,审核,审核日,张贴起,张贴止,地点,说明,票据\n"
        f"财务收支,2026-02,1,公开,报账员,村务监督委员会,2026-03-05,2026-03-08,2026-03-23,公开栏,,{RECEIPT}\n"
    )
    read = invoice_content({"a" * 64: (Invoice(NUMBER, total=Decimal(4380), buyer=OFFICER),)})
    found = village_flags(books_of(tmp_path, files, private={"_invoices/a.csv": read.decode()}))

    (note,) = (one for one in found.not_compared if "整张表" in one.reason)
    assert note.amount == 4380 and "1 张的购买方" in note.reason and "1 张还附在" in note.reason


def test_an_income_below_its_own_invoice_is_named(tmp_path):
    entries = [f"2026-01-05,卖木材,其他收入,2100,,,{RECEIPT}"]

    assert noted(looked_at(tmp_path, entries, total=Decimal(9100))[1], "invoice-short") == [7000]


@pytest.mark.parametrize("memo", ["{}月门面租金", "转账"])
def test_of_equal_monthly_sums_the_flag_is_on_the_unbooked_month_or_says_that_it_may_be_another(
    tmp_path, memo
):
    village = Village(
        tmp_path, *(f"2026-0{at}-28,收{at}月门面租金,其他收入,2650," for at in (1, 2, 4)), end="2026-05"
    )
    village.left([(f"2026-0{at}-05", 2650, memo.format(at)) for at in range(1, 5)])

    flags = [one for one in village_flags(village.books()).flags if one.name.startswith("only")]

    assert {one.day.month if "月" in memo else "也可能是" in one.message for one in flags} == {
        3 if "月" in memo else True
    }


def test_a_row_and_a_line_for_different_months_wait_for_a_word(tmp_path):
    entries, moves = ["2026-02-03,收1月门面租金,其他收入,2650,"], [("2026-02-05", 2650, "2月门面租金")]

    assert noted(looked_at(tmp_path, entries, moves)[1], "only-at-bank") == [2650]


def test_a_booking_months_later_for_the_same_party_is_one_flag_with_the_banks_line(tmp_path):
    entries = ["2026-01-10,付水泥款,维修养护,,735", "2026-04-28,存款利息,其他收入,4,"]
    moves = [*((f"2026-0{at}-28", 1, "结息@") for at in range(1, 5)), ("2026-05-10", -735, "转账@宏达建材")]
    flags, _notes = looked_at(tmp_path, entries, moves, payee="宏达建材", end="2026-06")

    assert any("有金额相同的一笔" in one.message for one in flags.values())


@pytest.mark.parametrize(("billed", "short"), [(3270, [1000]), (4270, [])])
def test_a_refunds_red_invoice_is_taken_off_the_payments(tmp_path, billed, short):
    files = ledger(
        f"2026-01-05,购钢筋,维修养护,,4270,,{RECEIPT}",
        f"2026-01-15,退回钢筋款,维修养护,,-300,,发票 sha256:{'b' * 64}",
    )
    read = {
        "a" * 64: (Invoice(NUMBER, total=Decimal(billed)),),
        "b" * 64: (Invoice(OTHER, total=Decimal(-300)),),
    }
    private = {f"_invoices/{key[0]}.csv": invoice_content({key: own}).decode() for key, own in read.items()}

    assert [flag.amount for flag in village_flags(books_of(tmp_path, files, private=private)).flags] == short


def test_a_share_that_went_to_a_stranger_is_not_said_to_be_unpaid(tmp_path):
    moves = [("2026-01-05", -46, "运费@张小一"), ("2026-01-05", -400, "运费@钱小四")]
    _flags, notes = looked_at(tmp_path, ["2026-01-05,付张小一、王小二运费,其他支出,,446"], moves)

    assert "银行的收款人里没有" in repr(notes) and "没有付给别人" not in repr(notes)

"""Which texts say that their row is void or unpaid, and which only mention such a word."""

import pytest

from generator.read.formats.cells.meanings.payment_marks import (
    DESCRIPTIONS,
    HOUSEHOLD_REMARKS,
    LEDGER_REMARKS,
)


def texts(lines: str) -> list[str]:
    return [text.strip() for line in lines.strip().splitlines() for text in line.split("|")]


MARKED_DESCRIPTIONS = """
    Roof repair (VOID) | VOID roof repair | Roof repair VOID | Cancelled: roof repair
    Roof repair - cancelled | Roof repair [voided 9 Oct] | **VOID** Cheque 104
    Roof repair, entered in error | Roof repair (duplicate) | Roof repair (not yet paid) | Rent - unpaid
    Rent (cheque bounced) | Last month's power (not paid) | Gravel (on credit)
    Gravel - payment returned by bank | Refund of hall fee (cancelled) | Gravel (pending)
    Paid J Lee for gravel (not paid yet) | Gravel (to be paid next month) | Gravel (cheque no. 104 stopped)
    付工资（此笔作废） | 付工资作废 | 【作废】修路款 | 修路款（已取消） | 付上月电费（未付） | 购肥，赊账
    修路款（尚未支付） | 修路款（銀行退回） | 修路款（重复录入） | 水泥款（下月再付）
"""
SUSPECT_DESCRIPTIONS = """
    Roof repair not yet paid | Unpaid invoice from the quarry | Accrued interest
    Depreciation of the tractor
    工程款未付 | 计划下月购路灯 | 应付砖厂运费 | 计提折旧
"""
ORDINARY_DESCRIPTIONS = """
    Refund for the cancelled concert | Paid last year's unpaid wages | Cancelled concert refund
    Deposit (returned) | Returned deposit | Failed pump replacement | Outstanding student award
    Lunch for unpaid volunteers | Bank fee for bounced cheque | Void fill under the road
    Roof repair (2,000 still unpaid) | Refund (duplicate) | Hall hire refund, booking cancelled
    Unpaid wages paid | Cancellation fee | Electricity (due 5 Oct) | Replacement for void cheque
    Planned maintenance of the pump | Avoidance signs | Unpaid wages from last year
    付欠款 | 付去年赊账 | 付工程款（尚欠2000元） | 付应付款 | 计划生育宣传费 | 补发去年未发工资
    演出取消退款 | 付发票作废手续费 | 收回押金 | 退回多收水费 | 付未成年人活动费 | 接待费
    付工程款（余款未付）
"""
MARKED_REMARKS = """
    Void | CANCELLED | Not yet paid | not paid: waiting for the invoice | Returned
    cheque was returned by the bank | void - reissued as cheque 105 | Still outstanding
    unpaid, will be paid next month | Supplier not paid
    此笔作废 | 未付，挂账 | 尚欠 | 应收，还没交 | 因资金不足未付 | 转账失败
"""
ORDINARY_REMARKS = """
    Paid by cheque | Replaces void cheque 104 | bounced, paid again in cash | balance still unpaid
    Invoice 104 | for the cancelled concert | 2000 outstanding
    退回 | 余款未付 | 原支票作废后重开 | 没有发票 | 未付，10月20日已付
"""
MARKED_HOUSEHOLDS = """
    not paid: account closed | deceased - cancelled | Returned by bank | Moved away | Died in March
    Not eligible | account closed last month, not paid | bank transfer failed | Withheld | Rejected
    Did not collect
    卡号错误，银行退回 | 已去世 | 户口已迁出 | 不符合条件 | 发放失败 | 已死亡，本月起取消 | 未领取
"""
ORDINARY_HOUSEHOLDS = """
    Deceased, paid to widow | Returned, paid again on 5 Nov | Includes last quarter's unpaid amount
    Husband died | Returned from the city | Paid in cash | Unpaid carer | New account | Crop failed
    Collected by her son
    户主去世，由其子代领 | 含上季度未发 | 退回后已重发 | 丈夫去世 | 人在外地 | 已发放
"""


def kind_of(reader, text):
    mark = reader.mark_in(text) if reader.candidates({text}) else None
    return "ordinary" if mark is None else "marked" if mark.is_explicit else "suspect"


@pytest.mark.parametrize(
    ("reader", "kind", "lines"),
    [
        (DESCRIPTIONS, "marked", MARKED_DESCRIPTIONS),
        (DESCRIPTIONS, "suspect", SUSPECT_DESCRIPTIONS),
        (DESCRIPTIONS, "ordinary", ORDINARY_DESCRIPTIONS),
        (LEDGER_REMARKS, "marked", MARKED_REMARKS),
        (LEDGER_REMARKS, "ordinary", ORDINARY_REMARKS),
        (HOUSEHOLD_REMARKS, "marked", MARKED_HOUSEHOLDS),
        (HOUSEHOLD_REMARKS, "ordinary", ORDINARY_HOUSEHOLDS),
    ],
    ids=range(7),
)
def test_a_text_is_judged_by_what_it_says_of_its_own_row(reader, kind, lines):
    misjudged = {text: judged for text in texts(lines) if (judged := kind_of(reader, text)) != kind}

    assert misjudged == {}


@pytest.mark.parametrize("remark", ["Booking cancelled", "Returned", "订单已取消"])
def test_the_remark_of_a_refund_may_give_its_reason(remark):
    assert LEDGER_REMARKS.mark_in(remark, "Refund of the hall deposit") is None
    assert LEDGER_REMARKS.mark_in(remark, "Hall hire") is not None

"""A payment in other words, in parts or through another payee is known by its amount, payee and days."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.pay import PayAboveTable
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.perks import Hospitality
from generator._internal.audit.flags.payments.receipts import NoReceipt
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from tests.support.flags.books import books_of, ledger
from tests.support.flags.entries import said
from tests.support.flags.officers import parties


def books(root, *rows):
    """Return books whose rows are month-day, summary, amount (+ for income), payee, remark, receipts."""
    entries, lines = [], []
    for day, words, amount, payee, *more in (row.split(",") for row in rows):
        money = f"其他收入,{amount[1:]}," if amount[0] == "+" else f"其他支出,,{amount}"
        entries.append(",".join((f"2026-{day}", words, money, *more)))
        lines += [f"2026-{day},{words},{amount.lstrip('+')},{payee},,"] if payee else []
    return books_of(root, ledger(*entries, end="2026-10"), private=parties(*lines))


def monthly(words="垃圾清运费", payee="洁净队"):
    return [f"0{month}-09,{month}月{words},800,{payee}" for month in range(1, 7)]


def pump(
    *amounts, payee="兴农机电", days=("03-12", "04-20", "04-22", "04-25"), words=("", "材料", "工时", "")
):
    return [f"{d},修理提灌站水泵{w},{a},{payee}" for d, w, a in zip(days, words, amounts, strict=False)]


def twice(first, second="", day="10-05", payee="安讯电子"):
    return [f"02-05,{first},2400,安讯电子", f"{day},{second or first},2400,{payee}"]


def tiles(*amounts):
    return [f"03-1{at},广场铺地砖,{one},{'甲乙丙丁'[at]}{'山河田林'[at]}" for at, one in enumerate(amounts)]


BACKED = [f"03-0{at},购砂石,{at}10,,,发票 sha256:{str(at) * 64}" for at in (3, 4)]
LOAN = ["01-12,甲山暂借款,9500,甲山", "01-20,甲山还借款,+9500,甲山"]
CASES = [
    (PaidAgain, [*monthly(), "07-20,上半年垃圾清运费,4800,洁净队"], "flag 4800"),
    (PaidAgain, [*monthly(), "06-20,第二季度垃圾清运费,2400,洁净队"], "flag 2400"),
    (PaidAgain, [*monthly(), "09-20,全年垃圾清运费,9600,洁净队"], "flag 4800"),
    (PaidAgain, [*monthly(), "09-20,下半年垃圾清运费,4800,洁净队"], ""),
    (PaidAgain, [f"0{month}-09,2026年保洁员工资,800," for month in range(1, 7)], ""),
    (PaidAgain, twice("付全年垃圾清运费", day="04-08"), "flag 2400"),
    (PaidAgain, twice("付全年监控维护费"), "flag 2400"),
    (PaidAgain, twice("付上半年监控维护费"), "flag 2400"),
    (PaidAgain, twice("付2026年1-12月宽带费"), "flag 2400"),
    (PaidAgain, twice("付村部宽带费（全年）", "付2026年村部宽带费"), "flag 2400"),
    (PaidAgain, twice("付2026年度仓库租金", day="03-05"), "note 2400"),
    (PaidAgain, twice("付2026年监控维护费"), "note 2400"),
    (PaidAgain, twice("订2026年党报党刊", "付2026年报刊费"), "note 2400"),
    (PaidAgain, twice("付全年仓库租金首期", "付全年仓库租金尾款"), "note 2400"),
    (PaidAgain, twice("付全年仓库租金", "付全年仓库租金尾款"), "note 2400"),
    (PaidAgain, twice("付全年仓库租金的一半"), "note 2400"),
    (PaidAgain, twice("付全年仓库租金", payee="安讯电子,2027年的"), "note 2400"),
    (PaidAgain, twice("付全年仓库租金（2025年）", "付全年仓库租金（2026年）"), ""),
    (PaidAgain, twice("付全年保洁员工资", payee="甲山"), ""),
    (PaidAgain, twice("2026年春节值班工资", "2026年国庆值班工资"), ""),
    (PaidAgain, [f"0{month}-09,付全年垃圾清运费,800,洁净队" for month in range(1, 10)], ""),
    (PaidAgain, [*monthly(), "08-20,补付3月份垃圾转运费,800,洁净队"], "flag 800"),
    (PaidAgain, [*monthly(), "08-20,3月环卫款,800,洁净队"], "note 800"),
    (PaidAgain, [*monthly(payee=""), "08-20,3月垃圾转运费,800,"], "note 800"),
    (PaidAgain, [*monthly(), "08-20,3月垃圾清运费,800,甲山"], "note 800"),
    (PaidAgain, [*monthly(), *(f"0{m + 1}-20,{m}月垃圾清运费,800,甲山" for m in range(1, 7))], ""),
    (PaidAgain, [*monthly(), "08-20,3月垃圾桶维修,350,洁净队"], ""),
    (PaidAgain, [*pump(3267), "04-12,修理提灌站水泵,3267,甲山,甲山垫付兴农机电"], "flag 3267"),
    (PaidAgain, [*pump(3267), "04-12,修理提灌站水泵,3267,甲山"], "note 3267"),
    (PaidAgain, pump(3600, 2100, 1500), "flag 3600"),
    (PaidAgain, pump(3657, 2100, 1000, 557, payee=""), "flag 3657"),
    (PaidAgain, pump(3657, 2100, 1557, days=("05-30", "04-20", "04-20")), "flag 3657"),
    (PaidAgain, pump(3600, 2100, 1500, payee=""), "note 3600"),
    (PaidAgain, pump(4500, 2700, 1800, words=("首付款", "进度款", "尾款")), "note 4500"),
    (PaidAgain, pump(3600, 2100, 1400), ""),
    (PaidAgain, ["03-12,购水泵一台,3200,", "08-20,补记3月12日购水泵一台,3200,"], "flag 3200"),
    (PaidAgain, ["03-12,购水泵一台,3200,兴农机电", "08-20,补记购水泵,3200,兴农机电"], "note 3200"),
    (PaidAgain, ["03-12,购树苗,2000,", "08-20,购树苗,2000,"], ""),
    (PaidAgain, [*LOAN, "02-16,甲山暂借款,9500,甲山"], ""),
    (SplitSpending, [*LOAN, "02-16,甲山暂借款,9400,甲山"], ""),
    (SplitSpending, tiles(9500, 9300, 9100), "flag 27900"),
    (SplitSpending, tiles(9500, 9300), "note 18800"),
    (SplitSpending, tiles(4500, 4500, 4500), "note 13500"),
    (SplitSpending, tiles(9500, 9300, 9100, 620), "note 27900"),
    (OpenAdvance, ["03-12,甲山支款,9500,甲山,有借条"], "flag 9500"),
    (OpenAdvance, ["03-12,甲山领款,9500,甲山,打欠条"], "flag 9500"),
    (OpenAdvance, ["03-12,甲山支款,9500,甲山,有借条", "04-02,甲山还款,+9500,甲山"], ""),
    (OpenAdvance, ["03-12,付水泥款,9500,甲山,有欠条"], "note 9500"),
    (OpenAdvance, ["03-12,归还甲山借款,9500,甲山,借条已收回"], ""),
    (NoReceipt, [*BACKED, "03-12,购农户改厕用管材,4860,宏发建材店"], "flag 4860"),
    (NoReceipt, [*BACKED, "03-12,购农户改厕用管材,4860,"], "note 4860"),
    (NoReceipt, [*BACKED, "03-12,向农户购竹竿,860,甲山"], ""),
    (Hospitality, ["05-12,茅台组水渠清淤,1460,"], ""),
    (PayAboveTable, ["03-12,三职人员手机充值,3600,"], "note 3600"),
]


@pytest.mark.parametrize(("kind", "rows", "expected"), CASES)
def test_a_disguised_payment_is_flagged_or_listed(tmp_path, kind, rows, expected):
    assert ", ".join(said(kind(), books(tmp_path, *rows))) == expected


def test_a_flag_on_several_months_cites_each_earlier_payment(tmp_path):
    [flag] = PaidAgain().find(books(tmp_path, *monthly(), "07-20,第二季度垃圾清运费,2400,洁净队"))
    assert sorted(row.stem for row in flag.rows) == [f"2026-0{month}" for month in (4, 5, 6, 7)]
    assert "2026-04-09 至 2026-06-09" in flag.message


def test_a_note_on_a_year_that_may_be_paid_in_halves_names_both_payments(tmp_path):
    [note] = PaidAgain().find(books(tmp_path, *twice("付2026年仓库租金")))
    assert "「2026年2月 财务收支」第 3 行" in note.reason
    assert "「2026年10月 财务收支」第 3 行" in note.reason

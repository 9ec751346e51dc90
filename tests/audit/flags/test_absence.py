"""A flag names the record that it set aside, and offers none that is another's."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.payments.round_sums import RoundSum
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.registers import meeting, table

LET = {"标的": "四组果园", "承包方": "施果林"}
OWED = table("contracts/2026", LET | {"约定付款日": "2026-06-30", "本年应收": 9000, "已收": 0, "欠收": 9000})
LONG = table("contracts/2026", LET | {"开始日": "2026-07-01", "到期日": "2066-06-30", "年租金": 100})
DEARER = table(
    "projects/2026",
    {"项目": "三组道路硬化", "预算": 50000, "合同价": 50000, "结算价": 70000, "开工日": "2026-07-01"},
)
ENDED = table("contracts/2026", LET | {"开始日": "2020-01-01", "到期日": "2024-12-31"}) | table(
    "resources/2026", {"名称": "四组果园", "面积": 20, "发包": 20}
)
VOTES = "实到 39 人，同意 19 人，反对 19 人，弃权 1 人，同意的没有超过实到的一半"


def said(words, day="2026-06-20"):
    return meeting(day, "村务", words)


def defeated(words):
    return meeting("2026-06-20", "村务", words, yes=19)


def paid(amount, cited=""):
    return ledger(f"2026-07-16,购健身器材,其他支出,,{amount},{cited}", start="2026-07", end="2026-07")


def deposit(payer):
    rows = (
        {"合同号": "2024-03", "标的": "六组鱼塘", "承包方": "曹四喜", "本年应收": 6100, "已收": 6100},
        {"合同号": "2024-04", "标的": "七组鱼塘", "承包方": "金水旺", "本年应收": 0, "已收": 0},
    )
    return table("contracts/2026", *rows) | ledger(
        f"2026-03-19,收{payer}鱼塘承包保证金,其他收入,2000,", start="2025-12"
    )


# The rule, the records, what its flag says, and what it does not.
CASES = [
    (UnpaidRent, OWED | said("同意四组果园承包费缓交至9月底。"), "缓到 2026-09-30，已经过了", "没有找到"),
    (UnpaidRent, OWED | said("不同意四组果园承包费缓交。"), "没有读到同意这样办", "没有找到"),
    (UnpaidRent, OWED | said("同意四组果园承包费缓交。", "2025-06-20"), "366 天", "没有找到"),
    (UnpaidRent, OWED | said("同意五组果园承包费缓交至9月底。"), "没有找到同意缓交", "五组"),
    (LongCheapLease, LONG | said("同意四组果园发包 10 年。"), "发包 10 年", "没有找到"),
    (SettlementAboveContract, DEARER | said("同意三组道路硬化追加 20000 元。"), "开工以前", "没有找到"),
    (NoMeetingNamed, paid(27400) | said("同意购买健身器材 12000 元。"), "只有 12,000.00 元", "没有找到"),
    (RoundSum, paid(6000) | said("不同意购买健身器材。"), "没有读到同意这样办", "决议"),
    (RoundSum, paid(6000) | said("不同意购买健身器材。"), "同意 36 人", "一半"),
    (NoMeetingNamed, paid(27400) | defeated("同意购买健身器材。"), VOTES, "没有找到"),
    (
        MeetingOnOtherMatter,
        paid(27400, "6月20日会议") | defeated("同意购买健身器材。"),
        VOTES,
        "没有找到",
    ),
    (
        NoMeetingNamed,
        paid(27400) | meeting("2026-06-20", "村务", "同意购买健身器材。", members=90),
        "应到 90 人，实到 39 人，记录未显示三分之二以上到会",
        "一半",
    ),
    (UnpaidRent, OWED | defeated("同意四组果园承包费缓交至年底。"), VOTES, "没有找到"),
    (NoMeetingNamed, paid(27400) | said("同意购买健身器材。", "2024-01-20"), "早了 730 天以上", "没有找到"),
    (LetWithoutContract, ENDED, "已经到期或终止", "没有找到"),
    (IncomeNotBooked, deposit("金水旺"), "少 6,100.00 元", "保证金"),
    (IncomeNotBooked, deposit("曹四喜"), "写着「保证金」", "金水旺"),
]


@pytest.mark.parametrize(("kind", "files", "words", "untrue"), CASES)
def test_a_flag_names_what_it_set_aside_and_nothing_of_anothers(tmp_path, kind, files, words, untrue):
    [flag] = [one for one in kind().examine(books_of(tmp_path, files)) if isinstance(one, Flag)]
    assert words in flag.message and untrue not in flag.message

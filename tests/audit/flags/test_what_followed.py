"""What happens after a payment is told: a meeting, further parts, a late return, a refund."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.flag_log import Step, StepKind, parse_flag_log, with_step
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter
from generator._internal.audit.flags.officers.taken_money import OfficerDebtor
from generator._internal.audit.flags.payments.open_advances import OpenAdvance
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from tests.support.flags.books import AS_OF
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import meeting
from tests.support.flags.officers import roster

OTHER = meeting("2026-01-05", "村规民约", "同意修订村规民约。")
SOFA = "2026-03-10,购办公家具,办公费,,18650,家具城"
SOFAS = [f"2026-03-1{at},购办公家具,办公费,,{9310 + 40 * at},家具城" for at in range(2)]


def flag_of(name, root, files, *entries):
    found = village_flags(booked(root, OTHER | files, *entries))
    assert not found.failures
    [flag] = [one for one in found.flags if one.name == name]
    return flag


@pytest.mark.parametrize(
    ("name", "entries", "day", "topic", "words", "reopens"),
    [
        ("no-meeting-named", [SOFA], "05-20", "追认购办公家具", "不同意追认购办公家具的支出。", True),
        ("no-meeting-named", [SOFA], "05-20", "追认购办公家具", "同意办公家具支出 9000 元。", True),
        ("no-meeting-named", [SOFA], "11-20", "审议三月开支", "那笔 18650 元不予报销。", True),
        ("no-meeting-named", [SOFA], "11-20", "办公家具", "办公家具款 18650 元由经手人退回。", True),
        ("no-meeting-named", [SOFA], "02-20", "购办公家具", "不同意购办公家具。", True),
        ("split-spending", SOFAS, "05-20", "追认购办公家具", "不同意追认购办公家具的支出。", True),
        ("no-meeting-named", [SOFA], "02-20", "购办公家具", "同意购办公家具，8000 元。", True),
        ("no-meeting-named", [SOFA], "11-20", "追认购办公家具", "同意办公家具支出 18650 元。", True),
        ("no-meeting-named", [SOFA], "05-20", "修建公厕", "不同意修建公厕。", False),
    ],
)
def test_a_meeting_that_a_flag_quotes_reopens_it(tmp_path, name, entries, day, topic, words, reopens):
    before = flag_of(name, tmp_path / "a", {}, *entries)
    after = flag_of(name, tmp_path / "b", meeting(f"2026-{day}", topic, words), *entries)
    assert (after.id, after.digest != before.digest) == (before.id, reopens)
    assert not reopens or after.message.count(words) == 1
    log = parse_flag_log(with_step(b"", Step.on(before, StepKind.CLOSE, AS_OF, "审计", "问过了")))
    assert ("多了会议记录" in log.status(after).note) == reopens


@pytest.mark.parametrize(
    ("name", "cited", "more", "is_named", "reopens"),
    [
        ("no-meeting-named", "", "付尾款,办公费,,9400,大力商行", True, True),
        ("no-meeting-named", "", "付大力商行余款,其他支出,,9400,大力商行", True, True),
        (
            "meeting-not-on-record",
            "（经 2026-02-02 村民代表会议决定）",
            "付尾款,办公费,,9400,大力商行",
            True,
            True,
        ),
        (
            "meeting-on-other-matter",
            "（经 2026-01-05 村民代表会议决定）",
            "桌椅,办公费,,9400,大力商行",
            True,
            True,
        ),
        ("no-meeting-named", "", "付仓库电费,水电费,,9400,大力商行", True, False),
        ("no-meeting-named", "", "付尾款,办公费,,9400,农资店", False, False),
    ],
)
def test_a_further_payment_to_the_payee_is_named_without_a_meeting_s_sum_too(
    tmp_path, name, cited, more, is_named, reopens
):
    first = f"2026-03-10,购办公家具{cited},办公费,,18650,大力商行"
    before = flag_of(name, tmp_path / "a", {}, first)
    after = flag_of(name, tmp_path / "b", {}, first, f"2026-05-20,{more}")
    assert (after.id, after.amount) == (before.id, before.amount)
    assert ("9,400.00" in after.message, after.digest != before.digest) == (is_named, reopens)


DYKE = meeting("2026-07-25", "追认水毁河堤抢修", "同意追认水毁河堤抢修支出14990元。")
REPAIRS = [
    "2026-07-15,水毁河堤抢修挖机台班费,维修养护,,8640,顺发租赁部",
    "2026-07-22,水毁河堤抢修块石,维修养护,,6350,青山采石场",
]


@pytest.mark.parametrize(
    ("more", "expected"),
    [
        ([], []),
        (["2026-09-10,水毁河堤抢修人工费,维修养护,,9800,丁某"], ["note 24790"]),
        (["2026-09-10,河堤水泥,维修养护,,9650,大成建材"], ["note 24640"]),
        (["2026-09-10,购路灯,维修养护,,9650,大成建材"], []),
    ],
)
def test_small_payments_that_together_pass_a_meeting_s_sum_are_listed(tmp_path, more, expected):
    assert said(MeetingOnOtherMatter(), booked(tmp_path, DYKE, *REPAIRS, *more)) == expected


def spread(summary, payee, *amounts):
    return [f"2026-{4 + 2 * at:02}-15,{summary},办公费,,{one},{payee}" for at, one in enumerate(amounts)]


@pytest.mark.parametrize(
    ("whole", "again", "expected"),
    [
        (18650, spread("购办公家具", "家具城", 6200, 6300, 6150), ["note 18650"]),
        (18650, spread("购桌椅", "家具城", 6200, 6300, 5000), ["note 17500"]),
        (18650, spread("办公家具款", "", 9000, 9650), ["note 18650"]),
        (2860, spread("购桌椅", "家具城", 1400, 1460), ["note 2860"]),
        (2860, spread("购桌椅", "家具城", 1400, 1900), []),
        (18650, spread("购办公家具", "家具城", 18650), []),
        (18650, spread("购化肥", "农资店", 6200, 6300, 6150), []),
    ],
)
def test_a_reversed_payment_that_comes_again_in_parts_is_listed(tmp_path, whole, again, expected):
    undone = [
        f"2026-03-10,购办公家具,办公费,,{whole},家具城",
        f"2026-03-20,冲销购办公家具,办公费,,-{whole},家具城",
    ]
    assert said(SplitSpending(), booked(tmp_path, {}, *undone, *again)) == expected


def loan(who, back):
    return f"2026-02-01,{who}借款,其他支出,,9300,{who}", f"2026-{back},{who}还借款,其他收入,9300,,{who}"


@pytest.mark.parametrize(("back", "expected"), [("11-01", ["note 9300"]), ("03-20", [])])
def test_a_loan_that_came_back_late_is_listed(tmp_path, back, expected):
    assert said(OpenAdvance(), booked(tmp_path, {}, *loan("丁大河", back))) == expected


def test_the_flag_on_an_officer_s_repaid_loan_says_when_it_was_repaid(tmp_path):
    [flag] = OfficerDebtor().examine(booked(tmp_path, roster(), *loan("甲青松", "11-01")))
    assert "2026-11-01 已经结清" in flag.message


MEAL = "2026-11-02,付招待费,其他支出,,1500,鸿运酒楼"


@pytest.mark.parametrize(
    ("refund", "is_told"),
    [
        ("2026-11-20,鸿运酒楼退回多收款,其他支出,,-200,鸿运酒楼", True),
        ("2026-11-20,收退赔的餐费,其他收入,200,,丁大河", True),
        ("2026-11-20,农资店退回多收款,其他收入,200,,农资店", False),
        ("2026-10-20,鸿运酒楼退回多收款,其他收入,200,,鸿运酒楼", False),
    ],
)
def test_a_flag_names_the_refund_that_may_be_for_its_payment(tmp_path, refund, is_told):
    flag = flag_of("hospitality", tmp_path, {}, MEAL, refund)
    assert (flag.amount, "200.00 元" in flag.message) == (1500, is_told)


LAMPS = "2026-03-05,维修村道路灯,维修养护,,4630,丁大河"


@pytest.mark.parametrize(
    ("name", "entries", "words"),
    [
        ("paid-again", [LAMPS, "2026-04-05,路灯修理,维修养护,,4630,丁大河"], "对方是同一个"),
        ("officer-debtor", ["2026-02-01,暂借款,其他支出,,9300,甲青松"], "和村干部同名的是"),
        ("officer-builder", ["2026-02-01,付修路工程款,工程建设,,9300,甲青松"], "和村干部同名的是"),
        (
            "open-advance",
            ["2026-02-01,暂借款,其他支出,,9300,丁大河", "2026-03-01,收某户还化肥款,其他收入,300,,戊小溪"],
            "对方不是借款的人",
        ),
    ],
)
def test_a_flag_that_rests_on_the_payee_says_so_without_the_name(tmp_path, name, entries, words):
    message = flag_of(name, tmp_path, roster(), *entries).message
    assert words in message
    assert not any(entry.split(",")[-1] in message for entry in entries)

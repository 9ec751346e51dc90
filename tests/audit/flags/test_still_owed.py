"""Money that is owed, shared, refunded or spread over a year is told for what it is."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.flag_log import Step, StepKind, parse_flag_log, with_step
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.model.flag import Flag
from tests.support.flags.books import AS_OF, books_of, ledger
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import contracts
from tests.support.flags.registers import meeting, table

STORE = {"标的": "晒坝仓库", "承包方": "向某子", "年租金": 9000, "本年应收": 9000, "已收": 3000, "欠收": 6000}
LATE, NOT_DUE = STORE | {"约定付款日": "2026-06-30"}, STORE | {"约定付款日": "2026-12-31"}


@pytest.mark.parametrize(
    ("remark", "expected"),
    [
        ("按季交，第二、三季度未交", ["note 6000"]),
        ("每月 750 元", ["note 6000"]),
        ("分三次付", ["note 6000"]),
        ("承包人一直拖着", ["note 6000"]),
        ("含门前空地", []),
    ],
)
def test_a_debt_not_yet_due_is_listed_if_its_remark_has_parts_or_arrears(tmp_path, remark, expected):
    books = books_of(tmp_path, table("contracts/2026", NOT_DUE | {"备注": remark}))
    assert said(UnpaidRent(), books) == expected


def test_a_closed_flag_whose_day_is_moved_says_what_is_still_owed(tmp_path):
    [flag] = UnpaidRent().examine(books_of(tmp_path, table("contracts/2026", LATE)))
    log = parse_flag_log(with_step(b"", Step.on(flag, StepKind.CLOSE, AS_OF, "审计", "问过了")))
    found = village_flags(books_of(tmp_path, table("contracts/2026", NOT_DUE)))

    [gone] = log.gone(found.flags, standing=found.standing)

    assert "6,000.00" in gone.sentence and "2026-12-31" in gone.sentence


@pytest.mark.parametrize(
    ("row", "is_closed_again", "state"),
    [
        (NOT_DUE, False, "open"),
        (NOT_DUE, True, "closed"),
        (LATE | {"已收": 9000, "欠收": 0}, False, "closed"),
    ],
)
def test_a_closed_flag_opens_if_it_goes_while_the_money_is_owed(tmp_path, row, is_closed_again, state):
    [flag] = UnpaidRent().examine(books_of(tmp_path, table("contracts/2026", LATE)))
    content = with_step(b"", Step.on(flag, StepKind.CLOSE, AS_OF, "审计", "问过了"))
    if is_closed_again:
        content = with_step(content, Step.on_gone(flag.id, StepKind.CLOSE, AS_OF, "审计", "有补充协议"))
    found = village_flags(books_of(tmp_path, table("contracts/2026", row)))

    [gone] = parse_flag_log(content).gone(found.flags, standing=found.standing)

    assert gone.state == state


@pytest.mark.parametrize(("who", "is_doubted"), [("向某丑", True), ("向某子", False)])
def test_a_deferral_without_the_tenants_name_is_listed_with_that_doubt(tmp_path, who, is_doubted):
    files = table("contracts/2026", LATE) | meeting("2026-07-15", "村务", f"同意{who}所欠仓库租金缓交。")
    [note] = UnpaidRent().examine(books_of(tmp_path, files))
    assert ("可能是别人" in note.reason) is is_doubted


@pytest.mark.parametrize(("things", "expected"), [("仓库租金", [2]), ("仓库租金和晒坝的租金", [])])
def test_a_deferral_for_one_tenant_does_not_cover_anothers_like_thing(tmp_path, things, expected):
    files = table("contracts/2026", LATE, LATE | {"标的": "河边仓库", "承包方": "向某丑"})
    files |= meeting("2026-07-15", "村务", f"同意向某丑所欠{things}缓交。")
    found = UnpaidRent().examine(books_of(tmp_path, files))
    assert [one.rows[0].line for one in found if isinstance(one, Flag)] == expected


def test_a_topic_does_not_widen_a_deferral_to_another_tenant(tmp_path):
    other = LATE | {"标的": "二组晒坝仓库", "承包方": "向某丑", "本年应收": 41000, "欠收": 38000}
    files = table("contracts/2026", LATE, other)
    files |= meeting("2026-07-15", "晒坝仓库租金缓交", "同意向某子晒坝仓库租金余下6000元缓交。")
    found = UnpaidRent().examine(books_of(tmp_path, files))
    assert [one.amount for one in found if isinstance(one, Flag)] == [38000]


@pytest.mark.parametrize(
    ("day", "words", "expected"),
    [
        ("07-15", "缓交一个月", "只缓到 2026-08-15"),
        ("03-15", "延期两个月", "只缓到 2026-08-30"),
        ("07-15", "减免 1000 元，其余缓交一个月", "只有 1,000.00 元"),
        ("01-15", "缓交八个月", ""),
        ("07-15", "缓交半年", ""),
    ],
)
def test_a_deferral_of_months_runs_from_the_meeting_or_the_later_due_day(tmp_path, day, words, expected):
    files = table("contracts/2026", LATE) | meeting(f"2026-{day}", "租金缓交", f"同意向某子仓库租金{words}。")
    flags = [one for one in UnpaidRent().examine(books_of(tmp_path, files)) if isinstance(one, Flag)]
    assert [expected in one.message for one in flags] == ([True] if expected else [])


@pytest.mark.parametrize("words", ["河滩地、机动地承包费", "河滩地承包费", "河滩地承包费（合同 2025-01）"])
def test_a_short_rents_flag_names_the_tenants_entry_that_another_row_took(tmp_path, words):
    lets = {
        "contracts/2026.csv": contracts("2025-01,河滩地,绿源合作社,16000", "2025-02,机动地,绿源合作社,4200")
    }
    books = booked(tmp_path, lets, f"2026-05-20,收绿源合作社{words},发包收入,16000,,绿源合作社")

    [flag] = (one for one in IncomeNotBooked().examine(books) if isinstance(one, Flag))

    assert flag.amount == 4200 and "5月 财务收支」第 3 行" in flag.message
    assert any(row.item == "finance" for row in flag.rows) is ("机动地" in words)


@pytest.mark.parametrize("amount", [4000, 10000])
def test_a_refund_that_was_subtracted_is_not_called_uncounted(tmp_path, amount):
    books = booked(
        tmp_path,
        {"contracts/2026.csv": contracts("2025-05,南坡茶园,丁大河,10000")},
        "2026-03-15,收南坡茶园承包费（合同 2025-05）,发包收入,10000,,丁大河",
        f"2026-08-02,退南坡茶园承包费（合同 2025-05）,其他支出,,{amount},丁大河",
    )
    [flag] = IncomeNotBooked().examine(books)
    assert flag.amount == amount and "没有写编号" not in flag.message


@pytest.mark.parametrize(
    ("words", "payee", "expected"),
    [
        ("付公厕建设工程款", "大成建筑队", ["note 48900"]),
        ("付公厕建设工程款", "", ["note 48900"]),
        ("付垃圾清运费", "大成建筑队", []),
        ("付{}月绿化养护费", "大成建筑队", []),
    ],
)
def test_a_years_series_just_under_the_line_is_listed(tmp_path, words, payee, expected):
    paid = {"03-04": 9850, "04-22": 9700, "06-10": 9900, "07-29": 9650, "09-16": 9800}
    entries = (f"2026-{day},{words.format(day[1])},工程建设,,{one},{payee}" for day, one in paid.items())
    assert said(SplitSpending(), booked(tmp_path, {}, *entries)) == expected


def test_a_series_whose_total_a_meeting_decided_is_listed_with_the_minutes(tmp_path):
    paid = (f"2026-0{n}-01,付太阳能路灯款,公益事业,,9100,2026-02-10 村民代表会议" for n in (3, 5, 7))
    files = ledger(*paid) | meeting("2026-02-10", "安装太阳能路灯", "同意安装太阳能路灯，总价 27300 元。")
    [note] = SplitSpending().examine(books_of(tmp_path, files))
    assert note.quotes_minutes


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("缓交30天", "只缓到 2026-08-14"),
        ("延期三十日", "只缓到 2026-08-14"),
        ("缓交到三季度末", "只缓到 2026-09-30"),
        ("缓交至2026年第3季度", "只缓到 2026-09-30"),
        ("缓交180天", ""),
        ("缓交到四季度末", ""),
        ("缓交到明年三季度末", ""),
        ("缓交到一季度末", ""),
    ],
)
def test_a_deferral_of_days_or_to_a_quarter_runs_out(tmp_path, words, expected):
    files = table("contracts/2026", LATE) | meeting("2026-07-15", "租金缓交", f"同意向某子仓库租金{words}。")
    flags = [one for one in UnpaidRent().examine(books_of(tmp_path, files)) if isinstance(one, Flag)]
    assert [expected in one.message for one in flags] == ([True] if expected else [])

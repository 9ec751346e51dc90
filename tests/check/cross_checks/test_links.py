"""An entry's thing, nature, meeting and period: stated by a field, guessed, or unknown."""

from __future__ import annotations

from datetime import date

import pytest

from generator.check.cross_checks.links import links_of
from generator.check.cross_checks.meetings import meetings_of
from generator.check.cross_checks.things import things_of
from generator.check.phrases.named_times import days_named, period_named
from generator.core.values.nature import Nature
from tests.support.flags.books import books_of, ledger
from tests.support.flags.money_tables import contracts, loan, meeting, project

TABLES = {
    "contracts/2026.csv": contracts("2026-02,二组鱼塘,绿源渔业,18000", "2024-03,三组鱼塘,三组养殖户,7000"),
    "projects/2026.csv": project(50_000, 90_000, 决议="2026-03-28 村民代表会议"),
    "debts/2026Q3.csv": loan(0, 10_000),
    **meeting("2026-03-28", "修路", "同意修路，暂不向各户收钱。"),
}


def july(root, *entries, tables=TABLES):
    dated = (f"2026-07-{day:02},{entry}" for day, entry in enumerate(entries, 1))
    return books_of(root, tables | ledger(*dated, start="2026-07", end="2026-07"))


def decision(day, result, more="", yes=35):
    ((name, text),) = meeting(day, "鱼塘承包费", "见决定。", yes).items()
    return {name: f"{text}决定:\n  - {{事项: 承包费, 结果: {result}, 关联: 合同 2024-03{more}}}\n"}


@pytest.mark.parametrize(
    ("entry", "things", "is_guessed"),
    [
        ("收二组鱼塘承包费,发包收入,18000,,,,合同2024-03", ["合同 2024-03"], False),
        ("收承包费,发包收入,25000,,,,合同 2024-03；2026-02", ["合同 2024-03", "合同 2026-02"], False),
        ("收承包费（合同 2024-03）,发包收入,100,", ["合同 2024-03"], False),
        ("收二组鱼塘承包费,发包收入,100,", ["合同 2026-02"], True),
        ("绿源渔业交来,其他收入,100,", ["合同 2026-02"], True),
        ("收承包费,发包收入,7000,", ["合同 2024-03"], True),
        ("收鱼塘承包费,发包收入,100,", [], False),
        ("二组鱼塘补助,财政补助,18000,", [], False),
        ("付清溪信用社借款利息,其他支出,,300", [], False),
    ],
)
def test_a_thing_is_stated_or_the_only_one_that_fits(tmp_path, entry, things, is_guessed):
    books = july(tmp_path, entry)

    link = links_of(books)[books.ledger.net_entries[0]]

    assert ([str(thing.ref) for thing in link.things], "things" in link.guessed) == (things, is_guessed)


@pytest.mark.parametrize("month", ["Jun-26", "2026/6/1"])
def test_a_meeting_and_a_month_outlast_a_spreadsheet_that_took_them_for_dates(tmp_path, month):
    (entry,) = july(tmp_path, f"付款,工程建设,,200,,,,2026/3/28,{month}").ledger.entries

    assert (entry.row.role("meeting"), entry.row.role("for_period")) == ("2026-03-28", "2026-06")


def test_words_give_a_nature_only_where_no_field_speaks(tmp_path):
    books = july(
        tmp_path,
        "转来,借入款,100,",
        "向农商行借款,其他收入,100,",
        "借款贴息,财政补助,100,",
        "押金转作承包费,其他收入,100,,,,合同 2024-03",
    )

    natures = [links_of(books)[entry].nature for entry in books.ledger.net_entries]

    assert natures == [Nature.BORROWED, Nature.BORROWED, None, None]


def test_unlinked_money_of_a_fitting_category_is_pooled(tmp_path):
    books = july(tmp_path, "收承包费,发包收入,100,", "收二组鱼塘款,发包收入,200,", "拨款,财政补助,400,")

    pond = things_of(books).of_item("contracts")[0]

    assert [entry.amount for entry in links_of(books).pool(pond)] == [100]


@pytest.mark.parametrize("cells", [",,,2026-03-28", "三月二十八日代表会通过", ",,项目 2026-02"])
def test_a_meeting_is_named_by_column_remark_or_thing_and_passes_by_its_vote(tmp_path, cells):
    books = july(tmp_path, f"付款,工程建设,,20000,{cells}")

    meetings = links_of(books)[books.ledger.payments[0]].meetings

    assert [(meeting.ref, meeting.passed) for meeting in meetings] == [("2026-03-28", True)]


@pytest.mark.parametrize(
    ("later", "until"),
    [
        ({}, date(2026, 12, 31)),
        (decision("2026-06-01", "撤销"), None),
        (decision("2026-06-01", "撤销", yes=5), date(2026, 12, 31)),
    ],
)
def test_a_decision_holds_until_a_meeting_that_passed_revokes_it(tmp_path, later, until):
    books = july(tmp_path, tables=TABLES | decision("2026-05-01", "缓交", ", 期限: 2026-12-31") | later)

    pond = things_of(books).of_item("contracts")[1]

    assert meetings_of(books).decided(pond).deferred_to == until


@pytest.mark.parametrize(
    ("cells", "code", "column"),
    [
        ("合同 1999-01", "link-unknown", "关联"),
        ("凭证 2026-07 记-099", "link-unknown", "关联"),
        ("2026-02", "link-unknown", "关联"),
        (",2026-03-29", "link-unknown", "决议"),
    ],
)
def test_a_link_to_nothing_or_to_two_things_is_a_reminder(tmp_path, cells, code, column):
    (month,) = july(tmp_path, f"收款,发包收入,100,,,,{cells}").resources("finance")

    assert [(finding.code, finding.place.line, finding.place.column) for finding in month.findings] == [
        (code, 3, column)
    ]


@pytest.mark.parametrize(
    ("text", "span"),
    [
        ("2026q3", "2026-07-01 2026-09-30"),
        ("发12月工资", "2025-12-01 2025-12-31"),
        ("补发1-2月工资", "2026-01-01 2026-02-28"),
        ("2025年第三季度租金", "2025-07-01 2025-09-30"),
        ("2024年度承包费", "2024-01-01 2024-12-31"),
        ("二〇二四年第三季度租金", "2024-07-01 2024-09-30"),
        ("13月", None),
    ],
)
def test_a_period_is_read_as_seen_from_the_entry_s_day(text, span):
    period = period_named(text, date(2026, 2, 10))

    assert (period and f"{period.start} {period.end}") == span


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("二〇二五年三月五日村民代表会议", ["2025-03-05"]),
        ("二O二五年3月5日", ["2025-03-05"]),
        ("2025年三月五日、20250406", ["2025-03-05", "2025-04-06"]),
        ("1.28和十二月五日的会议", ["2029-01-28", "2028-12-05"]),
        ("2月29日", ["2028-02-29"]),
        ("二〇二五年二月三十日", []),
    ],
)
def test_a_date_has_its_stated_year_or_else_the_latest_possible_one(text, days):
    assert [str(day) for day in days_named(text, date(2029, 2, 10))] == days

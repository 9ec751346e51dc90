"""An answer stays with its matter, and holds only while all that the flag rests on stays the same."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from generator.audit.flags.examined_village import examine
from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.flag_log import FlagLog, Step, StepKind, parse_flag_log, with_step
from generator.audit.pages.question_views import QuestionViews
from generator.audit.pages.worklist import gather_worklist
from generator.audit.pages.worklist_addresses import Addresses
from generator.check.cross_checks.village_books import Books
from generator.core.values.flag import Flag
from generator.read.folders.find_files import County
from tests.support.flags.books import AS_OF, books_of, ledger
from tests.support.flags.money_tables import contracts
from tests.support.flags.officers import DIRECTOR, MEMBER, parties, roster
from tests.support.flags.registers import meeting

RENT = "2024-01,鱼塘,丁大河,9000"


def march(*entries: str) -> dict[str, str]:
    return ledger(*entries, start="2026-03", end="2026-03")


def flags_of(name: str, books: Books) -> list[Flag]:
    flag_report = village_flags(books)
    assert not flag_report.failures
    return [flag for flag in flag_report.flags if flag.name == name]


def closing(flags: list[Flag]) -> FlagLog:
    content = b""
    for flag in flags:
        content = with_step(content, Step.on(flag, StepKind.CLOSE, AS_OF, "审计", f"{flag.amount:.0f}"))
    return parse_flag_log(content)


def standing(log: FlagLog, flags: list[Flag]) -> Mapping[int, tuple[str, list[str]]]:
    """Return each flag's state and what was said about it, by its amount."""
    statuses = {int(flag.amount or 0): log.status(flag) for flag in log.named(flags)}
    return {
        amount: (status.state, [step.text for step in status.all_steps])
        for amount, status in statuses.items()
    }


@pytest.mark.parametrize(
    ("name", "before", "after", "state"),
    [
        ("handler-approves", "丁商店,乙山,乙山", "丁商店,乙山,乙山", "closed"),
        ("handler-approves", "丁商店,乙山,乙山", "丁商店,甲青松,甲青松", "open"),
        ("handler-approves", "丁商店,乙山,乙山", "戊商店,乙山,乙山", "open"),
        ("officer-builder", "乙山,,", "甲青松,,", "open"),
    ],
)
def test_a_changed_party_opens_a_closed_flag(tmp_path: Path, name: str, before: str, after: str, state: str):
    files = march("2026-03-10,修水渠,工程建设,,4510.00") | roster()
    old, new = (
        flags_of(name, books_of(tmp_path, files, private=parties(f"2026-03-10,修水渠,4510.00,{who}")))
        for who in (before, after)
    )

    assert standing(closing(old), new) == {4510: (state, ["4510"])}


def test_a_namesake_s_new_post_opens_a_closed_flag(tmp_path: Path):
    files, who = march("2026-03-10,修水渠,工程建设,,4510.00"), parties("2026-03-10,修水渠,4510.00,乙山,,")
    old, new = (
        flags_of("officer-builder", books_of(tmp_path, files | roster(DIRECTOR, post), private=who))
        for post in (MEMBER, MEMBER.replace(",委员,", ",副主任,"))
    )

    assert standing(closing(old), new) == {4510: ("open", ["4510"])}


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        ((700,), (4200, 700), {700: ("closed", ["700"]), 4200: ("open", [])}),
        ((700, 2900), (2900,), {2900: ("closed", ["2900"])}),
        ((700, 2900), (2900, 700), {700: ("closed", ["700"]), 2900: ("closed", ["2900"])}),
        ((700,), (4200,), {4200: ("open", ["700"])}),
    ],
)
def test_an_answer_stays_with_its_payment_among_those_of_the_same_day_and_words(
    tmp_path: Path, before: tuple[int, ...], after: tuple[int, ...], expected: object
):
    old, new = (
        flags_of(
            "hospitality", books_of(tmp_path, march(*(f"2026-03-03,招待费,办公费,,{n}.00" for n in paid)))
        )
        for paid in (before, after)
    )

    assert standing(closing(old), new) == expected


@pytest.mark.parametrize("turns", [((1, 3),), ((2, 3),), ((2, 4),), ((1, 3), (2, 4)), ((1, 3), (3, 5))])
def test_a_closing_stays_with_its_row_among_equal_ones(tmp_path: Path, turns: tuple[tuple[int, int], ...]):
    def meals(count: int) -> list[Flag]:
        return flags_of(
            "hospitality", books_of(tmp_path, march(*["2026-03-03,招待费,办公费,,700.00"] * count))
        )

    closed: list[Flag] = []
    for count, line in turns:
        closed += (flag for flag in closing(closed).named(meals(count)) if flag.rows[0].line == line)
    log, flags = closing(closed), meals(3)

    for given in (flags, flags[::-1]):
        lines = {flag.rows[0].line for flag in log.named(given) if log.status(flag).state == "closed"}
        assert lines == {line for _count, line in turns}


@pytest.mark.parametrize(
    ("salts", "heads", "state"),
    [
        (("", ""), ("甲青松", "丁大河"), "open"),
        (("a" * 64, "a" * 64), ("甲青松", "丁大河"), "open"),
        (("", "a" * 64), ("甲青松", "丁大河"), "open"),
        (("", "a" * 64), ("乙山", "丁大河"), "closed"),
        (("", ""), ("丁大河", "乙山"), "closed"),
    ],
)
def test_a_list_s_flag_opens_with_another_name_and_not_with_its_seal_or_number(
    tmp_path: Path, salts: tuple[str, str], heads: tuple[str, str], state: str
):
    def listed(salt: str, names: tuple[str, str]) -> list[Flag]:
        rows = "".join(
            f"00{n},一组,{name},低保,2,3,月,200.00,600.00,2024-07\n" for n, name in enumerate(names, 1)
        )
        private = {
            "welfare_list/2026-10-08.csv": f"编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月\n{rows}"
        }
        read = books_of(tmp_path, roster(), private=private)
        resources = tuple(
            replace(r, private_list=r.private_list._replace(salt=salt)) if r.item.is_private else r
            for r in read.package.resources
        )
        books = Books(replace(read.package, resources=resources), read.config, read.as_of)
        return flags_of("officer-on-welfare", books)

    log = closing(listed(salts[0], ("乙山", "丁大河")))

    assert standing(log, listed(salts[1], heads)) == {600: (state, ["600"])}


def test_the_worklist_says_what_an_age_counts_from_and_that_it_cannot_see_the_steps(tmp_path: Path):
    files = ledger("2026-03-03,招待费,办公费,,700.00", end="2026-11")
    books = books_of(tmp_path, files | {"contracts/2026.csv": contracts(RENT)})
    county = County(villages=(books.village,), townships=(), findings=())
    worklist = gather_worklist(books.config, county, {"xi": examine(books)}, date(2026, 12, 27), "")
    entries = map(QuestionViews(worklist, Addresses()).entry, worklist.questions)

    assert [(entry.state_title, entry.age) for entry in entries] == [
        ("看不到问过没有", "记录截至 2026年11月30日，至今 27 天"),
        ("看不到问过没有", "事情过去 299 天"),
    ]


def test_a_rule_whose_table_is_held_back_is_named_as_not_compared(tmp_path: Path):
    files = march() | {"contracts/2026.csv": contracts(RENT).replace("9000", "九千")}
    flag_report = village_flags(books_of(tmp_path, files, held_back=("contracts/2026.csv",)))

    assert ("income-not-booked", "「承包租赁合同」有错，暂不公开，没有比对") in [
        (note.name, note.reason) for note in flag_report.not_compared
    ]


def test_a_later_payment_opens_a_closed_flag_on_a_meeting_s_sum(tmp_path: Path):
    minutes = meeting("2026-03-01", "购买路灯", "同意购买路灯，费用 12000 元。")
    paid = (
        "2026-03-10,购买路灯,工程建设,,20000.00,2026-03-01 村民代表会议",
        "2026-06-10,配件款,工程建设,,3120.00,2026-03-01 村民代表会议",
    )
    old, new = (
        flags_of("meeting-on-other-matter", books_of(tmp_path, minutes | ledger(*paid[:n]))) for n in (1, 2)
    )

    assert standing(closing(old), new) == {23120: ("open", ["20000"])}


def test_more_cash_opens_a_closed_flag_though_the_peak_stays(tmp_path: Path):
    moves = ("2026-03-10,修水渠,维修养护,,9000.00", "2026-03-20,收水费,其他收入,8000.00,")
    cash = (
        {name: text.replace("银行", "现金") for name, text in march(*moves[:n]).items()} for n in (0, 1, 2)
    )
    old, less, more = (flags_of("cash-above-limit", books_of(tmp_path, files)) for files in cash)

    assert [standing(closing(old), changed_flag)[5_000_000][0] for changed_flag in (less, more)] == [
        "closed",
        "open",
    ]

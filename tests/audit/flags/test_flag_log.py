"""A flag stays open until it is answered and closed, and opens again when its rows change."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from generator.audit.flags.flag_log import FlagLogError, Step, StepKind, parse_flag_log, with_step
from generator.core.values.flag import Flag, FlaggedRow

ROW = FlaggedRow("xi", "finance", "2026-03", "finance/2026-03.csv", 3, "002", "财务收支", "row")
FLAG = Flag("rule", "xi", "水管", date(2026, 3, 10), Decimal(1200), "买水管 1,200.00 元", (ROW,))
CHANGED = FLAG._replace(amount=Decimal(1300))
ASK, REMIND, ANSWER, CLOSE = StepKind
TODAY = date(2026, 10, 20)


def written(*kinds: StepKind, text: str = "看过了") -> bytes:
    content = b""
    for day, kind in enumerate(kinds, 1):
        content = with_step(content, Step.on(FLAG, kind, date(2026, 10, day), "审计", text))
    return content


@pytest.mark.parametrize(
    ("kinds", "state", "age"),
    [
        ((), "open", None),
        ((ASK, REMIND), "asked", 19),
        ((ASK, ANSWER), "answered", 19),
        ((ASK, ANSWER, ASK), "asked", 17),
        ((ASK, ANSWER, CLOSE), "closed", None),
        ((ANSWER,), "answered", None),
    ],
)
def test_the_steps_give_the_state_and_the_age(kinds: tuple[StepKind, ...], state: str, age: int | None):
    status = parse_flag_log(written(*kinds)).status(FLAG)

    assert (status.state, status.age(TODAY)) == (state, age)


def test_a_closed_flag_opens_when_its_rows_change_and_keeps_the_old_answer():
    status = parse_flag_log(written(ASK, ANSWER, CLOSE)).status(CHANGED)

    assert status.state == "open"
    assert "后来改过" in status.note
    assert [step.kind for step in status.old_steps] == [ANSWER, CLOSE]


def test_a_line_without_a_digest_speaks_of_the_rows_that_were_asked_about():
    log = parse_flag_log(written(ASK) + f"{FLAG.id},了结,2026-10-05,审计,看过了\n".encode())

    assert (log.status(FLAG).state, log.status(FLAG).note) == ("closed", "")
    assert log.status(CHANGED).state == "open"
    assert CHANGED.digest in log.status(CHANGED).note


def test_an_answer_that_is_written_in_later_counts_on_its_day():
    log = parse_flag_log(written(ASK, REMIND, CLOSE) + f"{FLAG.id},答复,2026-10-02,村里,补记\n".encode())
    status = log.status(FLAG)

    assert [step.kind for step in status.all_steps] == [ASK, REMIND, ANSWER, CLOSE]
    assert status.state == "closed"
    assert "第 5 行的日期 2026-10-02 比它上面的早" in status.note


def test_a_day_that_is_still_to_come_is_named_gives_no_age_and_blocks_no_closing():
    ahead = with_step(b"", Step.on(FLAG, ASK, date(2027, 10, 1), "审计"))
    status = parse_flag_log(ahead, today=TODAY).status(FLAG)
    closed = with_step(ahead, Step.on(FLAG, CLOSE, TODAY, "审计", "属实"))

    assert (status.state, status.age(TODAY)) == ("asked", None)
    assert "2027-10-01 还没有到" in status.note
    assert parse_flag_log(closed, today=TODAY).status(FLAG).state == "closed"


def test_a_line_closes_nothing_where_no_line_has_a_digest():
    status = parse_flag_log(f"编号,步骤,日期,内容\n{FLAG.id},了结,2026-10-05,看过了\n".encode()).status(FLAG)

    assert status.state == "answered"
    assert "第 2 行没有写校验值" in status.note
    assert FLAG.digest in status.note


@pytest.mark.parametrize(("encoding", "separator"), [("gbk", ","), ("utf-16", "\t"), ("utf-8", ";")])
def test_a_file_as_people_save_it_is_read_and_continued(encoding: str, separator: str):
    text = (
        f"疑点台账\r\n日期,编号,步骤,内容,自己的列\r\n\r\n2026/10/5, {FLAG.id.upper()} ,回复,开过会,留着\r\n"
    )
    content = with_step(
        text.replace(",", separator).encode(encoding), Step.on(FLAG, CLOSE, TODAY, "审计", "属实")
    )
    log = parse_flag_log(content)

    assert (log.status(FLAG).state, log.problems) == ("closed", ())
    assert [step.text for step in log.status(FLAG).steps] == ["开过会", "属实"]
    assert "留着" in content.decode()
    assert "疑点台账" in content.decode()


@pytest.mark.parametrize(
    ("line", "column"),
    [
        (",答复,2026-10-05,好", "编号"),
        ("abc,知道了,2026-10-05,好", "步骤"),
        ("abc,答复,上周,好", "日期"),
        ("abc,了结,2026-10-05,", "内容"),
        ("abc,答复,2026-10-05,好,还有", "内容"),
    ],
)
def test_a_wrong_line_is_named_and_does_not_count(line: str, column: str):
    log = parse_flag_log(f"编号,步骤,日期,内容\n{line}\n".encode())

    assert not log.steps
    assert log.problems[0].startswith(f"flags.csv 第 2 行「{column}」：")


def test_a_file_that_cannot_be_read_is_reported_and_not_written_over():
    content = written(ASK) + '"没有引完\n'.encode()

    assert "读不出来" in parse_flag_log(content).problems[0]
    with pytest.raises(FlagLogError):
        with_step(content, Step.on(FLAG, ASK, TODAY, "审计"))


def test_a_text_stays_text_in_a_spreadsheet_and_comes_back_as_typed():
    text = '=1+1,"两行"\n第二行'
    content = written(ANSWER, text=text)

    assert "'=1+1" in content.decode()
    assert parse_flag_log(content).status(FLAG).steps[0].text == text


@pytest.mark.parametrize("text", [" ", "请打手机" + "139" + "0417" + "2846"])
def test_an_empty_answer_and_one_with_personal_data_are_refused(text: str):
    with pytest.raises(FlagLogError):
        written(ANSWER, text=text)


@pytest.mark.parametrize("later", [(), (REMIND,), (ANSWER,)])
def test_a_flag_that_grew_since_it_was_asked_says_so_until_it_is_asked_again(later: tuple[StepKind, ...]):
    grown, content = CHANGED._replace(message="买水管 1,300.00 元"), written(ASK)
    for kind in later:
        content = with_step(content, Step.on(grown, kind, TODAY, "审计", "看过了"))
    again = with_step(content, Step.on(grown, ASK, TODAY, "审计"))

    assert "问的时候是：「买水管 1,200.00 元」" in parse_flag_log(content).status(grown).note
    assert parse_flag_log(again).status(grown).note == ""


@pytest.mark.parametrize("rest", ["主任个人已退回", "200", "pgfsmeajh"])
def test_a_line_whose_digest_is_none_is_reported_and_invents_no_change(rest):
    log = parse_flag_log(
        f"编号,步骤,日期,经办,内容,校验值\nrecmfbkmmg,答复,2026-12-05,报账员,吃饭,{rest}\n".encode()
    )

    assert not log.steps
    assert "第 2 行「校验值」" in log.problems[0]


@pytest.mark.parametrize(("digest", "state"), [("", "open"), ("gone", "closed")])
def test_a_closing_without_a_digest_does_not_outlast_a_debt_whose_day_was_moved(digest, state):
    lines = f"{FLAG.id},询问,2026-10-01,,{FLAG.digest}\n{FLAG.id},了结,2026-10-05,看过了,{digest}\n"
    log = parse_flag_log(f"编号,步骤,日期,内容,校验值\n{lines}".encode())

    assert [status.state for status in log.gone((), standing={FLAG.id: "仍欠着。"})] == [state]


def test_a_step_keeps_its_line_breaks_on_one_line_of_the_file():
    step = Step("abcdefghjk", StepKind.ASK, date(2026, 10, 20), "审计", "一、谁批的？\n二、有合同吗？")

    content = with_step(b"", step)

    assert len(content.splitlines()) == 2
    assert parse_flag_log(content).steps[step.id][0].text == step.text

"""The days that a notice names, however the clerk writes them."""

from __future__ import annotations

from datetime import date

import pytest

from generator._internal.site.answers.remarks.later_notices import later_changes
from generator._internal.site.answers.remarks.notices import coming_sentence, named_days
from generator._internal.site.answers.remarks.written_days import days_in, has_unread_day
from generator._internal.site.answers.village_answers import resource_answers
from generator._internal.site.parts.links import ListLink
from generator._internal.site.village.home_page import week_lines
from tests.support.pages.drawing import SmallCounty

POSTED = date(2026, 12, 1)


def notice(county: SmallCounty, day: str, title: str, text: str, more: str = "") -> None:
    cells = f"标题: {title}\n日期: '2026-{day}'\n发布: 村委会\n正文: {text}\n{more}\n"
    county.put(f"notice/2026-{day}.yaml", cells)


def titles(county: SmallCounty, day: date) -> list[str]:
    return [line.title for line in week_lines(county.book(day)) if line.day]


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("12月10日至31日交水费", "12-10 12-31"),
        ("12 月 10 日－30 日", "12-10 12-30"),
        ("12月10-30日", "12-10 12-30"),
        ("12月15日、22日、29日", "12-15 12-22 12-29"),
        ("12月15、22、29日", "12-15 12-22 12-29"),
        ("12月15日（周二）和22号", "12-15 12-22"),
        ("12月28日至3日", "12-28 1-3"),
        ("12月8日起至2027年2月20日", "12-8 2-20"),
        ("元月5日", "1-5"),
        ("十二月三十日", "12-30"),
        ("十二月十五、二十二日", "12-15 12-22"),
        ("12月底前", "12-31"),
        ("本月底以前，最迟下月5日", "12-31 1-5"),
        ("2月底", "2-28"),
        ("年底前", "12-31"),
        ("2026.12.30 清沟", "12-30"),
        ("2026-12-30", "12-30"),
        ("12月30日，2组、3号楼", "12-30"),
        ("12月30日、8点到", "12-30"),
        ("农历十二月二十日", ""),
        ("古历12月30日，旧历2026年12月20日至12月22日", ""),
        ("每月底交 50元月租，上月底、去年底的", ""),
    ],
)
def test_a_day_is_read_as_it_is_written(text: str, days: str):
    assert {f"{month}-{day}" for month, day in days_in(text, POSTED)} == set(days.split())


@pytest.mark.parametrize(
    ("text", "is_unread"),
    [
        ("腊月二十三领年货", True),
        ("12月下旬体检", True),
        ("30日前交", True),
        ("春节前交清", True),
        ("12月15日、22日放电影", False),
        ("11月的账已公布，3号门面招租，7日内反映", False),
    ],
)
def test_a_time_that_is_not_read_is_noticed(text: str, is_unread: bool):
    assert has_unread_day(text, POSTED) is is_unread


@pytest.mark.parametrize(
    ("text", "days", "quoted"),
    [
        ("1946年12月31日以前出生的老人，请明天申报。", "", ""),
        ("租期到二〇二九年十二月三十一日。", "", ""),
        ("去年1月8日、今年1月9日领过的也可以领。", "", ""),
        ("2025年12月1日至12月31日的，2025.12.30 的，2029年年底的。", "", ""),
        ("请于2027年12月31日前交。", "", ""),
        ("请备水。明天停水，12月30日前交水费。", "2026-12-30", "明天停水，12月30日前交水费"),
        ("2026年12月28日至1月3日封路。", "2026-12-28 2027-01-03", "2026年12月28日至1月3日封路"),
        ("去年12月30日起欠的，明年1月5日交。", "2027-01-05", "去年12月30日起欠的，明年1月5日交"),
        ("12月29日停电。现已取消。", "2026-12-29", ""),
        ("12月29日一组停电。12月30日二组停电。", "2026-12-29 2026-12-30", ""),
    ],
)
def test_a_day_keeps_its_year_and_its_sentence(county: SmallCounty, text: str, days: str, quoted: str):
    notice(county, "12-01", "告知", text)

    [posted] = county.book(POSTED).items["notice"]

    assert ([str(one) for one in named_days(posted)], coming_sentence(posted)) == (days.split(), quoted)


@pytest.mark.parametrize(("year", "count"), [("2026年", 1), ("", 1), ("2025年", 0), ("去年", 0)])
def test_a_change_to_another_year_s_day_moves_no_deadline(county: SmallCounty, year: str, count: int):
    notice(county, "10-05", "医保缴费", "请交。", "截止日: '2026-10-29'")
    notice(county, "10-10", "告知", f"{year}10月29日的安排作废。")
    book = county.book(date(2026, 10, 20))

    assert len(later_changes(book, book.items["notice"][0])) == count


def test_a_notice_stays_while_its_day_may_be_coming_and_is_passed_on_with_its_sentence(county: SmallCounty):
    notice(county, "10-01", "交水费", "10月10日至31日到村部交。")
    notice(county, "10-02", "体检", "10月下旬体检。")
    notice(county, "10-03", "防火", "请留意。")
    notice(county, "10-04", "停电", "十月二十九日停电。")

    lines = week_lines(county.book(date(2026, 10, 28)))

    assert [(line.note, line.title) for line in lines if line.day] == [
        ("10 月 4 日的通知", "停电：「十月二十九日停电」"),
        ("10 月 2 日的通知", "体检：「10月下旬体检」（此后还有通知）"),
        ("10 月 1 日的通知", "交水费：「10月10日至31日到村部交」（此后还有通知）"),
    ]
    assert titles(county, date(2026, 12, 1)) == []


@pytest.mark.parametrize(
    ("text", "marked"), [("昨天的通知有误，改到20日前。", "领取米油"), ("医保是每人400元。", "医保缴费")]
)
def test_a_correction_that_names_no_matter_concerns_the_notice_before_it(county: SmallCounty, text, marked):
    notice(county, "10-05", "医保缴费", "请交。", "截止日: '2026-10-29'")
    notice(county, "10-10", "领取米油", "请领。", "截止日: '2026-10-30'")
    notice(county, "10-11", "更正", text)

    said = titles(county, date(2026, 10, 20))

    assert [title.partition("（")[0] for title in said if "日子可能变了" in title] == [marked]


@pytest.mark.parametrize(
    ("decided", "yes", "after"),
    [
        ("仍按 2 元收。", 12, "（同意的没有过半）"),
        ("未获通过，仍按 2 元收。", 30, "（没有通过）"),
        ("同意涨价。免交的提议未通过。", 30, ""),
    ],
)
def test_a_rejected_proposal_is_passed_on_with_its_result(county: SmallCounty, decided, yes, after):
    notice(county, "10-05", "医保缴费", "请交。", "截止日: '2026-10-29'")
    vote = (
        f"会议: 村民代表会议, 日期: '2026-10-18', 应到: '40', 实到: '36', 同意: '{yes}', 反对: '{36 - yes}'"
    )
    county.put(
        "meeting/2026-10-18.yaml",
        "议题: 水价涨到 3 元\n类别: 公益事业\n会议日: '2026-10-18'\n公布日: '2026-10-18'\n主持: 村主任\n"
        f"决议: {decided}\n表决:\n  - {{{vote}, 弃权: '0'}}\n",
    )

    assert titles(county, date(2026, 10, 20))[1] == f"讨论「水价涨到 3 元」{after}"


@pytest.mark.parametrize(
    ("path", "cells"),
    [
        (
            "notice/2026-10-18.yaml",
            "标题: 秘密\n日期: '2026-10-18'\n发布: 村委会\n正文: 秘密\n截止日: 元月六号\n",
        ),
        ("notice/2026-10-18.yaml", "标题: [秘密\n"),
        ("meeting/2026-10-18.yaml", "议题: 秘密\n"),
    ],
)
def test_a_later_document_that_is_held_back_is_told_beside_a_day(county: SmallCounty, path, cells):
    notice(county, "10-05", "医保缴费", "请交。", "截止日: '2026-10-29'")
    county.put(path, cells)
    book = county.book(date(2026, 10, 20))

    said = [line.title for line in week_lines(book) if line.last]
    answer = resource_answers(book, book.items["notice"][0])[0]

    assert said[0] == f"医保缴费（后来的{'通知' if 'notice' in path else '会议记录'}待更正，可能有变）"
    assert len(said) == 2 and "待更正" in said[1]
    assert "待更正" in answer.remarks[0] and "秘密" not in f"{said}{answer}"


def test_a_held_back_notice_casts_no_doubt_on_a_later_one(county: SmallCounty):
    notice(county, "10-15", "秘密", "秘密", "截止日: 元月六号")
    notice(county, "10-18", "医保缴费", "请交。", "截止日: '2026-10-29'")

    assert titles(county, date(2026, 10, 20)) == ["医保缴费", "10 月 15 日的通知待更正，内容请问村里"]


def test_a_call_not_to_come_marks_the_notice_of_that_day(county: SmallCounty):
    notice(county, "10-05", "分红发放通知", "10月30日发。", "截止日: '2026-10-30'")
    notice(county, "10-18", "温馨提示", "银行结账，请大家30日不要来村委会。")

    said = titles(county, date(2026, 10, 20))

    assert "分红发放通知（原文：「10月30日发」）（后来另有通知，日子可能变了）" in said


@pytest.mark.parametrize(
    ("text", "when"),
    [
        ("10月30日上午在村委会发。", "10 月 30 日"),
        ("10月30日前来领。", "10 月 30 日截止"),
        ("即日起至10月30日。", "10 月 30 日截止"),
        ("请来领。", "10 月 30 日截止"),
    ],
)
def test_a_single_payday_is_no_deadline(county: SmallCounty, text, when):
    notice(county, "10-05", "分红发放通知", text, "截止日: '2026-10-30'")

    assert week_lines(county.book(date(2026, 10, 20)))[0].note == when


@pytest.mark.parametrize(
    ("title", "text"),
    [("供水公告", "管道已经提前修好，29号照常供水"), ("紧急通知", "车来不了，慰问品推迟一周再发")],
)
def test_a_day_says_that_a_notice_follows_whatever_its_words_and_that_one_is_quoted(
    county: SmallCounty, title: str, text: str
):
    notice(county, "10-20", "停水通知", "10月29日全天停水。")
    notice(county, "10-21", "领米油", "到村部领。", "截止日: '2026-11-02'")
    notice(county, "10-25", title, f"{text}。")

    assert {
        "停水通知：「10月29日全天停水」（此后还有通知）",
        "领米油（此后还有通知）",
        f"{title}：「{text}」",
    } <= set(titles(county, date(2026, 10, 28)))


def test_a_notice_keeps_its_days_and_its_caution_wherever_it_is_listed(county: SmallCounty):
    notice(county, "10-19", "领米油", "到村部领。", "截止日: '2026-11-02'")
    notice(county, "10-20", "体检", "11月6日空腹到卫生室。")
    notice(county, "10-25", "告知", "体检的人多，请排队。")

    expected = "体检：「11月6日空腹到卫生室」（后来另有通知，日子可能变了）"
    assert expected in titles(county, date(2026, 10, 28))


CHECK_UP = "65岁以上老人2027年1月5日上午空腹到村卫生室体检"


def new_year(county: SmallCounty) -> dict[str, ListLink]:
    """Return, by their titles' first two characters, the lines of a home page built on 29 December."""
    notice(county, "12-22", "停水通知", "因管道维修，12月30日8点至18点一组、二组停水。")
    notice(county, "12-24", "体检通知", f"{CHECK_UP}。12月31日前向组长报名。", "截止日: '2026-12-31'")
    notice(county, "12-26", "更正", "原定12月30日的管道维修改到1月3日，30日照常供水。")
    return {line.title[:2]: line for line in week_lines(county.book(date(2026, 12, 29))) if line.last}


def test_a_correction_stays_into_the_new_year_with_the_notice_that_it_corrects(county: SmallCounty):
    lines = new_year(county)

    assert lines["更正"].last >= max(lines["停水"].last, date(2027, 1, 3))


def test_a_notice_quotes_the_day_after_its_deadline_and_stays_for_it(county: SmallCounty):
    line = new_year(county)["体检"]

    assert CHECK_UP in line.title and line.last == date(2027, 1, 5)


def test_a_correction_of_another_notice_s_day_does_not_mark_the_notice_before_it(county: SmallCounty):
    assert [name for name, line in new_year(county).items() if "日子可能变了" in line.title] == ["停水"]


@pytest.mark.parametrize("more", ["", "截止日: '2026-10-10'"])
@pytest.mark.parametrize("built", [date(2026, 10, 6), date(2026, 10, 28)])
def test_a_cancellation_stays_as_long_as_the_day_that_it_names_no_more(county: SmallCounty, more, built):
    notice(county, "10-01", "体检", "10月30日到卫生室。", more)
    notice(county, "10-05", "告知", "体检取消。")

    lasts = {line.title[:2]: line.last for line in week_lines(county.book(built)) if line.last}

    assert lasts == {"体检": date(2026, 10, 30), "告知": date(2026, 10, 30)}


def test_a_change_to_any_day_of_a_notice_marks_it_and_its_sentences_are_still_quoted(county: SmallCounty):
    days = "一组、二组的老人11月3日上午空腹到卫生室。三组、四组的老人11月4日上午空腹到卫生室"
    notice(county, "10-10", "体检", f"{days}。", "截止日: '2026-10-30'")
    notice(county, "10-15", "告知", "医生来不了，11月3日的取消。")

    assert f"体检（原文：「{days}」）（后来另有通知，日子可能变了）" in titles(county, date(2026, 10, 20))


@pytest.mark.parametrize(("named", "last"), [("12月14日", "2026-12-14"), ("12月15日", "2026-10-30")])
def test_a_passed_deadline_stays_only_for_a_day_within_45_days(county: SmallCounty, named: str, last: str):
    notice(county, "10-10", "招租", f"{named}交房。", "截止日: '2026-10-30'")

    [line] = (one for one in week_lines(county.book(date(2026, 10, 20))) if one.last)

    assert str(line.last) == last and named in line.title


@pytest.mark.parametrize(
    ("text", "is_followed"), [("10月29日停水", False), ("10月31日照常", True), ("设备修好了", True)]
)
def test_a_cancellation_is_not_put_in_doubt_by_a_notice_of_other_days(
    county: SmallCounty, text: str, is_followed: bool
):
    notice(county, "10-26", "体检取消的通知", "原定10月31日的体检取消。")
    notice(county, "10-27", "通知", f"{text}。")

    [title] = (one for one in titles(county, date(2026, 10, 28)) if one.startswith("体检取消"))
    assert title.endswith("）") == is_followed


@pytest.mark.parametrize("follows_a_day", [False, True])
@pytest.mark.parametrize(
    ("text", "last"),
    [
        ("明天上午8点到12点全村停电", 16),
        ("今天下午停电", 15),
        ("明天一组、10月18日二组停电", 18),
        ("10月17日至19日停电", 19),
        ("明天起停电", None),
        ("明天停电，为期十天", None),
        ("明天和下周三停电", None),
        ("明天和25号停电", None),
        ("明天的停电推迟", None),
        ("今天接到电话，电费涨价", None),
        ("请节约用电。10月15日", None),
    ],
)
def test_a_notice_leaves_when_all_its_days_are_read_and_over(county: SmallCounty, text, last, follows_a_day):
    if follows_a_day:
        notice(county, "10-10", "领米油", "请领。", "截止日: '2026-10-29'")
    notice(county, "10-15", "供电", f"{text}。")

    def lasts(day: int) -> list[date | None]:
        return [one.last for one in week_lines(county.book(date(2026, 10, day))) if one.title[:2] == "供电"]

    assert lasts(15) == [date(2026, 10, last or 29)]
    assert len(lasts(20)) == (last is None)


@pytest.mark.parametrize(
    ("decided", "later", "mark"),
    [
        ("老人慰问品改在1月15日发", "", "（此后还开过会）"),
        ("老人慰问品改在12月31日发", "", "（此后还开过会）"),
        ("老人慰问品提前到12月20日发", "", "（此后还开过会）"),
        ("老人慰问品改在1月15日发", "请留意", "（此后还有通知，也开过会）"),
        ("老人慰问品改在1月15日发", "体检请排队", "（后来另有通知，日子可能变了）（此后还开过会）"),
        ("原定12月31日的改在1月15日", "", "（后来又开过会，可能改了或取消了）"),
        ("原定年底的改在1月15日", "", "（后来又开过会，可能改了或取消了）"),
        ("慰问品的发放时间调整", "", "（此后还开过会）"),
        ("收支计划跟着调整", "", ""),
        ("每人一袋米", "", ""),
    ],
)
def test_a_meeting_that_moves_some_day_is_only_named_beside_the_others(
    county: SmallCounty, decided: str, later: str, mark: str
):
    notice(county, "12-12", "免费体检", "请空腹。", "截止日: '2026-12-31'")
    if later:
        notice(county, "12-15", "告知", f"{later}。")
    vote = "会议: 村民代表会议, 日期: '2026-12-18', 应到: '30', 实到: '28', 同意: '28', 反对: '0', 弃权: '0'"
    county.put(
        "meeting/2026-12-18.yaml",
        "议题: 年底慰问\n类别: 公益事业\n会议日: '2026-12-18'\n公布日: '2026-12-18'\n主持: 村主任\n"
        f"决议: {decided}。\n表决:\n  - {{{vote}}}\n",
    )

    assert f"免费体检{mark}" in titles(county, date(2026, 12, 29))

"""The calendar: what hangs, what is owed, what comes; and the same as a file for phones."""

from __future__ import annotations

from datetime import date

from generator.check.calendar.obligations import coming_of
from generator.render.village.calendar_page import calendar_file, calendar_view, dates_file
from tests.support.pages.drawing import SmallCounty, page_at
from tests.support.pages.parsing import Parsed
from tests.support.sample import AS_OF


def test_a_displayed_record_is_listed_with_the_day_it_comes_down(books):
    view = calendar_view(books["qingshi"])

    assert ("2026年9月 财务收支", "公示至10月27日") in {
        (line.title, line.chip.text) for line in view.on_display if line.chip
    }


def test_the_calendar_is_in_the_order_of_its_days(books):
    view = calendar_view(books["qingshi"])

    for lines in (view.on_display, view.coming):
        days = [line.day for line in lines]
        assert len(set(days)) > 1
        assert days == sorted(days)


def test_an_overdue_record_is_owed_and_not_to_come(books):
    view = calendar_view(books["zhuyuan"])

    assert "2026年9月 财务收支" in [line.title for line in view.open]
    assert "2026年9月 财务收支" not in [line.title for line in view.coming]


def test_only_a_verified_rule_makes_a_day_binding(books):
    village = {line.title: line.note for line in calendar_view(books["qingshi"]).coming}
    community = {line.title: line.note for line in calendar_view(books["hexin"]).coming}

    assert village["2026年10月 财务收支"] == "应在2026年11月15日前公开（《重庆市实施办法》第三十条）"
    assert community["2026年10月 财务收支"] == "建议在2026年11月15日前公开"


def test_the_calendar_ends_with_the_year_and_never_repeats_a_period(books):
    book = books["qingshi"]
    coming = coming_of(book.village, book.config, AS_OF)

    assert all(AS_OF <= coming.period.end <= date(2026, 12, 31) for coming in coming)
    assert len({(coming.item.name, coming.period) for coming in coming}) == len(coming)


def test_a_nil_declaration_is_shown(books):
    assert "2026年2月 财务收支" in [line.title for line in calendar_view(books["shiqiao"]).nil]


def test_the_file_is_what_calendars_read(books):
    text = calendar_file(books["zhuyuan"]).content.decode("utf-8")
    lines = text.split("\r\n")

    assert (lines[0], lines[-2], lines[-1]) == ("BEGIN:VCALENDAR", "END:VCALENDAR", "")
    assert text.count("BEGIN:VEVENT") == text.count("END:VEVENT") == text.count("DTSTAMP:") > 1
    assert "UID:zhuyuan-finance-2026-09@999901202000" in lines
    assert "DTSTART;VALUE=DATE:20261015" in lines
    assert max(len(line.encode("utf-8")) for line in lines) <= 75


def summaries_of(book) -> list[str]:
    lines = dates_file(book).content.decode().replace("\r\n ", "").split("\r\n")
    return [line.removeprefix("SUMMARY:") for line in lines if line.startswith("SUMMARY:")]


def test_the_villagers_file_has_their_dates_and_no_deadline_for_clerks(books):
    summaries = summaries_of(books["qingshi"])

    assert "青石村 发分红，每份 50 元（10月25日起）" in summaries
    assert "青石村 核对高龄津贴名单（10月29日截止）" in summaries
    assert "应公开" not in "".join(summaries)


def test_the_page_says_nothing_that_another_day_makes_untrue(sites):
    text = Parsed(page_at(sites["qingshi"], "calendar/").content).text

    assert "最晚哪一天公开" in text
    assert "应在2026年11月15日前公开" in text
    assert not [word for word in ("没有。", "未到期", "正在", "现在", "接下来") if word in text]


def test_an_ended_month_is_to_come_until_its_deadline_has_passed(county: SmallCounty):
    county.put("finance/2026-08.csv", "日期,摘要,收入,支出,结余\n2026-08-01,上月结转,,,500\n")

    for day, expected in ((15, [True, False]), (16, [False, True])):
        view = calendar_view(county.book(date(2026, 10, day)))
        sections = ([line.title for line in lines] for lines in (view.coming, view.open))
        assert ["2026年9月 财务收支" in titles for titles in sections] == expected

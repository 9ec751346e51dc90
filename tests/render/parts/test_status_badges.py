"""States: words that do not change from one day to the next."""

from __future__ import annotations

from datetime import date

import pytest

from generator.core.values.resource import ONLINE
from generator.render.parts.status_badges import note_of
from generator.render.village.item_page import item_view
from generator.render.village.period.sign_off_lines import sign_off_lines
from tests.support.pages.drawing import SmallCounty, ledger
from tests.support.pages.posted_list import LIST, POSTED

MONTH = ledger("1,期初,村委会,银行,期初,,,1000.00")
LINE = "财务收支,2026-09,1,{},报账员,监委会,2026-10-09,{},{},公开栏,"
IN_TIME = LINE.format("公开", "2026-10-12", "2026-10-27")
LATE = LINE.format("公开", "2026-10-18", "2026-11-02")
SHORT = LINE.format("公开", "2026-10-12", "2026-10-15")
DUE = "应在2026年10月15日前公开"


@pytest.mark.parametrize(
    ("content", "register", "today", "text", "tone", "note"),
    [
        (MONTH, IN_TIME, "2026-10-20", "公示至10月27日", "ok", "2026年10月12日张贴"),
        (MONTH, LATE, "2026-11-09", "迟 3 天公开", "late", "2026年10月18日张贴"),
        (MONTH, SHORT, "2026-11-09", "公示不足 15 天", "late", "2026年10月12日张贴"),
        ("", "", "2026-10-15", "还没公开", "due", DUE),
        ("", "", "2026-10-16", "逾期", "late", DUE),
    ],
)
def test_a_period_says_how_it_stands(county: SmallCounty, content, register, today, text, tone, note):
    if content:
        county.put("finance/2026-09.csv", content)
    if register:
        county.register(register)
    village_data = county.book(date.fromisoformat(today))
    (line,) = [
        x
        for x in item_view(village_data, village_data.latest_item("finance")).lines
        if x.title == "2026年9月 财务收支"
    ]

    assert (line.chip.text, line.chip.tone, line.note) == (text, tone, note)


@pytest.mark.parametrize(
    ("stem", "place", "has_end"),
    [
        ("2026Q3--elderly", ONLINE, True),
        ("2026Q3--recovered--elderly", ONLINE, False),
        ("2026Q3--recovered--elderly", "公开栏", True),
    ],
)
def test_totals_have_no_last_day_online(county: SmallCounty, stem: str, place: str, has_end: bool):
    county.put_private(f"subsidy/{stem}.csv", LIST)
    county.register(POSTED.replace("2026Q3--elderly", stem).replace("公开栏", place))
    village_data = county.book(date(2026, 10, 20))
    (resource,) = village_data.items["subsidy"]

    lines = (*sign_off_lines(village_data, resource), note_of(village_data.obligations[resource.path]))

    assert ("10月29日" in "".join(lines)) is has_end

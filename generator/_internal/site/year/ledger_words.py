"""The words of a ledger that pages know: each category's icon and words, meetings and hospitality."""

from __future__ import annotations

import re
from functools import cache

from generator._internal.checks.books.minutes.meetings import REFUSAL
from generator._internal.checks.books.negation import accomplished

# 付 is a surname too, and 保洁 could be a given name.
PAYS_A_JOB = re.compile("^付(?=保洁[员费工人]|保安[员费])")
MEETING = re.compile(
    "会议(?![室厅桌椅费])|两委会|村委会(?:研究|讨论|决定)|大会|代表会|议事会|理事会|开会|四议"
)
MEETING_HELD = accomplished(
    f"(?:{MEETING.pattern})(?![^，,；;。]*(?:{REFUSAL.pattern}|(?:[未没]有?(?:来得及)?|来不及|待)召?开))"
)
HOSPITALITY_WORDS = ("招待", "接待", "宴请", "餐", "饭", "烟", "酒")
HOSPITALITY = re.compile("|".join(HOSPITALITY_WORDS))
_CATEGORIES_BY_ICON = {
    "bell": ("会议学习",),
    "bolt": ("水电费",),
    "book": ("期初", "上月结转", "上年结转"),
    "broom": ("环境卫生",),
    "care": ("社会捐赠", "公益事业", "单位捐赠", "居民捐赠", "困难帮扶"),
    "chart": ("投资收益", "收益返还"),
    "coin": ("利息",),
    "field": ("发包收入",),
    "fix": ("维修养护",),
    "gift": ("福利慰问",),
    "gov": ("财政补助", "财政配比"),
    "leaf": ("经营收入",),
    "paper": ("办公费", "管理费"),
    "people": ("干部报酬",),
    "road": ("工程建设",),
    "shop": ("租赁收入",),
    "work": ("误工补贴",),
}
_ICONS = {category: icon for icon, categories in _CATEGORIES_BY_ICON.items() for category in categories}
# How a summary says what a category's name does not spell out.
_WRITTEN = {
    "误工补贴": "误工",
    "干部报酬": "干部(?:报酬|工资)",
    "水电费": "水电费|[水电]费",
    "维修养护": "维修|养护",
    "租赁收入": "租金|房租",
    "发包收入": "承包[费款金]",
    "社会捐赠": "捐[款赠]",
}
_PROJECT_ICONS = (
    (("灯", "电"), "bolt"),
    (("水", "渠", "塘", "堤", "饮"), "drop"),
    (("坡道",), "ramp"),
    (("路", "桥"), "road"),
)


def icon_of(category: str) -> str:
    """Return the name of a category's icon; a county's own category gets that of "others"."""
    return _ICONS.get(category, "dots")


@cache
def words_of(category: str) -> re.Pattern[str]:
    """Return what finds a category in an entry's summary: its usual words, or else its name."""
    return re.compile(_WRITTEN.get(category) or re.escape(category))


def project_icon(name: str) -> str:
    """Return the icon that a project's name suggests."""
    return next((icon for words, icon in _PROJECT_ICONS if any(word in name for word in words)), "work")

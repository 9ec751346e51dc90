"""Reads the footer of a table: who prepared and reviewed it, and when and where it was posted."""

from __future__ import annotations

import re
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.date_parser import read_day
from generator.read.formats.cells.normalise_label import normalise_label

_PREPARED = "制表人|制表|填表人|编制人|编制|报账员|会计|出纳|文书|经办人"
_REVIEWED = "村务监督委员会主任|村务监督委员会|监委会主任|监委会|审核人|审核|复核人|复核"
_POSTED = (
    "公示起止时间|公示起止日期|公示起止|公示时间|公示日期|公示期限|公示期|公开日期|公开时间|张贴时间|张贴日期"
)
_PLACE = "公示地点|公开地点|张贴地点"
_REVIEWED_ON = "审核日期|审核时间"
_OTHER_LABELS = (
    "监督电话|举报电话|监督举报电话|咨询电话|联系电话|村党支部书记|村党组织书记|支部书记|书记|村委会主任|村主任|主任|"
    "负责人|单位负责人|统计负责人|民主理财小组|理财小组|审批人|审批|签字|盖章|公章|报出日期|填报日期|填表日期|制表日期|"
    "打印日期|日期|证明人|经手人|村民代表|组长"
)
_LABEL = lazy_regex(
    rf"(?P<reviewed_on>{_REVIEWED_ON})|(?P<posted>{_POSTED})|(?P<place>{_PLACE})|(?P<other>{_OTHER_LABELS})"
    rf"|(?P<reviewed>{_REVIEWED})|(?P<prepared>{_PREPARED})"
)
_LABELLED = lazy_regex(rf"(?:{_LABEL.pattern})(?:\([^()]*\))?:")
# Job titles and bodies that sign a table, such as the accountant. Only a full match is kept, because any
# other text may be a person's name.
_OFFICE = lazy_regex(
    r"(?:[\u4e00-\u9fff]{1,6}(?:村|社区|镇|乡|街道))?(?:村|社区|镇|乡|街道|驻村)?"
    r"(?:报账员|会计|出纳|文书|文书员|民政专干|民政员|专干|农经员|农经站|财政所|经管站|代理记账中心|三资(?:管理|代理|服务)中心"
    r"|(?:村务|居务)?监督委员会|监委会|监督小组|(?:村民|居民)委员会|村委会|居委会|(?:党)?支部|党总支|党委"
    r"|(?:民主)?理财小组|民主监督小组|(?:股份)?经济合作社|监事会|理事会)(?:主任|组长|书记)?"
)
_CELL_END = "\t"
# What may follow a signer: "(seal)", "(signature)" or a date.
_SIGNED_ON = lazy_regex(r"[,;]?(?:\((?:[盖公签]章|签[字名])\))?(?:[0-9]{1,4}[年月./-][0-9年月日./-]+)?$")
_TO = lazy_regex(r"[-—–~至到]+")


class Footer(NamedTuple):
    """The values of a footer that go into the publication register. Signers are job titles, never names."""

    prepared_by: str = ""
    reviewed_by: str = ""
    reviewed_on: date | None = None
    posted_from: date | None = None
    posted_to: date | None = None
    location: str = ""

    def over(self, other: Footer) -> Footer:
        """Return this footer with its empty values taken from ``other``."""
        return Footer(
            self.prepared_by or other.prepared_by,
            self.reviewed_by or other.reviewed_by,
            self.reviewed_on or other.reviewed_on,
            self.posted_from or other.posted_from,
            self.posted_to or other.posted_to,
            self.location or other.location,
        )


def is_footer(text: str) -> bool:
    """Return whether a cell begins with a footer label and a colon."""
    return _LABELLED.match(normalise_label(text)) is not None


def read_footer(texts: Sequence[str], year: int | None) -> Footer:
    """Return the footer in the cells of one row; ``year`` completes dates without a year."""
    words = _CELL_END.join(map(normalise_label, texts)).replace(f"{_CELL_END}:", ":")
    matches = list(_LABELLED.finditer(words))
    footer = Footer()
    for number, match in enumerate(matches):
        end = matches[number + 1].start() if number + 1 < len(matches) else len(words)
        footer = _with_value(footer, match, words[match.end() : end].strip(f",，;；。{_CELL_END}"), year)
    return footer


def _with_value(footer: Footer, match: re.Match[str], value: str, year: int | None) -> Footer:
    label = re.split(r"[(:]", match[0])[0]
    # Take the signer from the first cell only, and strip a trailing date or "(seal)".
    signer = _SIGNED_ON.sub("", value.partition(_CELL_END)[0])
    value = value.replace(_CELL_END, "")
    if match["prepared"]:
        return footer._replace(prepared_by=footer.prepared_by or _office(label, signer))
    if match["reviewed"]:
        if label.startswith(("村务监督委员会", "监委会")):
            return footer._replace(reviewed_by=footer.reviewed_by or "村务监督委员会")
        return footer._replace(reviewed_by=footer.reviewed_by or _office(label, signer))
    if match["reviewed_on"]:
        return footer._replace(reviewed_on=_day(value, year))
    if match["place"]:
        return footer._replace(location=value[:40])
    if match["posted"]:
        start, end = _posting_days(value, year)
        return footer._replace(posted_from=start, posted_to=end)
    return footer


def _posting_days(text: str, year: int | None) -> tuple[date | None, date | None]:
    """Parse a date range. Every dash is tried as the separator, because the dates may contain dashes too."""
    spans = []
    for separator in _TO.finditer(text):
        start = _day(text[: separator.start()], year)
        spans.append((start, _day(text[separator.end() :], start.year if start else year)))
    spans.insert(0, (_day(text, year), None))
    # Prefer a range with both dates, then the first that has one.
    return next((span for span in spans if all(span)), max(spans, key=any))


def is_preparer_label(role: str) -> bool:
    """Return whether a role is only a footer's label, such as 制表人 (prepared by), and no job title."""
    return role in _PREPARED.split("|") and not _OFFICE.fullmatch(role)


def _office(label: str, value: str) -> str:
    """Return the signer's job title: ``value`` if it is one, else the label; "" if ``value`` is empty.

    A person's name is never returned.
    """
    if _OFFICE.fullmatch(value):
        return value
    signer = label if _OFFICE.fullmatch(label) else f"{label.removesuffix('人')}人"
    return signer if value else ""


def _day(text: str, year: int | None) -> date | None:
    try:
        return read_day(text, year)
    except ValueError:
        return None

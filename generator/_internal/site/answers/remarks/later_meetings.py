"""Finds the meetings that took up a decision's matter again, and so may have changed it."""

from __future__ import annotations

import re
from collections.abc import Iterator

from generator._internal.checks.elections.quorum import SHORT_VOTES
from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.remarks.later_notices import (
    days_in,
    document_text,
    notice_title,
    subject_words,
)
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.parts.number_text import day
from generator._internal.site.village_data import VillageData

_MEETING = "meeting"
_CHANGE = re.compile(
    "撤[销回]|取消|[废停终中]止|作废|暂[停缓]|不再|不.了|改[为成由按到]|更改|变更|修[改订]|调[整高低]|追加|重新|收回|解除|推迟|延期"
)
_CITED = re.compile(r"(?:项目|合同) ?[A-Z]*\d+-\d+")
_GROUP = re.compile(r"[一二三四五六七八九十]+组")
# What any meeting may be about.
_COMMON = re.compile(
    "项目|工程|方案|计划|建设|集体|资金|标准|人员|问题|同意|决[定议]|会议|讨论|审议|通过|怎么|[和及与]"
)


def later_meetings(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the later meetings on the matter of a document that was voted on, the oldest first."""
    item = resource.item
    is_voted = item.layout != "election" and any(part.name_of("yes") for part in item.parts.values())
    if not is_voted or resource.path not in village_data.tables:
        return []
    return village_data.once(_on_its_matter, resource)


def meeting_notes(village_data: VillageData, resource: Resource) -> list[str]:
    """Return the words that stand below a decision's title in a list, if it may not hold."""
    notes = [_("后来又开过会，决定可能变了")] if later_meetings(village_data, resource) else []
    if resource.path in village_data.tables and any(one.code in SHORT_VOTES for one in resource.findings):
        notes.insert(0, _("有表决的人数或票数不够"))
    return notes


def meeting_remarks(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark that names the ``later_meetings``."""
    named = [
        day(one.period.start)
        if names_somebody(title := notice_title(one))
        else _("{day}「{title}」").format(day=day(one.period.start), title=title)
        for one in later_meetings(village_data, resource)
    ]
    if named:
        yield _("后来又开过会，这个决定可能变了：{meetings}。").format(meetings=some_of(named))


def _on_its_matter(village_data: VillageData, resource: Resource) -> list[Resource]:
    held = resource.period.end
    words = subject_words(_COMMON.sub(" ", notice_title(resource).replace(village_data.village.name, " ")))
    cited = _citations(document_text(resource))
    groups = set(_GROUP.findall(notice_title(resource)))
    found = []
    for later in village_data.items.get(_MEETING, ()):
        if later.period.start <= held or later.path not in village_data.tables:
            continue
        text = document_text(later)
        named = set(_GROUP.findall(text))
        is_elsewhere = groups and named and not groups & named
        shared = 0 if is_elsewhere else sum(word in text for word in words)
        is_same = 0 < shared == len(words) and resource.item.name == _MEETING
        is_cited = bool(cited & _citations(text))
        is_touched = shared or (held.month, held.day) in days_in(text)
        if is_same or is_cited or (is_touched and _CHANGE.search(text)):
            found.append(later)
    return found


def _citations(text: str) -> set[str]:
    return {found.replace(" ", "") for found in _CITED.findall(text)}

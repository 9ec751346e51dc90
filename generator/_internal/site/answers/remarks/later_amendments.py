"""Finds the later notices and meetings that speak of a change in officers, in a budget or in a standard."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date

from generator._internal.messages import _
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import Rows
from generator._internal.site.answers.remarks.later_notices import issued
from generator._internal.site.answers.remarks.notices import (
    CHANGE,
    dated_title,
    decided_on,
    held_documents,
    held_remarks,
)
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.village_data import VillageData

_BUDGET = "finance_plan"
_LEAVING = re.compile(
    "辞[职去任]|罢免|[补改]选|免[职去]|[停撤离]职|职务.{0,2}终止|终止.{0,12}职务|不再担任|[接卸]任"
)
_AMENDING = re.compile(f"{CHANGE.pattern}|追加|调[增减]|提[高标]|降低|停发")
_OF_BUDGET = "(?:收支|财务|年度|年初|[今全本]年的?)(?:计划|预算)"
_OF_OFFICERS = "两委|班子|村干部|村委会成员"
_POSTS = {"主任": "村长", "书记": "支书"}


def amendments(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the documents that may change a record, the newest first."""
    return [one for one, _word in _found(village_data, resource, None)]


def amendment_remarks(
    village_data: VillageData, resource: Resource, rows: Rows | None = None
) -> Iterator[str]:
    """Yield a remark that names the ``amendments`` of a record or of its ``rows``, and one on held ones."""
    if found := _found(village_data, resource, rows):
        wording = (
            _("{records}说到「{word}」，任职的人可能已经变了。")
            if _has_officers(resource)
            else _("{records}说到「{word}」，这里的数可能已经变了。")
        )
        officers = _words(resource, None, "post", "candidate", "lead")
        officers = list(set(officers).difference(_words(resource, None, "post")))
        names = [dated_title(village_data, one, officers) for one, _word in reversed(found)]
        words = dict.fromkeys(word for _one, word in reversed(found))
        yield wording.format(records=some_of(names), word=some_of(list(words)))
    if (held := village_data.once(held_documents)) and (span := _open_to_change(village_data, resource)):
        yield from held_remarks([one for one in held if span[0] < one.period.start <= span[1]])


def _has_officers(resource: Resource) -> bool:
    return any(part.name_of("post") for part in resource.item.parts.values())


def _is_standard(resource: Resource) -> bool:
    return resource.item.entitlement is not None and not resource.item.is_document


def _open_to_change(village_data: VillageData, resource: Resource) -> tuple[date, date] | None:
    """Return after which day and until which a document may amend a record; None if none may."""
    item = resource.item
    is_amended = _has_officers(resource) or _is_standard(resource) or item.name == _BUDGET
    if not is_amended or resource.path not in village_data.tables:
        return None
    first = decided_on(resource) if item.is_document else resource.period.start
    return first, resource.period.end if item.name == _BUDGET else date.max


def _found(village_data: VillageData, resource: Resource, rows: Rows | None) -> list[tuple[Resource, str]]:
    if (span := _open_to_change(village_data, resource)) is None:
        return []
    (first, last), has_officers, is_standard = span, _has_officers(resource), _is_standard(resource)
    change = _LEAVING if has_officers else _AMENDING
    later = [
        (one, word[0])
        for one in village_data.once(issued)
        if first < one.posted <= last and (word := change.search(one.text))
    ]
    if not later:
        return []
    if has_officers:
        subjects = [_OF_OFFICERS, *map(re.escape, _words(resource, rows, "post", "candidate", "lead"))]
        subjects += [other for post, other in _POSTS.items() if post in subjects]
    else:
        subjects = list(map(re.escape, _words(resource, rows, "lead"))) if is_standard else [_OF_BUDGET]
    # 主任 does not stand in 副主任, nor 一组组长 in 十一组组长.
    about = re.compile(f"(?<![副十])(?:{'|'.join(subjects)})")
    return [(one.resource, word) for one, word in later if subjects and about.search(one.text)]


def _words(resource: Resource, rows: Rows | None, *roles: str) -> list[str]:
    """Return what ``rows`` have in these roles; unless they have the first, what the whole record has."""
    if rows is not None and rows.schema.name_of(roles[0]):
        names = filter(None, map(rows.schema.name_of, roles))
        return [cell for name in names for cell in rows.cells(name) if cell]
    tables = [one for one in (resource.table, *resource.parts.values()) if one.schema.name_of(roles[0])]
    columns = (one.texts.get(one.schema.name_of(role) or "", ()) for one in tables for role in roles)
    return [cell for column in columns for cell in column if cell]

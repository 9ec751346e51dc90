"""Finds the later notices and meetings that speak of a change in officers, a budget, a standard or a row."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date

from generator._internal.checks.books.wording import (
    are_apart,
    citations_in,
    is_description,
    is_lasting,
    matter_of,
    party_of,
    plain,
)
from generator._internal.messages import _
from generator._internal.model.answer_rule import AnswerRule
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import Rows
from generator._internal.site.answers.named_persons import names_somebody
from generator._internal.site.answers.post_names import names_of, tells_of_pay
from generator._internal.site.answers.remarks.later_notices import Issued, issued
from generator._internal.site.answers.remarks.notices import (
    CHANGE,
    dated_title,
    decided_on,
    document_text,
    held_documents,
    held_remarks,
    notice_title,
    sentences_of,
)
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.answers.running_figures import table_day
from generator._internal.site.parts.synonyms import in_plain_words
from generator._internal.site.village_data import VillageData

_BUDGET = "finance_plan"
_LEAVING = re.compile(
    "辞[职去任]|罢免|[补改]选|免[职去]|[停撤离]职|职务.{0,2}终止|终止.{0,12}职务|不再担任|[接卸]任"
)
_AMENDING = re.compile(f"{CHANGE.pattern}|追加|调[增减]|提[高标]|降低|停发")
_OF_BUDGET = "(?:收支|财务|年度|年初|[今全本]年的?)(?:计划|预算)"
_OF_OFFICERS = "两委|班子|村干部|村委会成员"
_POSTS = {"主任": "村长", "书记": "支书"}
_ENDING = re.compile(f"{_AMENDING.pattern}|解[除聘]|[终中停]止|收回|停[工建]|变更|减[为到免]|辞退")
# Any notice may send people to the 会计.
_OF_PAY = re.compile(f"{_ENDING.pattern}|工资|报酬|待遇|薪|绩效|每[月年天].{{0,8}}元")
_TENANT = "承包方"


def amendments(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the documents that may change a record, the newest first."""
    found = [one for one, _word in _found(village_data, resource, None)]
    return found + [one for one, _rows in _ending_things(village_data, resource)]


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


def row_remarks(village_data: VillageData, resource: Resource, rule: AnswerRule, rows: Rows) -> Iterator[str]:
    """Yield a remark on the documents since a table's day that speak of the things or the post of ``rows``.

    An answer on many things names only those that have a word of change.
    """
    item, lead = resource.item, rows.schema.name_of("lead")
    if not lead or item.is_private or rule.sentences[0].rows.part:
        return
    if item.things is not None and not rule.each:
        found = _ending_things(village_data, resource)
    elif item.things is not None:
        found = village_data.once(_on_things, resource)
    else:
        found = village_data.once(_on_posts, resource) if rule.each and tells_of_pay(item, rule) else []
    if not found:
        return
    names = dict(zip(rows.cells(item.things.key if item.things else lead), rows.cells(lead), strict=True))
    if own := [(one, keys) for one, keys in reversed(found) if not keys.isdisjoint(names)]:
        words = dict.fromkeys(
            name if name and not names_somebody(name) else key
            for key, name in names.items()
            if any(key in keys for _one, keys in own)
        )
        yield _("{records}说到{names}，这里的情况可能已经变了。").format(
            records=some_of([dated_title(village_data, one) for one, _keys in own]),
            names=some_of([_("「{label}」").format(label=word) for word in words]),
        )


def _since(village_data: VillageData, resource: Resource) -> list[Issued]:
    if resource.path not in village_data.tables or not (documents := village_data.once(issued)):
        return []
    first = village_data.once(table_day, resource).day
    return [one for one in documents if one.posted > first]


def _is_newest(village_data: VillageData, resource: Resource) -> bool:
    later = (one for one in village_data.items.get(resource.item.name, ()) if one.period > resource.period)
    return not any(not one.is_held_back and village_data.has_come(one.period.start) for one in later)


def _ending_things(village_data: VillageData, resource: Resource) -> list[tuple[Resource, set[str]]]:
    """Return those of ``_on_things`` that have a word of change; none if there is a newer table."""
    if resource.item.things is None or not _is_newest(village_data, resource):
        return []
    return [one for one in village_data.once(_on_things, resource) if _ENDING.search(document_text(one[0]))]


def _on_things(village_data: VillageData, resource: Resource) -> list[tuple[Resource, set[str]]]:
    """Return the later documents, the newest first, with the keys of the things that they cite or name."""
    things, later = resource.item.things, _since(village_data, resource)
    if things is None or not later or resource.item.is_private:
        return []
    table, is_newest = village_data.tables[resource.path], _is_newest(village_data, resource)
    keys = table.texts[things.key]
    names = dict(zip(keys, table.texts.get(table.schema.name_of("lead") or "", ()), strict=False))
    # Two characters of a longer name, or a party that is only described, may be about anything.
    words = [(key, plain(name)) for key, name in names.items() if len(name) > 1]
    words += [(key, matter) for key, name in names.items() if len(matter := matter_of(name)) > 2]
    tenants = zip(keys, table.texts.get(_TENANT, ()), strict=False)
    words += [(key, party_of(one)) for key, one in tenants if len(one) > 2 and not is_description(one)]
    # A number without a year may since have gone to another thing.
    numbers = [key for key in keys if key and things.cited and (is_newest or is_lasting(key))]
    found = []
    for one in later:
        text = plain(one.text)
        cited = {key for key in numbers if key in one.text and _cites(one.text, things.cited, key)}
        told = {names.get(key) for key in cited}
        named = {key for key, word in words if word in text and not are_apart(names.get(key, ""), text)}
        if own := cited | {key for key in named if names.get(key) not in told}:
            found.append((one.resource, own))
    return found


def _cites(text: str, word: str, key: str) -> bool:
    """Return whether ``text`` has 「（合同 2022-03）」, 合同编号 2022-03 or 2022-03 号合同."""
    kind, number = re.escape(word), rf"(?<![A-Za-z\d-]){re.escape(key)}(?![A-Za-z\d-])"
    written = f"{kind}(?:编?号)?[ ：:（(]*{number}|{number} ?号?{kind}"
    return (word, key) in citations_in(text, (word,)) or re.search(written, text) is not None


def _on_posts(village_data: VillageData, resource: Resource) -> list[tuple[Resource, set[str]]]:
    """Return the later documents, the newest first, with the posts in their sentences on pay or a change."""
    posts = set(resource.table.texts.get(resource.item.schema.name_of("lead") or "", ()))
    found = []
    for one in _since(village_data, resource):
        text = village_data.once(_on_pay, one.resource)
        if own := {post for post in posts if text and _names_post(text, post)}:
            found.append((one.resource, own))
    return found


def _on_pay(_village_data: VillageData, document: Resource) -> str:
    return in_plain_words(
        "。".join(filter(_OF_PAY.search, (notice_title(document), *sentences_of(document))))
    )


def _names_post(text: str, post: str) -> bool:
    names = (name for name in names_of(post) if len(name) > 1 and name in text)
    return any(re.search(f"(?<![副十]){re.escape(name)}", text) for name in names)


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

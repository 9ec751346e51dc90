"""Says that a later vote may have changed who holds a post."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import AnswerRule
from generator._internal.model.resource import Resource
from generator._internal.site.village_data import VillageData

_ELECTION, _ROSTER = "election", "roster"
_FAILED_RECALL = "罢免未通过"


def later_votes(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark on the newest vote since an election or a roster."""
    item = resource.item
    name = item.name if item.layout == _ELECTION else _ELECTION if item.name == _ROSTER else ""
    votes = village_data.items.get(name, ())
    if later := [one for one in votes if one.period.start > resource.period.end and _changes(one)]:
        yield _("在这以后还有 {records}的记录，任职的人可能已经变了。").format(records=record_name(later[-1]))


def record_name(resource: Resource) -> str:
    """Return the period of a record; of a vote, with its kind, since a by-election is not the election."""
    name = resource.table.schema.name_of("kind") if resource.item.layout == _ELECTION else None
    kind = (
        next(iter(resource.table.values.get(name, ())), None) if name and not resource.is_held_back else None
    )
    if not kind:
        return resource.period.title
    return _("{period} {what}").format(period=resource.period.title, what=translate_term(kind))


def is_overtaken(village_data: VillageData, resource: Resource, rule: AnswerRule) -> bool:
    """Return whether a later vote may have changed who holds the posts of those whom ``rule`` lists."""
    if resource.item.layout != _ELECTION or rule.lines is None:
        return False
    rows = rule.lines.rows
    column = resource.item.parts[rows.part].name_of("post") if rows.part else None
    posts = rows.where.get(column or "", ())
    later = (one for one in village_data.items[resource.item.name] if one.period > resource.period)
    return any(_changes(one) and (not posts or _may_concern(one, posts)) for one in later)


def _may_concern(vote: Resource, posts: Sequence[str]) -> bool:
    own = _cells(vote, "post")
    return vote.is_held_back or not own or any(post in str(cell) for cell in own for post in posts)


def _cells(vote: Resource, role: str) -> set[object]:
    return {
        cell for one in vote.parts.values() for cell in one.values.get(one.schema.name_of(role) or "", ())
    }


def _changes(vote: Resource) -> bool:
    return vote.is_held_back or _cells(vote, "outcome") != {_FAILED_RECALL}

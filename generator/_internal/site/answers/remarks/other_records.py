"""Says that an answer rests on one record of several, and what the others have that it lacks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date

from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import SPAN, AnswerRule
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import number
from generator._internal.site.answers.time_spans import events_of_year, files_of, series_of
from generator._internal.site.parts.number_text import day
from generator._internal.site.village.thing_finder import Entry
from generator._internal.site.village.thing_states import state_of
from generator._internal.site.village_data import VillageData

_ELECTION, _ROSTER = "election", "roster"
_FAILED_RECALL = "罢免未通过"
_MOST_NAMED = 4


def other_records(village_data: VillageData, resource: Resource, rule: AnswerRule) -> Iterator[str]:
    """Yield remarks on the records that an answer of ``rule`` does not count."""
    item = resource.item
    if item.entitlement is not None and rule.figure == f"{{{item.entitlement.rate}}}":
        yield from _paid_in_the_same_year(village_data, resource)
    if item.is_private:
        yield from other_lists(village_data, resource)
    elif item.layout == _ELECTION:
        yield from _other_votes(village_data, resource)
    elif item.name == _ROSTER:
        votes = village_data.items.get(_ELECTION, ())
        yield from _since([one for one in votes if one.period.start > resource.period.end and _changes(one)])
    elif item.cadence == "event":
        # A sentence that places its own day, as a meeting's does, tells of one occasion and of no whole.
        if f"{{{SPAN}}}" not in rule.sentences[0].say:
            told = {resource.path, *(one.path for one in events_of_year(village_data, resource))}
            if others := [one for one in series_of(village_data, resource) if one.path not in told]:
                days = some_of([one.as_part(one.period.title) for one in others])
                yield _("另有 {records}的记录，没有算在里面。").format(records=days)
    elif not rule.each and (rule.time == "to_date" or item.things is not None):
        yield from _dropped(village_data, resource, rule)


def _paid_in_the_same_year(village_data: VillageData, resource: Resource) -> Iterator[str]:
    """Yield a remark on each plan for another period's earnings whose shares are paid in the same year."""
    if (paid := _payday(resource)) is None:
        return
    for other in village_data.items[resource.item.name]:
        if other.period == resource.period or other.path not in village_data.tables:
            continue
        if (rule := other.item.entitlement) and (when := _payday(other)) and when.year == paid.year:
            table = other.table
            if rate := table.values[rule.rate][0]:
                wording = _(
                    "{period}的收益另有一份方案，{entity}每份分 {rate}，从 {day}起发放，没有算在里面。"
                )
                yield wording.format(
                    period=other.period.title,
                    entity=translate_term(table.texts.get(table.schema.name_of("entity") or "", ("",))[0]),
                    rate=number(rate, table.schema.field_named(rule.rate).unit).text,
                    day=day(when),
                )


def _payday(plan: Resource) -> date | None:
    rule = plan.item.entitlement
    if rule is None or not rule.per_share or not plan.item.is_document:
        return None
    return next((one for one in plan.table.values.get(rule.paid, ()) if isinstance(one, date)), None)


def other_lists(village_data: VillageData, resource: Resource) -> tuple[str, ...]:
    """Return a remark on the year's other periods that have a list of the same scheme, without their sums."""
    period = resource.period
    lists = series_of(village_data, resource) if resource.item.period_kind is not None else ()
    others = sorted({one.period for one in lists if one.period.end.year == period.end.year} - {period})
    wording = _("同一年另有 {periods}的名单，没有算在里面。")
    return (wording.format(periods=some_of([one.title for one in others])),) if others else ()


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


def _other_votes(village_data: VillageData, resource: Resource) -> Iterator[str]:
    others = [one for one in village_data.items[resource.item.name] if one.path != resource.path]
    later = [one for one in others if one.period > resource.period and _changes(one)]
    yield from _since(later)
    paths = {one.path for one in later}
    if rest := [record_name(one) for one in others if one.path not in paths]:
        yield _("另有 {records}的记录，没有算在里面。").format(records=some_of(rest))


def _since(votes: Sequence[Resource]) -> Iterator[str]:
    if votes:
        names = some_of([record_name(one) for one in votes])
        yield _("在这以后还有 {records}的记录，任职的人可能已经变了。").format(records=names)


def _dropped(village_data: VillageData, resource: Resource, rule: AnswerRule) -> Iterator[str]:
    """Yield remarks on the rows of earlier tables that the period of ``resource`` lacks."""
    item, period, files = resource.item, resource.period, files_of(village_data, resource)
    earlier = [one for one in series_of(village_data, resource) if one.period < period]
    if not earlier:
        return
    gone = [one for one in earlier if one.path not in village_data.tables]
    left_open: list[tuple[bool, str]] = []
    if item.things is None:
        name = resource.table.schema.name_of("lead") or ""
        labels = {label for one in files for label in one.table.texts.get(name, ())}
        gone += (one for one in earlier if not labels.issuperset(one.table.texts.get(name, ("",))))
    elif all(one.path in village_data.tables for one in files):
        for thing in village_data.things.by_id.values():
            if thing.id[0] == item.name and (last := thing.last_before(period)):
                gone.append(last.resource)
                if village_data.things.left_open(thing, period):
                    where = last.resource.period.title
                    if village_data.things.has_namesake(thing):
                        cited = translate_term(thing.rule.cited or thing.rule.key)
                        where = _("{period}的{cited} {key}").format(period=where, cited=cited, key=thing.key)
                    state = state_of(thing.rule, last)
                    asked = _cells_asked_for(rule, last, state)
                    text = _("{name}（{period}：{state}）").format(
                        name=last.text("lead") or thing.key,
                        period=where,
                        state=_("，").join((translate_term(state), *asked)),
                    )
                    left_open.append((bool(asked), text))
    if gone and rule.time == "to_date":
        periods = some_of([one.title for one in sorted({one.period for one in gone})])
        yield _("只写在 {periods}的表里的，没有算在里面。").format(periods=periods)
    if left_open:
        # The last few are named, so those that the question is about go last.
        names = [text for _is_asked, text in sorted(left_open, key=lambda pair: pair[0])]
        yield _("以前的表里还没有结束、这张表里没有的：{names}。").format(names=some_of(names))


def _cells_asked_for(rule: AnswerRule, entry: Entry, state: str) -> list[str]:
    """Return the cells of a row, other than its ``state``, by which ``rule`` would choose it."""
    cells = {
        name: cell
        for sentence in rule.sentences
        for name, words in sentence.rows.where.items()
        if (cell := entry.cell(name)) in words and cell != state
    }
    wording = _("{row}：{request}")
    return [
        wording.format(row=translate_term(name), request=translate_term(cell)) for name, cell in cells.items()
    ]


def some_of(names: Sequence[str]) -> str:
    """Return the last few of ``names``."""
    text = _("、").join(names[-_MOST_NAMED:])
    return _("{names}等").format(names=text) if len(names) > _MOST_NAMED else text

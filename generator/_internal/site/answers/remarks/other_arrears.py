"""Finds what is still owed from an earlier year, under another or a dropped contract, or behind an excess."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator._internal.checks.arithmetic.row_arithmetic import Sums
from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import AnswerRule, pieces_of
from generator._internal.model.resource import Resource
from generator._internal.model.table import ZERO
from generator._internal.site.answers.figures import Rows, number
from generator._internal.site.answers.remainders import due_columns, with_remainders
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.answers.remarks.repeats import like_labels
from generator._internal.site.village.thing_finder import Entry, Thing
from generator._internal.site.village_data import VillageData

_MOST_NAMED = 3


class _Owed(NamedTuple):
    """A row that leaves money open; ``is_earlier`` if it is in an earlier table."""

    key: str
    name: str
    is_earlier: bool
    remark: str


def other_arrears(
    village_data: VillageData, resource: Resource, rule: AnswerRule, rows: Rows
) -> Iterator[str]:
    """Yield remarks on the open money that an answer about what is paid leaves out."""
    due, things = due_columns(resource.item.schema), resource.item.things
    if due is None or things is None or not (owed := village_data.once(_owed, resource, due.amount)):
        return
    if not any(name == due.amount for one in rule.sentences for _w, name, _form in pieces_of(one.say)):
        return
    if rule.each == things.key:
        key, name = (
            rows.cells(column)[0] for column in (things.key, rows.schema.name_of("lead") or things.key)
        )
        names = {name, *like_labels({name, *(one.name for one in owed)}).get(name, ())}
        others = [one for one in owed if one.name in names and (one.is_earlier or one.key != key)]
    else:
        others = [one for one in owed if one.is_earlier and not rule.each]
    yield from (one.remark for one in others[:_MOST_NAMED])
    if rest := others[_MOST_NAMED:]:
        yield _("这样没有结清的还有 {count} 条。").format(count=len(rest))


def overpaid_rows(resource: Resource, rule: AnswerRule, rows: Rows) -> Iterator[str]:
    """Yield a remark if a sum of what is paid has one thing's excess, which hides what others may lack."""
    lead, balance = rows.schema.name_of("lead"), rows.schema.name_of("balance")
    if len(rows.rows) < 2 or resource.item.things is None or not lead:
        return
    summed = {name for one in rule.sentences for _w, name, form in pieces_of(one.say) if form == "sum"}
    for sums in resource.item.rules(Sums):
        if sums.is_ != balance or len(sums.of) != 1 or len(sums.less) != 1 or sums.less[0] not in summed:
            continue
        cells = list(zip(*map(rows.cells, (lead, *sums.of, *sums.less)), strict=True))
        over = [(name, paid - due) for name, due, paid in cells if None not in (due, paid) and paid > due]
        short = [name for name, due, paid in cells if due and (paid is None or paid < due)]
        if over and short:
            yield _("{rows}的{paid}比{due}多 {amount}，抵不了{others}的。").format(
                rows=_quoted([name for name, _excess in over]),
                paid=translate_term(sums.less[0]),
                due=translate_term(sums.of[0]),
                amount=number(sum(one for _name, one in over), rows.schema.field_named(sums.is_).unit).text,
                others=_quoted(short),
            )


def _quoted(names: list[str]) -> str:
    return some_of([_("「{label}」").format(label=name) for name in names])


def _owed(village_data: VillageData, resource: Resource, column: str) -> list[_Owed]:
    owed = []
    for thing in village_data.things.by_id.values():
        own = thing.own if thing.id[0] == resource.item.name else ()
        own = tuple(
            one for one in own if one.resource.period <= resource.period and column in one.table.values
        )
        excess = ZERO
        for entry in reversed(own):
            amount = village_data.once(with_remainders, entry.resource).values[column][entry.index] or ZERO
            # What a later year has paid too much may be these arrears.
            is_open, excess = amount > excess, max(ZERO, excess - amount)
            if is_open:
                name = entry.text("lead") or thing.key
                remark = _wording(resource, thing, entry, is_last=entry is own[-1]).format(
                    period=entry.resource.period.title,
                    name=name,
                    cited=translate_term(thing.rule.cited or thing.rule.key),
                    key=thing.key,
                    amount=number(amount, entry.table.schema.field_named(column).unit).text,
                )
                owed.append(_Owed(thing.key, name, entry.resource.period != resource.period, remark))
    return owed


def _wording(resource: Resource, thing: Thing, entry: Entry, *, is_last: bool) -> str:
    if entry.resource.period == resource.period:
        return _("{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清，没有算在里面。")
    if not is_last:
        return _("{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清；这里看不出补交了没有。")
    if thing.key in resource.table.texts.get(thing.rule.key, ()):
        return _(
            "{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清；"
            "这一期这个编号下写的和它对不上。"
        )
    return _("{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清；这一期没有这个编号。")

"""Finds what is still owed under another contract on the same thing, a dropped one, or behind an excess."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator._internal.checks.arithmetic.row_arithmetic import Sums
from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import AnswerRule, pieces_of
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import Rows, number
from generator._internal.site.answers.remainders import due_columns, with_remainders
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.answers.remarks.repeats import like_labels
from generator._internal.site.village_data import VillageData

_MOST_NAMED = 3


class _Owed(NamedTuple):
    """A thing whose last row leaves money open; ``is_dropped`` if that row is in an earlier table."""

    key: str
    name: str
    is_dropped: bool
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
        others = [one for one in owed if one.name in names and (one.is_dropped or one.key != key)]
    else:
        others = [one for one in owed if one.is_dropped and not rule.each]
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
        last = next((one for one in reversed(own) if one.resource.period <= resource.period), None)
        if last is None or column not in last.table.values:
            continue
        amount = village_data.once(with_remainders, last.resource).values[column][last.index]
        if amount is not None and amount > 0:
            name = last.text("lead") or thing.key
            is_dropped = last.resource.period != resource.period
            if not is_dropped:
                wording = _(
                    "{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清，没有算在里面。"
                )
            elif thing.key in resource.table.texts.get(thing.rule.key, ()):
                wording = _(
                    "{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清；"
                    "这一期这个编号下写的和它对不上。"
                )
            else:
                wording = _(
                    "{period}的表里，「{name}」（{cited} {key}）还有 {amount}没有结清；这一期没有这个编号。"
                )
            remark = wording.format(
                period=last.resource.period.title,
                name=name,
                cited=translate_term(thing.rule.cited or thing.rule.key),
                key=thing.key,
                amount=number(amount, last.table.schema.field_named(column).unit).text,
            )
            owed.append(_Owed(thing.key, name, is_dropped, remark))
    return owed

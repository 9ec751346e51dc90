"""Says what earlier or newer tables hold beyond the one period that an answer is about."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator._internal.checks.arithmetic.stray_totals import declared_total
from generator._internal.messages import _, translate_term
from generator._internal.model.answer_rule import AnswerRule, pieces_of
from generator._internal.model.period import Period
from generator._internal.model.resource import Resource
from generator._internal.site.answers.figures import Rows, figure_of, number
from generator._internal.site.answers.named_persons import lists_persons, names_somebody
from generator._internal.site.answers.post_names import are_like_posts
from generator._internal.site.answers.remarks.other_records import some_of
from generator._internal.site.village_data import VillageData


def tells_of_flows(resource: Resource, rule: AnswerRule) -> bool:
    """Return whether ``rule`` tells what came and went in one period, to which earlier tables add."""
    item, first = resource.item, rule.sentences[0]
    if rule.time != "during" or item.period_kind is None or item.is_private or item.is_document:
        return False
    # A statement has the same lines in every period, and its total is no further thing.
    label, total = declared_total(item)
    if first.rows.is_over_year or total in first.rows.where.get(label, ()):
        return False
    # A rate holds by itself, and the year's other rates have their own remark.
    rate = item.schema.name_of("standard")
    return not (rate and any(name == rate for _words, name, _form in pieces_of(first.say)))


def earlier_rows(earlier: Iterable[tuple[Period, Rows]], *counted: Rows) -> Iterator[str]:
    """Yield a remark on those ``earlier`` rows that are not among the ``counted``."""
    told = {(id(table), index) for rows in counted for table, index in rows.rows}
    left = [
        (period, own.schema, (table, index))
        for period, own in earlier
        for table, index in own.rows
        if (id(table), index) not in told
    ]
    if not left:
        return
    periods = some_of(list(dict.fromkeys(period.title for period, _schema, _row in left)))
    rows = Rows(left[0][1], [row for _period, _schema, row in left])
    lead = rows.schema.name_of("lead")
    if lead and not lists_persons(rows.schema) and (names := figure_of(rows, lead, "list")):
        yield _("{periods}的表里另有{names}，没有算在里面。").format(periods=periods, names=names.text)
    else:
        yield _("{periods}的表里另有 {count} 条，没有算在里面。").format(periods=periods, count=len(left))


def with_earlier_names(text: str, year: Rows, *told: Rows) -> str:
    """Return a sentence on the rows of a ``year`` with their names that the ``told`` rows lack."""
    if not (lead := year.schema.name_of("lead")):
        return text
    known = {name for rows in told for name in rows.cells(lead)}
    named = zip(year.rows, year.cells(lead), strict=True)
    others = Rows(year.schema, [row for row, name in named if name not in known])
    if not others.rows:
        return text
    names = None if lists_persons(year.schema) else figure_of(others, lead, "list")
    if names is None or any(names_somebody(str(name)) for name in set(others.cells(lead))):
        held = _("含以前几期别的 {count} 条").format(count=len(others.rows))
    else:
        held = _("含以前几期的{names}").format(names=names.text)
    return _("{text}。").format(
        text=_("{text}（{qualifiers}）").format(text=text.rstrip("。."), qualifiers=held)
    )


def earlier_namesakes(
    village_data: VillageData, resource: Resource, rule: AnswerRule, rows: Rows
) -> Iterator[str]:
    """Yield a remark on each other thing of the same name that only earlier tables have, with its money."""
    things, period = resource.item.things, resource.period
    if things is None or rule.each != things.key or rule.time != "to_date":
        return
    own = village_data.things.in_year((resource.item.name, rows.cells(things.key)[0]), period.end.year)
    if own is None or not village_data.things.has_namesake(own):
        return
    for other in village_data.things.by_id.values():
        last = other.last_before(period) if (other.id[0], other.title) == (own.id[0], own.title) else None
        if last is None or any(map(last.goes_on_in, own.own)):
            continue
        name = f"{translate_term(things.cited or things.key)} {other.key}"
        if (done := last.cell(things.done)) is not None:
            amount = number(done, last.table.schema.field_named(things.done).unit).text
            name = _("{text}（{qualifiers}）").format(
                text=name, qualifiers=f"{translate_term(things.done)} {amount}"
            )
        yield _("{period}的表里另有同名的{name}，没有算在里面。").format(
            period=last.resource.period.title, name=name
        )


def newer_tables(village_data: VillageData, resource: Resource, post: str) -> Iterator[str]:
    """Yield the newest table after ``resource``, and the last posts whose names are like ``post``."""
    own = reversed(village_data.items[resource.item.name])
    later = [one for one in own if one.period > resource.period and one.path in village_data.tables]
    if later:
        yield _("另有更新的「{title}」，这里说的不是它。").format(title=later[0].title)
    for one in later:
        table = village_data.tables[one.path]
        if alike := [
            _("「{label}」").format(label=label)
            for label in dict.fromkeys(table.texts.get(table.schema.name_of("lead") or "", ()))
            if are_like_posts(post, label) and not names_somebody(label)
        ]:
            yield _("{period}的表里有名称相近的{rows}。").format(period=one.period.title, rows=some_of(alike))
            return

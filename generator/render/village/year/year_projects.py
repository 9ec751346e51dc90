"""What was built in a year: the projects of its table, and those that its ledger paid for.

A project is a "thing" (see ``thing_finder``). Its ``rule`` names the columns of its state (``now``), of the
amount paid (``done``) and of the dates of its ``steps``.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple

from generator.core.language import _, join_clauses, join_list, npgettext, pgettext, translate_term
from generator.core.values.period import Period
from generator.core.values.table import ZERO
from generator.render.data.lookups.thing_finder import Thing, ThingMention
from generator.render.data.lookups.thing_states import (
    closing_columns,
    is_finished,
    outcomes_of,
    state_of,
)
from generator.render.data.village_data import VillageData
from generator.render.parts.html_tables import format_cell
from generator.render.parts.number_text import (
    money_text,
)
from generator.render.village.year.bill_parts import BillRow, share_of
from generator.render.village.year.ledger_icons import project_icon
from generator.render.village.year.ledger_year import LedgerYear
from generator.render.village.year.payment_pages import YearPayments

_LAYOUT = "project"


class YearProjects(NamedTuple):
    """Projects with their states counted in ``finding``; ``source`` names their tables.

    ``questions`` name the unfinished projects that the table has dropped.
    """

    finding: str
    rows: tuple[BillRow, ...]
    source: str
    questions: tuple[str, ...]


def year_projects(village_data: VillageData, year: LedgerYear, listing: YearPayments) -> YearProjects | None:
    """Return the year's projects, those it paid most for first; None if there are none."""
    things = [
        thing for thing in village_data.things.by_id.values() if thing.newest.resource.item.layout == _LAYOUT
    ]
    if not things:
        return None
    amounts = {payment.place: payment.amount for payment in listing.payments if not payment.is_passing}
    projects: list[tuple[Thing, ThingMention, Decimal]] = []
    for thing in things:
        year_mentions = [entry for entry in thing.own if entry.resource.period.end.year == year.year]
        paid = _paid_for(village_data, thing, amounts)
        if paid or (year_mentions and not _was_over(thing, year_mentions[-1], year.year)):
            projects.append((thing, year_mentions[-1] if year_mentions else thing.newest, paid))
    if not projects:
        return None
    projects.sort(key=lambda project: -project[2])
    listed = {thing.id for thing, _entry, _paid in projects}
    rows = tuple(_row(village_data, *project) for project in projects)
    states = Counter(row.figure or _("No status given") for row in rows)
    tables = dict.fromkeys(entry.resource.title for _thing, entry, _paid in projects)
    counts = []
    for state, count in states.items():
        wording = npgettext("projects", "{state}: {count} project", "{state}: {count} projects", count)
        counts.append(wording.format(state=state, count=count))
    unlisted = [thing for thing in things if thing.id not in listed]
    return YearProjects(
        finding=join_clauses(counts),
        rows=rows,
        source=_("The status and amount paid come from “{tables}”.").format(tables=join_list(tables)),
        questions=tuple(_left_open(village_data, unlisted, year.year)),
    )


def _paid_for(village_data: VillageData, thing: Thing, amounts: Mapping[tuple[str, int], Decimal]) -> Decimal:
    """Return the total paid for a project, or 0 if unknown; ``amounts`` are the payments by file and row."""
    places = [
        place for mention in thing.others if (place := (mention.resource.path, mention.index)) in amounts
    ]
    # The records do not say how a payment for several projects is divided among them.
    named = (other_thing for place in places for other_thing in village_data.things.by_row[place])
    is_shared = any(other_thing.id[0] == thing.id[0] and other_thing is not thing for other_thing in named)
    return ZERO if is_shared else sum((amounts[place] for place in places), ZERO)


def _left_open(village_data: VillageData, things: Iterable[Thing], year: int) -> Iterator[str]:
    """Yield the projects that an earlier year's table left unfinished and that this year's lacks."""
    for thing in things:
        if last := village_data.things.left_open(thing, Period.holding(date(year, 1, 1), "year")):
            yield _(
                "“{name}” was “{state}” in the table for {period}, but is not in this year’s table."
            ).format(
                name=last.text("lead") or thing.title,
                period=last.resource.period.title,
                state=translate_term(state_of(thing.rule, last)),
            )


def _was_over(thing: Thing, entry: ThingMention, year: int) -> bool:
    """Return whether a project of a year's table was finished before, and the row shows nothing new."""
    rule = thing.rule
    days = [cell for cell in map(entry.cell, rule.steps) if isinstance(cell, date)]
    if not is_finished(rule, entry) or any(day.year >= year for day in days):
        return False
    earlier = [mention for mention in thing.own if mention.resource.period.end.year < year]
    if earlier:
        return all(earlier[-1].cell(name) == entry.cell(name) for name in (rule.now[0], rule.done))
    # Its start alone does not say when it was finished.
    return any(isinstance(entry.cell(name), date) for name in closing_columns(rule))


def _row(village_data: VillageData, thing: Thing, entry: ThingMention, paid: Decimal) -> BillRow:
    rule, schema = thing.rule, entry.table.schema
    whole = entry.whole_column(rule)
    done = entry.cell(rule.done)
    agreed = entry.cell(whole)
    notes = [_stated(entry, name) for name in (whole, rule.done) if entry.cell(name)]
    is_partly_paid = bool(done and agreed and 0 < done < agreed)
    if is_partly_paid:
        percent = (done * 100 / agreed).quantize(Decimal("0.1"), ROUND_HALF_UP)
        notes[-1] = pgettext("share", "{paid} ({percent}%)").format(paid=notes[-1], percent=percent)
    if (off_books := schema.name_of("off_books")) and entry.cell(off_books):
        notes.append(_stated(entry, off_books))
    notes += outcomes_of(rule, entry)
    if paid:
        notes.append(_("Paid in this year's ledger: {amount}").format(amount=money_text(paid)))
    state = format_cell(schema.field_named(rule.now[0]), entry.cell(rule.now[0])) if rule.now else ""
    return BillRow(
        label=entry.text("lead") or thing.title,
        figure=state,
        percent=share_of(done, agreed) if is_partly_paid else 0,
        tone="project",
        icon=project_icon(thing.title),
        notes=tuple(notes),
        url=village_data.thing_url(thing.id),
    )


def _stated(entry: ThingMention, column: str) -> str:
    unit = entry.table.schema.field_named(column).unit
    figure = money_text(entry.cell(column), unit)
    return f"{translate_term(column)} {figure}"

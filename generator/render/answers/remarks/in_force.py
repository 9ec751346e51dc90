"""Says which rows are not in force today: those that have not begun, have expired, or were ended.

The schema's ``InForce`` rule names the columns with a row's ``first`` and ``last`` day, and the states that
mean it has ``ended``. A contract whose last day has passed is an example.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator.core.language import _, ngettext, translate_term
from generator.core.values.answer_rule import InForce, Sentence, pieces_of
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.render.answers.figures import Rows
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day


class Standing(NamedTuple):
    """Why a row is not in force. ``words`` go in brackets, and ``begins`` is its future start date."""

    words: str
    begins: date | None = None
    has_run_out: bool = False


def standing_of(village_data: VillageData, rule: InForce, table: Table, index: int) -> Standing | None:
    """Return why a row does not hold today; None if nothing in it says so."""
    for name, states in rule.ended.items():
        if (state := table.values[name][index]) in states:
            return Standing(translate_term(state))
    first, last = (table.values[name][index] if name else None for name in (rule.first, rule.last))
    if first is not None and not village_data.has_come(first):
        return Standing(_("not starting until {day}").format(day=day(first)), begins=first)
    if last is not None and village_data.is_past(last):
        return Standing(_("{column} passed").format(column=_last_day(rule)), has_run_out=True)
    return None


def shared_standing(village_data: VillageData, resource: Resource, part: str, rows: Rows) -> list[str]:
    """Return the words for the bracket behind a name, if they are true of all its ``rows``."""
    rule = resource.item.in_force
    if rule is None or rule.part != part:
        return []
    standings = {standing_of(village_data, rule, *row) for row in rows.rows}
    return [standing.words for standing in standings if standing and len(standings) == 1]


def standing_remarks(
    village_data: VillageData, resource: Resource, first: Sentence, rows: Rows, sentence: str
) -> Iterator[str]:
    """Yield remarks on the rows that the answer ``sentence`` counts, although they do not hold today."""
    rule = resource.item.in_force
    # A list of things gives each one's status after its name.
    if rule is None or (resource.item.things is not None and len(rows.rows) > 1):
        return
    is_own = rule.part == first.rows.part
    counted = _spoken_of(first, rows).rows if is_own else _whole(resource, rule.part, first)
    standings = [(row, standing) for row in counted if (standing := standing_of(village_data, rule, *row))]
    is_single = is_own and len(counted) == 1
    if count := sum(standing.has_run_out for _row, standing in standings):
        wording = (
            _("The {column} has passed; the table does not say what happened next.")
            if is_single
            else ngettext(
                "The {column} has passed in {count} row; the table does not say what happened next.",
                "The {column} has passed in {count} rows; the table does not say what happened next.",
                count,
            )
        )
        yield wording.format(count=count, column=_last_day(rule))
    others = [(row, standing) for row, standing in standings if not standing.has_run_out]
    if others and not is_single:
        yield ngettext(
            "This includes {count} entry that has not yet started or has already ended.",
            "This includes {count} entries that have not yet started or have already ended.",
            len(others),
        ).format(count=len(others))
    elif others and (begins := others[0][1].begins):
        yield not_yet_remark(begins)
    elif others and others[0][1].words not in sentence:
        yield _("The table says “{words}”.").format(words=others[0][1].words)


def not_yet_remark(first: date) -> str:
    """Return the remark on what begins on a day that has not come."""
    return _("This applies from {day}.").format(day=day(first))


def _last_day(rule: InForce) -> str:
    """Return the name of the end date for use in a sentence, where a heading such as 任期止 would not fit."""
    # A heading that ends in 日 ("day") reads as the name of a date.
    return translate_term(rule.last) if rule.last.endswith("日") else _("end date")


def _spoken_of(sentence: Sentence, rows: Rows) -> Rows:
    """Return ``rows``, or only the latest ones if the sentence reports only the latest."""
    dated = rows.schema.name_of("date")
    if not dated or not any(form == "latest" for _words, _name, form in pieces_of(sentence.say)):
        return rows
    by_day = rows.grouped(dated)
    return by_day.get(max(filter(None, by_day), default=None), rows)


def _whole(resource: Resource, part: str, first: Sentence) -> list[tuple[Table, int]]:
    """Return the rows of the list that a document's head sums up."""
    table = resource.parts.get(part) if not first.rows.part else None
    return [(table, index) for index in range(len(table))] if table is not None else []

"""Lists an item's events. Nothing proves that two are not about the same money, so none are added up.

An "event" is a record of an item that is disclosed whenever something happens, rather than every period.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date

from generator.core.language import _, as_sentence, pgettext, with_period
from generator.core.values.resource import Resource, only_held_back
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.figures import Rows, figure_of, number
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import day, month_day

EVENTS = "events"


def events_answer(
    village_data: VillageData, events: Sequence[Resource], leads: Mapping[str, Answer]
) -> Answer:
    """Return ``events``, oldest first, each with its lead; those without one in ``leads`` are held back."""
    shown = [resource for resource in events if resource.path in leads]
    newest, end = leads[shown[-1].path], shown[-1].period.end
    first = events[0].period.end.year
    lines = []
    for event in shown:
        lead = leads[event.path]
        when = event.as_part((month_day if first == end.year else day)(event.period.end))
        note = lead.heading or lead.sentence
        figure = number(lead.value, lead.unit).text if lead.value is not None else ""
        lines.append(AnswerLine(f"{when} {_matter(event)}".strip(), figure, None, note, lead.url))
    span = (pgettext("date", "{year}") if first == end.year else _("{first} to {year}")).format(
        first=first, year=end.year
    )
    sentence = _(
        "There are {count} records for {span}. "
        "They are not added up, because some money may be recorded more than once."
    ).format(span=span, count=len(events))
    held = (
        _("{title} is awaiting correction; its figures are not published until then").format(
            title=resource.title
        )
        for resource in only_held_back(events)
    )
    return Answer(
        item=newest.item,
        name=EVENTS,
        asked=newest.asked,
        sentence=sentence,
        span=span,
        start=date(first, 1, 1),
        end=end,
        source=shown[-1].subject,
        url=village_data.item_url(newest.item),
        heading=with_period(shown[-1].subject, span),
        unit=newest.unit,
        lines_title=_("Each record"),
        lines=tuple(lines),
    ).noting((*(as_sentence(text) for text in held), *remarks_on(village_data, shown, is_year=True)))


def _matter(event: Resource) -> str:
    # What an event was about: the first few different names of its rows.
    table = event.table
    name = table.schema.name_of("lead")
    rows = Rows(table.schema, [(table, index) for index in range(len(table))])
    figure = figure_of(rows, name, "list") if name else None
    return figure.text if figure else ""

"""The timeline of a project, contract or fund: its steps, votes and payments in order of date.

A "step" is a stage that the thing's own row dates, such as the start of work. ``thing.own`` are the rows that
define the thing, and ``thing.others`` those that cite it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from operator import itemgetter
from typing import NamedTuple

from generator.check.arithmetic.row_arithmetic import Counts
from generator.check.cross_checks.meetings import Result
from generator.core.language import _, join_clauses, join_list, join_statements, translate_term
from generator.core.values.spoken_references import is_sayable
from generator.render.answers.documents import head_cell, meetings_named, title_notes
from generator.render.data.lookups.question_replies import row_anchor
from generator.render.data.lookups.thing_finder import Thing, ThingId, ThingMention
from generator.render.data.lookups.thing_states import untaken_steps
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import (
    day,
    day_beside,
    in_unit,
    is_implied_by_label,
    qualified,
)
from generator.render.village.small_pictures import (
    THUMBNAIL,
    Attachment,
    SmallPicture,
    attachments_of,
)
from generator.render.village.thing_links import amounts_text
from generator.subjects.finance.citations import citation_pattern

# Each thumbnail costs time in every build, so the receipts of older events are links.
_MAX_THUMBNAILS = 6
# The column "resolution", which names the meeting that approved the thing.
_RESOLUTION = "决议"
# A published question, its answer, and the address of both.
Question = tuple[str, str, str]


class ThingEvent(NamedTuple):
    """A past or planned event of a thing; ``url`` links to its record, if there is one."""

    when: str
    title: str
    note: str
    url: str
    is_ahead: bool
    # "in" or "out" for a ledger entry, whose ``note`` is its amount.
    side: str = ""
    votes: tuple[str, ...] = ()
    thumbnail: SmallPicture | None = None
    # The row's receipts, except the one in ``thumbnail``.
    attachments: tuple[Attachment, ...] = ()
    questions: tuple[Question, ...] = ()


_Dated = tuple[date, ThingEvent]


def events_of(village_data: VillageData, thing_id: ThingId) -> tuple[ThingEvent, ...]:
    """Return the events by date: the steps in the defining row, and the rows and documents that cite it."""
    thing = village_data.things.by_id[thing_id]
    dated = [*_dated_events(village_data, thing), *_period_events(village_data, thing)]
    events = []
    year = 0
    for when, event in sorted(dated, key=itemgetter(0)):
        if event.when:
            events.append(event)
        else:
            is_ahead = event.is_ahead or not village_data.has_come(when)
            events.append(event._replace(when=day_beside(when, year), is_ahead=is_ahead))
        year = when.year
    return _with_thumbnails(events)


def has_period_events(thing: Thing) -> bool:
    """Return whether each of the thing's own rows reports the money of one period, as a fund's rows do."""
    return not thing.rule.steps and thing.newest.table.schema.name_of("closing") is not None


def questions_about(village_data: VillageData, entry: ThingMention) -> Iterator[Question]:
    """Yield the answered questions about one row or document."""
    for reply in village_data.replies.get(entry.resource.path, ()):
        if reply.row == entry.row.lower():
            yield reply.title, reply.note, f"{village_data.resource_url(reply.resource)}#{reply.anchor}"


def _dated_events(village_data: VillageData, thing: Thing) -> Iterator[_Dated]:
    is_project = thing.newest.resource.item.layout == "project"
    untaken = [translate_term(step) for step in untaken_steps(thing.rule, thing.newest)]
    documents = [entry for entry in thing.others if _is_document(entry)]
    for when, word, note in steps_of(thing):
        if when is None:
            continue
        # A step with an outcome was taken, whatever the state; a contract's future days are agreed.
        is_untaken = word in untaken and not note
        if is_untaken or (is_project and not village_data.has_come(when)):
            yield when, ThingEvent("", _("Planned: {step}").format(step=word), note, "", True)
        # A document of the same day, such as the tender, belongs to this step.
        elif document := next((entry for entry in documents if entry_day(entry) == when), None):
            documents.remove(document)
            yield when, _record_event(village_data, document, word, note)
        elif minutes := _cited_minutes(village_data, thing, word, when):
            # These minutes do not cite the thing, so their topic shows what the vote was about.
            yield when, _record_event(village_data, minutes, word, minutes.text("lead"))
        else:
            yield when, ThingEvent("", word, note, "", False)
    for entry in (*documents, *(entry for entry in thing.others if not _is_document(entry))):
        if (when := entry_day(entry)) is not None:
            title = qualified(entry_title(thing, entry), _sharing_notes(village_data, thing, entry))
            yield when, _record_event(village_data, entry, title)


def _sharing_notes(village_data: VillageData, thing: Thing, entry: ThingMention) -> list[str]:
    """Return a note if a ledger entry also covers other things of the same item, such as a second project."""
    if not entry.resource.item.is_ledger:
        return []
    cited = village_data.things.cited_by(entry)
    others = [
        other_thing.title
        for other_thing in cited
        if other_thing.id[0] == thing.id[0] and other_thing.key != thing.key
    ]
    return [_("this amount also covers {others}").format(others=join_list(others))] if others else []


def _period_events(village_data: VillageData, thing: Thing) -> Iterator[_Dated]:
    if not has_period_events(thing):
        return
    for entry in thing.own:
        period = entry.resource.period
        # The title marks these amounts as totals, which include the ledger entries listed before them.
        event = _record_event(village_data, entry, _("Total"))
        if event.note:
            yield period.end, event._replace(when=period.title)


def _cited_minutes(village_data: VillageData, thing: Thing, step: str, when: date) -> ThingMention | None:
    """Return the minutes that the thing's row cites for ``step``, if exactly one record matches."""
    if step != translate_term(thing.rule.steps.get(_RESOLUTION, "")):
        return None
    meetings = meetings_named(village_data, str(thing.newest.cell(_RESOLUTION)), when)
    if len(meetings) != 1 or any(entry.resource.path == meetings[0].path for entry in thing.others):
        return None
    minutes = ThingMention(meetings[0], village_data.tables[meetings[0].path], 0, "")
    return minutes if entry_day(minutes) == when else None


def _record_event(village_data: VillageData, entry: ThingMention, title: str, stated: str = "") -> ThingEvent:
    """Return the event of a row or a document, still without its date."""
    return ThingEvent(
        when="",
        title=title,
        note=_document_note(village_data, entry, stated) if _is_document(entry) else amounts_text(entry),
        url=entry_url(village_data, entry),
        is_ahead=False,
        side=_side(entry),
        votes=tuple(_votes(entry)),
        attachments=tuple(attachments_of(village_data, entry)),
        questions=tuple(questions_about(village_data, entry)),
    )


def _side(entry: ThingMention) -> str:
    if not entry.resource.item.is_ledger or bool(entry.value("income")) == bool(entry.value("expense")):
        return ""
    return "in" if entry.value("income") else "out"


def _labelled_count(vote: ThingMention, column: str) -> str:
    unit = vote.table.schema.field_named(column).unit
    count = vote.cell(column) if is_implied_by_label(unit) else vote.figure(column)
    return f"{translate_term(column)} {count}"


def _votes(entry: ThingMention) -> Iterator[str]:
    """Yield the counts of each vote in the minutes that contain ``entry``."""
    # The votes in favour of a whole resolution would read as support for the one request that it refused.
    if len(entry.table) > 1 and entry.text("result") == Result.REFUSED:
        return
    minutes = entry.resource
    for table in minutes.parts.values():
        if table.schema.name_of("yes") is None:
            continue
        columns = [table.schema.name_of(role) or "" for role in ("yes", "no", "abstained")]
        for index in range(len(table)):
            vote = ThingMention(minutes, table, index, "")
            counts = [_labelled_count(vote, name) for name in columns if vote.figure(name)]
            body = translate_term(vote.text("body"))
            # A vote is on the meeting's topic, which may be wider than one of several decisions.
            if len(entry.table) > 1:
                body = qualified(body, [head_cell(minutes, "lead")])
            if counts:
                yield _(": ").join(filter(None, (body, join_clauses(counts))))


def _with_thumbnails(events: Sequence[ThingEvent]) -> tuple[ThingEvent, ...]:
    """Return the events with a thumbnail in place of the first picture of each of the newest."""
    result = list(events)
    pictured = [
        index
        for index, event in enumerate(events)
        if any(attachment.is_picture for attachment in event.attachments)
    ]
    for index in pictured[-_MAX_THUMBNAILS:]:
        event = events[index]
        first = next(attachment for attachment in event.attachments if attachment.is_picture)
        others = tuple(attachment for attachment in event.attachments if attachment != first)
        result[index] = event._replace(thumbnail=SmallPicture(first, *THUMBNAIL), attachments=others)
    return tuple(result)


def _document_note(village_data: VillageData, entry: ThingMention, stated: str = "") -> str:
    """Return what a meeting decided on the thing; of another document what is ``stated``, or its counts."""
    note = stated or _part_counts(entry)
    if result := entry.text("result"):
        until = entry.cell(entry.table.schema.name_of("until"))
        terms = (
            translate_term(result),
            amounts_text(entry),
            until and _("As of {day}").format(day=day(until)),
        )
        note = _(": ").join((entry.text("lead"), join_clauses(filter(None, terms))))
    return join_statements(filter(None, (note, *title_notes(village_data, entry.resource))))


def _part_counts(entry: ThingMention) -> str:
    """Return the length of each list for which the document states a count, such as its bids."""
    counts = []
    for rule in entry.resource.item.rules(Counts):
        part = entry.resource.parts.get(rule.part)
        if part is not None and rule.stated in entry.table.values:
            unit = entry.table.schema.field_named(rule.stated).unit
            counts.append(f"{translate_term(part.schema.title)} {in_unit(str(len(part)), unit)}".strip())
    return join_clauses(counts)


def steps_of(thing: Thing) -> Iterator[tuple[date | None, str, str]]:
    """Yield day, title and note of each step, which may have a column for its day and one for its outcome."""
    cells: dict[str, list[tuple[date | None, str]]] = {}
    for column, word in thing.rule.steps.items():
        cells.setdefault(word, []).append(_day_and_note(thing.newest.cell(column)))
    states = [thing.newest.cell(name) for name in thing.rule.now]
    for word, steps in cells.items():
        when = next((when for when, _note in steps if when is not None), None)
        note = join_clauses(note for _when, note in steps if note)
        # A state that is 已 ("already") followed by a step's name shows that the step was taken.
        if when is None and not note and f"已{word}" in states:
            note = translate_term(f"已{word}")
        yield when, translate_term(word), note


def _day_and_note(cell: date | str | None) -> tuple[date | None, str]:
    """Return what a step's cell says; in a text, the note follows the day."""
    if not isinstance(cell, str):
        return cell, ""
    first, _space, rest = cell.partition(" ")
    try:
        return date.fromisoformat(first), rest
    except ValueError:
        return None, cell


def remaining_steps(thing: Thing) -> Iterator[str]:
    """Yield the steps after the last one that was taken, where any was."""
    steps = list(steps_of(thing))
    taken = [index for index, (when, _word, _note) in enumerate(steps) if when is not None]
    if taken:
        yield from (word for _when, word, _note in steps[taken[-1] + 1 :])


def entry_title(thing: Thing, entry: ThingMention) -> str:
    """Return what a row says, without the name and number of the thing whose page it is on."""
    if _is_document(entry):
        return translate_term(entry.resource.item.title)
    text = entry.text("lead") or translate_term(entry.resource.item.title)
    if thing.rule.cited:
        citations = citation_pattern((thing.rule.cited,))
        text = citations.sub(
            lambda match: "" if match[2] == thing.key or is_sayable(match[2]) else match[0], text
        )
        text = text.strip()
    return text.removeprefix(thing.title).strip() or text


def entry_url(village_data: VillageData, entry: ThingMention) -> str:
    url = village_data.resource_url(entry.resource)
    return f"{url}#{row_anchor(entry.row)}" if entry.row else url


def entry_day(entry: ThingMention) -> date | None:
    is_head = _is_document(entry)
    when = head_cell(entry.resource, "date") if is_head else entry.cell(entry.table.schema.name_of("date"))
    return when if isinstance(when, date) else None


def _is_document(entry: ThingMention) -> bool:
    return entry.resource.item.is_document

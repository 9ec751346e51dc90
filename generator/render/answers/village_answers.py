"""The answers of a record, an item, a year and a whole village, each computed once for each language.

A ledger's answers are named ``month``, ``largest`` and ``balance``; those of its year ``year``, ``income``,
``spending``, ``year_largest``, ``large``, ``income_of/<category>`` and ``spending_on/<category>``. Of
several entities each has ``entity_income/<entity>``, ``entity_spending/…`` and ``entity_balance/…``. Where
answers of several records stand together, the names of all but the newest end in "@" and their period.
Several events are listed in ``events``.

A "lead" is the first answer of a record or an item, which opens its page. A "thing" is a subject with its own
page, such as a project. A "nil declaration" says that a period had nothing to report.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TypeVarTuple

from generator.check.calendar.obligations import ObligationStatus
from generator.core.language import _, join_list
from generator.core.values.answer_rule import AnswerRule
from generator.core.values.book_kinds import (
    standard_name,
)
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource, publishable
from generator.read.formats.cells.units import money_factor
from generator.render.answers.amendment_answer import amendment_answer
from generator.render.answers.answer import Answer
from generator.render.answers.answer_rows import AnswerRows
from generator.render.answers.balance_notices import balance_notices
from generator.render.answers.counted_books import keeps_village_money
from generator.render.answers.declared.declared_answers import DeclaredAnswer
from generator.render.answers.editions import edition_answer, edition_of, with_amendment_named
from generator.render.answers.elections.election_answers import (
    ASKED,
    ELECTED,
    current_answers,
    team_answer,
)
from generator.render.answers.elections.public_elections import public_election
from generator.render.answers.elections.voters import (
    with_voters_named,
)
from generator.render.answers.event_answers import events_answer
from generator.render.answers.guide_answers import guide_answers
from generator.render.answers.ledger_answers import (
    account_balances,
    balance_answer,
    entity_balances,
    largest_answers,
    month_answer,
)
from generator.render.answers.plain_answers import (
    CLOSED,
    ROWS,
    closed_answer,
    nil_answer,
    rows_answer,
)
from generator.render.answers.remarks.in_force import not_yet_remark
from generator.render.answers.remarks.later_records import later_records
from generator.render.answers.remarks.repeats import restate_each_other
from generator.render.answers.running_figures import is_running, rule_named
from generator.render.answers.statement_answers import statement_answers
from generator.render.answers.time_spans import begun, events_of, files_of, is_part, series_of
from generator.render.answers.year_answers import answers_of_year, parts_of_year
from generator.render.data.lookups.thing_finder import Thing
from generator.render.data.village_data import VillageData
from generator.subjects.elections.committee import winners_of
from generator.subjects.rules.amendment import read_amendment
from generator.subjects.rules.edition import is_amendment, subject_of
from generator.subjects.rules.succession import latest, text_key

# Search covers this many events of one item.
_EVENTS = 8
# Search covers this many months of the ledger.
_MONTHS = 24
# Search covers this many years with all their categories.
_DETAILED_YEARS = 2
_Facts = TypeVarTuple("_Facts")


def resource_answers(village_data: VillageData, resource: Resource) -> tuple[Answer, ...]:
    """Return the answers of one record, the lead first; none if it is held back."""
    return village_data.once(_all, _of_resource, resource)


def lead_answer(village_data: VillageData, resource: Resource) -> Answer | None:
    """Return the first of ``resource_answers``, without computing the others."""
    return village_data.once(_first_lead, resource)


def page_lead(village_data: VillageData, resource: Resource) -> Answer | None:
    """Return the ``lead_answer`` for the record's page. The newest balance notes a missing later one."""
    return village_data.once(_page_lead, resource)


def _page_lead(village_data: VillageData, resource: Resource) -> Answer | None:
    answer = lead_answer(village_data, resource)
    if answer is None or not is_running(resource.item, rule_named(resource.item, answer.name)):
        return answer
    if resource.item.period_kind is None:
        return answer
    later = (record for record in series_of(village_data, resource) if record.period > resource.period)
    if all(record.is_held_back for record in later):
        return _with_later(village_data, resource, answer)
    return answer


def period_lead(village_data: VillageData, resource: Resource) -> Answer | None:
    """Return the lead of all files of a record's period; where they do not add up, its own.

    It says if a later record is held back.
    """
    answer = next(_of_files(village_data, resource), None) or lead_answer(village_data, resource)
    return _with_later(village_data, resource, _not_yet(village_data, answer)) if answer is not None else None


def item_answers(village_data: VillageData, item_name: str) -> tuple[Answer, ...]:
    """Return what holds now: the answers of an item's current records, and of a ledger's year."""
    return village_data.once(_all, _of_item, item_name)


def item_lead(village_data: VillageData, item_name: str) -> Answer | None:
    """Return the first of ``item_answers``; that of one scheme names the others of its period."""
    lead = next(iter(item_answers(village_data, item_name)), None)
    if lead is None or not (current := village_data.once(_current, item_name)):
        return lead
    first, *others = current
    if not first.item.schemes or lead.url != village_data.resource_url(first):
        return lead
    names = [
        resource.subject for resource in others if resource.period == first.period and not is_part(resource)
    ]
    if not names:
        return lead
    remark = _("This period also has {names}, which the figures do not include.").format(
        names=join_list(names)
    )
    return lead.noting([remark])


def year_answers(village_data: VillageData, year: int) -> tuple[Answer, ...]:
    """Return the answers about one year of the village's ledger; none if nothing of it is published."""
    ledgers = [name for name in village_data.items if _ledgers(village_data, name)]
    if len(ledgers) > 1:
        ledgers = [item.name for item in village_data.shown_items() if item.name in ledgers]
    return _of_year(village_data, ledgers[0], year) if ledgers else ()


def village_answers(village_data: VillageData) -> tuple[Answer, ...]:
    """Return all that search offers: what holds now, earlier events, and the ledger's months and years.

    A list of persons contributes only its sums, under its item's address, and only while it is on display.
    """
    return village_data.once(_all, _of_village)


def thing_answer(village_data: VillageData, thing: Thing) -> Answer | None:
    """Return the first answer that the newest record of a thing declares for it."""
    url = village_data.thing_url(thing.id)
    resource = thing.newest.resource
    answer = next((answer for answer in resource_answers(village_data, resource) if answer.url == url), None)
    return _with_later(village_data, resource, answer) if answer is not None else None


def _all(
    village_data: VillageData, answers: Callable[[VillageData, *_Facts], Iterator[Answer]], *facts: *_Facts
) -> tuple[Answer, ...]:
    return tuple(_not_yet(village_data, answer) for answer in answers(village_data, *facts))


def _first_lead(village_data: VillageData, resource: Resource) -> Answer | None:
    return next((_not_yet(village_data, answer) for answer in _leads(village_data, resource)), None)


def _not_yet(village_data: VillageData, answer: Answer) -> Answer:
    """Return ``answer``, with a remark if its time has not come."""
    if village_data.has_come(answer.start):
        return answer
    return answer.noting([not_yet_remark(answer.start)])


def _is_ledger(village_data: VillageData, resource: Resource) -> bool:
    summary = village_data.summaries.get(resource.path) if resource.item.is_ledger else None
    return summary is not None and money_factor(summary.unit) is not None


def _ledgers(village_data: VillageData, item_name: str) -> list[Resource]:
    return [
        resource for resource in village_data.items.get(item_name, ()) if _is_ledger(village_data, resource)
    ]


def _leads(village_data: VillageData, resource: Resource) -> Iterator[Answer]:
    """Yield what could lead a record's page, the best first."""
    if (totals := village_data.closed.get(resource.path)) is not None:
        yield closed_answer(village_data, resource, totals)
    elif _is_ledger(village_data, resource):
        yield month_answer(village_data, [resource])
    elif vote := village_data.once(public_election, resource):
        yield team_answer(village_data, winners_of(vote))
    elif edition := edition_of(village_data, resource):
        yield edition_answer(village_data, edition)
    elif amendment := read_amendment(resource):
        yield amendment_answer(village_data, amendment)
    elif resource.path in village_data.tables:
        for rule in resource.item.answers:
            if not rule.each:
                yield from _declared_answers(village_data, resource, rule)
        if (rows := rows_answer(village_data, resource)) is not None:
            yield rows


def _declared_answers(
    village_data: VillageData, resource: Resource, rule: AnswerRule, files: Sequence[Resource] = ()
) -> Iterator[Answer]:
    """Yield a rule's answers for one record, or for all ``files`` of its period together."""
    if rule.sentences:
        worded = with_amendment_named(resource, with_voters_named(resource, rule))
        yield from DeclaredAnswer(village_data, resource, worded, files).answers()
    elif resource.item.schema.rows.statement:
        yield from statement_answers(village_data, files or [resource], rule)


def _of_resource(village_data: VillageData, resource: Resource) -> Iterator[Answer]:
    lead = lead_answer(village_data, resource)
    if lead is not None:
        yield lead
    if _is_ledger(village_data, resource):
        yield from largest_answers(village_data, [resource])
        yield balance_answer(village_data, [resource])
    computed = ASKED if village_data.once(public_election, resource) else ()
    if resource.path not in village_data.tables:
        return
    for rule in resource.item.answers:
        if rule.name not in computed and (lead is None or rule.name != lead.name):
            yield from _declared_answers(village_data, resource, rule)


def _of_files(village_data: VillageData, resource: Resource) -> Iterator[Answer]:
    """Yield the answers of all files of a split period together; none unless they add up."""
    files = files_of(village_data, resource)
    if len(ledgers := [file for file in files if _is_ledger(village_data, file)]) > 1:
        yield month_answer(village_data, ledgers)
        yield from largest_answers(village_data, ledgers)
    elif is_part(resource) and not resource.item.is_ledger and _can_add(village_data, resource, files):
        for rule in sorted(resource.item.answers, key=lambda rule: bool(rule.each)):
            yield from _declared_answers(village_data, resource, rule, files)


def _can_add(village_data: VillageData, resource: Resource, files: Sequence[Resource]) -> bool:
    """Return whether ``files`` are public tables of one form that do not repeat each other."""
    if resource.item.is_document or resource.item.is_private:
        return False
    rows = AnswerRows(village_data, resource, files, "")
    return all(map(rows.is_comparable, files)) and not restate_each_other(files)


def _widest_first(resource: Resource) -> int:
    """Return the place of a file's entity among all: the village's come before a group's."""
    schema = resource.table.schema
    name = schema.name_of("entity")
    entities = schema.field_named(name).constraints.get("enum", ()) if name else ()
    covered = set(resource.table.values.get(name or "", ()))
    covered |= {standard_name("entity", entity) for entity in covered if entity}
    return next((place for place, entity in enumerate(entities) if entity in covered), 0)


def _of_year(village_data: VillageData, item_name: str, year: int) -> tuple[Answer, ...]:
    return village_data.once(_all, answers_of_year, item_name, year)


def _current(village_data: VillageData, item_name: str) -> list[Resource]:
    """Return the records that hold now, the newest first: one of each scheme, or those of the last period."""
    shown = publishable(reversed(village_data.items.get(item_name, ())))
    if shown and (shown[0].item.schemes or shown[0].item.cadence == "standing"):
        # An edition's answer covers its amendments too.
        shown = [resource for resource in shown if not is_amendment(resource)] or shown
        by_text: dict[str, list[Resource]] = {}
        for resource in shown:
            by_text.setdefault(text_key(resource), []).append(resource)
        newest = (
            resource for series in by_text.values() for resource in latest(begun(village_data, series[::-1]))
        )
        return sorted(
            newest,
            key=lambda resource: (not village_data.has_come(resource.period.start), _is_secondary(resource)),
        )
    shown = begun(village_data, shown)
    last = [resource for resource in shown if resource.period == shown[0].period]
    if last and is_part(last[0]):
        last.sort(key=lambda resource: (_widest_first(resource), resource.position))
    return last


def _is_secondary(resource: Resource) -> bool:
    """Return whether a record is a rule book on one subject, or a further batch of a subsidy scheme."""
    return resource.is_further_batch or bool(subject_of(resource))


def _of_item(village_data: VillageData, item_name: str) -> Iterator[Answer]:
    current = village_data.once(_current, item_name)
    if voted := list(current_answers(village_data, item_name)):
        yield from voted
        yield from (
            answer for answer in _of_each(village_data, current) if answer.name.partition("@")[0] != ELECTED
        )
        return
    records = village_data.items.get(item_name, ())
    nil = []
    for obligation in village_data.checked_village.obligations:
        is_nil = obligation.state is ObligationStatus.NIL and obligation.item.name == item_name
        if is_nil and all(record.period.end < obligation.period.start for record in records):
            nil.append(obligation)
    ledgers = [resource for resource in current if _is_ledger(village_data, resource)]
    if ledgers:
        yield _with_notices(village_data, ledgers[0], balance_answer(village_data, ledgers[::-1]))
    if nil:
        nothing = nil_answer(village_data, max(nil, key=lambda obligation: obligation.period))
        yield _with_last_table(village_data, nothing, current[0]) if current and not ledgers else nothing
    if current and (together := list(_of_files(village_data, current[0]))):
        yield from (_with_later(village_data, current[0], answer) for answer in together)
    else:
        yield from _of_each(village_data, current)
    if ledgers:
        yield from _of_year(village_data, item_name, ledgers[0].period.end.year)
        for balances in (entity_balances, account_balances):
            for answer in balances(village_data, ledgers[::-1]):
                yield _with_notices(village_data, ledgers[0], answer)
        yield from parts_of_year(village_data, item_name, ledgers[0].period.end.year)


def _with_last_table(village_data: VillageData, nothing: Answer, last: Resource) -> Answer:
    """Return a nil declaration with the previous table's lead, because an earlier debt may still be owed."""
    item = last.item
    lead = None if item.is_private or item.period_kind is None else period_lead(village_data, last)
    rule = next((answer for answer in item.answers if lead is not None and answer.name == lead.name), None)
    if lead is None or rule is None or (rule.time == "during" and not is_running(item, rule)):
        return nothing
    return nothing._replace(
        details=(_("Previous table: {answer}").format(answer=lead.sentence),), remarks=lead.remarks
    )


def _of_each(village_data: VillageData, current: list[Resource]) -> Iterator[Answer]:
    """Yield the answers of each record; the list of all events replaces the last one's lead."""
    events = _events(village_data, current[0]) if current else None
    if events is not None:
        yield _with_later(village_data, current[0], events)
    for position, resource in enumerate(current):
        # The slice skips the record's lead if the list of events has replaced it.
        for answer in resource_answers(village_data, resource)[events is not None :]:
            if not (answer.name == "balance" and _is_ledger(village_data, resource)):
                yield _with_later(
                    village_data, resource, _dated(answer, resource.stem) if position else answer
                )


def _events(village_data: VillageData, newest: Resource) -> Answer | None:
    """Return the list of all events, if there are several and the newest would lead with a figure."""
    events = [] if newest.item.is_private or newest.item.schemes else events_of(village_data, newest)
    leads = {event.path: lead for event in events if (lead := lead_answer(village_data, event))}
    if len(leads) < 2 or newest.path not in leads or leads[newest.path].value is None:
        return None
    return events_answer(village_data, [event for event in events if event.period <= newest.period], leads)


def _with_later(village_data: VillageData, resource: Resource, answer: Answer) -> Answer:
    return answer.noting(later_records(village_data, resource))


def _with_notices(village_data: VillageData, newest: Resource, balance: Answer) -> Answer:
    if not keeps_village_money(newest.item):
        return _with_later(village_data, newest, balance)
    notices = village_data.once(balance_notices, newest.item.name, newest)
    return notices.added_to(_not_yet(village_data, balance))


def _dated(answer: Answer, stem: str) -> Answer:
    # Make the answer's name unique by adding its record or period, as in "balance@2026-03".
    return answer._replace(name=f"{answer.name}@{stem}")


def _of_village(village_data: VillageData) -> Iterator[Answer]:
    for item in village_data.shown_items():
        yield from _searched(village_data, item)
    yield from guide_answers(village_data)


def _searched(village_data: VillageData, item: DisclosureItem) -> Iterator[Answer]:
    answers = item_answers(village_data, item.name)
    now = [answer for answer in answers if answer.name.partition("@")[0] not in (ROWS, CLOSED)]
    url = village_data.item_url(item.name)
    yield from (answer._replace(url=url) for answer in now) if item.is_private else now
    if item.is_ledger:
        yield from _earlier_ledgers(village_data, item.name)
    elif item.cadence == "event":
        earlier = _earlier_events(village_data, item.name, now)
        yield from (answer._replace(url=url) for answer in earlier) if item.is_private else earlier
    elif now and not item.is_private and item.entitlement is not None and item.entitlement.per_share:
        yield from _earlier_dividend(village_data, item.name, now[0])


def _earlier_ledgers(village_data: VillageData, item_name: str) -> Iterator[Answer]:
    ledgers = _ledgers(village_data, item_name)[::-1]
    for resource in list({ledger.period: ledger for ledger in ledgers}.values())[1:_MONTHS]:
        if lead := next(_of_files(village_data, resource), None) or lead_answer(village_data, resource):
            yield _dated(lead, resource.period.text)
        balance = balance_answer(
            village_data, [ledger for ledger in ledgers if ledger.period == resource.period][::-1]
        )
        question = _("What was the balance at the end of {period}?").format(period=resource.period.title)
        balance = balance._replace(
            asked=(question, *balance.asked[1:]), heading=balance.heading and _("Balance at the time")
        )
        yield _dated(balance, resource.period.text)
    years = list(dict.fromkeys(resource.period.end.year for resource in ledgers))
    for age, year in enumerate(years[1:], 1):
        for answer in _of_year(village_data, item_name, year):
            # Only the answers about one category or entity have a "/" in their name.
            if age < _DETAILED_YEARS or "/" not in answer.name:
                yield _dated(answer, str(year))


def _earlier_dividend(village_data: VillageData, item_name: str, now: Answer) -> Iterator[Answer]:
    """Yield the leads of last year's plans, each with a remark that quotes the current plan ``now``."""
    for resource in village_data.items[item_name]:
        lead = lead_answer(village_data, resource) if resource.period.end.year == now.end.year - 1 else None
        if lead is not None and lead.asked[0] == now.asked[0]:
            newer = _("There is a later plan: {answer}").format(answer=now.sentence)
            yield _dated(lead.noting([newer]), resource.stem)


def _earlier_events(village_data: VillageData, item_name: str, now: list[Answer]) -> Iterator[Answer]:
    """Yield the answers of earlier events to the questions that no later one answers.

    A list of recipients answers too if it is longer than the later ones, which may only add to it.
    """
    questions = {question for answer in now for question in answer.asked}
    current = village_data.once(_current, item_name)
    paths = {resource.path for resource in current}
    lengths = {
        answer.name: _length_of(village_data, resource)
        for resource in filter(_lists_recipients, current)
        for answer in resource_answers(village_data, resource)
    }
    for resource in reversed(village_data.items.get(item_name, ())[-_EVENTS:]):
        if resource.path not in paths:
            for answer in resource_answers(village_data, resource):
                if answer.name in (ROWS, CLOSED):
                    continue
                length = _length_of(village_data, resource) if _lists_recipients(resource) else 0
                if answer.asked[0] not in questions:
                    asked = tuple(question for question in answer.asked if question not in questions)
                elif length > lengths.get(answer.name, length):
                    asked = answer.asked
                else:
                    continue
                questions.update(asked)
                lengths[answer.name] = length
                yield _dated(answer, resource.stem)._replace(asked=asked)


def _lists_recipients(resource: Resource) -> bool:
    """Return whether a record names the recipients of schemes, and nothing says whether they are all."""
    item = resource.item
    return item.is_private and item.cadence == "event" and bool(item.schemes)


def _length_of(village_data: VillageData, resource: Resource) -> int:
    """Return how many rows a list has, which stays public after its display."""
    totals = village_data.closed.get(resource.path)
    return totals.rows if totals is not None else len(resource.table)

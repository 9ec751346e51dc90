"""A village's prepared answers, as the file that its search page ranks and draws.

An entry is found by the questions in ``asked``, and by the words in ``when``, such as "last year". Its
``scope`` is printed before its ``sentence``, and adds what that lacks: whose money, and which time.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date
from decimal import Decimal

from generator.check.cross_checks.officers import ROSTER, SUPERVISORS
from generator.core.language import (
    _,
    as_sentence,
    join_clauses,
    join_statements,
    with_label,
)
from generator.core.values.book_names import book_name
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.site import ANSWERS, File
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.documents import changes_of
from generator.render.answers.named_persons import has_private_lines, lists_persons
from generator.render.answers.neutral_views import neutral_items
from generator.render.answers.project_funding import funding_answers
from generator.render.answers.time_spans import source_of
from generator.render.answers.village_answers import village_answers
from generator.render.data.village_data import VillageData
from generator.render.parts.charts import bar_percent
from generator.render.parts.number_text import (
    day,
    exact_figure,
    qualified,
    rounded_amount,
)
from generator.render.parts.owner_scope import owner_names
from generator.render.parts.page_language import is_english_throughout
from generator.render.search.book_answers import with_breakdowns
from generator.render.search.rule_changes import rule_changes
from generator.render.search.scheme_answers import scheme_answers, with_other_batches
from generator.render.search.search_text import names_officials
from generator.render.search.village_facts import village_facts
from generator.render.search.village_search import compact, search_url
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.thing_links import owed_on

_TEXT_KEYS = ("end", "start", "until", "url", "asked", "scope", "sentence", "details", "remarks", "source")
_CHINESE = re.compile("[\u3400-\u9fff]")


def answers_file(village_data: VillageData) -> File:
    """Return the file in the current language, without empty values and with addresses below the home."""
    entries = [*_answer_entries(village_data), *village_facts(village_data)]
    return File(f"{search_url(village_data.url)}{ANSWERS}", compact(entries))


def _answer_entries(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield an entry for each computed answer.

    If an item has unclassified money, its entries have only their text, and the key "neutral" lists the whole
    entry. A program that reads a figure therefore cannot mistake money in or out for income or spending.
    """
    neutral = neutral_items(village_data.summaries)
    for answer, until in _searchable(village_data):
        entry = _entry(village_data, answer, until)
        if answer.item in neutral:
            text = {key: value for key, value in entry.items() if key in _TEXT_KEYS}
            entry = text | {"neutral": [entry]}
        yield entry


def _searchable(village_data: VillageData) -> Iterator[tuple[Answer, date | None]]:
    """Yield the answers that a phone may keep; the totals of a list with the last day of its display."""
    displayed = {
        (village_data.once(source_of, resource), resource.period.start): (resource, until)
        for resource, until in _displayed(village_data)
    }
    answers = with_breakdowns(village_data, village_answers(village_data))
    for answer in (*answers, *rule_changes(village_data), *funding_answers(village_data)):
        item = village_data.latest_item(answer.item)
        if answer.rule == "guide":
            yield answer, None
            continue
        keeps_lines = not answer.may_name_persons or _may_index_lines(item)
        kept = answer if keeps_lines else answer._replace(lines=(), lines_title="")
        if not item.is_private:
            yield kept, None
        elif (answer.source, answer.start) in displayed:
            resource, until = displayed[answer.source, answer.start]
            kept = with_other_batches(village_data, kept, resource)
            yield kept._replace(lines=tuple(line._replace(url="") for line in kept.lines)), until
    answered = {resource.path for resource, _until in displayed.values()}
    for answer in scheme_answers(village_data, answered):
        yield answer, None


def _displayed(village_data: VillageData) -> Iterator[tuple[Resource, date]]:
    """Yield each list of persons on display, with the day on which that ends."""
    for resource in village_data.checked_village.package.resources:
        obligation = village_data.obligations.get(resource.path) if resource.item.is_private else None
        if obligation is not None and obligation.display is not None and obligation.display.is_running:
            yield resource, obligation.display.end


def _may_index_lines(item: DisclosureItem) -> bool:
    """Return whether an answer's lines name nobody but office holders, or those whom indexed rows name."""
    if item.name in (ROSTER, SUPERVISORS):
        return True
    names_anybody = lists_persons(item.schema) or any(map(names_officials, item.schema.fields))
    return not (item.is_private or item.is_document or names_anybody)


def _entry(village_data: VillageData, answer: Answer, until: date | None) -> dict[str, object]:
    home = village_data.url
    item = village_data.latest_item(answer.item)
    values = [line.value for line in answer.lines if line.value is not None]
    longest = max(values) if len(values) > 1 and min(values) >= 0 else None
    entry: dict[str, object] = {
        "end": answer.end.isoformat(),
        "start": answer.start.isoformat(),
        "standard": item.entitlement is not None,
        "until": until and until.isoformat(),
        "when": village_data.once(_relative_times, answer.start, answer.end),
        "url": answer.url.removeprefix(home),
        "asked": _phrasings(village_data, answer),
        "title": answer.lines and answer.lines_title,
        "private": has_private_lines(answer),
        "out": answer.is_outgoing,
        "lines": [_cells(line, home, longest) for line in answer.lines],
        "scope": _scope(answer),
        "sentence": answer.sentence,
        "details": (*answer.details, *_other_arrears(village_data, item, answer)),
        "remarks": answer.remarks,
        "source": answer.source,
        "later": village_data.once(_later_lines).get(answer.url.partition("#")[0]),
    }
    if answer.value is not None:
        figures = (rounded_amount(answer.value, answer.unit).strip(), exact_figure(answer.value, answer.unit))
        entry |= {"heading": answer.heading, "figure": (*figures, answer.span)}
    return {key: value for key, value in entry.items() if value}


def _scope(answer: Answer) -> str:
    """Return the label that names an answer's owners and its time, as far as its sentence does not."""
    parts = []
    if not all(book_name(owner) in answer.sentence for owner in answer.owners):
        wording = _("{owners} together") if len(answer.owners) > 1 else "{owners}"
        parts.append(wording.format(owners=owner_names(answer.owners)))
    if answer.span not in answer.sentence and str(answer.end.year) not in answer.sentence:
        parts.append(answer.span)
    return with_label(join_clauses(parts), "") if parts else ""


def _phrasings(village_data: VillageData, answer: Answer) -> list[str]:
    """Return an answer's questions. An English county's English pages get no Chinese phrasings."""
    question, *others = answer.asked
    if is_english_throughout(village_data.config.settings.language):
        others = [phrasing for phrasing in others if not _CHINESE.search(phrasing)]
    return [question, *others]


def _relative_times(village_data: VillageData, start: date, end: date) -> list[str]:
    """Return what people call the year and the month of a span of time today."""
    month = village_data.now("month").start
    years_ago = month.year - end.year
    words = [{0: _("this year"), 1: _("last year")}.get(years_ago)]
    if start == end.replace(day=1):
        months_ago = 12 * years_ago + month.month - end.month
        words.append({0: _("this month"), 1: _("last month")}.get(months_ago))
    return list(filter(None, words))


def _other_arrears(village_data: VillageData, item: DisclosureItem, answer: Answer) -> Iterator[str]:
    """Yield a sentence on the arrears in other registers, if the answer reports what is unpaid.

    A contract whose rent for this year is paid may still have an older debt among the receivables.
    """
    if not item.things:
        return
    unpaid_column = item.schema.name_of("balance")
    sentences = (sentence for rule in item.answers if rule.name == answer.rule for sentence in rule.sentences)
    if not any(sentence.rows.having == unpaid_column for sentence in sentences):
        return
    debts = [
        qualified(thing.title, [note])
        for thing in village_data.things.by_id.values()
        if answer.url in (village_data.thing_url(thing.id), village_data.resource_url(thing.newest.resource))
        for _row, note in owed_on(village_data, thing)
    ]
    if debts:
        text = with_label(_("Arrears listed in other records"), join_statements(debts))
        yield as_sentence(text)


def _later_lines(village_data: VillageData) -> dict[str, list[tuple[str, str, str, str]]]:
    """Return by a record's address the documents that have changed it, as lines."""
    lines = {}
    for resource in village_data.checked_village.package.resources:
        changes = []
        for document in changes_of(village_data, resource):
            url = village_data.resource_url(document).removeprefix(village_data.url)
            changes.append((resource_title(document), "", day(document.period.start), url))
        lines[village_data.resource_url(resource)] = changes
    return lines


def _cells(line: AnswerLine, home: str, longest: Decimal | None) -> list[str | int]:
    """Return a line with the length of its bar in per cent, without the empty cells at its end."""
    bar = bar_percent(line.value, longest) if line.value is not None and longest else 0
    cells: list[str | int] = [line.label, line.figure, line.note, line.url.removeprefix(home), bar]
    while cells and not cells[-1]:
        cells.pop()
    return cells

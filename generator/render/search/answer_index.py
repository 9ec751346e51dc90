"""A village's computed answers as a file, from which the search page draws the one that fits a question.

An entry's ``asked`` are the questions that it matches. A "flow" is a sum over a time, such as a month's
income, and a "stock" is a state on a date, such as a balance. ``timed`` marks an answer about a part of a
year or an earlier balance. An answer's name has the form rule/value@period, as in "spending_on/办公费@2025".
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from itertools import islice

from generator.compare.corrections.correction_phrases import reason_line
from generator.compare.corrections.mistakes import count_mistakes, without_repeats
from generator.core.language import (
    _,
    as_sentence,
    join_statements,
    ngettext,
    pgettext,
    translate_term,
    with_label,
)
from generator.core.values.answer_rule import LEDGER_ANSWERS, STATEMENT_ANSWERS, TIMES
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.site import ANSWERS, File
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.documents import changes_of
from generator.render.answers.event_answers import EVENTS
from generator.render.answers.ledger_wording import Ledgers
from generator.render.answers.named_persons import has_private_lines, lists_persons
from generator.render.answers.neutral_views import neutral_items
from generator.render.answers.time_spans import source_of
from generator.render.answers.village_answers import village_answers
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import whom_to_ask_url
from generator.render.parts.charts import bar_percent
from generator.render.parts.number_text import (
    YUAN,
    day,
    dialled_digits,
    exact_figure,
    qualified,
    rounded_amount,
)
from generator.render.parts.page_language import is_english_page
from generator.render.parts.place_names import place_name
from generator.render.search.asked_in_english import in_readers_words
from generator.render.search.figure_kinds import figures_given
from generator.render.search.largest_category import with_largest_categories
from generator.render.search.ledger_cells import ledger_cells
from generator.render.search.office_holders import with_office_holders
from generator.render.search.rule_changes import rule_changes
from generator.render.search.scheme_answers import scheme_answers, with_other_batches
from generator.render.search.search_text import names_officials
from generator.render.search.village_search import compact, search_url, township_path
from generator.render.search.word_answers import (
    ANY_OFFICE,
    ASKED_OF_CORRECTIONS,
    ASKED_OF_HOURS,
    ASKED_OF_HOUSEHOLDS,
    ASKED_OF_PHONES,
    word_answers,
)
from generator.render.village.correction_feeds import CORRECTIONS, is_news, quotable_rows
from generator.render.village.correction_pages import correction_view
from generator.render.village.disclosure_lines import resource_title
from generator.render.village.thing_links import owed_on
from generator.render.village.year.ledger_year import bill_of
from generator.render.village.year.money_kinds import money_kinds
from generator.render.village.year.payment_pages import GUESTS

_GUIDE = "guide/"
_MOST_CORRECTIONS = 3
# The answers of a ledger whose sentence only repeats their figure.
_ONE_SUM = ("balance", "income", "spending")
_CATEGORY_SIDES = {"income_of": "income", "spending_on": "expense"}
# An entry's keys, in the order that packs best.
_KEYS = (
    *("end", "start", "flow", "stock", "standard", "year", "until", "money", "span", "url", "asked", "timed"),
    *("title", "private", "out", "lines", "heading", "figure", "sentence", "remarks", "uncompared", "source"),
    *("books", "details", "later", "brief", "kind", "listing", "gives", "button", "holders", "english"),
)
_TEXT_KEYS = frozenset({"end", "start", "until", "url", "asked", "sentence", "details", "remarks", "source"})


def answers_file(village_data: VillageData) -> File:
    """Return the file in the current language, without empty values and with addresses below the home."""
    entries = list(_answer_entries(village_data))
    entries += (*_households(village_data), *_telephones(village_data), *_corrections(village_data))
    entries = in_readers_words(entries, village_data.config.settings.language)
    return File(f"{search_url(village_data.url)}{ANSWERS}", compact(entries))


def _answer_entries(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield an entry for each computed answer.

    If an item has unclassified money, its entries have only their text, and the key "neutral" lists the whole
    entry. A program that reads a figure therefore cannot mistake money in or out for income or spending.
    """
    neutral = neutral_items(village_data.summaries.values())
    answers = with_office_holders(village_data, with_largest_categories(village_answers(village_data)))
    for answer, until in _searchable(village_data, (*answers, *rule_changes(village_data))):
        entry = _entry(village_data, answer, until)
        if answer.item in neutral:
            text = {key: value for key, value in entry.items() if key in _TEXT_KEYS}
            entry = text | {"neutral": [entry]}
        yield entry


def _telephones(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield an entry on each contact; the first also answers whoever asks for the village's number."""
    contacts = village_data.village.contacts or village_data.config.settings.contacts
    lines = [
        (translate_term(contact.title), contact.phone, translate_term(contact.hours)) for contact in contacts
    ]
    for number, (title, phone, hours) in enumerate(lines):
        names = (title,) if number else (title, *ANY_OFFICE)
        ways = (*ASKED_OF_PHONES, *(ASKED_OF_HOURS if hours else ()))
        phrasings = [name + way for name in names for way in ways]
        yield {
            "url": whom_to_ask_url(village_data).removeprefix(village_data.url),
            "asked": (_("Phone number for {office}").format(office=title), *phrasings),
            "figure": (phone,),
            "sentence": qualified(_("Telephone {phone}").format(phone=phone), [hours] if hours else []),
            "brief": hours or 1,
            "phone": dialled_digits(phone),
            "lines": [] if number else lines[1:],
        }


def _corrections(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield the entry on what was corrected. Its lines leave out lists of persons."""
    history = village_data.corrections
    if history.is_known:
        count = count_mistakes(history.entries)
        sentence = ngettext(
            "Yes. There has been {count} correction so far.",
            "Yes. There have been {count} corrections so far.",
            count,
        ).format(count=count)
        remarks = []
        if history.is_shallow:
            remarks.append(_("Only recent version history is available, so earlier changes cannot be shown"))
        yield {
            "url": CORRECTIONS,
            "asked": (_("Has anything been corrected?"), *ASKED_OF_CORRECTIONS),
            "sentence": sentence if count else as_sentence(_("No corrections so far")),
            "lines": list(islice(_correction_lines(village_data), _MOST_CORRECTIONS)),
            "remarks": remarks,
            "button": _("Corrections log"),
        }


def _correction_lines(village_data: VillageData) -> Iterator[tuple[str, str, str, str]]:
    for correction in filter(is_news, without_repeats(village_data.corrections.entries)):
        view = correction_view(village_data, correction, 1)
        change = quotable_rows(correction, view) if len(view.rows) == 1 else ()
        text = join_statements(filter(None, (*change, reason_line(view.reason))))
        yield view.title, "", text, view.url.removeprefix(village_data.url)


def _households(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield the entry on the number of households, which is in no item but in village.yaml."""
    village = village_data.village
    if village.households and not village.is_closed_on(village_data.checked_village.as_of):
        sentence = _(
            "{village} is recorded as having {count} households; the date of the count is not given."
        )
        yield {
            "url": township_path(village_data) or "./",
            "asked": (_("How many households does the village have?"), *ASKED_OF_HOUSEHOLDS),
            "sentence": sentence.format(village=place_name(village), count=f"{village.households:,}"),
        }


def _searchable(village_data: VillageData, answers: Iterable[Answer]) -> Iterator[tuple[Answer, date | None]]:
    """Yield the answers that a phone may keep; the totals of a list with the last day of its display."""
    displayed = {
        (village_data.once(source_of, resource), resource.period.start): (resource, until)
        for resource, until in _displayed(village_data)
    }
    for answer in (*answers, *word_answers(village_data)):
        item = village_data.latest_item(answer.item)
        if answer.name.startswith(_GUIDE):
            yield answer, None
            continue
        keeps_lines = not answer.may_name_persons or _has_searchable_rows(item)
        kept = answer if keeps_lines else answer._replace(lines=(), lines_title="")
        if not item.is_private:
            yield _by_category(village_data, kept) if _rule_name(kept) == "month" else kept, None
        elif (answer.source, answer.start) in displayed:
            resource, until = displayed[answer.source, answer.start]
            kept = with_other_batches(village_data, kept, resource)
            yield kept._replace(lines=tuple(line._replace(url="") for line in kept.lines)), until
    answered = {resource.path for resource, _until in displayed.values()}
    for answer in scheme_answers(village_data, answered):
        yield answer, None


def _by_category(village_data: VillageData, month: Answer) -> Answer:
    """Return a month's answer with what the money was spent on, if its ledgers give just its total."""
    month_files = (
        resource for resource in village_data.items[month.item] if resource.period.start == month.start
    )
    books = Ledgers(
        village_data, [resource for resource in month_files if resource.path in village_data.summaries]
    )
    lines = books.category_lines("expense") if books.total("expense") == month.value else ()
    title = books.sums.choose(
        pgettext("short", "Where it went"), pgettext("short, unclassified", "Where it went")
    )
    return month._replace(lines=lines, lines_title=title) if len(lines) > 1 else month


def _displayed(village_data: VillageData) -> Iterator[tuple[Resource, date]]:
    """Yield each list of persons on display, with the day on which that ends."""
    for resource in village_data.checked_village.package.resources:
        obligation = village_data.obligations.get(resource.path) if resource.item.is_private else None
        if obligation is not None and obligation.display is not None and obligation.display.is_running:
            yield resource, obligation.display.end


def _has_searchable_rows(item: DisclosureItem) -> bool:
    """Return whether the index has an item's rows whole, so that an answer's lines add no name to it."""
    names_anybody = lists_persons(item.schema) or any(map(names_officials, item.schema.fields))
    return not (item.is_private or item.is_document or names_anybody)


def _entry(village_data: VillageData, answer: Answer, until: date | None) -> dict[str, object]:
    home = village_data.url
    item = village_data.latest_item(answer.item)
    url = answer.url.removeprefix(home)
    rule_name = _rule_name(answer)
    is_flow, is_year = _time_of(item, rule_name)
    values = [line.value for line in answer.lines if line.value is not None]
    longest = max(values) if len(values) > 1 and min(values) >= 0 else None
    entry: dict[str, object] = {
        "asked": answer.asked,
        "english": is_english_page() and answer.search.english,
        "holders": answer.search.holders,
        "start": answer.start.isoformat(),
        "end": answer.end.isoformat(),
        "flow": is_flow,
        "year": is_year and answer.end.year,
        "stock": _is_stock(item, rule_name),
        "timed": answer.name.startswith(("part_of_year/", "balance@")),
        "until": until and until.isoformat(),
        "money": answer.unit == YUAN,
        "standard": item.entitlement is not None,
        "gives": figures_given(item, answer, rule_name),
        "sentence": answer.sentence,
        "source": answer.source,
        "span": answer.value is None and answer.span,
        "url": url,
        "heading": answer.heading,
        "title": answer.lines_title,
        "lines": [_cells(line, home, longest) for line in answer.lines],
        "out": answer.is_outgoing,
        "remarks": answer.remarks,
        "details": (*answer.details, *_other_arrears(village_data, item, answer)),
        "uncompared": answer.uncompared,
        "private": has_private_lines(answer),
        "kind": _kind_url(village_data, answer).removeprefix(home),
        "button": answer.name.startswith(_GUIDE) and _("Read the text"),
        "listing": answer.name == GUESTS,
        "later": village_data.once(_later_lines).get(answer.url.partition("#")[0]),
    }
    if item.is_ledger and answer.name in ("year", f"year@{village_data.now('year').start.year - 1}"):
        entry["books"] = ledger_cells(village_data, answer)
    if answer.value is not None:
        figures = (rounded_amount(answer.value, answer.unit).strip(), exact_figure(answer.value, answer.unit))
        entry["figure"] = (*figures, answer.span)
        brief = "" if item.is_ledger and rule_name.endswith(_ONE_SUM) else answer.brief
        # The script gets the short form, True if the figure says it all, or nothing for the whole sentence.
        entry["brief"] = brief not in (None, answer.sentence) and (brief or True)
    # Empty values are left out and True is written as 1, to keep the file small.
    return {key: 1 if value is True else value for key in _KEYS if (value := entry.get(key))}


def _other_arrears(village_data: VillageData, item: DisclosureItem, answer: Answer) -> Iterator[str]:
    """Yield a sentence on the arrears in other registers, if the answer reports what is unpaid.

    A contract whose rent for this year is paid may still have an older debt among the receivables.
    """
    if not item.things:
        return
    unpaid_column = item.schema.name_of("balance")
    sentences = (
        sentence for rule in item.answers if rule.name == _rule_name(answer) for sentence in rule.sentences
    )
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


def _kind_url(village_data: VillageData, answer: Answer) -> str:
    """Return the address of the category's page for an answer on one category; "" for any other."""
    side = _CATEGORY_SIDES.get(_rule_name(answer))
    if side is None or not bill_of(village_data, village_data.items[answer.item][-1]):
        return ""
    label = answer.name.partition("/")[2].removesuffix(f"@{answer.end.year}")
    return money_kinds(village_data).label_url(side, label)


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


def _rule_name(answer: Answer) -> str:
    return answer.name.partition("@")[0].partition("/")[0]


def _time_of(item: DisclosureItem, name: str) -> tuple[bool, bool]:
    """Return whether the answer ``name`` adds up what happened in its time, and if that is a year so far.

    A balance, a register, a running total and one event of several are no such flow.
    """
    rule = next((answer for answer in item.answers if answer.name == name and answer.sentences), None)
    if rule is None and item.schema.rows.statement and name in STATEMENT_ANSWERS:
        return True, item.period_kind == "year"
    if rule is None:
        is_flow = name in (*LEDGER_ANSWERS, GUESTS, EVENTS) and not name.endswith("balance")
        return is_flow, is_flow and name not in ("month", "largest", "part_of_year")
    if rule.sentences[0].rows.is_over_year:
        return True, True
    # The first of ``TIMES`` is "during".
    is_flow = rule.time == TIMES[0]
    return is_flow, is_flow and item.period_kind == "year"


def _is_stock(item: DisclosureItem, name: str) -> bool:
    """Return whether the answer ``name`` reports a state, such as a balance, at the end of its time."""
    if item.is_ledger and name in LEDGER_ANSWERS:
        return name.endswith("balance")
    # The second of ``TIMES`` is "end".
    return any(rule.name == name and rule.time == TIMES[1] for rule in item.answers)


def _cells(line: AnswerLine, home: str, longest: Decimal | None) -> list[str | int]:
    """Return a line with the length of its bar in per cent, without the empty cells at its end."""
    bar = bar_percent(line.value, longest) if line.value is not None and longest else 0
    cells: list[str | int] = [line.label, line.figure, line.note, line.url.removeprefix(home), bar]
    while cells and not cells[-1]:
        cells.pop()
    return cells

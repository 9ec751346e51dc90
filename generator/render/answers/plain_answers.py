"""What is said without a declared answer: a number of rows, a closed list's totals, a nil declaration.

A list of persons is "closed" while only its totals may be published. A nil declaration is a line in the
village's register which says that a period had nothing to report.
"""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal

from generator.check.arithmetic.stray_totals import entry_rows
from generator.check.calendar.obligations import Obligation
from generator.core.language import _, as_sentence, ngettext, translate_message, translate_term
from generator.core.values.answer_rule import TITLE
from generator.core.values.item import DisclosureItem, TableSchema
from generator.core.values.list_commitment import COUNTED_UNITS
from generator.core.values.resource import Resource
from generator.read.tables.row_doubts import UNSUMMED, list_warnings
from generator.render.answers.answer import Answer
from generator.render.answers.documents import change_remarks
from generator.render.answers.remarks.batch_doubts import list_total_doubts
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.time_spans import dated, part_span, source_of
from generator.render.data.public_table import Totals
from generator.render.data.village_data import VillageData
from generator.render.parts.commitment_text import TIMES_COUNTED
from generator.render.parts.number_text import amount, exact_amount, in_unit, join_phrases

# The names of these answers. Search offers only NIL.
ROWS = "rows"
CLOSED = "closed"
NIL = "nil"


def rows_answer(village_data: VillageData, resource: Resource) -> Answer | None:
    """Return how many rows a public table has; None for a document without lists."""
    item = resource.item
    count = entry_count(village_data, resource)
    if item.is_document and not count:
        return None
    counted = ngettext("{title} has {count} entry", "{title} has {count} entries", count).format(
        title=_table_name(resource), count=count
    )
    text = as_sentence(counted)
    answer = _answer(village_data, resource, ROWS, (translate_term(item.question),), text)
    return answer.noting((*change_remarks(village_data, resource), *remarks_on(village_data, [resource])))


def entry_count(village_data: VillageData, resource: Resource) -> int:
    """Return the number of entries in a public table, or in all lists of a document."""
    item = resource.item
    tables = list(resource.parts.values()) if item.is_document else [village_data.tables[resource.path]]
    return sum(len(entry_rows(item, table)) for table in tables)


def closed_answer(village_data: VillageData, resource: Resource, totals: Totals) -> Answer:
    """Return what remains of a list of persons outside its display: the totals of its list commitment."""
    item = resource.item
    asked = _lead_questions(item, resource.subject)
    remarks = closed_remarks(resource)
    if remarks:
        asked = (translate_term(item.question), *asked)
    answer = _answer(village_data, resource, CLOSED, asked, totals_sentence(resource, totals))
    return answer.noting((*list_total_doubts(village_data, resource), *remarks))


def closed_remarks(resource: Resource) -> tuple[str, ...]:
    """Return what the schema says beside the totals of a closed list that may mix kinds of aid.

    A notice of one date may mix them whatever its file is called. A period's batch of one scheme does not.
    """
    if resource.period.kind != "day" and resource.item.scheme_title(resource.slug):
        return ()
    rules = resource.item.answers
    return tuple(translate_term(rule.closed) for rule in rules if rule.closed)


def nil_answer(village_data: VillageData, obligation: Obligation) -> Answer:
    """Return that the register declares nothing to report for a period."""
    item, period = obligation.item, obligation.period
    title = item.shown_title
    sentence = _("{span}: there was nothing to report under “{title}”.").format(
        span=period.title, title=title
    )
    source = _("Disclosure register")
    url = village_data.item_url(item.name)
    asked = _lead_questions(item, title)
    return Answer(
        item=item.name,
        name=NIL,
        asked=asked,
        sentence=sentence,
        span=period.title,
        start=period.start,
        end=period.end,
        source=source,
        url=url,
    )


def _lead_questions(item: DisclosureItem, title: str) -> tuple[str, ...]:
    """Return the ways of asking for an item's first answer that need no rows."""
    rule = item.answers[0] if item.answers else None
    texts = (translate_term(rule.question), *rule.asked) if rule is not None else ()
    question, *asked = [text.replace(f"{{{TITLE}}}", title) for text in texts] or [""]
    first = question if question and "{" not in question else translate_term(item.question)
    return (first, *(text for text in asked if "{" not in text))


def _answer(
    village_data: VillageData, resource: Resource, name: str, asked: tuple[str, ...], text: str
) -> Answer:
    item, period = resource.item, resource.period
    span = part_span(period.title, resource)
    sentence = dated(text, span, is_recorded=item.period_kind is None)
    source = source_of(village_data, resource)
    url = village_data.resource_url(resource)
    return Answer(
        item=item.name,
        name=name,
        asked=asked,
        sentence=sentence,
        span=span,
        start=period.start,
        end=period.end,
        source=source,
        url=url,
        brief=text,
    )


def _table_name(resource: Resource) -> str:
    """Return a record's title as the subject of a sentence; English quotes it."""
    return _("the table “{subject}”").format(subject=resource.subject)


def totals_sentence(resource: Resource, totals: Totals) -> str:
    """Return how many rows a list had, and what its columns added up to."""
    # The totals do not know the kinds of the rows, which need not be that of the file's name.
    has_kinds = any(rule.closed for rule in resource.item.answers)
    title = _("This list") if resource.slug and has_kinds else _table_name(resource)
    phrases = [
        ngettext("{title} has {count} entry", "{title} has {count} entries", totals.rows).format(
            title=title, count=totals.rows
        )
    ]
    if UNSUMMED in list_warnings(resource):
        return as_sentence(join_phrases(phrases))
    for name, total in totals.sums.items():
        field = resource.item.schema.field_named(name)
        if not total and field.role != "amount":
            continue  # The column is empty.
        unit = field.unit or ("元" if field.role == "amount" else "")
        if totals.rows > 1 and unit in COUNTED_UNITS:
            unit = translate_message(TIMES_COUNTED[unit])  # One person may appear in several rows.
        formatted = amount(total) if field.role == "amount" else f"{total:,}"
        figure = in_unit(formatted, unit).strip()
        phrases.append(_("“{heading}” totals {total}").format(heading=translate_term(name), total=figure))
    phrases += standard_words(totals.standard, resource.item.schema)
    return as_sentence(join_phrases(phrases))


def standard_words(standard: Mapping[str, Decimal], schema: TableSchema | None = None) -> list[str]:
    """Return the phrase for the rate at which a whole list was paid, if there is a single rate."""
    units = {field.role: field.unit for field in schema.fields} if schema is not None else {}
    unit = (units.get("standard") or units.get("amount") or "元").partition("/")[0]
    phrases = []
    for measure, paid in standard.items():
        figure = in_unit(exact_amount(paid), unit)
        if measure:
            wording = _("the rate is {standard} per {measure}")
            # The "1" selects the unit's singular, as in "per month".
            phrases.append(wording.format(measure=translate_term(measure, "1"), standard=figure))
        else:
            phrases.append(_("the rate is {standard}").format(standard=figure))
    return phrases

"""What only search answers: hospitality in the village's ledger, and a year's homesteads."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _, join_list, ngettext, pgettext
from generator.core.values.resource import only_held_back
from generator.render.answers.answer import Answer, AnswerLine
from generator.render.answers.event_answers import EVENTS
from generator.render.answers.ledger_payments import Payment
from generator.render.answers.ledger_wording import money_line
from generator.render.answers.project_funding import funding_answers
from generator.render.answers.time_spans import awaiting_remark, events_of_year, source_of
from generator.render.answers.village_answers import year_answers
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import month_day
from generator.render.village.year.ledger_year import ledger_years, left_out
from generator.render.village.year.payment_pages import GUESTS, year_payments

# Each ``ASKED_OF`` tuple has Chinese ways of asking about its subject. "Guests" means spending on
# hospitality, and a homestead is a plot that is approved for a house.
_ASKED_OF_GUESTS = ("招待费多少钱", "招待费花了多少钱")
_MOST_PAYMENTS = 5
# What people say instead of an office's title: "the village", "the committee", "to report a problem".
ANY_OFFICE = ("村里", "村委会", "反映问题")
ASKED_OF_PHONES = ("电话多少", "电话是几号", "打哪个电话", "怎么联系")
ASKED_OF_HOURS = ("什么时候上班", "什么时候开门")
ASKED_OF_CORRECTIONS = ("有什么更正", "账改过没有", "账修改过没有", "哪一笔账修改了", "账为什么更正")
_HOMESTEADS = "homesteads"
_ASKED_OF_HOMESTEADS = (
    *("宅基地批了谁", "宅基地批给了谁", "宅基地批了多少", "宅基地一共批了几户", "一共批了几户宅基地"),
    *("批了多少宅基地", "谁批了宅基地", "谁家批了宅基地", "哪几家批了宅基地", "批了哪几家宅基地"),
)
ASKED_OF_HOUSEHOLDS = ("一共有多少户", "一共有多少户人家", "一共有多少户人", "一共有多少户村民", "户数是多少")


def word_answers(village_data: VillageData) -> Iterator[Answer]:
    """Yield the answers that only search offers."""
    yield from _hospitality(village_data)
    yield from _homesteads(village_data)
    yield from funding_answers(village_data)


def _homesteads(village_data: VillageData) -> Iterator[Answer]:
    """Yield the number of rows in the year's lists, with a link to the newest, while that may be shown."""
    lists = [
        resource
        for resource in village_data.items.get(_HOMESTEADS, ())
        if resource.path in village_data.tables
    ]
    if not lists:
        return
    newest, year = lists[-1], lists[-1].period.end.year
    events = events_of_year(village_data, newest)
    tables = village_data.tables
    closed = village_data.closed
    shown = [
        event for event in events if not event.is_held_back and village_data.has_come(event.period.start)
    ]
    count = sum(
        len(tables[resource.path]) if resource.path in tables else closed[resource.path].rows
        for resource in shown
    )
    sentence = ngettext(
        "There is {lists} list of homestead approvals for {year}, with {total}. "
        "The list dated {day} has {rows} and is on display; see the table for who was approved.",
        "There are {lists} lists of homestead approvals for {year}, with {total} in total. "
        "The list dated {day} has {rows} and is on display; see the table for who was approved.",
        len(shown),
    )
    hidden = _("The list dated {days} is not on display, so names are not shown.")
    days = join_list(
        dict.fromkeys(month_day(resource.period.end) for resource in shown if resource.path not in tables)
    )
    question = _("How many homesteads were approved in {year}, and for whom?").format(year=year)
    phrasings = [f"{year}年{words}" for words in _ASKED_OF_HOMESTEADS]
    answer = Answer(
        item=_HOMESTEADS,
        name=EVENTS,
        asked=(question, *phrasings),
        sentence=sentence.format(
            year=year,
            lists=len(shown),
            total=ngettext("{count} entry", "{count} entries", count).format(count=count),
            day=month_day(newest.period.end),
            rows=ngettext("{count} entry", "{count} entries", len(newest.table)).format(
                count=len(newest.table)
            ),
        ),
        span=pgettext("date", "{year}").format(year=year),
        start=newest.period.start,
        end=newest.period.end,
        source=source_of(village_data, newest),
        url=village_data.resource_url(newest),
        details=(hidden.format(days=days),) if days else (),
    )
    yield answer.noting(awaiting_remark([resource.title]) for resource in only_held_back(events))


def _hospitality(village_data: VillageData) -> Iterator[Answer]:
    """Yield the newest year's payments that contain a word for hospitality, if there are any.

    The payments are not added up, because a word does not prove what a payment was for.
    """
    for year in (ledger_year.ledgers or ledger_year for ledger_year in ledger_years(village_data)[:1]):
        lead = next(
            (answer for answer in year_answers(village_data, year.year) if answer.item == year.item), None
        )
        listing = year_payments(village_data, year.year)
        payments = listing.guest_payments()
        if lead is None or not payments:
            continue
        url = listing.kind_url(GUESTS)
        lines = [_payment_line(village_data, payment) for payment in payments[:_MOST_PAYMENTS]]
        if rest := payments[_MOST_PAYMENTS:]:
            lines.append(AnswerLine(_("{count} others").format(count=len(rest)), url=url))
        yield Answer(
            item=lead.item,
            name=GUESTS,
            asked=(_("Was anything spent on hospitality?"), *_ASKED_OF_GUESTS),
            sentence=listing.guests_sentence(),
            span=lead.span,
            start=lead.start,
            end=lead.end,
            source=lead.source,
            url=url,
            lines=tuple(lines),
            is_outgoing=True,
            remarks=tuple(left_out(village_data, year)),
        )


def _payment_line(village_data: VillageData, payment: Payment) -> AnswerLine:
    caution = _("This payment was later reversed in full") if payment.is_reversed else payment.caution
    note = f"{payment.day_text} {caution}".strip()
    return money_line(payment.label, payment.amount, note, f"{village_data.url}{payment.url}")

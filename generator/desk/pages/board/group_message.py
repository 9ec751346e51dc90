"""Builds the message about a published record that the clerk forwards to the villagers' group chat.

The message repeats the top of the record's public page. Its text has these parts, each on its own lines and
left out if empty:

1. the title, and the notice of a correction;
2. the page's first sentence, with its details and any deadline for objections;
3. for a ledger, the balance and its date;
4. the record's own prose, unless it names a person;
5. up to six lines with figures, such as a ledger's largest payments;
6. the remarks, the source, and the link to the page.

An ``Answer`` is the fact with which a page begins. A ``MonthBill`` is a ledger's monthly statement.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from generator.core.language import _, use_language
from generator.core.values.resource import Resource
from generator.core.values.schemes import spelt_name
from generator.desk.pages.board.correction_notice import correction_notice
from generator.desk.pages.board.loudspeaker import loudspeaker_text
from generator.desk.pages.board.public_links import villagers_link
from generator.desk.pages.board.published_view import PublishedTable
from generator.desk.web.app_context import AppContext
from generator.render.answers.answer import Answer
from generator.render.answers.named_persons import has_private_lines, names_somebody
from generator.render.data.community_terms import own_terms
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import publish_resource
from generator.render.localised_sites import main_language
from generator.render.parts.number_text import day, exact_figure, rounded_amount
from generator.render.parts.place_names import place_name
from generator.render.village.home_days import home_days
from generator.render.village.period.period_view import PeriodView, period_view
from generator.render.village.year.month_bill import MonthBill

_MOST_LINES = 6


@dataclass(frozen=True, slots=True)
class GroupMessage:
    """The three forms of a message."""

    # The text for the chat.
    text: str
    # The key points as JSON, from which picture.js draws a picture for the chat.
    points: str
    # The text to read out over the village's loudspeaker. Only a ledger has one.
    loudspeaker: str


def group_messages(context: AppContext, tables: Sequence[PublishedTable]) -> Iterator[GroupMessage]:
    """Yield the message for each table that is not held back, and none for a nil report."""
    villages: dict[str, VillageData] = {}
    for table in tables:
        village = table.location.village
        if table.record.is_nil:
            continue
        if village.folder not in villages:
            villages[village.folder] = context.page_data(village)
        data = villages[village.folder]
        for resource in data.items.get(table.record.item.name, ()):
            if resource.stem == table.record.stem and not resource.is_held_back:
                yield group_message(data, resource, villagers_link(data.config.settings, table.page))


def group_message(data: VillageData, resource: Resource, address: str) -> GroupMessage:
    """Return the message for the group chat, in the site's main language whoever asks for it.

    The public page's script points.js builds the same message in the browser, except for the notice of a
    correction. Change both together.
    """
    with use_language(main_language(data.config.languages)):
        return _message(data, resource, address)


def _message(data: VillageData, resource: Resource, address: str) -> GroupMessage:
    # ``own_terms`` makes an urban community's texts say "community" instead of "village".
    with own_terms(data):
        # The view needs the record's downloads. They are only built in memory here.
        downloads = publish_resource(data, resource)
        view = period_view(data, resource, downloads)
        place = place_name(data.village)
    title = view.title if place in view.title else f"{place} {view.title}"
    notice = correction_notice(data, resource)
    if notice:
        title = _("[Correction] {title}").format(title=title)
    statement = view.bill
    answer = statement.answer if statement else view.answer
    text = _quoted_text(resource, view, answer)
    lines_title, lines = _lines(resource, answer, statement)
    sentences = _lead_sentences(view, answer)
    source = answer.source if answer and not view.rules else ""
    remarks = _remarks(view, answer)
    days = _coming_dates(data)
    balance = statement.dated_balance if statement else ""
    is_demo = data.config.settings.is_demo
    line_points = [{"label": label, "figure": figure} for label, figure in lines]
    day_points = [{"when": when, "text": what} for when, what in days]
    points = {
        "title": title,
        "sentences": [] if balance else sentences,
        "text": text,
        "linesTitle": lines_title,
        "lines": line_points,
        "remarks": [*notice, *remarks],
        "source": source,
        "days": day_points,
        "address": address,
        "today": day(data.checked_village.as_of),
        "isDemo": is_demo,
        **_head(answer, statement, balance),
    }
    if payments := view.payments:
        payment_count = payments.rows
        points |= {
            "heading": _("Total of %(count)s") % {"count": payment_count},
            "figure": payments.total,
            "below": [],
        }
    if view.election:
        # Put each clause of the result on its own line of the picture.
        points["sentences"] = [sentences[0].replace("：", "：\n").replace("，", "，\n"), *sentences[1:]]
    heading = title if notice else _("[{title}]").format(title=title)
    # In a ledger's correction, the changed entries take the place of the largest ones.
    listed = [] if notice and statement else _listed(lines_title, lines)
    parts = [
        heading,
        *notice,
        *sentences,
        balance,
        text,
        *listed,
        *remarks,
        source,
        _("Demo data, all fictitious") if is_demo else "",
        _link_sentence(resource, address) if address else "",
    ]
    spoken = loudspeaker_text(data, resource, statement, days) if statement else ""
    return GroupMessage("\n".join(filter(None, parts)), json.dumps(points, ensure_ascii=False), spoken)


def _coming_dates(data: VillageData) -> list[tuple[str, str]]:
    """Return the (date, title) of each deadline or event on the village's home page that names nobody."""
    dates = []
    for home_day in home_days(data):
        link = home_day.line
        has_last_day = link.last is not None
        if has_last_day and not names_somebody(link.title):
            dates.append((link.note, link.title))
    return dates


def _listed(title: str, lines: Sequence[tuple[str, str]]) -> Iterator[str]:
    yield title
    for line in lines[:_MOST_LINES]:
        yield " ".join(line).strip()
    if len(lines) > _MOST_LINES:
        yield _("{count} more").format(count=len(lines) - _MOST_LINES)


def _link_sentence(resource: Resource, address: str) -> str:
    """Return the sentence with the link.

    The address of a subsidy's list may contain the subsidy's Chinese name, encoded as a jumble of letters
    (Punycode), which looks like a scam in a chat. The text then links to the item's page instead, while the
    picture's QR code still opens the record itself.
    """
    if name := spelt_name(resource.slug):
        item_address = address.removesuffix(f"{resource.stem}/")
        return _("To see everything, open this page and tap “{name}”: {address}").format(
            name=name, address=item_address
        )
    return _("See the full page: {address}").format(address=address)


def _quoted_text(resource: Resource, view: PeriodView, answer: Answer | None) -> str:
    """Return the prose of a record, unless it is private, names a person, or repeats the answer."""
    # Of a village's rules and regulations, only the first articles are quoted.
    texts = view.rules.shared if view.rules else view.texts
    if resource.item.is_private or any(map(names_somebody, texts)):
        return ""
    text = "\n".join(texts)
    if answer is not None and text.rstrip("。") in answer.with_details:
        return ""
    return text


def _lead_sentences(view: PeriodView, answer: Answer | None) -> list[str]:
    """Return the page's first sentence, the details of its answer, and the deadline for objections."""
    sentences = list(view.sentences[:1])
    if answer:
        sentences += answer.details
    if view.payments and view.payments.last_day:
        sentences.append(view.payments.objection)
    return sentences


def _remarks(view: PeriodView, answer: Answer | None) -> list[str]:
    remarks = [] if view.rules else [view.remark]
    if answer:
        remarks += answer.remarks
    return list(filter(None, remarks))


def _lines(
    resource: Resource, answer: Answer | None, statement: MonthBill | None
) -> tuple[str, list[tuple[str, str]]]:
    """Return the title of the lines with figures, and each line's label and figure."""
    if statement is not None:
        lines = [(row.neutral_label or row.label, row.figure) for row in statement.largest]
        return statement.largest_title if lines else "", lines
    if answer is None or has_private_lines(answer) or resource.item.is_private or not answer.lines:
        return "", []
    return answer.lines_title, [(line.label, line.figure) for line in answer.lines]


def _head(answer: Answer | None, statement: MonthBill | None, balance: str) -> dict[str, object]:
    """Return the top of the picture: its main figure, with a heading above and notes below."""
    if statement is not None and statement.balance:
        tiles = [{"label": side.label, "figure": side.figure, "tone": side.tone} for side in statement.sides]
        heading = _("Balance at the time") if statement.is_earlier else _("In the accounts")
        return {"heading": heading, "figure": statement.balance, "below": [balance], "tiles": tiles}
    if answer is None or answer.value is None:
        return {}
    below = list(filter(None, (exact_figure(answer.value, answer.unit), answer.span)))
    return {"heading": answer.heading, "figure": rounded_amount(answer.value, answer.unit), "below": below}

"""The panel with which a reader asks about a page or one of its rows."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import quote

from generator.core.language import _, pgettext, translate_term
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Resource
from generator.core.values.spoken_references import key_column, reference_in, reference_of, row_keys
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import ReplyNote, first_contact, reply_note, whom_to_ask_url
from generator.render.parts.number_text import dialled_digits
from generator.render.parts.place_names import place_name


@dataclass(slots=True)
class AskingView:
    """The panel that tells readers how to ask a question about a page."""

    # The inquiry number, which identifies the page in a written question.
    reference: str
    # The column that identifies a row, and an example of its values; both "" if the page has no rows.
    column: str
    row: str
    # The title, phone number and hours of the office to call.
    contact: tuple[str, str, str] | None
    sms: str
    email: str
    form: str
    # A question that the reader can copy.
    message: str
    # The published replies, as (title, note, address).
    replies: tuple[tuple[str, str, str], ...]
    # What to call the page on the phone.
    said: str = ""
    # When an answer is due, with a link to the offices that hear appeals.
    reply: ReplyNote | None = None
    # No column identifies the rows, so ``column`` says how to count them instead.
    is_counted: bool = False
    # A ledger's page hides the numbers of its entries, so callers give the date and description instead.
    is_ledger: bool = False


class QuestionLine(NamedTuple):
    """Whom to ask about a page that is not a record: (title, phone, hours), and where other contacts are."""

    contact: tuple[str, str, str] | None
    url: str


def question_line(village_data: VillageData) -> QuestionLine:
    """Return the one-line note on whom to ask in this village."""
    return QuestionLine(first_contact(village_data), whom_to_ask_url(village_data))


def period_asking(
    village_data: VillageData, resource: Resource, title: str, keys: Sequence[str]
) -> AskingView:
    """Return the question panel of one resource's page; ``keys`` identify its rows."""
    reference = reference_of(resource)
    replies = tuple(
        (
            _("Question about no. {row}: {title}").format(row=reply.row, title=reply.title)
            if reply.row
            else reply.title,
            reply.note,
            f"{village_data.resource_url(reply.resource)}#{reply.anchor}",
        )
        for reply in village_data.replies.get(resource.path, ())
    )
    panel = _panel(village_data, reference, title, replies)
    table = village_data.page_table(resource)
    if table is None or not keys:
        return panel
    panel.is_ledger = resource.item.layout == "ledger" and table.schema.row is None
    column = key_column(table, table.schema)
    panel.row = row_keys(table, table.schema)[-1]
    panel.column = translate_term(column) if column else _("counted from the top")
    panel.is_counted = not column
    return panel


def row_asking(
    village_data: VillageData,
    resource: Resource,
    title: str,
    row: str,
    replies: tuple[tuple[str, str, str], ...],
) -> AskingView:
    """Return the panel for the page of a subject, such as a road; it refers to one ``row`` of a resource."""
    return _panel(village_data, f"{reference_of(resource)}-{row}", title, replies)


def item_asking(village_data: VillageData, item: DisclosureItem) -> AskingView:
    """Return the panel of an item's page."""
    return page_asking(village_data, item.name, item.shown_title)


def page_asking(village_data: VillageData, name: str, title: str) -> AskingView:
    """Return the panel of the page in the village's folder ``name``."""
    return _panel(village_data, reference_in(village_data.village.slug, name), title, ())


def _panel(
    village_data: VillageData,
    reference: str,
    title: str,
    replies: tuple[tuple[str, str, str], ...],
) -> AskingView:
    channels = village_data.config.settings.asking
    contact = first_contact(village_data)
    name = place_name(village_data.village)
    sms = ""
    if channels.sms:
        sms = f"sms:{dialled_digits(channels.sms)}?body={quote(pgettext('short', 'Ask'))}%20{reference}%20"
    spoken_title = title
    if not title.startswith(name):
        spoken_title = pgettext("spoken", "{village}, {title}").format(village=name, title=title)
    return AskingView(
        reference=reference,
        column="",
        row="",
        contact=contact,
        sms=sms,
        email=f"mailto:{channels.email}?subject={reference}" if channels.email else "",
        form=channels.form_for(reference),
        message=_message(name, contact[0] if contact else "", title, reference),
        replies=replies,
        reply=village_data.once(reply_note),
        said=spoken_title,
    )


def _message(village: str, office: str, title: str, reference: str) -> str:
    text = _("I would like to ask about “{title}” for {village}. The inquiry number is {reference}.").format(
        village=village, title=title, reference=reference
    )
    return f"{office}{_(': ')}{text}" if office else text

"""The page that says whom to ask, whether anonymously, when an answer is due, and where to appeal."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator.core.language import _, ngettext, translate_term
from generator.core.values.village import Contact
from generator.render.data.lookups.guides_in_force import APPEAL, REPLY
from generator.render.data.lookups.question_replies import ASKED
from generator.render.data.village_data import VillageData
from generator.render.guides.guide_views import GuideView, guide_view
from generator.render.parts.links import ListLink

_Office = tuple[str, str, str]


class ReplyNote(NamedTuple):
    """The short form, for every page: when an answer is ``due`` ("" if no rule says); ``url`` has more."""

    due: str
    url: str
    # The same deadline without its basis, for the home page.
    brief: str = ""


class WhomToAskView(NamedTuple):
    """The content of the "whom to ask" page. An office is (title, phone number, hours)."""

    offices: tuple[_Office, ...]
    # The sentence on whether a villager can ask anonymously.
    anonymous: str
    # What the law says about the deadline for a reply.
    reply: tuple[GuideView, ...]
    # The deadline that the county has set for itself.
    promised: str
    # What the law says about appeals.
    appeal: tuple[GuideView, ...]
    # The offices of the township and the county.
    above: tuple[_Office, ...]
    # Links to the published answers.
    answered: tuple[ListLink, ...]
    # The guides of the items that have no page in this village.
    guides: tuple[GuideView, ...]


def whom_to_ask_url(village_data: VillageData) -> str:
    """Return the page's address. No item can collide with it, because item names have no hyphen."""
    return f"{village_data.url}whom-to-ask/"


def first_contact(village_data: VillageData) -> _Office | None:
    """Return the office that a reader should call first: the village's, or else the county's."""
    contacts = village_data.village.contacts or village_data.config.settings.contacts
    return _office(contacts[0]) if contacts else None


def reply_note(village_data: VillageData) -> ReplyNote:
    """Return the short form: the first article that sets a number of days, or else the county's setting."""
    url = whom_to_ask_url(village_data)
    for due, brief in _legal_deadlines(village_data):
        return ReplyNote(due, url, brief)
    days = village_data.config.settings.asking.reply_days
    return ReplyNote(_promised(village_data), url, _brief_days(days) if days else "")


def _legal_deadlines(village_data: VillageData) -> Iterator[tuple[str, str]]:
    """Yield each deadline for an answer, with and without the article that sets it."""
    for entry in village_data.guides:
        if entry.guide.name == REPLY:
            for article in entry.articles:
                if days := article.number("most_days"):
                    yield _within_days(days, article.citation), _brief_days(days)
                elif days := article.number("most_workdays"):
                    yield _within_workdays(days, article.citation), _brief_workdays(days)


def _promised(village_data: VillageData) -> str:
    channels = village_data.config.settings.asking
    return _within_days(channels.reply_days, translate_term(channels.basis)) if channels.reply_days else ""


def _within_days(days: int, basis: str) -> str:
    return ngettext(
        "Objections must be answered within {count} day ({basis}).",
        "Objections must be answered within {count} days ({basis}).",
        days,
    ).format(count=days, basis=basis)


def _within_workdays(days: int, basis: str) -> str:
    return ngettext(
        "Objections must be answered within {count} working day ({basis}).",
        "Objections must be answered within {count} working days ({basis}).",
        days,
    ).format(count=days, basis=basis)


def _brief_days(days: int) -> str:
    return ngettext(
        "Objections must be answered within {count} day.",
        "Objections must be answered within {count} days.",
        days,
    ).format(count=days)


def _brief_workdays(days: int) -> str:
    return ngettext(
        "Objections must be answered within {count} working day.",
        "Objections must be answered within {count} working days.",
        days,
    ).format(count=days)


def whom_to_ask_view(village_data: VillageData) -> WhomToAskView:
    """Return the content of the "whom to ask" page."""
    village = village_data.village
    county = village_data.config.settings.contacts
    higher = () if village.kind == "county" else (*village_data.superiors.township, *county)
    phones = {contact.phone for contact in higher}
    further_contacts = [contact for contact in village.contacts if contact.phone not in phones]
    reply_guides = []
    appeal_guides = []
    other_guides = []
    for entry in village_data.guides:
        view = guide_view(village_data, entry)
        if entry.guide.name == REPLY:
            reply_guides.append(view)
        elif entry.guide.name == APPEAL:
            appeal_guides.append(view)
        elif entry.item not in village_data.items:
            other_guides.append(view)
    answered = tuple(
        ListLink(
            translate_term(item.title), translate_term(item.question), None, village_data.item_url(item.name)
        )
        for item in village_data.shown_items()
        if item.schema.name_of(ASKED)
    )
    return WhomToAskView(
        offices=tuple(map(_office, further_contacts)),
        anonymous=_anonymous(village_data),
        reply=tuple(reply_guides),
        promised=_promised(village_data),
        appeal=tuple(appeal_guides),
        above=tuple(dict.fromkeys(map(_office, higher))),
        answered=answered,
        guides=tuple(other_guides),
    )


def _office(contact: Contact) -> _Office:
    return translate_term(contact.title), contact.phone, translate_term(contact.hours)


def _anonymous(village_data: VillageData) -> str:
    channels = village_data.config.settings.asking
    if channels.is_anonymous is None:
        return _(
            "The county has not said whether you can ask anonymously. "
            "If you would rather not give your name, check first."
        )
    sentence = (
        _("You do not have to give your name ({basis}).")
        if channels.is_anonymous
        else _("You must give your name ({basis}).")
    )
    return sentence.format(basis=translate_term(channels.basis))

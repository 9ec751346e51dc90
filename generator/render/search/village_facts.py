"""The answers that belong to no disclosure item: phone numbers, households and corrections.

Each is an entry of the file of answers, whose keys ``answer_index`` explains.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice

from generator.compare.corrections.correction_phrases import reason_line
from generator.compare.corrections.mistakes import count_mistakes, without_repeats
from generator.core.language import _, as_sentence, join_statements, ngettext, translate_term, with_label
from generator.render.data.village_data import VillageData
from generator.render.guides.whom_to_ask import whom_to_ask_url
from generator.render.parts.number_text import dialled_digits, qualified
from generator.render.parts.place_names import place_name
from generator.render.search.village_search import township_path
from generator.render.village.correction_feeds import CORRECTIONS, is_news, quotable_rows
from generator.render.village.correction_pages import correction_view

_MOST_CORRECTIONS = 12
_MOST_LINES = 3


def village_facts(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield the entries."""
    yield from _households(village_data)
    yield from _telephones(village_data)
    if village_data.corrections.is_known:
        yield from _corrections(village_data)


def _households(village_data: VillageData) -> Iterator[dict[str, object]]:
    village = village_data.village
    if village.households and not village.is_closed_on(village_data.checked_village.as_of):
        sentence = _(
            "{village} is recorded as having {count} households; the date of the count is not given."
        )
        yield {
            "url": township_path(village_data) or "./",
            "asked": [_("How many households does the village have?")],
            "sentence": sentence.format(village=place_name(village), count=f"{village.households:,}"),
        }


def _telephones(village_data: VillageData) -> Iterator[dict[str, object]]:
    for contact in village_data.village.contacts or village_data.config.settings.contacts:
        office = translate_term(contact.title)
        hours = [translate_term(contact.hours)] if contact.hours else []
        telephone = qualified(_("Telephone {phone}").format(phone=contact.phone), hours)
        yield {
            "url": whom_to_ask_url(village_data).removeprefix(village_data.url),
            "asked": [_("Phone number for {office}").format(office=office)],
            "sentence": with_label(office, telephone),
            "phone": dialled_digits(contact.phone),
        }


def _corrections(village_data: VillageData) -> Iterator[dict[str, object]]:
    """Yield the number of corrections, and the newest ones with their reasons. Lists are left out."""
    history = village_data.corrections
    lines = list(islice(_correction_lines(village_data), _MOST_CORRECTIONS))
    count = count_mistakes(history.entries)
    sentence = ngettext(
        "There has been {count} correction so far.", "There have been {count} corrections so far.", count
    )
    remarks = []
    if history.is_shallow:
        remarks.append(_("Only recent version history is available, so earlier changes cannot be shown"))
    yield {
        "url": CORRECTIONS,
        "asked": [_("Has anything been corrected?"), _("Why was an entry corrected?")],
        "sentence": sentence.format(count=count) if count else as_sentence(_("No corrections so far")),
        "lines": lines[:_MOST_LINES],
        "remarks": remarks,
    }
    for title, _figure, change, url in lines:
        yield {
            "url": url or CORRECTIONS,
            "asked": [_("What was corrected in “{title}”, and why?").format(title=title)],
            "sentence": with_label(title, change),
        }


def _correction_lines(village_data: VillageData) -> Iterator[tuple[str, str, str, str]]:
    for correction in filter(is_news, without_repeats(village_data.corrections.entries)):
        view = correction_view(village_data, correction, 1)
        change = quotable_rows(correction, view) if len(view.rows) == 1 else ()
        text = join_statements(filter(None, (*change, reason_line(view.reason)))) or correction.kind_title
        yield view.title, "", text, view.url.removeprefix(village_data.url)

"""Lists every record of a village for correction, whether it came through the desk or was committed."""

from __future__ import annotations

from typing import NamedTuple

from generator.core.language import _, translate_term
from generator.core.values.village import Village
from generator.desk.pages.board.entries import Button, correction_button, record_title
from generator.desk.web.app_context import AppContext


class CorrectableRecord(NamedTuple):
    """A record's title, and the button that begins a draft from it."""

    title: str
    button: Button


def correctable_records(context: AppContext, village: Village) -> dict[str, list[CorrectableRecord]]:
    """Return a village's records by the title of their item, the newest first."""
    records = [record for record in context.status_of(village).values() if record.name and not record.is_nil]
    records.sort(key=lambda record: (record.period.end, record.stem), reverse=True)
    by_item: dict[str, list[CorrectableRecord]] = {}
    for record in records:
        title = record_title(record.item, record.stem, record.stated_period)
        button = correction_button(_("Correct a mistake"), village, record)
        by_item.setdefault(translate_term(record.item.title), []).append(CorrectableRecord(title, button))
    return by_item

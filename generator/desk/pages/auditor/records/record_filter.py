"""Narrows a list of published work to the village or township, item and period that the request names."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypeVar

from flask import request

from generator.core.language import translate_term
from generator.core.values.period import Period
from generator.desk.pages.views.choices import village_choices
from generator.desk.stores.county_cache import CountySnapshot
from generator.read.folders.find_files import TOWNSHIP
from generator.read.record_path import RecordPath

_Entry = TypeVar("_Entry")
_FIELDS = ("village", "item", "period", "corrected")


def filtered(
    entries: Sequence[tuple[_Entry, RecordPath, bool]], snapshot: CountySnapshot
) -> tuple[list[_Entry], dict[str, object]]:
    """Return the entries that match the request, and the choices of the filter form.

    Each entry comes with its record, and with whether that record has been corrected.
    """
    records = {
        (record_path.name, record_path.stem): record_path
        for _entry, record_path, _is_corrected in entries
        if record_path.item
    }.values()
    periods = {
        span for record in records for span in (record.period, Period.holding(record.period.start, "year"))
    }
    sent = {name: request.values[name] for name in _FIELDS if name in request.values}
    village, item, period, corrected = map(sent.get, _FIELDS)
    places = snapshot.county.villages
    chosen = {place.folder for place in places if place.slug == village}
    folders = chosen | {place.folder for place in places if f"{place.township}/{TOWNSHIP}" in chosen}
    spans = [span for span in periods if span.text == period]
    within = {
        listed
        for listed in periods
        for span in spans
        if span.start <= listed.start and listed.end <= span.end
    }
    wanted: dict[_Entry, None] = {}
    for entry, record, is_corrected in entries:
        if village and record.village not in folders:
            continue
        if item and record.name != item:
            continue
        if period and not (record.item and record.period in within):
            continue
        if is_corrected or corrected is None:
            wanted[entry] = None
    villages = village_choices(snapshot) if len(snapshot.county.villages) > 1 else ()
    titles = {record.name: translate_term(record.item.title) for record in records if record.item}
    offered_periods = sorted((listed for listed in periods if listed.kind != "day"), reverse=True)
    return list(wanted), {"villages": villages, "titles": titles, "periods": offered_periods, "sent": sent}

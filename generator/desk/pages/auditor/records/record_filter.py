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


def filtered(
    entries: Sequence[tuple[_Entry, RecordPath, bool]], snapshot: CountySnapshot
) -> tuple[list[_Entry], dict[str, object]]:
    """Return the wanted entries, and the form's choices; each has a record, and whether it is corrected."""
    records = {
        (record_path.name, record_path.stem): record_path
        for _entry, record_path, _is_corrected in entries
        if record_path.item
    }.values()
    periods = {
        span for record in records for span in (record.period, Period.holding(record.period.start, "year"))
    }
    village, item, period = (request.args.get(name) for name in ("village", "item", "period"))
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
    wants_corrected = "corrected" in request.args
    wanted = dict.fromkeys(
        entry
        for entry, record, is_corrected in entries
        if (not village or record.village in folders)
        and (not item or record.name == item)
        and (not period or (record.item and record.period in within))
        and (not wants_corrected or is_corrected)
    )
    return list(wanted), {
        "villages": village_choices(snapshot) if len(snapshot.county.villages) > 1 else (),
        "titles": {record.name: translate_term(record.item.title) for record in records if record.item},
        "periods": sorted((listed for listed in periods if listed.kind != "day"), reverse=True),
    }

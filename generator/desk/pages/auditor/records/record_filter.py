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
    records = {(one.name, one.stem): one for _entry, one, _is_corrected in entries if one.item}.values()
    periods = {span for one in records for span in (one.period, Period.holding(one.period.start, "year"))}
    village, item, period = (request.args.get(name) for name in ("village", "item", "period"))
    places = snapshot.county.villages
    chosen = {one.folder for one in places if one.slug == village}
    folders = chosen | {one.folder for one in places if f"{one.township}/{TOWNSHIP}" in chosen}
    spans = [span for span in periods if span.text == period]
    within = {one for one in periods for span in spans if span.start <= one.start and one.end <= span.end}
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
        "titles": {one.name: translate_term(one.item.title) for one in records if one.item},
        "periods": sorted((one for one in periods if one.kind != "day"), reverse=True),
    }

"""Finds the rows of a tally that belong to another village's election.

A column of villages is not published, so such rows would be shown as this village's candidates.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence

from generator.core.values.item import TableSchema
from generator.core.values.village import Village
from generator.read.documents.document_keys import field_for
from generator.read.documents.elections.stations import is_station_heading
from generator.read.documents.elections.village_groups import is_group_heading
from generator.read.formats.cells.amounts import is_nothing
from generator.read.formats.cells.normalise_label import folded, normalise_label
from generator.read.formats.cells.simplified import simplified
from generator.read.grids.village_names import names_a_place, names_other_village

_VILLAGE_HEADING = re.compile(
    r"(?:行政|所在|所属)?(?:村[里庄居]?|社区)(?:名称?|别)?|地区|(?:village|parish|community)(?:name)?"
)
_TOWNSHIP = re.compile(r"^.{2,}?(?:[镇乡]|街道)(?=.{3})")
_VILLAGE_ENDINGS = ("村", "社区", "嘎查", "村委会", "民委员会")


def rows_of_other_villages(
    rows: Sequence[Mapping[str, object]], schema: TableSchema, village: Village | None
) -> dict[int, str]:
    """Return by index the rows that name another village, each with the name of the tally's own village.

    If ``village`` is unknown, the first one in the column is taken to be the tally's own.
    """
    by_row = {}
    for key in dict.fromkeys(key for row in rows for key in row):
        if field_for(key, schema) or is_group_heading(key) or is_station_heading(key):
            continue
        places = dict(_places(rows, key))
        has_several = len(set(places.values())) > 1
        for index, place in places.items():
            first = next(iter(places.values()))
            if village is None and place != first:
                by_row[index] = first
            elif village and _is_other(place, village, has_several=has_several):
                by_row[index] = village.name
    return by_row


def _places(rows: Sequence[Mapping[str, object]], key: str) -> Iterator[tuple[int, str]]:
    """Yield the index and the village of each row. Excel saves a merged cell in its first row only."""
    lists_villages = _VILLAGE_HEADING.fullmatch(folded(simplified(key))) is not None
    place = ""
    for index, row in enumerate(rows):
        text = normalise_label(simplified(str(row.get(key, ""))))
        if text and not is_nothing(text):
            is_village = lists_villages or (names_a_place(text) and text.endswith(_VILLAGE_ENDINGS))
            place = text if is_village else ""
        if place:
            yield index, place


def _is_other(place: str, village: Village, *, has_several: bool) -> bool:
    """Return whether a cell is known not to name ``village``. A lone name may be a translation."""
    names = (village.name, village.slug, *village.former_names)
    own_names = [folded(simplified(name)) for name in names]
    if names_a_place(place):
        # A township is often named after one of its villages, so its name says nothing about the row.
        bare = _TOWNSHIP.sub("", place)
        return not any(name in place for name in own_names) and names_other_village([bare], village)
    if any(name.removesuffix("村").removesuffix("village") in folded(place) for name in own_names):
        return False
    return has_several or (place.isascii() and village.name.isascii())

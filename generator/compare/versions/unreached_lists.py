"""Handles outages of the private repository that holds the lists of persons.

Content that pages lack during an outage is logged, but does not count as a correction.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from generator.compare.versions.logged_lines import LoggedLine, is_held_back, logged_lines
from generator.core.values.shown_records import (
    UNREACHED,
    UNSEALED,
    VILLAGE,
    ShownState,
    ShownVillage,
    aspects_text,
    read_aspects,
)
from generator.read.folders.stored_files import COMMITMENT_SUFFIX


def marked_if_lacking(now: ShownVillage, logged: str, *, lacks_masks: bool) -> ShownVillage:
    """Return the page properties ``now``, flagged if the outage of the private repository hides content.

    ``logged`` is the village's part of the log. ``lacks_masks`` means that an expired list lacks its masked
    names, which the logged properties cannot reveal.
    """
    before = {
        name: text for line in without_outages(logged_lines(logged)) for name, text in line.shown.items()
    }
    records = dict.fromkeys(before, "") | dict(now.records)
    if lacks_masks or any(
        _if_reached(name, before.get(name, ""), text) != text for name, text in records.items()
    ):
        return replace(now, records={**now.records, VILLAGE: f"{now.records[VILLAGE]},{UNREACHED}=yes"})
    return now


def without_outages(lines: Sequence[LoggedLine]) -> Iterator[LoggedLine]:
    """Yield a village's log entries as if the private repository had always been reachable.

    A list or receipt that goes missing during an outage counts as lost only if it is still missing
    afterwards.
    """
    state: dict[str, str] = {}
    # The logged aspects that an outage explains. They apply once the outage is over, unless they have changed
    # again.
    put_off: dict[str, str] = {}
    for line in lines:
        shown = logged = put_off | line.shown
        if UNREACHED in read_aspects(line.shown.get(VILLAGE, state.get(VILLAGE, ""))):
            shown = {name: _if_reached(name, state.get(name, ""), text) for name, text in logged.items()}
        put_off = {name: text for name, text in logged.items() if text != shown[name]}
        state |= shown
        yield replace(line, shown=shown)


def _if_reached(record: str, before: str, now: str) -> str:
    """Return a record's aspects ``now``, keeping from ``before`` those that need the private repository."""
    old = read_aspects(before)
    new = read_aspects(now)
    # During an outage, a list without a commitment disappears completely, and no list can be checked for
    # errors. In both cases assume that nothing changed.
    is_in_doubt = now and record.endswith(COMMITMENT_SUFFIX) and is_held_back(before) != is_held_back(now)
    if is_in_doubt or (UNSEALED in old and not new):
        return before
    if new.get("state") == ShownState.MISSING:
        new["state"] = old.get("state", "")
    if "receipts" in new:
        new["receipts"] = old.get("receipts", "")
    return aspects_text(**new)

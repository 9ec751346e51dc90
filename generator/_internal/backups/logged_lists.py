"""Asks the public log what the site showed of lists of persons, which a restore may bring back too old."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from generator._internal.model.publication_log import LogEntry
from generator._internal.model.shown_records import ShownState, read_aspects, shown_after
from generator._internal.records.source_file import SEAL_SUFFIX


def unproved_lists(entries: Sequence[LogEntry], saved: int | None) -> list[str]:
    """Return the lists whose restored rows may be older than those last shown, with no seal to tell.

    With them come all records that were taken off the site after the backup, which still holds them.
    ``saved`` is the number of lines that the log had at the backup, None where the lists are a clone's.
    The log has no digest of the names in an unsealed list, so any later line may have corrected one.
    """
    if saved is not None and saved >= len(entries):
        return []
    before, last = _lists_after(entries[:saved]), _lists_after(entries)
    shown = (*before.items(), *last.items())
    unsealed = {name for name, aspects in shown if "unsealed" in aspects}
    now = _records_after(entries)
    withdrawn = {
        name.removesuffix(SEAL_SUFFIX)
        for name, aspects in _records_after(entries[:saved]).items()
        if name not in now
        or now[name].get("state") in {ShownState.HELD, ShownState.MISSING} - {aspects.get("state")}
    }
    return sorted(unsealed | withdrawn)


def changed_lists(former: Sequence[LogEntry], entries: Sequence[LogEntry]) -> list[str]:
    """Return the lists that ``entries`` leave absent, back again, or with other figures than ``former``."""
    before, now = _lists_after(former), _lists_after(entries)
    once = {name for entry in former for name in _lists_after([entry])}
    gone = (
        name
        for name, aspects in before.items()
        if name not in now and aspects.get("state") != ShownState.CLOSED
    )
    other = (name for name in now.keys() & once if _figures(before.get(name)) != _figures(now[name]))
    return sorted({*gone, *other})


def _figures(aspects: Mapping[str, str] | None) -> tuple[str | None, ...]:
    return () if aspects is None else (aspects.get("money"), aspects.get("cells"))


def _lists_after(entries: Sequence[LogEntry]) -> dict[str, dict[str, str]]:
    records = _records_after(entries).items()
    return {
        name.removesuffix(SEAL_SUFFIX): aspects for name, aspects in records if name.endswith(SEAL_SUFFIX)
    }


def _records_after(entries: Sequence[LogEntry]) -> dict[str, dict[str, str]]:
    return {
        f"{folder}/{record}": read_aspects(text)
        for folder, records in shown_after(entry.shown for entry in entries).items()
        for record, text in records.items()
    }

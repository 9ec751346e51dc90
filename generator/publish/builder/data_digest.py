"""Hashes the data that a village's pages are rendered from.

A server builds twice: first the public pages, and after the log entry is written, the red flags. The second
build renders a village again only if this hash differs, so pages must read the log only through
``VillageData``.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import is_dataclass, replace
from datetime import date
from decimal import Decimal

from generator.core.system.packed_text import digest_of
from generator.core.values.table import Table
from generator.render.data.village_data import VillageData

_PLAIN = frozenset((type(None), bool, int, str, Decimal, date))


def data_digest(village_data: VillageData) -> str:
    """Return a digest of every field, including those that ``==`` and ``repr`` ignore.

    It omits only the configuration, HEAD's commit id, and the indexes that are made from the other fields.
    """
    config = village_data.config
    files = (summary.summed_file for summary in village_data.summaries.values())
    # An object in ``known`` is not visited. Omitted objects count as "", and schemas by their names alone.
    known = {id(omitted): "" for omitted in (config, village_data.things, village_data.schemes, *files)}
    for name, items in config.catalogue.versions.items():
        for number, item in enumerate(items):
            for place, part in enumerate((item, item.schema, *item.parts.values())):
                known[id(part)] = f"{name} {number} {place}"
    versions = village_data.versions._replace(head=str(bool(village_data.versions.head)))
    return _text_of(replace(village_data, versions=versions), known)


def _text_of(value: object, known: dict[int, str]) -> str:
    """Return a string that identifies ``value``. ``known`` memoises the strings of objects by their id."""
    if id(value) in known:
        return known[id(value)]
    if isinstance(value, (list, tuple)):
        parts = [part if type(part) in _PLAIN else _text_of(part, known) for part in value]
        return f"{type(value).__name__}{parts!r}"
    if is_dataclass(value) and not isinstance(value, type):
        if isinstance(value, Table):
            # Hash only the cells' text, because the typed values are parsed from it.
            known[id(value.values)] = ""
            known[id(value.texts)] = digest_of(*value.texts, *map("\0".join, value.texts.values()))
        parts = [type(value).__name__, *[getattr(value, name) for name in value.__dataclass_fields__]]
        return known.setdefault(id(value), digest_of(_text_of(parts, known)))
    if isinstance(value, Mapping):
        return _text_of([*value, *value.values()], known)
    if isinstance(value, (set, frozenset)):
        return repr(sorted(_text_of(part, known) for part in value))
    return digest_of(value) if isinstance(value, bytes) else repr(value)

"""A digest of all that a village's pages are rendered from."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace

from generator._internal.model.table import Table
from generator._internal.site.village_data import VillageData
from generator._internal.system.packed_text import digest_of


def data_digest(village_data: VillageData) -> str:
    """Return a digest of every field, also of those that ``==`` and ``repr`` leave out.

    Left out are the configuration, HEAD's id, and ``things``, which is an index of the other fields.
    """
    config = village_data.config
    known = {id(config): "", id(village_data.things): ""}
    for name, items in config.catalogue.versions.items():
        for number, item in enumerate(items):
            known[id(item)] = known[id(item.schema)] = f"{name} {number}"
    versions = replace(village_data.versions, head=str(bool(village_data.versions.head)))
    return _text_of(replace(village_data, versions=versions), known)


def _text_of(value: object, known: dict[int, str]) -> str:
    """Return a text that differs for different values; ``known`` has those of shared objects, by id."""
    if id(value) in known:
        return known[id(value)]
    if value is None or isinstance(value, (str, int)):
        return repr(value)
    if isinstance(value, (list, tuple)):
        return f"[{','.join([_text_of(part, known) for part in value])}]"
    if isinstance(value, (set, frozenset)):
        return _text_of(sorted(_text_of(part, known) for part in value), known)
    if isinstance(value, Mapping):
        return _text_of(list(value.items()), known)
    if not is_dataclass(value):
        return digest_of(value) if isinstance(value, bytes) else repr(value)
    if isinstance(value, Table):
        # Cells are plain values, and too many to visit singly.
        known |= {id(cells): repr(cells) for cells in (value.values, value.texts, value.lines)}
    parts = [type(value).__name__, *(getattr(value, field.name) for field in fields(value))]
    return known.setdefault(id(value), digest_of(_text_of(parts, known)))

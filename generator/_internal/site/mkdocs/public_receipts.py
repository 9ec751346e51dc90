"""Reads a receipt from the store for publication, and verifies its digest again."""

from __future__ import annotations

from generator._internal.config.county_config import CountyConfig
from generator._internal.model.receipt import Stored
from generator._internal.model.site import File
from generator._internal.records.receipt_store import store_of, stored_of


def receipt_file(config: CountyConfig, path: str, stored: Stored) -> File:
    """Return a receipt as the file ``path``; raises OSError if it changed since it was checked."""
    store = store_of(config.settings)
    content = None if store is None else store.get(stored.name)
    if content is None or stored_of(stored.sha256, stored.kind, content) != stored:
        raise OSError(f"{stored.name} was changed while it was read")
    return File(path, content)

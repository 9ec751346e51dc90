"""A receipt as it is published: its address, and its content, whose digest is verified again."""

from __future__ import annotations

from generator.core.config.county_config import CountyConfig
from generator.core.values.receipt import Stored
from generator.core.values.site import File
from generator.read.registers.receipt_store import store_of, stored_of
from generator.render.data.village_data import VillageData


def receipt_path(village_data: VillageData, stored: Stored) -> str:
    """Return the address of a published receipt."""
    # Each village has its own copy, so that removing a receipt from one village cannot affect another.
    return f"{village_data.url}receipts/{stored.name}"


def receipt_file(config: CountyConfig, path: str, stored: Stored) -> File:
    """Return a receipt as the file ``path``; raises OSError if it changed since it was checked."""
    store = store_of(config.settings)
    content = None if store is None else store.get(stored.name)
    if content is None or stored_of(stored.sha256, stored.kind, content) != stored:
        raise OSError(f"{stored.name} was changed while it was read")
    return File(path, content)

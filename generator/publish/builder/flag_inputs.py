"""Hashes what a village's red flags are made from, so that two clones of a county get the same digest.

The build's other digests use file stats, which differ between the server's clone and the desk's.
"""

from __future__ import annotations

import hashlib
from datetime import date
from pathlib import Path
from typing import NamedTuple

from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.system.packed_text import digest_of
from generator.core.values.publication_log import PURGES
from generator.core.values.receipt import KINDS, digests_in, stored_name
from generator.core.values.village import Village
from generator.read.folders.find_files import FLAG_LOG, VillageFiles
from generator.read.registers.receipt_store import store_of


class HashedFiles(NamedTuple):
    """The ``digest`` of a village's public and private files, and the receipts that they refer to."""

    digest: str
    receipts: tuple[str, ...]


def hash_files(village: Village, listing: VillageFiles, config: CountyConfig) -> HashedFiles:
    """Hash a village's records, their supporting files, and the questions and answers about its flags."""
    parts = [repr(village), repr(listing.findings)]
    receipts: set[str] = set()
    for file in listing.all_files:
        content = file.read()
        if isinstance(content, bytes):
            receipts.update(digests_in(content))
            parts += [file.display_path, hashlib.sha256(content).hexdigest()]
        else:
            parts += [file.display_path, repr(content)]
    if (private := config.settings.private_content) is not None:
        parts.append(_file_digest(private / village.folder / FLAG_LOG))
    return HashedFiles(digest_of(ascii(parts)), tuple(sorted(receipts)))


def flag_inputs(files: HashedFiles, timeline: Timeline, config: CountyConfig, setup: str, day: date) -> str:
    """Return the digest of all inputs of a village's flags, except its entries in the publication log.

    ``setup`` is the ``config_digest`` of the county.
    """
    store = store_of(config.settings)
    names = (stored_name(receipt, kind) for receipt in files.receipts for kind in KINDS)
    stored = [name for name in names if store is not None and store.stat_text(name)]
    commits = sorted(
        (path, [version.commit.id for version in versions]) for path, versions in timeline.by_path.items()
    )
    purges = [_file_digest(path) for path in sorted((config.root / PURGES).glob("*"))]
    county = (setup, day, purges, config.are_lists_unreached, timeline.is_shallow)
    return digest_of(ascii((county, files.digest, stored, commits)))


def _file_digest(path: Path) -> str:
    if path.is_symlink() or not path.is_file():
        return ""
    try:
        return hashlib.sha256(path.read_bytes()).hexdigest()
    except OSError:
        return "unreadable"

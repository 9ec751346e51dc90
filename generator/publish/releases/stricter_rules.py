"""Keeps earlier privacy scans valid when a county adds an office phone number.

Office numbers are allowed on pages, so adding one cannot make a page fail. A file in the build's cache lists
the numbers of the last publication. That file need not be trusted: other numbers only give the digest of
other rules, which are accepted only if they too are stricter than the current ones.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from pathlib import Path

from generator.privacy.allowlist import Allowlist, ruleset_hash
from generator.publish.storage.release_folders import read_rules, rules_file
from generator.publish.storage.village_trees import trees_of


def note_phones(note: Path, phones: Sequence[str]) -> None:
    """Save a publication's office phone numbers; without this file, adding a number forces a full scan."""
    with suppress(OSError):
        note.write_text("\n".join(phones), encoding="utf-8")


def stricter_digest(note: Path, phones: Sequence[str], allowlist: Allowlist, day: date) -> str | None:
    """Return the digest of the privacy rules with the last publication's office phone numbers.

    Returns None if the numbers are unchanged, or if one of them was removed since.
    """
    with suppress(OSError, UnicodeError):
        noted = note.read_text(encoding="utf-8").splitlines()
        if noted != list(phones) and set(noted) <= set(phones):
            return ruleset_hash(noted, allowlist, day)
    return None


def carry_scans(release: Path, stricter: str, digest: str) -> None:
    """Mark the files of ``release`` that passed the privacy rules ``stricter`` as passing ``digest`` too."""
    for tree in trees_of(release).values():
        metadata = tree.metadata
        if metadata.rules_digest == stricter:
            tree.update_metadata(rules_digest=digest, lists=metadata.lists, register=metadata.register)
    if read_rules(release) == stricter:
        rules_file(release).write_text(digest, encoding="ascii")

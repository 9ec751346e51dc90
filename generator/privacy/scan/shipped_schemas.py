"""Recognises the shipped schemas and profiles that were scanned, and found clean, before their release.

They are recognised by a list of digests, which ``make catalogue`` writes. Comparing with the shipped files
would not do: in the program's own checkout those are the very files that a user edits.
"""

from __future__ import annotations

import hashlib
from functools import cache
from pathlib import Path

DIGESTS = Path(__file__).with_suffix(".txt")


def is_schema_path(name: str) -> bool:
    """Return whether a path below a county's root is that of a schema, a profile or their README."""
    return name.startswith(("schemas/", "site_config/profiles/")) and name.endswith((".yaml", "/README.md"))


def digest_line(name: str, content: bytes) -> str:
    """Return a file's line in the list of digests."""
    return f"{hashlib.sha256(content).hexdigest()}  {name}"


def is_shipped_schema(name: str, content: bytes) -> bool:
    """Return whether a file has the name and the bytes of a shipped one that needs no scan."""
    return is_schema_path(name) and digest_line(name, content) in _digest_lines()


@cache
def _digest_lines() -> frozenset[str]:
    return frozenset(DIGESTS.read_text(encoding="utf-8").splitlines())

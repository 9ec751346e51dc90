"""The digest that stands for a git object's id in public.

A code host may serve a replaced commit to anyone who knows its id. A digest lets the holder of an object
recognise it, and gives nobody else the id. Shell hooks get digests from ``--digest-ids`` in ``cli.py``.
"""

from __future__ import annotations

import hashlib


def id_digest(object_id: str) -> str:
    """Return the SHA-256 of a full id in hexadecimal."""
    return hashlib.sha256(object_id.encode()).hexdigest()

"""Reviewers' keys that open at once: a key is locked so that each use takes a fifth of a second."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from generator._internal.programs import locked_keys


@contextmanager
def cheap_keys() -> Iterator[None]:
    """Lock new keys with one round of the key derivation instead of sixteen."""
    with patch.object(locked_keys, "ROUNDS", 1):
        yield

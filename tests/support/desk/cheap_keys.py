"""Keys and passwords that open at once: both are locked so that each use takes its time."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from argon2 import PasswordHasher

from generator.core.git import locked_keys
from generator.desk.accounts import passwords


@contextmanager
def cheap_keys() -> Iterator[None]:
    """Lock new keys with one round of the key derivation instead of sixteen, and hash in 8 KiB."""
    hasher = PasswordHasher(time_cost=1, memory_cost=8, parallelism=1)
    with patch.object(locked_keys, "ROUNDS", 1), patch.object(passwords, "_HASHER", hasher):
        yield

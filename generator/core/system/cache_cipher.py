"""Encrypts what a cache stores about lists of persons."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterable
from importlib import import_module

_NONCE = 12


def key_from(secrets: Iterable[bytes]) -> bytes:
    """Return a key that only somebody who has all of ``secrets`` can compute."""
    key = hashlib.blake2b(digest_size=32, person=b"cached lists")
    for secret in secrets:
        key.update(secret)
    return key.digest()


def preload_cipher() -> None:
    """Import the cipher once, for processes that are forked later."""
    import_module("cryptography.hazmat.primitives.ciphers.aead")


def encrypt(content: bytes, key: bytes) -> bytes:
    """Return ``content`` encrypted with AES-GCM, preceded by its random nonce."""
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    nonce = os.urandom(_NONCE)
    return nonce + AESGCM(key).encrypt(nonce, content, None)


def decrypt(content: bytes, key: bytes) -> bytes:
    """Reverse ``encrypt``; return nothing if the content is damaged or was encrypted with another key."""
    from cryptography.exceptions import InvalidTag
    from cryptography.hazmat.primitives.ciphers.aead import AESGCM

    try:
        return AESGCM(key).decrypt(content[:_NONCE], content[_NONCE:], None)
    except (InvalidTag, ValueError):
        return b""

"""Merkle trees: a root hash that changes if any leaf is changed, removed or moved."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from operator import add

# Copying a hash object costs half as much as creating one.
_new_leaf = hashlib.sha256(b"\0").copy
_new_inner = hashlib.sha256(b"\1").copy


def leaf_of(content: bytes) -> bytes:
    """Return the hash of one leaf; its prefix keeps leaves and inner nodes from being confused."""
    leaf = _new_leaf()
    leaf.update(content)
    return leaf.digest()


def root_over(leaves: Iterable[bytes], empty: bytes = b"") -> str:
    """Return the root (hex) over ``leaves`` in order; without leaves, the hash of the leaf ``empty``.

    Each pair of nodes gives one node of the level above; an odd node moves up unchanged.
    """
    level = list(leaves) or [leaf_of(empty)]
    while len(level) > 1:
        joined = []
        for pair in map(add, level[::2], level[1::2]):
            inner = _new_inner()
            inner.update(pair)
            joined.append(inner.digest())
        level = joined + level[len(level) - len(level) % 2 :]
    return level[0].hex()

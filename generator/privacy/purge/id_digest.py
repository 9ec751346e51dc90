"""The digest that stands for a git object's id in public.

A code host may serve a replaced commit to anyone who knows its id. A digest lets the holder of an object
recognise it, and gives nobody else the id. The shell hooks run this module to digest one id per line.
"""

from __future__ import annotations

import hashlib
import sys


def id_digest(object_id: str) -> str:
    """Return the SHA-256 of a full id in hexadecimal."""
    return hashlib.sha256(object_id.encode()).hexdigest()


if __name__ == "__main__":
    for line in sys.stdin:
        sys.stdout.write(f"{id_digest(line.strip())}\n")
